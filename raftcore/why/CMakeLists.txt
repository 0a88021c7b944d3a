# SPDX-License-Identifier: MIT
raftarium_library(raftcore_why COLD
  ENGINE
    blame.cpp campaign.cpp causes.cpp conditions.cpp diagnosis.cpp ending.cpp entries.cpp events.cpp evidence.cpp
    claims.cpp faults.cpp leader.cpp nodes.cpp noleader.cpp proof.cpp questions.cpp recovery.cpp replication.cpp span.cpp
    symptom.cpp
    observed/agreement.cpp observed/applying.cpp observed/blocking.cpp observed/elections.cpp observed/failure.cpp
    observed/inquiry.cpp observed/lag.cpp observed/ledger.cpp observed/mistakes.cpp
  LINK raftcore_check raftcore_narration raftcore_cluster raftcore_network raftcore_index)
