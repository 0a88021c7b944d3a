// SPDX-License-Identifier: MIT
// What the window shows of a run with a stream of writes and several faults.
#include <QtTest>

#include "tests/app/window/layout/shownwindow.h"
#include "tests/support/testclass.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartpane.h"
#include "ui/charts/chartsview.h"
#include "ui/clients/clientspanel.h"
#include "ui/events/eventlist.h"
#include "ui/events/headline.h"
#include "ui/events/phasebar.h"
#include "ui/faults/blamepane.h"
#include "ui/faults/costspanel.h"
#include "ui/faults/coststable.h"
#include "ui/theme/amountbox.h"
#include "ui/timeline/timelineview.h"
#include "ui/why/whyview.h"

#include <QHeaderView>
#include <QPushButton>
#include <QToolTip>
#include <QTreeView>

namespace tst_faultcosts {

using namespace raft;
using namespace std::chrono_literals;
namespace command = cluster::command;

class FaultCostsTest : public QObject {
    Q_OBJECT

    template <class View>
    View& view()
    {
        return *m_shown->window.findChild<View*>();
    }
    ui::Session& session() { return m_shown->window.session(); }
    QString sentence()
    {
        Q_EMIT session().refreshed();
        return view<ui::Headline>().sentence();
    }
    QStringList rows(const std::function<void(ui::events::Filter&)>& change = [](ui::events::Filter&) { })
    {
        auto& list = view<ui::EventList>();
        ui::events::Filter filter = ui::events::Filter::standard();
        change(filter);
        list.setFilter(filter);
        QStringList all;
        const bool isDone = QTest::qWaitFor([&] { return !list.index().isSearching(); }, 30'000);
        for (std::size_t row = 0; isDone && row < list.rows(); ++row)
            all << list.rowText(row);
        return all;
    }

    std::unique_ptr<OwnSettings> m_settings;
    std::unique_ptr<ShownWindow> m_shown;

private Q_SLOTS:
    // A stall of 3.5 s, and later a crash of the leader with split votes until the timeouts are random again.
    void initTestCase()
    {
        m_settings = std::make_unique<OwnSettings>();
        m_shown = std::make_unique<ShownWindow>(QSize(1366, 768));
        cluster::LabOptions options;
        options.nodes = 4;
        options.jitter = {};
        options.rules.set(Rule::RandomTimeouts, false);
        options.schedule = {{1ms, command::TimeOutNode{NodeId("S1")}, {}},
                            {500ms, command::AppendStream{NodeId("leader"), "stream", 20}, {}},
                            {1s, command::Inflict{trace::fault::StallDisk{NodeId("all")}}, {}},
                            {4500ms, command::HealAll{}, {}},
                            {6s, command::KillLeader{}, {}},
                            {7s, command::SetRule{Rule::RandomTimeouts, true}, {}}};
        QVERIFY(m_shown->run("view.workspace.analyze") && m_shown->startLab(options, 9s));
        QCOMPARE(session().index().timeline().outages().size(), 2U);
    }

    void cleanupTestCase() { m_shown.reset(); }

    void cleanup()
    {
        session().select({});
        session().timeMarks().choose({});
        session().follow();
        view<ui::TimelineView>().showWholeRun();
    }

    void theSentenceSumsUpTheOutageAndNeverTellsTheStream()
    {
        QVERIFY2(sentence().contains(QRegularExpression(R"(^No commits for .* after the crash of S.\.)")),
                 qPrintable(sentence()));
        QVERIFY2(view<ui::PhaseBar>().accessibleDescription().contains(
                     QRegularExpression("timed out; .* split vote.* won term .* to commit")),
                 qPrintable(view<ui::PhaseBar>().accessibleDescription()));
        for (Time at = 600ms; at < 9s; at += 130ms) {
            session().seek(at);
            QVERIFY2(!sentence().contains("“stream”") && !sentence().contains("set k"),
                     qPrintable(sentence()));
        }
    }

    void oneActionFindsTheLongestOutageAndOneReplaysIt()
    {
        view<ui::TimelineView>().setRange({7s, 8s});
        QVERIFY(m_shown->run("time.longestOutage"));
        QVERIFY(view<ui::TimelineView>().range().from < 1s);
        QVERIFY(session().playhead() > 1s && session().playhead() < 4500ms && !session().isRunning());
        QVERIFY2(sentence().contains(
                     QRegularExpression("^No commits for 3.5\\d* s after the disk stall on S1–S4")),
                 qPrintable(sentence()));
        QVERIFY(m_shown->run("time.replayOutage"));
        QVERIFY(session().isRunning() && session().rate() < 0.2 && session().playhead() < 2s);
        session().setRate(1'000);
        QTRY_VERIFY(!session().isRunning());
        QCOMPARE(session().playhead(), session().index().timeline().outages().front().until);
        QCOMPARE(session().rate(), 1.0);
    }

    void theBarGrowsWhileTheOutageLasts()
    {
        for (const Time at : {2s, 3s, 4s}) {
            session().seek(at);
            QVERIFY2(sentence().contains("so far after the disk stall"), qPrintable(sentence()));
            QCOMPARE(view<ui::PhaseBar>().parts().back().until, at);
            QVERIFY(view<ui::PhaseBar>().isVisible()
                    && !view<ui::Headline>().findChild<QPushButton*>()->isVisible());
        }
    }

    void aClickOnAPhaseGoesThereAndTheBarStays()
    {
        (void)sentence();
        auto& bar = view<ui::PhaseBar>();
        const std::vector<ui::why::PhaseWords> parts = bar.parts();
        QVERIFY(parts.size() > 3);
        for (const std::size_t part : {2U, 0U}) {
            view<ui::TimelineView>().setRange({1s, 2s});
            QTest::mouseClick(&bar, Qt::LeftButton, {}, bar.areaOf(part).center().toPoint());
            QCOMPARE(session().playhead(), parts[part].from);
            QVERIFY(sentence().startsWith("No commits for") && bar.parts() == parts);
        }
        QTest::keyClick(&bar, Qt::Key_Right);
        QCOMPARE(session().playhead(), parts[1].from);
    }

    void theTimelineFollowsAJump()
    {
        auto& timeline = view<ui::TimelineView>();
        timeline.setRange({8s, 9s});
        session().seek(2s);
        (void)sentence();
        QVERIFY(timeline.range().from < 2s && timeline.range().to > 2s && timeline.range().length() == 1s);
    }

    void aRowOfCostsTellsWhereItsTimeWent()
    {
        QVERIFY(m_shown->run("view.workspace.faults"));
        const auto back = qScopeGuard([this] { m_shown->run("view.workspace.analyze"); });
        auto& costs = view<ui::CostsTable>();
        QTRY_VERIFY(costs.isVisible());
        const auto names = [&] {
            (void)sentence();
            QStringList all;
            for (int row = 0; row < costs.rowCount(); ++row)
                all << costs.item(row, 0)->text();
            return all.join(u'|');
        };
        QCOMPARE(
            names(),
            "No fault|make the election timer of S1 expire|the disk of every node is stalled|No fault|S1 is "
            "down|S1 is down; turn on the rule “Randomized timeouts”|Whole run");

        QTest::mouseClick(costs.viewport(), Qt::LeftButton, {},
                          costs.visualItemRect(costs.item(2, 1)).center());
        QVERIFY(session().timeMarks().stretch() == ui::TimeMarks::Stretch(1s, 4500ms));
        QVERIFY2(sentence().startsWith("From 1.000 s to 4.500 s (the disk of every node is stalled): 3.5"),
                 qPrintable(sentence()));
        QCOMPARE(view<ui::PhaseBar>().parts().front().length, 3500ms);
        QCOMPARE(view<ui::Headline>().toldOutage(), &session().index().timeline().outages().front());
        QVERIFY(view<ui::Headline>().findChild<QPushButton*>()->isVisible() && costs.rowCount() == 7);

        QTest::keyClick(&costs, Qt::Key_Escape);
        QVERIFY(!session().timeMarks().stretch());
        session().seek(3s);
        QCOMPARE(names(),
                 "No fault|make the election timer of S1 expire|the disk of every node is stalled|Whole run");
        QCOMPARE(costs.item(3, ui::why::CostLine::Outage)->text(), "2 s");
    }

    void theLabBlamesAChosenRowAndWhyAnswersAboutIt()
    {
        QVERIFY(m_shown->run("view.workspace.faults"));
        const auto back = qScopeGuard([this] { m_shown->run("view.workspace.analyze"); });
        auto& costs = view<ui::CostsTable>();
        auto& blame = view<ui::BlamePane>();
        QTRY_VERIFY(costs.isVisible() && costs.rowCount() == 7 && !blame.isVisible());
        costs.selectRow(2);
        QTRY_VERIFY_WITH_TIMEOUT(blame.isVisible() && blame.isSettled(), 60'000);
        QCOMPARE(blame.lines().at(0).words,
                 "The cause of the time without commits is the disk stall on S1–S4.");
        QVERIFY(blame.lines().at(1).share == 1 && blame.lines().at(2).share == 0);

        view<ui::CostsPanel>().setWithheld(true);
        QVERIFY(!blame.isVisible());
        view<ui::CostsPanel>().setWithheld(false);

        QVERIFY(m_shown->run("view.why"));
        auto& why = view<ui::WhyView>();
        QTRY_VERIFY_WITH_TIMEOUT(why.isSettled(), 60'000);
        const QString answer = why.answer().toText();
        QVERIFY2(answer.contains("from 1.000 s to 4.500 s")
                     && answer.contains("the cause of the time without commits"),
                 qPrintable(answer));
    }

    void aDeadlineMakesSlowAnswersLate()
    {
        ui::CostsPanel panel(session(), m_shown->looks.themes);
        panel.show();
        const auto restore = qScopeGuard([this] { session().setDeadline({}); });
        const auto failedOrLate = [&panel] {
            return panel.findChild<ui::CostsTable*>()->item(2, ui::why::CostLine::Failed)->text().toInt();
        };
        auto& deadline = dynamic_cast<ui::AmountBox&>(*panel.findChild<QDoubleSpinBox*>());
        QCOMPARE(deadline.time(), 3s);
        // Of the 3.5 s of the stall, the first 0.5 s have the requests that time out.
        QVERIFY(std::abs(failedOrLate() - 10) <= 1);
        deadline.setTime(1s);
        QCOMPARE(session().deadline(), 1s);
        QVERIFY(std::abs(failedOrLate() - 50) <= 1);
    }

    void aChosenRowIsToldUntilTheNextStep()
    {
        ui::CostsTable costs(session(), m_shown->looks.themes);
        costs.show();
        session().seek(5s);
        session().stepForward();
        QTRY_VERIFY(session().isStepping() && !sentence().isEmpty() && costs.rowCount() == 5);
        costs.selectRow(2);
        QVERIFY2(sentence().contains("(the disk of every node is stalled):"), qPrintable(sentence()));
        session().stepForward();
        QTRY_VERIFY(!sentence().startsWith("From 1.000 s") && !session().timeMarks().row());
    }

    void toolTipsHaveNoMarkup()
    {
        ui::CostsTable costs(session(), m_shown->looks.themes);
        costs.show();
        costs.selectRow(2);
        (void)sentence();
        auto& bar = view<ui::PhaseBar>();
        QHelpEvent help(QEvent::ToolTip, {2, 2}, bar.mapToGlobal(QPoint(2, 2)));
        QApplication::sendEvent(&bar, &help);
        QCOMPARE(QToolTip::text(), QString(bar.parts().front().withLength()) + "\nClick to go there.");
        QToolTip::hideText();
    }

    void aNarrowTableShowsEveryFigureAndGivesTheNamesItsWholeWidth()
    {
        ui::CostsTable costs(session(), m_shown->looks.themes);
        costs.resize(700, 600);
        costs.show();
        const int oneLine = costs.rowHeight(2);
        costs.resize(400, 600);
        QTRY_VERIFY(costs.rowHeight(2) > oneLine);
        QVERIFY(costs.rowHeight(2) < 2 * oneLine);
        QCOMPARE(costs.horizontalHeader()->length(), costs.viewport()->width());
    }

    void wasThatLuckStandsOnlyBesideAnOutage()
    {
        const auto* button = view<ui::Headline>().findChild<QPushButton*>();
        QVERIFY(sentence().startsWith("No commits") && button->isVisible());
        session().select(ui::EventRef{session().index().timeline().leadership().reigns().front().elected});
        QVERIFY(!sentence().startsWith("No commits") && !button->isVisible());
    }

    void anElectionIsOneRowThatOpens()
    {
        QVERIFY(rows().filter(QRegularExpression("set k|votes for|starts an election")).isEmpty());
        QCOMPARE(rows().filter("wins the election").size(), 2);
        QVERIFY(rows([](auto& filter) { filter.streams = true; }).filter("set k").size() > 100);
        QVERIFY(!rows([](auto& filter) { filter.text = "split"; }).filter("wins the election").isEmpty());
        const qsizetype row = rows().indexOf(QRegularExpression(".*wins the election.*"));
        session().select(ui::EventRef{view<ui::EventList>().eventOfRow(static_cast<std::size_t>(row))});
        QVERIFY2(rows().at(row).contains(QRegularExpression(R"(Term 2, split vote: (S.) for \1)")),
                 qPrintable(rows().at(row)));
    }

    void eventsListsAllOutagesWhereverThePlayheadIs()
    {
        session().seek(100ms);
        const QStringList listed = rows([](auto& filter) { filter.outagesOnly = true; });
        QCOMPARE(listed.size(), 2);
        QCOMPARE(listed.filter("No commits for"), listed);
        QCOMPARE(view<ui::TimelineView>().layoutNow().outages.size(), 2U);
    }

    void theChartsStandOnTheTimelinesAxis()
    {
        auto& charts = view<ui::ChartsView>();
        auto& timeline = view<ui::TimelineView>();
        for (const ui::timeline::Range range : {ui::timeline::Range{2s, 7s}, {0s, 10s}}) {
            timeline.setRange(range);
            for (const auto chart : charts.shown()) {
                const ui::ChartCanvas& canvas = *charts.pane(chart)->canvas();
                QTRY_COMPARE(canvas.window().from, range.from);
                const QPointF below =
                    timeline.mapToGlobal(QPointF(xOf(6s, timeline.range(), timeline.layoutNow().frame), 0));
                QVERIFY(std::abs(canvas.mapToGlobal(QPointF(canvas.xOf(6s), 0)).x() - below.x()) < 1);
            }
        }
    }

    void eachRequestIsAPointOverTheFaults()
    {
        const ui::ChartCanvas& canvas = *view<ui::ChartsView>().pane(ui::ChartsView::Requests)->canvas();
        QCOMPARE(canvas.faults().size(), 4U);
        QCOMPARE(canvas.faults().at(1).name, "the disk of every node is stalled");
        QVERIFY(session().index().statistics().unknown > 0);
        for (const raft::index::ReplyMark& reply : session().index().timeline().replies()) {
            const QPointF place = canvas.placeOf(
                {ui::charts::seconds(reply.at - reply.took), ui::charts::seconds(reply.took) * 1e3});
            QVERIFY(canvas.plot().contains(place));
            QVERIFY(std::ranges::any_of(
                canvas.dots().at(static_cast<std::size_t>(reply.outcome)).points,
                [&](QPointF dot) { return QLineF(canvas.placeOf(dot), place).length() < 4; }));
        }
    }

    void clientsShowsTheStream()
    {
        QVERIFY(m_shown->run("view.dock.clients"));
        Q_EMIT session().refreshed();
        QVERIFY(view<ui::ClientsPanel>().findChild<QTreeView*>()->model()->rowCount() > 0);
    }
};

RAFTARIUM_TEST(FaultCostsTest, QApplication)

} // namespace tst_faultcosts

#include "tst_faultcosts.moc"
