# SPDX-License-Identifier: MIT
# Every system call that Qt and the standard library do not make for us. The engine uses only mutex.h and spill.h.
if(RAFTARIUM_WEBASSEMBLY)
  raftarium_library(raftcore_platform SOURCES spillinmemory.cpp)
else()
  raftarium_library(raftcore_platform
    SOURCES descriptors.cpp location.cpp lockfile.cpp pipedprocess.cpp process.cpp replacement.cpp spill.cpp supervisor.cpp)
endif()
