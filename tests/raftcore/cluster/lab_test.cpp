// SPDX-License-Identifier: MIT
#include <QTest>

#include "tests/raftcore/cluster/labscene.h"

#include "raftcore/trace/jsontext.h"
#include "tests/support/testclass.h"

#include <set>

namespace lab_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;

namespace {

// Everything that a schedule can hold comes, and goes.
LabOptions eventful(std::uint64_t seed)
{
    LabOptions options;
    options.seed = seed;
    options.delay = Duration(4'000);
    options.jitter = Duration(2'000);
    options.diskLatency = Duration(1'000);
    command::AppendStream stream;
    stream.perSecond = 50;
    options.schedule = {
        at(0, command::Inflict{trace::fault::Loss{{}, {}, 20'000}}),
        at(0, command::Inflict{trace::fault::Duplicate{{}, {}, 20'000}}),
        at(500, stream),
        at(2'000, command::KillLeader{}),
        at(3'000, command::HealAll{}),
        at(4'000, command::PauseNode{NodeId("S2")}),
        at(4'700, command::ResumeNode{NodeId("S2")}),
        at(5'000, command::Inflict{trace::fault::Partition{"free", {{NodeId("S1"), NodeId("S2")}, {NodeId("S3"), NodeId("S4"), NodeId("S5")}}}}),
        at(6'500, command::HealAll{}),
        at(7'000, command::Transfer{NodeId("S4")}),
        at(8'000, command::TakeSnapshot{NodeId("S1")}),
        at(8'500, command::SetRule{Rule::PreVote, false}),
    };
    return options;
}

} // namespace

class LabTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLeaderIsElectedAndEntriesAreCommitted();
    void theSameSeedGivesTheSameRun();
    void aForkThatIsLeftAloneGoesOnLikeTheOriginal();
    void aForkIsFreeOfWhatWasDoneByHandLater();
    void itStopsWhenNothingIsLeftToHappen();
    void onlyATimerThatIsSetRunsOut();
    void whatWouldDoNothingIsRefusedInWords();
    void everyCompilerMakesTheSameRun();
};

void LabTest::aLeaderIsElectedAndEntriesAreCommitted()
{
    Lab lab(eventful(1), judges());
    lab.runUntil(Time(10'000'000));
    QCOMPARE(lab.now(), Time(10'000'000));
    QCOMPARE(lab.refusals(), std::uint64_t{0});
    const trace::ClusterState state = stateOf(*lab.trace());
    QCOMPARE(state.violationCount, std::uint64_t{0});
    QVERIFY(state.leader() != nullptr);
    QVERIFY(state.highestCommit > Index(300));
    QVERIFY(state.highestTerm > Term(2));
    for (const trace::NodeState& node : state.nodes)
        QVERIFY2(node.commitIndex.value() + 20 > state.highestCommit.value(), node.id.toString().c_str());
    QVERIFY(lab.core().network().addsUp());
}

void LabTest::theSameSeedGivesTheSameRun()
{
    Lab first(eventful(7)), second(eventful(7)), other(eventful(8));
    first.runUntil(Time(10'000'000));
    while (second.now() < Time(10'000'000)) // in other portions
        second.runUntil(std::min(second.now() + Time(333'333), Time(10'000'000)));
    other.runUntil(Time(10'000'000));
    QCOMPARE(second.trace()->size(), first.trace()->size());
    QCOMPARE(second.trace()->hash(), first.trace()->hash());
    QVERIFY(other.trace()->hash() != first.trace()->hash());
}

void LabTest::aForkThatIsLeftAloneGoesOnLikeTheOriginal()
{
    Lab original(eventful(3));
    original.runUntil(Time(2'500'000));
    QVERIFY(original.give(command::AppendCommand{{}, "you", {"set by-hand 1"}, {}, {}}));
    original.runUntil(Time(6'000'000));
    QVERIFY(original.give(command::PauseNode{NodeId("S5")}));
    original.runUntil(Time(6'000'000));
    const std::uint64_t n = original.trace()->size() * 3 / 4;
    const std::unique_ptr<Lab> fork = forkLab(original, n);
    QVERIFY(fork != nullptr);
    QVERIFY(fork->trace()->size() >= n);
    trace::Event mine, theirs;
    fork->runUntil(Time(5'900'000)); // before the hand came in
    for (std::uint64_t k = 1; k <= fork->trace()->size(); ++k) {
        QVERIFY(fork->trace()->read(k, mine) && original.trace()->read(k, theirs));
        QVERIFY2(mine == theirs, std::to_string(k).c_str());
    }
}

void LabTest::aForkIsFreeOfWhatWasDoneByHandLater()
{
    Lab original(eventful(4));
    original.runUntil(Time(1'000'000));
    const std::uint64_t before = original.trace()->size();
    QVERIFY(original.give(command::KillLeader{}));
    original.runUntil(Time(1'500'000));
    const std::unique_ptr<Lab> undone = forkLab(original, before);
    undone->runUntil(Time(1'500'000));
    const trace::ClusterState state = stateOf(*undone->trace());
    for (const trace::NodeState& node : state.nodes)
        QVERIFY(node.up);
    undone->runUntil(Time(2'100'000)); // what was planned from the beginning is still to come
    QVERIFY(!stateOf(*undone->trace()).node(state.leader()->id)->up);
}

void LabTest::itStopsWhenNothingIsLeftToHappen()
{
    LabOptions options;
    options.nodes = 1;
    options.schedule = {at(1'000, command::KillNode{NodeId("S1")})};
    Lab lab(options);
    lab.runUntil(Time(5'000'000));
    QVERIFY(!lab.nextTime());
    QVERIFY(!lab.step());
    QCOMPARE(lab.now(), Time(5'000'000));
}

// Also the one that waits for requests: it is why a node speaks up though nothing came in.
void LabTest::onlyATimerThatIsSetRunsOut()
{
    LabOptions options = eventful(5);
    for (int at = 1'200; at < 9'000; at += 450) {
        for (const char* node : {"S1", "S2", "S3", "S4", "S5"})
            options.schedule.push_back(test::at(at, command::TimeOutNode{NodeId(node)})); // leaders, too
    }
    Lab lab(options, judges());
    lab.runUntil(Time(10'000'000));
    std::set<std::pair<NodeId, Timer>> set;
    std::size_t requests = 0;
    bool isSound = true;
    lab.trace()->forEach(1, lab.trace()->size(), [&](const trace::Event& event) {
        if (const auto* timer = std::get_if<trace::TimerSet>(&event.body)) {
            if (timer->deadline)
                set.emplace(event.node, timer->timer);
            else
                set.erase({event.node, timer->timer});
        } else if (const auto* fired = std::get_if<trace::TimerFired>(&event.body)) {
            isSound = set.erase({event.node, fired->timer}) == 1;
            requests += fired->timer == Timer::Request ? 1U : 0U;
        } else if (std::holds_alternative<trace::Stopped>(event.body)) {
            std::erase_if(set, [&](const auto& each) { return each.first == event.node; });
        }
        return isSound;
    });
    QVERIFY(isSound);
    QVERIFY(requests > 0);
}

void LabTest::whatWouldDoNothingIsRefusedInWords()
{
    Lab lab(LabOptions{}, judges());
    lab.runUntil(Time(2'000'000));
    const NodeId leader = stateOf(*lab.trace()).leader()->id;
    const auto refusal = [&lab](Command command) {
        const Result<Ok> given = lab.give(command);
        return given ? std::string() : given.error().message;
    };
    QCOMPARE(refusal(command::TakeSnapshot{leader}), std::string());
    QCOMPARE(refusal(command::TakeSnapshot{leader}), leader.toString() + " has applied no new entries, so there is nothing to snapshot.");
    QCOMPARE(refusal(command::ForgetLeader{leader}), leader.toString() + " has no leader to forget.");
    QCOMPARE(refusal(command::AbortTransfer{}), "The leader, " + leader.toString() + ", is not transferring leadership.");
    QCOMPARE(refusal(command::Transfer{}), std::string());
    QCOMPARE(refusal(command::AbortTransfer{}), std::string());
}

// A run is a function of its seed and schedule, not of who compiled it, nor with which options. What changes what nodes do,
// or what events say, changes this number: then take the new one, which the failure shows, and be sure that it is meant.
void LabTest::everyCompilerMakesTheSameRun()
{
    const auto hashOf = [](std::initializer_list<OldBehavior> behaviors) {
        LabOptions options = eventful(7);
        for (const OldBehavior behavior : behaviors)
            options.corrections[behavior] = Corrections::never;
        Lab lab(options, judges());
        lab.runUntil(Time(10'000'000));
        return QString::fromStdString(trace::toHex16(lab.trace()->hash()));
    };
    using enum OldBehavior;
    QCOMPARE(hashOf({}), "6f1e2aba95e2c07a");
    QCOMPARE(hashOf({HiddenWaits}), "cb9369dcff26aa62");
    QCOMPARE(hashOf({HiddenWaits, Unordered}), "448b555180e97109"); // Release 0.9.0 made this one, so it must never change.
    QCOMPARE(hashOf({HiddenWaits, Unordered, ForwardsOnce}), "409fbafac4e670c2"); // Release 0.8.0 made this one.
}

RAFTARIUM_TEST(LabTest, QCoreApplication)

} // namespace lab_test

#include "lab_test.moc"
