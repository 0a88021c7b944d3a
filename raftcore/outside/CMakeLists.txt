# SPDX-License-Identifier: MIT
raftarium_library(raftcore_outside COLD
  SOURCES
    abilities.cpp
    child.cpp
    dialect.cpp
    execadapter.cpp
    gooutput.cpp
    laboverlay.cpp
    labsources.cpp
    messagefields.cpp
    observedworld.cpp
    program.cpp program.h
    run.cpp
    servicehooks.cpp
    supervisor.cpp
    tapadapter.cpp
    tapreader.cpp
  LINK raftcore_cluster raftcore_observe Qt6::Core Qt6::Network)
set(tap ${PROJECT_SOURCE_DIR}/resources/tap)
file(GLOB_RECURSE shim CONFIGURE_DEPENDS ${tap}/*.go)
qt_add_resources(raftcore_outside tap PREFIX /tap BASE ${tap} FILES ${shim})
add_subdirectory(etcd)
add_subdirectory(lockstep)
add_subdirectory(virtual)
