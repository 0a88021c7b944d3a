# SPDX-License-Identifier: MIT
raftarium_test(ui_events_eventrows SOURCES tst_eventrows.cpp LINK ui_events test_support_trace)
raftarium_test(ui_events_list SOURCES tst_eventlist.cpp LINK ui_events test_support_trace)
raftarium_test(ui_events_headline SOURCES tst_headline.cpp LINK ui_events test_support_trace)
raftarium_test(ui_events_onerow SOURCES tst_onerow.cpp LINK ui_events raftcore_cluster)
