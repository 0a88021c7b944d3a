// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/bars/modebar.h"
#include "app/window/common/filedialogs.h"
#include "app/window/searchpath.h"
#include "tests/app/window/saving/savingwindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/logs/logsview.h"
#include "ui/rules/rulesetbox.h"
#include "ui/theme/keytext.h"
#include "ui/timeline/rateslider.h"
#include "ui/timeline/timelineview.h"

#include <QFileDialog>
#include <QMenuBar>
#include <QToolButton>

namespace tst_desktop {

using namespace Qt::StringLiterals;

namespace {

bool isWhole(const QWidget* widget)
{
    return widget->isVisible() && !widget->size().isEmpty()
        && widget->visibleRegion().boundingRect() == widget->rect();
}

void scroll(QWidget* widget, QPoint delta, int times, Qt::KeyboardModifiers keys = {})
{
    for (int each = 0; each < times; ++each) {
        const QPointF at = QRectF(widget->rect()).center();
        QWheelEvent event(at, widget->mapToGlobal(at), {}, delta, Qt::NoButton, keys, Qt::ScrollUpdate,
                          false);
        QApplication::sendEvent(widget, &event);
    }
}

void handOver(const QString& path)
{
    QFileOpenEvent event(path);
    QApplication::sendEvent(qApp, &event);
}

// Makes QKeySequence write another word for Ctrl, as it does on a Mac.
class CommandKey : public QTranslator {
public:
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char* /*comment*/,
                      int /*count*/) const override
    {
        return qstrcmp(context, "QShortcut") == 0 && qstrcmp(text, "Ctrl") == 0 ? u"Cmd"_s : QString();
    }
};

} // namespace

