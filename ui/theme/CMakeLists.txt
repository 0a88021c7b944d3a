# SPDX-License-Identifier: MIT
raftarium_library(ui_theme
  SOURCES
    amountbox.cpp
    choices.cpp
    elidedlabel.cpp
    fittingarea.cpp
    flowlayout.cpp
    focusframe.cpp
    icons.cpp
    kind.cpp
    palettes.cpp
    stylesheet.cpp
    textlines.cpp
    theme.cpp
    subscript.cpp
    thememanager.cpp
    themestyle.cpp
    themestylecontrols.cpp
    unread.cpp
    wheelguard.cpp
    ../../resources/icons/icons.qrc
  LINK Qt6::Widgets Qt6::Svg)
set_target_properties(unit_views PROPERTIES AUTORCC ON)
