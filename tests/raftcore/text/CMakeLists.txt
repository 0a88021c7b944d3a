# SPDX-License-Identifier: MIT
raftarium_test(tst_text SOURCES tst_text.cpp LINK raftcore_text)
target_compile_definitions(${test_program} PRIVATE LRELEASE="$<TARGET_FILE:Qt6::lrelease>")
add_dependencies(${test_program} raftarium_translations)
