# SPDX-License-Identifier: MIT
raftarium_library(app_window_saving COLD
  SOURCES
    recentfiles.cpp recentfiles.h
    recoverycopy.cpp recoverycopy.h
    resumedrun.cpp resumedrun.h
  LINK raftcore_cluster raftcore_jobs raftcore_saved raftcore_scenario ui_theme Qt6::Widgets)
target_sources(app_window PRIVATE documentfile.cpp)
target_link_libraries(app_window PUBLIC app_window_saving)
