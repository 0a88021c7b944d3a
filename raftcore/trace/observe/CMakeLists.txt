# SPDX-License-Identifier: MIT
raftarium_library(raftcore_observe ENGINE probed.cpp LINK raftcore_trace)
