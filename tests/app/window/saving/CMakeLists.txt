# SPDX-License-Identifier: MIT
raftarium_test(app_window_saving_runs SOURCES tst_saving.cpp LINK app_window GUI)
