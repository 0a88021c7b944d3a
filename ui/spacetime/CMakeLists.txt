# SPDX-License-Identifier: MIT
raftarium_library(ui_spacetime
  SOURCES
    cone.cpp
    cone.h
    diagramgeometry.cpp
    diagramgeometry.h
    filteredrun.cpp
    filteredrun.h
    diagramlayout.cpp
    diagramlegend.cpp
    diagramlegend.h
    diagrampainter.cpp
    diagrampainter.h
    linepainting.cpp
    markpainting.cpp
    markpainting.h
    marks.cpp
    marks.h
    spacetimeitems.cpp
    spacetimepanel.cpp
    spacetimepanel.h
    spacetimepointer.cpp
    spacetimeview.cpp
    spacetimeview.h
  LINK ui_accessible ui_cluster ui_session ui_theme raftcore_narration ui_timeline Qt6::Widgets)
