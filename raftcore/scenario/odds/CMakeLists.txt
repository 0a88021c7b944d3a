# SPDX-License-Identifier: MIT
raftarium_library(raftcore_odds
  SOURCES
    commandhistory.cpp commandhistory.h
    incident.cpp incident.h
    measureddelays.cpp measureddelays.h
    measuredlab.h
    obstacles.cpp obstacles.h
    odds.cpp odds.h
    oddswords.cpp oddswords.h
    repair.cpp repair.h
    repetition.cpp repetition.h
    startingdisks.cpp startingdisks.h
    strength.cpp strength.h
    sweep.cpp sweep.h
    sweepsetup.cpp sweepsetup.h
    sweepwords.cpp sweepwords.h
    variation.cpp variation.h
  LINK raftcore_scenario raftcore_why raftcore_narration raftcore_index raftcore_cluster Qt6::Core)
