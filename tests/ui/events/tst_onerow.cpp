// SPDX-License-Identifier: MIT
// What one action of the user, or one election, adds to the list of events.
#include <QtTest>

#include "raftcore/cluster/lab/lab.h"
#include "tests/support/testclass.h"
#include "ui/events/eventlist.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

namespace tst_onerow {

using namespace raft;
using namespace std::chrono_literals;
namespace command = cluster::command;
namespace fault = trace::fault;
using Commands = std::vector<cluster::Command>;

namespace {

cluster::LabOptions optionsOf(unsigned nodes, std::uint64_t seed, bool hasPreVote)
{
    cluster::LabOptions options;
    options.nodes = nodes;
    options.seed = seed;
    options.rules.set(Rule::PreVote, hasPreVote);
    return options;
}

// A Lab that has elected its first leader, and the list of its events.
struct ListedLab {
    explicit ListedLab(const cluster::LabOptions& options) : lab(options)
    {
        list.setAttribute(Qt::WA_DontShowOnScreen);
        list.show();
        lab.runUntil(3s);
    }

    QStringList rows() // oldest first
    {
        session.open(nullptr, lab.trace());
        session.seekEvent(lab.trace()->size());
        const bool isDone = QTest::qWaitFor([this] {
            Q_EMIT session.refreshed();
            return list.index().lookedAt() == lab.trace()->size();
        });
        QStringList all;
        for (std::size_t row = 0; isDone && row < list.rows(); ++row)
            all.prepend(list.rowText(row));
        return all;
    }

    QStringList rowsAddedBy(const Commands& commands, Duration wait = 500ms)
    {
        const qsizetype before = rows().size();
        for (const cluster::Command& each : cluster::asOneAction(commands, ++actions))
            (void)lab.give(each);
        lab.runUntil(lab.now() + wait);
        return rows().mid(before);
    }

    QString openedRow(std::size_t row)
    {
        session.select(ui::EventRef{list.eventOfRow(row)});
        return list.rowText(row);
    }

    NodeId follower(std::size_t k)
    {
        std::vector<NodeId> nodes = lab.trace()->header().nodes;
        std::erase(nodes, session.state().leader()->id);
        return nodes.at(k);
    }

    cluster::Lab lab;
    std::uint64_t actions = 0;
    ui::Session session;
    ui::ThemeManager themes;
    ui::EventList list{session, themes};
};

} // namespace

class OneRowTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKilledLeaderAddsTheActionTheElectionAndTheOutage()
    {
        for (const unsigned nodes : {3U, 4U, 9U, 25U}) {
            for (std::uint64_t seed = 1; seed <= 6; ++seed) {
                ListedLab run(optionsOf(nodes, seed, seed % 2 == 0));
                const QStringList first = run.rows();
                QVERIFY2(first.size() == 1 && first[0].contains("wins the election"),
                         qPrintable(first.join('\n')));
                const QStringList added = run.rowsAddedBy({command::KillLeader{}}, 3s);
                const QString all =
                    QStringLiteral("%1 nodes, seed %2:\n").arg(nodes).arg(seed) + added.join('\n');
                QVERIFY2(added.size() <= 3 && added[0].contains("you  kill the leader"), qPrintable(all));
                QVERIFY2(added.filter("wins the election").size() == 1, qPrintable(all));
                QVERIFY2(added.filter("No commits for").size() == 1, qPrintable(all));
            }
        }
    }

