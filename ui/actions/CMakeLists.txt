# SPDX-License-Identifier: MIT
raftarium_library(ui_actions
  SOURCES
    actionbutton.cpp
    actionmenus.cpp
    actionregistry.cpp
    activegroups.cpp
    commandpalette.cpp
    focuspolicy.cpp
    fuzzymatch.cpp
    obstacles.cpp
    palettecommand.cpp
    palettedelegate.cpp
    palettemodel.cpp
    palettequery.cpp
    palettesearch.cpp
    shortcutoverview.cpp
  LINK ui_session ui_theme raftcore_cluster raftcore_narration Qt6::Widgets)
