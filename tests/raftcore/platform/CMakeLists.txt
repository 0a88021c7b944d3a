# SPDX-License-Identifier: MIT
raftarium_test(tst_supervisor SOURCES tst_supervisor.cpp LINK addon_outside)
