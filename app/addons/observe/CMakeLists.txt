# SPDX-License-Identifier: MIT
raftarium_library(addon_observe SOURCES deriver.cpp deriverstate.cpp LINK raftcore_observe)
