# SPDX-License-Identifier: MIT
# RapidJSON is headers only, in the compiler's own path.
raftarium_library(raftcore_wire
  SOURCES codec.cpp decoder.cpp decoderbodies.cpp encoder.cpp link.cpp parser.cpp peek.cpp rejection.cpp seal.cpp text.cpp
  LINK raftcore_consensus raftcore_files Qt6::Core ZLIB::ZLIB)
