# SPDX-License-Identifier: MIT
raftarium_library(addon_exam
  SOURCES
    entrytracker.cpp
    exam.cpp exam.h
    examiner.cpp
    grading.cpp
    items.cpp
    labattempt.cpp
    reading.cpp
    verdict.cpp
  LINK raftcore_jobs addon_outside raftcore_scenario raftcore_check Qt6::Core)
