# SPDX-License-Identifier: MIT
if(NOT TARGET raftcore_outside)
  return()
endif()
raftarium_test(tst_etcd SOURCES tst_etcd.cpp LINK raftcore_outside raftcore_check TIMEOUT 400)
