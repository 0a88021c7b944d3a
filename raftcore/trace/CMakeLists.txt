# SPDX-License-Identifier: MIT
raftarium_library(raftcore_trace
  ENGINE
    binarycodec.cpp chunk.cpp clusterstate.cpp datacenters.cpp event.cpp fault.cpp foldclients.cpp foldlog.cpp foldnode.cpp
    foldobserved.cpp foldpackets.cpp foldsnapshot.cpp history.cpp json.cpp jsonout.cpp jsontext.cpp jsonwriter.cpp
    keyvalues.cpp leadership.cpp quickreader.cpp stepsplitter.cpp store.cpp
  COLD_ENGINE
    datacenterjson.cpp durationtext.cpp jsonin.cpp jsonlines.cpp jsonreader.cpp
  SOURCES
    filereader.cpp filewriter.cpp
  COLD_SOURCES
    merge.cpp
  LINK raftcore_consensus raftcore_files raftcore_platform ZLIB::ZLIB Threads::Threads)
if(RAFTARIUM_WEBASSEMBLY)
  target_sources(unit_node PRIVATE blake2bportable.cpp)
else()
  target_sources(unit_node PRIVATE blake2b.cpp)
  target_link_libraries(unit_node PRIVATE B2::B2)
endif()
add_subdirectory(observe)
