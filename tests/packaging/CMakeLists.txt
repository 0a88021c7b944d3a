# SPDX-License-Identifier: MIT
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(part Library Debian)
  string(TOLOWER packaging-${part} name)
  add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/packaging_test.py ${CMAKE_BINARY_DIR} ${part})
  set_tests_properties(${name} PROPERTIES RUN_SERIAL ON TIMEOUT 1200)
endforeach()
