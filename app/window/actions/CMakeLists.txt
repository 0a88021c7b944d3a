# SPDX-License-Identifier: MIT
target_sources(app_window PRIVATE
  actionbuilder.cpp actionbuilder.h
  actions.h
  clusteractions.cpp
  exportactions.cpp
  faultactions.cpp
  memberactions.cpp
  menus.cpp
  nodeactions.cpp
  palette.cpp palette.h
  palettefaults.cpp
  palettesettings.cpp
  palettewindow.cpp
  readactions.cpp
  runactions.cpp
  timeactions.cpp
  verbactions.cpp verbactions.h
  verbplaces.cpp verbplaces.h
  viewactions.cpp
  vocabulary.cpp)
target_link_libraries(app_window PUBLIC raftcore_export)
