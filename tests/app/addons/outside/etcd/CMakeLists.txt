# SPDX-License-Identifier: MIT
raftarium_test(tst_etcd SOURCES tst_etcd.cpp LINK addon_outside raftcore_check LABELS etcd TIMEOUT 400)
