# SPDX-License-Identifier: MIT
raftarium_library(raftcore_harm
  ENGINE
    finder.cpp game.cpp model.cpp search.cpp stall.cpp widen.cpp
  COLD_ENGINE
    challenge.cpp ending.cpp truerule.cpp verdict.cpp
  LINK raftcore_scenario raftcore_narration)
