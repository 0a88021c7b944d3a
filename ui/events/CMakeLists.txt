# SPDX-License-Identifier: MIT
raftarium_library(ui_events
  SOURCES
    aftermathteller.cpp
    aftermathteller.h
    eventrows.cpp
    eventrows.h
    eventlist.cpp
    eventlist.h
    eventsview.cpp
    eventsview.h
    headline.cpp
    headline.h
    phasebar.cpp
    phasebar.h
    undoneevents.cpp
    undoneevents.h
  LINK ui_accessible ui_session ui_theme raftcore_narration ui_actions Qt6::Widgets)
