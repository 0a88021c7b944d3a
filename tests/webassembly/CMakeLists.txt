# SPDX-License-Identifier: MIT
# One program plays every lesson. It is built natively with Qt's translator, and as WebAssembly with the engine's own.
if(RAFTARIUM_WEBASSEMBLY)
  raftarium_program(transcript.wasm SOURCES transcript.cpp wasimain.cpp LINK engine_page)
  set_target_properties(transcript.wasm PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY})
  # Code that this program does not call must link too.
  target_link_options(transcript.wasm PRIVATE LINKER:--no-gc-sections)
  return()
endif()

test_helper(native_transcript SOURCES transcript.cpp nativemain.cpp LINK engine_page raftcore_text)
set(cross_build ${PROJECT_BINARY_DIR}/webassembly)
add_test(NAME webassembly_lessons COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/lessons_test.py
  $<TARGET_FILE:native_transcript> ${cross_build}/bin/transcript.wasm ${PROJECT_BINARY_DIR}/translations)
set_tests_properties(webassembly_lessons PROPERTIES LABELS page TIMEOUT 300)
test_needs(webassembly_lessons native_transcript raftarium-cli)
