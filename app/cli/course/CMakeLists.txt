# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE gradecommand.cpp gradeprinting.cpp publishcommands.cpp)
target_link_libraries(app_cli PUBLIC app_page raftcore_gradebook)
