// SPDX-License-Identifier: MIT
// The corners of raftcore/node/clients/resending.cpp, step by step. answers_test has whole runs.
#include "raftcore/consensus/ruleset.h"
#include "tests/raftcore/node/desk.h"
#include "tests/support/testclass.h"

#include <random>
#include <set>

namespace resending_test {

using namespace raft;
using namespace std::chrono_literals;

namespace {

// S1 leads, and the client asks S2.
struct ResendDesk : Desk {
    explicit ResendDesk(RuleSet rules = RuleSet::Basic) : Desk(rulesOf(rules)) { elect(1); }

    void pass(int leader, int heartbeats)
    {
        for (; heartbeats > 0; --heartbeats) {
            now += 50ms;
            beat(leader);
        }
    }
    void cutOff(const char* name)
    {
        drops = [node = NodeId(name)](const NodeId& from, const NodeId& to, const Message&) {
            return from == node || to == node;
        };
    }
    void dropOnce(bool (*isIt)(const Message&))
    {
        drops = [isIt, isDone = false](const NodeId&, const NodeId&, const Message& message) mutable {
            return isIt(message) && !std::exchange(isDone, true);
        };
    }
    // S1 appends the client's batch, and is then cut off.
    void strandAtFirstLeader(const char* data, const char* alsoAt = "")
    {
        drops = [to = NodeId(alsoAt)](const NodeId& from, const NodeId& receiver, const Message& message) {
            return from == NodeId("S1") ? receiver != to : !isForward(message);
        };
        append(2, 1, {data});
        settle();
        cutOff("S1");
    }
    Index lastIndex(int number) { return at(number).replica->raft().log().lastIndex(); }
};

} // namespace

class ResendingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLostForwardIsResentAtTheNextHeartbeat()
    {
        ResendDesk desk;
        desk.dropOnce(isForward);
        desk.append(2, 1, {"set x 1", "set y 2"});
        desk.settle();
        QVERIFY(desk.host(2).answers.empty());
        desk.pass(1, 1);
        QCOMPARE(desk.accepted(2, 1)->result, "ok\nok");
        QCOMPARE(desk.entriesWith(1, "set x 1"), 1);
    }

    void aLostAcceptanceIsTakenFromTheOwnLog()
    {
        ResendDesk desk;
        desk.drops = [](const NodeId&, const NodeId&, const Message& message) {
            return isForwardResult(message);
        };
        desk.append(2, 1, {"set x 1", "cas x 5 6"});
        desk.append(1, 7, {"set x 1", "cas x 5 6"});
        desk.settle();
        desk.pass(1, 1);
        QCOMPARE(desk.accepted(2, 1)->result, desk.accepted(1, 7)->result);
        QCOMPARE(desk.accepted(2, 1)->lastIndex, Index(4));
    }

    void aLostRefusalIsRepeated()
    {
        ResendDesk desk;
        desk.dropOnce(isForwardResult);
        desk.append(2, 1, {"set x 1"}, Index(9));
        desk.settle();
        QVERIFY(desk.host(2).answers.empty());
        desk.pass(1, 2);
        QVERIFY(refusedFor<why::LogMoved>(desk.rejected(2, 1)));
    }

    void theNextLeaderAppendsALoneWriteWithoutANoOp_data()
    {
        QTest::addColumn<int>("next");
        QTest::newRow("the node that was asked") << 2;
        QTest::newRow("another node") << 3;
    }

    void theNextLeaderAppendsALoneWriteWithoutANoOp()
    {
        QFETCH(int, next);
        ResendDesk desk;
        desk.strandAtFirstLeader("set x 1");
        desk.elect(next);
        QCOMPARE(desk.accepted(2, 1)->lastIndex, Index(1));
        QCOMPARE(desk.lastIndex(next), Index(1));
    }

    void aCopyThatTheNextLeaderHoldsIsCommittedAndNotAppendedAgain_data()
    {
        QTest::addColumn<int>("holder");
        QTest::addColumn<int>("rules");
        for (const RuleSet rules : {RuleSet::Basic, RuleSet::Figure2}) {
            QTest::addRow("the node that was asked, %s", std::string(toString(rules)).c_str())
                << 2 << static_cast<int>(rules);
            QTest::addRow("another node, %s", std::string(toString(rules)).c_str())
                << 3 << static_cast<int>(rules);
        }
    }

    void aCopyThatTheNextLeaderHoldsIsCommittedAndNotAppendedAgain()
    {
        QFETCH(int, holder);
        QFETCH(int, rules);
        ResendDesk desk(static_cast<RuleSet>(rules));
        desk.strandAtFirstLeader("set x 1", holder == 2 ? "S2" : "S3");
        desk.elect(holder);
        desk.pass(holder, 3);
        QCOMPARE(desk.accepted(2, 1)->entries.front()->term, Term(1));
        QCOMPARE(desk.entriesWith(holder, "set x 1"), 1);
    }

