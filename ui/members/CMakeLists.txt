# SPDX-License-Identifier: MIT
raftarium_library(ui_members
  SOURCES
    board.cpp
    board.h
    draft.cpp
    draft.h
    membersboard.cpp
    membersboard.h
    memberspanel.cpp
    memberspanel.h
    tr.h
  LINK ui_session ui_theme raftcore_narration ui_actions ui_accessible Qt6::Widgets)
