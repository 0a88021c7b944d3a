# SPDX-License-Identifier: MIT
# One schedule for every rule, with it and without.
raftarium_library(test_rules
  SOURCES
    coarsewalk.cpp
    play.cpp
    scenarios_clients.cpp
    scenarios_elections.cpp
    scenarios_leadership.cpp
    scenarios_log.cpp
    trouble.cpp
  LINK test_support_consensus raftcore_node Qt6::Test)
raftarium_test(tst_rules SOURCES tst_rules.cpp LINK test_rules raftcore_scenario)
# With one rule broken, random schedules look for harm by themselves.
raftarium_test(tst_rulesearch SOURCES tst_rulesearch.cpp LINK test_randomrun test_rules LABELS long searches TIMEOUT 3600)
set_property(TEST tst_rulesearch APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=1800000") # ms
