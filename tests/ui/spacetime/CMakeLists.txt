# SPDX-License-Identifier: MIT
foreach(name filteredruntest diagramlayouttest spacetimeviewtest stepsviewtest)
  raftarium_test(ui_spacetime_${name} SOURCES ${name}.cpp LINK ui_spacetime raftcore_cluster test_support_trace)
endforeach()
