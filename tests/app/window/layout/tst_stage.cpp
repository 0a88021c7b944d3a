// SPDX-License-Identifier: MIT
// Any view can take the middle of the window.
#include <QtTest>

#include "app/window/layout/stage.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/lessondraft.h"
#include "app/window/scenarios/storyteller.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/charts/chartsview.h"
#include "ui/export/picturedialog.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/votes/votesview.h"

#include <QClipboard>
#include <QLabel>
#include <QTabBar>

namespace tst_stage {

using namespace raft;
using namespace std::chrono_literals;

constexpr const char* lessonText = R"({"scenario": 1, "title": "Views", "cluster": {"nodes": 3, "seed": 7},
    "panels": ["logs", "time"], "steps": [
    {"caption": "Zero"},
    {"until": {"after": "1s"}, "caption": "One", "stage": "messages"},
    {"until": {"after": "1s"}, "caption": "Two"},
    {"until": {"after": "1s"}, "caption": "Three", "sheet": [["Heading", "Line"]]},
    {"until": {"after": "1s"}, "caption": "Four", "stage": "logs"}]})";

class StageTest : public QObject {
    Q_OBJECT

    app::MainWindow& window() { return m_shown->window; }
    QTabBar& tabs() { return *window().findChild<QTabBar*>("stageTabs"); }
    bool choose(const QString& name) { return m_shown->run("view.stage." + name); }

    QWidget& view(const QString& name)
    {
        if (name == u"logs")
            return *window().findChild<ui::LogsView*>();
        if (name == u"messages")
            return *window().findChild<ui::SpaceTimePanel*>();
        if (name == u"charts")
            return *window().findChild<ui::ChartsView*>();
        if (name == u"cluster")
            return wholewindow::pictureOf(window());
        const auto both = window().findChildren<ui::VotesView*>();
        return **std::ranges::find(both, QString(), &QObject::objectName);
    }

    // It asks the widgets, and not the Stage.
    QString inMiddle()
    {
        QStringList names;
        for (const QString name : {"cluster", "logs", "votes", "messages", "charts"}) {
            if (view(name).isVisible() && window().centralWidget()->isAncestorOf(&view(name)))
                names << name;
        }
        return names.join(u' ');
    }

    // A panel in front has its place too.
    QString panels(bool withPlaces = false)
    {
        QStringList open;
        for (const QDockWidget* dock : window().findChildren<QDockWidget*>()) {
            const bool hasPlace = withPlaces && dock->widget()->isVisible();
            if (!dock->isHidden())
                open << dock->objectName() + (hasPlace ? QDebug::toString(dock->geometry()) : QString());
        }
        open.sort();
        return open.join(u' ');
    }

    bool startLab()
    {
        cluster::LabOptions options;
        options.seed = 7;
        options.rules = rulesOf(RuleSet::Basic);
        options.schedule = {
            {1s, cluster::command::AppendCommand{NodeId("leader"), "you", {"set x 5"}, {}, {}}, {}}};
        return m_shown->startLab(options, 2s);
    }

