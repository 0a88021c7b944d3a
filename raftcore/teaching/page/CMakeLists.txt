# SPDX-License-Identifier: MIT
raftarium_library(raftcore_page
  ENGINE
    film.cpp sceneparts.cpp value.cpp votetracks.cpp
  COLD_ENGINE
    attempts.cpp breaking.cpp labels.cpp lesson.cpp menus.cpp messagesheets.cpp player.cpp positions.cpp runlink.cpp
  LINK raftcore_course raftcore_harm raftcore_scenario raftcore_sequence raftcore_why raftcore_narration)
