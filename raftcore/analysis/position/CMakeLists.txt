# SPDX-License-Identifier: MIT
raftarium_library(raftcore_position
  ENGINE
    exclusion.cpp fate.cpp history.cpp logtree.cpp
  COLD_ENGINE
    commands.cpp meanings.cpp notation.cpp objection.cpp pasted.cpp position.cpp repair.cpp report.cpp rowreader.cpp
    rows.cpp tokens.cpp
  LINK raftcore_narration)
