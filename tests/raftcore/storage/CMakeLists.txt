# SPDX-License-Identifier: MIT
raftarium_test(tst_sqlitedisk SOURCES tst_sqlitedisk.cpp diskfixture.h LINK raftcore_storage SQLite3::SQLite3 LABELS storage utilities)
raftarium_test(tst_diskdamage SOURCES tst_diskdamage.cpp diskfixture.h LINK raftcore_storage LABELS storage)
raftarium_test(tst_diskkill SOURCES tst_diskkill.cpp diskfixture.h LINK raftcore_storage LABELS storage)
raftarium_test(tst_memorydisk SOURCES tst_memorydisk.cpp diskfixture.h LINK raftcore_storage LABELS storage)
raftarium_test(tst_clusterdirectory SOURCES tst_clusterdirectory.cpp diskfixture.h LINK raftcore_storage LABELS storage)
raftarium_test(tst_slicedwriter SOURCES tst_slicedwriter.cpp diskfixture.h LINK raftcore_storage LABELS storage)
if(NOT WIN32) # It replaces SQLite's pwrite().
  raftarium_test(tst_quota SOURCES tst_quota.cpp diskfixture.h LINK raftcore_storage SQLite3::SQLite3 LABELS storage)
endif()
