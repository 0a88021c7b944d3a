// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/analysis/check/assumptions.h"
#include "raftcore/analysis/check/verdict.h"
#include "tests/raftcore/analysis/check/judge.h"
#include "tests/support/testclass.h"

namespace tst_monitor_clients {

using namespace raft;
using namespace raft::test;

// What clients can see of a run, and what is nobody's fault.
class MonitorClientsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void answersThatFitTheLogNeedNoSearch();
    void aStaleReadIsNamedWithWhatItContradicts();
    void anOlderIndexWithTheSameValueContradictsNothing();
    void aDoubtThatAnOrderExplainsIsNoViolation();
    void aValueThatNobodyWrote();
    void aSwapThatSaysItFoundWhatWasNotThere();
    void aResultThatWasLeftOut();
    void aResultThatOnlyAnotherOrderExplains();
    void theResultsOfABatch();
    void anUnknownCommandMayTakeEffectLater();
    void anAnswerThatComesAgainIsNoNewOperation();
    void aRefusedCommandMustNotTakeEffect();
    void aQuestionInTheLogMayBeAskedTwice();
    void aLongRunForgetsWithoutLosingItsJudgement();
    void evenAfterMoreOperationsThanAreKept();
    void afterAFaultOutsideTheModelAnAssumptionWasBroken();
    void withoutOneItIsABug();
    void theBooksAreNeverExcused();
    void driftExcusesLeasesAlone();
    void driftWithinTheBoundExcusesNothing();
    void aTimerThatAPersonHurriesExcusesLeases();
    void aDiskThatWasRolledBackStillHasGivenItsVotes();
    void aTornWriteIsNoBreach();
    void theFaultThatStruckTheNodesIsNamed();
    void theVerdictTellsBugsFromBrokenAssumptions();
};

namespace {

TraceBuilder led()
{
    TraceBuilder t = threeLedByS1();
    return t;
}

struct Pair {
    std::uint64_t called = 0, returned = 0;
};

std::uint64_t takesEffect(TraceBuilder& t, const char* client, std::uint64_t serial, const char* command)
{
    t.append("S1", t.entry(t.termOf("S1"), command, client, serial));
    t.persist("S1");
    const std::uint64_t index = t.lastOf("S1");
    t.replicate("S1", "S2", index);
    t.commitAndApply("S1", index);
    return index;
}

Pair write(TraceBuilder& t, const char* client, std::uint64_t serial, const char* command, const char* result = "ok")
{
    const auto called = t.request("S1", client, serial, {command});
    const std::uint64_t index = takesEffect(t, client, serial, command);
    return {called, t.add("S1", trace::Responded{client, serial, trace::Outcome::Ok, Index(index), {}, result, {}})};
}

std::uint64_t ask(TraceBuilder& t, const char* client, std::uint64_t serial, const char* query,
                  ReadMode mode = ReadMode::ReadIndex)
{
    trace::Requested request;
    request.client = client;
    request.serial = serial;
    request.op = trace::ClientOp::Read;
    request.mode = mode;
    request.query = query;
    return t.add("S1", request);
}

Pair read(TraceBuilder& t, const char* client, std::uint64_t serial, std::uint64_t index, const char* result)
{
    const auto called = ask(t, client, serial, "get x");
    return {called, t.add("S1", trace::Responded{client, serial, trace::Outcome::Ok, Index(index),
                                                 ReadMode::ReadIndex, result, {}})};
}

check::Verdict verdictOf(const TraceBuilder& t)
{
    check::TraceChecker checker(t.header);
    for (const trace::Event& event : t.events)
        checker.observe(event);
    checker.conclude();
    return checker.verdict();
}

// Of one property alone.
QString found(const TraceBuilder& t, trace::Property property = trace::Property::Linearizable)
{
    QStringList lines;
    for (const trace::Violated& violated : verdictOf(t).violations) {
        if (violated.property == property)
            lines << lineOf(violated);
    }
    return lines.join(u'\n');
}

trace::Fault rollBack(const char* node) { return trace::fault::RollBack{NodeId(node), 1}; }

void becomeLeaderWithoutVotes(TraceBuilder& t, const char* node)
{
    t.role(node, Role::Candidate);
    t.role(node, Role::Leader);
}

} // namespace

