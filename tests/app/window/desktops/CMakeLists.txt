# SPDX-License-Identifier: MIT
# What differs on the desktops that we cannot run.
raftarium_test(app_window_desktop SOURCES tst_desktop.cpp LINK app_window)

add_test(NAME app_window_like_a_mac COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/like_a_mac.py
  $<TARGET_FILE_DIR:raftarium> $<TARGET_FILE:test_window>)
set_tests_properties(app_window_like_a_mac PROPERTIES LABELS xvfb TIMEOUT 600)
test_needs(app_window_like_a_mac raftarium raftarium-cli test_window)

add_test(NAME app_window_newest_qt COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/newest_qt.py
  ${CMAKE_BINARY_DIR} ${CMAKE_CTEST_COMMAND})
set_tests_properties(app_window_newest_qt PROPERTIES LABELS "long;systems" TIMEOUT 3600 RESOURCE_LOCK conda-forge)
