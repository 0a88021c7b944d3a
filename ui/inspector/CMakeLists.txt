# SPDX-License-Identifier: MIT
raftarium_library(ui_inspector
  SOURCES
    facts.cpp
    facts.h
    faulttally.cpp
    faulttally.h
    inspectorview.cpp
    inspectorview.h
    labsource.cpp
    probefacts.cpp
  LINK ui_accessible ui_session ui_theme raftcore_narration raftcore_why ui_actions Qt6::Widgets)
