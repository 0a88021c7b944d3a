# SPDX-License-Identifier: MIT
# Declares tests. Each lists the files that it needs as its REQUIRED_FILES, from which ./test learns what to build.
if(NOT WIN32)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
endif()

# Tests exercise optimized libraries; optimizing the tests themselves would only take time.
set(RAFTARIUM_TEST_OPTIONS -O0 $<$<CONFIG:RelWithDebInfo>:-g0>)
if(WIN32) # Without inlining, the names of a unit's sections exceed the 10 MB that MinGW's assembler can hold.
  set(RAFTARIUM_TEST_OPTIONS -Og)
endif()

unit(unit_test_consensus EXCEPTIONS test_support_consensus test_randomrun test_exhaustivesearch test_rules)

add_library(test_warnings INTERFACE)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8) # Its QTRY macros narrow their timeout to an int.
  target_compile_options(test_warnings INTERFACE -Wno-conversion)
endif()

# test_needs(test [program …]): the test runs only these of our programs. Without this call, it needs the whole build.
function(test_needs test)
  list(TRANSFORM ARGN REPLACE "(.+)" "$<TARGET_FILE:\\1>" OUTPUT_VARIABLE files)
  set_tests_properties(${test} PROPERTIES REQUIRED_FILES "${CMAKE_BINARY_DIR}/CMakeCache.txt;${files}")
endfunction()

# test_helper(name SOURCES … LINK …): a program that a test starts.
function(test_helper name)
  raftarium_program(${name} ${ARGN})
  target_compile_options(${name} PRIVATE ${RAFTARIUM_TEST_OPTIONS})
  set_target_properties(${name} PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY})
endfunction()

function(add_test_program program)
  add_executable(${program})
  cmake_language(EVAL CODE "cmake_language(DEFER DIRECTORY \${PROJECT_SOURCE_DIR} CALL link_units_first ${program})")
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests UNITY_BUILD ${RAFTARIUM_UNITY})
  target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${program} PRIVATE ${RAFTARIUM_TEST_OPTIONS})
  # Each would carry the libraries' debug information once more, which is most of the time of linking.
  # Debug in the preset dev.
  target_link_options(${program} PRIVATE $<$<CONFIG:RelWithDebInfo>:LINKER:--strip-debug>)
  target_link_libraries(${program} PRIVATE raftarium_warnings Qt6::Test test_warnings test_support_paths)
  target_compile_definitions(${program} PRIVATE QT_NO_KEYWORDS QT_NO_FOREACH)
endfunction()

# test_folders(program folder …): the test classes of these folders share one program, which is compiled as one unit.
# Each unit spends about ten seconds on the same headers and templates, so there are only a few.
function(test_folders test_program)
  add_test_program(${test_program})
  target_link_libraries(${test_program} PRIVATE test_support_main)
  if(NOT test_program STREQUAL test_cluster) # Only tests of the node throw.
    target_compile_options(${test_program} PRIVATE -fno-exceptions)
  endif()
  foreach(folder ${ARGN})
    add_subdirectory(${folder})
  endforeach()
  make_own_mocs(${test_program})
endfunction()

# raftarium_test(name SOURCES … LINK … [NEEDS programs …] [LABELS …] [TIMEOUT seconds])
# A Qt Test class that ctest runs, on Qt's offscreen platform. A class that ends with RAFTARIUM_TEST (testclass.h)
# joins the program of its folder (test_folders). One with a main() becomes the program `name`.
# Sets ${name}_command, for further tests of the same class.
function(raftarium_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "TIMEOUT" "SOURCES;LINK;NEEDS;LABELS")
  list(GET arg_SOURCES 0 source)
  file(STRINGS ${source} class REGEX "^RAFTARIUM_TEST\\(")
  string(REGEX REPLACE ".*\\(([A-Za-z0-9_]+),.*" "\\1" class "${class}")
  if(class)
    set(program ${test_program})
    target_sources(${program} PRIVATE ${arg_SOURCES})
  else()
    set(program ${name})
    add_test_program(${program})
    target_sources(${program} PRIVATE ${arg_SOURCES})
    make_own_mocs(${program})
  endif()
  target_link_libraries(${program} PRIVATE ${arg_LINK})

  set(${name}_command ${program} ${class} PARENT_SCOPE)
  add_test(NAME ${name} COMMAND ${program} ${class})
  test_needs(${name} ${program} ${arg_NEEDS})
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 120)
  endif()
  if(RAFTARIUM_SANITIZE) # The Lab runs about ten times slower.
    math(EXPR arg_TIMEOUT "${arg_TIMEOUT} * 5")
  endif()
  set_tests_properties(${name} PROPERTIES TIMEOUT ${arg_TIMEOUT} ENVIRONMENT "QT_QPA_PLATFORM=offscreen" LABELS "${arg_LABELS}")
  if(WIN32) # Without a console, Qt Test would print only to a debugger.
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT QT_FORCE_STDERR_LOGGING=1)
  endif()
endfunction()

# test_apart(name label function …): these functions of the class need the programs of a group (see ./test), so they
# become the test name_label, and the others do not wait for that group to be installed.
function(test_apart name label)
  add_test(NAME ${name}_${label} COMMAND ${${name}_command} ${ARGN})
  foreach(property ENVIRONMENT REQUIRED_FILES TIMEOUT)
    get_test_property(${name} ${property} value)
    set_property(TEST ${name}_${label} PROPERTY ${property} ${value})
  endforeach()
  set_property(TEST ${name}_${label} PROPERTY LABELS ${label})
  list(JOIN ARGN , functions)
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT RAFTARIUM_APART=${functions})
endfunction()
