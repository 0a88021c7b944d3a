// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/document/comparison.h"
#include "app/window/mainwindow.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/waiting.h"

#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QtTest>

namespace saving {

using raft::trace::TraceStore;

inline void keepSettingsIn(const QTemporaryDir& folder)
{
    qputenv("XDG_DATA_HOME", folder.path().toLocal8Bit());
    QCoreApplication::setOrganizationName(QStringLiteral("Raftarium tests"));
    QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    QGuiApplication::setQuitOnLastWindowClosed(false);
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
}

inline Answers::Answer press(QMessageBox::StandardButton button)
{
    return [button](QWidget& dialog) { dynamic_cast<QMessageBox&>(dialog).button(button)->click(); };
}

inline Answers::Answer type(const QString& path)
{
    return [path](QWidget& dialog) {
        dialog.findChild<QLineEdit*>()->setText(path);
        QMetaObject::invokeMethod(&dialog, "accept");
    };
}

inline bool beginsWith(const TraceStore& run, const TraceStore& start)
{
    return start.size() > 0 && raft::scenario::countCommonEvents(run, start, start.size()) == start.size();
}

struct Window : app::MainWindow {
    Window(ui::ThemeManager& themes, app::Languages& languages) : MainWindow(themes, languages) { show(); }

    bool run(const char* action, const char* node = nullptr)
    {
        return actions().trigger(QString::fromLatin1(action),
                                 node ? QVariant(QString::fromLatin1(node)) : QVariant());
    }
    // Lets a paused Lab run for so long, and waits for the picture.
    bool pass(raft::Duration time)
    {
        keeper().lab()->waitForCommands();
        const raft::Time end = keeper().lab()->clock().now + time;
        keeper().lab()->runTo(end);
        keeper().lab()->waitForCommands();
        return hasCaughtUp();
    }
    bool saveAs(const QString& path)
    {
        const Answers answers({type(path)});
        return run("file.saveAs") && QTest::qWaitFor([this] { return !document().isSaving(); }, 30'000)
            && answers.areGiven() && !isWindowModified();
    }
    bool reopen(const QString& path)
    {
        const QSignalSpy opened(&session(), &ui::Session::opened);
        open({path});
        return QTest::qWaitFor([&] { return !opened.isEmpty(); }, 30'000);
    }
    bool hasCaughtUp()
    {
        return QTest::qWaitFor([&] { return session().state().n == session().trace()->size(); }, 30'000);
    }
    bool startPausedLab()
    {
        raft::cluster::LabOptions options;
        options.seed = 7; // S3 becomes the leader.
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        return startLab(options, {1.0, true, std::chrono::seconds(1)}) && hasCaughtUp();
    }
    bool openLesson(const QString& name)
    {
        const QSignalSpy changed(&document(), &app::Document::changed);
        openScenario(name, {});
        return QTest::qWaitFor([&] { return !changed.isEmpty(); }, 30'000);
    }
    bool click(const char* text)
    {
        for (QPushButton* button : findChildren<QPushButton*>()) {
            if (button->isVisible() && button->text() == QString::fromUtf8(text)) {
                button->click();
                return true;
            }
        }
        return false;
    }
    bool canUndo() { return actions().action(QStringLiteral("edit.undo"))->isEnabled(); }
    QStringList branchNames()
    {
        QStringList names;
        for (const ui::branches::Branch& branch : keeper().branches().all())
            names << branch.name;
        return names;
    }
    app::Comparison& comparison() { return *findChild<app::Comparison*>(); }
};

// Each test gets a new window with empty settings.
struct Fixture {
    QTemporaryDir folder;
    ui::ThemeManager themes;
    app::Languages languages;
    std::unique_ptr<Window> window;

    Fixture()
    {
        keepSettingsIn(folder);
        themes.setMotion(ui::MotionPreference::Reduced);
        restart();
    }
    void restart()
    {
        window.reset();
        window = std::make_unique<Window>(themes, languages);
        window->restoreLayout();
    }
    [[nodiscard]] QString path(const char* name) const { return folder.filePath(QString::fromLatin1(name)); }
    Window* operator->() const { return window.get(); }
};

} // namespace saving
