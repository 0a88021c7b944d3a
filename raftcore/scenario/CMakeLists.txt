# SPDX-License-Identifier: MIT
raftarium_library(raftcore_scenario
  ENGINE
    awaited.cpp clustersetup.cpp condition.cpp conditionreader.cpp director.cpp eventpattern.cpp keptrun.cpp moves.cpp
    nodes.cpp planwriter.cpp positionlesson.cpp practice.cpp runner.cpp scenarioreader.cpp scenariowriter.cpp texts.cpp
    variantopening.cpp
  SOURCES
    library.cpp player.cpp report.cpp retrace.cpp scenariofiles.cpp
  LINK raftcore_cluster raftcore_check raftcore_index raftcore_position raftcore_trace Qt6::Core)
add_subdirectory(harm)
if(NOT Qt6_FOUND)
  return()
endif()
# English, and beside it a folder for each other language.
set(resources ${PROJECT_SOURCE_DIR}/resources)
file(GLOB_RECURSE scenario_files CONFIGURE_DEPENDS
  ${resources}/scenarios/*.json ${resources}/exercises/*.json ${resources}/course/*.json ${resources}/earlier/*.json
  ${resources}/exam/*.json)
qt_add_resources(unit_teaching scenarios PREFIX / BASE ${resources} FILES ${scenario_files})
add_subdirectory(odds)
add_subdirectory(saved)
add_subdirectory(soak)