    void eachActionIsOneRow()
    {
        const NodeId all("all"), added("N");
        for (const unsigned nodes : {5U, 25U}) {
            ListedLab run(optionsOf(nodes, 1, true));
            QCOMPARE(run.rows().size(), 1);
            const NodeId a = run.follower(0), b = run.follower(1);
            std::vector<NodeId> voters = run.lab.trace()->header().nodes;
            voters.push_back(added);
            const std::vector<Commands> actions{
                {command::KillNode{a}, command::KillNode{b}},
                {command::StartAll{}},
                {command::Inflict{fault::SlowDisk{all, 5ms}}},
                {command::Inflict{fault::Loss{{}, {}, 10'000}}},
                {command::Inflict{fault::Loss{{}, {}, 20'000}}},
                {command::KillNode{a}},
                {command::HealAll{}},
                {command::AppendStream{{}, "stream", 20}},
                {command::AppendStream{{}, "stream", 0}},
                {command::SetRule{Rule::CheckQuorum, false}, command::SetRule{Rule::PreVote, false}},
                {command::TakeSnapshot{all}},
                {command::AddNode{added}},
                {command::ChangeMembers{voters, {}}},
                {command::Note{"hello"}}};
            for (const Commands& action : actions) {
                const QStringList rows = run.rowsAddedBy(action);
                QVERIFY2(rows.size() == 1 && rows[0].contains("  you  "), qPrintable(rows.join('\n')));
            }
        }
    }

    void anAppendAddsItsCommitAndItsReplyAtAnySize()
    {
        ListedLab run(optionsOf(25, 1, true));
        const QStringList rows = run.rowsAddedBy({command::AppendCommand{{}, "you", {"set x 3"}, {}, {}}});
        QVERIFY2(rows.size() == 3 && rows[1].contains("commits") && rows[2].contains("replies"),
                 qPrintable(rows.join('\n')));
    }

    void eachRoundAndEachEndOfAFaultOnAllNodesIsOneRow()
    {
        ListedLab run(optionsOf(5, 1, true));
        const QStringList rows =
            run.rowsAddedBy({command::Inflict{fault::SlowDisk{NodeId("all"), 5ms}, 100ms, 200ms, 2}});
        QVERIFY2(rows.size() == 4 && rows[2].contains("repeats"), qPrintable(rows.join('\n')));
        QCOMPARE(rows.filter("and the same goes for S2").size(), 3);
    }

    void aRepeatingKillNeverCallsARunningNodeDown()
    {
        ListedLab run(optionsOf(5, 1, true));
        QStringList rows = run.rowsAddedBy({command::Inflict{fault::Down{NodeId("leader")}, 1s, 2s}}, 1500ms);
        QVERIFY2(rows.last().contains("restarts from its disk"), qPrintable(rows.join('\n')));
        rows += run.rowsAddedBy({command::Heal{run.session.state().repeating.at(0).repeat->id}});
        QVERIFY2(rows.last().endsWith("you  stop a repeating fault (for 1 s every 2 s)"),
                 qPrintable(rows.last()));
        rows << run.openedRow(0);
        QCOMPARE(rows.filter("is down"), QStringList());
    }

    void thePreVotesOfAMinorityShareARow()
    {
        ListedLab run(optionsOf(15, 1, true));
        QCOMPARE(run.rows().size(), 1);
        fault::Partition partition{"free", {{}, {run.session.state().leader()->id}}};
        for (std::size_t k = 0; k < 14; ++k)
            partition.groups[k < 6 ? 0 : 1].push_back(run.follower(k));
        const QStringList rows = run.rowsAddedBy({command::Inflict{partition}}, 3s);
        QVERIFY2(rows.size() == 2 && rows[1].contains("pre-votes"), qPrintable(rows.join('\n')));
    }

    void aFailureHasItsOwnRow()
    {
        ListedLab run(optionsOf(5, 1, true));
        QCOMPARE(run.rows().size(), 1);
        const NodeId node = run.follower(0);
        run.rowsAddedBy({command::KillNode{node}, command::Inflict{fault::BrokenDisk{node}}});
        const QStringList rows = run.rowsAddedBy({command::StartNode{node}});
        QVERIFY2(rows.size() == 2 && rows[1].contains("stops"), qPrintable(rows.join('\n')));
    }

    void theDetailsAreInTheRowOrBehindTheFilter()
    {
        ListedLab run(optionsOf(5, 1, true));
        QCOMPARE(run.rows().size(), 1);
        QVERIFY(run.openedRow(0).contains("asked for pre-votes"));
        const NodeId node = run.follower(0);
        run.rowsAddedBy({command::KillNode{node}});
        QVERIFY(run.openedRow(0).contains("stops: it was killed"));
        run.rowsAddedBy({command::HealAll{}});
        QVERIFY(run.openedRow(0).contains("restarts from its disk"));

        ui::events::Filter filter = ui::events::Filter::standard();
        filter.routine = true;
        run.list.setFilter(filter);
        QCOMPARE(run.rows().filter("starts with an empty disk").size(), 5);
        filter = ui::events::Filter::standard();
        filter.text = "it was killed";
        run.list.setFilter(filter);
        QCOMPARE(run.rows().size(), 1);
    }
};

RAFTARIUM_TEST(OneRowTest, QApplication)

} // namespace tst_onerow

#include "tst_onerow.moc"
