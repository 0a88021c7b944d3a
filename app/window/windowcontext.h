// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <functional>

class QBoxLayout;
class QMainWindow;

namespace ui {
class ActionRegistry;
class ClusterView;
class Session;
class ThemeManager;
} // namespace ui

namespace app {

class BackgroundWork;
class ClusterKeeper;
class Panels;

// What the window shares with its controllers. It outlives them. GUI thread.
struct WindowContext {
    QMainWindow& window; // the parent of dialogs
    ui::Session& session;
    ui::ThemeManager& themes;
    ui::ActionRegistry& actions;
    ClusterKeeper& keeper;
    Panels& panels;
    ui::ClusterView& picture;
    QBoxLayout& belowPicture;  // between the picture and the headline
    BackgroundWork& preparing; // makes the run that will replace the current one

    std::function<void(const QString&)> say;  // in the status line
    std::function<void(const QString&)> warn; // likewise, as a problem
    std::function<void()> giveUpWork;         // stops whatever is being opened, prepared or forked
    // Calls `then`, after offering to save unsaved work (unless `isAgreed`). False: the user stays.
    // Whatever replaces the run goes through this.
    std::function<bool(std::function<void()> then, bool isAgreed)> leaveCluster;
};

} // namespace app
