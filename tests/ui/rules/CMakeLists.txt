# SPDX-License-Identifier: MIT
raftarium_test(ui_rules_rules SOURCES tst_rules.cpp LINK ui_rules test_support_trace)
