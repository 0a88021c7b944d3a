# SPDX-License-Identifier: MIT
raftarium_test(why_answers SOURCES tst_answers.cpp LINK raftcore_why test_support_trace raftcore_cluster)
raftarium_test(why_causes SOURCES tst_causes.cpp LINK raftcore_why app_cli TIMEOUT 900)
raftarium_test(why_stories SOURCES tst_stories.cpp LINK raftcore_why app_cli)
set_property(TEST why_causes APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000") # ms
