// SPDX-License-Identifier: MIT
// What pre-votes, check-quorum and back-pressure achieve over real sockets.
#include <QTest>

#include "tests/raftcore/cluster/livescene.h"
#include "tests/support/testclass.h"

namespace livequorums_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;

class LiveQuorumsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aNodeThatReturnsFromIsolationDeposesNobodyThanksToPreVotes_data();
    void aNodeThatReturnsFromIsolationDeposesNobodyThanksToPreVotes();
    void aLeaderThatHearsNoMajorityStepsDown();
    void aLeaderThatWaitsForTooMuchRefusesMoreAndSaysWhy();
};

// Dissertation §9.6.
void LiveQuorumsTest::aNodeThatReturnsFromIsolationDeposesNobodyThanksToPreVotes_data()
{
    QTest::addColumn<bool>("asksBeforehand");
    QTest::newRow("with them") << true;
    QTest::newRow("without") << false;
}
void LiveQuorumsTest::aNodeThatReturnsFromIsolationDeposesNobodyThanksToPreVotes()
{
    QFETCH(bool, asksBeforehand);
    LiveOptions options = fastOptions(3);
    options.rules.set(Rule::PreVote, asksBeforehand);
    LiveScene scene(options);
    QVERIFY(scene.waiter().waitForLeader());
    const std::vector<NodeId> all = numbered({1, 2, 3});
    const NodeId leader = scene.settledLeader(all);
    const Term term = scene.state().node(leader)->currentTerm;
    const NodeId alone = without(all, leader).front();
    scene.separate({{alone}, without(all, alone)});
    scene.forget();
    QVERIFY(scene.waiter().waitForBody<trace::TimerFired>([&, times = 0](const NodeId& node, const trace::TimerFired& fired) mutable {
        return node == alone && fired.timer == Timer::Election && ++times == 4;
    }));
    QCOMPARE(scene.state().node(alone)->currentTerm == term, asksBeforehand);
    scene.submit(command::HealAll{});
    if (asksBeforehand) {
        scene.append(leader, "set x 1");
        QVERIFY(scene.done(1));
        QVERIFY(scene.converge(all));
        QVERIFY(scene.state().leader()->id == leader && scene.state().highestTerm == term);
    } else {
        QVERIFY(scene.waiter().waitForBody<RoleChanged>([&](const NodeId& node, const RoleChanged& change) { return node == leader && change.from == Role::Leader; }));
        QVERIFY(std::holds_alternative<why::HigherTerm>(std::get<RoleChanged>(scene.waiter().match().body).why));
    }
    QCOMPARE(scene.violations(), QString());
}

// Dissertation §6.2.
void LiveQuorumsTest::aLeaderThatHearsNoMajorityStepsDown()
{
    LiveScene scene(fastOptions(5));
    QVERIFY(scene.waiter().waitForLeader());
    const std::vector<NodeId> all = numbered({1, 2, 3, 4, 5});
    const NodeId leader = scene.settledLeader(all);
    std::vector<NodeId> rest = without(all, leader);
    const NodeId loyal = rest.back();
    rest.pop_back();
    scene.forget();
    scene.separate({{leader, loyal}, rest});
    QVERIFY(scene.waiter().waitForBody<RoleChanged>([&](const NodeId& node, const RoleChanged& change) { return node == leader && change.from == Role::Leader; }));
    const Why reason = std::get<RoleChanged>(scene.waiter().match().body).why;
    const auto* lost = std::get_if<why::QuorumLost>(&reason);
    QVERIFY(lost);
    QVERIFY(lost->heard < lost->needed && lost->needed == 3);
    scene.append(leader, "set x 1"); // whoever asks here is told so, and not left waiting for a leader of the past
    const auto answer = scene.answer("you");
    QVERIFY(answer && answer->outcome != trace::Outcome::Ok);
    QCOMPARE(scene.violations(), QString());
}

void LiveQuorumsTest::aLeaderThatWaitsForTooMuchRefusesMoreAndSaysWhy()
{
    LiveOptions options = fastOptions(3);
    options.maxUncommittedBytes = 2'000;
    LiveScene scene(options);
    QVERIFY(scene.waiter().waitForLeader());
    const std::vector<NodeId> all = numbered({1, 2, 3});
    const NodeId leader = scene.settledLeader(all);
    scene.separate({{leader}, without(all, leader)}); // nothing is committed any more
    scene.forget();
    for (const char* client : {"first", "second", "third"})
        scene.append(leader, "set x " + std::string(800, 'v'), client);
    const auto refused = scene.answer("third");
    QVERIFY(refused && refused->outcome == trace::Outcome::Refused && refused->why);
    const auto* overloaded = std::get_if<why::Overloaded>(&*refused->why);
    QVERIFY(overloaded);
    QCOMPARE(overloaded->limit, std::uint64_t(2'000));
    QVERIFY(overloaded->bytes > 800 && overloaded->waitingBytes > 1'600 && overloaded->waitingBytes <= 2'000);
    // When a majority is there again, there is room again.
    scene.submit(command::HealAll{});
    QVERIFY(scene.converge(all));
    scene.forget();
    scene.append({}, "set x " + std::string(800, 'w'), "fourth");
    const auto taken = scene.answer("fourth");
    QVERIFY(taken && taken->outcome == trace::Outcome::Ok);
    QCOMPARE(scene.violations(), QString());
}

RAFTARIUM_TEST(LiveQuorumsTest, QCoreApplication)

} // namespace livequorums_test

#include "livequorums_test.moc"
