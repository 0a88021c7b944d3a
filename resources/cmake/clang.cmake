# SPDX-License-Identifier: MIT
# Sets RAFTARIUM_CLANG to the newest Clang that can build the engine for web pages. .ci/common.sh has the same versions.

# A system often has several versions of Clang, and the libraries for WebAssembly for only one of them.
function(has_webassembly_runtime result clang)
  execute_process(COMMAND ${clang} --target=wasm32-wasi -print-libgcc-file-name
    OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  if(NOT EXISTS "${runtime}")
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

if(IS_ABSOLUTE "${RAFTARIUM_CLANG}" AND NOT EXISTS "${RAFTARIUM_CLANG}") # It was uninstalled.
  unset(RAFTARIUM_CLANG CACHE)
endif()
find_program(RAFTARIUM_CLANG NAMES clang++-22 clang++-21 clang++-20 clang++-19 clang++-18
  VALIDATOR has_webassembly_runtime DOC "The Clang that builds the engine for web pages")
