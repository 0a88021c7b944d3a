# SPDX-License-Identifier: MIT
raftarium_library(ui_timeline
  SOURCES
    markpainting.cpp
    markpainting.h
    rates.cpp
    rates.h
    rateslider.cpp
    rateslider.h
    timelinegeometry.cpp
    timelinegeometry.h
    timelineitems.cpp
    timelinepainter.cpp
    timelinepainter.h
    timelinepointer.cpp
    timelineview.cpp
    timelineview.h
    transportbar.cpp
    transportbar.h
  LINK ui_accessible ui_session ui_theme raftcore_narration ui_actions Qt6::Widgets)
