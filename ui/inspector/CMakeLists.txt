# SPDX-License-Identifier: MIT
raftarium_library(ui_inspector COLD
  SOURCES
    facts.cpp
    facts.h
    faulttally.cpp
    faulttally.h
    inspectorview.cpp
    inspectorview.h
  LINK ui_accessible ui_session ui_theme raftcore_narration ui_actions Qt6::Widgets)
