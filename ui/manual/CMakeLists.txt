# SPDX-License-Identifier: MIT
raftarium_library(ui_manual COLD
  SOURCES
    manualwindow.cpp manualwindow.h
    pagestyle.cpp pagestyle.h
    pageview.cpp pageview.h
    pictures.cpp pictures.h
  LINK ui_theme Qt6::Widgets)

# The docs are compiled in, because a system may drop or compress the installed ones. The pictures are a resource of
# their own, so that a changed page does not compile them again.
set(docs ${PROJECT_SOURCE_DIR}/docs)
file(GLOB pages CONFIGURE_DEPENDS ${docs}/*.md ${docs}/reference/*.md) # not the pages for contributors
file(GLOB pictures CONFIGURE_DEPENDS ${docs}/images/*.png) # Every Qt reads PNG without a plugin.
qt_add_resources(ui_manual manual_pages PREFIX /manual BASE ${docs} FILES ${pages})
qt_add_resources(ui_manual manual_pictures PREFIX /manual BASE ${docs} FILES ${pictures})
