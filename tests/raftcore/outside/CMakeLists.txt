# SPDX-License-Identifier: MIT
raftarium_test(tst_observed SOURCES tst_observed.cpp LINK raftcore_outside raftcore_check raftcore_narration LABELS outside)
raftarium_test(tst_styles SOURCES tst_styles.cpp LINK raftcore_observe raftcore_check LABELS outside)
add_test(NAME outside_programs
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/programs.py $<TARGET_FILE:raftarium-cli>)
set_tests_properties(outside_programs PROPERTIES TIMEOUT 600 LABELS outside)
