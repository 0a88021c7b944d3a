# SPDX-License-Identifier: MIT
foreach(name fuzzymatchtest actionregistrytest shortcutstest commandpalettetest)
  raftarium_test(ui_actions_${name} SOURCES ${name}.cpp LINK ui_actions)
endforeach()
