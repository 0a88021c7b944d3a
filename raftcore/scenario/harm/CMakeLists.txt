# SPDX-License-Identifier: MIT
raftarium_library(raftcore_harm
  ENGINE
    challenge.cpp ending.cpp finder.cpp game.cpp model.cpp search.cpp stall.cpp truerule.cpp verdict.cpp widen.cpp
  LINK raftcore_scenario raftcore_narration)
