# SPDX-License-Identifier: MIT
raftarium_test(tst_parallel SOURCES tst_parallel.cpp LINK raftcore_platform)
raftarium_test(tst_supervisor SOURCES tst_supervisor.cpp LINK raftcore_outside)
