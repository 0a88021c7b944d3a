# SPDX-License-Identifier: MIT
raftarium_test(app_cli_options SOURCES tst_options.cpp LINK app_cli)
raftarium_test(app_cli_runs SOURCES tst_runs.cpp LINK raftcore_trace NEEDS raftarium-cli)
add_test(NAME app_cli_help COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/help_test.py $<TARGET_FILE:raftarium-cli>)
add_test(NAME app_cli_why COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/why_test.py $<TARGET_FILE:raftarium-cli>)
test_needs(app_cli_help raftarium-cli)
test_needs(app_cli_why raftarium-cli)
add_test(NAME app_course_class COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/course/class_test.py $<TARGET_FILE:raftarium-cli>)
test_needs(app_course_class raftarium-cli)
