# SPDX-License-Identifier: MIT
raftarium_library(app_page COLD
  SOURCES
    film.cpp film.h
    page.cpp page.h
  LINK raftcore_course raftcore_scenario raftcore_trace raftcore_narration Qt6::Core)
set(player page.html page.css film.js picture.js panels.js player.js)
list(TRANSFORM player PREPEND ${PROJECT_SOURCE_DIR}/resources/page/)
qt_add_resources(app_page player PREFIX /page BASE ${PROJECT_SOURCE_DIR}/resources/page FILES ${player})