    bool openLesson(const QByteArray& text = lessonText)
    {
        QFile file(m_settings->folder.filePath("views.json"));
        if (!file.open(QIODevice::WriteOnly) || file.write(text) < 0 || !file.flush())
            return false;
        const QSignalSpy changed(&window().document(), &app::Document::changed);
        window().openScenario(file.fileName(), {});
        return QTest::qWaitFor([&] { return !changed.isEmpty(); }, 30'000) && goTo(0);
    }

    app::StoryTeller& teller() { return *window().findChild<app::StoryTeller*>(); }

    bool goTo(int caption)
    {
        teller().skipTo(caption);
        const bool isThere = QTest::qWaitFor(
            [&] { return teller().position().caption == caption && !window().session().isOnWay(); }, 30'000);
        ShownWindow::settle();
        return isThere;
    }

    bool open(const QString& fileOrLink)
    {
        const QSignalSpy changed(&window().document(), &app::Document::changed);
        window().open({fileOrLink});
        const bool isOpen = QTest::qWaitFor([&] { return !changed.isEmpty(); }, 30'000);
        ShownWindow::settle();
        return isOpen;
    }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(window().windowHandle(), key, modifiers);
        ShownWindow::settle();
    }

    bool hasFocusIn(const QString& name) { return view(name).isAncestorOf(window().focusWidget()); }

    void restart(QSize size = {1280, 720})
    {
        m_shown.reset();
        m_shown = std::make_unique<ShownWindow>(size);
        window().setAnimated(false);
        QVERIFY(QTest::qWaitForWindowActive(&window()));
    }

    std::unique_ptr<OwnSettings> m_settings;
    std::unique_ptr<ShownWindow> m_shown;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QGuiApplication::setQuitOnLastWindowClosed(false);
        m_settings = std::make_unique<OwnSettings>();
        restart();
        QVERIFY(startLab());
    }

    void cleanup() { m_shown.reset(); }

    void aTabGivesItsViewTheWholeWidthOfLearn()
    {
        const QString before = panels(true);
        int tab = 0;
        for (const QString name : {"logs", "votes", "messages", "charts"}) {
            QTest::mouseClick(&tabs(), Qt::LeftButton, {}, tabs().tabRect(++tab).center());
            ShownWindow::settle();
            QCOMPARE(inMiddle(), name);
            QCOMPARE(panels(), "time");
            QCOMPARE(view(name).width(), window().width());
            QVERIFY(2 * view(name).height() >= window().height() - tabs().height());
            QVERIFY(window().findChild<QWidget*>("headline")->isVisible());
            QCOMPARE(clippedtext::findIn(window()) + wholewindow::illegibleTextIn(window()), QStringList());
        }
        QVERIFY(choose("cluster"));
        QCOMPARE(inMiddle(), "cluster");
        QCOMPARE(tabs().currentIndex(), 0);
        QCOMPARE(panels(true), before);
        QVERIFY(m_shown->dock("logs").isAncestorOf(&view("logs")));
    }

    void otherWorkspacesLoseOnlyItsOwnPanel()
    {
        for (const auto& [workspace, name, panel] :
             {std::array<QString, 3>{"faults", "logs", "logs"}, {"faults", "votes", "votes"}}) {
            QVERIFY(m_shown->run("view.workspace." + workspace) && tabs().isVisible());
            const QString before = panels(true);
            QStringList others = panels().split(u' ');
            QVERIFY(others.removeOne(panel) && choose(name));
            QCOMPARE(panels(), others.join(u' '));
            QVERIFY(choose("cluster"));
            QCOMPARE(panels(true), before);
        }
    }

    void savedLayoutsKeepTheHiddenPanelsAndTheUsersChanges()
    {
        const QPoint separator(m_shown->dock("logs").x() - 2, m_shown->dock("logs").geometry().center().y());
        const int usual = m_shown->dock("logs").width();
        QTest::mousePress(&window(), Qt::LeftButton, {}, separator);
        QTest::mouseMove(&window(), separator - QPoint(90, 0));
        ShownWindow::settle();
        QTest::mouseRelease(&window(), Qt::LeftButton, {}, separator - QPoint(90, 0));
        ShownWindow::settle();
        const int dragged = m_shown->dock("logs").width();
        QVERIFY(dragged > usual);

        QVERIFY(choose("messages") && m_shown->run("view.dock.events"));
        QVERIFY(m_shown->run("view.workspace.faults") && m_shown->run("view.workspace.learn"));
        QCOMPARE(panels(), "events time");
        QVERIFY(m_shown->run("view.dock.events") && m_shown->run("view.dock.why"));
        QVERIFY(window().close());
        restart();
        QCOMPARE(inMiddle(), "cluster");
        QCOMPARE(panels(), "logs time votes why");
        QCOMPARE(m_shown->dock("logs").width(), dragged);
    }

    void askingForItsPanelNeverShowsAnEmptyOne()
    {
        QVERIFY(choose("logs") && m_shown->run("view.markFates") && m_shown->run("view.goToIndex"));
        QCOMPARE(inMiddle(), "logs");
        QCOMPARE(panels(), "time");
        QVERIFY(hasFocusIn("logs"));

        QVERIFY(m_shown->run("view.dock.logs"));
        QCOMPARE(inMiddle(), "cluster");
        QVERIFY(view("logs").isVisible());

        QVERIFY(choose("votes"));
        m_shown->dock("votes").toggleViewAction()->trigger();
        ShownWindow::settle();
        QCOMPARE(inMiddle(), "cluster");
        QVERIFY(m_shown->dock("votes").isAncestorOf(&view("votes")) && !m_shown->dock("votes").isHidden());
    }

    void eachWorkspaceKeepsItsView()
    {
        QVERIFY(choose("logs") && m_shown->run("view.workspace.analyze"));
        QCOMPARE(inMiddle(), "charts");
        QCOMPARE(panels(), "clients events inspector logs state time why");
        QVERIFY(m_shown->run("view.workspace.faults"));
        QCOMPARE(inMiddle(), "cluster");
        QVERIFY(m_shown->run("view.workspace.learn"));
        QCOMPARE(inMiddle(), "logs");
        QCOMPARE(panels(), "time");
    }

    void aLessonThatNamesAFormerPanelBeginsWithItsView()
    {
        QVERIFY(openLesson(QByteArray(lessonText).replace(R"("time")", R"("charts")")));
        QCOMPARE(inMiddle(), "charts");
        QVERIFY(m_shown->run("view.presenter") && choose("cluster"));
        QCOMPARE(inMiddle(), "cluster");
    }

    void theKeyboardFollowsTheView()
    {
        for (const auto& [key, name] : {std::pair(Qt::Key_5, "logs"),
                                        {Qt::Key_6, "votes"},
                                        {Qt::Key_7, "messages"},
                                        {Qt::Key_8, "charts"}}) {
            press(key, Qt::AltModifier);
            QCOMPARE(inMiddle(), name);
            QVERIFY2(hasFocusIn(name), name);
            QVERIFY(m_shown->run("view.searchEvents") && !hasFocusIn(name));
            press(Qt::Key_Escape);
            QVERIFY2(hasFocusIn(name), name);
            press(Qt::Key_F6);
            QVERIFY(!hasFocusIn(name));
            press(Qt::Key_F6, Qt::ShiftModifier);
            QVERIFY2(hasFocusIn(name), name);
            QSignalSpy triggered(&window().actions(), &ui::ActionRegistry::triggered);
            press(Qt::Key_Space);
            press(Qt::Key_Space);
            QCOMPARE(triggered.size(), 2);
        }
        QVERIFY(!m_shown->run("view.zoomIn"));
        press(Qt::Key_4, Qt::AltModifier);
        QVERIFY(hasFocusIn("cluster"));
    }

    void logsAndVotesGrowWithTheirRoom()
    {
        const auto tallestText = [this](const QString& name) {
            auto* area = qobject_cast<QAbstractScrollArea*>(&view(name));
            double tallest = 0;
            for (const auto& text : wholewindow::textsOf(area != nullptr ? *area->viewport() : view(name)))
                tallest = std::max(tallest, text.text == u"S1" ? text.ink.height() : 0);
            return tallest;
        };
        m_shown->resize({1920, 1080});
        for (const QString name : {"logs", "votes"}) {
            m_shown->dock(qPrintable(name)).raise();
            ShownWindow::settle();
            const double inPanel = tallestText(name);
            QVERIFY(inPanel > 0 && choose(name));
            QVERIFY2(tallestText(name) > 1.5 * inPanel, qPrintable(name));
            QVERIFY(choose("cluster"));
            QCOMPARE(tallestText(name), inPanel);
        }
    }

    void presenterModeShowsNothingElse()
    {
        const QString before = panels();
        QVERIFY(m_shown->run("view.presenter"));
        QVERIFY(!tabs().isVisible());
        press(Qt::Key_7, Qt::AltModifier);
        QCOMPARE(inMiddle(), "messages");
        QCOMPARE(panels(), "");
        press(Qt::Key_4, Qt::AltModifier);
        QCOMPARE(panels(), "logs time");
        press(Qt::Key_5, Qt::AltModifier);
        press(Qt::Key_Escape);
        QCOMPARE(inMiddle(), "logs");
        QVERIFY(tabs().isVisible() && hasFocusIn("logs"));
        QCOMPARE(panels(), "time");
        QVERIFY(choose("cluster"));
        QCOMPARE(panels(), before);
    }

    void aComparisonShowsItsPicturesUntilItEnds()
    {
        const QString before = panels();
        QVERIFY(choose("votes") && m_shown->run("time.fork"));
        QTRY_VERIFY(!m_shown->window.actions().reason("time.compare"));
        QVERIFY(m_shown->run("time.compare"));
        QCOMPARE(inMiddle(), "cluster");
        QVERIFY(!tabs().isVisible() && !choose("logs"));
        QVERIFY(m_shown->run("time.compare"));
        QCOMPARE(inMiddle(), "votes");
        QCOMPARE(panels(), "time");
        QVERIFY(choose("cluster"));
        QCOMPARE(panels(), before);
    }

    void seeAsCoversMessagesAndCharts()
    {
        const auto isCovered = [this] {
            const QWidget& messages = view("messages");
            return messages.isVisible() && !messages.isEnabled()
                && wholewindow::hasCoverAt(window(), messages.mapTo(&window(), messages.rect().center()));
        };
        QVERIFY(choose("messages") && !isCovered());
        window().session().seeAs(NodeId("S2"));
        ShownWindow::settle();
        QVERIFY(isCovered());
        QVERIFY(window().centralWidget()->isAncestorOf(window().focusWidget()));
        QVERIFY(choose("logs") && view("logs").isEnabled());
        QVERIFY(!wholewindow::hasCoverAt(window(), window().centralWidget()->geometry().center()));
        QVERIFY(choose("charts") && !view("charts").isEnabled());
        QVERIFY(choose("messages") && isCovered());
        press(Qt::Key_Escape);
        QVERIFY(view("messages").isEnabled() && hasFocusIn("messages"));
    }

    void aLessonChoosesUntilItEnds()
    {
        QVERIFY(choose("votes") && openLesson());
        QCOMPARE(inMiddle(), "cluster");
        QVERIFY(tabs().isVisible());
        teller().playToNext();
        QTRY_COMPARE(inMiddle(), "messages");
        QCOMPARE(teller().position().caption, 0); // It is still on the way.
        QVERIFY(goTo(2));
        QCOMPARE(inMiddle(), "messages");
        QCOMPARE(view("messages").width(), window().width());
        QVERIFY(choose("votes") && goTo(1));
        QCOMPARE(inMiddle(), "votes");
        QVERIFY(goTo(3) && window().findChild<QWidget*>("sheet")->isVisible());
        QVERIFY(goTo(4));
        QCOMPARE(inMiddle(), "logs");
        QVERIFY(choose("messages") && m_shown->run("scenario.end"));
        QCOMPARE(inMiddle(), "votes");
    }

    void theTourStartsOnTheCluster()
    {
        QVERIFY(choose("logs") && m_shown->run("help.tour"));
        QCOMPARE(inMiddle(), "cluster");
        QVERIFY(tabs().isVisible());
        QCOMPARE(wholewindow::problemsOf(window()), QStringList());
    }

    void aLessonKeepsItsViewsInFilesAndDrafts()
    {
        const auto stagesOf = [](const scenario::Scenario& lesson) {
            QStringList stages;
            const auto read = scenario::fromJson(toJson(lesson));
            for (const auto& moment :
                 scenario::run(*read, std::string(scenario::standard), {})->report.moments)
                stages << QString::fromStdString(moment.stage);
            return stages.join(u',');
        };
        const auto lesson = scenario::fromJson(lessonText);
        QVERIFY(lesson);
        const QString expected = ",messages,messages,messages,logs";
        QCOMPARE(stagesOf(*lesson), expected);
        QVERIFY(!scenario::fromJson(QByteArray(lessonText).replace("messages", "charts").toStdString()));

        app::LessonDraft draft;
        const auto lab = draft.open(*lesson, {});
        QVERIFY(lab);
        const trace::TraceStore& run = *(*lab)->trace();
        app::LessonDraft restored;
        QVERIFY(restored.restore(draft.state(run), run));
        restored.notes.erase(restored.notes.begin() + 1); // The step that named the view goes.
        QCOMPARE(stagesOf(restored.build((*lab)->options(), (*lab)->schedule(), run)),
                 ",messages,messages,logs");
    }

    void aSavedRunKeepsItsView()
    {
        const QString path = m_settings->folder.filePath("run.raftrun");
        QVERIFY(choose("messages"));
        {
            const Answers answers({[&path](QWidget& dialog) {
                dialog.findChild<QLineEdit*>()->setText(path);
                QMetaObject::invokeMethod(&dialog, "accept");
            }});
            QVERIFY(m_shown->run("file.saveAs"));
            QTRY_VERIFY_WITH_TIMEOUT(!window().document().isSaving(), 30'000);
        }
        QVERIFY(choose("logs") && open(path));
        QCOMPARE(inMiddle(), "messages");
        QVERIFY(open(testclass::sourcePath("tests/app/window/saving/version-1.raftrun")));
        QVERIFY(window().findChild<app::Stage*>()->chosen() == app::Stage::View::Cluster);
    }

    void aLinkKeepsItsView()
    {
        QVERIFY(m_shown->run("cluster.copyLink"));
        const QString plain = QGuiApplication::clipboard()->text();
        QVERIFY(choose("votes") && m_shown->run("cluster.copyLink"));
        QCOMPARE(QGuiApplication::clipboard()->text(), plain + "&stage=votes");
        for (const auto& [ending, name] : {std::pair("&stage=messages\n", "messages"),
                                           {"", "cluster"},
                                           {"&stage=logs", "logs"},
                                           {"&stage=unknown", "cluster"}}) {
            QVERIFY(open(plain + ending));
            QCOMPARE(inMiddle(), name);
        }
    }

    void exportProposesTheViewOnTheStage()
    {
        for (const QString name : {"messages", "logs", "votes", "charts", "cluster"}) {
            QString proposed;
            const Answers answers({[&proposed](QWidget& dialog) {
                proposed = dynamic_cast<ui::exports::PictureDialog&>(dialog).motif().id;
                dialog.close();
            }});
            QVERIFY(choose(name) && m_shown->run("cluster.exportPicture"));
            QCOMPARE(proposed, name);
        }
    }
};

RAFTARIUM_TEST(StageTest, QApplication)

} // namespace tst_stage

#include "tst_stage.moc"
