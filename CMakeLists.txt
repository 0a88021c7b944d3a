# SPDX-License-Identifier: MIT
cmake_minimum_required(VERSION 4.4)
project(Raftarium VERSION 0.10.0 DESCRIPTION "A desktop program in which a real Raft cluster lives" LANGUAGES CXX)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Raftarium needs GCC 16 or newer, but ${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}. "
    "Delete ${CMAKE_BINARY_DIR}, and name a newer compiler in the environment variable CXX.")
endif()

set(RAFTARIUM_WERROR OFF CACHE STRING "Treat compiler warnings as errors: ON, OFF, or AUTO (only with GCC 16)")
option(RAFTARIUM_PROGRAMS "Build the window and the command line, and not only the libraries" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_ADDONS "Build the programs with other programs' Raft, log import, the gradebook and the exports for other tools" ON)
option(RAFTARIUM_WEB "Build the engine for web pages, which needs Clang" OFF)
option(RAFTARIUM_ENGINE "Build the engine even if Qt is missing" OFF)
option(RAFTARIUM_INSTALL "Add install rules" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_TESTS "Build the tests, which need the add-ons" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_BENCHMARKS "Add the target benchmarks" ON)
option(RAFTARIUM_UNITY "Compile each library as one unit, and the headers that all need once" ON)
option(RAFTARIUM_FUZZERS "Build the libFuzzer targets (needs clang)" OFF)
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
  set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
  # Line numbers for stack traces are enough debug information; more doubles the time to build.
  set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1 -DNDEBUG")
  # GCC spends a tenth of its time collecting garbage unless it may use a gigabyte first.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>)

  find_program(CCACHE_PROGRAM ccache)
  if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE_PROGRAM})
  endif()
  # __FILE__ is the same in every clone, so that ccache can share their objects.
  add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=gold RAFTARIUM_HAS_GOLD) # takes half the time
  if(RAFTARIUM_HAS_GOLD AND NOT WIN32 AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU") # With Clang's sanitizers, it warns at every link.
    add_link_options(-fuse-ld=gold)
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
  target_compile_options(raftarium_warnings INTERFACE -Wno-shorten-64-to-32 -Wno-sign-compare -Wno-unused-private-field
    -Wno-shadow) # Several libraries share a unit.
endif()
if(RAFTARIUM_SANITIZE)
  target_compile_options(raftarium_warnings INTERFACE -Wno-null-dereference) # optimized too
  add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
endif()

# What we ship carries its own C++ library, because the system's is often older than the compiler's. Qt goes on using the
# system's, so the symbols of ours stay hidden.
add_library(raftarium_own_runtime INTERFACE)
if(LINUX AND NOT RAFTARIUM_SANITIZE)
  target_link_options(raftarium_own_runtime INTERFACE -static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
endif()

# The headers that most files need, compiled once for all with the same options (RAFTARIUM_UNITY).
function(precompiled_headers name header) # followed by the Qt module, if any
  add_library(${name} OBJECT ${PROJECT_BINARY_DIR}/precompiled.cpp)
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE raftarium_warnings ${ARGN})
  if(ARGN)
    target_compile_definitions(${name} PRIVATE QT_NO_KEYWORDS QT_NO_FOREACH)
  endif()
  target_precompile_headers(${name} PRIVATE <${header}>) # Without the brackets, CMake would write this clone's path.
  # GCC recognizes a header with #pragma once by its bytes. So ccache must go by those too, and not by the
  # preprocessor's output, which a changed comment leaves the same.
  set_property(TARGET ${name} PROPERTY CXX_COMPILER_LAUNCHER
    ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 ${CMAKE_CXX_COMPILER_LAUNCHER})
endfunction()
function(use_precompiled_headers name headers)
  target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess> # for ccache
    $<TARGET_PROPERTY:${headers},INTERFACE_COMPILE_OPTIONS>)
  target_precompile_headers(${name} REUSE_FROM ${headers})
