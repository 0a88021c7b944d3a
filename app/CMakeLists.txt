# SPDX-License-Identifier: MIT
add_subdirectory(support)
add_subdirectory(cli)
add_subdirectory(window)
add_subdirectory(page)
if(RAFTARIUM_ADDONS)
  add_subdirectory(addons)
endif()

foreach(program raftarium raftarium-cli)
  target_compile_options(${program} PRIVATE ${RAFTARIUM_COLD_FLAGS})
  link_units_first(${program})
endforeach()
