# SPDX-License-Identifier: MIT
raftarium_library(ui_narration
  SOURCES
    citation.h
    citationtext.cpp
    citationtext.h
    commandtext.cpp
    commandtext.h
    faulttext.cpp
    diagnosis.cpp
    diagnosis.h
    messagetext.cpp
    narrator.cpp
    narrator.h
    pageline.h
    reasons.cpp
    reasons.h
    rejectiontext.cpp
    rejectiontext.h
    repeats.cpp
    repeats.h
    rules.cpp
    rules.h
    teller.cpp
    teller.h
    tellercluster.cpp
    text.cpp
    text.h
    timing.cpp
    timing.h
    streamnarrator.cpp streamnarrator.h
  LINK raftcore_trace Qt6::Core)
