# SPDX-License-Identifier: MIT
find_path(B2_INCLUDE_DIR blake2.h REQUIRED) # libb2
find_library(B2_LIBRARY b2 REQUIRED)
raftarium_library(raftcore_trace
  SOURCES
    binarycodec.cpp
    chunk.cpp
    clusterstate.cpp
    blake2b.cpp
    event.cpp
    fault.cpp
    filereader.cpp
    filewriter.cpp
    foldclients.cpp
    foldlog.cpp
    foldnode.cpp
    foldpackets.cpp
    foldsnapshot.cpp
    history.cpp
    json.cpp
    jsonin.cpp
    jsonlines.cpp
    jsonout.cpp
    jsonreader.cpp
    jsontext.cpp
    jsonwriter.cpp
    keyvalues.cpp
    merge.cpp
    leadership.cpp
    quickreader.cpp
    spilledlist.cpp
    store.cpp
  LINK raftcore_consensus raftcore_files ZLIB::ZLIB Threads::Threads
  PRIVATE_LINK ${B2_LIBRARY})
target_include_directories(raftcore_trace SYSTEM PRIVATE ${B2_INCLUDE_DIR})
add_subdirectory(export)
add_subdirectory(observe)
add_subdirectory(import)
