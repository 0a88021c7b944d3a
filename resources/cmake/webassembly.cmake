# SPDX-License-Identifier: MIT
# A toolchain file for the engine as WebAssembly, with Debian's Clang and wasi-libc.
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
find_program(RAFTARIUM_CLANG clang++-22 REQUIRED)
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES RAFTARIUM_CLANG)
set(CMAKE_CXX_COMPILER ${RAFTARIUM_CLANG})
set(CMAKE_CXX_COMPILER_TARGET wasm32-wasi) # Clang prefers the name wasm32-wasip1, but then misses Debian's crt1.o.
set(CMAKE_CXX_FLAGS_INIT "-fno-exceptions -Wno-deprecated")
set(CMAKE_EXE_LINKER_FLAGS_INIT "-Wl,--strip-all,--stack-first,-z,stack-size=1048576")
set(RAFTARIUM_WEBASSEMBLY ON)
