# SPDX-License-Identifier: MIT
raftarium_library(raftcore_export COLD
  SOURCES
    formats.cpp
    pcapng.cpp
  LINK raftcore_consensus raftcore_wire raftcore_trace Qt6::Core)
