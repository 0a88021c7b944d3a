# SPDX-License-Identifier: MIT
if(NOT WIN32) # It needs Python and tshark.
  raftarium_test(tst_trace_exports SOURCES tst_exports.cpp LINK addon_export addon_import raftcore_cluster raftcore_check LABELS trace TIMEOUT 240)
  test_apart(tst_trace_exports tshark wiresharkReadsThePacketsAndOurDissectorNamesThem)
endif()
raftarium_test(tst_trace_exporttext SOURCES tst_exporttext.cpp LINK addon_export LABELS trace)
