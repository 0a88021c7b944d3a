# SPDX-License-Identifier: MIT
raftarium_test(ui_why_view SOURCES tst_whyview.cpp LINK ui_why test_support_trace GUI)
