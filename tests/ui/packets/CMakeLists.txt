# SPDX-License-Identifier: MIT
raftarium_test(ui_packets_packets SOURCES tst_packets.cpp LINK ui_packets raftcore_cluster test_support_trace)
