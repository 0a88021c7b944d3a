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
    program.cpp program.h
    run.cpp
    servicehooks.cpp
    supervisor.cpp
    tapadapter.cpp
  LINK raftcore_cluster raftcore_observe Qt6::Core Qt6::Network)
set(tap ${PROJECT_SOURCE_DIR}/resources/tap)
qt_add_resources(raftcore_outside tap PREFIX /tap BASE ${tap}
  FILES ${tap}/keyvalue.go
    ${tap}/gob.go ${tap}/locks.go ${tap}/play.go ${tap}/race.go ${tap}/server.go ${tap}/stacks.go ${tap}/tap.go
    ${tap}/service.go ${tap}/witness.go)
add_subdirectory(etcd)
