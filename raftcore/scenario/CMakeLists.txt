# SPDX-License-Identifier: MIT
raftarium_library(raftcore_scenario
  SOURCES
    clustersetup.cpp clustersetup.h
    condition.cpp condition.h
    conditionreader.cpp
    director.cpp director.h
    electionrecord.h
    eventpattern.cpp eventpattern.h
    keptrun.cpp keptrun.h
    library.cpp library.h
    monitorobserver.h
    moves.cpp moves.h
    nodes.cpp
    player.cpp player.h
    report.cpp
    runner.cpp runner.h
    scenario.h
    scenarioreader.cpp
    scenariowriter.cpp
    texts.cpp texts.h
  LINK raftcore_cluster raftcore_check raftcore_trace Qt6::Core)
# English, and beside it a folder for each other language.
set(resources ${PROJECT_SOURCE_DIR}/resources)
file(GLOB_RECURSE scenario_files CONFIGURE_DEPENDS
  ${resources}/scenarios/*.json ${resources}/exercises/*.json ${resources}/course/*.json)
qt_add_resources(raftcore_scenario scenarios PREFIX / BASE ${resources} FILES ${scenario_files})
