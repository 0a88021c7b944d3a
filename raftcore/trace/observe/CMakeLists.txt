# SPDX-License-Identifier: MIT
raftarium_library(raftcore_observe ENGINE probed.cpp SOURCES deriver.cpp deriverstate.cpp LINK raftcore_trace)
