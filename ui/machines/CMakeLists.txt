# SPDX-License-Identifier: MIT
raftarium_library(ui_machines
  SOURCES
    sidebyside.cpp
    sidebyside.h
    statemodel.cpp
    statemodel.h
    statepanel.cpp
    statepanel.h
  LINK ui_session ui_theme raftcore_narration Qt6::Widgets)
