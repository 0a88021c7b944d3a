# SPDX-License-Identifier: MIT
raftarium_test(ui_machines_side SOURCES tst_machines.cpp LINK ui_machines test_support_trace raftcore_cluster)
