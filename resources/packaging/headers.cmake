# SPDX-License-Identifier: MIT
# Defines a function for the installation script. The includes are followed only then, so that a changed header does
# not make CMake configure the build again.
cmake_policy(VERSION 4.4)

# Installs the headers after `destination`, and all that they include. Their paths begin with "raftcore/".
function(raftarium_install_headers source destination)
  if(NOT IS_ABSOLUTE "${destination}")
    set(destination "${CMAKE_INSTALL_PREFIX}/${destination}")
  endif()
  set(pending ${ARGN})
  set(installed "")
  while(pending)
    list(POP_FRONT pending header)
    if(header IN_LIST installed)
      continue()
    endif()
    list(APPEND installed ${header})
    cmake_path(GET header PARENT_PATH folder)
    file(INSTALL "${source}/${header}" DESTINATION "${destination}/${folder}")
    file(READ "${source}/${header}" text)
    string(REGEX MATCHALL "#include \"raftcore/[^\"]+" includes "${text}")
    list(TRANSFORM includes REPLACE "#include \"" "")
    list(APPEND pending ${includes})
  endwhile()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE) # file(INSTALL) has added to it.
endfunction()
