# SPDX-License-Identifier: MIT
raftarium_test(ui_members_members SOURCES tst_members.cpp LINK ui_members test_support_trace)
