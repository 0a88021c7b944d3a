// SPDX-License-Identifier: MIT
// The view Votes in the whole window.
#include <QtTest>

#include "app/window/scenarios/lessoncontroller.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/testclass.h"
#include "ui/votes/votesview.h"
#include "ui/why/whyview.h"

#include <QTabBar>

namespace tst_votes {

using namespace raft;
using namespace std::chrono_literals;
namespace command = cluster::command;

class VotesWindowTest : public QObject {
    Q_OBJECT

    ui::Session& session() { return m_shown->window.session(); }
    ui::VotesView& votes() { return *m_shown->window.findChild<ui::VotesView*>(); }
    QString front() { return votes().isVisible() ? "votes" : "logs"; }

    QStringList items()
    {
        QStringList names;
        for (int item = 0; item < votes().itemCount(); ++item)
            names << votes().itemName(item);
        return names;
    }

    void seek(Time time)
    {
        session().seek(time);
        QVERIFY(QTest::qWaitFor([&] { return session().playhead() == time; }));
        Q_EMIT session().refreshed();
        ShownWindow::settle();
    }

    void clickTab(const QString& title)
    {
        for (QTabBar* bar : m_shown->window.findChildren<QTabBar*>(Qt::FindDirectChildrenOnly)) {
            for (int tab = 0; tab < bar->count(); ++tab) {
                if (bar->isVisible() && bar->tabText(tab) == title)
                    QTest::mouseClick(bar, Qt::LeftButton, {}, bar->tabRect(tab).center());
            }
        }
        ShownWindow::settle();
    }

    // S1 and S4 split term 1, S1 wins term 2, and a write follows.
    static cluster::LabOptions splitThenWon()
    {
        cluster::LabOptions options;
        options.rules = rulesOf(RuleSet::Basic);
        options.electionsByHand = true;
        options.jitter = {};
        options.schedule = {{1ms, command::KillNode{NodeId("S5")}, {}},
                            {1ms, command::CutLink{NodeId("S1"), NodeId("S3")}, {}},
                            {1ms, command::CutLink{NodeId("S4"), NodeId("S2")}, {}},
                            {2ms, command::TimeOutNode{NodeId("S1")}, {}},
                            {2ms, command::TimeOutNode{NodeId("S4")}, {}},
                            {100ms, command::TimeOutNode{NodeId("S1")}, {}},
                            {5s, command::AppendStream{NodeId("S1"), "stream", 20}, {}}};
        return options;
    }

    std::unique_ptr<OwnSettings> m_settings;
    std::unique_ptr<ShownWindow> m_shown;

private Q_SLOTS:
    void init()
    {
        m_settings = std::make_unique<OwnSettings>();
        m_shown = std::make_unique<ShownWindow>(QSize(1366, 768));
    }

    void cleanup() { m_shown.reset(); }

    void learnShowsVotesDuringAnElectionUntilTheUserChooses()
    {
        QVERIFY(m_shown->startLab(splitThenWon(), 6s));
        QCOMPARE(front(), "logs");
        const auto places = [this] {
            ui::ClusterView& picture = wholewindow::pictureOf(m_shown->window);
            picture.repaint();
            return picture.shownPicture().nodes.at(1).room;
        };
        seek(4s);
        const QRectF before = places();
        seek(80ms);
        QCOMPARE(front(), "votes");
        QCOMPARE(places(), before);
        seek(4s);
        QCOMPARE(front(), "logs");
        clickTab("Logs");
        seek(80ms);
        QCOMPARE(front(), "logs");
        clickTab("Votes");
        seek(4s);
        QCOMPARE(front(), "votes");
        QVERIFY(m_shown->startLab(splitThenWon(), 6s));
        QCOMPARE(front(), "logs");
    }

