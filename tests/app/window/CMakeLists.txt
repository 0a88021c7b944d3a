# SPDX-License-Identifier: MIT
foreach(name scenarios forks experiments whatif names complaints start runs settingsfile)
  raftarium_test(app_window_${name} SOURCES tst_${name}.cpp LINK app_window)
endforeach()
set_tests_properties(app_window_runs PROPERTIES TIMEOUT 600) # Go compiles its library for virtual time.
test_apart(app_window_runs go aLabsRaftIsSteppedUndoneAndExplained aFailedTestIsDiagnosedWhileOthersStillRun)

raftarium_test(app_window_window SOURCES tst_window.cpp LINK app_window raftarium_translations)

raftarium_test(app_window_program SOURCES tst_program.cpp NEEDS raftarium)

# The program itself holds its languages: a test that links them would not notice their absence.
add_test(NAME app_window_languages COMMAND raftarium --help)
set_tests_properties(app_window_languages PROPERTIES
  ENVIRONMENT "LC_ALL=de_DE.UTF-8;QT_QPA_PLATFORM=offscreen" PASS_REGULAR_EXPRESSION "Ein echter Raft-Cluster" TIMEOUT 30)

raftarium_test(app_window_tour_steps SOURCES tst_tour.cpp LINK app_window)

set(first_steps Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/first_steps.py $<TARGET_FILE:raftarium>)
add_test(NAME app_window_first_steps COMMAND ${first_steps})
add_test(NAME app_window_first_steps_long COMMAND ${first_steps} --hesitate 30)
set_tests_properties(app_window_first_steps PROPERTIES LABELS xvfb TIMEOUT 600 COST 70) # It mostly waits, so it starts early.
set_tests_properties(app_window_first_steps_long PROPERTIES LABELS "long;systems;xvfb" TIMEOUT 1200)
test_needs(app_window_languages raftarium)
test_needs(app_window_first_steps raftarium)

add_subdirectory(desktops)
add_subdirectory(input)
add_subdirectory(layout)
add_subdirectory(logs)
add_subdirectory(scenarios)
add_subdirectory(saving)
add_subdirectory(random)
