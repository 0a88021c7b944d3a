# SPDX-License-Identifier: MIT
raftarium_library(addon_diagnosis
  ENGINE
    applying.cpp blocking.cpp commits.cpp complaint.cpp crashes.cpp denials.cpp elections.cpp
    facts.cpp failure.cpp findings.cpp inquiry.cpp keyvalue.cpp keyvaluehistory.cpp lag.cpp leaders.cpp
    ledger.cpp programcauses.cpp progress.cpp speed.cpp statecommits.cpp stateelections.cpp statehistory.cpp
    statelogs.cpp stateplace.cpp statestorage.cpp storage.cpp trail.cpp unreadable.cpp wrongsteps.cpp
  LINK raftcore_why)
