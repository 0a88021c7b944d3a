# SPDX-License-Identifier: MIT
raftarium_library(raftcore_jobs SOURCES job.cpp LINK Qt6::Core Threads::Threads)
