# SPDX-License-Identifier: MIT
raftarium_test(ui_session_session SOURCES tst_session.cpp LINK ui_session test_support_trace)
raftarium_test(ui_session_timetravel SOURCES tst_timetravel.cpp LINK ui_session raftcore_cluster test_support_trace)
raftarium_test(ui_session_stepper SOURCES tst_stepper.cpp LINK ui_session raftcore_scenario)
