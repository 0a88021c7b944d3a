# SPDX-License-Identifier: MIT
raftarium_library(ui_votes
  SOURCES votesgeometry.cpp votespainter.cpp votesview.cpp
  LINK ui_accessible ui_session ui_theme raftcore_narration Qt6::Widgets)
