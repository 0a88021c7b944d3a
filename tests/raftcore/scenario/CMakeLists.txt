# SPDX-License-Identifier: MIT
raftarium_test(scenarios_test SOURCES scenarios_test.cpp LINK raftcore_scenario)
raftarium_test(scenarioformat_test SOURCES scenarioformat_test.cpp LINK raftcore_scenario)
raftarium_test(scenariotexts_test SOURCES scenariotexts_test.cpp LINK raftcore_scenario)
raftarium_test(livescenarios_test SOURCES livescenarios_test.cpp LINK raftcore_scenario TIMEOUT 240)
raftarium_test(scenariofeatures_test SOURCES scenariofeatures_test.cpp LINK raftcore_scenario)
raftarium_test(savedrun_test SOURCES savedrun_test.cpp LINK raftcore_saved NEEDS raftarium-cli)
raftarium_test(electionsbyhand_test SOURCES electionsbyhand_test.cpp LINK raftcore_scenario)
add_subdirectory(soak)
