# SPDX-License-Identifier: MIT
raftarium_library(app_page SOURCES page.cpp page.h LINK raftcore_page raftcore_course raftcore_scenario Qt6::Core)
set(player page.html page.css opening.json start.js storage.js sharing.js progress.js contents.js address.js backup.js keys.js score.js turn.js
  film.js scene.js engine.js placing.js nodewords.js centers.js cards.js picture.js messages.js panels.js answers.js logs.js votemarks.js votes.js pacing.js inspector.js commands.js exercise.js harm.js challenge.js position.js quiz.js viewpoint.js stage.js sequence.js player.js pages.js)
list(TRANSFORM player PREPEND ${PROJECT_SOURCE_DIR}/resources/page/)
qt_add_resources(unit_teaching player PREFIX /page BASE ${PROJECT_SOURCE_DIR}/resources/page FILES ${player})

# The programs look for the engine when they export a page, so they are the same with it and without.
set(engine ${PROJECT_BINARY_DIR}/share/raftarium/engine.wasm)
find_program(RAFTARIUM_CLANG clang++-22 DOC "The Clang that builds the engine for web pages")
if(RAFTARIUM_WEB AND NOT RAFTARIUM_CLANG)
  set_property(CACHE RAFTARIUM_WEB PROPERTY VALUE OFF) # so that the next build without the engine works
  message(FATAL_ERROR "The engine for web pages needs Clang 22, with lld, wasi-libc, and libc++ and compiler-rt "
    "for wasm32. resources/page/debian-packages.txt names Debian's packages. If your compiler is not called "
    "clang++-22, set RAFTARIUM_CLANG to its path.")
endif()
if(RAFTARIUM_WEB)
  include(ExternalProject)
  set(cross_build ${PROJECT_BINARY_DIR}/webassembly)
  ExternalProject_Add(webassembly SOURCE_DIR ${PROJECT_SOURCE_DIR} BINARY_DIR ${cross_build}
    CMAKE_ARGS --preset webassembly -B ${cross_build} -DRAFTARIUM_WERROR=${RAFTARIUM_WERROR} -DRAFTARIUM_TESTS=${RAFTARIUM_TESTS}
      -DRAFTARIUM_CLANG=${RAFTARIUM_CLANG}
    INSTALL_COMMAND ${CMAKE_COMMAND} -E copy ${cross_build}/bin/engine.wasm ${engine}
    BUILD_ALWAYS ON LOG_CONFIGURE ON LOG_BUILD ON LOG_OUTPUT_ON_FAILURE ON)
  add_dependencies(raftarium webassembly)
  add_dependencies(raftarium-cli webassembly)
else()
  file(REMOVE ${engine})
endif()
