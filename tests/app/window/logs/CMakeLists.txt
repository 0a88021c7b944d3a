# SPDX-License-Identifier: MIT
raftarium_test(app_logs SOURCES tst_logpreview.cpp LINK addon_actions)
