// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "tests/support/consensus/invariants.h"
#include "tests/support/consensus/machine.h"
#include "tests/support/testclass.h"

namespace tst_snapshots {

using namespace raft;
using namespace raft::test;

// §7: snapshots on their way, in chunks that the network loses, doubles and mixes up; and what is left of a log.
class TestSnapshots : public QObject {
    Q_OBJECT

    static Entries entriesOf(const std::vector<std::uint64_t>& terms)
    {
        const Log log = logOfTerms(terms);
        return log.slice(Index(1), log.lastIndex());
    }
    // Of the state behind entries of these terms, all of it.
    static SnapshotPtr snapshotBehind(const std::vector<std::uint64_t>& terms, Configuration configuration = ClusterSetup::ofSize(3).configuration,
                                      std::uint64_t configurationIndex = 0)
    {
        return snapshotOf(entriesOf(terms), configuration, Index(configurationIndex));
    }
    static InstallSnapshot chunkOf(const Snapshot& snapshot, std::uint64_t term, std::size_t from, std::size_t size)
    {
        InstallSnapshot chunk;
        chunk.term = Term(term);
        chunk.leaderId = S(2);
        chunk.lastIncludedIndex = snapshot.index;
        chunk.lastIncludedTerm = snapshot.term;
        chunk.configuration = snapshot.configuration;
        chunk.configurationIndex = snapshot.configurationIndex;
        chunk.offset = from;
        chunk.total = snapshot.data.size();
        chunk.crc = snapshot.crc;
        chunk.stateHash = snapshot.stateHash;
        chunk.data = SnapshotBytes::of(snapshot.data.substr(from, size));
        chunk.done = from + size >= chunk.total;
        return chunk;
    }
    static InstallSnapshot wholeOf(const Snapshot& snapshot, std::uint64_t term) { return chunkOf(snapshot, term, 0, snapshot.data.size()); }
    // The leader of term 2, whose log begins behind a snapshot at index 3; S2 has just said that it holds nothing.
    static Machine sending(std::uint64_t kept = 0)
    {
        RaftOptions options;
        options.maxChunkBytes = 20;
        Machine machine(3, compacted(diskWith(1, {1, 1, 1}), 3, ClusterSetup::ofSize(3).configuration, kept), std::move(options));
        machine.becomeLeader();
        machine.receive(2, EntriesRejected{Term(2), Index(3), Index(1), Term(), 1});
        return machine;
    }
    static PeerProgress of(Machine& machine, std::uint64_t peer)
    {
        for (const PeerProgress& each : machine->progress()) {
            if (each.peer == S(peer))
                return each;
        }
        return {};
    }

private Q_SLOTS:
    // ---------------------------------------------------------------- a follower receives one
    void chunksComeInAnyOrder_data()
    {
        QTest::addColumn<QList<int>>("order");
        QTest::newRow("in order") << QList<int>{0, 1, 2};
        QTest::newRow("backwards") << QList<int>{2, 1, 0};
        QTest::newRow("doubled") << QList<int>{1, 1, 0, 0, 2, 2};
        QTest::newRow("the middle last") << QList<int>{0, 2, 0, 1};
    }
    void chunksComeInAnyOrder()
    {
        QFETCH(QList<int>, order);
        const SnapshotPtr snapshot = snapshotBehind({1, 1, 2});
        const std::size_t size = (snapshot->data.size() + 2) / 3;
        Machine machine(3);
        std::size_t installed = 0;
        for (const int part : order) {
            machine.receive(2, chunkOf(*snapshot, 2, static_cast<std::size_t>(part) * size, size));
            installed += machine.only<RestoreSnapshot>().size();
        }
        QCOMPARE(installed, std::size_t{1});
        QVERIFY(machine->commitIndex() == Index(3) && machine->lastApplied() == Index(3));
        QVERIFY(machine->log().isEmpty() && machine->log().baseIndex() == Index(3) && machine->log().lastTerm() == Term(2));
        QCOMPARE(machine->snapshot()->data, snapshot->data);
        QVERIFY(machine.sent<EntriesAccepted>().back().second.matchIndex == Index(3));
    }

    void theAnswerNamesTheFirstByteThatIsMissing()
    {
        const SnapshotPtr snapshot = snapshotBehind({1, 1, 2});
        Machine machine(3);
        const auto lacking = [&](std::size_t from, std::size_t size) {
            machine.receive(2, chunkOf(*snapshot, 2, from, size));
            return machine.sent<SnapshotReceived>().at(0).second.offset;
        };
        QCOMPARE(lacking(10, 5), 0U);
        QCOMPARE(lacking(0, 8), 8U);
        QCOMPARE(lacking(8, 2), 15U);
        QCOMPARE(lacking(0, 0), 15U); // only a question
    }

