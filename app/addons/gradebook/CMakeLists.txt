# SPDX-License-Identifier: MIT
find_path(ZIP_INCLUDE_DIR zip.h REQUIRED) # libzip; its own CMake files demand its tools
find_library(ZIP_LIBRARY zip REQUIRED)
raftarium_library(addon_gradebook
  SOURCES
    account.cpp archive.cpp columns.cpp gradefiles.cpp gradetables.cpp marking.cpp names.cpp owners.cpp pastedtext.cpp
    roster.cpp senders.cpp strays.cpp typedids.cpp uploads.cpp
  LINK addon_export raftcore_course Qt6::Core
  PRIVATE_LINK ${ZIP_LIBRARY})
target_include_directories(unit_addon_commands SYSTEM PRIVATE ${ZIP_INCLUDE_DIR})
