# SPDX-License-Identifier: MIT
# A toolchain file for Clang 22 with the C++ library of the g++ in the PATH. By itself, Clang would take the system's.
set(CMAKE_CXX_COMPILER clang++-22)
execute_process(COMMAND g++ -print-file-name=crtbegin.o OUTPUT_VARIABLE gcc_file OUTPUT_STRIP_TRAILING_WHITESPACE
  COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET gcc_file PARENT_PATH gcc_folder)
set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${gcc_folder})
