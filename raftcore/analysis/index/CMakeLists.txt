# SPDX-License-Identifier: MIT
raftarium_library(raftcore_index
  ENGINE
    actions.cpp commitwait.cpp costs.cpp durations.cpp eventtable.cpp indexer.cpp judge.cpp leadership.cpp linkeffect.cpp
    outage.cpp outagetracker.cpp outcome.cpp
    packettable.cpp phases.cpp roundtrip.cpp samples.cpp series.cpp servicewatch.cpp staleread.cpp statistics.cpp timeline.cpp votewatch.cpp waitwatch.cpp
  LINK raftcore_cluster raftcore_network raftcore_trace)
