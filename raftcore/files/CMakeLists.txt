# SPDX-License-Identifier: MIT
raftarium_library(raftcore_files)
