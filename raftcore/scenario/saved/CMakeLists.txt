# SPDX-License-Identifier: MIT
raftarium_library(raftcore_saved
  SOURCES
    oldwarnings.cpp oldwarnings.h savedparts.cpp savedparts.h savedrun.h savedrunreader.cpp savedrunwriter.cpp
  LINK raftcore_scenario raftcore_cluster ZLIB::ZLIB Qt6::Core)
