# SPDX-License-Identifier: MIT
# Run by CPack before it packs. Unless the build names a maintainer, whoever packs is the maintainer: as in Debian's own
# tools, the variables DEBFULLNAME and DEBEMAIL come first. Then come Git's settings, and then the account.
if(CPACK_PACKAGE_CONTACT)
  return()
endif()

function(find_identity result variable setting fallback)
  set(value "$ENV{${variable}}")
  if(NOT value)
    execute_process(COMMAND git config ${setting} OUTPUT_VARIABLE value OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  endif()
  if(NOT value)
    set(value "${fallback}")
  endif()
  set(${result} "${value}" PARENT_SCOPE)
endfunction()

execute_process(COMMAND id -un OUTPUT_VARIABLE account OUTPUT_STRIP_TRAILING_WHITESPACE)
cmake_host_system_information(RESULT host QUERY HOSTNAME)
find_identity(name DEBFULLNAME user.name "${account}")
find_identity(address DEBEMAIL user.email "${account}@${host}")
set(CPACK_PACKAGE_CONTACT "${name} <${address}>")
if(address MATCHES "<.*>") # DEBEMAIL may hold the name too.
  set(CPACK_PACKAGE_CONTACT "${address}")
endif()
