// SPDX-License-Identifier: MIT
#include <QTest>

#include "tests/support/consensus/machine.h"
#include "tests/support/testclass.h"

namespace tst_catchingup {

using namespace raft;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

// S1 leads and commits with S3. S2 is being sent the snapshot at index 3, and takes one message at a time.
struct Scene {
    Scene() : machine(3, compacted(diskWith(1, {1, 1, 1}), 3, members()), options())
    {
        machine.becomeLeader().receive(2, EntriesRejected{Term(2), Index(3), Index(1), Term(), 1});
    }
    static Configuration members() { return ClusterSetup::ofSize(3).configuration; }
    static RaftOptions options()
    {
        RaftOptions options;
        options.keptEntries = options.snapshotEntries = 0;
        options.maxInflightMessages = 1;
        options.snapshotBytes = options.maxUncommittedBytes = 1U << 20U;
        return options;
    }

    void commitAndSnapshot(std::size_t entries, std::size_t bytes = 1)
    {
        for (; entries > 0; --entries) {
            machine.propose({std::string(bytes, 'x')});
            machine.acknowledge(3, machine->log().lastIndex().value());
        }
        auto snapshot = std::make_shared<Snapshot>(*machine->snapshot());
        snapshot->index = machine->commitIndex();
        snapshot->term = Term(2);
        machine.step(SnapshotMade{snapshot});
    }
    // The index that the log starts after, once the leader has looked at its followers.
    std::uint64_t base() { return machine.fire(Timer::Heartbeat)->log().baseIndex().value(); }

    Machine machine;
};

} // namespace

// What a leader keeps for a follower that needed a snapshot.
class TestCatchingUp : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void entriesAreKeptUntilTheyAreSent()
    {
        Scene scene;
        scene.machine.acknowledge(2, 3);
        scene.commitAndSnapshot(10);
        QCOMPARE(scene.base(), 4U);
        scene.machine.acknowledge(2, 4);
        QCOMPARE(scene.base(), 14U);
    }

    void afterASecondSnapshotTheyAreKeptUntilTheyAreAcknowledged()
    {
        Scene scene;
        scene.machine.acknowledge(2, 3);
        scene.commitAndSnapshot(10);
        scene.machine.receive(2, EntriesRejected{Term(2), Index(4), Index(4), Term(), 1});
        QCOMPARE(scene.machine.sent<InstallSnapshot>().at(0).second.lastIncludedIndex.value(), 14U);
        scene.machine.acknowledge(2, 14);
        scene.commitAndSnapshot(10);
        QCOMPARE(scene.base(), 14U);
    }

    void nothingIsKeptForASilentFollower()
    {
        Scene scene;
        scene.machine.acknowledge(2, 3);
        scene.commitAndSnapshot(10);
        scene.machine.now += 301ms;
        QCOMPARE(scene.base(), 14U);
    }

    void nothingIsKeptForOneThatFallsFurtherBehind()
    {
        Scene scene;
        scene.machine.acknowledge(2, 3);
        scene.commitAndSnapshot(4'000);
        QCOMPARE(scene.base(), 4U);
        scene.commitAndSnapshot(200);
        QCOMPARE(scene.base(), 4'204U);
    }

    void theBytesAreBoundedDuringTheTransferAndAfterIt()
    {
        for (const bool isInstalled : {false, true}) {
            Scene scene;
            if (isInstalled)
                scene.machine.acknowledge(2, 3);
            scene.commitAndSnapshot(100, 7'000);
            QVERIFY(scene.base() <= 4);
            scene.commitAndSnapshot(100, 7'000);
            QCOMPARE(scene.base(), 204U);
        }
    }

    void aTransferIsNotReplacedWhileEarlierRoundsAreAnswered()
    {
        Scene scene;
        scene.commitAndSnapshot(10);
        for (int round = 0; round < 10; ++round) {
            scene.machine.now += 50ms;
            scene.machine.receive(2, EntriesRejected{Term(2), Index(3), Index(1), Term(), 1});
            QCOMPARE(scene.base(), 3U);
        }
        scene.machine.now += 150ms;
        scene.base();
        QCOMPARE(scene.base(), 14U);
    }
};

RAFTARIUM_TEST(TestCatchingUp, QCoreApplication)

} // namespace tst_catchingup

#include "tst_catchingup.moc"
