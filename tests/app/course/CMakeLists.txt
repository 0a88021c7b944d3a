# SPDX-License-Identifier: MIT
raftarium_test(app_course_classroom SOURCES tst_classroom.cpp LINK app_window GUI
  NEEDS raftarium-cli DEFINES RAFTARIUM_CLI="$<TARGET_FILE:raftarium-cli>")
add_test(NAME app_course_class COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/class_test.py $<TARGET_FILE:raftarium-cli>)
test_needs(app_course_class raftarium-cli)
