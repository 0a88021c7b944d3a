# SPDX-License-Identifier: MIT
# Finds libb2, which comes without CMake files, and defines the target B2::B2. It is installed beside
# RaftariumConfig.cmake, because a program that links our static libraries must find libb2 on its own machine.
find_path(B2_INCLUDE_DIR blake2.h)
find_library(B2_LIBRARY b2)
mark_as_advanced(B2_INCLUDE_DIR B2_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(B2 REQUIRED_VARS B2_LIBRARY B2_INCLUDE_DIR
  REASON_FAILURE_MESSAGE "Raftarium needs libb2. On Debian, install libb2-dev.")

if(B2_FOUND AND NOT TARGET B2::B2)
  add_library(B2::B2 UNKNOWN IMPORTED)
  set_target_properties(B2::B2 PROPERTIES IMPORTED_LOCATION "${B2_LIBRARY}" INTERFACE_INCLUDE_DIRECTORIES "${B2_INCLUDE_DIR}")
endif()
