# SPDX-License-Identifier: MIT
raftarium_library(ui_session
  SOURCES
    bookmarks.cpp
    bookmarks.h
    indexedhistory.cpp
    judgement.cpp
    judgement.h
    labels.cpp
    pagereader.cpp
    selection.h
    session.cpp
    session.h
    sessioncommands.cpp
    sessiontravel.cpp
    timemarks.cpp
    timemarks.h
    waypoints.cpp
    waypoints.h
    blame.cpp blame.h
  LINK raftcore_cluster raftcore_index raftcore_trace raftcore_wire ui_narration Qt6::Core)
