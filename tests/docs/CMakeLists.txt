# SPDX-License-Identifier: MIT
# The docs: their links, and the commands of the guides.
add_test(NAME docs-links COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/links.py)
add_test(NAME docs-checks-have-teeth COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/checks_test.py)
test_needs(docs-links)
test_needs(docs-checks-have-teeth)

file(GLOB guides CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/guide-*.md)
if(RAFTARIUM_SANITIZE OR NOT RAFTARIUM_INSTALL) # There is no library that another program could link.
  list(FILTER guides EXCLUDE REGEX "guide-embed\\.md$")
endif()
foreach(guide ${guides})
  cmake_path(GET guide STEM name)
  add_test(NAME docs-${name}
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/guides.py ${guide} $<TARGET_FILE_DIR:raftarium-cli>)
  set_tests_properties(docs-${name} PROPERTIES TIMEOUT 600)
  test_needs(docs-${name} raftarium-cli)
endforeach()
set_tests_properties(docs-guide-debug PROPERTIES LABELS go)
set_tests_properties(docs-guide-teach PROPERTIES LABELS page) # It exports a page with the engine.

# "Embed a node" compiles its programs against this build's library, which is installed for it as symbolic links.
if(TEST docs-guide-embed)
  set(prefix ${CMAKE_CURRENT_BINARY_DIR}/prefix)
  add_test(NAME docs-install-library
    COMMAND ${CMAKE_COMMAND} --install ${CMAKE_BINARY_DIR} --prefix ${prefix} --component libraftarium-dev)
  set_tests_properties(docs-install-library PROPERTIES
    FIXTURES_SETUP docs-library ENVIRONMENT CMAKE_INSTALL_MODE=ABS_SYMLINK RESOURCE_LOCK installing)
  test_needs(docs-install-library raftarium-cli)
  # Its servers run on real timers, and the guide retries no request, so it needs a machine that is not busy.
  set_tests_properties(docs-guide-embed PROPERTIES FIXTURES_REQUIRED docs-library RUN_SERIAL ON
    ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER}" ENVIRONMENT_MODIFICATION "CMAKE_PREFIX_PATH=path_list_prepend:${prefix}")
endif()
