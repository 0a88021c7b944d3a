# SPDX-License-Identifier: MIT
foreach(part Library Core Debian)
  string(TOLOWER packaging-${part} name)
  add_test(NAME ${name} COMMAND nice ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/packaging_test.py ${CMAKE_BINARY_DIR} ${part})
  set_tests_properties(${name} PROPERTIES LABELS packaging COST 500 RESOURCE_LOCK installing TIMEOUT 1200)
endforeach()
add_test(NAME packaging-subproject-long COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/packaging_test.py
  ${CMAKE_BINARY_DIR} Library.test_a_subproject_leaves_its_parent_alone Core)
set_tests_properties(packaging-subproject-long PROPERTIES LABELS "long;systems" ENVIRONMENT RAFTARIUM_COMPILE_ALL=1 TIMEOUT 3600)
add_test(NAME packaging-portable COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/portable_test.py ${CMAKE_BINARY_DIR})
# The exam runs on real timers, which a machine that is busy with other tests would not serve.
set_tests_properties(packaging-portable PROPERTIES LABELS packaging RUN_SERIAL ON TIMEOUT 600)
add_test(NAME packaging-windows-and-macos COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/othersystems_test.py)
set_tests_properties(packaging-windows-and-macos PROPERTIES LABELS packaging TIMEOUT 180)
test_needs(packaging-windows-and-macos)
foreach(name library core debian portable)
  test_needs(packaging-${name} raftarium raftarium-cli portableenvironment)
endforeach()
