// SPDX-License-Identifier: MIT
// The ways to decide who starts an election: the switch, a pinned timeout and a scenario's first step.
#include <QtTest>

#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "tests/support/testclass.h"

namespace byhand {

using namespace raft;
using namespace raft::cluster;
using namespace std::chrono_literals;

const NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5");

LabOptions optionsOf(std::uint64_t seed, RuleSet rules, bool byHand)
{
    LabOptions options;
    options.seed = seed;
    options.rules = rulesOf(rules);
    options.firstElectionAfter = {};
    options.electionsByHand = byHand;
    return options;
}

void give(Lab& lab, const Command& given, Duration thenWait = {})
{
    const Result<Ok> done = lab.give(given);
    QVERIFY2(done, done ? "" : done.error().message.c_str());
    lab.runUntil(lab.now() + thenWait);
}

trace::ClusterState stateOf(const Lab& lab)
{
    return trace::History(lab.trace()).stateAfter(lab.trace()->size());
}

NodeId leaderOf(const Lab& lab)
{
    const trace::ClusterState state = stateOf(lab);
    return state.leader() != nullptr ? state.leader()->id : NodeId();
}

int timeoutsAfter(const Lab& lab, std::uint64_t n)
{
    int count = 0;
    lab.trace()->forEach(n + 1, lab.trace()->size(), [&count](const trace::Event& event) {
        count += event.body == trace::EventBody(trace::TimerFired{Timer::Election}) ? 1 : 0;
        return true;
    });
    return count;
}

Duration timeoutOf(const Lab& lab, const NodeId& node)
{
    const trace::ArmedTimer timer = stateOf(lab).node(node)->electionTimer.value_or(trace::ArmedTimer());
    return timer.deadline - timer.setAt;
}

class ElectionsByHandTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noTimerExpiresUntilTheSwitchIsOff()
    {
        for (std::uint64_t seed = 1; seed <= 18; ++seed) {
            Lab lab(optionsOf(seed, allRuleSets.at(seed % allRuleSets.size()), false), scenario::monitors());
            lab.runUntil(1ms);
            // Each of these lets a timer run out that the node has not handled when the switch goes on.
            give(lab, command::PauseNode{s1});
            give(lab, command::Inflict{trace::fault::HoldTimer{s2}});
            give(lab, command::Inflict{trace::fault::SlowNode{s3, 200ms}}, 40ms * seed);
            const std::uint64_t switched = lab.trace()->size();
            give(lab, command::ElectionsByHand{});
            give(lab, command::HealAll{}, 1s);
            give(lab, command::KillNode{NodeId("all")});
            give(lab, command::Inflict{trace::fault::Drift{s4, 2'000'000}});
            give(lab, command::HealAll{}, 30s);
            give(lab, command::Note{"The liveness monitor judges at the next event."});
            QCOMPARE(timeoutsAfter(lab, switched), 0);
            QVERIFY(stateOf(lab).electionsByHand && leaderOf(lab).isEmpty());

            give(lab, command::PauseNode{s5});
            give(lab, command::ElectionsByHand{false});
            give(lab, command::ResumeNode{s5}, 149ms);
            QCOMPARE(timeoutsAfter(lab, switched), 0);
            QVERIFY(lab.core().node(s5)->timers.at(static_cast<std::size_t>(Timer::Election)));
            lab.runUntil(lab.now() + 3s);
            QVERIFY(!leaderOf(lab).isEmpty());
            QCOMPARE(stateOf(lab).violationCount, 0U);
            QVERIFY(replayStore(*lab.trace()).verdict == ReplayReport::Verdict::Same);
        }
    }

