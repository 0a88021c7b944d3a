# SPDX-License-Identifier: MIT
raftarium_test(tst_import SOURCES tst_import.cpp LINK raftcore_import raftcore_check LABELS trace)
