// SPDX-License-Identifier: MIT
// The steps of a script:
//   start lab 1             The first step: lab, live or program, and a seed
//   do node.kill S2         An action, by its id
//   click Preview, row 2    A button, and a row of the lesson editor
//   type cut s1 s2          A query in the palette
//   lesson NAME, open FILE  Opens a built-in lesson or exercise, or a file that an earlier step saved.
//   next 3, wait 80 ms      Goes on by captions, or by cluster time.
//   play 300 ms             Plays at real time, and pauses. The picture must then show where the cluster
//                           stands. Every fourth seed does this often, under a stream of writes.
//   steps 9                 Steps forward and back again. Each step must show its sentence, and the way
//                           back must pass the same moments.
//   size 1280 720, glance deResizes the window, or checks its text once in another language.
//   crash                   Opens a new window on the files as they are. do cluster.quit also opens a new
//                           window.
//   see TEXT                Fails unless a label or one of the run's commands has this text.
//   > Save > a              After a step, the answers to its dialogs: a button or a file's name. OK 17
//                           fills in a form from the seed 17.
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
