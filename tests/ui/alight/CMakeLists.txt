# SPDX-License-Identifier: MIT
raftarium_test(ui_alight_page SOURCES tst_page.cpp LINK ui_alight test_support_trace raftcore_cluster)
