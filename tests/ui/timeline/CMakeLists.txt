# SPDX-License-Identifier: MIT
foreach(name timelinegeometrytest timelineviewtest transportbartest)
  raftarium_test(ui_timeline_${name} SOURCES ${name}.cpp LINK ui_timeline)
endforeach()
