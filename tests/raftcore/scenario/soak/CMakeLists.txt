# SPDX-License-Identifier: MIT
raftarium_test(soak_test SOURCES soak_test.cpp LINK raftcore_soak TIMEOUT 480)
raftarium_test(experiments_test SOURCES experiments_test.cpp LINK raftcore_soak)
raftarium_test(lostdisks_test SOURCES lostdisks_test.cpp LINK raftcore_soak TIMEOUT 480)
raftarium_test(stalerounds_test SOURCES stalerounds_test.cpp LINK raftcore_soak raftcore_page TIMEOUT 240)
raftarium_test(strictprevotes_test SOURCES strictprevotes_test.cpp LINK raftcore_soak raftcore_page)
raftarium_test(truerefusals_test SOURCES truerefusals_test.cpp LINK raftcore_soak raftcore_page)
raftarium_test(answers_test SOURCES answers_test.cpp LINK raftcore_soak raftcore_page TIMEOUT 480)
raftarium_test(overwrites_test SOURCES overwrites_test.cpp LINK raftcore_soak raftcore_page TIMEOUT 900)
set_property(TEST overwrites_test APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000") # ms
raftarium_test(violationwords_test SOURCES violationwords_test.cpp LINK raftcore_soak raftcore_narration)
