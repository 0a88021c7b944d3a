# SPDX-License-Identifier: MIT
raftarium_test(ui_why_view SOURCES tst_whyview.cpp LINK ui_why test_support_trace)
raftarium_test(ui_why_same_answers SOURCES tst_sameanswers.cpp LINK ui_why app_cli raftcore_page raftarium_translations
  NEEDS raftarium-cli TIMEOUT 600)
raftarium_test(ui_why_room SOURCES tst_room.cpp LINK ui_why app_cli raftarium_translations)
