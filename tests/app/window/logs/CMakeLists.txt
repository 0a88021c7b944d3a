# SPDX-License-Identifier: MIT
raftarium_test(app_logs GUI SOURCES tst_logpreview.cpp LINK app_window)
