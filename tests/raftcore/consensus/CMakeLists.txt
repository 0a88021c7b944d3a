# SPDX-License-Identifier: MIT
raftarium_library(test_randomrun SOURCES randomclients.cpp randomrun.cpp LINK test_support_consensus raftcore_node)
raftarium_test(tst_consensus_randomschedules SOURCES tst_randomschedules.cpp LINK test_randomrun)
add_test(NAME tst_consensus_randomschedules_long COMMAND ${tst_consensus_randomschedules_command} everyInvariantHoldsAtEveryStepAndTheClusterHeals)
set_tests_properties(tst_consensus_randomschedules_long PROPERTIES LABELS "long;searches" TIMEOUT 1800
  ENVIRONMENT "RAFTARIUM_FIRST_SEED=1001;RAFTARIUM_SEEDS=10000;QTEST_FUNCTION_TIMEOUT=1800000")
raftarium_library(test_exhaustivesearch SOURCES exhaustivesearch.cpp statedigest.cpp LINK raftcore_consensus)
raftarium_test(tst_consensus_exhaustive SOURCES tst_exhaustive.cpp LINK test_exhaustivesearch TIMEOUT 480)
add_test(NAME tst_consensus_exhaustive_long COMMAND ${tst_consensus_exhaustive_command} noOrderBreaksSafety)
set_tests_properties(tst_consensus_exhaustive_long PROPERTIES LABELS "long;searches" TIMEOUT 1800
  ENVIRONMENT "RAFTARIUM_LARGE_SEARCH=1;QTEST_FUNCTION_TIMEOUT=1800000")
test_needs(tst_consensus_randomschedules_long ${test_program})
test_needs(tst_consensus_exhaustive_long ${test_program})
foreach(name assertions basic catchingup checkquorum commitment configuration configurationacts crashes datagrams disruptions durability
             electionrestriction elections figures membership persistence prevote proposals reads recoveryquorum
             rejoining replication scripts snapshots transfer values)
  raftarium_test(tst_consensus_${name} SOURCES tst_${name}.cpp LINK test_support_consensus)
endforeach()
add_subdirectory(rules)
