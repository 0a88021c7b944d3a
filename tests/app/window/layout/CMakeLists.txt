# SPDX-License-Identifier: MIT
foreach(name room arranging elections faultcosts luck stage votes)
  raftarium_test(app_window_${name} SOURCES tst_${name}.cpp LINK app_window raftarium_translations TIMEOUT 300)
endforeach()
