# SPDX-License-Identifier: MIT
raftarium_library(ui_logs
  SOURCES
    cellsprites.cpp
    cellsprites.h
    focuspainting.cpp
    logschoices.cpp
    logsfates.cpp
    logsgeometry.cpp
    logsgeometry.h
    logspainter.cpp
    logspainter.h
    logsscrolling.cpp
    logsview.cpp
    logsview.h
    measures.cpp
    minimap.cpp
    minimap.h
    minimapview.cpp
    minimapview.h
  LINK ui_accessible ui_session ui_theme raftcore_narration raftcore_why ui_actions Qt6::Widgets)
