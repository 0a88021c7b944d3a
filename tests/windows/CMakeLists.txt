# SPDX-License-Identifier: MIT
if(NOT WIN32)
  foreach(part platform syntax)
    add_test(NAME windows-${part} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/check.py ${part} ${CMAKE_BINARY_DIR})
    set_tests_properties(windows-${part} PROPERTIES LABELS windows TIMEOUT 900)
  endforeach()
  test_needs(windows-platform)
  set_tests_properties(windows-syntax PROPERTIES REQUIRED_FILES ${CMAKE_BINARY_DIR}/mocs.stamp COST 900)
  return()
endif()

raftarium_program(windows_platform SOURCES platform_test.cpp LINK raftcore_platform)
raftarium_program(windows_live SOURCES live_test.cpp LINK raftcore_scenario raftcore_cluster)
foreach(name windows_platform windows_live)
  target_compile_options(${name} PRIVATE -O0) # An optimizer could keep the address of a function that a test replaces.
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_test(NAME ${name} COMMAND ${name})
  test_needs(${name} ${name})
endforeach()
add_test(NAME windows_commands COMMAND ${CMAKE_COMMAND} -DCLI=$<TARGET_FILE:raftarium-cli> -DWINDOW=$<TARGET_FILE:raftarium>
  -DPLACE=${CMAKE_CURRENT_BINARY_DIR}/commands -DEMULATOR=${CMAKE_CROSSCOMPILING_EMULATOR} -P ${CMAKE_CURRENT_SOURCE_DIR}/commands.cmake)
test_needs(windows_commands raftarium raftarium-cli)
set_tests_properties(windows_platform windows_live windows_commands PROPERTIES TIMEOUT 300)
