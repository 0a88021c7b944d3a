# SPDX-License-Identifier: MIT
raftarium_library(raftcore_course
  SOURCES
    authoring.cpp authoring.h
    course.cpp course.h
    exercise.cpp exercise.h
    grading.cpp
    submission.cpp submission.h
  LINK raftcore_scenario raftcore_cluster raftcore_trace Qt6::Core)