    void oneOfAnySizeIsTakenButAChunkFarAheadIsNot()
    {
        Machine machine(3);
        InstallSnapshot chunk = chunkOf(*snapshotBehind({1, 1, 2}), 2, 0, 5);
        chunk.total = std::uint64_t{1} << 50U;
        for (const std::uint64_t offset : {std::uint64_t{0}, chunk.total / 2}) {
            chunk.offset = offset;
            machine.receive(2, chunk);
            QCOMPARE(machine.sent<SnapshotReceived>().at(0).second.offset, 5U);
        }
    }

    void aDamagedOneIsAskedForAgainFromTheBeginning()
    {
        const SnapshotPtr snapshot = snapshotBehind({1, 1, 2});
        Machine machine(3);
        InstallSnapshot damaged = wholeOf(*snapshot, 2);
        damaged.data = SnapshotBytes::of(std::string(snapshot->data.size(), 'x'));
        machine.receive(2, damaged);
        QCOMPARE(QString::fromStdString(machine.ignored()), QStringLiteral("snapshot-damaged"));
        QCOMPARE(machine.sent<SnapshotReceived>().at(0).second.offset, 0U);
        QVERIFY(machine.only<RestoreSnapshot>().empty() && machine->commitIndex().isZero());
        machine.receive(2, wholeOf(*snapshot, 2));
        QCOMPARE(machine.only<RestoreSnapshot>().size(), std::size_t{1});
    }

    void theReplyToAChunkOfAnEarlierTermDoesNotMakeTheLeaderWaitLonger()
    {
        Machine machine = sending();
        for (int round = 0; round < 20; ++round)
            machine.fire(Timer::Heartbeat);
        machine.receive(2, SnapshotReceived{Term(2), Index(3), Term(1), 0, 0});
        machine.fire(Timer::Heartbeat);
        QCOMPARE(machine.sent<InstallSnapshot>().at(0).second.data.length, 20U); // the lost chunk, once more
    }

    void aNewerOneTakesThePlaceOfTheOneBefore()
    {
        const SnapshotPtr old = snapshotBehind({1, 1});
        const SnapshotPtr newer = snapshotBehind({1, 1, 2, 2});
        Machine machine(3);
        machine.receive(2, chunkOf(*old, 2, 0, 10));
        machine.receive(2, chunkOf(*newer, 2, 0, 10));
        machine.receive(2, chunkOf(*old, 2, 10, old->data.size())); // late: it completes nothing
        QCOMPARE(QString::fromStdString(machine.ignored()), QStringLiteral("stale-reply"));
        QVERIFY(machine.only<RestoreSnapshot>().empty());
        machine.receive(2, chunkOf(*newer, 2, 10, newer->data.size()));
        QCOMPARE(machine->commitIndex().value(), 4U);
    }

    void restoreIgnoresWhatIsCommitted() // etcd: RestoreIgnoreSnapshot, IgnoreSnapshot
    {
        Machine machine(3);
        machine.receive(2, append(1, 2, 0, 0, {1, 1, 1}, 2));
        machine.receive(2, wholeOf(*snapshotBehind({1, 1}), 1));
        QVERIFY(machine.only<RestoreSnapshot>().empty() && machine.only<LogTruncated>().empty());
        QVERIFY(machine.sent<EntriesAccepted>().at(0).second.matchIndex == Index(2)); // match = commit
        QCOMPARE(machine->log().lastIndex().value(), 3U);
    }

    void whatFollowsAMatchingEntryIsKept() // etcd: RestoreIgnoreSnapshot, fast forward
    {
        Machine machine(3);
        machine.receive(2, append(1, 2, 0, 0, {1, 1, 1, 1}, 1));
        machine.receive(2, wholeOf(*snapshotBehind({1, 1, 1}), 1));
        QVERIFY(machine.only<RestoreSnapshot>().empty());
        QVERIFY(machine->commitIndex() == Index(3) && machine->lastApplied() == Index(3));
        QCOMPARE(termsOf(machine->log()), (std::vector<std::uint64_t>{1, 1, 1, 1}));
    }

