# SPDX-License-Identifier: MIT
raftarium_test(ui_pictures SOURCES comparison.cpp tst_pictures.cpp LINK ui_alight ui_charts ui_clients ui_cluster ui_faults ui_logs ui_members ui_spacetime ui_timeline test_support_trace)
