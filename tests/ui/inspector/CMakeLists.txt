# SPDX-License-Identifier: MIT
raftarium_test(ui_inspector_facts SOURCES tst_facts.cpp LINK ui_inspector test_support_trace)
raftarium_test(ui_inspector_probes SOURCES tst_probefacts.cpp LINK ui_inspector)
