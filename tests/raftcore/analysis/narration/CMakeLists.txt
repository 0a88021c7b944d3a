# SPDX-License-Identifier: MIT
raftarium_test(narration_narrator SOURCES tst_narrator.cpp LINK raftcore_narration raftcore_scenario)
raftarium_test(narration_scene SOURCES tst_scene.cpp LINK raftcore_narration raftcore_soak)
raftarium_test(narration_votes SOURCES tst_votes.cpp rawvotes.cpp LINK raftcore_narration raftcore_soak raftcore_scenario)
raftarium_test(narration_quiz SOURCES tst_quiz.cpp LINK raftcore_narration raftcore_soak)
raftarium_test(narration_steps SOURCES tst_steps.cpp LINK raftcore_narration raftcore_soak)
raftarium_test(narration_decision SOURCES tst_decision.cpp decisionjudge.cpp LINK raftcore_narration raftcore_soak TIMEOUT 900)
set_property(TEST narration_decision APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000") # ms
