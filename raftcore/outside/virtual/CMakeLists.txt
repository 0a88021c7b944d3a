# SPDX-License-Identifier: MIT
target_sources(raftcore_outside PRIVATE blockingrun.cpp labbuild.cpp replays.cpp testrecorder.cpp testrunner.cpp
  virtualadapter.cpp)
