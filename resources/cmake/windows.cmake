# SPDX-License-Identifier: MIT
# What a build with MinGW needs.

# Strict C++ hides M_PI here. The C library has no EDQUOT, so it gets the number of ERROR_DISK_QUOTA_EXCEEDED, which is
# also what SQLite reports. .ci/units.py reads this line.
add_compile_definitions(_USE_MATH_DEFINES EDQUOT=1295)
# A library that is compiled as one unit has more than 32,767 sections.
add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wa,-mbig-obj>)
# Each thread gets as much stack as on Linux, for which our limits on nesting are chosen.
add_link_options(LINKER:--stack,8388608)

if(RAFTARIUM_PROGRAMS)
  enable_language(RC)
endif()

# Gives a program its icon, its version and its manifest.
function(describe_windows_program program description)
  set(resources ${PROJECT_SOURCE_DIR}/resources)
  set(script ${PROJECT_BINARY_DIR}/${program}.rc)
  configure_file(${resources}/cmake/program.rc.in ${script} @ONLY)
  # In a target of its own, it is spared the program's many include paths and macros.
  add_library(${program}_description OBJECT ${script})
  set_source_files_properties(${script} PROPERTIES
    OBJECT_DEPENDS "${resources}/cmake/program.manifest;${resources}/icons/raftarium.ico")
  target_sources(${program} PRIVATE $<TARGET_OBJECTS:${program}_description>)
endfunction()