    void aContradictingLogGoesAsAWhole() // etcd issue 10358
    {
        Machine machine(3);
        machine.receive(3, append(1, 3, 0, 0, {1, 1, 1, 1}, 1));
        machine.receive(2, wholeOf(*snapshotBehind({1, 2, 2}), 2));
        QCOMPARE(machine.only<RestoreSnapshot>().size(), std::size_t{1});
        QVERIFY(machine->log().isEmpty() && machine->log().lastIndex() == Index(3) && machine->log().lastTerm() == Term(2));
        machine.receive(2, append(2, 2, 3, 2, {2}, 3));
        QVERIFY(machine.sent<EntriesAccepted>().at(0).second.matchIndex == Index(4));
    }

    void theConfigurationIsTheOneAsOfItsIndex() // etcd: Restore, RestoreWithLearner
    {
        Configuration later = ClusterSetup::ofSize(4).configuration;
        later.learners = {S(7)};
        Machine machine(3);
        machine.receive(2, wholeOf(*snapshotBehind({1, 1, 2}, later, 2), 2));
        QVERIFY(machine->configuration() == later && machine->configurationIndex() == Index(2));
        // Its own snapshot of that state says the same, whatever stands in the log since.
        machine.receive(2, append(2, 2, 3, 2, {2}, 4));
        machine.step(TakeSnapshot{});
        const auto made = machine.only<MakeSnapshot>();
        QVERIFY(made.size() == 1 && made[0].index == Index(4) && made[0].configuration == later && made[0].configurationIndex == Index(2));
    }

    void whoIsNoVoterOfItBecomesALearner() // etcd: RestoreVoterToLearner, RestoreLearnerPromotion
    {
        Configuration demoted = ClusterSetup::ofSize(3).configuration;
        demoted.voters = {S(2), S(3)};
        demoted.learners = {S(1)};
        Machine machine(3);
        machine.receive(2, wholeOf(*snapshotBehind({1, 1}, demoted, 1), 2));
        QVERIFY(machine->role() == Role::Learner);
        machine.receive(2, wholeOf(*snapshotBehind({1, 1, 2, 2}, ClusterSetup::ofSize(3).configuration, 4), 2));
        QVERIFY(machine->role() == Role::Follower);
    }

    void itIsAcknowledgedWhenTheDiskHoldsIt()
    {
        const SnapshotPtr snapshot = snapshotBehind({1, 1, 2});
        Machine machine(3);
        machine.receive(2, append(2, 2, 0, 0)); // the term is on the disk
        machine.finishesWritesAtOnce = false;
        machine.receive(2, wholeOf(*snapshot, 2));
        QVERIFY(machine.sent<EntriesAccepted>().empty());
        QCOMPARE(machine.sent<SnapshotReceived>().at(0).second.offset, std::uint64_t{snapshot->data.size()}); // nothing more is needed
        machine.finishWrites();
        QVERIFY(machine.sent<EntriesAccepted>().at(0).second.matchIndex == Index(3));
    }

    // ---------------------------------------------------------------- a leader sends one
    void provideSnap() // etcd: ProvideSnap; SendAppendForProgressSnapshot
    {
        Machine machine = sending();
        const auto chunks = machine.sent<InstallSnapshot>();
        QVERIFY(!chunks.empty() && chunks[0].first == S(2) && chunks[0].second.lastIncludedIndex == Index(3));
        QVERIFY(of(machine, 2).state == ProgressState::Snapshot);
        // Meanwhile it gets no entries, but a sign of its leader with each heartbeat.
        machine.propose({"x"});
        for (const auto& [to, message] : machine.sent<AppendEntries>())
            QVERIFY(to != S(2));
        machine.fire(Timer::Heartbeat);
        QVERIFY(machine.sent<InstallSnapshot>().size() == 1 && machine.sent<InstallSnapshot>()[0].second.data.length == 0);
    }

    void ignoreProvidingSnap() // etcd: IgnoreProvidingSnap, in our words: to whom the log still serves, none is sent
    {
        Machine machine = sending(3);
        QVERIFY(machine.sent<InstallSnapshot>().empty());
        QCOMPARE(machine.sent<AppendEntries>().at(0).second.prevLogIndex.value(), 0U);
    }

    void snapshotSucceedViaAppResp() // etcd: its last answer was lost, but whoever holds what follows needs it no more
    {
        Machine machine = sending();
        machine.receive(2, EntriesAccepted{Term(2), Index(3), Index(3), 1});
        QVERIFY(of(machine, 2).state == ProgressState::Replicate && of(machine, 2).match == Index(3));
        const auto entries = machine.sent<AppendEntries>();
        QVERIFY(entries.size() == 1 && entries[0].second.prevLogIndex == Index(3) && entries[0].second.entries.size() == 1);
    }

