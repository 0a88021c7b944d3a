# SPDX-License-Identifier: MIT
raftarium_test(ui_export_pictures SOURCES tst_pictures.cpp
  LINK ui_export ui_charts ui_cluster ui_logs ui_spacetime ui_session test_support_trace)
raftarium_test(ui_export_films SOURCES tst_films.cpp LINK ui_export ui_cluster test_support_trace)
test_apart(ui_export_films ffmpeg aPlayerShowsEachTermInItsColor)
