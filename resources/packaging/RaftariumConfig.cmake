# SPDX-License-Identifier: MIT
# find_package(Raftarium) defines Raftarium::node, Raftarium::cluster and Raftarium::consensus.
# With COMPONENTS consensus, it needs no Qt.
include(CMakeFindDependencyMacro)
include(${CMAKE_CURRENT_LIST_DIR}/RaftariumConsensus.cmake)

if(NOT Raftarium_FIND_COMPONENTS STREQUAL "consensus" AND EXISTS ${CMAKE_CURRENT_LIST_DIR}/RaftariumNode.cmake)
  find_dependency(Qt6 6.4 COMPONENTS Core Network)
  find_dependency(Threads)
  find_dependency(ZLIB)
  include(${CMAKE_CURRENT_LIST_DIR}/RaftariumNode.cmake)
  if(NOT TARGET raftcore_node)
    add_library(raftcore_node ALIAS Raftarium::node)
  endif()
endif()

foreach(raftarium_component ${Raftarium_FIND_COMPONENTS})
  if(Raftarium_FIND_REQUIRED_${raftarium_component} AND NOT TARGET Raftarium::${raftarium_component})
    set(Raftarium_FOUND FALSE)
    set(Raftarium_NOT_FOUND_MESSAGE "This installation has no component '${raftarium_component}'.")
  endif()
endforeach()
