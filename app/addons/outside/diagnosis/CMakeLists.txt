# SPDX-License-Identifier: MIT
raftarium_library(addon_diagnosis COLD
  ENGINE
    applying.cpp blocking.cpp commits.cpp complaint.cpp crashes.cpp denials.cpp elections.cpp
    facts.cpp failure.cpp findings.cpp inquiry.cpp keyvalue.cpp keyvaluehistory.cpp lag.cpp leaders.cpp
    ledger.cpp programcauses.cpp progress.cpp speed.cpp statecommits.cpp stateelections.cpp statehistory.cpp
    statelogs.cpp stateplace.cpp statestorage.cpp storage.cpp trail.cpp unreadable.cpp wrongsteps.cpp
  LINK raftcore_why)
# The causes that read probes are compiled apart from the others, so that a change rebuilds less.
get_target_property(sources engine_diagnosis SOURCES)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP messages)
list(FILTER sources INCLUDE REGEX "^(state|trail|wrongsteps|findings|facts|failure)")
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP probes)
set_target_properties(engine_diagnosis PROPERTIES UNITY_BUILD_MODE GROUP)
