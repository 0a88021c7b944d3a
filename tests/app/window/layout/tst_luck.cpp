// SPDX-License-Identifier: MIT
// "Was that luck?" and "How much can it take?" in the whole window: ask, watch, come back, vary and apply.
#include <QtTest>

#include "app/window/experiments/experimentsdialog.h"
#include "app/window/experiments/oddspane.h"
#include "app/window/experiments/sweepchart.h"
#include "app/window/experiments/sweeppane.h"
#include "tests/app/window/clippedtext.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/support/testclass.h"
#include "ui/charts/histogramview.h"
#include "ui/events/headline.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTableWidget>

namespace tst_luck {

using namespace raft;
using namespace std::chrono_literals;
namespace command = cluster::command;

class LuckTest : public QObject {
    Q_OBJECT

    static constexpr int patienceMs = 60'000;

    template <class View>
    View& view()
    {
        return *m_shown->window.findChild<View*>();
    }
    ui::Session& session() { return m_shown->window.session(); }
    app::ExperimentsDialog& dialog() { return view<app::ExperimentsDialog>(); }
    QPushButton& offer()
    {
        Q_EMIT session().refreshed();
        return *view<ui::Headline>().findChild<QPushButton*>();
    }
    bool finishes()
    {
        return QTest::qWaitFor([this] { return !dialog().isRunning(); }, patienceMs);
    }
    bool says(const QString& words)
    {
        return std::ranges::any_of(dialog().findChildren<QLabel*>(), [&](const QLabel* label) {
            return label->isVisible() && label->text().contains(words);
        });
    }

    bool ask(const cluster::Command& incident = command::KillLeader{}, const QString& language = "en")
    {
        m_shown = std::make_unique<ShownWindow>(QSize(1024, 700), language);
        cluster::LabOptions options;
        options.schedule = {{1s, incident, {}}};
        if (!m_shown->startLab(options, 3s) || !offer().isVisible())
            return false;
        QTest::mouseClick(&offer(), Qt::LeftButton);
        dialog().findChild<QSpinBox*>()->setValue(60); // It is still reading the run.
        return finishes();
    }
    bool varyTimeout()
    {
        QTest::keyClick(view<app::OddsForm>().findChild<QComboBox*>(), Qt::Key_Down);
        return finishes() && dialog().odds().groups().size() > 1;
    }
    bool watchBar(int item)
    {
        auto& histogram = view<ui::HistogramView>();
        QTest::mouseClick(&histogram, Qt::LeftButton, {}, histogram.itemRect(item).topLeft() + QPoint(3, 1));
        return QTest::qWaitFor(
            [this] { return !dialog().isVisible() && session().index().size() == session().trace()->size(); },
            patienceMs);
    }

