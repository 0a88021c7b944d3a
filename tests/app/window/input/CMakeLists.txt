# SPDX-License-Identifier: MIT
foreach(name fields focus menus palette plaintext pointing)
  raftarium_test(app_input_${name} SOURCES tst_${name}.cpp LINK app_window raftarium_translations)
endforeach()
