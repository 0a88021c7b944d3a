# SPDX-License-Identifier: MIT
target_sources(raftcore_outside PRIVATE blockingrun.cpp labbuild.cpp)
