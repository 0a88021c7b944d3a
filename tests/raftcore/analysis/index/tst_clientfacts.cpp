// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/commitwait.h"
#include "raftcore/analysis/index/staleread.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/trace/history.h"
#include "tests/support/testclass.h"

#include <QTest>

namespace tst_clientfacts {

using namespace raft;
using namespace raft::index;
using namespace raft::trace;
using namespace std::chrono_literals;
namespace command = raft::cluster::command;

namespace {

// Three nodes with the basic rules, one second after their start.
class BasicCluster {
public:
    BasicCluster()
    {
        run(1s);
        leader = state.leader()->id;
        follower = state.nodes[state.nodes.front().id == leader ? 1 : 0].id;
    }

    void run(Duration time)
    {
        m_lab.runUntil(m_lab.now() + time);
        m_run = ui::indexOf(*m_lab.trace());
        state = History(m_lab.trace()).stateAt(m_lab.now());
    }
    void give(const cluster::Command& command, Duration thenRun = {})
    {
        QVERIFY(m_lab.give(command));
        run(thenRun);
    }
    void write(const NodeId& node, const char* entry, Duration thenRun = 200ms)
    {
        give(command::AppendCommand{node, "writer", {entry}, {}, {}}, thenRun);
    }
    void isolateFollower()
    {
        give(command::Inflict{fault::Cut{{}, {follower}}});
        give(command::Inflict{fault::Cut{{follower}, {}}});
    }

    // In milliseconds, or 0 if no commit is overdue.
    [[nodiscard]] std::int64_t overdue() const
    {
        const auto wait = overdueCommit(state, *state.node(leader), m_run.timeline().outages());
        return wait ? wait->length / 1ms : 0;
    }
    [[nodiscard]] std::optional<Index> missedByLastRead() const
    {
        return missedWrite(state.client("reader")->history.back(), *m_lab.trace(), m_run);
    }
    std::optional<Index> readLocally(const NodeId& node, const char* query)
    {
        give(command::ReadState{node, "reader", query, ReadMode::Local}, 1ms);
        return missedByLastRead();
    }

    ClusterState state;
    NodeId leader, follower;

private:
    static cluster::LabOptions options()
    {
        cluster::LabOptions basic;
        basic.nodes = 3;
        basic.rules = rulesOf(RuleSet::Basic);
        return basic;
    }

    cluster::Lab m_lab{options()};
    RunIndex m_run;
};

bool isAbout(std::int64_t milliseconds, std::int64_t expected)
{
    constexpr std::int64_t heartbeat = 50; // The state is that of the last event.
    return milliseconds <= expected && milliseconds >= expected - heartbeat;
}

} // namespace

class ClientFactsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCommitIsOverdueOnlyWhileSomethingWaitsForIt()
    {
        BasicCluster cluster;
        cluster.write(cluster.leader, "set x 1");
        cluster.give(command::Inflict{fault::Loss{{}, {cluster.leader}, 999'999}}, 1s);
        QCOMPARE(cluster.overdue(), 0);
        cluster.write(cluster.leader, "set x 2", 250ms);
        QCOMPARE(cluster.overdue(), 0);
        cluster.write(cluster.leader, "set x 3", 1150ms);
        QVERIFY(isAbout(cluster.overdue(), 1'400));
        cluster.run(4s); // The clients give up, but the entries still wait.
        QVERIFY(cluster.state.requests.empty());
        QVERIFY(isAbout(cluster.overdue(), 5'400));
        cluster.give(command::HealAll{}, 200ms);
        QCOMPARE(cluster.overdue(), 0);
    }

    void aWriteThatIsLostOnItsWayToTheLeaderCountsUnlessItsNodeIsCutOff()
    {
        BasicCluster cluster;
        cluster.give(command::Inflict{fault::Loss{{}, {cluster.leader}, 999'999}});
        cluster.write(cluster.follower, "set x 1", 1s);
        QVERIFY(isAbout(cluster.overdue(), 1'000));
        cluster.isolateFollower();
        QCOMPARE(cluster.overdue(), 0);
    }

    void aReadIsStaleIfItMissesAnEarlierChangeOfItsKey()
    {
        BasicCluster cluster;
        cluster.write(cluster.leader, "set x 1");
        cluster.isolateFollower();
        cluster.write(cluster.leader, "set y 1");
        QCOMPARE(cluster.readLocally(cluster.follower, "get x"), std::nullopt);
        QCOMPARE(cluster.readLocally(cluster.follower, "get y"), Index(2));
        cluster.write(cluster.leader, "cas x 7 8");    // It fails.
        cluster.write(cluster.leader, "set x 2", 1ms); // It is not committed yet.
        QCOMPARE(cluster.readLocally(cluster.follower, "get x"), std::nullopt);
        cluster.run(200ms);
        QCOMPARE(cluster.missedByLastRead(), std::nullopt);
        cluster.write(cluster.leader, "del x");
        QCOMPARE(cluster.readLocally(cluster.leader, "get x"), std::nullopt);
        QCOMPARE(cluster.readLocally(cluster.follower, "get x"), Index(5));
        cluster.write(cluster.leader, "set x 1");
        QCOMPARE(cluster.missedByLastRead(), Index(5));
        QCOMPARE(cluster.readLocally(cluster.follower, "get x"),
                 std::nullopt); // The old value is right again.
    }
};

RAFTARIUM_TEST(ClientFactsTest, QCoreApplication)

} // namespace tst_clientfacts

#include "tst_clientfacts.moc"
