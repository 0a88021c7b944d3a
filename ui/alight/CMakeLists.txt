# SPDX-License-Identifier: MIT
raftarium_library(ui_alight
  SOURCES
    page.cpp
    page.h
    uses.cpp
    uses.h
    pageview.cpp
    pageview.h
    pagepainting.cpp
  LINK ui_accessible ui_session ui_theme raftcore_narration ui_actions Qt6::Widgets)
