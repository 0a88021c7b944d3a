# SPDX-License-Identifier: MIT
# What both programs need: recording to a file, chaos, units and refusals in words. No widgets.
raftarium_library(app_support
  SOURCES
    chaos.cpp
    chaos.h
    commandline.cpp
    console.cpp
    console.h
    datacenteroptions.cpp
    keyfile.cpp
    keyfile.h
    progress.cpp
    recorder.cpp
    recorder.h
    recording.cpp
    recording.h
    refusaltext.cpp
    refusaltext.h
    units.cpp
    units.h
    usage.cpp
    windowusage.cpp
    tr.h
  LINK raftcore_saved raftcore_jobs raftcore_scenario raftcore_cluster raftcore_trace raftcore_check Qt6::Core)
