# SPDX-License-Identifier: MIT
raftarium_library(raftcore_index
  ENGINE
    commitcheck.cpp durations.cpp eventtable.cpp indexer.cpp leadership.cpp outcome.cpp packettable.cpp samples.cpp
    series.cpp statistics.cpp timeline.cpp
  LINK raftcore_trace)
