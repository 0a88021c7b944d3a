# SPDX-License-Identifier: MIT
raftarium_library(raftcore_soak
  SOURCES
    asscenario.cpp asscenario.h
    chance.cpp chance.h
    chaosplan.cpp chaosplan.h
    experiment.cpp experiment.h
    experimentfile.cpp experimentfile.h
    goal.cpp goal.h
    run.cpp run.h
    shrink.cpp shrink.h
    trials.cpp trials.h
  LINK raftcore_scenario raftcore_cluster raftcore_check Qt6::Core)
