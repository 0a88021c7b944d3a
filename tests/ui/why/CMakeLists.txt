# SPDX-License-Identifier: MIT
raftarium_test(ui_why_answers SOURCES tst_answers.cpp LINK ui_why test_support_trace raftcore_cluster)
raftarium_test(ui_why_view SOURCES tst_whyview.cpp LINK ui_why test_support_trace GUI)
raftarium_test(ui_why_causes SOURCES tst_causes.cpp LINK ui_why app_cli TIMEOUT 900)
set_property(TEST ui_why_causes APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000") # ms
