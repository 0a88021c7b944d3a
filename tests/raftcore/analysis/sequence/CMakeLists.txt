# SPDX-License-Identifier: MIT
raftarium_test(sequence_diagram SOURCES tst_diagram.cpp LINK raftcore_sequence raftcore_soak raftcore_scenario TIMEOUT 900)
