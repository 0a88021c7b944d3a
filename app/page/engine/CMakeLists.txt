# SPDX-License-Identifier: MIT
raftarium_program(engine.wasm SOURCES exports.cpp LINK engine_page)
target_link_options(engine.wasm PRIVATE -mexec-model=reactor)
