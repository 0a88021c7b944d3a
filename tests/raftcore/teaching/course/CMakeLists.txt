# SPDX-License-Identifier: MIT
raftarium_test(course_test SOURCES course_test.cpp LINK raftcore_course)
