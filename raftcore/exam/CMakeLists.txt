# SPDX-License-Identifier: MIT
raftarium_library(raftcore_exam COLD
  SOURCES
    exam.cpp exam.h
    examiner.cpp
    items.cpp
  LINK raftcore_outside raftcore_scenario raftcore_check Qt6::Core)
