# SPDX-License-Identifier: MIT
# What `cmake --install` installs. Each component is also a Debian package.
include(GNUInstallDirs)
include(packaging/library.cmake)
if(NOT RAFTARIUM_PROGRAMS)
  return()
endif()

set(id io.github.raftarium.Raftarium)
set(data ${CMAKE_INSTALL_DATADIR})

foreach(program raftarium raftarium-cli)
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME ${program})
  set_target_properties(${program} PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON) # for a Qt outside the system's paths
  install(TARGETS ${program})
  install(FILES packaging/LICENSE.protozero packaging/LICENSE.rapidjson DESTINATION ${data}/doc/${program})
  install(FILES man/${program}.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES completion/${program}.bash DESTINATION ${data}/bash-completion/completions RENAME ${program})
  install(FILES completion/_${program} DESTINATION ${data}/zsh/site-functions)
endforeach()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME raftarium)
install(FILES ${id}.desktop DESTINATION ${data}/applications)
install(FILES ${id}.metainfo.xml DESTINATION ${data}/metainfo)
install(FILES ${id}.mime.xml DESTINATION ${data}/mime/packages RENAME ${id}.xml)
install(FILES icons/raftarium.svg DESTINATION ${data}/icons/hicolor/scalable/apps RENAME ${id}.svg)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE icons/LICENSE.tabler DESTINATION ${data}/doc/raftarium)

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME raftarium-cli)
install(FILES ${PROJECT_BINARY_DIR}/share/raftarium/engine.wasm DESTINATION share/raftarium OPTIONAL) # see app/page
if(RAFTARIUM_ADDONS)
  install(FILES raftarium.lua DESTINATION ${data}/raftarium)
  install(PROGRAMS examples/maelstrom_node.py DESTINATION ${data}/doc/raftarium/examples)
  install(DIRECTORY examples/gradescope DESTINATION ${data}/doc/raftarium/examples USE_SOURCE_PERMISSIONS)
endif()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs/ DESTINATION ${data}/doc/raftarium)

if(PROJECT_IS_TOP_LEVEL AND LINUX)
  include(packaging/debian.cmake)
  add_library(portableenvironment SHARED packaging/portableenvironment.cpp) # for packaging/portable.sh
  target_link_libraries(portableenvironment PRIVATE raftarium_warnings ${CMAKE_DL_LIBS})
  raftarium_link_runtime(portableenvironment)
endif()