    void addedNodesAndForksWaitToo()
    {
        Lab lab(optionsOf(1, RuleSet::Basic, true));
        const NodeId added("S6");
        lab.runUntil(1s);
        give(lab, command::TimeOutNode{s1}, 200ms);
        give(lab, command::AddNode{added}, 10ms);
        give(lab, command::ChangeMembers{{s1, s2, added}, {}}, 1s);
        give(lab, command::KillLeader{}, 50ms);
        const std::uint64_t n = lab.trace()->size();
        for (const auto& fork : {forkLab(lab, n), rebuildLab(*lab.trace(), n).lab}) {
            QVERIFY(fork);
            fork->runUntil(10s);
            QCOMPARE(timeoutsAfter(*fork, 0), 1);
            give(*fork, command::TimeOutNode{added}, 200ms);
            QVERIFY(leaderOf(*fork) == added);
        }
    }

    void stickinessTransfersAndCheckQuorumGoOn()
    {
        Lab lab(optionsOf(1, RuleSet::Production, true));
        lab.runUntil(1s);
        give(lab, command::TimeOutNode{s1}, 1s);
        give(lab, command::TimeOutNode{s2}, 1s);
        QVERIFY(leaderOf(lab) == s1);
        give(lab, command::Transfer{s3}, 1s);
        QVERIFY(leaderOf(lab) == s3);
        give(lab, command::Inflict{trace::fault::Cut{{s3}, {s1, s2, s4, s5}}}, 1s);
        QVERIFY(leaderOf(lab).isEmpty());
        give(lab, command::TimeOutNode{s2}, 1s);
        QVERIFY(leaderOf(lab) == s2);
    }

    void aPinnedTimeoutCountsFromTheNextReset()
    {
        for (const bool isRandom : {true, false}) {
            Lab lab(optionsOf(1, RuleSet::Basic, false));
            give(lab, command::SetRule{Rule::RandomTimeouts, isRandom}, 1ms);
            give(lab, command::TimeOutNode{s1}, 500ms);
            give(lab, command::KillNode{s3});
            give(lab, command::PinTimeout{s2, 90ms, true});
            give(lab, command::PinTimeout{s3, 2s, true});
            give(lab, command::PinTimeout{s4, 70ms}); // It waits for the next draw.
            give(lab, command::StartNode{s3}, 300ms);
            QVERIFY(timeoutOf(lab, s2) == 90ms && timeoutOf(lab, s3) == 2s && timeoutOf(lab, s4) >= 150ms);
            give(lab, command::KillLeader{}, 300ms);
            QVERIFY(leaderOf(lab) == s2);
            QVERIFY(timeoutOf(lab, s3) <= 300ms);
        }
    }

    void theFirstCommandWaitsForTheNodes()
    {
        for (const char* step :
             {R"("do":[{"do":"kill","node":"S5"}])", R"("do":[{"do":"time-out","node":"S5"}])",
              R"("do":[{"do":"pause-node","node":"S5","for":"1s"}])",
              R"("do":[{"do":"append","entries":["set x 1"]}])",
              R"("do":[{"do":"client","client":"bob","session":true}])",
              R"("do":[{"do":"isolate","node":"follower-2"}])", R"("do":[{"do":"heal-all"}])",
              R"("as":{"it":"follower-1"},"do":[{"do":"isolate","node":"it"}])",
              R"("until":{"after":"0s"},"do":[{"do":"kill","node":"S5"}])"}) {
            const auto read =
                scenario::fromJson(std::string(R"({"scenario":1,"title":"T","steps":[{"caption":"C"},{)")
                                   + step + R"(,"expect":[{"event":"started","times":5}]}]})");
            QVERIFY2(read, step);
            QVERIFY2(scenario::run(*read)->report.passed(), step);
        }
    }

    void noLessonMakesAStudentWaitForATimer()
    {
        for (const scenario::Shipped& each : scenario::shipped()) {
            const auto lesson = scenario::find(each.name);
            for (const std::string& variant : lesson->variantNames())
                QVERIFY2(lesson->clusterOf(variant)->electionTimeoutMax < 10s, each.name.c_str());
        }
    }
};

RAFTARIUM_TEST(ElectionsByHandTest, QCoreApplication)

} // namespace byhand

#include "electionsbyhand_test.moc"
