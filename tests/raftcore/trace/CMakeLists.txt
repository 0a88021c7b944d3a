# SPDX-License-Identifier: MIT
foreach(name codec store spilledlist fold foldroles history file docs)
  raftarium_test(tst_trace${name} SOURCES tst_trace${name}.cpp LINK raftcore_trace raftcore_soak test_support_trace LABELS trace)
endforeach()
