# SPDX-License-Identifier: MIT
raftarium_library(addon_import
  SOURCES
    addresses.cpp claims.cpp dialects.cpp events.cpp grammar.cpp hashicorp.cpp layout.cpp libraries.cpp log.cpp messages.cpp names.cpp
    patterns.cpp preview.cpp runs.cpp sentences.cpp shape.cpp shiviz.cpp stepdowns.cpp times.cpp
  LINK addon_export addon_observe raftcore_trace Qt6::Core)
