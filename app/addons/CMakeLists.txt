# SPDX-License-Identifier: MIT
# The add-ons build on the core, which does not know them. commands.cpp and actions.cpp plug them into the two programs.
add_subdirectory(observe)
add_subdirectory(outside)
add_subdirectory(export)
add_subdirectory(import)
add_subdirectory(gradebook)

raftarium_library(addon_commands
  SOURCES
    commands.cpp export/cli/exportas.cpp gradebook/cli/gradecommand.cpp gradebook/cli/gradeprinting.cpp import/cli/importcommand.cpp
    outside/cli/examcommand.cpp outside/cli/examreport.cpp outside/cli/failuregroups.cpp outside/cli/followedcluster.cpp
    outside/cli/outsidecommand.cpp outside/cli/outsiderun.cpp outside/cli/playedcluster.cpp outside/cli/repeatedruns.cpp
    outside/cli/virtualruns.cpp
  LINK addon_diagnosis addon_export addon_gradebook addon_import addon_options app_cli Qt6::Core)
raftarium_library(addon_actions
  SOURCES
    actions.cpp export/window/toolactions.cpp import/window/logopener.cpp import/window/logpreview.cpp
    outside/window/labplay.cpp outside/window/outsidecontroller.cpp outside/window/outsidestart.cpp
  LINK addon_diagnosis addon_export addon_import addon_options app_window Qt6::Widgets)

target_link_libraries(raftarium-cli PRIVATE addon_commands)
target_link_libraries(raftarium PRIVATE addon_actions)
