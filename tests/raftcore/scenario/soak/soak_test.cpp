// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/scenario/director.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/scenario/soak/asscenario.h"
#include "raftcore/scenario/soak/shrink.h"
#include "tests/support/testclass.h"

namespace soak_test {

using namespace raft;
using namespace raft::soak;

namespace {

cluster::LabOptions network()
{
    cluster::LabOptions options;
    options.delay = Duration(5'000);
    options.jitter = Duration(4'000);
    options.diskLatency = Duration(2'000);
    options.snapshotEntries = 200;
    return options;
}

std::optional<Case> firstThatShows(const cluster::LabOptions& like, const Goal* goal, std::uint64_t seeds, Found& found)
{
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        Case of = caseOf(seed, like, Duration(10'000'000));
        if (const Outcome outcome = run(of, goal); outcome.found) {
            found = *outcome.found;
            return of;
        }
    }
    return std::nullopt;
}

// Counts the commands that came in a session, and those that came once more and were not carried out again.
class SessionWitness final : public cluster::EventObserver {
public:
    SessionWitness(int& sessions, int& repeated) : m_sessions(sessions), m_repeated(repeated) {}
    void begin(const trace::Header&) override {}
    void observe(const trace::Event& event, std::vector<trace::EventBody>&) override
    {
        const auto* asked = std::get_if<trace::Requested>(&event.body);
        const auto* applied = std::get_if<trace::Applied>(&event.body);
        m_sessions += asked != nullptr && asked->op == trace::ClientOp::Append && !asked->session.isZero() ? 1 : 0;
        m_repeated += applied != nullptr && applied->duplicate ? 1 : 0;
    }

private:
    int& m_sessions;
    int& m_repeated;
};

// As whoever gets the file: nothing but its text.
std::string problemOf(const scenario::Scenario& made, const Outcome& original)
{
    const auto read = scenario::fromJson(scenario::toJson(made));
    if (!read)
        return read.error().message;
    const auto played = scenario::run(*read);
    if (!played)
        return played.error().message;
    if (!played->report.passed())
        return played->report.failures.front().message;
    return played->report.events >= original.events ? "" : "it ends too soon";
}

} // namespace

class SoakTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSeedIsAlwaysTheSamePlanAndTheSameRun();
    void raftHoldsUnderChaos();
    void itsClientsAskAgainInSessions();
    void whatARuleIsForIsFoundWithoutItAndMadeSmall();
    void whereChanceStruckThePacketThatMattersIsNamed();
    void whatWasFoundIsAScenarioThatShowsItAgain();
    void aRunThatFailsToRecoverIsAScenarioToo();
    void aFailureToRecoverCanBeLookedForAndMadeSmall();
    void aGoalIsFound_data();
    void aGoalIsFound();
    void nobodyWaitsInWhatWasMadeSmall();
    void whatEveryNodeDoesWithOneEntryCountsOnce();
    void whatCannotBeLookedForIsSaid();
};

void SoakTest::aSeedIsAlwaysTheSamePlanAndTheSameRun()
{
    const Case of = caseOf(11, network(), Duration(10'000'000));
    QVERIFY(of.operations.size() > 10);
    const Outcome first = run(of), second = run(caseOf(11, network(), Duration(10'000'000)));
    QCOMPARE(second.hash, first.hash);
    QCOMPARE(second.events, first.events);
    QVERIFY(run(caseOf(12, network(), Duration(10'000'000))).hash != first.hash);
    QVERIFY(first.schedule.size() > of.operations.size()); // their ends, and the healing
}

void SoakTest::raftHoldsUnderChaos()
{
    std::uint64_t terms = 0, committed = 0;
    for (std::uint64_t seed = 100; seed < 112; ++seed) {
        const Outcome outcome = run(caseOf(seed, network(), Duration(15'000'000)));
        QVERIFY2(!outcome.found, outcome.found ? (std::to_string(seed) + ": " + outcome.found->what + " " + outcome.found->code).c_str() : "");
        terms += outcome.term.value();
        committed += outcome.committed.value();
    }
    QVERIFY2(terms > 36, std::to_string(terms).c_str()); // it was not calm: three terms a run
    QVERIFY(committed > 2'000);
}

void SoakTest::itsClientsAskAgainInSessions()
{
    int sessions = 0, repeated = 0;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        std::vector<std::unique_ptr<cluster::EventObserver>> witness;
        witness.push_back(std::make_unique<SessionWitness>(sessions, repeated));
        QVERIFY(!run(caseOf(seed, network(), Duration(15'000'000)), nullptr, std::move(witness)).found);
    }
    QVERIFY2(sessions >= 12, std::to_string(sessions).c_str());
    QVERIFY(repeated > 0);
}

void SoakTest::whatARuleIsForIsFoundWithoutItAndMadeSmall()
{
    cluster::LabOptions without = network();
    without.rules.set(Rule::ElectionRestriction, false);
    Found found;
    const auto of = firstThatShows(without, nullptr, 60, found);
    QVERIFY2(of, "nothing was found in 60 seeds");
    const Shrunk shrunk = shrink(*of, found, nullptr, 400);
    QVERIFY(shrunk.tries > 1);
    QVERIFY2(shrunk.smallest.operations.size() * 4 < of->operations.size(), std::to_string(shrunk.smallest.operations.size()).c_str());
    const Outcome again = run(shrunk.smallest);
    QVERIFY(again.found);
    QCOMPARE(QString::fromStdString(again.found->what), QString::fromStdString(found.what));
    Case with = shrunk.smallest;
    with.lab.rules = RuleBook();
    QVERIFY(!run(with).found);
}

// A request for a vote is late: the only thing that matters of the quarter of all packets that were.
void SoakTest::whereChanceStruckThePacketThatMattersIsNamed()
{
    namespace command = cluster::command;
    namespace fault = trace::fault;
    Case of;
    of.lab = network();
    of.lab.rules.set(Rule::ElectionRestriction, false);
    of.length = Duration(5'000'000);
    of.operations = {Operation{Time{}, Time{}, command::AppendStream{{}, "stream", 40}, {}},
                     Operation{Time{}, Time{}, command::Inflict{fault::Reorder{{}, {}, 250'000, 5, Duration(300'000)}}, {}},
                     Operation{Time{}, Time{}, command::Inflict{fault::Loss{{}, {}, 300'000}}, {}}};
    const Outcome outcome = run(of);
    QVERIFY(outcome.found);
    const Shrunk shrunk = shrink(of, *outcome.found);
    QVERIFY(shrunk.outcome);
    QCOMPARE(QString::fromStdString(shrunk.outcome->found->what), QString::fromStdString(outcome.found->what));
    QVERIFY2(shrunk.smallest.operations.size() <= 3, std::to_string(shrunk.smallest.operations.size()).c_str());
    for (const Operation& left : shrunk.smallest.operations) {
        const auto* inflict = std::get_if<command::Inflict>(&left.deed);
        QVERIFY2(inflict != nullptr && std::holds_alternative<fault::PacketRule>(inflict->fault), cluster::toJson(left.deed).c_str());
        QCOMPARE(std::get<fault::PacketRule>(inflict->fault).count, std::uint64_t(1));
    }
    QCOMPARE(QString::fromStdString(problemOf(asScenario(shrunk.smallest, *shrunk.outcome), *shrunk.outcome)), QString());
}

void SoakTest::whatWasFoundIsAScenarioThatShowsItAgain()
{
    cluster::LabOptions without = network();
    without.rules.set(Rule::ElectionRestriction, false);
    Found found;
    const auto of = firstThatShows(without, nullptr, 60, found);
    QVERIFY(of);
    const Outcome outcome = run(*of);
    scenario::Scenario made = asScenario(*of, outcome);
    QCOMPARE(made.expect.size(), std::size_t{1});
    QCOMPARE(QString::fromStdString(problemOf(made, outcome)), QString());
    made.cluster.rules = RuleBook(); // Raft with all its rules does not show it
    QVERIFY(!problemOf(made, outcome).empty());
}

// A deaf node that is left behind raises its term again and again, and deposes every leader.
void SoakTest::aRunThatFailsToRecoverIsAScenarioToo()
{
    cluster::LabOptions without = network();
    without.rules = RuleBook::paper();
    for (std::uint64_t seed = 12; seed <= 60; ++seed) { // the first to show it
        const Case of = caseOf(seed, without, Duration(5'000'000), false);
        const Outcome outcome = run(of);
        if (!outcome.found)
            continue;
        QCOMPARE(QString::fromStdString(outcome.found->what), QStringLiteral("violates liveness"));
        QVERIFY(!outcome.found->code.empty());
        QCOMPARE(QString::fromStdString(problemOf(asScenario(of, outcome), outcome)), QString());
        Case with = of;
        with.lab.rules = RuleBook();
        QVERIFY(!run(with).found);
        return;
    }
    QFAIL("nothing failed to recover in 60 seeds");
}

void SoakTest::aFailureToRecoverCanBeLookedForAndMadeSmall()
{
    cluster::LabOptions without = network();
    without.rules = RuleBook::paper();
    const auto goal = parseGoal("violates liveness");
    QVERIFY(goal);
    Found found;
    const auto of = firstThatShows(without, &*goal, 60, found);
    QVERIFY2(of, "not found in 60 seeds");
    QVERIFY(found.at >= of->length); // in the second phase
    const Shrunk shrunk = shrink(*of, found, &*goal, 60);
    QVERIFY2(shrunk.smallest.length * 2 < of->length, std::to_string(shrunk.smallest.length.count()).c_str());
    QVERIFY(shrunk.outcome);
    QCOMPARE(QString::fromStdString(problemOf(asScenario(shrunk.smallest, *shrunk.outcome, &*goal), *shrunk.outcome)), QString());
}

void SoakTest::aGoalIsFound_data()
{
    QTest::addColumn<QString>("goal");
    for (const char* goal : {"two leaders at once", "a split vote", "no leader for 1s", "an overwritten entry", "an unknown outcome",
                             "an installed snapshot", "a joint configuration", "2 joint configurations", "2 duplicates", "3 elections", "term 5"})
        QTest::newRow(goal) << QString::fromLatin1(goal);
}

void SoakTest::aGoalIsFound()
{
    QFETCH(QString, goal);
    const auto parsed = parseGoal(goal.toStdString());
    QVERIFY(parsed);
    Found found;
    const auto of = firstThatShows(network(), &*parsed, 60, found);
    QVERIFY2(of, "not found in 60 seeds");
    QVERIFY(found.event > 0);
    const Outcome shown = run(*of, &*parsed);
    QCOMPARE(QString::fromStdString(problemOf(asScenario(*of, shown, &*parsed), shown)), QString());
    QVERIFY(!run(*of, nullptr).found); // it is nothing bad
}

// A pause of the leader shows two of them, some time after it: that time must not keep the pause where it was.
void SoakTest::nobodyWaitsInWhatWasMadeSmall()
{
    const auto goal = parseGoal("two leaders at once");
    QVERIFY(goal);
    Found found;
    const auto of = firstThatShows(network(), &*goal, 60, found);
    QVERIFY2(of, "not found in 60 seeds");
    const Shrunk shrunk = shrink(*of, found, &*goal, 400);
    QVERIFY2(shrunk.smallest.length < Duration(1'500'000), std::to_string(shrunk.smallest.length.count()).c_str());
}

void SoakTest::whatEveryNodeDoesWithOneEntryCountsOnce()
{
    const auto goal = parseGoal("2 joint configurations");
    QVERIFY(goal);
    const scenario::Scenario noSteps;
    scenario::Director watch(noSteps, {}, trace::Header());
    watch.watch(goal->condition);
    Configuration joint = Configuration::ofVoters({NodeId("S1"), NodeId("S2")});
    joint.outgoing = {NodeId("S1")};
    const auto takes = [&](const char* node, std::uint64_t index) {
        watch.observe(trace::Event{1, Time(), NodeId(node), ConfigurationTaken{Index(index), joint}});
        return watch.isTrue(goal->condition);
    };
    QVERIFY(!takes("S1", 4) && !takes("S2", 4));
    QVERIFY(takes("S1", 9));
}

void SoakTest::whatCannotBeLookedForIsSaid()
{
    for (const char* text : {"", "a unicorn", "violates nothing", "0 elections", "term many", "no leader for ever"}) {
        const auto parsed = parseGoal(text);
        QVERIFY2(!parsed, text);
        QVERIFY(!parsed.error().message.empty());
    }
    for (const std::string& example : goalExamples())
        QVERIFY2(parseGoal(example), example.c_str());
}

RAFTARIUM_TEST(SoakTest, QCoreApplication)

} // namespace soak_test

#include "soak_test.moc"
