// SPDX-License-Identifier: MIT
#include <QTest>

#include "tests/support/consensus/machine.h"
#include "tests/support/testclass.h"

namespace tst_recoveryquorum {

using namespace raft;
using namespace raft::test;

namespace {

constexpr std::uint64_t number = 7; // of every recovering node's start

// S1 starts an election. Some nodes grant their votes, and the others abstain.
bool wins(Machine& machine, const std::vector<std::uint64_t>& abstaining,
          const std::vector<std::uint64_t>& granting = {})
{
    machine.fire(Timer::Election);
    for (const std::uint64_t peer : abstaining)
        machine.receive(peer, VoteRejected{machine->currentTerm(), {}, false, number, true});
    for (const std::uint64_t peer : granting)
        machine.receive(peer, VoteAccepted{machine->currentTerm(), false});
    return machine->role() == Role::Leader;
}

EntriesAccepted recoveringWith(Machine& machine, std::uint64_t match)
{
    return {machine->currentTerm(), Index(match), Index(match), 1, number};
}

bool readmits(Machine& machine)
{
    const auto heartbeats = machine.fire(Timer::Heartbeat).sent<AppendEntries>();
    return std::ranges::any_of(heartbeats, [](const auto& each) { return each.second.readmits == number; });
}

} // namespace

// Steps 5 and 6 of docs/reference/recovery.md.
class TestRecoveryQuorum : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anAbstentionCountsFromTheNextElectionOn()
    {
        Machine machine(2);
        QVERIFY(!wins(machine, {2}));
        QVERIFY(wins(machine, {2}));
    }

    void halfOfTheVotersMustBeIntact()
    {
        Machine three(3), four(4);
        QVERIFY(!wins(three, {2, 3}) && !wins(three, {2, 3}));
        QVERIFY(!wins(four, {2, 3, 4}) && !wins(four, {2, 3, 4}));
        QVERIFY(wins(four, {2}, {3}));
    }

    void aNodeAbstainsOnlyIfItMay()
    {
        for (const bool mayAbstain : {false, true}) {
            RaftOptions options = Machine(2)->options();
            options.mayAbstain = mayAbstain;
            Raft raft(options, Restored{Incarnation(number), Term(1), {}, {}, {}, nullptr, true}, {});
            Effects effects;
            raft.start(Time(), effects);
            raft.step(Time(), Receive{S(2), ask(1, 2)}, effects);
            QCOMPARE(sent<VoteRejected>(effects).at(0).second.abstains, mayAbstain);
        }
    }

    // S1 holds the removal of S3, but S2 and S3 may have gone on without it.
    void anUncommittedDirectChangeAlsoNeedsThePreviousVoters()
    {
        DiskContent disk = diskWith(1, {1});
        Entry removal;
        removal.term = Term(1);
        removal.type = EntryType::Configuration;
        removal.data = encodeConfiguration(Configuration::ofVoters({S(1), S(2)}));
        disk.log.append(std::make_shared<const Entry>(removal));
        Machine machine(3, disk);
        QVERIFY(!wins(machine, {2}) && !wins(machine, {2}));
        QVERIFY(wins(machine, {2}, {3}));
    }

    void anEarlyReadmissionNeedsTheEntryOnHalfOfTheVoters()
    {
        Machine machine(4);
        QVERIFY(!wins(machine, {2}) && wins(machine, {2}, {3}));
        machine.receive(2, recoveringWith(machine, 1)).fire(Timer::Heartbeat);
        machine.receive(2, recoveringWith(machine, 2)).acknowledge(3, 1);
        QVERIFY(!readmits(machine));
        machine.acknowledge(3, 2);
        QVERIFY(readmits(machine));
        QVERIFY(machine->commitIndex().isZero());
    }

    void onlyALeaderThatHasCommittedReadmitsEarly()
    {
        for (const bool hasCommitted : {false, true}) {
            Machine machine(2);
            machine.becomeLeader().acknowledge(2, hasCommitted ? 1 : 0);
            machine.receive(2, recoveringWith(machine, 0)).fire(Timer::Quorum);
            QCOMPARE(machine->role() == Role::Leader, hasCommitted);
        }
    }

    void aForcedRecoveryEndsWithTheFirstCommit()
    {
        Machine machine(3);
        machine->forceRecovery(Time(), machine.effects);
        machine.finishWrites();
        machine.receive(2, VoteRejected{Term(1), {}, false, number, false}).acknowledge(3, 1);
        QCOMPARE(machine->commitIndex().value(), 1U);
        machine.receive(2, ask(2, 2));
        QVERIFY(!wins(machine, {2, 3}));
    }
};

RAFTARIUM_TEST(TestRecoveryQuorum, QCoreApplication)

} // namespace tst_recoveryquorum

#include "tst_recoveryquorum.moc"
