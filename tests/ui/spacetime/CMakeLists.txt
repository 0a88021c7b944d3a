# SPDX-License-Identifier: MIT
foreach(name filteredruntest diagramlayouttest spacetimeviewtest)
  raftarium_test(ui_spacetime_${name} SOURCES ${name}.cpp LINK ui_spacetime test_support_trace)
endforeach()
