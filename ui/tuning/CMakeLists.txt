# SPDX-License-Identifier: MIT
raftarium_library(ui_tuning
  SOURCES
    tuningform.cpp
    tuningform.h
    tuningpanel.cpp
    tuningpanel.h
  LINK ui_session ui_theme raftcore_narration Qt6::Widgets)
