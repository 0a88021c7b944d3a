# SPDX-License-Identifier: MIT
raftarium_test(ui_faults_faults SOURCES tst_faults.cpp LINK ui_faults raftcore_cluster test_support_trace)