void MonitorClientsTest::answersThatFitTheLogNeedNoSearch()
{
    TraceBuilder t = led();
    read(t, "b", 1, 0, "error: no such key: x");
    write(t, "a", 1, "set x 1");
    read(t, "b", 2, 1, "1");
    write(t, "a", 2, "cas x 2 3", "error: x is 1, not 2");
    write(t, "a", 3, "cas x 1 3");
    read(t, "b", 3, 3, "3");
    write(t, "a", 4, "del x");
    write(t, "a", 5, "get x", "error: no such key: x");
    write(t, "a", 6, "no command", "error: not a command");
    QCOMPARE(verdictOn(t), QString());
    const check::LinearizabilitySummary summary = verdictOf(t).linearizability;
    QCOMPARE(summary.operations, 8U);
    QCOMPARE(summary.answered, 8U);
    QCOMPARE(summary.keys, 1U);
    QCOMPARE(summary.searches, 0U);
}

void MonitorClientsTest::aStaleReadIsNamedWithWhatItContradicts()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    const Pair second = write(t, "a", 2, "set x 2");
    const Pair stale = read(t, "b", 1, 1, "1");
    QCOMPARE(found(t), finding("linearizable/no-order-explains", "S1", 1, 1,
                               {second.called, second.returned, stale.called, stale.returned}));
    read(t, "b", 2, 2, "2"); // it goes on without the wrong one
    QCOMPARE(found(t).count(u'\n'), 0);
}

void MonitorClientsTest::anOlderIndexWithTheSameValueContradictsNothing()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    write(t, "a", 2, "set y 1");
    read(t, "b", 1, 1, "1");
    QCOMPARE(found(t), QString());
    QCOMPARE(verdictOf(t).linearizability.searches, 0U);
    QVERIFY(found(t, trace::Property::FreshReads).startsWith(QStringLiteral("fresh reads/stale-read")));
}

void MonitorClientsTest::aDoubtThatAnOrderExplainsIsNoViolation()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    write(t, "a", 2, "set x 2");
    t.request("S1", "c", 1, {"set x 1"}); // nobody has the answer yet: it may be what was read
    takesEffect(t, "c", 1, "set x 1");
    read(t, "b", 1, 1, "1");
    QCOMPARE(found(t), QString());
    QVERIFY(verdictOf(t).linearizability.searches > 0);
    const Pair stale = read(t, "b", 2, 2, "2"); // and then it cannot be 2 again
    QVERIFY2(found(t).startsWith(QStringLiteral("linearizable/no-order-explains")), qPrintable(found(t)));
    QVERIFY(found(t).endsWith(QStringLiteral("%1,%2").arg(stale.called).arg(stale.returned)));
}

void MonitorClientsTest::aValueThatNobodyWrote()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    const Pair wrong = read(t, "b", 1, 1, "7");
    QCOMPARE(found(t),
             finding("linearizable/answer-from-nowhere", "S1", 1, 1, {wrong.called, wrong.returned}));
}

void MonitorClientsTest::aSwapThatSaysItFoundWhatWasNotThere()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    write(t, "a", 2, "cas x 1 2");
    QCOMPARE(found(t), QString());
    write(t, "a", 3, "cas x 1 3");
    QVERIFY2(found(t).startsWith(QStringLiteral("linearizable/no-order-explains S1 term 1 index 3")),
             qPrintable(found(t)));
}

