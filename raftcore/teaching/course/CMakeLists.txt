# SPDX-License-Identifier: MIT
raftarium_library(raftcore_course
  ENGINE
    authoring.cpp deadend.cpp difference.cpp exercise.cpp grading.cpp review.cpp sha256.cpp submission.cpp
  SOURCES
    course.cpp coursefiles.cpp preparation.cpp solution.cpp studentid.cpp
  LINK raftcore_harm raftcore_scenario raftcore_cluster raftcore_trace Qt6::Core)
