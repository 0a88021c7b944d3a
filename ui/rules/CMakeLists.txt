# SPDX-License-Identifier: MIT
raftarium_library(ui_rules
  SOURCES
    rulesbrowser.cpp
    rulesbrowser.h
    rulesetbox.cpp
    rulesetbox.h
    rulesets.cpp
    rulesets.h
    rulesmodel.cpp
    rulesmodel.h
    rulespanel.cpp
    rulespanel.h
  LINK ui_session ui_theme raftcore_narration Qt6::Widgets)
