# SPDX-License-Identifier: MIT
add_subdirectory(support)
add_subdirectory(cli)
add_subdirectory(window)
add_subdirectory(page)
if(RAFTARIUM_ADDONS)
  add_subdirectory(addons)
endif()

foreach(program raftarium raftarium-cli)
  target_link_libraries(${program} PRIVATE raftarium_own_runtime)
  # A linker keeps the first copy of an inline function that it sees. That must be an optimized one, not a COLD library's.
  foreach(library cluster network trace check)
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:engine_${library}>)
  endforeach()
endforeach()
