# SPDX-License-Identifier: MIT
raftarium_library(test_support_simulation
  SOURCES advice.cpp answerjudge.cpp clients.cpp fileslips.cpp forceslips.cpp founderslips.cpp historyslips.cpp newclusterslips.cpp
    logclient.cpp oldfiles.cpp operator.cpp orderjudge.cpp plainlist.cpp process.cpp programslips.cpp restoreslips.cpp slips.cpp world.cpp
  LINK raftcore_node raftcore_check)
raftarium_test(simulation_test SOURCES simulation_test.cpp LINK test_support_simulation TIMEOUT 300)
foreach(name replicatedlog mixedoptions catchingup oldstore ordering waiting trimming)
  raftarium_test(${name}_test SOURCES ${name}_test.cpp LINK test_support_simulation TIMEOUT 300)
endforeach()
foreach(seeds 1-5000 5001-10000)
  add_test(NAME simulation_${seeds} COMMAND ${simulation_test_command} noSlipLosesAWriteOrStopsTheMajority)
  set_tests_properties(simulation_${seeds} PROPERTIES LABELS "long;simulation" TIMEOUT 3600
    ENVIRONMENT "RAFTARIUM_SEEDS=${seeds};QTEST_FUNCTION_TIMEOUT=3600000")
  test_needs(simulation_${seeds} ${test_program})
endforeach()
