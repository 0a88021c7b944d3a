# SPDX-License-Identifier: MIT
raftarium_library(raftcore_outside COLD
  SOURCES
    abilities.cpp
    child.cpp
    dialect.cpp
    execadapter.cpp
    laboverlay.cpp
    program.cpp program.h
    run.cpp
    supervisor.cpp
    tapadapter.cpp
  LINK raftcore_cluster raftcore_observe Qt6::Core Qt6::Network)
set(tap ${PROJECT_SOURCE_DIR}/resources/tap)
qt_add_resources(raftcore_outside tap PREFIX /tap BASE ${tap}
  FILES ${tap}/gob.go ${tap}/play.go ${tap}/race.go ${tap}/server.go ${tap}/tap.go)
add_subdirectory(etcd)
