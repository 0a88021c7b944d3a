# SPDX-License-Identifier: MIT
raftarium_library(raftcore_why COLD
  ENGINE
    blame.cpp campaign.cpp causes.cpp conditions.cpp diagnosis.cpp ending.cpp entries.cpp events.cpp evidence.cpp
    claims.cpp faults.cpp leader.cpp nodes.cpp noleader.cpp proof.cpp questions.cpp recovery.cpp replication.cpp span.cpp
    symptom.cpp
  LINK raftcore_check raftcore_narration raftcore_cluster raftcore_network raftcore_index)
