# SPDX-License-Identifier: MIT
raftarium_library(raftcore_files
  ENGINE
    cleaning.cpp encoding.cpp errortext.cpp terminaltext.cpp
  SOURCES
    csv.cpp gzip.cpp input.cpp linereader.cpp output.cpp reservation.cpp
  LINK raftcore_text raftcore_platform Qt6::Core ZLIB::ZLIB Threads::Threads)
