# SPDX-License-Identifier: MIT
raftarium_library(raftcore_observe SOURCES deriver.cpp LINK raftcore_trace)
