# SPDX-License-Identifier: MIT
# Every raftarium_<code>.ts here is a language of the programs: adding one is adding a file. It is embedded as
# :/i18n/raftarium_<code>.qm. raftarium_en.ts holds the plural forms of the English source strings only.
#   a new language:        python3 translations/update.py lupdate . translations/raftarium_fr.ts
#   after changed strings: cmake --build build --target translations-update

file(GLOB languages CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/raftarium_*.ts)

# An object library: its resources are there in every program that links it, without a call that pulls them in.
add_library(raftarium_translations OBJECT)
target_link_libraries(raftarium_translations PRIVATE Qt6::Core)
qt_add_lrelease(raftarium_translations TS_FILES ${languages} QM_FILES_OUTPUT_VARIABLE released OPTIONS -silent)
qt_add_resources(raftarium_translations translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${released})

add_custom_target(translations-update
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/update.py $<TARGET_FILE:Qt6::lupdate> ${PROJECT_SOURCE_DIR} ${languages}
  COMMENT "Looking for new source strings"
  VERBATIM)
