# SPDX-License-Identifier: MIT
add_subdirectory(consensus)
raftarium_library(test_support_trace
  SOURCES
    syntheticcluster.cpp
    syntheticnetwork.cpp
    synthetictrace.cpp
  LINK raftcore_trace)
add_library(test_support_main STATIC testclass.cpp)
target_include_directories(test_support_main PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(test_support_main PRIVATE raftarium_warnings raftcore_platform Qt6::Test)
