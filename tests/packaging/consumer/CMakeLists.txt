# SPDX-License-Identifier: MIT
# Somebody's project. It sets no C++ standard, include path or build type, and does not look for Qt.
cmake_minimum_required(VERSION 3.25)
project(Consumer LANGUAGES CXX)

if(HOW STREQUAL "find_package")
  find_package(Raftarium 0.2 REQUIRED ${COMPONENTS})
elseif(HOW STREQUAL "FetchContent")
  include(FetchContent)
  FetchContent_Declare(Raftarium SOURCE_DIR ${SOURCE} BINARY_DIR ${CMAKE_BINARY_DIR}/raftarium)
  FetchContent_MakeAvailable(Raftarium)
else()
  add_subdirectory(${SOURCE} raftarium)
endif()

add_executable(majority majority.cpp)
target_link_libraries(majority PRIVATE Raftarium::consensus)
install(TARGETS majority)
if(NOT CMAKE_DISABLE_FIND_PACKAGE_Qt6)
  add_executable(first ${SOURCE}/resources/examples/embedding/first.cpp)
  target_link_libraries(first PRIVATE Raftarium::node)
  add_executable(released ${SOURCE}/tests/raftcore/node/embedding_example.cpp)
  target_link_libraries(released PRIVATE raftcore_node)
endif()
