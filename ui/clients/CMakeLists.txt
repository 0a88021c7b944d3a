# SPDX-License-Identifier: MIT
raftarium_library(ui_clients
  SOURCES
    clientspanel.cpp
    clientspanel.h
    histories.cpp
    histories.h
    historyview.cpp
    historyview.h
    indexfields.cpp
    requestsmodel.cpp
    requestsmodel.h
    requestwatch.cpp
    requestwatch.h
  LINK ui_accessible ui_session ui_theme raftcore_narration raftcore_why Qt6::Widgets)
