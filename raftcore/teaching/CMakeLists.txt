# SPDX-License-Identifier: MIT
add_subdirectory(course)
add_subdirectory(page)
if(RAFTARIUM_PROGRAMS)
  add_subdirectory(gradebook)
endif()
