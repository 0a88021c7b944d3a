# SPDX-License-Identifier: MIT
raftarium_library(addon_options SOURCES outsideoptions.cpp LINK addon_exam app_support Qt6::Core)
