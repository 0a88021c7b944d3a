# SPDX-License-Identifier: MIT
raftarium_test(predictions SOURCES tst_predictions.cpp LINK raftcore_narration raftcore_soak TIMEOUT 900)
set_property(TEST predictions APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000") # ms
