# SPDX-License-Identifier: MIT
raftarium_test(app_files_library SOURCES tst_filelibrary.cpp filefixture.h LINK raftcore_files)
raftarium_test(app_files_commands SOURCES tst_filecommands.cpp filefixture.h LINK ZLIB::ZLIB)
add_dependencies(app_files_commands raftarium-cli)
