# SPDX-License-Identifier: MIT
target_sources(app_window PRIVATE
  actionbuilder.cpp actionbuilder.h
  actions.h
  clusteractions.cpp
  exportactions.cpp
  faultactions.cpp
  memberactions.cpp
  nodeactions.cpp
  nodefaultactions.cpp
  runactions.cpp
  timeactions.cpp
  viewactions.cpp)
