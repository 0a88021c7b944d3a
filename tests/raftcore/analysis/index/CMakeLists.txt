# SPDX-License-Identifier: MIT
raftarium_test(index_timeline SOURCES tst_timeline.cpp LINK ui_session)
raftarium_test(index_samples SOURCES tst_samples.cpp LINK ui_session)
raftarium_test(index_property SOURCES tst_runindex.cpp LINK raftcore_index raftcore_soak)
raftarium_test(index_links SOURCES tst_linkeffect.cpp LINK raftcore_narration)
raftarium_test(index_clients SOURCES tst_clientfacts.cpp LINK raftcore_narration)
