# SPDX-License-Identifier: MIT
target_sources(unit_addons PRIVATE
  gooutput.cpp laboverlay.cpp labsources.cpp ownerror.cpp servicehooks.cpp tapadapter.cpp tapreader.cpp
  lockstep/lockstep.cpp lockstep/lockstepworld.cpp lockstep/pilotlink.cpp lockstep/rehearsal.cpp
  virtual/blockingrun.cpp virtual/labbuild.cpp virtual/replays.cpp virtual/testrecorder.cpp virtual/testrunner.cpp
  virtual/virtualadapter.cpp govet.cpp)
