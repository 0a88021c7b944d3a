# SPDX-License-Identifier: MIT
raftarium_library(ui_position
  SOURCES
    positiondialog.cpp positiondialog.h
    positiongrid.cpp positiongrid.h
    positionmodel.cpp positionmodel.h
    repairview.cpp repairview.h
  LINK ui_accessible ui_dialogs ui_logs ui_theme raftcore_jobs raftcore_position Qt6::Widgets)
