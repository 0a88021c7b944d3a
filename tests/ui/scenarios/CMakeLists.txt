# SPDX-License-Identifier: MIT
raftarium_test(ui_scenarios_scenarios SOURCES tst_scenarios.cpp LINK ui_scenarios ui_dialogs)
