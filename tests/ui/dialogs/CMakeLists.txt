# SPDX-License-Identifier: MIT
raftarium_test(ui_dialogs_dialogs SOURCES tst_dialogs.cpp LINK ui_dialogs test_support_trace)
