# SPDX-License-Identifier: MIT
if(WIN32) # We start no other programs there, and MSYS2 has no protozero.
  return()
endif()
find_path(PROTOZERO_INCLUDE_DIR protozero/pbf_reader.hpp REQUIRED)
target_include_directories(unit_addons SYSTEM PRIVATE ${PROTOZERO_INCLUDE_DIR})
target_sources(unit_addons PRIVATE etcdadapter.cpp peerproxy.cpp raftpb.cpp)
