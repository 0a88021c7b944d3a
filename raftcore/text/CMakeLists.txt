# SPDX-License-Identifier: MIT
raftarium_library(raftcore_text
  ENGINE catalog.cpp language.cpp text.cpp utf8.cpp
  SOURCES qtlanguage.cpp
  LINK Qt6::Core)
