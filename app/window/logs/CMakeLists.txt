# SPDX-License-Identifier: MIT
raftarium_library(app_window_logs COLD
  SOURCES logpreview.cpp logpreview.h sourceviewer.cpp sourceviewer.h
  LINK raftcore_import raftcore_jobs Qt6::Widgets)
target_sources(app_window PRIVATE logopener.cpp logopener.h)
target_link_libraries(app_window PUBLIC app_window_logs)
