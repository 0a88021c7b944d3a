# SPDX-License-Identifier: MIT
raftarium_test(ui_tuning_tuning SOURCES tst_tuning.cpp LINK ui_tuning test_support_trace)
