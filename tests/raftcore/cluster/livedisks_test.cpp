// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/cluster/lab/replay.h"
#include "tests/raftcore/cluster/tracewaiter.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include <algorithm>
#include <atomic>

namespace livedisks_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;

namespace {

LiveOptions kept(const QTemporaryDir& place)
{
    LiveOptions options = fastOptions(3);
    options.durable = true;
    options.directory = place.filePath(QStringLiteral("cluster"));
    return options;
}

void removeDisk(const QString& directory, const QString& node)
{
    for (const QFileInfo& file : QDir(directory).entryInfoList({node + QStringLiteral(".*")}, QDir::Files))
        QFile::remove(file.filePath());
}

// It has come up without a vote, and has been made a voter again.
bool rejoins(TraceWaiter& waiter, const NodeId& lost)
{
    const auto becomes = [&](Role role) {
        return waiter.waitForBody<RoleChanged>([&](const NodeId& node, const RoleChanged& change) {
            return node == lost && change.to == role && std::holds_alternative<why::DiskReplaced>(change.why);
        });
    };
    return becomes(Role::Learner) && becomes(Role::Follower);
}

} // namespace

// The directory of a live cluster: kept, opened again, in use, damaged, saved.
class LiveDisksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reopenedDirectoryHoldsEverythingThatWasDurable()
    {
        QTemporaryDir place;
        LiveOptions options = kept(place);
        Index last;
        Term term;
        {
            auto made = makeCluster(options);
            QVERIFY2(made, made ? "" : made.error().message.c_str());
            TraceWaiter waiter(*made.value());
            QVERIFY(waiter.waitForLeader());
            for (int k = 0; k < 20; ++k)
                made.value()->submit(appendAt(NodeId::numbered(1), "set x " + std::to_string(k)));
            for (int k = 0; k < 20; ++k) {
                QVERIFY(waiter.waitFor(answered(trace::Outcome::Ok)));
                last = std::max(last, std::get<trace::Responded>(waiter.match().body).index);
            }
            term = stateOf(*made.value()).highestTerm;
            QCOMPARE(violations(*made.value()->trace()), QString());
        }
        options.nodes = 5; // the directory knows better
        auto again = makeCluster(options);
        QVERIFY2(again, again ? "" : again.error().message.c_str());
        LiveCluster& cluster = *again.value();
        QCOMPARE(cluster.options().nodes, std::size_t(3));
        TraceWaiter waiter(cluster);
        QVERIFY(waiter.waitForLeader());
        QVERIFY(stateOf(cluster).highestTerm > term);
        std::size_t holders = 0;
        waiter.rewind();
        QVERIFY(waiter.waitForBody<trace::Applied>([&](const NodeId&, const trace::Applied& applied) {
            return applied.index == last && ++holders == 3;
        }));
        for (const trace::NodeState& node : stateOf(cluster).nodes) {
            QVERIFY(node.incarnation == Incarnation(2));
            QCOMPARE(node.keyValues->at("x"), std::string("19"));
        }
        QCOMPARE(violations(*cluster.trace()), QString());
    }

    void directoryThatIsInUseIsRefused()
    {
        QTemporaryDir place;
        LiveOptions options = fastOptions(1);
        options.durable = true;
        options.directory = place.filePath(QStringLiteral("cluster"));
        auto first = makeCluster(options);
        QVERIFY(first);
        auto second = makeCluster(options);
        QVERIFY(!second);
        QVERIFY(second.error().message.find("cluster") != std::string::npos);
    }

    void longLogsAreOpenedWhileSomebodyWaitsAndMayGiveUp()
    {
        QTemporaryDir place;
        const LiveOptions options = kept(place);
        constexpr std::size_t batch = 50, batches = 40; // each fits a datagram
        {
            auto made = makeCluster(options);
            QVERIFY(made);
            TraceWaiter waiter(*made.value());
            QVERIFY(waiter.waitForLeader());
            command::AppendCommand append = appendAt(NodeId("S1"), "set x 1");
            append.entries.resize(batch, append.entries.front());
            for (std::size_t i = 0; i < batches; ++i) {
                made.value()->submit(append);
                QVERIFY(waiter.waitFor(answered(trace::Outcome::Ok)));
            }
        }
        const auto givenUp = LiveCluster::create(options, {}, [](double) { return false; });
        QVERIFY(!givenUp);
        QVERIFY2(givenUp.error().message.find("canceled") != std::string::npos, givenUp.error().message.c_str());

        std::vector<double> shares;
        const auto again = LiveCluster::create(options, {}, [&shares](double share) {
            shares.push_back(share);
            return true;
        });
        QVERIFY2(again, again ? "" : again.error().message.c_str());
        QCOMPARE(shares.front(), 0.0);
        QVERIFY(std::is_sorted(shares.begin(), shares.end()) && shares.back() <= 1);
        for (const trace::NodeState& node : stateOf(*again.value()).nodes) {
            QVERIFY(node.up);
            QVERIFY(node.log.lastIndex() >= Index(batch * batches));
        }
    }

    void damagedDiskKeepsItsNodeDownAndTheRestGoesOn()
    {
        QTemporaryDir place;
        LiveOptions options = kept(place);
        {
            auto made = makeCluster(options);
            QVERIFY(made);
            TraceWaiter waiter(*made.value());
            QVERIFY(waiter.waitForLeader());
        }
        QFile file(QDir(options.directory).filePath(QStringLiteral("S2.db")));
        QVERIFY2(file.open(QIODevice::ReadWrite), qPrintable(file.fileName()));
        QVERIFY(file.write(QByteArray(2048, 'x')) == 2048);
        file.close();
        auto again = makeCluster(options);
        QVERIFY2(again, again ? "" : again.error().message.c_str());
        // It failed before anybody could be connected, and is told all the same.
        QCOMPARE(again.value()->failures().size(), qsizetype(1));
        QVERIFY(again.value()->failures().constFirst().contains(QLatin1String("S2.db")));
        TraceWaiter waiter(*again.value());
        QVERIFY(waiter.waitForLeader());
        const trace::ClusterState state = stateOf(*again.value());
        const trace::NodeState* damaged = state.node(NodeId("S2"));
        QVERIFY(damaged != nullptr && !damaged->up && damaged->stopped);
        const auto* why = std::get_if<why::DiskFailed>(&*damaged->stopped);
        QVERIFY(why != nullptr && why->error.find("S2.db") != std::string::npos);
        // It is saved with the others, as it is.
        std::atomic<int> done{0};
        again.value()->saveTo(place.filePath(QStringLiteral("copy")), [&](Result<Ok> result) { done = result ? 1 : 2; });
        QTRY_COMPARE_WITH_TIMEOUT(done.load(), 1, 20'000);
        QFile copy(place.filePath(QStringLiteral("copy/S2.db")));
        QVERIFY(file.open(QIODevice::ReadOnly) && copy.open(QIODevice::ReadOnly));
        QVERIFY(copy.readAll() == file.readAll());
        QCOMPARE(violations(*again.value()->trace()), QString());
        const std::shared_ptr<const trace::TraceStore> store = again.value()->trace();
        again.value().reset();
        QCOMPARE(QString::fromStdString(replayStore(*store).reason), QString());
    }

    void whoHasLostItsDiskHasNoVoteUntilItHasCaughtUp()
    {
        QTemporaryDir place;
        const LiveOptions options = kept(place);
        {
            auto made = makeCluster(options);
            QVERIFY(made);
            TraceWaiter waiter(*made.value());
            QVERIFY(waiter.waitForLeader());
        }
        removeDisk(options.directory, QStringLiteral("S1"));
        auto again = makeCluster(options);
        QVERIFY2(again, again ? "" : again.error().message.c_str());
        LiveCluster& cluster = *again.value();
        TraceWaiter waiter(cluster);
        QVERIFY(waiter.waitForBody<trace::FaultBegan>([](const NodeId&, const trace::FaultBegan& began) {
            return began.fault == trace::Fault(trace::fault::Wipe{NodeId("S1")});
        }));
        QCOMPARE(cluster.failures().size(), qsizetype(1));
        QVERIFY(rejoins(waiter, NodeId("S1")));
        // The same while the cluster runs.
        cluster.submit(command::KillNode{NodeId("S2")});
        QVERIFY(waiter.waitForBody<trace::Stopped>([](const NodeId&, const trace::Stopped&) { return true; }));
        QTRY_VERIFY(!QFile::exists(options.directory + QStringLiteral("/S2.db.lock")));
        removeDisk(options.directory, QStringLiteral("S2"));
        cluster.submit(command::StartNode{NodeId("S2")});
        QVERIFY(rejoins(waiter, NodeId("S2")));
        QCOMPARE(violations(*cluster.trace()), QString());
    }

    void savedClusterGoesOnInItsNewPlace()
    {
        QTemporaryDir place;
        const QString saved = place.filePath(QStringLiteral("kept"));
        {
            LiveOptions options = fastOptions(3);
            options.durable = true;
            auto made = makeCluster(options);
            QVERIFY(made);
            LiveCluster& cluster = *made.value();
            TraceWaiter waiter(cluster);
            QVERIFY(waiter.waitForLeader());
            cluster.submit(appendAt(NodeId("S1"), "set before 1"));
            QVERIFY(waiter.waitFor(answered(trace::Outcome::Ok)));
            std::atomic<int> done{0};
            cluster.saveTo(saved, [&](Result<Ok> result) { done = result ? 1 : 2; });
            cluster.submit(command::AddNode{}); // meanwhile
            QTRY_COMPARE_WITH_TIMEOUT(done.load(), 1, 20'000);
            QCOMPARE(QDir(cluster.directory()).canonicalPath(), QDir(saved).canonicalPath());
            cluster.submit(appendAt(NodeId("S1"), "set after 1"));
            QVERIFY(waiter.waitFor(answered(trace::Outcome::Ok)));
        }
        LiveOptions options = fastOptions(3);
        options.durable = true;
        options.directory = saved;
        auto again = makeCluster(options);
        QVERIFY2(again, again ? "" : again.error().message.c_str());
        QCOMPARE(again.value()->options().nodes, std::size_t(4));
        QCOMPARE(again.value()->failures(), QStringList());
        TraceWaiter waiter(*again.value());
        QVERIFY(waiter.waitForBody<trace::Applied>([&](const NodeId&, const trace::Applied& applied) {
            return std::any_of(applied.changes.begin(), applied.changes.end(),
                               [](const trace::KeyChange& change) { return change.key == "after"; });
        }));
    }
};

RAFTARIUM_TEST(LiveDisksTest, QCoreApplication)

} // namespace livedisks_test

#include "livedisks_test.moc"
