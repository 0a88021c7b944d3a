# SPDX-License-Identifier: MIT
foreach(name tst_linearizability tst_monitor_clients tst_monitor_commits tst_monitor_effects tst_monitor_elections tst_monitor_logs tst_monitor_order)
  raftarium_test(${name} SOURCES ${name}.cpp LINK raftcore_check LABELS check)
endforeach()
foreach(name tst_liveness tst_verdict)
  raftarium_test(${name} SOURCES ${name}.cpp LINK raftcore_check test_support_trace LABELS check)
endforeach()
raftarium_test(tst_statistics SOURCES tst_statistics.cpp LINK raftcore_check raftcore_index LABELS check)
