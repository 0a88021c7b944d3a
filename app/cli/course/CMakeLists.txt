# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE coursecommands.h gradecommand.cpp publishcommands.cpp)
target_link_libraries(app_cli PUBLIC app_page raftcore_course)
