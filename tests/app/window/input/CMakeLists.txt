# SPDX-License-Identifier: MIT
foreach(name fields focus menus palette plaintext pointing refusals)
  raftarium_test(app_input_${name} SOURCES tst_${name}.cpp LINK app_window raftarium_translations)
endforeach()