endfunction()
# Code that does not run for every event or frame compiles a third faster with light optimization. Only such code
# uses the precompiled headers, because a compiler rejects them at another level of optimization.
set(RAFTARIUM_COLD_OPTIONS $<$<CONFIG:Release>:-Og>)
if(RAFTARIUM_UNITY AND RAFTARIUM_PROGRAMS)
  file(CONFIGURE OUTPUT precompiled.cpp CONTENT "// A library needs a file.\n")
  precompiled_headers(headers_engine raftcore/cluster/lab/lab.h)
  precompiled_headers(headers_core raftcore/precompiled.h Qt6::Core)
  precompiled_headers(headers_gui ui/precompiled.h Qt6::Widgets)
  target_precompile_headers(headers_engine PRIVATE <raftcore/analysis/index/runindex.h> <raftcore/trace/clusterstate.h>)
  target_precompile_headers(headers_core PRIVATE <raftcore/cluster/cluster.h>)
  target_precompile_headers(headers_gui PRIVATE <ui/session/session.h> <ui/theme/thememanager.h>)
  target_compile_definitions(headers_core PRIVATE QT_NO_CAST_FROM_ASCII)
  target_compile_definitions(headers_gui PRIVATE QT_NO_CAST_FROM_ASCII)
  target_compile_options(headers_engine PUBLIC ${RAFTARIUM_COLD_OPTIONS})
  target_compile_options(headers_core PUBLIC ${RAFTARIUM_COLD_OPTIONS})
  target_compile_options(headers_gui PUBLIC ${RAFTARIUM_COLD_OPTIONS} -fno-exceptions) # the window neither throws nor catches
endif()

