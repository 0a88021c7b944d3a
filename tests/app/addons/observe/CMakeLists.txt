# SPDX-License-Identifier: MIT
raftarium_test(tst_styles SOURCES tst_styles.cpp LINK addon_observe raftcore_check LABELS outside)
