# SPDX-License-Identifier: MIT
raftarium_library(ui_packets
  SOURCES
    anatomy.cpp
    anatomy.h
    breakpointbook.cpp
    breakpointbook.h
    breakpointeditor.cpp
    breakpointeditor.h
    packetsmodel.cpp
    packetsmodel.h
    packetspanel.cpp
    packetspanel.h
  LINK raftcore_cluster raftcore_wire ui_session ui_theme raftcore_narration Qt6::Widgets)
