// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "tests/support/consensus/invariants.h"
#include "tests/support/consensus/machine.h"
#include "tests/support/testclass.h"

namespace tst_rejoining {

using namespace raft;
using namespace raft::test;

// A node whose disk was lost may have given votes and acknowledged entries of which it knows nothing.
class TestRejoining : public QObject {
    Q_OBJECT

    struct Watched {
        explicit Watched(std::size_t nodes) : cluster(nodes), invariants(cluster)
        {
            cluster.watch(&invariants);
            cluster.startLedBy(1);
        }
        void beat(std::uint64_t leader, int times = 1)
        {
            for (; times > 0; --times) {
                cluster.heartbeat(leader);
                cluster.deliverAll();
            }
        }
        // The leader learns that the node is recovering, and never hears from it again.
        void diesWhileRecovering(std::uint64_t number)
        {
            cluster.replaceDisk(S(number));
            beat(1);
            cluster.crash(S(number));
            cluster.advance(Duration(101'000));
        }
        // Returns the reason of the refusal, or nothing.
        std::string change(std::vector<NodeId> voters, std::vector<NodeId> learners = {}, bool isJoint = true)
        {
            cluster.step(1, ChangeMembers{Configuration{std::move(voters), {}, std::move(learners)}, isJoint});
            const MembersChanging first = only<MembersChanging>(cluster.lastEffects()).at(0);
            return std::string(first.what == MembersChanging::What::Refused ? codeOf(first.why) : "");
        }
        bool hasCommitted(const std::vector<NodeId>& voters, const std::vector<NodeId>& learners = {})
        {
            beat(1, 3);
            const Raft& leader = cluster.raft(1);
            return leader.configuration() == Configuration{voters, {}, learners} && leader.commitIndex() == leader.log().lastIndex()
                && !invariants.isBroken();
        }
        TestCluster cluster;
        Invariants invariants;
    };

private Q_SLOTS:
    void itHasNoVoteAndNeverCampaigns()
    {
        Watched all(3);
        all.cluster.replaceDisk(S(2));
        const Raft& raft = all.cluster.raft(2);
        QVERIFY(raft.hasForgotten() && raft.role() == Role::Learner);
        all.cluster.campaign(2);
        QVERIFY(raft.currentTerm().isZero() && all.cluster.packets().empty());
        all.cluster.step(2, Receive{S(3), ask(5, 3, 9, 4)});
        QVERIFY(!only<VoteDecided>(all.cluster.lastEffects()).at(0).granted);
        RequestVote before = ask(6, 3, 9, 4);
        before.pre = true;
        all.cluster.step(2, Receive{S(3), before});
        QVERIFY(!only<VoteDecided>(all.cluster.lastEffects()).at(0).granted);
    }

    // S1 and S2 hold the entry. S2 loses its disk and S1 goes down: S3, which lacks it, must not be elected.
    void whatItAcknowledgedIsNotLost()
    {
        Watched all(3);
        all.cluster.isolate(3);
        all.cluster.propose(1, "acknowledged");
        all.cluster.deliverAll();
        QCOMPARE(all.cluster.raft(1).commitIndex().value(), 2U);
        all.cluster.replaceDisk(S(2));
        all.cluster.crash(S(1));
        all.cluster.heal();
        for (int i = 0; i < 5; ++i) {
            all.cluster.campaign(3);
            all.cluster.deliverAll();
            QVERIFY(all.cluster.raft(3).role() != Role::Leader);
        }
        all.cluster.restart(S(1)); // it holds the entry, and the others can do with it
        all.cluster.campaign(1);
        all.cluster.deliverAll();
        all.cluster.campaign(1);
        all.cluster.deliverAll();
        QVERIFY(all.cluster.raft(1).role() == Role::Leader);
        all.beat(1, 5);
        QVERIFY(!all.cluster.raft(2).hasForgotten());
        QCOMPARE(all.cluster.raft(2).commitIndex().value(), all.cluster.raft(1).commitIndex().value());
        QVERIFY2(!all.invariants.isBroken(), all.invariants.breach().c_str());
    }

    void itCountsForNoMajorityUntilItIsReadmitted()
    {
        Watched all(3);
        all.cluster.replaceDisk(S(2));
        all.cluster.isolate(3);
        all.cluster.propose(1, "x");
        all.beat(1, 5);
        QCOMPARE(all.cluster.raft(2).log().lastIndex().value(), all.cluster.raft(1).log().lastIndex().value());
        QCOMPARE(all.cluster.raft(1).commitIndex().value(), 1U); // S2 holds it, but that is not worth anything yet
        QVERIFY(all.cluster.raft(2).hasForgotten());
        all.cluster.step(1, Read{1, ReadMode::ReadIndex});
        all.cluster.deliverAll();
        QVERIFY(only<ReadReady>(all.cluster.lastEffects()).empty());
        all.cluster.heal();
        all.beat(1, 4);
        QVERIFY(!all.cluster.raft(2).hasForgotten() && all.cluster.raft(2).role() == Role::Follower);
        all.cluster.isolate(3);
        const std::uint64_t before = all.cluster.raft(1).commitIndex().value();
        all.cluster.propose(1, "y");
        all.cluster.deliverAll();
        QCOMPARE(all.cluster.raft(1).commitIndex().value(), before + 1); // now it counts again
        QVERIFY2(!all.invariants.isBroken(), all.invariants.breach().c_str());
    }

    void nobodyNeedsToWriteAnything() // the leader appends a blank entry when nothing else happens
    {
        Watched all(3);
        all.cluster.replaceDisk(S(3));
        const std::uint64_t last = all.cluster.raft(1).log().lastIndex().value();
        all.beat(1, 5);
        QVERIFY(!all.cluster.raft(3).hasForgotten());
        QCOMPARE(all.cluster.raft(1).log().lastIndex().value(), last + 1);
        all.beat(1, 5);
        QCOMPARE(all.cluster.raft(1).log().lastIndex().value(), last + 1); // once
    }

    void aRestartOnTheNewDiskChangesNothing()
    {
        Watched all(3);
        all.cluster.replaceDisk(S(2));
        all.cluster.isolate(3);
        all.beat(1, 3);
        all.cluster.restart(S(2));
        QVERIFY(all.cluster.raft(2).hasForgotten());
        all.cluster.heal();
        all.beat(1, 5);
        QVERIFY(!all.cluster.raft(2).hasForgotten());
        all.cluster.restart(S(2));
        QVERIFY(!all.cluster.raft(2).hasForgotten());
    }

    void itIsReadmittedByItsNumberOnly()
    {
        Machine machine(3);
        Raft forgetful(machine->options(), Restored{Incarnation(7), {}, {}, {}, {}, nullptr, true}, {});
        Effects effects;
        forgetful.start(Time(0), effects);
        const auto hear = [&](std::uint64_t number) {
            AppendEntries beat = append(1, 2, 0, 0);
            beat.readmits = number;
            effects.clear();
            forgetful.step(Time(0), Receive{S(2), beat}, effects);
            while (forgetful.lastDurable() < forgetful.lastWrite())
                forgetful.step(Time(0), WriteFinished{forgetful.lastDurable().next()}, effects);
            return sent<EntriesAccepted>(effects).at(0).second.rejoining;
        };
        QCOMPARE(hear(0), 7U);
        QCOMPARE(hear(6), 7U); // meant for an earlier start
        QVERIFY(forgetful.hasForgotten());
        QCOMPARE(hear(7), 0U);
        QVERIFY(!forgetful.hasForgotten());
    }

    // One that does not know that it lost anything (its file was deleted) is found out, and sent everything anew.
    void aFollowerThatLostEntriesGetsThemAgain()
    {
        Machine machine(3);
        machine.becomeLeader().acknowledge(2, 1);
        machine.fire(Timer::Heartbeat);
        QVERIFY(machine->progress()[0].match == Index(1));
        machine.receive(2, EntriesRejected{Term(1), Index(1), Index(1), Term(), 1}); // late: it was asked before it matched
        QVERIFY(machine->progress()[0].match == Index(1));
        machine.receive(2, EntriesRejected{Term(1), Index(1), Index(1), Term(), 2});
        QVERIFY(machine->progress()[0].match == Index(0));
        const auto again = machine.sent<AppendEntries>();
        QVERIFY(again.size() == 1 && again[0].second.prevLogIndex == Index(0) && again[0].second.entries.size() == 1);
    }

    // Else the new configuration would need it to be committed, and it would need that to be readmitted.
    void whoIsAddedWithoutItsDiskIsReadmittedFirst()
    {
        Watched all(1);
        all.cluster.add(S(2));
        all.cluster.replaceDisk(S(2));
        all.cluster.step(1, ChangeMembers{ClusterSetup::ofSize(2).configuration, true});
        all.cluster.deliverAll();
        all.beat(1, 10);
        const Raft& leader = all.cluster.raft(1);
        QVERIFY(!all.cluster.raft(2).hasForgotten());
        QVERIFY(leader.configuration() == ClusterSetup::ofSize(2).configuration);
        QVERIFY(leader.role() == Role::Leader && leader.configurationIndex() <= leader.commitIndex());
        QVERIFY2(!all.invariants.isBroken(), all.invariants.breach().c_str());
    }

    // An answer from before the loss comes late, when the node has caught up but was not told yet.
    void aLateAnswerOfTheOldDiskReadmitsNobody()
    {
        Watched all(3);
        all.cluster.heartbeat(1);
        std::vector<Packet> late;
        all.cluster.deliverTo(S(2));
        all.cluster.dropIf([&late](const Packet& packet) {
            if (packet.from == S(2))
                late.push_back(packet);
            return packet.from == S(2);
        });
        QVERIFY(!late.empty());
        all.cluster.replaceDisk(S(2));
        for (int k = 0; k < 8; ++k) {
            all.beat(1);
            for (const Packet& packet : late)
                all.cluster.step(1, Receive{packet.from, packet.message});
        }
        QVERIFY(!all.cluster.raft(2).hasForgotten());
        all.cluster.isolate(3);
        all.cluster.propose(1, "with S2 alone");
        all.cluster.deliverAll();
        QVERIFY(all.cluster.raft(1).commitIndex() == all.cluster.raft(1).log().lastIndex());
    }

    // S2 acknowledges an entry and loses its disk, and the acknowledgment arrives after the leader has noticed.
    void aLateAcknowledgmentOfTheOldDiskCommitsNothing()
    {
        Watched all(3);
        all.cluster.isolate(3);
        all.cluster.propose(1, "x");
        all.cluster.deliverTo(S(2));
        all.cluster.replaceDisk(S(2), TestCluster::Crossing::Kept);
        QCOMPARE(all.cluster.packets().size(), 1U);
        all.cluster.heartbeat(1);
        all.cluster.deliverTo(S(2));
        all.cluster.deliver(1);
        all.cluster.deliverAll();
        QCOMPARE(all.cluster.raft(1).commitIndex().value(), 1U);
    }

    // S2 votes for S3 and loses its disk. The vote is valid, and S2 must not give S1 another one in that term.
    void aLateVoteOfTheOldDiskMakesNoSecondLeader()
    {
        Watched all(3);
        all.cluster.cut(3, 1);
        all.cluster.campaign(3);
        all.cluster.deliverTo(S(2));
        all.cluster.replaceDisk(S(2), TestCluster::Crossing::Kept);
        all.cluster.restart(S(1));
        all.cluster.campaign(1);
        all.cluster.deliverAll();
        QVERIFY(all.cluster.raft(3).role() == Role::Leader && all.cluster.raft(1).role() != Role::Leader);
        QVERIFY2(!all.invariants.isBroken(), all.invariants.breach().c_str());
    }

    void itIsReadmittedOnlyWhenItHoldsTheEntry()
    {
        Machine machine(3);
        machine.becomeLeader().receive(2, EntriesAccepted{Term(1), Index(0), Index(1), 1, 7});
        machine.fire(Timer::Heartbeat).acknowledge(3, 2).fire(Timer::Heartbeat);
        QCOMPARE(machine->commitIndex().value(), 2U);
        QCOMPARE(machine.sent<AppendEntries>().at(0).second.readmits, 0U);
        machine.receive(2, EntriesAccepted{Term(1), Index(2), Index(2), 3, 7}).fire(Timer::Heartbeat);
        QCOMPARE(machine.sent<AppendEntries>().at(0).second.readmits, 7U);

        // An answer of the old disk to an earlier round does not show that the news has arrived.
        machine.receive(2, EntriesAccepted{Term(1), Index(1), Index(1), 1}).fire(Timer::Heartbeat);
        QCOMPARE(machine.sent<AppendEntries>().at(0).second.readmits, 7U);
    }

    // The leader took a late answer for news. The node has long been intact, and will never wait for a readmission.
    void aLateAnswerDoesNotExcludeAnIntactNode()
    {
        Machine machine(3);
        machine.becomeLeader().receive(2, EntriesAccepted{Term(1), Index(0), Index(1), 1, 7}).fire(Timer::Heartbeat);
        machine.receive(2, EntriesAccepted{Term(1), Index(1), Index(2), 2});
        QCOMPARE(machine->commitIndex().value(), 2U);
    }

    // An answer to a request of an earlier term repeats that term's round, so the old disk can seem to be up to date.
    void aLateAnswerDoesNotHideARecoveringNode()
    {
        Machine machine(3);
        machine.becomeLeader().receive(2, EntriesAccepted{Term(1), Index(0), Index(1), 1, 7}).fire(Timer::Heartbeat);
        machine.acknowledge(3, 2).receive(2, EntriesAccepted{Term(1), Index(1), Index(2), 2, 7}).fire(Timer::Heartbeat);
        machine.receive(2, EntriesRejected{Term(1), Index(9), Index(1), Term(), 40}).fire(Timer::Heartbeat);
        machine.receive(2, EntriesAccepted{Term(1), Index(2), Index(2), 4, 7}).fire(Timer::Heartbeat);
        machine.acknowledge(3, 3).receive(2, EntriesAccepted{Term(1), Index(2), Index(3), 5, 7}).fire(Timer::Heartbeat);
        QCOMPARE(machine.sent<AppendEntries>().at(0).second.readmits, 7U);
    }

    void oneThatDiedWhileRecoveringIsRemovedAndReplaced()
    {
        for (const bool isJoint : {true, false}) {
            for (const bool addsFirst : {true, false}) {
                Watched all(3);
                all.cluster.add(S(4));
                all.diesWhileRecovering(2);
                const auto between = addsFirst ? std::vector{S(1), S(2), S(3), S(4)} : std::vector{S(1), S(3)};
                QCOMPARE(all.change(between, {}, isJoint), "");
                QVERIFY(all.hasCommitted(between));
                QCOMPARE(all.change({S(1), S(3), S(4)}, {}, isJoint), "");
                QVERIFY(all.hasCommitted({S(1), S(3), S(4)}));
            }
        }
    }

    void oneThatAnswersButNeverCatchesUpIsRemoved()
    {
        Machine machine(3);
        machine.becomeLeader();
        for (std::uint64_t round = 1; round <= 41; ++round) {
            machine.acknowledge(3, machine->log().lastIndex().value()).receive(2, EntriesAccepted{Term(1), {}, {}, round, 7});
            machine.step(ChangeMembers{Configuration::ofVoters({S(1), S(3)}), true});
            QCOMPARE(machine->configuration().isJoint(), round == 41);
            machine.fire(Timer::Heartbeat);
        }
    }

    void aChangeThatWaitsForNewcomersGoesOnWithoutIt()
    {
        Watched all(3);
        all.cluster.add(S(4));
        all.cluster.isolate(4);
        QCOMPARE(all.change({S(1), S(3), S(4)}), "");
        all.diesWhileRecovering(2);
        all.cluster.heal();
        QVERIFY(all.hasCommitted({S(1), S(3), S(4)}));
    }

    void aLearnerThatDiedWhileRecoveringIsRemovedButNotPromoted()
    {
        Watched all(3);
        all.cluster.add(S(4));
        QCOMPARE(all.change({S(1), S(2), S(3)}, {S(4)}), "");
        all.beat(1);
        all.diesWhileRecovering(4);
        QCOMPARE(all.change({S(1), S(2), S(3), S(4)}), "not-caught-up");
        QCOMPARE(all.change({S(1), S(2)}, {S(4)}), "");
        QVERIFY(all.hasCommitted({S(1), S(2)}, {S(4)}));
        QCOMPARE(all.change({S(1), S(2)}), "");
        QVERIFY(all.hasCommitted({S(1), S(2)}));
    }

    void aChangeNeedsMajoritiesThatAreIntactAndAnswer()
    {
        Watched all(5);
        all.diesWhileRecovering(2);
        all.cluster.crash(S(5));
        all.cluster.advance(Duration(400'000));
        all.beat(1);
        QCOMPARE(all.change({S(1), S(2)}), "not-caught-up");
        QCOMPARE(all.change({S(1), S(2), S(3), S(5)}), "not-caught-up");
        all.cluster.isolate(4); // now the present voters cannot commit the joint configuration
        all.cluster.advance(Duration(400'000));
        all.beat(1);
        QCOMPARE(all.change({S(1), S(3)}), "not-caught-up");
        all.cluster.heal();
        all.beat(1);
        QCOMPARE(all.change({S(1), S(3)}), "");
        QVERIFY(all.hasCommitted({S(1), S(3)}));
    }

    void aWaitingChangeThatNeedsItIsGivenUp()
    {
        Watched all(3);
        all.cluster.add(S(4));
        all.cluster.isolate(4);
        QCOMPARE(all.change({S(2), S(4)}), "");
        all.diesWhileRecovering(2);
        all.cluster.heal();
        QVERIFY(all.hasCommitted({S(1), S(2), S(3)}, {S(4)}));
        all.cluster.advance(std::chrono::seconds(31));
        all.beat(1);
        QCOMPARE(all.change({S(1), S(3), S(4)}), "");
        QVERIFY(all.hasCommitted({S(1), S(3), S(4)}));
    }

    void membersDoNotChangeMeanwhile() // a smaller majority might need it
    {
        Watched all(3);
        all.cluster.replaceDisk(S(2));
        all.cluster.isolate(3);
        all.beat(1, 2);
        ChangeMembers change{ClusterSetup::ofSize(2).configuration, true};
        all.cluster.step(1, change);
        const auto refused = only<MembersChanging>(all.cluster.lastEffects());
        QVERIFY(refused.size() == 1 && refused[0].what == MembersChanging::What::Refused);
        QVERIFY(std::holds_alternative<why::NotCaughtUp>(refused[0].why));
    }
};

RAFTARIUM_TEST(TestRejoining, QCoreApplication)

} // namespace tst_rejoining

#include "tst_rejoining.moc"
