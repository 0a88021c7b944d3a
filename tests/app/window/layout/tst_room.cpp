// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/bars/runstatus.h"
#include "app/window/bars/topbar.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/stage.h"
#include "raftcore/consensus/snapshot.h"
#include "raftcore/trace/file.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/actions/actionbutton.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartpane.h"
#include "ui/charts/chartsview.h"
#include "ui/clients/clientspanel.h"
#include "ui/clients/historyview.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/eventlist.h"
#include "ui/faults/activefaults.h"
#include "ui/faults/faultform.h"
#include "ui/faults/linkmatrix.h"
#include "ui/inspector/inspectorview.h"
#include "ui/logs/logsview.h"
#include "ui/packets/breakpointeditor.h"
#include "ui/packets/packetspanel.h"
#include "ui/spacetime/diagramlegend.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/timeline/timelineview.h"
#include "ui/why/whyview.h"

#include <QPushButton>
#include <QScrollBar>
#include <QTreeView>

namespace tst_room {

using namespace std::chrono_literals;
using raft::NodeId;
namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;

namespace {

struct Amount {
    const char* what;
    int shown;
    int needed;
};
using Amounts = std::vector<Amount>;

bool isWhole(const QWidget& widget)
{
    for (const QWidget* above = widget.parentWidget(); above != nullptr; above = above->parentWidget()) {
        if (!above->rect().contains(QRect(widget.mapTo(above, QPoint()), widget.size())))
            return false;
    }
    return widget.isVisible();
}

int wholeOnes(const auto& widgets)
{
    return static_cast<int>(
        std::ranges::count_if(widgets, [](const QWidget* widget) { return isWhole(*widget); }));
}

template <class View>
int wholeItems(const View& view, const std::function<bool(int)>& counts = [](int) { return true; })
{
    const QRect seen = view.viewport()->visibleRegion().boundingRect();
    int whole = 0;
    for (int item = 0; item < view.itemCount(); ++item)
        whole += counts(item) && seen.contains(view.itemRect(item)) ? 1 : 0;
    return whole;
}

// The leader is cut off with one follower while a write waits there. Then the other side loses its majority too.
raft::cluster::LabOptions troubledRun()
{
    raft::cluster::LabOptions options;
    options.seed = 7;
    options.rules = raft::rulesOf(raft::RuleSet::Basic);
    const auto plan = [&](raft::Time at, const raft::cluster::Command& given) {
        options.schedule.push_back({at, given, {}, false});
    };
    for (int i = 1; i <= 4; ++i)
        plan(i * 200ms,
             command::AppendCommand{
                 {}, i % 2 == 0 ? "you" : "client1", {"set x " + std::to_string(i)}, {}, {}});
    plan(900ms, command::ReadState{{}, "client2", "get x"});
    plan(1s,
         command::Inflict{fault::Partition{
             {}, {{NodeId("S2"), NodeId("S3")}, {NodeId("S1"), NodeId("S4"), NodeId("S5")}}}});
    plan(1s, command::KillNode{NodeId("S5")});
    plan(1s, command::Inflict{fault::Loss{{}, {}, 100'000}});
    plan(1s, command::Inflict{fault::Delay{{NodeId("S1")}, {}, 30ms, 5ms, {}}});
    plan(1s, command::Inflict{fault::StallDisk{NodeId("S2")}});
    plan(1s, command::CutLink{NodeId("S4"), NodeId("S1")});
    plan(1100ms, command::AppendCommand{NodeId("S3"), "you", {"set x 5"}, {}, {}});
    return options;
}

} // namespace

// What each task needs must be visible at once in the default layouts, and a larger window must never show less.
// The screenshots are in build/pictures.
class RoomTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings;
    std::unique_ptr<ShownWindow> m_shown;

    template <class View>
    View& view() const
    {
        return *m_shown->window.findChild<View*>();
    }

    [[nodiscard]] Amounts withPicture(Amounts amounts) const
    {
        const QWidget* picture = &view<app::Stage>().middle();
        amounts.push_back({"the picture's width", picture->width(), 400});
        amounts.push_back({"the picture's height", picture->height(), 220});
        return amounts;
    }

    void check(const QString& task, const std::function<Amounts()>& measure)
    {
        QFETCH_GLOBAL(const QString, language);
        const QString folder = testclass::buildPath("pictures");
        QVERIFY(QDir().mkpath(folder));
        Amounts smaller;
        QStringList lacks;
        for (const QSize size : {QSize(1366, 768), QSize(1440, 900), QSize(1920, 1080)}) {
            m_shown->resize(size);
            const QString name = QStringLiteral("%1-%2-%3").arg(task, language).arg(size.width());
            QVERIFY(
                m_shown->window.grab().save(QStringLiteral("%1/room-%2.png").arg(folder, name), nullptr, 90));
            QCOMPARE(m_shown->window.size(), size);
            const Amounts amounts = withPicture(measure());
            for (std::size_t i = 0; i < amounts.size(); ++i) {
                const int needed = std::max(amounts[i].needed, smaller.empty() ? 0 : smaller[i].shown);
                if (amounts[i].shown < needed)
                    lacks << QStringLiteral("%1: %2 is %3, not %4")
                                 .arg(name, QLatin1String(amounts[i].what))
                                 .arg(amounts[i].shown)
                                 .arg(needed);
            }
            smaller = amounts;
        }
        QVERIFY2(lacks.isEmpty(), qPrintable(lacks.join(u'\n')));
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("language");
        for (const QString language : {"en", "de", "zh_CN"}) {
            if (language == "de" || testclass::triesEverySeed()) // German is the longest.
                QTest::newRow(qPrintable(language)) << language;
        }
    }
    void init()
    {
        QFETCH_GLOBAL(const QString, language);
        m_settings.emplace();
        m_shown = std::make_unique<ShownWindow>(QSize(1366, 768), language);
    }
    void cleanup() { m_shown.reset(); }

    void askWhy()
    {
        QVERIFY(m_shown->startLab(troubledRun(), 3s));
        const auto& why = view<ui::WhyView>();
        for (const QString workspace : {"learn", "faults", "analyze"}) {
            QVERIFY(m_shown->run("view.workspace." + workspace) && m_shown->run("view.why"));
            QTRY_VERIFY_WITH_TIMEOUT(why.isSettled() && why.answer().reasons.size() == 4, 60'000);
            check("why-" + workspace, [&] { return Amounts{{"the reasons", why.fullyVisibleSteps(), 4}}; });
        }
    }

    void injectFaults()
    {
        QVERIFY(m_shown->run("view.workspace.faults") && m_shown->startLab(troubledRun(), 3s));
        QVERIFY(m_shown->run("view.dock.events"));
        const int faults = static_cast<int>(m_shown->window.session().state().faults.size());
        QCOMPARE(faults, 6);
        check("faults", [&] {
            return Amounts{
                {"the matrix", isWhole(view<ui::LinkMatrix>()) ? 1 : 0, 1},
                {"Inject a fault", wholeOnes(m_shown->dock("faults").findChildren<QPushButton*>("unfold")),
                 1},
                {"the faults", wholeOnes(view<ui::ActiveFaults>().findChildren<QPushButton*>()), faults},
                {"the events", wholeItems(view<ui::EventList>()), 5}};
        });
    }

    void fillInTheFirstFault()
    {
        QVERIFY(m_shown->run("view.workspace.faults") && m_shown->startLab({}, 1s));
        const auto& form = view<ui::FaultForm>();
        QVERIFY(!form.isVisible());
        auto* unfold = m_shown->dock("faults").findChild<QPushButton*>("unfold");
        unfold->setFocus(Qt::TabFocusReason);
        QTRY_VERIFY(unfold->hasFocus());
        QTest::keyClick(unfold, Qt::Key_Space);
        check("form", [&] {
            return Amounts{{"Inject", wholeOnes(form.findChildren<QPushButton*>()), 1},
                           {"the fault's kind and ends", wholeOnes(form.findChildren<QComboBox*>()), 3}};
        });
    }

    void compareCostsBesideAnyControls()
    {
        QVERIFY(m_shown->run("view.workspace.faults") && m_shown->startLab(troubledRun(), 3s));
        const QWidget& costs = *m_shown->dock("costs").widget();
        for (const char* controls : {"faults", "rules"}) {
            m_shown->dock(controls).raise();
            check(QStringLiteral("costs-") + QLatin1String(controls), [&] {
                return Amounts{{"the width of Costs", isWhole(costs) ? costs.width() : 0, 620},
                               {"its height, up to 220", std::min(costs.height(), 220), 220},
                               {"the stage's width", m_shown->window.centralWidget()->width(), 730}};
            });
        }
    }

    void readAClientsRequests()
    {
        QVERIFY(m_shown->startLab(troubledRun(), 3s));
        const QTreeView& list = *view<ui::ClientsPanel>().findChild<QTreeView*>();
        for (const QString workspace : {"faults", "analyze"}) {
            QVERIFY(m_shown->run("view.workspace." + workspace));
            m_shown->dock("clients").raise();
            check("clients-" + workspace, [&] {
                const QRect seen = list.viewport()->visibleRegion().boundingRect();
                const QRect row = list.visualRect(list.model()->index(0, 0));
                return Amounts{{"the first request", !row.isEmpty() && seen.contains(row) ? 1 : 0, 1}};
            });
        }
    }

    void analyzeOpensWithWholePanels()
    {
        QVERIFY(m_shown->run("view.workspace.analyze") && m_shown->startLab(troubledRun(), 3s));
        QVERIFY(m_shown->run("view.stage.messages") && m_shown->run("view.dock.clients"));
        view<ui::SpaceTimePanel>().setScale(ui::SpaceTimePanel::Scale::Time);
        QVERIFY(view<ui::DiagramLegend>().isHidden());
        m_shown->window.centralWidget()->findChild<QAbstractButton*>("key")->click();
        for (const QSize size : {QSize(1024, 700), QSize(1440, 900)}) {
            m_shown->resize(size);
            QVERIFY(isWhole(view<ui::ClientsPanel>()));
            const auto& legend = view<ui::DiagramLegend>();
            QVERIFY(isWhole(legend) && legend.height() >= legend.sizeHint().height());
        }
    }

    void noPanelClipsItsText()
    {
        QVERIFY(m_shown->startLab(troubledRun(), 3s));
        QStringList clipped;
        for (const QSize size : {QSize(1024, 700), QSize(1366, 768)}) {
            m_shown->resize(size);
            for (const QString workspace : {"learn", "faults", "analyze"}) {
                QVERIFY(m_shown->run("view.workspace." + workspace));
                for (QDockWidget* dock : m_shown->window.findChildren<QDockWidget*>()) {
                    if (dock->isHidden())
                        continue;
                    dock->raise();
                    ShownWindow::settle();
                    for (const QString& text : wholewindow::problemsOf(m_shown->window))
                        clipped << QStringLiteral("%1 at %2: %3").arg(workspace).arg(size.width()).arg(text);
                }
            }
        }
        clipped.removeDuplicates();
        QVERIFY2(clipped.isEmpty(), qPrintable(clipped.join(u'\n')));
    }

    void deliverPacketsAfterABreakpoint()
    {
        raft::cluster::LabOptions options;
        options.seed = 7;
        options.schedule = {{1s, ui::manualMode(true), {}, false}};
        QVERIFY(m_shown->startLab(options, 1200ms));
        const ui::Session& session = m_shown->window.session();
        QVERIFY(session.state().inFlight.size() >= 8);
        const auto& panel = view<ui::PacketsPanel>();
        const QTreeView& list = *panel.findChild<QTreeView*>(QString(), Qt::FindDirectChildrenOnly);
        QVERIFY(m_shown->run("view.dock.packets") && m_shown->run("breakpoints.add"));
        raft::cluster::Breakpoint breakpoint;
        breakpoint.when = raft::cluster::Breakpoint::When::StepDown;
        Q_EMIT panel.findChild<ui::BreakpointEditor*>()->wanted(breakpoint);
        QVERIFY(m_shown->run("run.togglePlay"));
        QTRY_VERIFY_WITH_TIMEOUT(
            session.isClusterPaused() && std::holds_alternative<ui::EventRef>(session.selected()), 30'000);
        QList<QPushButton*> buttons = panel.findChildren<QPushButton*>();
        buttons.removeIf([](const QPushButton* button) {
            return button->text() != ui::PacketsPanel::tr("Deliver now")
                && button->text() != ui::PacketsPanel::tr("Drop");
        });
        for (const QString workspace : {"learn", "faults", "analyze"}) {
            QVERIFY(m_shown->run("view.workspace." + workspace));
            QVERIFY(panel.isVisible() || m_shown->run("view.dock.packets"));
            check("packets-" + workspace, [&] {
                const int seen = list.viewport()->visibleRegion().boundingRect().height();
                return Amounts{
                    {"the rows for packets", seen / list.visualRect(list.model()->index(0, 0)).height(), 8},
                    {"Deliver and Drop", wholeOnes(buttons), 2}};
            });
        }
    }

    void studyARun()
    {
        QVERIFY(m_shown->run("view.workspace.analyze") && m_shown->startLab(troubledRun(), 3s));
        auto& charts = view<ui::ChartsView>();
        auto& diagram = view<ui::SpaceTimeView>();
        const auto& history = view<ui::HistoryView>();
        QVERIFY(m_shown->run("view.dock.clients"));
        QCOMPARE(history.lanes().size(), 3U);
        check("study", [&] {
            Amounts amounts{
                {"the history", isWhole(history) && history.verticalScrollBar()->maximum() == 0 ? 1 : 0, 1}};
            for (const auto chart : charts.shown()) {
                const ui::ChartCanvas& canvas = *charts.pane(chart)->canvas();
                amounts.push_back({"a chart's height",
                                   isWhole(canvas) ? static_cast<int>(canvas.plot().height()) : 0,
                                   chart == ui::ChartsView::Requests      ? 180
                                       : chart == ui::ChartsView::Entries ? 60
                                                                          : 15});
            }
            return amounts;
        });
        QVERIFY(m_shown->run("view.stage.messages"));
        view<ui::SpaceTimePanel>().setScale(ui::SpaceTimePanel::Scale::Time);
        check("study-messages", [&] {
            return Amounts{{"the diagram's width", diagram.width(), 780},
                           {"a lane's height", static_cast<int>(diagram.diagram().frame.pitch), 44}};
        });
    }

    void compareTwoRuns()
    {
        QVERIFY(m_shown->run("view.workspace.faults") && m_shown->startLab(troubledRun(), 3s)
                && m_shown->run("time.fork"));
        QTRY_COMPARE(m_shown->window.keeper().branches().size(), 2U);
        QVERIFY(m_shown->run("faults.healAll") && m_shown->run("time.compare"));
        m_shown->window.keeper().lab()->runTo(4s);
        QTRY_COMPARE(view<app::Comparison>().otherSession().playhead() > 3900ms, true);
        check("compare", [&] {
            const QWidget& window = m_shown->window;
            Amounts amounts{{"the statuses", wholeOnes(window.findChildren<app::RunStatus*>()), 2},
                            {"the timelines", wholeOnes(window.findChildren<ui::TimelineView*>()), 2}};
            for (const QWidget* picture : window.findChildren<ui::ClusterView*>())
                amounts.push_back(
                    {"a picture's share of the window",
                     picture->width() * picture->height() * 100 / (window.width() * window.height()), 20});
            return amounts;
        });
    }

    void readAFailedLabTest()
    {
        // The recording's lab had a planted mistake, so the recording is given the checksum of the lab without it.
        const QString tests = testclass::sourcePath("tests/app/addons/outside/");
        QFile source(tests + "golab/lab/src/timed/raft.go");
        QVERIFY(source.copy(m_settings->folder.filePath("raft.go")) && source.open(QIODevice::ReadOnly));
        const std::string checksum =
            "raft.go=" + QString::number(raft::crc32(source.readAll().toStdString()), 16).toStdString();
        const auto loaded = raft::trace::loadFile(
            tests.toStdString() + "diagnosis/recordings/accepted-stale-term.probed-place.raftlog.gz");
        QVERIFY(loaded);
        raft::trace::TraceStore store(loaded->store->header());
        loaded->store->forEach(1, loaded->store->size(), [&](raft::trace::Event event) {
            if (auto* seen = std::get_if<raft::trace::Witnessed>(&event.body);
                seen != nullptr && seen->detail.starts_with("raft.go="))
                seen->detail = checksum;
            return store.append(event) > 0;
        });
        const QString path = m_settings->folder.filePath("failed.raftlog");
        QVERIFY(raft::trace::saveFile(path.toStdString(), store));

        m_shown->window.open({path});
        auto& why = view<ui::WhyView>();
        const auto& inspector = view<ui::InspectorView>();
        QTRY_VERIFY_WITH_TIMEOUT(why.isVisible() && why.toPlainText().contains(u"raft.go:"), 30'000);
        QTRY_VERIFY(inspector.isVisible());
        const QRegularExpression lineOfCode(QStringLiteral(R"(^\D*\d+  )"));
        check("diagnosis", [&] {
            return Amounts{
                {"the steps", why.fullyVisibleSteps(), static_cast<int>(why.answer().reasons.size())},
                {"the lines of source",
                 wholeItems(inspector,
                            [&](int item) { return inspector.itemName(item).contains(lineOfCode); }),
                 20}};
        });
    }

    void theMainButtonsKeepTheirWordsInASmallWindow()
    {
        m_shown->resize({1024, 700});
        QVERIFY(m_shown->startLab(troubledRun(), 3s));
        m_shown->window.session().seek(2s); // The badge of a rewound run is the widest.
        for (const QString workspace : {"learn", "faults", "analyze"}) {
            QVERIFY(m_shown->run("view.workspace." + workspace));
            QFETCH_GLOBAL(const QString, language);
            QVERIFY(m_shown->window.grab().save(
                testclass::buildPath("pictures/room-%1-%2-1024.png").arg(workspace, language), nullptr, 90));
            QCOMPARE(m_shown->window.size(), QSize(1024, 700));
        }
        const auto buttons = view<app::TopBar>().findChildren<ui::ActionButton*>();
        QCOMPARE(wholeOnes(buttons), 4);
        for (const ui::ActionButton* button : buttons)
            QVERIFY2(!button->text().isEmpty() && button->width() >= button->sizeHint().width(),
                     qPrintable(button->accessibleName()));
    }
};

RAFTARIUM_TEST(RoomTest, QApplication)

} // namespace tst_room

#include "tst_room.moc"
