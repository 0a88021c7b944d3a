# SPDX-License-Identifier: MIT
raftarium_test(tst_observed SOURCES tst_observed.cpp LINK raftcore_outside raftcore_check raftcore_narration LABELS outside)
raftarium_test(tst_styles SOURCES tst_styles.cpp LINK raftcore_observe raftcore_check LABELS outside)
add_test(NAME outside_programs
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/programs.py $<TARGET_FILE:raftarium-cli>)
set_tests_properties(outside_programs PROPERTIES TIMEOUT 600 LABELS outside)
add_subdirectory(pinned)
add_test(NAME outside_reports COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/reports.py $<TARGET_FILE:raftarium-cli>)
set_tests_properties(outside_reports PROPERTIES TIMEOUT 300 LABELS outside)
test_needs(outside_programs raftarium-cli)
test_needs(outside_reports raftarium-cli)

foreach(name outside_exam outside_exam_long)
  add_test(NAME ${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/exam.py $<TARGET_FILE:raftarium-cli>)
endforeach()
set_tests_properties(outside_exam PROPERTIES TIMEOUT 900 LABELS outside)
set_tests_properties(outside_exam_long PROPERTIES TIMEOUT 3600 LABELS long ENVIRONMENT RAFTARIUM_ALL_VARIANTS=1)
test_needs(outside_exam raftarium-cli)
