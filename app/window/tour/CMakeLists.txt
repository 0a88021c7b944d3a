# SPDX-License-Identifier: MIT
raftarium_library(app_window_tour COLD
  SOURCES tour.cpp tour.h tourbar.cpp tourbar.h
  LINK ui_actions ui_cluster raftcore_narration ui_rules ui_session ui_theme Qt6::Widgets)
