# SPDX-License-Identifier: MIT
raftarium_test(tst_import SOURCES tst_import.cpp LINK addon_import raftcore_check raftcore_index LABELS trace)
raftarium_test(tst_libraries SOURCES tst_libraries.cpp LINK addon_import raftcore_narration LABELS trace)
raftarium_test(tst_layouts SOURCES tst_layouts.cpp LINK addon_import LABELS trace)
