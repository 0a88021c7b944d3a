# SPDX-License-Identifier: MIT
raftarium_test(ui_clients_clients SOURCES tst_clients.cpp LINK ui_clients test_support_trace)
