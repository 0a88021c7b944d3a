# SPDX-License-Identifier: MIT
# One program plays every lesson. It is built natively with Qt's translator, and as WebAssembly with the engine's own.
if(RAFTARIUM_WEBASSEMBLY)
  raftarium_program(transcript.wasm SOURCES transcript.cpp wasimain.cpp LINK raftarium_engine)
  # Code that this program does not call must link too.
  target_link_options(transcript.wasm PRIVATE LINKER:--no-gc-sections)
  return()
endif()

raftarium_program(native_transcript SOURCES transcript.cpp nativemain.cpp LINK raftarium_engine raftcore_text)
target_compile_options(native_transcript PRIVATE ${RAFTARIUM_TEST_OPTIONS})
set(cross_build ${PROJECT_BINARY_DIR}/webassembly)
find_program(RAFTARIUM_CLANG clang++-22)
if(RAFTARIUM_CLANG) # Without it, the other tests can still be built, and this one fails.
  include(ExternalProject)
  ExternalProject_Add(webassembly SOURCE_DIR ${PROJECT_SOURCE_DIR} BINARY_DIR ${cross_build}
    CMAKE_ARGS --preset webassembly -B ${cross_build} -DRAFTARIUM_WERROR=${RAFTARIUM_WERROR}
    BUILD_ALWAYS ON INSTALL_COMMAND "" LOG_CONFIGURE ON LOG_BUILD ON LOG_OUTPUT_ON_FAILURE ON)
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME webassembly_lessons COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/lessons_test.py
  $<TARGET_FILE:native_transcript> ${cross_build}/bin/transcript.wasm ${PROJECT_BINARY_DIR}/translations)
set_tests_properties(webassembly_lessons PROPERTIES TIMEOUT 300)
