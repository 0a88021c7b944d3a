# SPDX-License-Identifier: MIT
# Half of the time of each library would go into the headers and templates that all of them use. So the engine is
# compiled as four units here, and names in anonymous namespaces must be unique within each of them.
static_library(webassembly_engine LINK raftcore_consensus raftcore_platform)
set_target_properties(webassembly_engine PROPERTIES UNITY_BUILD_MODE GROUP)
function(engine_unit unit)
  foreach(library ${ARGN})
    get_target_property(folder engine_${library} SOURCE_DIR)
    get_target_property(sources engine_${library} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(TRANSFORM sources PREPEND ${folder}/)
    target_sources(webassembly_engine PRIVATE ${sources})
    set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()
engine_unit(runs text files wire network trace observe node cluster cluster_cold)
engine_unit(analysis check index narration position why)
engine_unit(sequence sequence)
engine_unit(teaching scenario harm course page page_cold)

raftarium_program(engine.wasm SOURCES exports.cpp LINK webassembly_engine)
target_link_options(engine.wasm PRIVATE -mexec-model=reactor)
