# SPDX-License-Identifier: MIT
foreach(name focus menus palette plaintext)
  raftarium_test(app_input_${name} SOURCES tst_${name}.cpp LINK app_window raftarium_translations)
endforeach()
