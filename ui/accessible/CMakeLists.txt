# SPDX-License-Identifier: MIT
raftarium_library(ui_accessible
  SOURCES
    items.cpp
    items.h
    textview.cpp
    textview.h
  LINK ui_theme Qt6::Widgets)
