// SPDX-License-Identifier: MIT
// Precompiled for the window (RAFTARIUM_UNITY). No file includes it: each names what it needs.
#pragma once

#include <QApplication>
#include <QBoxLayout>
#include <QComboBox>
#include <QDialog>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QSpinBox>
#include <QToolButton>

#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
