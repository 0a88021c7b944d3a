# SPDX-License-Identifier: MIT
# Run by CPack on the staged files: makes the changes that Debian's policy asks of a package.
string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(READ ${CMAKE_CURRENT_LIST_DIR}/../../LICENSE license)

foreach(package ${CPACK_COMPONENTS_ALL})
  set(share ${CPACK_TEMPORARY_DIRECTORY}/${package}/usr/share)
  set(doc ${share}/doc/${package})
  file(WRITE ${doc}/copyright "${license}\nRaftarium uses Qt under /usr/share/common-licenses/LGPL-3.\n")
  if(package STREQUAL "raftarium")
    file(APPEND ${doc}/copyright "The program links Qt Charts, so it is under /usr/share/common-licenses/GPL-3.\n")
  endif()
  file(GLOB notices ${doc}/LICENSE.*) # of the code and icons that are compiled in
  foreach(notice ${notices})
    cmake_path(GET notice FILENAME name)
    file(READ ${notice} text)
    file(APPEND ${doc}/copyright "\n${name}:\n\n${text}")
  endforeach()
  file(WRITE ${doc}/changelog "raftarium (${CPACK_DEBIAN_PACKAGE_VERSION}) unstable; urgency=medium\n\n"
    "  * Release ${CPACK_PACKAGE_VERSION}.\n\n -- ${CPACK_PACKAGE_CONTACT}  ${now}\n")
  file(GLOB programs ${share}/../bin/*)
  foreach(program ${programs}) # Some compilers write their own folder into what they link.
    execute_process(COMMAND patchelf --remove-rpath ${program} COMMAND_ERROR_IS_FATAL ANY)
  endforeach()
  file(GLOB pages ${share}/man/man1/*.1)
  execute_process(COMMAND gzip -9n ${doc}/changelog ${pages} COMMAND_ERROR_IS_FATAL ANY)
  if(EXISTS ${share}/zsh/site-functions)
    file(RENAME ${share}/zsh/site-functions ${share}/zsh/vendor-completions)
  endif()
  execute_process(COMMAND chmod -R u=rwX,go=rX ${share} COMMAND_ERROR_IS_FATAL ANY)
endforeach()
