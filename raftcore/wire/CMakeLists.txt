# SPDX-License-Identifier: MIT
raftarium_library(raftcore_wire
  ENGINE
    budget.cpp encoder.cpp link.cpp rejection.cpp text.cpp
  SOURCES
    codec.cpp decoder.cpp decoderbodies.cpp decoderlink.cpp packed.cpp parser.cpp peek.cpp seal.cpp
  LINK raftcore_consensus raftcore_files Qt6::Core ZLIB::ZLIB
  PRIVATE_LINK B2::B2)
