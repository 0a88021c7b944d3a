# SPDX-License-Identifier: MIT
raftarium_library(raftcore_why COLD
  ENGINE
    backoff.cpp blame.cpp campaign.cpp causes.cpp claims.cpp commitstatus.cpp conditions.cpp contrast.cpp diagnosis.cpp
    ending.cpp entries.cpp events.cpp evidence.cpp faults.cpp faultwords.cpp leader.cpp nodes.cpp noleader.cpp proof.cpp
    programcauses.cpp programruns.cpp questions.cpp recovery.cpp replication.cpp requests.cpp span.cpp splitvote.cpp symptom.cpp timers.cpp
    unseating.cpp
    observed/keyvalue.cpp observed/keyvaluehistory.cpp
    observed/applying.cpp observed/blocking.cpp observed/cause.cpp observed/claim.cpp observed/commits.cpp
    observed/complaint.cpp observed/elections.cpp observed/failure.cpp observed/inquiry.cpp observed/lag.cpp
    observed/leaders.cpp observed/panics.cpp observed/progress.cpp observed/speed.cpp observed/storage.cpp
    observed/denials.cpp observed/ledger.cpp observed/proven.cpp observed/unreadable.cpp
    observed/statecauses.cpp observed/stateelections.cpp observed/statehistory.cpp observed/statelogs.cpp
    observed/stateplace.cpp observed/statestorage.cpp
  LINK raftcore_observe raftcore_check raftcore_narration raftcore_cluster raftcore_network raftcore_index)
# The diagnosis is compiled apart from the other answers, so that a new cause does not rebuild them.
get_target_property(sources engine_why SOURCES)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP answers)
list(FILTER sources INCLUDE REGEX ^observed/)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP observed)
list(FILTER sources INCLUDE REGEX ^observed/state)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP probes)
set_target_properties(engine_why PROPERTIES UNITY_BUILD_MODE GROUP)
