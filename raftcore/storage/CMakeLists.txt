# SPDX-License-Identifier: MIT
# It calls SQLite directly, because Qt Sql converts every value.
raftarium_library(raftcore_storage
  SOURCES
    checksum.cpp databasereader.cpp databasewriter.cpp diskthread.cpp memorydisk.cpp openfiles.cpp slicedwriter.cpp
    sqliteconnection.cpp sqlitedisk.cpp sqlitefile.cpp statement.cpp witness.cpp
  COLD_SOURCES
    backup.cpp clusterdirectory.cpp durablefiles.cpp filelock.cpp manifest.cpp messages.cpp schema.cpp volume.cpp
  LINK raftcore_consensus raftcore_files Qt6::Core
  PRIVATE_LINK SQLite3::SQLite3 ZLIB::ZLIB)