function(static_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "COLD;TYPE" "SOURCES;LINK;PRIVATE_LINK")
  if(NOT arg_TYPE)
    set(arg_TYPE STATIC)
  endif()
  add_library(${name} ${arg_TYPE} ${arg_SOURCES})
  set_target_properties(${name} PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY})
  target_include_directories(${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  target_compile_features(${name} PUBLIC cxx_std_23)
  target_link_libraries(${name} PUBLIC ${arg_LINK} PRIVATE $<BUILD_INTERFACE:raftarium_warnings> ${arg_PRIVATE_LINK})
  target_compile_definitions(${name} PRIVATE RAFTARIUM_VERSION="${PROJECT_VERSION}")
  if(arg_COLD)
    target_compile_options(${name} PRIVATE ${RAFTARIUM_COLD_OPTIONS})
  endif()
endfunction()

# raftarium_library(name [COLD] [ENGINE a.cpp …] [COLD_ENGINE b.cpp …] [SOURCES c.cpp …] LINK other …)
# Headers are included by their path from the top: "raftcore/consensus/types.h".
# The ENGINE sources of raftcore_x become engine_x, which links only the engine's parts of the other libraries.
# COLD_ENGINE are further sources of engine_x, in a library that is otherwise hot.
# raftcore_x links engine_x and adds the SOURCES, which may use Qt, threads and files.
function(raftarium_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "COLD" "" "ENGINE;COLD_ENGINE;SOURCES;LINK;PRIVATE_LINK")
  if(arg_ENGINE)
    set(engine_link raftcore_consensus raftcore_platform)
    foreach(other ${arg_LINK})
      string(REPLACE raftcore_ engine_ other ${other})
      if(other MATCHES ^engine_ AND TARGET ${other})
        list(APPEND engine_link ${other})
      endif()
    endforeach()
    string(REGEX REPLACE "^(raftcore|addon)_" engine_ engine ${name})
    static_library(${engine} COLD ${arg_COLD} SOURCES ${arg_ENGINE} LINK ${engine_link})
    if(arg_COLD_ENGINE)
      static_library(${engine}_cold TYPE OBJECT COLD ON SOURCES ${arg_COLD_ENGINE} LINK ${engine_link})
      target_sources(${engine} PRIVATE $<TARGET_OBJECTS:${engine}_cold>)
    endif()
    if(TARGET headers_engine AND arg_COLD)
      use_precompiled_headers(${engine} headers_engine)
    elseif(TARGET headers_engine AND arg_COLD_ENGINE)
      use_precompiled_headers(${engine}_cold headers_engine)
    endif()
    if(NOT Qt6_FOUND)
      return()
    endif()
    list(PREPEND arg_LINK ${engine})
  endif()
  if(NOT arg_SOURCES)
    add_library(${name} INTERFACE)
    target_link_libraries(${name} INTERFACE ${arg_LINK})
    return()
  endif()
  static_library(${name} COLD ${arg_COLD} SOURCES ${arg_SOURCES} LINK ${arg_LINK} PRIVATE_LINK ${arg_PRIVATE_LINK})
  cmake_language(EVAL CODE "cmake_language(DEFER CALL make_own_mocs ${name})") # subfolders may still add sources
  target_compile_definitions(${name} PRIVATE QT_NO_CAST_FROM_ASCII QT_NO_KEYWORDS QT_NO_FOREACH)
  if(arg_COLD AND TARGET headers_gui AND "Qt6::Widgets" IN_LIST arg_LINK)
    use_precompiled_headers(${name} headers_gui)
  elseif(arg_COLD AND TARGET headers_core AND "Qt6::Core" IN_LIST arg_LINK)
    use_precompiled_headers(${name} headers_core)
  endif()
endfunction()

# Generates what x.cpp includes as "moc_x.cpp" (from x.h) or "x.moc" (from itself). AUTOMOC would also read every included
# header and compile an empty file, which takes seconds for each target.
function(make_own_mocs name)
  get_target_property(sources ${name} SOURCES)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/moc/${name}) # Sources of two targets can have the same name.
  set(moc_options "")
  if(WIN32)
    set(moc_options -D_WIN32) # Some test functions are only for one system.
  endif()
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source)
    if(NOT source MATCHES "\\.cpp$" OR NOT EXISTS ${source})
      continue()
    endif()
    file(STRINGS ${source} includes REGEX "^#include \"(moc_.+\\.cpp|.+\\.moc)\"")
    foreach(include ${includes})
      string(REGEX REPLACE ".*\"(.+)\".*" "\\1" moc ${include})
      set(input ${source})
      if(moc MATCHES "^moc_(.+)\\.cpp")
        cmake_path(REPLACE_FILENAME input ${CMAKE_MATCH_1}.h)
      endif()
      set(moc ${folder}/${moc})
      add_custom_command(OUTPUT ${moc} COMMAND Qt6::moc ${moc_options} -o ${moc} ${input} DEPENDS Qt6::moc ${input} VERBATIM)
      list(APPEND own_mocs ${moc})
    endforeach()
  endforeach()
  if(own_mocs) # in a target of their own, they do not wait for the linked libraries
    add_custom_target(${name}_mocs DEPENDS ${own_mocs})
    add_dependencies(${name} ${name}_mocs)
    set_property(GLOBAL APPEND PROPERTY RAFTARIUM_MOCS ${name}_mocs)
    file(MAKE_DIRECTORY ${folder})
    target_include_directories(${name} PRIVATE ${folder})
  endif()
endfunction()

# raftarium_program(name SOURCES … LINK …)
function(raftarium_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;LINK")
  add_executable(${name} ${arg_SOURCES})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  make_own_mocs(${name})
  target_link_libraries(${name} PRIVATE raftarium_warnings ${arg_LINK})
  target_compile_definitions(${name} PRIVATE QT_NO_CAST_FROM_ASCII QT_NO_KEYWORDS QT_NO_FOREACH
    RAFTARIUM_VERSION="${PROJECT_VERSION}")
endfunction()

if(RAFTARIUM_WEBASSEMBLY)
  add_subdirectory(raftcore EXCLUDE_FROM_ALL) # app/page/engine compiles its sources
elseif(PROJECT_IS_TOP_LEVEL OR RAFTARIUM_INSTALL)
  add_subdirectory(raftcore)
else()
  add_subdirectory(raftcore EXCLUDE_FROM_ALL SYSTEM) # the parent builds only what it links
endif()
if(RAFTARIUM_PROGRAMS)
  add_subdirectory(app) # its large units start first, so the small ones of ui keep all cores busy to the end
  add_subdirectory(ui)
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
