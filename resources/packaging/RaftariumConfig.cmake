# SPDX-License-Identifier: MIT
# find_package(Raftarium) defines Raftarium::node, Raftarium::cluster and Raftarium::consensus.
# With COMPONENTS consensus, it needs no Qt.
include(CMakeFindDependencyMacro)
include(${CMAKE_CURRENT_LIST_DIR}/RaftariumConsensus.cmake)

if(NOT Raftarium_FIND_COMPONENTS STREQUAL "consensus" AND EXISTS ${CMAKE_CURRENT_LIST_DIR}/RaftariumNode.cmake)
  find_dependency(Qt6 6.4 COMPONENTS Core Network)
  find_dependency(Threads)
  find_dependency(ZLIB)
  find_dependency(SQLite3)
  if(NOT TARGET SQLite3::SQLite3) # CMake 4.3 has renamed the target.
    add_library(SQLite3::SQLite3 INTERFACE IMPORTED)
    target_link_libraries(SQLite3::SQLite3 INTERFACE SQLite::SQLite3)
  endif()
  # If it fails, find_dependency() returns at once, and would leave the caller with our module path.
  list(PREPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_LIST_DIR})
  find_package(B2 MODULE QUIET)
  list(POP_FRONT CMAKE_MODULE_PATH)
  if(NOT B2_FOUND)
    set(Raftarium_FOUND FALSE)
    set(Raftarium_NOT_FOUND_MESSAGE "Raftarium needs libb2, which could not be found. On Debian, install libb2-dev.")
    return()
  endif()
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
