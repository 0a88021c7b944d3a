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
target_compile_options(test_support_main PRIVATE ${RAFTARIUM_TEST_OPTIONS})
raftarium_library(test_support_paths SOURCES paths.cpp LINK Qt6::Core)
target_compile_definitions(test_support_paths PRIVATE
  RAFTARIUM_SOURCE_DIR="${PROJECT_SOURCE_DIR}" RAFTARIUM_BINARY_DIR="${CMAKE_BINARY_DIR}")