    // S3 appends the second copy, but S1 comes back with the first one, as in Figure 8.
    void theEarlierCopyMayStillWin()
    {
        ResendDesk desk;
        desk.strandAtFirstLeader("set x 1");
        desk.drops = [](const NodeId& from, const NodeId& to, const Message& message) {
            return from == NodeId("S1") || to == NodeId("S1")
                || kindOf(message) == MessageKind::AppendEntries;
        };
        desk.elect(3);
        QCOMPARE(desk.entriesWith(3, "set x 1"), 1);
        desk.cutOff("S3");
        desk.beat(1); // It learns of the later term.
        desk.elect(1);
        desk.pass(1, 3);
        QCOMPARE(desk.accepted(2, 1)->entries.front()->term, Term(1));
        QCOMPARE(desk.entriesWith(1, "set x 1"), 1);
    }

    void aRefusalWaitsUntilTheEarlierCopyCannotWin()
    {
        ResendDesk desk;
        desk.strandAtFirstLeader("set x 1");
        std::optional<Forward> resent;
        desk.drops = [&resent](const NodeId& from, const NodeId& to, const Message& message) {
            if (const auto* forward = std::get_if<Forward>(&message))
                resent = *forward;
            return from == NodeId("S1") || to == NodeId("S1") || isForward(message);
        };
        desk.elect(3);
        ForwardResult refusal;
        refusal.request = resent.value_or(Forward()).request;
        putReason(refusal, why::Overloaded{});
        desk.at(2).replica->receive(desk.now, NodeId("S3"), Incarnation(1), refusal, desk.host(2));
        QVERIFY(resent && desk.host(2).answers.empty());
        desk.cutOff("S1");
        desk.pass(3, 3);
        QVERIFY(desk.accepted(2, 1) != nullptr);
    }

    void aWriteInDoubtIsUnknownIfTheNodeStops()
    {
        ResendDesk desk;
        desk.strandAtFirstLeader("set x 1", "S2");
        desk.drops = [](const NodeId& from, const NodeId& to, const Message& message) {
            return from == NodeId("S1") || to == NodeId("S1")
                || std::holds_alternative<AppendEntries>(message);
        };
        desk.elect(2);
        desk.at(2).replica->abandonRequests(desk.host(2));
        QVERIFY(unknownFor<why::NodeStopped>(desk.rejected(2, 1)));
    }

    void aDeposedLeaderRefusesAlsoWhatLiesBeyondTheNewLog()
    {
        ResendDesk desk;
        desk.cutOff("S1");
        for (std::uint64_t serial = 1; serial <= 3; ++serial)
            desk.append(1, serial, {"set lost 1"});
        desk.elect(3);
        desk.drops = nullptr;
        desk.pass(3, 3);
        QCOMPARE(desk.lastIndex(3), Index(1));
        for (std::uint64_t serial = 1; serial <= 3; ++serial)
            QVERIFY(refusedFor<why::Overwritten>(desk.rejected(1, serial)));
    }

    void aBatchThatASnapshotMayHoldIsNotResent()
    {
        ResendDesk desk(RuleSet::Figure2);
        RaftTuning tuning;
        tuning.keptEntries = 0;
        desk.at(3).replica->tune(desk.now, tuning, desk.host(3));
        desk.drops = [](const NodeId&, const NodeId& to, const Message&) { return to == NodeId("S2"); };
        desk.append(2, 1, {"set x 1"});
        desk.settle();
        desk.elect(3);
        desk.at(3).replica->takeSnapshot(desk.now, desk.host(3));
        desk.settle();
        desk.drops = nullptr;
        desk.pass(3, 5);
        QVERIFY(!desk.host(2).snapshots.empty());
        QCOMPARE(desk.entriesWith(3, "set x 1"), 0);
        QVERIFY(desk.accepted(2, 1) != nullptr);
        QCOMPARE(desk.accepted(2, 1)->result, "ok");
    }

    void aBatchThatWasGivenUpNeitherHoldsUpNorFollowsALaterOne()
    {
        ResendDesk desk;
        std::optional<Forward> late;
        desk.drops = [&late](const NodeId&, const NodeId&, const Message& message) {
            const auto* forward = std::get_if<Forward>(&message);
            const bool isFirst = forward != nullptr && forward->entries.front().serial == 1;
            late = isFirst ? *forward : late;
            return isFirst;
        };
        desk.append(2, 1, {"set x 1"});
        desk.pass(1, 18);
        desk.append(2, 2, {"set x 2"});
        desk.pass(1, 2);
        QVERIFY(desk.host(2).answers.empty());
        desk.at(2).replica->expireRequests(desk.now, desk.host(2));
        QVERIFY(unknownFor<why::TimedOut>(desk.rejected(2, 1)));
        desk.pass(1, 2);
        QVERIFY(desk.accepted(2, 2) != nullptr);
        desk.at(1).replica->receive(desk.now, NodeId("S2"), Incarnation(1), late.value(), desk.host(1));
        desk.pass(1, 2);
        QCOMPARE(desk.entriesWith(1, "set x 1"), 0);
    }

