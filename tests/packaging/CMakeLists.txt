# SPDX-License-Identifier: MIT
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(part Library Debian)
  string(TOLOWER packaging-${part} name)
  add_test(NAME ${name} COMMAND nice ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/packaging_test.py ${CMAKE_BINARY_DIR} ${part})
  set_tests_properties(${name} PROPERTIES COST 500 RESOURCE_LOCK installing TIMEOUT 1200)
endforeach()
add_test(NAME packaging-portable COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/portable_test.py ${CMAKE_BINARY_DIR})
# The exam runs on real timers, which a machine that is busy with other tests would not serve.
set_tests_properties(packaging-portable PROPERTIES RUN_SERIAL ON TIMEOUT 600)
