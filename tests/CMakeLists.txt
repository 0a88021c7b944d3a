# SPDX-License-Identifier: MIT
# Most folders are named after what they test: tests/raftcore/consensus tests raftcore/consensus.
include(support/tests.cmake)
add_subdirectory(support)

# Each test of the product has one of the labels core, window and tools, by which ./test --all is split into parts.
set_directory_properties(PROPERTIES LABELS core)
test_folders(test_consensus raftcore/text raftcore/files raftcore/jobs raftcore/consensus raftcore/wire)
test_folders(test_cluster raftcore/storage raftcore/network raftcore/node raftcore/cluster)
test_folders(test_analysis raftcore/trace raftcore/analysis app/addons/export app/addons/import app/addons/observe)
if(WIN32) # The others need POSIX, Debian's fonts, or tools such as Go and Xvfb.
  test_folders(test_tools raftcore/scenario raftcore/teaching/course)
  add_subdirectory(windows)
  return()
endif()

set_directory_properties(PROPERTIES LABELS window)
set(views theme session actions cluster logs timeline spacetime branches events inspector charts faults rules members
  clients packets tuning scenarios dialogs export why alight machines manual pictures)
list(TRANSFORM views PREPEND ui/)
test_folders(test_ui ${views})
test_folders(test_window app/window)

set_directory_properties(PROPERTIES LABELS tools)
test_folders(test_tools raftcore/scenario raftcore/teaching/course raftcore/platform app/addons/outside
  app/cli app/files app/support translations fuzz)
add_subdirectory(app/page)
add_subdirectory(mutants)
add_subdirectory(docs)
if(RAFTARIUM_BENCHMARKS)
  add_subdirectory(benchmarks EXCLUDE_FROM_ALL)
  add_test(NAME benchmarks-compile COMMAND ${CMAKE_COMMAND} --build ${CMAKE_BINARY_DIR} --target benchmarks)
  set_tests_properties(benchmarks-compile PROPERTIES LABELS benchmarks PROCESSORS 2 TIMEOUT 1800 RESOURCE_LOCK ninja)
endif()
if(NOT RAFTARIUM_SANITIZE)
  add_subdirectory(windows)
  add_subdirectory(webassembly)
endif()
if(RAFTARIUM_INSTALL AND NOT RAFTARIUM_SANITIZE) # other programs cannot link instrumented libraries
  add_subdirectory(packaging)
endif()
add_subdirectory(repository)
