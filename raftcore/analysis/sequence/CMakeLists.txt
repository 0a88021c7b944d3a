# SPDX-License-Identifier: MIT
raftarium_library(raftcore_sequence
  ENGINE diagram.cpp drawing.cpp fieldsbox.cpp plot.cpp plotter.cpp sheet.cpp spacing.cpp story.cpp words.cpp
  LINK raftcore_narration)
