# SPDX-License-Identifier: MIT
raftarium_library(raftcore_why COLD
  ENGINE
    backoff.cpp blame.cpp byhand.cpp campaign.cpp causes.cpp claims.cpp commits.cpp commitstatus.cpp conditions.cpp contrast.cpp
    disruptions.cpp ending.cpp entries.cpp estimate.cpp events.cpp evidence.cpp fates.cpp faults.cpp faultwords.cpp finding.cpp leader.cpp
    memberchange.cpp nodes.cpp noleader.cpp outlook.cpp proof.cpp programruns.cpp prospects.cpp questions.cpp recovery.cpp replication.cpp requests.cpp
    span.cpp splitvote.cpp start.cpp symptom.cpp timers.cpp unseating.cpp winners.cpp
  LINK raftcore_observe raftcore_check raftcore_narration raftcore_position raftcore_cluster raftcore_network raftcore_index)
