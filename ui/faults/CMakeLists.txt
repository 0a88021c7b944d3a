# SPDX-License-Identifier: MIT
raftarium_library(ui_faults
  SOURCES
    activefaults.cpp
    activefaults.h
    blamepane.cpp
    blamepane.h
    costspanel.cpp
    costspanel.h
    coststable.cpp
    coststable.h
    failures.cpp
    failures.h
    faultform.cpp
    faultform.h
    faultkinds.cpp
    faultkinds.h
    faultspanel.cpp
    faultspanel.h
    linkmatrix.cpp
    linkmatrix.h
    presets.cpp
    presets.h
    tr.h
  LINK ui_session ui_theme raftcore_narration ui_actions ui_accessible Qt6::Widgets)