// It runs twice: offscreen, and under the conditions of like_a_mac.py.
class DesktopTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        const bool isLikeAMac = qEnvironmentVariableIsSet("RAFTARIUM_LIKE_A_MAC");
        QCOMPARE(QMenuBar().isNativeMenuBar(), isLikeAMac);
        QCOMPARE(QGuiApplication::primaryScreen()->logicalDotsPerInch() == 72, isLikeAMac);
    }

    void textHasItsUsualSize() { QCOMPARE(ui::ThemeManager().theme().scale(), 1.0); }

    void theWorkspacesAndTheRulesAreInTheWindow()
    {
        saving::Fixture app;
        app.themes.applyTo(*qApp);
        QVERIFY(app->startPausedLab());
        const auto* bar = app->findChild<app::ModeBar*>();
        auto buttons = bar->findChildren<QToolButton*>(Qt::FindDirectChildrenOnly);
        QCOMPARE(buttons.takeFirst()->text(), "Legend"); // It gives way in a small window.
        QCOMPARE(buttons.size(), 3);
        for (const QSize size : {QSize(1440, 900), QSize(1024, 700)}) {
            app->resize(size);
            EVENTUALLY(app->size() == size && std::ranges::all_of(buttons, isWhole)
                       && isWhole(bar->findChild<ui::RuleSetBox*>()));
            QVERIFY(app->run("view.presenter") && !bar->isVisible());
            QVERIFY(app->run("view.presenter") && bar->isVisible());
        }
        QTest::mouseClick(buttons.back(), Qt::LeftButton);
        QVERIFY(app->findChild<QDockWidget*>(u"events"_s)->isVisible());
        QCOMPARE(app->findChildren<QMenuBar*>().size(), 1);
        QCOMPARE(app->findChild<QMenuBar*>()->actions().size(), 6);
    }

    void onlyThreeActionsMoveToTheApplicationMenu()
    {
        const saving::Fixture app;
        QStringList moved;
        for (const QMenu* menu : app->findChild<QMenuBar*>()->findChildren<QMenu*>()) {
            for (const QAction* action : menu->actions()) {
                if (!action->isSeparator() && action->menuRole() != QAction::NoRole)
                    moved << action->objectName();
            }
        }
        moved.sort();
        QCOMPARE(moved.join(u' '), u"cluster.quit help.about view.preferences"_s);
    }

    void textsNameTheKeyOfThisSystem()
    {
        CommandKey translator;
        QCoreApplication::installTranslator(&translator);
        const saving::Fixture app;
        QCOMPARE(ui::controlKeyText(), u"Cmd"_s);
        QString texts;
        for (const QWidget* widget : app->findChildren<QWidget*>())
            texts +=
                widget->toolTip() + widget->accessibleDescription() + widget->property("text").toString();
        QVERIFY(texts.contains(u"Cmd+K") && texts.contains(u"Cmd+N") && texts.contains(u"Cmd+Return"));
        QVERIFY(!texts.contains(u"Ctrl"));
    }

    void aTouchpadMovesAsFarAsAWheel()
    {
        const saving::Fixture app;
        QVERIFY(app->startPausedLab());
        auto* speed = app->findChild<ui::RateSlider*>();
        const int usual = speed->value();
        scroll(speed, {0, -120}, 2);
        QVERIFY(speed->value() < usual);
        scroll(speed, {-1, 8}, 30);
        QCOMPARE(speed->value(), usual);

        auto* logs = app->findChild<ui::LogsView*>();
        const int zoom = logs->zoom();
        scroll(logs->viewport(), {1, -8}, 14, Qt::ControlModifier);
        QCOMPARE(logs->zoom(), zoom);
        scroll(logs->viewport(), {1, -8}, 1, Qt::ControlModifier);
        QCOMPARE(logs->zoom(), zoom - 1);

        QVERIFY(app->run("view.workspace.faults"));
        auto* timeline = app->findChild<ui::TimelineView*>();
        const auto length = timeline->range().length();
        scroll(timeline->viewport(), {1, 8}, 30); // A finger never moves straight.
        QVERIFY(timeline->range().length() < length * 2 / 3);
    }

    void finderOpensFiles()
    {
        saving::Fixture app;
        QVERIFY(app->startPausedLab() && app->saveAs(app.path("a.raftrun")));
        app.restart();
        QMessageBox dialog(app.window.get());
        dialog.open();
        const QSignalSpy replacing(&app->document(), &app::Document::replacing);
        handOver(app.path("a.raftrun"));
        QVERIFY(!QTest::qWaitFor([&] { return !replacing.isEmpty(); }, 300));
        dialog.reject();
        EVENTUALLY(app->windowTitle().contains(u"a.raftrun"));
    }

    void finderOpensASelectionTogether()
    {
        const saving::Fixture app;
        QVERIFY(app->startPausedLab() && app->saveAs(app.path("a.raftrun")));
        QString refusal;
        const Answers answers({[&refusal](QWidget& dialog) {
            refusal = dynamic_cast<QMessageBox&>(dialog).informativeText();
            dialog.close();
        }});
        handOver(app.path("a.raftrun"));
        handOver(testclass::sourcePath("LICENSE"));
        EVENTUALLY(refusal.contains(u"cannot be opened together"));
    }

    void aStartFromFinderFindsTheProgramsOfATerminal()
    {
        const QTemporaryDir folder;
        const QDir root(folder.path());
        const auto restore = qScopeGuard([before = qgetenv("PATH")] { qputenv("PATH", before); });
        qputenv("PATH", "/usr/bin:/bin");
        app::completeSearchPath(root);
        QCOMPARE(qgetenv("PATH"), "/usr/bin:/bin");

        QVERIFY(root.mkpath(u"opt/homebrew/bin"_s) && root.mkpath(u"etc/paths.d"_s));
        for (const auto& [name, lines] : {std::pair(u"etc/paths"_s, "/usr/local/bin\n/usr/bin\n\n"),
                                          {u"etc/paths.d/go"_s, "/usr/local/go/bin"}}) {
            QFile file(root.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(lines) > 0);
        }
        app::completeSearchPath(root);
        QCOMPARE(qEnvironmentVariable("PATH"),
                 u"/usr/bin:/bin:%1/opt/homebrew/bin:/usr/local/bin:/usr/local/go/bin"_s.arg(root.path()));
    }

    void fileDialogsStartInTheLastFolder()
    {
        const saving::Fixture app;
        QString shown;
        const auto look = [&shown](QWidget& dialog) {
            shown = dynamic_cast<QFileDialog&>(dialog).directory().path();
            dialog.close();
        };
        const auto restore = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
        QVERIFY(QDir::setCurrent(QDir::rootPath()));
        {
            const Answers answers({look});
            QCOMPARE(app::askOpenPath(nullptr, {}, {}), QString());
            QCOMPARE(shown, QDir::homePath());
        }
        QVERIFY(app->startPausedLab() && app->saveAs(app.path("a.raftrun")));
        for (const char* action : {"cluster.open", "cluster.record"}) {
            shown.clear();
            const Answers answers({look});
            QVERIFY(app->run(action));
            QCOMPARE(shown, app.folder.path());
        }
    }

    void aReopenedRunShowsItsTimeline()
    {
        const saving::Fixture app;
        QVERIFY(app->startPausedLab() && app->saveAs(app.path("a.raftrun")));
        const auto* timeline = app->findChild<ui::TimelineView*>();
        QVERIFY(!timeline->isVisible());
        QVERIFY(app->reopen(app.path("a.raftrun")));
        EVENTUALLY(timeline->isVisible());
    }
};

RAFTARIUM_TEST(DesktopTest, QApplication)

} // namespace tst_desktop

#include "tst_desktop.moc"
