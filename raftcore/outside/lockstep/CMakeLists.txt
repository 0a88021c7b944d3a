# SPDX-License-Identifier: MIT
target_sources(raftcore_outside PRIVATE lockstep.cpp lockstepworld.cpp pilotlink.cpp)
