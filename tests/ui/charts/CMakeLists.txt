# SPDX-License-Identifier: MIT
foreach(name chartpointstest chartsviewtest)
  raftarium_test(ui_charts_${name} SOURCES ${name}.cpp LINK ui_charts)
endforeach()
