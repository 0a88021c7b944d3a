# SPDX-License-Identifier: MIT
raftarium_library(ui_charts COLD
  SOURCES
    canvaspainting.cpp
    chartcanvas.cpp
    chartcanvas.h
    chartchooser.cpp
    chartchooser.h
    chartlegend.cpp
    chartlegend.h
    chartpane.cpp
    chartpane.h
    chartpoints.cpp
    chartpoints.h
    chartset.cpp
    chartspicture.cpp
    chartsview.cpp
    chartsview.h
    curves.cpp
    curves.h
    curveschart.cpp
    curveschart.h
    curvespane.cpp
    curvespane.h
    histogram.cpp
    histogram.h
    histogramview.cpp
    histogramview.h
    latencyplot.cpp
    leaderplot.cpp
    nodesplot.cpp
    plots.h
    requestdots.cpp
    requestdots.h
    requestplot.cpp
    trafficplot.cpp
  LINK ui_accessible ui_session ui_theme raftcore_narration Qt6::Widgets Qt6::Charts)
