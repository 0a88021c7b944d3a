# SPDX-License-Identifier: MIT
raftarium_library(raftcore_why
  ENGINE
    account.cpp advice.cpp aftermath.cpp blame.cpp campaign.cpp causes.cpp claim.cpp commits.cpp commitstatus.cpp contrast.cpp costwords.cpp distance.cpp draft.cpp
    ending.cpp entries.cpp events.cpp evidence.cpp fates.cpp faults.cpp faultwords.cpp finding.cpp leader.cpp measure.cpp
    memberchange.cpp nodes.cpp noleader.cpp outages.cpp outagewords.cpp outlook.cpp ownquorums.cpp periodblame.cpp periods.cpp phasewords.cpp predictions.cpp programruns.cpp proof.cpp prospects.cpp questions.cpp
    recovery.cpp replication.cpp requests.cpp reruns.cpp span.cpp start.cpp symptom.cpp unseating.cpp
  LINK raftcore_observe raftcore_check raftcore_narration raftcore_position raftcore_cluster raftcore_network raftcore_index)