void MonitorClientsTest::aResultThatWasLeftOut()
{
    const std::string value(4'000, 'v');
    const std::string failed = "error: x is " + value + ", not w";
    const std::pair<const char*, std::string> cases[] = {
        {"cas x w 2", failed}, {"get x", value}, {"set x 2", "ok"}, {"del y", "error: no such key: y"}};
    for (const auto& [command, result] : cases) {
        TraceBuilder whole = led(), empty = led();
        write(whole, "a", 1, ("set x " + value).c_str());
        write(whole, "a", 2, command, result.c_str());
        QCOMPARE(verdictOn(whole), QString());
        write(empty, "a", 1, ("set x " + value).c_str());
        const Pair wrong = write(empty, "a", 2, command, "");
        QCOMPARE(verdictOn(empty), finding("acknowledged/acknowledged-other-result", "S1", 1, 2,
                                           {wrong.called, wrong.returned - 1, wrong.returned}));
    }

    TraceBuilder t = led();
    write(t, "a", 1, "set x ");
    read(t, "b", 1, 1, "");
    write(t, "a", 2, ("set x " + value).c_str());
    read(t, "b", 2, 2, value.c_str());
    QCOMPARE(verdictOn(t), QString());
    read(t, "b", 3, 2, "");
    read(t, "b", 4, 2, "");
    QCOMPARE(verdictOn(t).count(QStringLiteral("acknowledged-other-result")), 2);
}

void MonitorClientsTest::aResultThatOnlyAnotherOrderExplains()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    t.request("S1", "c", 1, {"set x 2"}); // it is not in the log yet, so the swap failed
    write(t, "a", 2, "cas x 2 3", "ok");
    QCOMPARE(found(t), QString());
    QVERIFY2(verdictOn(t).startsWith(QStringLiteral("acknowledged/acknowledged-other-result S1 term 1 index 2")), qPrintable(verdictOn(t)));
}

void MonitorClientsTest::theResultsOfABatch()
{
    const auto verdict = [](const char* first, const char* second, const char* result) {
        TraceBuilder t = led();
        t.request("S1", "a", 1, {first, second});
        takesEffect(t, "a", 1, first);
        t.add("S1", trace::Responded{"a", 1, trace::Outcome::Ok, Index(takesEffect(t, "a", 2, second)), {}, result, {}});
        return verdictOn(t).section(u' ', 0, 0);
    };
    const QString wrong = QStringLiteral("acknowledged/acknowledged-other-result");
    QCOMPARE(verdict("set x 1", "get x", "ok\n1"), QString());
    QCOMPARE(verdict("set x 1", "get x", "ok\n"), wrong);
    QCOMPARE(verdict("set x 1", "get x", ""), wrong);
    QCOMPARE(verdict("set x 1\n2", "get x", "ok\n1\n2"), QString());
    QCOMPARE(verdict("set x 1\n2", "get x", "ok\n1\n3"), wrong);
    QCOMPARE(verdict("hello", "world", "error\nerror"), QString());
    QCOMPARE(verdict("hello", "world", ""), wrong);
}

void MonitorClientsTest::anUnknownCommandMayTakeEffectLater()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    t.request("S1", "c", 1, {"set x 2"});
    t.respond("S1", "c", 1, 0, trace::Outcome::Unknown);
    read(t, "b", 1, 1, "1");
    takesEffect(t, "c", 1, "set x 2");
    read(t, "b", 2, 2, "2");
    QCOMPARE(verdictOn(t), QString());
}

// A session answers a command that comes again by what it did the first time. Another program's trace may not tell of
// sessions where it tells of requests.
void MonitorClientsTest::anAnswerThatComesAgainIsNoNewOperation()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    write(t, "b", 1, "set x 2");
    t.request("S1", "a", 1, {"set x 1"});
    t.respond("S1", "a", 1, 1);
    read(t, "c", 1, 2, "2");
    QCOMPARE(found(t), QString());
    read(t, "c", 2, 1, "1");
    QVERIFY(!found(t).isEmpty());
}

void MonitorClientsTest::aRefusedCommandMustNotTakeEffect()
{
    TraceBuilder t = led();
    t.request("S1", "c", 1, {"set x 2"});
    const auto refused = t.respond("S1", "c", 1, 0, trace::Outcome::Refused);
    QCOMPARE(verdictOn(t), QString());
    takesEffect(t, "c", 1, "set x 2");
    const QString line = found(t, trace::Property::ExactlyOnce);
    QVERIFY2(line.startsWith(QStringLiteral("exactly once/refused-took-effect S1 term 1 index 1 events %1,").arg(refused)),
             qPrintable(line));

    TraceBuilder before = led();
    before.request("S1", "c", 1, {"set x 2"});
    takesEffect(before, "c", 1, "set x 2");
    before.respond("S1", "c", 1, 0, trace::Outcome::Refused);
    QVERIFY(found(before, trace::Property::ExactlyOnce).startsWith(QStringLiteral("exactly once/refused-took-effect")));

    TraceBuilder again = led(); // who asks again wants it done, all of it
    again.request("S1", "c", 1, {"set x 2", "set y 3"});
    again.respond("S1", "c", 1, 0, trace::Outcome::Refused);
    again.request("S1", "c", 1, {"set x 2", "set y 3"});
    takesEffect(again, "c", 1, "set x 2");
    takesEffect(again, "c", 2, "set y 3");
    QCOMPARE(verdictOn(again), QString());
}

