# SPDX-License-Identifier: MIT
# Reads and writes the user's files. It uses no Qt, because raftcore/trace depends on it.
raftarium_library(raftcore_files
  SOURCES
    decoder.cpp
    encoding.cpp
    errortext.cpp
    input.cpp
    linereader.cpp
    location.cpp
    output.cpp
    reservation.cpp
    terminaltext.cpp
  LINK ZLIB::ZLIB Threads::Threads)