    void aClickGoesToTheVoteAndWhyExplainsAnOutcome()
    {
        QVERIFY(m_shown->startLab(splitThenWon(), 6s));
        clickTab("Votes");
        QCOMPARE(items().size(), 12);
        QVERIFY2(items().at(2).contains("S3 voted for S4."), qPrintable(items().at(2)));
        QTest::keyClick(&votes(), Qt::Key_Left); // It begins at the newest outcome.
        QTest::keyClick(&votes(), Qt::Key_Left);
        QVERIFY(votes().isItemSelected(5) && session().playhead() == 6s);
        QVERIFY(m_shown->run("view.why"));
        const auto& why = *m_shown->window.findChild<ui::WhyView*>();
        QTRY_VERIFY2(why.toPlainText().contains("Why did S1 not win term 1?"), qPrintable(why.toPlainText()));

        QTest::mouseClick(&votes(), Qt::LeftButton, {}, votes().itemRect(2).center());
        trace::Event event;
        QVERIFY(session().trace()->read(session().state().n, event));
        QVERIFY(event.node == NodeId("S3") && std::get<VoteDecided>(event.body).candidate == NodeId("S4"));
        QTRY_COMPARE(items().size(), 6);
        QVERIFY(votes().isItemSelected(2));
    }

    void aViewpointHidesTheVotesThatItsNodeNeverSaw()
    {
        QVERIFY(m_shown->startLab(splitThenWon(), 80ms));
        session().seeAs(NodeId("S2"));
        ShownWindow::settle();
        QVERIFY(votes().isVisible() && votes().isEnabled());
        QCOMPARE(items().filter("is not known").size(), 3);
        QCOMPARE(items().filter("S4 voted").size(), 0);
    }

    void aComparisonShowsTheVotesOfBothRuns()
    {
        QVERIFY(m_shown->startLab(splitThenWon(), 80ms));
        QVERIFY(m_shown->run("time.fork"));
        QTRY_VERIFY(!m_shown->window.actions().reason("time.compare"));
        QVERIFY(m_shown->run("time.compare"));
        QVERIFY(m_shown->run("view.dock.votes"));
        for (const ui::VotesView* view : m_shown->window.findChildren<ui::VotesView*>())
            QTRY_VERIFY(view->isVisible() && view->itemName(2).contains("S3 voted for S4."));
        QCOMPARE(m_shown->window.findChildren<ui::VotesView*>().size(), 2);
        m_shown->window.findChildren<ui::VotesView*>().last()->setFocus();
        QVERIFY(m_shown->run("view.why") && m_shown->dock("why").isHidden()); // It knows only the left run.
    }

    void aLessonChoosesTheView()
    {
        m_shown->window.openScenario("02-split-vote", {});
        QTRY_VERIFY(m_shown->window.lessons().playing() != nullptr);
        QTRY_COMPARE(front(), "votes");
        m_shown->window.openScenario("01-clean-election", {});
        QTRY_COMPARE(front(), "logs");
    }

    void noTextIsCutOrCovered()
    {
        for (const QString& language : testclass::sample<QStringList>({"de"}, {"en", "de", "zh_CN"})) {
            m_shown.reset();
            m_shown = std::make_unique<ShownWindow>(QSize(1366, 768), language);
            for (const std::size_t nodes : {5U, 9U, 50U}) {
                cluster::LabOptions options;
                options.nodes = nodes;
                options.rules = rulesOf(RuleSet::Basic);
                options.schedule = {{300ms,
                                     command::Inflict{trace::fault::Partition{
                                         "isolate", {{NodeId("S2")}, {NodeId("others")}}}},
                                     {}}};
                QVERIFY(m_shown->startLab(options, 3s));
                for (const QSize size : {QSize(1024, 700), QSize(1366, 768)}) {
                    m_shown->resize(size);
                    QCOMPARE(front(), "votes");
                    const QStringList problems = wholewindow::problemsOf(m_shown->window);
                    QVERIFY2(problems.isEmpty(), qPrintable(language + problems.join(u'\n')));
                }
            }
        }
    }
};

RAFTARIUM_TEST(VotesWindowTest, QApplication)

} // namespace tst_votes

#include "tst_votes.moc"
