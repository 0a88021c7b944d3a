# SPDX-License-Identifier: MIT
raftarium_library(ui_export
  SOURCES
    figure.cpp
    figure.h
    film.cpp
    film.h
    filmdialog.cpp
    filmdialog.h
    filmscript.h
    ffmpegsink.cpp
    ffmpegsink.h
    framesink.h
    gifsink.cpp
    gifsink.h
    handout.cpp
    handout.h
    handoutdialog.cpp
    handoutdialog.h
    outputdevice.cpp
    outputdevice.h
    paper.cpp
    paper.h
    picturedialog.cpp
    picturedialog.h
    spanbox.cpp
    spanbox.h
    transcript.cpp
    transcript.h
    transcriptdialog.cpp
    transcriptdialog.h
  LINK raftcore_trace ui_cluster ui_votes raftcore_narration ui_theme ui_dialogs Qt6::Widgets
  PRIVATE_LINK Qt6::Svg GIF::GIF)
