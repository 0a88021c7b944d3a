# SPDX-License-Identifier: MIT
cmake_minimum_required(VERSION 4.4)
project(RaftariumExamples LANGUAGES CXX)

if(NOT TARGET Raftarium::node)
  find_package(Raftarium 0.10 REQUIRED)
endif()
foreach(example counter first hello kvserver)
  add_executable(${example} ${example}.cpp)
  target_link_libraries(${example} PRIVATE Raftarium::node)
endforeach()
add_executable(lab lab.cpp)
target_link_libraries(lab PRIVATE Raftarium::cluster)
