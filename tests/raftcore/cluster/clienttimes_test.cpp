// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/cluster/lab/rebuild.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/testclass.h"

#include <random>

namespace clienttimes_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;
namespace fault = raft::trace::fault;

namespace {

constexpr NodeId s1("S1");
constexpr NodeId s2("S2");
constexpr NodeId s3("S3");

// Three nodes, of which S1 leads after 100 ms.
LabOptions optionsWith(std::vector<Planned> schedule)
{
    LabOptions options;
    options.nodes = 3;
    options.firstElectionAfter = Duration::zero();
    options.schedule = std::move(schedule);
    options.schedule.push_back(at(0, command::PinTimeout{s1, 10ms}));
    return options;
}

Planned streamAt(std::int64_t milliseconds, double perSecond, const NodeId& node = {})
{
    return at(milliseconds, command::AppendStream{node, "stream", perSecond});
}

Planned writeAt(std::int64_t milliseconds, const NodeId& node = {})
{
    return at(milliseconds, command::AppendCommand{node, "you", {"set x 1"}, {}, {}});
}

struct Attempt {
    std::uint64_t serial = 0;
    NodeId node;
    Time sent{};
    std::optional<Time> answered{};
    bool isAccepted = false;
};

// Of a run with one client. A response that no request waits for fails the test.
std::vector<Attempt> attemptsIn(const Lab& lab)
{
    std::vector<Attempt> attempts;
    lab.trace()->forEach(1, lab.trace()->size(), [&attempts](const trace::Event& event) {
        if (const auto* request = std::get_if<trace::Requested>(&event.body))
            attempts.push_back({request->serial, event.node, event.t});
        const auto* response = std::get_if<trace::Responded>(&event.body);
        if (response == nullptr)
            return true;
        const auto open = std::ranges::find_if(attempts, [&](const Attempt& each) {
            return each.serial == response->serial && each.node == event.node && !each.answered;
        });
        if (open == attempts.end()) {
            QTest::qFail("a response without a request", __FILE__, __LINE__);
            return false;
        }
        open->answered = event.t;
        open->isAccepted = response->outcome == trace::Outcome::Ok;
        return true;
    });
    return attempts;
}

std::vector<Attempt> attemptsUntil(Time end, std::vector<Planned> schedule)
{
    Lab lab(optionsWith(std::move(schedule)));
    lab.runUntil(end);
    return attemptsIn(lab);
}

std::vector<Time> sendingTimesOf(const std::vector<Attempt>& attempts)
{
    std::vector<Time> times;
    std::ranges::transform(attempts, std::back_inserter(times), &Attempt::sent);
    return times;
}

// Pauses, slow nodes and crashes, which overlap. They begin on a grid, so that some meet a request in its instant.
std::vector<Planned> nodeFaultsOf(std::uint32_t seed)
{
    std::mt19937 random(seed);
    std::vector<Planned> faults;
    for (int k = 0; k < 14; ++k) {
        const NodeId node = std::array{s1, s2, s3}.at(random() % 3);
        const auto begin = static_cast<std::int64_t>(200 + (random() % 18 * 100));
        const auto end = begin + static_cast<std::int64_t>(random() % 8 * 100);
        if (k % 3 == 0) {
            faults.push_back(at(begin, command::PauseNode{node}));
            faults.push_back(at(end, command::ResumeNode{node}));
        } else if (k % 3 == 1) {
            faults.push_back(inflictAt(begin, fault::SlowNode{node, 7ms}));
            faults.push_back(at(end, command::HealSame{fault::SlowNode{node, 7ms}}));
        } else {
            faults.push_back(at(begin, command::KillNode{node}));
            faults.push_back(at(end, command::StartNode{node}));
        }
    }
    return faults;
}

} // namespace

class ClientTimesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noFaultMovesOrHidesARequest()
    {
        for (std::uint32_t seed = 1; seed <= testclass::sample(9U, 40U); ++seed) {
            const NodeId target = std::array{NodeId(), s2, NodeId("leader")}.at(seed % 3);
            const std::vector load{streamAt(200, 100, target), streamAt(3'000, 0)};
            std::vector<Planned> schedule = load;
            std::ranges::copy(nodeFaultsOf(seed), std::back_inserter(schedule));
            schedule.push_back(at(3'000, command::HealAll{}));
            Lab lab(optionsWith(schedule), judges());
            lab.runUntil(8s);

            const QByteArray name = "seed " + QByteArray::number(seed);
            const std::vector<Attempt> attempts = attemptsIn(lab);
            QVERIFY2(sendingTimesOf(attempts) == sendingTimesOf(attemptsUntil(8s, load)), name);
            QVERIFY2(std::ranges::count(attempts, std::optional<Time>(), &Attempt::answered) == 0, name);
            QVERIFY2(stateOf(*lab.trace()).violationCount == 0, name);
            QVERIFY2(replayStore(*lab.trace()).reason.empty(), name);
        }
    }

    void aWriteWaitsUntilItsNodeResumes()
    {
        Lab lab(optionsWith({at(1'000, command::PauseNode{s2}), writeAt(1'000, s2), writeAt(1'500, s2),
                             at(2'000, command::ResumeNode{s2})}));
        lab.runUntil(1'900ms);
        QCOMPARE(stateOf(*lab.trace()).requests.size(), 2U);
        lab.runUntil(3s);
        const std::vector<Attempt> attempts = attemptsIn(lab);
        QVERIFY(sendingTimesOf(attempts) == (std::vector<Time>{1s, 1'500ms}));
        QVERIFY(attempts[0].isAccepted && attempts[0].answered > 2s);

        std::vector<trace::Event> takings;
        lab.trace()->forEach(1, lab.trace()->size(), [&takings](const trace::Event& event) {
            if (std::holds_alternative<trace::RequestsTaken>(event.body))
                takings.push_back(event);
            return true;
        });
        QCOMPARE(takings.size(), 1U);
        QVERIFY(takings[0].t == 2s && takings[0].node == s2);
        QCOMPARE(std::get<trace::RequestsTaken>(takings[0].body).count, 2U);
    }

    void aStreamCannotTellThatANodeIsPaused()
    {
        const auto attempts =
            attemptsUntil(3s, {at(500, command::PauseNode{s2}), streamAt(1'000, 30), streamAt(1'995, 0)});
        QCOMPARE(attempts.size(), 30U);
        QCOMPARE(std::ranges::count(attempts, s2, &Attempt::node), 10);
        for (const Attempt& each : attempts)
            QCOMPARE(each.isAccepted, each.node != s2);
    }

    void aPausedLeaderGetsTheRequestsUntilItHasASuccessor()
    {
        const auto attempts =
            attemptsUntil(3s, {at(1'000, command::PauseNode{s1}), streamAt(1'000, 100, NodeId("leader"))});
        const auto moved =
            std::ranges::find_if(attempts, [](const Attempt& each) { return each.node != s1; });
        QVERIFY(moved != attempts.end() && moved->sent > 1'050ms && moved->isAccepted);
        QCOMPARE(std::ranges::count(moved, attempts.end(), s1, &Attempt::node), 0);
    }

    void aSingleWriteGoesToAPausedNodeOnlyIfNoOtherRuns()
    {
        const auto attempts =
            attemptsUntil(2s,
                          {at(500, command::PauseNode{s2}), writeAt(600), writeAt(700), writeAt(800),
                           at(900, command::PauseNode{s1}), at(900, command::PauseNode{s3}), writeAt(1'000)});
        QCOMPARE(attempts.size(), 4U);
        QCOMPARE(std::ranges::count(attempts, true, &Attempt::isAccepted), 3);
        QVERIFY(attempts.back().sent == 1s && !attempts.back().answered);
    }

    void aFullQueueRefusesAtOnce()
    {
        const auto attempts = attemptsUntil(1s, {at(500, command::PauseNode{s2}), streamAt(500, 10'000, s2)});
        const auto refused =
            std::ranges::find_if(attempts, [](const Attempt& each) { return each.answered.has_value(); });
        QCOMPARE(std::size_t(refused - attempts.begin()), ReplicaOptions().maxRequests);
        QVERIFY(refused != attempts.end());
        QVERIFY(std::all_of(refused, attempts.end(),
                            [](const Attempt& each) { return each.answered == each.sent; }));
    }

    // In release 0.9.0, the requests at a paused node were in no event yet.
    void aForkOfAnOldRunRecordsEachHiddenRequestOnce()
    {
        LabOptions options = optionsWith({at(500, command::PauseNode{s2}), streamAt(500, 10, s2)});
        options.corrections[OldBehavior::HiddenWaits] = Corrections::never;
        Lab old(options, judges());
        old.runUntil(1'450ms);
        QVERIFY(attemptsIn(old).empty());

        const Rebuilt fork = rebuildLab(*old.trace(), old.trace()->size(), judges());
        QVERIFY(fork.lab);
        fork.lab->runUntil(1'950ms);
        QCOMPARE(attemptsIn(*fork.lab).size(), 15U);
        QVERIFY(fork.lab->give(command::ResumeNode{s2}));
        fork.lab->runUntil(2'450ms);
        QVERIFY(fork.lab->give(command::AppendStream{s2, "stream", 0}));
        fork.lab->runUntil(3s);
        const std::vector<Attempt> attempts = attemptsIn(*fork.lab);
        QCOMPARE(attempts.size(), 20U);
        QCOMPARE(std::ranges::count(attempts, true, &Attempt::isAccepted), 20);
        QCOMPARE(replayStore(*fork.lab->trace()).reason, std::string());
    }
};

RAFTARIUM_TEST(ClientTimesTest, QCoreApplication)

} // namespace clienttimes_test

#include "clienttimes_test.moc"
