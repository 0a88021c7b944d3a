# SPDX-License-Identifier: MIT
raftarium_library(raftcore_why COLD
  ENGINE
    blame.cpp campaign.cpp causes.cpp conditions.cpp diagnosis.cpp ending.cpp entries.cpp events.cpp evidence.cpp
    leader.cpp nodes.cpp noleader.cpp questions.cpp recovery.cpp replication.cpp span.cpp
  LINK raftcore_narration raftcore_cluster raftcore_network raftcore_index)
