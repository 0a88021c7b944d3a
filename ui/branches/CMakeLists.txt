# SPDX-License-Identifier: MIT
raftarium_library(ui_branches
  SOURCES
    branchgeometry.cpp
    branchgeometry.h
    branchstrip.cpp
    branchstrip.h
    branchtree.cpp
    branchtree.h
    commanddifference.cpp
    firstdecision.cpp
    firstdecision.h
    firstdifference.cpp
    firstdifference.h
    parting.h
    statedifference.cpp
    statedifference.h
  LINK ui_accessible ui_session ui_theme raftcore_narration raftcore_cluster Qt6::Widgets)
