# SPDX-License-Identifier: MIT
raftarium_test(app_course_classroom SOURCES tst_classroom.cpp LINK app_window TIMEOUT 300 NEEDS raftarium-cli)
raftarium_test(app_course_lessons SOURCES tst_lessons.cpp LINK app_window raftarium_translations TIMEOUT 600)
raftarium_test(app_course_room SOURCES tst_lessonroom.cpp LINK app_window raftarium_translations TIMEOUT 900)
set_property(TEST app_course_room APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000") # ms
raftarium_test(app_course_positions SOURCES tst_positiondialog.cpp LINK app_window raftarium_translations)
raftarium_test(app_course_answering SOURCES tst_answering.cpp LINK app_window raftarium_translations)
raftarium_test(app_course_break SOURCES tst_breakit.cpp LINK app_window raftarium_translations)
raftarium_test(app_course_path SOURCES tst_path.cpp LINK app_window raftarium_translations TIMEOUT 300)
raftarium_test(app_course_text SOURCES tst_pathtext.cpp LINK app_window TIMEOUT 300)
raftarium_test(app_course_seeas SOURCES tst_seeas.cpp LINK app_window raftarium_translations)
raftarium_test(app_course_handouts SOURCES tst_handouts.cpp LINK app_window raftarium_translations)
raftarium_test(app_course_lecture SOURCES tst_lecture.cpp LINK app_window raftarium_translations TIMEOUT 300)
raftarium_test(app_course_runs SOURCES tst_runlessons.cpp LINK app_window raftarium_translations)
