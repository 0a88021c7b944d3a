# SPDX-License-Identifier: MIT
add_subdirectory(support)
add_subdirectory(cli)
add_subdirectory(window)
add_subdirectory(page)

# A linker keeps the first copy of an inline function that it sees. That must be an optimized one, not a COLD library's.
foreach(program raftarium raftarium-cli)
  foreach(library cluster network trace check)
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:engine_${library}>)
  endforeach()
endforeach()
