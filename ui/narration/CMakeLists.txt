# SPDX-License-Identifier: MIT
raftarium_library(ui_narration
  SOURCES
    citation.h
    citationtext.cpp
    citationtext.h
    commandtext.cpp
    commandtext.h
    faulttext.cpp
    messagetext.cpp
    narrator.cpp
    narrator.h
    rules.cpp
    rules.h
    teller.cpp
    teller.h
    tellercluster.cpp
    text.cpp
    text.h
    timing.cpp
    timing.h
    whytext.cpp
  LINK raftcore_trace Qt6::Core)
