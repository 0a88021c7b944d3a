# SPDX-License-Identifier: MIT
raftarium_test(files_library SOURCES tst_filelibrary.cpp filefixture.h LINK raftcore_files)
