# SPDX-License-Identifier: MIT
# It calls SQLite directly, because Qt Sql converts every value.
raftarium_library(raftcore_storage
  SOURCES
    backup.cpp backup.h
    checksum.cpp checksum.h
    clusterdirectory.cpp clusterdirectory.h
    databasereader.cpp databasereader.h
    databasewriter.cpp databasewriter.h
    disk.h
    diskthread.cpp diskthread.h
    durablefiles.cpp durablefiles.h
    filelock.cpp filelock.h
    manifest.cpp manifest.h
    memorydisk.cpp memorydisk.h
    messages.cpp messages.h
    openfiles.cpp openfiles.h
    schema.cpp schema.h
    slicedwriter.cpp slicedwriter.h
    sqliteconnection.cpp sqliteconnection.h
    sqlitedisk.cpp sqlitedisk.h
    sqlitefile.cpp sqlitefile.h
    statement.cpp statement.h
    volume.cpp volume.h
    witness.cpp witness.h
  LINK raftcore_consensus raftcore_files Qt6::Core
  PRIVATE_LINK SQLite3::SQLite3 ZLIB::ZLIB)
