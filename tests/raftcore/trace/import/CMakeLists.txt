# SPDX-License-Identifier: MIT
raftarium_test(tst_import SOURCES tst_import.cpp LINK raftcore_import raftcore_check raftcore_index LABELS trace)
raftarium_test(tst_layouts SOURCES tst_layouts.cpp LINK raftcore_import LABELS trace)
