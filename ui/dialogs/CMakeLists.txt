# SPDX-License-Identifier: MIT
raftarium_library(ui_dialogs COLD
  SOURCES
    aboutdialog.cpp
    aboutdialog.h
    bookmarksdialog.cpp
    bookmarksdialog.h
    clusterlayouts.cpp
    datacentersdialog.cpp
    formarea.h
    changelinedialog.cpp
    changelinedialog.h
    harmdialog.cpp
    harmdialog.h
    limitsdialog.cpp
    limitsdialog.h
    namesdialog.cpp
    namesdialog.h
    newclusterdialog.cpp
    newclusterdialog.h
    partitiondialog.cpp
    partitiondialog.h
    preferencesdialog.cpp
    preferencesdialog.h
    rulesdialog.cpp
    rulesdialog.h
    scenariosdialog.cpp
    scenariosdialog.h
    spokendialog.cpp
    spokendialog.h
    streamdialog.cpp
    streamdialog.h
    whatifdialog.cpp
    whatifdialog.h
  LINK ui_session ui_theme raftcore_narration ui_actions ui_rules ui_scenarios ui_tuning Qt6::Widgets)
