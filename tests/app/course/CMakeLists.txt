# SPDX-License-Identifier: MIT
raftarium_test(app_course_classroom SOURCES tst_classroom.cpp LINK app_window GUI)
target_compile_definitions(app_course_classroom PRIVATE RAFTARIUM_CLI="$<TARGET_FILE:raftarium-cli>")
add_dependencies(app_course_classroom raftarium-cli)
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME app_course_class COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/class_test.py $<TARGET_FILE:raftarium-cli>)
