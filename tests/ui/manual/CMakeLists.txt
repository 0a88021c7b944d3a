# SPDX-License-Identifier: MIT
raftarium_test(ui_manual_window SOURCES tst_manual.cpp LINK ui_manual)