    bool sweep(const QString& language = "en")
    {
        m_shown = std::make_unique<ShownWindow>(QSize(1024, 700), language);
        cluster::LabOptions options;
        options.nodes = 3;
        options.schedule = {{100ms, command::AppendStream{{}, "stream", 10}, {}},
                            {1s, command::Inflict{trace::fault::Loss{{}, {}, 10'000}}, {}}};
        if (!m_shown->startLab(options, 2s))
            return false;
        session().setDeadline(500ms);
        if (!m_shown->run("cluster.sweep"))
            return false;
        dialog().findChild<QSpinBox*>()->setValue(2); // It is still reading the run.
        return finishes();
    }
    bool chooseNext(int box)
    {
        QTest::keyClick(view<app::SweepForm>().findChildren<QComboBox*>().at(box), Qt::Key_Down);
        return finishes();
    }

    std::unique_ptr<OwnSettings> m_settings;
    std::unique_ptr<ShownWindow> m_shown;

private Q_SLOTS:
    void init() { m_settings = std::make_unique<OwnSettings>(); }
    void cleanup() { m_shown.reset(); }

    void theHistogramCountsEveryRun()
    {
        using ui::charts::Histogram;
        const Histogram made =
            ui::charts::histogramOf({{0ms, 0}, {200ms, 1}, {209ms, 2}, {600ms, 9}, {{}, 30}, {{}, 0}}, 160ms);
        QCOMPARE(made.bars.size(), 4U);
        QVERIFY(made.from == 150ms && made.width == 10ms && made.ranges == 50);
        QVERIFY(made.bars[1].slot == 5 && made.bars[1].byTerms[1].last == 1 && made.bars[1].all.last == 2);
        QVERIFY(made.bars[0].kind == Histogram::Bar::Kind::NoOutage
                && made.bars[2].byTerms.back().count == 1);
        QVERIFY(made.bars[3].kind == Histogram::Bar::Kind::Unfinished && made.bars[3].all.count == 2);
    }

    void aBarOpensItsRunAndTheOwnRunStays()
    {
        QVERIFY(ask());
        QVERIFY(says("Yours took") && says("Who wins") && says("is down"));
        const auto own = session().trace();
        const odds::Group group = dialog().odds().groups().front();
        QCOMPARE(group.trials.size(), 60U);
        for (const int item : {0, view<ui::HistogramView>().itemCount() - 1}) {
            const odds::Trial& trial =
                group.trials
                    [view<ui::HistogramView>().histogram().bars[static_cast<std::size_t>(item)].all.last];
            QVERIFY(watchBar(item));
            QVERIFY(session().trace() != own && session().rate() < 0.1 && !session().isFollowing());
            QVERIFY(session().index().timeline().outages().at(0).length(Time::max()) == trial.length);
            QCOMPARE(offer().text(), "Back to results");
            offer().click();
            QVERIFY(session().trace() == own && dialog().isVisible() && !dialog().isRunning());
            QCOMPARE(m_shown->window.keeper().branches().size(), 1U);
        }
    }

    void aRepetitionThatTheUserChangesIsKept()
    {
        QVERIFY(ask() && watchBar(0));
        session().follow();
        session().submit(command::HealAll{});
        QVERIFY(m_shown->run("cluster.experiments") && watchBar(1));
        offer().click();
        QCOMPARE(m_shown->window.keeper().branches().size(), 2U);
    }

    void aValueIsAppliedToTheOwnCluster()
    {
        QVERIFY(ask() && varyTimeout());
        const auto own = session().trace();
        auto* timeouts = view<app::OddsForm>().findChild<QLineEdit*>();
        timeouts->setText("20-40");
        QTest::keyClick(timeouts, Qt::Key_Return);
        QVERIFY(says("must be longer than the heartbeat interval"));
        timeouts->setText("150-300, 300-600");
        QTest::keyClick(timeouts, Qt::Key_Return);
        QVERIFY(finishes());
        auto* table = dialog().odds().findChild<QTableWidget*>();
        table->selectRow(1);
        QVERIFY(watchBar(0));
        QVERIFY(session().header().electionTimeoutMax == 600ms);
        QVERIFY(m_shown->run("cluster.experiments"));
        QTest::mouseClick(table->cellWidget(1, table->columnCount() - 1), Qt::LeftButton);
        QVERIFY(session().trace() == own);
        QTRY_VERIFY_WITH_TIMEOUT(session().state().tuning.electionTimeoutMax == 600ms, patienceMs);
    }

    void cancelingKeepsTheAnswerSoFarAndAnotherRunForgetsIt()
    {
        QVERIFY(ask());
        dialog().findChild<QSpinBox*>()->setValue(100'000);
        dialog().run();
        QTRY_VERIFY_WITH_TIMEOUT(says("Yours took"), patienceMs);
        dialog().cancel();
        QVERIFY(!dialog().isRunning() && says("Yours took") && says(" of 100,000 runs"));
        dialog().run();
        QVERIFY(m_shown->startLab({}, 1s));
        QVERIFY(!dialog().isRunning() && says("Cause an outage") && !offer().isVisible());
    }

    void theMenuLeadsToTheNewerOutage()
    {
        QVERIFY(ask());
        session().submit(command::KillLeader{});
        m_shown->window.keeper().lab()->runTo(5s);
        QTRY_VERIFY_WITH_TIMEOUT(session().playhead() == 5s, patienceMs);
        Q_EMIT session().refreshed(); // The menu goes by the sentence, which follows the playhead.
        QVERIFY(m_shown->run("cluster.experiments") && finishes() && says("At 3.000 s"));
    }

    void thereIsNoFigureIfSomethingCannotBeCarriedOver()
    {
        QVERIFY(ask(command::Inflict{trace::fault::RollBack{NodeId("leader")}}));
        QVERIFY(says("rolled back") && !view<ui::HistogramView>().isVisible());
    }

    void aPointOfASweepOpensItsRun()
    {
        QVERIFY(sweep());
        QVERIFY(says("How much loss") && says("at least 99%") && says("within 500 ms"));
        const auto own = session().trace();
        const std::vector<odds::SweepPoint> points = dialog().sweepPane().curves().front().points;
        auto& chart = view<app::SweepChart>();
        const auto shows = [&](const odds::SweepPoint& point) {
            if (!QTest::qWaitFor(
                    [&] { return !dialog().isVisible() && !session().index().timeline().faults().empty(); },
                    patienceMs))
                return false;
            const trace::Fault loss = trace::fault::Loss{{}, {}, static_cast<std::uint64_t>(point.amount)};
            const bool isIt = session().index().timeline().faults().front().fault == loss
                && session().header().seed == point.worstRun().seed;
            return m_shown->run("time.luck") && isIt && session().trace() == own && says("How much loss");
        };
        QTest::mouseClick(chart.viewport(), Qt::LeftButton, {},
                          chart.chart()->mapToPosition({100, 0}).toPoint());
        QVERIFY(shows(points.back()));
        QTest::keyClick(&chart, Qt::Key_Down); // It selects the point in the middle.
        QTest::keyClick(&chart, Qt::Key_Return);
        QVERIFY(shows(points[points.size() / 2]));
        QCOMPARE(m_shown->window.keeper().branches().size(), 1U);
    }

    void aSweepTakesAnotherFaultAndASecondCurveAndCanBeCanceled()
    {
        QVERIFY(sweep() && chooseNext(0) && says("How much delay"));
        QVERIFY(chooseNext(1) && says("Your settings") && says("300–600 ms"));
        QCOMPARE(view<app::SweepChart>().curves().curves.size(), 2U);
        dialog().findChild<QSpinBox*>()->setValue(100'000);
        dialog().run();
        QTRY_VERIFY_WITH_TIMEOUT(says("Your settings"), patienceMs);
        dialog().cancel();
        QVERIFY(!dialog().isRunning() && says("Your settings"));
        dialog().run();
        QVERIFY(m_shown->startLab({}, 1s));
        QVERIFY(!dialog().isRunning() && says("Add a fault"));
    }

    void aSweepFitsASmallScreenInEachLanguage()
    {
        for (const char* language : testclass::sample<QList<const char*>>({"de"}, {"de", "zh_CN", "en"})) {
            m_shown.reset();
            QVERIFY(sweep(language) && chooseNext(1));
            dialog().setGeometry(2, 2, 1000, 640);
            ShownWindow::settle();
            QCOMPARE(dialog().size(), QSize(1000, 640));
            QCOMPARE(clippedtext::findIn(dialog()).join(u'\n'), QString());
        }
    }

    void theAnswerFitsASmallScreenInEachLanguage()
    {
        for (const char* language : {"de", "zh_CN", "en"}) {
            m_shown.reset();
            QVERIFY(ask(command::KillLeader{}, language) && varyTimeout());
            dialog().setGeometry(2, 2, 1000, 640);
            ShownWindow::settle();
            QCOMPARE(dialog().size(), QSize(1000, 640));
            QCOMPARE(clippedtext::findIn(dialog()).join(u'\n'), QString());
            QCOMPARE(dialog().odds().findChild<QTableWidget*>()->horizontalScrollBar()->maximum(), 0);
        }
    }
};

RAFTARIUM_TEST(LuckTest, QApplication)

} // namespace tst_luck

#include "tst_luck.moc"
