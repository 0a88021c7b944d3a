# SPDX-License-Identifier: MIT
raftarium_library(raftcore_trace
  ENGINE
    binarycodec.cpp chunk.cpp clusterstate.cpp datacenterjson.cpp datacenters.cpp durationtext.cpp event.cpp fault.cpp foldclients.cpp
    foldlog.cpp foldnode.cpp foldobserved.cpp foldpackets.cpp foldsnapshot.cpp history.cpp json.cpp jsonin.cpp jsonlines.cpp
    jsonout.cpp jsonreader.cpp jsontext.cpp jsonwriter.cpp keyvalues.cpp leadership.cpp quickreader.cpp stepsplitter.cpp store.cpp
  SOURCES
    filereader.cpp filewriter.cpp merge.cpp
  LINK raftcore_consensus raftcore_files raftcore_platform ZLIB::ZLIB Threads::Threads)
if(RAFTARIUM_WEBASSEMBLY)
  target_sources(engine_trace PRIVATE blake2bportable.cpp)
else()
  target_sources(engine_trace PRIVATE blake2b.cpp)
  target_link_libraries(engine_trace PRIVATE B2::B2)
endif()
add_subdirectory(observe)
