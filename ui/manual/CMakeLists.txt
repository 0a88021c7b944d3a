# SPDX-License-Identifier: MIT
raftarium_library(ui_manual
  SOURCES
    manualwindow.cpp manualwindow.h
    pagestyle.cpp pagestyle.h
    manualview.cpp manualview.h
    pictures.cpp pictures.h
  LINK ui_theme Qt6::Widgets)

# The docs are compiled in, because a system may drop or compress the installed ones. The pictures are a resource of
# their own, so that a changed page does not compile them again.
set(docs ${PROJECT_SOURCE_DIR}/docs)
file(GLOB pages CONFIGURE_DEPENDS ${docs}/*.md ${docs}/reference/*.md) # not the pages for contributors
file(GLOB pictures CONFIGURE_DEPENDS ${docs}/images/*.png) # Every Qt reads PNG without a plugin.
qt_add_resources(unit_views manual_pages PREFIX /manual BASE ${docs} FILES ${pages})
qt_add_resources(unit_views manual_pictures PREFIX /manual BASE ${docs} FILES ${pictures})
