# SPDX-License-Identifier: MIT
# Every system call that Qt and the standard library do not make for us. The engine uses only mutex.h and spill.h.
# The folders posix and windows each have one source for a header.
if(RAFTARIUM_WEBASSEMBLY)
  raftarium_library(raftcore_platform SOURCES spillinmemory.cpp)
  return()
endif()
set(sources descriptors.cpp location.cpp lockfile.cpp paths.cpp pipedprocess.cpp process.cpp replacement.cpp sockets.cpp
  spill.cpp supervisor.cpp timers.cpp)
if(WIN32)
  list(TRANSFORM sources PREPEND windows/)
  raftarium_library(raftcore_platform SOURCES ${sources} windows/win32.cpp PRIVATE_LINK winmm ws2_32)
else()
  list(TRANSFORM sources PREPEND posix/)
  raftarium_library(raftcore_platform SOURCES ${sources})
endif()
