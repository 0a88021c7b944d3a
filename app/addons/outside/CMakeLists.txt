# SPDX-License-Identifier: MIT
# Other people's Raft. The host and the adapters are one library, because the host makes the adapter that is asked for.
raftarium_library(addon_outside
  SOURCES
    host/abilities.cpp host/child.cpp host/dialect.cpp host/lexicon.cpp host/messagefields.cpp host/observedworld.cpp
    host/program.cpp host/run.cpp host/supervisor.cpp maelstrom/execadapter.cpp
  LINK raftcore_cluster addon_observe Qt6::Core Qt6::Network)
add_subdirectory(golab)
file(GLOB_RECURSE shim CONFIGURE_DEPENDS golab/shim/*.go)
qt_add_resources(unit_addons tap PREFIX /tap BASE ${CMAKE_CURRENT_SOURCE_DIR}/golab/shim FILES ${shim})
add_subdirectory(etcd)
add_subdirectory(exam)
add_subdirectory(diagnosis)
add_subdirectory(options)
