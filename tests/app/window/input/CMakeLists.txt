# SPDX-License-Identifier: MIT
foreach(name focus menus palette plaintext)
  raftarium_test(app_input_${name} SOURCES tst_${name}.cpp LINK app_window raftarium_translations GUI)
endforeach()
target_compile_definitions(test_app_window_input PRIVATE QUERIES_FILE="${CMAKE_CURRENT_SOURCE_DIR}/queries.txt")