    void aLostChunkIsSentAgainAfterAWhile() // etcd: SnapshotFailure
    {
        Machine machine = sending();
        std::size_t withBytes = 0;
        for (int beat = 0; beat < 6; ++beat) {
            machine.fire(Timer::Heartbeat);
            for (const auto& [to, chunk] : machine.sent<InstallSnapshot>())
                withBytes += chunk.offset == 0 && chunk.data.length > 0 ? 1 : 0;
        }
        QVERIFY(withBytes >= 1);
        QVERIFY(of(machine, 2).state == ProgressState::Snapshot);
    }

    void sendAppendForProgressProbe() // etcd: one message until it is answered, and one a heartbeat
    {
        Machine machine(3);
        machine.becomeLeader();
        machine.propose({"a"}).propose({"b"});
        QVERIFY(machine.sent<AppendEntries>().empty()); // the blank entry of the term is on its way
        machine.fire(Timer::Heartbeat);
        QCOMPARE(machine.sent<AppendEntries>().size(), std::size_t{2}); // to each of them one
        machine.receive(2, EntriesRejected{Term(1), Index(9), Index(1), Term(), 1}); // of nothing that was asked
        QVERIFY(machine.sent<AppendEntries>().empty());
    }

    void sendAppendForProgressReplicate() // etcd: ahead of the answers
    {
        Machine machine(3);
        machine.becomeLeader().acknowledge(2, 1);
        for (std::uint64_t index = 2; index <= 5; ++index) {
            machine.propose({"x"});
            const auto entries = machine.sent<AppendEntries>();
            QVERIFY(entries.size() == 1 && entries[0].first == S(2) && entries[0].second.prevLogIndex == Index(index - 1));
        }
        QCOMPARE(of(machine, 2).inflight, std::size_t{4});
    }

    // ---------------------------------------------------------------- all together
    void slowNodeRestore() // etcd: SlowNodeRestore
    {
        ClusterSetup setup = ClusterSetup::ofSize(3);
        setup.adjust = [](RaftOptions& options) {
            options.keptEntries = 0;
            options.maxChunkBytes = 30;
        };
        TestCluster cluster(setup);
        Invariants invariants(cluster);
        cluster.watch(&invariants);
        cluster.startLedBy(1);
        cluster.isolate(3);
        for (int i = 0; i < 20; ++i)
            cluster.propose(1, "x" + std::to_string(i));
        cluster.deliverAll();
        cluster.step(1, TakeSnapshot{});
        cluster.heal();
        for (int beat = 0; beat < 10; ++beat) {
            cluster.heartbeat(1);
            cluster.deliverAll();
        }
        QVERIFY(cluster.raft(3).snapshot() && cluster.raft(3).snapshot()->index == cluster.raft(1).snapshot()->index);
        cluster.propose(1, "after");
        cluster.deliverAll();
        cluster.heartbeat(1);
        cluster.deliverAll();
        QCOMPARE(cluster.raft(3).commitIndex().value(), cluster.raft(1).commitIndex().value());
        QCOMPARE(cluster.member(S(3)).applied.size(), cluster.member(S(1)).applied.size());
        QVERIFY2(!invariants.isBroken(), invariants.breach().c_str());
    }

    // S3 and S2 both lead term 2. The follower has committed S3's entries, which does not make them S2's.
    void theShortcutHidesNoConflictWithASecondLeaderOfTheTerm()
    {
        const auto after = [](const RaftMessage& message) {
            RaftOptions options;
            options.rules.set(Rule::Votes1, true);
            Machine machine(3, {}, std::move(options));
            machine.receive(3, append(2, 3, 0, 0, {1, 2, 2}, 3));
            machine.receive(2, message);
            return machine;
        };
        QCOMPARE(after(append(2, 2, 1, 1, {}, 0)).sent<EntriesAccepted>().at(0).second.matchIndex.value(), 3U);
        QCOMPARE(after(append(2, 2, 2, 1, {}, 0)).sent<EntriesRejected>().size(), 1U);
        QCOMPARE(termsOf(after(append(2, 2, 1, 1, {1}, 0))->log()), (std::vector<std::uint64_t>{1, 1}));
        QCOMPARE(after(wholeOf(*snapshotBehind({1, 1}), 2)).only<RestoreSnapshot>().size(), 1U);
    }
};

RAFTARIUM_TEST(TestSnapshots, QCoreApplication)

} // namespace tst_snapshots

#include "tst_snapshots.moc"
