// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

class QWidget;

// The window's file dialogs. Each starts in the folder of the last one. Paths have the system's separators, so that
// messages can show them as they are. The result is empty if the user cancels.
namespace app {

QString askOpenPath(QWidget* parent, const QString& title, const QString& filter);
QStringList askOpenPaths(QWidget* parent, const QString& title, const QString& filter);
QString askFolder(QWidget* parent, const QString& title);
QString askNewFolder(QWidget* parent, const QString& title);

// Proposes `name`. If the user types none of the `endings`, the file gets the first. No file is replaced without a
// question, even if only the added ending leads to it.
QString askSavePath(QWidget* parent, const QString& title, const QString& name, const QString& filter,
                    const QStringList& endings);

} // namespace app
