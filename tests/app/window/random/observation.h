// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/store.h"
#include "tests/app/window/random/step.h"

#include <QMap>
#include <QSet>

class QWidget;

namespace app {
class MainWindow;
} // namespace app

namespace randomuser {

// What a user can find out by looking at the window and the disk. It never asks the window what it thinks is unsaved.
struct Observation {
    Observation() = default;
    explicit Observation(app::MainWindow& window);

    QStringList activities; // "lesson", "exercise", "editor", "preview", "comparison", "presenter"
    QString layout;
    QString tour;
    bool isModified = false;
    bool isRunning = false;
    bool listsDifferences = false;

    bool isFollowing = false;
    bool isLive = false;

    std::shared_ptr<const raft::trace::TraceStore> trace; // of the branch shown
    std::uint64_t events = 0;                             // in it
    QMap<std::uint64_t, QString> commands;                // in it, by event
    QString state;                                        // at the playhead
    QStringList branches;                                 // the name and the commands of each
    QStringList bookmarks;
    QSet<QString> captions; // in the editor, those that the user typed
    QSet<QString> work;     // those captions, and the commands of all branches as "microseconds JSON"
    QString violation;      // one that no rule and no fault excuses
    QString wrongDivergence;
    QStringList illegible; // what is covered or clipped in the window

    QMap<QString, QByteArray> files; // saved runs, lessons, submissions and the settings
    QString recoveryCopies;

    QString notes() const; // the bookmarks and the captions
    bool isIn(const char* activity) const { return activities.contains(QLatin1String(activity)); }
};

QString stateAfter(const std::shared_ptr<const raft::trace::TraceStore>& trace, std::uint64_t event);
QStringList illegibleIn(app::MainWindow& window);
QString textOf(const QString& path); // also of a compressed file
QString visibleText(const QWidget& widget);
QMap<QString, QByteArray> readFiles(const QString& folder,
                                    const QStringList& patterns = {}); // also those in subfolders

} // namespace randomuser