    // The first leader has no room for the first batch, and its refusal is lost.
    void aRefusedBatchIsNotResentBehindALaterOne()
    {
        ResendDesk desk(RuleSet::Figure2);
        RaftTuning tuning;
        tuning.maxUncommittedBytes = 500;
        desk.at(1).replica->tune(desk.now, tuning, desk.host(1));
        desk.drops = [](const NodeId& from, const NodeId&, const Message& message) {
            return from == NodeId("S1") ? isForwardResult(message) : !isForward(message);
        };
        const std::string large = "set x " + std::string(1'000, '1');
        desk.append(2, 1, {large});
        desk.append(2, 2, {"set x 2"});
        desk.settle();
        desk.cutOff("S1");
        desk.elect(3);
        desk.append(3, 9, {"set y 3"});
        desk.pass(3, 5);
        QVERIFY(desk.accepted(2, 2) != nullptr);
        QVERIFY(refusedFor<why::OutOfOrder>(desk.rejected(2, 1)));
        QCOMPARE(desk.entriesWith(3, large), 0);
    }

    void closingASessionDoesNotAnswerItsBatchWithTheSameSerial()
    {
        ResendDesk desk;
        desk.at(2).replica->submit(desk.now, {{"client", 1, RegisterRequest{}}}, desk.host(2));
        desk.pass(1, 2);
        const Index session = desk.accepted(2, 1)->lastIndex;
        desk.drops = [](const NodeId&, const NodeId&, const Message& message) {
            return isForwardResult(message);
        };
        desk.at(2).replica->submit(desk.now,
                                   {{"client", 2, AppendRequest{{"set x 1"}, Index(99), {}, session, 0, 3}},
                                    {"client", 3, CloseRequest{session}}},
                                   desk.host(2));
        desk.pass(1, 2);
        QCOMPARE(desk.at(2).replica->appliedIndex(), session.next());
        QVERIFY(desk.accepted(2, 2) == nullptr);
    }

    void aClientsRetryIsNotTakenForItsFirstAttempt()
    {
        ResendDesk desk;
        desk.append(1, 9, {"set x 1"});
        desk.settle();
        desk.dropOnce(isForward);
        desk.append(2, 1, {"cas x 1 2"});
        desk.at(3).replica->submit(desk.now, {{"client", 1, AppendRequest{{"cas x 1 2"}, {}, {}}, 1}},
                                   desk.host(3));
        desk.settle();
        desk.beat(1);
        QCOMPARE(desk.accepted(3, 1)->lastIndex, Index(2));
        QVERIFY(desk.host(2).answers.empty());
        desk.pass(1, 1);
        QCOMPARE(desk.accepted(2, 1)->lastIndex, Index(3));
    }

    void theLeaderTakesEachNumberOnceHoweverLateItComes_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 1; seed <= 3; ++seed)
            QTest::addRow("%u", seed) << seed;
    }

    void theLeaderTakesEachNumberOnceHoweverLateItComes()
    {
        QFETCH(unsigned, seed);
        using enum ForwardHistory::Standing;
        const ForwardHistory::Sender sender{NodeId("S2"), {}};
        const Incarnation incarnation(1);
        ForwardHistory history;
        std::set<std::uint64_t> seen;
        std::mt19937_64 random(seed);
        for (std::uint64_t newest = 1; newest < 20 * ForwardHistory::capacity; ++newest) {
            const std::uint64_t number = random() % 3 == 0 ? 1 + (random() % newest) : newest;
            const bool isNew = seen.insert(number).second, isRefused = number % 2 == 0;
            QCOMPARE(history.isNew(sender, incarnation, number), isNew);
            const auto standing = history.meet(sender, incarnation, number);
            QCOMPARE(standing == New, isNew);
            QVERIFY(isNew || !isRefused || (standing == Answered && !history.answer(sender, number)->ok));
            ForwardResult answer;
            answer.request = number;
            answer.ok = !isRefused;
            history.setAnswer(sender, incarnation, answer);
        }
    }
};

RAFTARIUM_TEST(ResendingTest, QCoreApplication)

} // namespace resending_test

#include "resending_test.moc"
