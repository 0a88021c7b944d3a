# SPDX-License-Identifier: MIT
raftarium_library(raftcore_index
  ENGINE
    commitwait.cpp durations.cpp eventtable.cpp indexer.cpp judge.cpp leadership.cpp linkeffect.cpp
    faultcost.cpp outage.cpp outagetracker.cpp outcome.cpp
    packettable.cpp roundtrip.cpp samples.cpp series.cpp servicewatch.cpp staleread.cpp statistics.cpp timeline.cpp
  LINK raftcore_cluster raftcore_network raftcore_trace)
