# SPDX-License-Identifier: MIT
raftarium_test(app_files_commands SOURCES tst_filecommands.cpp LINK ZLIB::ZLIB NEEDS raftarium-cli)
add_test(NAME app_files_protection
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/protection_test.py ${CMAKE_BINARY_DIR}/bin)
set_tests_properties(app_files_protection PROPERTIES TIMEOUT 600)
test_needs(app_files_protection raftarium raftarium-cli)
