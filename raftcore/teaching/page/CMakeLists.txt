# SPDX-License-Identifier: MIT
raftarium_library(raftcore_page COLD
  ENGINE
    attempts.cpp breaking.cpp film.cpp labels.cpp lesson.cpp menus.cpp messagesheets.cpp player.cpp positions.cpp runlink.cpp sceneparts.cpp votetracks.cpp
  LINK raftcore_course raftcore_harm raftcore_scenario raftcore_sequence raftcore_why raftcore_narration)
