# SPDX-License-Identifier: MIT
foreach(name themetest iconstest thememanagertest literalstest wheelguardtest)
  raftarium_test(ui_theme_${name} SOURCES ${name}.cpp LINK ui_theme)
endforeach()