void MonitorClientsTest::aQuestionInTheLogMayBeAskedTwice()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 1");
    ask(t, "b", 1, "get x", ReadMode::Log);
    takesEffect(t, "b", 1, "get x");
    const std::uint64_t index = takesEffect(t, "b", 1, "get x"); // the node did not hear of the first
    t.add("S1", trace::Responded{"b", 1, trace::Outcome::Ok, Index(index), ReadMode::Log, "1", {}});
    QCOMPARE(verdictOn(t), QString());
}

void MonitorClientsTest::aLongRunForgetsWithoutLosingItsJudgement()
{
    TraceBuilder t = led();
    std::uint64_t last = 0;
    for (std::uint64_t k = 1; k <= 2'500; ++k) {
        write(t, "a", k, ("set x " + std::to_string(k)).c_str());
        last = k;
    }
    read(t, "b", 1, last, std::to_string(last).c_str());
    QCOMPARE(verdictOn(t), QString());
    read(t, "b", 2, last - 1, std::to_string(last - 1).c_str());
    QVERIFY2(found(t).startsWith(QStringLiteral("linearizable/no-order-explains")), qPrintable(found(t)));
}

void MonitorClientsTest::evenAfterMoreOperationsThanAreKept()
{
    TraceBuilder t = led();
    write(t, "a", 1, "set x 0");
    for (std::uint64_t k = 1; k <= 210'000; ++k)
        read(t, "b", k, 1, "0");
    write(t, "a", 2, "set x 1");
    write(t, "a", 3, "set x 2");
    QCOMPARE(found(t), QString());
    read(t, "c", 1, 3, "1");
    QVERIFY2(found(t).startsWith(QStringLiteral("linearizable/")), qPrintable(found(t)));
}

// -------------------------------------------------------------------- assumptions

void MonitorClientsTest::afterAFaultOutsideTheModelAnAssumptionWasBroken()
{
    TraceBuilder t = led();
    const auto fault = t.add("", trace::FaultBegan{7, rollBack("S2")});
    t.add("", trace::FaultHealed{7});
    t.term("S3", 1);
    becomeLeaderWithoutVotes(t, "S3");
    const std::vector<trace::Violated> violations = judged(t);
    QVERIFY(!violations.empty());
    for (const trace::Violated& violated : violations) {
        QCOMPARE(violated.assumption, std::optional<trace::FaultId>(7));
        QVERIFY(std::find(violated.events.begin(), violated.events.end(), fault) != violated.events.end());
        QVERIFY(std::is_sorted(violated.events.begin(), violated.events.end()));
    }
}

void MonitorClientsTest::withoutOneItIsABug()
{
    TraceBuilder t = led();
    t.add("", trace::FaultBegan{7, trace::fault::Down{NodeId("S2")}});
    t.add("", trace::FaultBegan{6, trace::fault::Wipe{NodeId("S2")}});
    t.term("S3", 1);
    becomeLeaderWithoutVotes(t, "S3");
    t.add("", trace::FaultBegan{8, rollBack("S2")}); // too late to excuse what was found
    const std::vector<trace::Violated> violations = judged(t);
    QVERIFY(!violations.empty());
    for (const trace::Violated& violated : violations)
        QVERIFY(!violated.assumption);
}

void MonitorClientsTest::theBooksAreNeverExcused()
{
    TraceBuilder t = led();
    t.add("", trace::FaultBegan{7, rollBack("S2")});
    const PacketId id = t.send("S1", "S2", AppendEntries{});
    t.deliver(id);
    t.deliver(id);
    const std::vector<trace::Violated> violations = judged(t);
    QCOMPARE(violations.size(), std::size_t(1));
    QVERIFY(violations[0].property == trace::Property::Accounting);
    QVERIFY(!violations[0].assumption);
}

static void twoLeases(TraceBuilder& t)
{
    t.add("S1", LeaseChanged{t.now() + Duration(100'000)});
    t.elect("S3", {"S2"});
    t.add("S3", LeaseChanged{t.now() + Duration(100'000)});
}

void MonitorClientsTest::driftExcusesLeasesAlone()
{
    TraceBuilder t = led();
    t.term("S3", 1);
    t.add("", trace::FaultBegan{3, trace::fault::Drift{NodeId("S2"), 2'000'000}});
    twoLeases(t);
    t.term("S2", 9);
    becomeLeaderWithoutVotes(t, "S2");
    const std::vector<trace::Violated> violations = judged(t);
    QVERIFY(violations.size() >= 2);
    for (const trace::Violated& violated : violations)
        QCOMPARE(violated.assumption.has_value(), violated.property == trace::Property::Lease);

    TraceBuilder later = led();
    later.term("S3", 1);
    later.add("", trace::FaultBegan{3, trace::fault::Drift{NodeId("S2"), 2'000'000}});
    later.add("", trace::FaultHealed{3});
    later.wait(3 * later.header.electionTimeoutMax);
    twoLeases(later);
    QCOMPARE(judged(later).size(), std::size_t(1));
    QVERIFY(!judged(later)[0].assumption); // long over
}

void MonitorClientsTest::driftWithinTheBoundExcusesNothing()
{
    TraceBuilder t = led();
    t.term("S3", 1);
    t.add("", trace::FaultBegan{3, trace::fault::Drift{NodeId("S2"), 1'060'000}});
    twoLeases(t);
    QCOMPARE(judged(t).size(), std::size_t(1));
    QVERIFY(!judged(t)[0].assumption);

    TraceBuilder both = led();
    both.term("S3", 1);
    both.add("", trace::FaultBegan{3, trace::fault::Drift{NodeId("S2"), 1'060'000}});
    both.add("", trace::FaultBegan{4, trace::fault::Drift{NodeId("S1"), 940'000}}); // too far from one another
    twoLeases(both);
    QCOMPARE(judged(both).size(), std::size_t(1));
    QCOMPARE(judged(both)[0].assumption, std::optional<trace::FaultId>(4));
}

void MonitorClientsTest::aTimerThatAPersonHurriesExcusesLeases()
{
    TraceBuilder fired = led();
    fired.term("S3", 1);
    fired.add("S3", trace::AdminGiven{"campaign", {}, {}, false, {}});
    twoLeases(fired);
    QCOMPARE(judged(fired).size(), std::size_t(1));
    QCOMPARE(judged(fired)[0].assumption, std::optional<trace::FaultId>(0)); // no fault: a command

    const auto drawn = [](Duration timeout) {
        TraceBuilder t = led();
        t.term("S3", 1);
        t.add("S3", RandomDrawn{"election-timeout", 1, static_cast<std::uint64_t>(timeout.count())});
        t.add("S3", trace::TimerFired{Timer::Election});
        twoLeases(t);
        const std::vector<trace::Violated> violations = judged(t);
        return violations.size() == 1 && violations[0].assumption.has_value();
    };
    const trace::Header header = led().header;
    QVERIFY(drawn(header.electionTimeoutMin - Duration(1))); // only a person can have set it
    QVERIFY(!drawn(header.electionTimeoutMin));

    TraceBuilder first({"S1", "S2", "S3"}); // so that there is a leader at once: nobody has led yet
    first.startAll();
    first.add("S1", RandomDrawn{"election-timeout", 1, 2'000});
    first.add("S1", trace::TimerFired{Timer::Election});
    first.elect("S1", {"S2"});
    first.term("S3", 1);
    twoLeases(first);
    QCOMPARE(judged(first).size(), std::size_t(1));
    QVERIFY(!judged(first)[0].assumption);
}

void MonitorClientsTest::aDiskThatWasRolledBackStillHasGivenItsVotes()
{
    TraceBuilder t = led(); // S2 voted for S1 in term 1
    t.term("S3", 1);
    const auto fault = t.add("", trace::FaultBegan{2, trace::fault::RollBack{NodeId("S2"), 1}});
    t.stop("S2");
    t.add("S2", trace::DiskChanged{Term(), {}, Index(), Term(), Index(), {trace::DiskChange::RolledBack}});
    trace::Started started;
    started.incarnation = Incarnation(2);
    started.disk = "disk of S2";
    started.firstIndex = Index(1);
    t.add("S2", started);
    QCOMPARE(verdictOn(t), QString()); // what a fault did is no breach by itself
    t.add("S2", TermChanged{Term(), Term(1), why::HigherTerm{}});
    t.send("S3", "S2", RequestVote{Term(1), NodeId("S3"), Index(), Term(), false, false});
    t.add("S2", VoteDecided{NodeId("S3"), Term(1), true, false, why::LogUpToDate{}});
    const std::vector<trace::Violated> violations = judged(t);
    const auto second = std::find_if(violations.begin(), violations.end(), [](const trace::Violated& violated) {
        return violated.why.code == "second-vote";
    });
    QVERIFY(second != violations.end());
    QCOMPARE(second->assumption, std::optional<trace::FaultId>(2));
    QVERIFY(std::find(second->events.begin(), second->events.end(), fault) != second->events.end());
}

void MonitorClientsTest::aTornWriteIsNoBreach()
{
    TraceBuilder t = led();
    t.append("S1", "1");
    t.append("S1", "2");
    t.append("S1", "3");
    t.write("S1");
    t.stop("S1");
    t.add("S1", trace::DiskChanged{Term(1), NodeId("S1"), Index(2), Term(1), Index(), {trace::DiskChange::Torn}});
    trace::Started started;
    started.incarnation = Incarnation(2);
    started.disk = "disk of S1";
    started.term = Term(1);
    started.votedFor = NodeId("S1");
    started.firstIndex = Index(1);
    started.lastIndex = Index(2);
    started.lastTerm = Term(1);
    t.add("S1", started);
    QCOMPARE(verdictOn(t), QString());
    started.lastIndex = Index(1); // it held two
    t.stop("S1");
    t.add("S1", started);
    QVERIFY(verdictOn(t).startsWith(QStringLiteral("commit durable/entries-lost-by-disk S1")));
}

void MonitorClientsTest::theFaultThatStruckTheNodesIsNamed()
{
    check::Assumptions assumptions;
    assumptions.on(trace::FaultBegan{1, trace::fault::LyingDisk{NodeId("S2"), Duration(1'000)}}, 10);
    assumptions.on(trace::FaultBegan{2, rollBack("S1")}, 20);
    assumptions.on(trace::FaultBegan{3, rollBack("S3")}, 30);
    const auto blamed = [&](const std::vector<NodeId>& nodes) {
        return assumptions.excuse(trace::Property::CommitDurable, "chosen-truncated", Time(), nodes).value_or(check::Assumptions::Broken()).fault;
    };
    QCOMPARE(blamed({NodeId("S1")}), trace::FaultId(2));
    QCOMPARE(blamed({NodeId("S4")}), trace::FaultId(3)); // the newest
}

void MonitorClientsTest::theVerdictTellsBugsFromBrokenAssumptions()
{
    TraceBuilder t = led();
    t.add("", trace::FaultBegan{7, rollBack("S2")});
    t.term("S3", 1);
    becomeLeaderWithoutVotes(t, "S3");
    check::Verdict verdict = verdictOf(t);
    QVERIFY(!verdict.holds());
    QVERIFY(!verdict.hasBug());
    QCOMPARE(verdict.excused(), verdict.violations.size());
    t.add("S1", trace::PacketDelivered{PacketId{99, 0}, NodeId("S2")}); // never sent
    verdict = verdictOf(t);
    QVERIFY(verdict.hasBug());
    QCOMPARE(verdict.excused() + 1, verdict.violations.size());
}

RAFTARIUM_TEST(MonitorClientsTest, QCoreApplication)

} // namespace tst_monitor_clients

#include "tst_monitor_clients.moc"
