// SPDX-License-Identifier: MIT
// Precompiled for everything below raftcore that uses Qt (RAFTARIUM_UNITY). No file includes it: each names what it needs.
#pragma once

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QThread>
#include <QTimer>

#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
