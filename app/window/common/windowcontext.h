// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <functional>

class QBoxLayout;
class QMainWindow;

namespace ui {
class ActionRegistry;
class ClusterView;
class Headline;
class Session;
class ThemeManager;
} // namespace ui

namespace app {

class ClusterKeeper;
class Comparison;
class Document;
class Panels;
class Stage;
class Undo;

// What the window shares with its controllers. It outlives them. GUI thread.
struct WindowContext {
    QMainWindow& window; // the parent of dialogs
    ui::Session& session;
    ui::ThemeManager& themes;
    ui::ActionRegistry& actions;
    Document& document;
    ClusterKeeper& keeper; // the document's
    Undo& undo;
    Panels& panels;
    ui::ClusterView& picture;
    QBoxLayout& belowPicture; // It ends with the headline.
    QBoxLayout& task;         // of the panel Task, beside the picture
    Comparison& comparison;
    ui::Headline& headline;
    Stage& stage;

    std::function<void(const QString&)> say;  // in the status line
    std::function<void(const QString&)> warn; // likewise, as a problem
};

} // namespace app
