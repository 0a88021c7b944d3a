# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE coursecommands.h gradebook.h gradecommand.cpp gradefiles.cpp gradetables.cpp publishcommands.cpp roster.cpp)
target_include_directories(app_cli SYSTEM PRIVATE ${ZIP_INCLUDE_DIR})
target_link_libraries(app_cli PRIVATE ${ZIP_LIBRARY})
target_link_libraries(app_cli PUBLIC app_page raftcore_course)
