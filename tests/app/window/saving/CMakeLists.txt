# SPDX-License-Identifier: MIT
raftarium_test(app_window_saving_runs SOURCES tst_saving.cpp LINK app_window)
raftarium_test(app_window_saving_document SOURCES tst_document.cpp LINK app_window)
raftarium_test(app_window_saving_undo SOURCES tst_undo.cpp LINK app_window)
