// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/mainwindow.h"
#include "tests/app/window/random/dialogs.h"
#include "tests/app/window/random/virtualtime.h"

namespace randomuser {

// What the user did in one step.
struct Outcome {
    bool wasPossible = true;
    QList<Reply> replies;
    QStringList actions;   // the ids of those that ran
    QStringList commands;  // as JSON, without those of the clock
    QString wrongStep;     // what was wrong with stepping there and back
    QStringList illegible; // in another language
    QStringList moved;     // of the picture and the buttons
    bool injectedFault = false;
    bool movedNodes = false;
    bool restarted = false;

    bool wasCanceled() const
    {
        return !wasPossible || replies.contains(Reply::Canceled) || replies.contains(Reply::Impossible);
    }
};

// Carries out steps in the real window. Its files are in the current folder, beside the folders "config" and "data".
class User {
public:
    using Answerer = std::function<QString(QWidget& dialog)>;

    explicit User(VirtualTimeApplication& application); // shows a window, which has no run and no threads yet

    Outcome take(const Step& step, const Answerer& answerer); // returns when the window has come to rest
    app::MainWindow& window() { return *m_window; }
    QMap<QString, QAbstractButton*> buttons(const QWidget& area) const; // those that can be clicked, by label

private:
    bool perform(const QString& verb, const QString& argument);
    void makeWindow();
    void start(const QString& kind, uint seed);
    void crash();
    void glance(const QString& language);
    bool type(const QString& query);
    bool stepThereAndBack(int count);
    bool playAtRealTime(std::chrono::milliseconds time);
    bool wait(std::chrono::milliseconds time);
    void showFrames(int count);
    void rest();

    VirtualTimeApplication& m_application;
    ui::ThemeManager m_themes;
    app::Languages m_languages;
    Outcome m_outcome;
    std::unique_ptr<app::MainWindow> m_window;
};

} // namespace randomuser
