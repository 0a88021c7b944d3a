# SPDX-License-Identifier: MIT
raftarium_library(raftcore_position
  ENGINE
    fate.cpp history.cpp logtree.cpp notation.cpp objection.cpp position.cpp report.cpp tokens.cpp
  LINK raftcore_narration)
