# SPDX-License-Identifier: MIT
cmake_minimum_required(VERSION 4.4)
project(Raftarium VERSION 0.10.0 DESCRIPTION "A desktop program in which a real Raft cluster lives" LANGUAGES CXX)
include(resources/cmake/RaftariumCompiler.cmake)
raftarium_check_compiler(complaint)
if(complaint)
  message(FATAL_ERROR "${complaint}")
endif()

set(RAFTARIUM_WERROR OFF CACHE STRING "Treat compiler warnings as errors: ON, OFF, or AUTO (only with GCC 16)")
option(RAFTARIUM_PROGRAMS "Build the window and the command line, and not only the libraries" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_ADDONS "Build the programs with other programs' Raft, log import, the gradebook and the exports for other tools" ON)
option(RAFTARIUM_WEB "Build the engine for web pages, which needs Clang" OFF)
option(RAFTARIUM_ENGINE "Build the engine even if Qt is missing" OFF)
option(RAFTARIUM_INSTALL "Add install rules" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_TESTS "Build the tests, which need the add-ons" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_BENCHMARKS "Add the target benchmarks" ON)
option(RAFTARIUM_UNITY "Compile each unit of resources/cmake/units.cmake as one file" ON)
option(RAFTARIUM_FUZZERS "Build the libFuzzer targets (needs clang)" OFF)
set(RAFTARIUM_COLD_FLAGS "" CACHE STRING "Further compiler flags for code whose speed does not matter, such as -Og")
set(RAFTARIUM_SANITIZE "" CACHE STRING "Sanitizers, as in -fsanitize=…, for example address,undefined")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_AUTOMOC OFF) # see make_own_mocs
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
# The static libraries may end up in a shared one, but nothing replaces their functions at run time.
if(WIN32)
  include(resources/cmake/windows.cmake)
elseif(NOT RAFTARIUM_WEBASSEMBLY)
  add_compile_options(-fPIC $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
endif()

# A parent project makes these choices itself.
if(PROJECT_IS_TOP_LEVEL)
  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
  set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
  endif()
  # GCC spends a tenth of its time collecting garbage unless it may use a gigabyte first.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>)

  find_program(CCACHE_PROGRAM ccache)
  if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE_PROGRAM})
  endif()
  # __FILE__ is the same in every clone, so that ccache can share their objects.
  add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
  if(LINUX AND NOT DEFINED CMAKE_LINKER_TYPE AND NOT CMAKE_EXE_LINKER_FLAGS MATCHES -fuse-ld)
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=mold RAFTARIUM_HAS_MOLD)
    if(RAFTARIUM_HAS_MOLD)
      set(CMAKE_LINKER_TYPE MOLD)
    endif()
  endif()
endif()

if(RAFTARIUM_PROGRAMS)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Gui Widgets Network Svg Charts Test LinguistTools)
  find_package(GIF REQUIRED)
elseif(NOT RAFTARIUM_WEBASSEMBLY)
  find_package(Qt6 6.4 QUIET COMPONENTS Core Network)
endif()
if(Qt6_FOUND)
  find_package(ZLIB REQUIRED)
  find_package(Threads REQUIRED)
  find_package(SQLite3 REQUIRED)
  set(RAFTARIUM_ENGINE ON)
else()
  message(STATUS "Raftarium: without Qt 6.4 (Core, Network), there is no Raftarium::node")
endif()
if(RAFTARIUM_ENGINE)
  include(resources/cmake/rapidjson.cmake)
  if(NOT RAFTARIUM_WEBASSEMBLY)
    list(PREPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/resources/cmake)
    find_package(B2 MODULE REQUIRED)
  endif()
endif()

# ./run and ./test share one build, so they need the same flags. AUTO keeps the new warnings of a compiler
# that CI does not use from stopping ./run.
if(RAFTARIUM_WERROR STREQUAL "AUTO" AND NOT "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^GNU 16\\.")
  set(RAFTARIUM_WERROR OFF)
endif()

# One warning set, on one target that every library and program of ours links.
add_library(raftarium_warnings INTERFACE)
target_compile_options(raftarium_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wshadow -Wnon-virtual-dtor
  -Wold-style-cast -Woverloaded-virtual -Wnull-dereference -Wimplicit-fallthrough -Wswitch-enum
  # With optimization, gcc sees null pointers inside std::variant and std::get_if where there are none.
  $<$<NOT:$<CONFIG:Debug>>:-Wno-null-dereference>
  # Of several files compiled as one, gcc takes all but the first for headers.
  $<$<AND:$<BOOL:${RAFTARIUM_UNITY}>,$<CXX_COMPILER_ID:GNU>>:-Wno-subobject-linkage>
  # Clang finds a capture unused if only some instances of a generic lambda use it.
  $<$<CXX_COMPILER_ID:Clang,AppleClang>:-Wno-unused-lambda-capture>
  $<$<BOOL:${RAFTARIUM_WERROR}>:-Werror>)
if(RAFTARIUM_WEBASSEMBLY) # Sizes have 32 bits there, and the files of raftcore/platform/spill.h do not exist.
  target_compile_options(raftarium_warnings INTERFACE -Wno-shorten-64-to-32 -Wno-sign-compare -Wno-unused-private-field)
endif()
if(RAFTARIUM_SANITIZE)
  target_compile_options(raftarium_warnings INTERFACE -Wno-null-dereference) # optimized too
  add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
endif()

include(resources/cmake/units.cmake)
include(resources/cmake/libraries.cmake)

if(PROJECT_IS_TOP_LEVEL OR RAFTARIUM_INSTALL)
  add_subdirectory(raftcore)
else()
  add_subdirectory(raftcore EXCLUDE_FROM_ALL SYSTEM) # the parent builds only what it links
endif()
if(RAFTARIUM_PROGRAMS)
  add_subdirectory(ui)
  add_subdirectory(app)
  add_subdirectory(translations)
  if(WIN32)
    describe_windows_program(raftarium "Raftarium")
    describe_windows_program(raftarium-cli "Raftarium on the command line")
    set_target_properties(raftarium PROPERTIES WIN32_EXECUTABLE ON) # no console
  endif()
endif()
if(RAFTARIUM_WEBASSEMBLY)
  add_subdirectory(app/page/engine)
endif()
if(RAFTARIUM_INSTALL)
  add_subdirectory(resources)
endif()
if(RAFTARIUM_PROGRAMS AND RAFTARIUM_ADDONS AND RAFTARIUM_TESTS)
  enable_testing()
  add_subdirectory(tests)
elseif(RAFTARIUM_WEBASSEMBLY AND RAFTARIUM_TESTS)
  add_subdirectory(tests/webassembly)
endif()
