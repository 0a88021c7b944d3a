// SPDX-License-Identifier: MIT
#include <QAbstractButton>
#include <QMessageBox>
#include <QtTest>

#include "app/window/document/comparison.h"
#include "app/window/layout/earlierlayout.h"
#include "app/window/layout/onscreen.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/charts/chartsview.h"
#include "ui/logs/logsview.h"
#include "ui/timeline/timelineview.h"

#include <QRandomGenerator>
#include <QScreen>
#include <QStatusBar>

namespace tst_arranging {

using namespace std::chrono_literals;

namespace {

constexpr QSize usualSize(1440, 900);

QString placesIn(const ShownWindow& shown)
{
    QStringList places;
    for (const QDockWidget* dock : shown.window.findChildren<QDockWidget*>()) {
        if (!dock->isHidden() && !app::DockTabs::isBehind(*dock))
            places << dock->objectName() + QDebug::toString(dock->geometry());
    }
    places.sort();
    return places.join(u' ');
}

// The files hold the settings that release 0.4.0 left behind, unless their name has another one.
QString earlierFile(const QString& name)
{
    return testclass::sourcePath("tests/app/window/layout/earlier/%1.ini").arg(name);
}

void useEarlierSettings(const QString& name)
{
    const QSettings earlier(earlierFile(name), QSettings::IniFormat);
    QVERIFY(earlier.contains("window/state"));
    for (const QString& key : earlier.allKeys())
        QSettings().setValue(key, earlier.value(key));
}

void drag(ShownWindow& shown, QPoint separator, QPoint by)
{
    QVERIFY(shown.window.isSeparator(separator));
    QTest::mousePress(&shown.window, Qt::LeftButton, {}, separator);
    QTest::mouseMove(&shown.window, separator + by);
    ShownWindow::settle();
    QTest::mouseRelease(&shown.window, Qt::LeftButton, {}, separator + by);
    ShownWindow::settle();
}

} // namespace

// Which layouts are the user's own and stay, and which follow the window.
class ArrangingTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings;

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void anEarlierDefaultBecomesTheNewOne_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("hasAskedWhy"); // in Learn
        QTest::newRow("usual") << "default" << usualSize << true;
        QTest::newRow("maximized later") << "large" << QSize(1920, 1080) << false;
        QTest::newRow("low, in German") << "small" << QSize(1366, 700) << false;
    }
    void anEarlierDefaultBecomesTheNewOne()
    {
        QFETCH(const QString, file);
        QFETCH(const QSize, size);
        QFETCH(const bool, hasAskedWhy);
        useEarlierSettings(file);
        ShownWindow shown(size);
        for (const QString workspace : {"learn", "faults", "analyze"}) {
            QVERIFY(shown.run("view.workspace." + workspace));
            const QString upgraded = placesIn(shown);
            const bool hasWhy = !shown.dock("why").isHidden();
            QVERIFY(shown.run("view.resetLayout"));
            if (workspace == "learn" && hasAskedWhy)
                QVERIFY(hasWhy && shown.run("view.why"));
            QCOMPARE(upgraded, placesIn(shown));
        }
    }

    void theControlsOfFaultsLeaveTheirColumnUnlessTheUserHasArrangedIt()
    {
        for (const bool wasDragged : {true, false}) {
            QSettings().clear();
            useEarlierSettings("default-0.9");
            QSettings().setValue("window/resized/faults", wasDragged ? 1 : 0);
            ShownWindow shown(usualSize);
            const QString upgraded = placesIn(shown);
            QCOMPARE(shown.window.dockWidgetArea(&shown.dock("faults")),
                     wasDragged ? Qt::LeftDockWidgetArea : Qt::RightDockWidgetArea);
            QVERIFY(shown.run("view.resetLayout"));
            QCOMPARE(upgraded == placesIn(shown), !wasDragged);

            // The same places are the user's own choice from now on.
            shown.window.addDockWidget(Qt::LeftDockWidgetArea, &shown.dock("faults"));
            for (const char* id : {"members", "rules", "tuning"})
                shown.window.tabifyDockWidget(&shown.dock("faults"), &shown.dock(id));
            ShownWindow::settle();
            QCOMPARE(shown.window.dockWidgetArea(&shown.dock("faults")), Qt::LeftDockWidgetArea);
        }
    }

    void analyzeGetsOneColumnUnlessTheUserHasArrangedIt()
    {
        for (const bool wasDragged : {true, false}) {
            QSettings().clear();
            useEarlierSettings("analyze-0.9");
            QSettings().setValue("window/resized/analyze", wasDragged ? 1 : 0);
            QSettings().setValue("shortcuts/view.dock.charts", "Ctrl+F12");
            ShownWindow shown(usualSize);
            QVERIFY(shown.window.findChild<ui::ChartsView*>()->isVisible());
            QCOMPARE(shown.window.dockWidgetArea(&shown.dock("clients")),
                     wasDragged ? Qt::LeftDockWidgetArea : Qt::RightDockWidgetArea);
            // The timeline has room for its rows, but has not inherited the height of the charts.
            QVERIFY(shown.dock("time").isVisible() && shown.dock("time").height() < 180);
            QCOMPARE(QKeySequence::listToString(shown.window.actions().shortcuts("view.stage.charts")),
                     "Alt+8; Ctrl+F12");
        }
    }

    void theWindowIsNeverLargerThanItsScreen()
    {
        const QSize screen = QGuiApplication::primaryScreen()->availableSize();
        ShownWindow::Looks looks("de");
        const auto restore = qScopeGuard([&] { looks.themes.setFontScale(1); });
        app::MainWindow window(looks.themes, looks.languages);
        window.resize(screen * 2);
        window.restoreLayout();
        app::keepOnScreen(window);
        window.show();
        for (const double scale : {1.0, ui::ThemeManager::largestFontScale}) {
            looks.themes.setFontScale(scale);
            for (const QString workspace : {"learn", "faults", "analyze"}) {
                QVERIFY(window.actions().trigger("view.workspace." + workspace));
                ShownWindow::settle();
                QCOMPARE(window.frameSize().boundedTo(screen), window.frameSize());
                QVERIFY(!window.minimumSize().isEmpty());
                QVERIFY(window.rect().contains(window.statusBar()->geometry()));
            }
        }
    }

    void anEarlierArrangementIsKept()
    {
        useEarlierSettings("arranged");
        for (int start = 0; start < 2; ++start) {
            ShownWindow shown(usualSize);
            QVERIFY(shown.run("view.workspace.learn"));
            QVERIFY(qAbs(shown.dock("logs").width() - 639) <= 4); // It was dragged wider.
            QVERIFY(shown.window.tabifiedDockWidgets(&shown.dock("logs")).contains(&shown.dock("votes")));
            QVERIFY(!shown.dock("votes").isHidden());
            QVERIFY(shown.run("view.workspace.faults")); // Only the logs were made lower.
            QCOMPARE(shown.window.dockWidgetArea(&shown.dock("rules")), Qt::RightDockWidgetArea);
            QCOMPARE(shown.dock("time").width(), usualSize.width());
            QVERIFY(shown.run("view.workspace.analyze")); // Only another tab was chosen.
            QCOMPARE(shown.window.dockWidgetArea(&shown.dock("clients")), Qt::RightDockWidgetArea);
            QVERIFY(shown.window.close());
        }
    }

    void aMovedOrClosedPanelIsAnArrangement()
    {
        const QByteArray state = QSettings(earlierFile("default"), QSettings::IniFormat)
                                     .value("window/layouts/faults")
                                     .toByteArray();
        const auto isDefaultAfter = [&](const std::function<void(ShownWindow&)>& change) {
            QSettings().setValue("window/resized/learn", 3); // so that the window leaves the sizes alone
            QSettings().setValue("window/workspace", "learn");
            QSettings().setValue("window/state", state);
            ShownWindow shown(usualSize);
            shown.dock("votes").close(); // That release did not have it.
            change(shown);
            ShownWindow::settle();
            return app::extrasOfEarlierDefault(shown.window.saveState(app::Panels::layoutVersion),
                                               app::Workspace::Faults, usualSize, 1)
                .has_value();
        };
        QVERIFY(isDefaultAfter([](ShownWindow&) { }));
        QVERIFY(!isDefaultAfter([](ShownWindow& shown) { shown.dock("clients").close(); }));
        QVERIFY(!isDefaultAfter([](ShownWindow& shown) { shown.dock("events").setFloating(true); }));
        QVERIFY(!isDefaultAfter([](ShownWindow& shown) {
            shown.window.tabifyDockWidget(&shown.dock("faults"), &shown.dock("rules"));
        }));
        QVERIFY(!isDefaultAfter([](ShownWindow& shown) {
            shown.window.tabifyDockWidget(&shown.dock("logs"), &shown.dock("why"));
        }));
        QVERIFY(!isDefaultAfter([](ShownWindow& shown) {
            shown.window.addDockWidget(Qt::BottomDockWidgetArea, &shown.dock("events"));
        }));
    }

    void aDamagedEarlierLayoutIsNoDefault()
    {
        const QByteArray state = QSettings(earlierFile("default"), QSettings::IniFormat)
                                     .value("window/layouts/faults")
                                     .toByteArray();
        QVERIFY(app::extrasOfEarlierDefault(state, app::Workspace::Faults, usualSize, 1));
        QRandomGenerator random(52);
        for (int trial = 0; trial < 2'000; ++trial) {
            QByteArray damaged = state.first(random.bounded(1, 600));
            damaged[random.bounded(damaged.size())] = static_cast<char>(random.bounded(256));
            QVERIFY(!app::extrasOfEarlierDefault(damaged, app::Workspace::Faults, usualSize, 1));
        }
    }

    void aDraggedWidthStaysWhileTheLogsStillFitTheirRows()
    {
        int width = 0;
        {
            ShownWindow shown(usualSize);
            QVERIFY(shown.startLab({}, 3s) && shown.run("view.dock.legend")); // The election is long over.
            const QDockWidget& logs = shown.dock("logs");
            width = logs.width() + 100;
            drag(shown, logs.pos() + QPoint(-1, 60), {-100, 0});
            shown.resize({1700, 900});
            QCOMPARE(logs.width(), width);
            raft::cluster::LabOptions three;
            three.nodes = 3;
            const int height = logs.height();
            QVERIFY(shown.startLab(three, 3s));
            QVERIFY(logs.height() < height);
            QVERIFY(qAbs(logs.widget()->height() - logs.findChild<ui::LogsView*>()->sizeHint().height())
                    <= 2);
            QVERIFY(shown.window.close());
        }
        ShownWindow again(usualSize);
        QCOMPARE(again.dock("logs").width(), width);
        QVERIFY(again.run("view.resetLayout"));
        QCOMPARE(again.dock("logs").width(), width - 100);
    }

    void aWindowThatWasTooSmallForTwoColumnsGetsThemBack()
    {
        ShownWindow shown(usualSize);
        QVERIFY(shown.run("view.workspace.faults"));
        const QString usual = placesIn(shown);
        shown.resize({880, 620});
        QVERIFY(shown.window.tabifiedDockWidgets(&shown.dock("faults")).contains(&shown.dock("costs")));
        shown.resize(usualSize);
        QCOMPARE(placesIn(shown), usual);
    }

    void noPanelCoversThePlayBar()
    {
        ShownWindow shown({1280, 760});
        QVERIFY(shown.startLab({}, 1s));
        const QStringList actions{"view.workspace.faults", "view.workspace.analyze", "view.workspace.learn",
                                  "view.stage.messages"};
        QRandomGenerator random(1);
        for (int step = 0; step < 40; ++step) {
            const QString action = actions.value(step < 2 ? step : random.bounded(5));
            if (action.isEmpty())
                shown.resize({random.bounded(1024, 1440), random.bounded(640, 900)});
            else
                QVERIFY(shown.run(action));
            for (const QDockWidget* dock : shown.window.findChildren<QDockWidget*>()) {
                QVERIFY2(!dock->isVisible()
                             || !dock->geometry().intersects(shown.window.statusBar()->geometry()),
                         qPrintable(QStringLiteral("%1, after step %2").arg(dock->objectName()).arg(step)));
            }
        }
    }

    void theStatusLineHasTheTimersOfTheInstantThatIsShown()
    {
        ShownWindow shown(usualSize);
        raft::cluster::LabOptions options;
        raft::cluster::command::Tune faster;
        faster.tuning.heartbeatInterval = 20ms;
        options.schedule = {{1s, faster, {}, false}};
        QVERIFY(shown.startLab(options, 2s));
        const auto says = [&](const char* words) {
            const auto labels = shown.window.statusBar()->findChildren<QLabel*>();
            return std::ranges::any_of(labels, [words](const QLabel* label) {
                return label->toolTip().contains(QLatin1String(words));
            });
        };
        QTRY_VERIFY(says("heartbeat 20 ms"));
        shown.window.session().seek(500ms);
        QTRY_VERIFY(says("heartbeat 50 ms"));
    }

    void aMessageStaysUntilTheNextKeyOrClick()
    {
        ShownWindow shown(usualSize);
        QVERIFY(shown.startLab({}, 1s));
        const QString words = QStringLiteral("There is no leader.");
        const auto isShown = [&] {
            return std::ranges::count(shown.window.statusBar()->findChildren<QLabel*>(), words, &QLabel::text)
                > 0;
        };
        Q_EMIT shown.window.session().commandRefused(words);
        QVERIFY(isShown());
        QTest::keyClick(shown.window.windowHandle(), Qt::Key_F24);
        QVERIFY(!isShown());
        Q_EMIT shown.window.session().commandRefused(words);
        QTest::mouseClick(shown.window.windowHandle(), Qt::MiddleButton);
        QVERIFY(!isShown());
    }

    void aComparisonGivesThePanelsBack()
    {
        ShownWindow shown(usualSize);
        QVERIFY(shown.run("view.workspace.faults") && shown.startLab({}, 1s) && shown.run("time.fork"));
        QTRY_COMPARE(shown.window.keeper().branches().size(), 2U);
        QVERIFY(shown.run("view.dock.clients"));
        const QString before = placesIn(shown);
        QVERIFY(shown.run("time.compare"));
        QVERIFY(shown.dock("logs").isHidden() && shown.dock("faults").isHidden());

        // Both timelines move the one playhead.
        const auto* other = shown.window.findChildren<ui::TimelineView*>().last();
        QTest::mouseClick(other->viewport(), Qt::LeftButton, {}, other->viewport()->rect().center());
        QVERIFY(shown.window.session().playhead() > 300ms && shown.window.session().playhead() < 700ms);

        shown.window.findChild<app::Comparison*>()->end();
        ShownWindow::settle();
        QCOMPARE(placesIn(shown), before);
        QVERIFY(shown.run("time.compare") && !shown.run("view.workspace.learn"));
        const Answers discard(
            {[](QWidget& box) { dynamic_cast<QMessageBox&>(box).button(QMessageBox::Discard)->click(); }});
        shown.window.close(); // What is saved meanwhile is the layout from before.
        QTRY_VERIFY(!shown.window.isVisible());
        ShownWindow again(usualSize);
        QVERIFY(!again.dock("faults").isHidden());
    }
};

RAFTARIUM_TEST(ArrangingTest, QApplication)

} // namespace tst_arranging

#include "tst_arranging.moc"
