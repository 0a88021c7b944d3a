# SPDX-License-Identifier: MIT
raftarium_library(ui_why
  SOURCES whylink.cpp whylink.h whyview.cpp whyview.h
  LINK ui_accessible ui_session ui_theme raftcore_why ui_actions Qt6::Widgets)
