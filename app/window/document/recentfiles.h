// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <functional>

class QMenu;

// The files that the user opened or saved last. They are kept in the settings, so all windows share them.
namespace app::recentfiles {

QStringList list(); // the newest first
void add(const QString& path);
void remove(const QString& path);
void clear();

// Whenever the menu opens, it lists the files above its own entries.
void showIn(QMenu& menu, const std::function<void(const QString& path)>& open);

} // namespace app::recentfiles
