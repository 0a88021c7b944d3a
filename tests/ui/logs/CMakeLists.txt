# SPDX-License-Identifier: MIT
raftarium_test(ui_logs_geometry SOURCES tst_logsgeometry.cpp LINK ui_logs)
raftarium_test(ui_logs_minimap SOURCES tst_minimap.cpp LINK ui_logs)
raftarium_test(ui_logs_view SOURCES tst_logsview.cpp LINK ui_logs test_support_trace)
