# SPDX-License-Identifier: MIT
# A part of app_cli that compiles on its own. It uses the helpers of app_cli, whose table of subcommands calls it.
raftarium_library(app_cli_course COLD
  SOURCES
    account.cpp archive.cpp columns.cpp gradecommand.cpp gradefiles.cpp gradeprinting.cpp gradetables.cpp marking.cpp names.cpp owners.cpp
    pastedtext.cpp publishcommands.cpp roster.cpp senders.cpp strays.cpp uploads.cpp
  LINK app_cli app_page raftcore_course Qt6::Core
  PRIVATE_LINK ${ZIP_LIBRARY})
target_include_directories(app_cli_course SYSTEM PRIVATE ${ZIP_INCLUDE_DIR})
target_link_libraries(app_cli PUBLIC app_cli_course app_page raftcore_course)
