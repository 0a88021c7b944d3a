// SPDX-License-Identifier: MIT
#include <QtTest> // first: what moc of Qt 6.4 needs to read the standard headers behind it

#include "raftcore/cluster/lab/lab.h"
#include "raftcore/analysis/narration/streamnarrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/history.h"
#include "raftcore/analysis/why/questions.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/support/tracebuilder.h"

namespace tst_answers {

using namespace raft;
using namespace raft::trace;
using raft::test::TraceBuilder;
using ui::EntryRef;
using ui::EventRef;
using ui::NodeRef;
using ui::PacketRef;
using Told = ui::why::Answer;
using ui::why::Ask;
using ui::why::Evidence;
using ui::why::Question;

namespace command = raft::cluster::command;

namespace {

std::shared_ptr<TraceStore> storeOf(const TraceBuilder& builder)
{
    auto store = std::make_shared<TraceStore>(builder.header);
    for (const Event& event : builder.events)
        store->append(event.t, event.node, event.body);
    return store;
}

// A trace, and what is answered at its end.
struct Run {
    std::shared_ptr<const TraceStore> store;
    ClusterState state;
    raft::index::RunIndex index = ui::indexOf(*store);

    explicit Run(std::shared_ptr<const TraceStore> trace) : store(std::move(trace)), state(store->header())
    {
        store->forEach(1, store->size(), [this](const Event& event) {
            state.apply(event);
            return true;
        });
    }
    Told ask(Ask what, ui::Subject about = {}) const
    {
        Evidence evidence(state, state.t, *store, index);
        evidence.prover = ui::why::proverFor(*store);
        return ui::why::answerTo(Question{what, std::move(about), {}, "?"}, evidence);
    }
    std::vector<Question> questions(const ui::Subject& subject) const { return ui::why::questionsFor(subject, state, *store); }
};

#define SAYS(answer, words) QVERIFY2(QString((answer).toText()).contains(QStringLiteral(words)), qPrintable((answer).toText()))
#define SAYS_NOT(answer, words) QVERIFY2(!QString((answer).toText()).contains(QStringLiteral(words)), qPrintable((answer).toText()))

cluster::LabOptions lab(std::size_t nodes, RuleBook rules = RuleBook())
{
    cluster::LabOptions options;
    options.nodes = nodes;
    options.jitter = Duration(0);
    options.rules = rules;
    return options;
}

NodeId leaderOf(const cluster::Lab& lab)
{
    const Run run(lab.trace());
    const NodeState* leader = run.state.leader();
    return leader ? leader->id : NodeId();
}

void append(cluster::Lab& lab, const NodeId& node, const char* data)
{
    command::AppendCommand append;
    append.node = node;
    append.entries = {data};
    QVERIFY(lab.give(append));
}

std::vector<NodeId> rest(std::size_t nodes, const std::vector<NodeId>& without)
{
    std::vector<NodeId> list = cluster::numberedNodes(nodes);
    std::erase_if(list, [&](const NodeId& id) { return std::find(without.begin(), without.end(), id) != without.end(); });
    return list;
}

bool blocks(const Told& answer, const NodeId& node)
{
    return std::any_of(answer.reasons.begin(), answer.reasons.end(), [&](const ui::why::Reason& reason) {
        return reason.weight == ui::why::Reason::Weight::Blocks && QString(reason.sentence).startsWith(ui::text::of(node));
    });
}

} // namespace

class AnswersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void aTimeRangeHasTheFiguresOfTheStatistics()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        t.request("S1", "c", 1, {"set x 1"});
        Responded unknown;
        unknown.client = "c";
        unknown.serial = 1;
        unknown.outcome = Outcome::Unknown;
        t.add("S1", unknown);
        const Time asked = t.now() - Duration(10);
        t.wait(Duration(3'000'000));
        t.request("S1", "c", 1, {"set x 1"});
        t.append("S1", "set x 1");
        t.add("S1", CommitAdvanced{Index(), Index(1), raft::why::Unknown{}}); // as in another program's trace
        t.respond("S1", "c", 1, 1);
        const Run run(storeOf(t));
        const Told answer = ui::why::answerTo(ui::why::aboutSpan({Time(1'000'000), t.now()}), Evidence(run.state, run.state.t, *run.store, run.index));
        SAYS(answer, "Entries committed: 1;");
        QVERIFY2(QString(answer.toText()).contains("request took " + QString(ui::text::duration(t.now() - asked))), qPrintable(answer.toText()));
    }

    void aCauseAndARepetitionAreFoundHoweverFarBack()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.add("", FaultBegan{2, fault::Cut{{NodeId("S1")}, {}}, Repeat{1, Duration(10), Duration(9'000'000), 1, 0}});
        t.add("", FaultHealed{2});
        const std::uint64_t cause = t.add("S1", TimerFired{Timer::Heartbeat});
        for (int k = 0; k < 70'000; ++k)
            t.progress("S1", "S2", 0);
        const Event effect = t.events.back();
        t.add("", FaultHealed{1});
        const Run run(storeOf(t));
        const Evidence evidence(run.state, run.state.t, *run.store, run.index);
        QCOMPARE(evidence.causeOf(effect), cause);
        SAYS(ui::why::answerTo(ui::why::aboutSpan({Time(), t.now()}), evidence), "Faults healed: 1.");
        ui::StreamNarrator stream(nullptr);
        for (const Event& event : std::span(t.events).first(t.events.size() - 1)) {
            stream.remember(event);
            stream.forget(event);
        }
        for (const ui::Narrator& narrator : {evidence.narrator(), ui::Narrator({}, [&run] { return run.store.get(); }), ui::Narrator(stream)})
            QVERIFY(QString(narrator.tell(t.events.back()).sentence).startsWith("stops repeating"));
    }

    void aLeaderElectedAtItsSecondAttemptIsExplainedByThatAttempt()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        const std::uint64_t firstAttempt = t.campaign("S1");
        t.term("S1", 2);
        t.vote("S1", "S1");
        t.grant("S2", "S1");
        t.lead("S1");
        const Told answer = Run(storeOf(t)).ask(Ask::Leads, NodeRef{NodeId("S1")});
        SAYS(answer, "won the election for term 2");
        for (const ui::why::Reason& reason : answer.reasons)
            QVERIFY2(reason.event == 0 || reason.event > firstAttempt, qPrintable(reason.sentence));
    }

    void aDiskThatCannotBeReadIsNotSaidToHoldAnything()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.start("S1");
        t.start("S2");
        t.add("S3", Stopped{raft::why::DiskFailed{"The file is damaged."}});
        const Told told = Run(storeOf(t)).ask(Ask::Down, NodeRef{NodeId("S3")});
        SAYS(told, "The file is damaged");
        SAYS(told, "Repair the disk, then restart S3.");
        SAYS_NOT(told, "holds term");
        SAYS_NOT(told, "..");
    }

    void aStartThatFailedIsToldApartFromTheKill()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.add("", FaultBegan{1, fault::Down{NodeId("S3")}});
        const auto killed = t.stop("S3");
        t.events[killed - 1].t = t.events[killed - 2].t; // the same instant
        const QString since = ui::text::clock(t.events[killed - 1].t);
        t.add("", FaultBegan{2, fault::Rot{NodeId("S3")}});
        t.wait(Duration(8'000'000));
        t.add("", FaultHealed{1});
        t.add("S3", Stopped{raft::why::DiskFailed{"the file is damaged"}});
        const Told told = Run(storeOf(t)).ask(Ask::Down, NodeRef{NodeId("S3")});
        QCOMPARE(told.verdict, QStringLiteral("S3 has been down since %1: it was killed. A restart failed at %2: its disk failed: the file is damaged.").arg(since, ui::text::clock(t.now())));
        QCOMPARE(told.reasons.front().event, killed);
        SAYS(told, "You kill S3.");
    }

    // ------------------------------------------------------------ leaders

    void aLeaderLeadsBecauseOfItsVotes()
    {
        cluster::Lab run(lab(5));
        run.runUntil(Time(4'000'000));
        const Run now(run.trace());
        const NodeId leader = leaderOf(run);
        QVERIFY(!leader.isEmpty());
        const Told answer = now.ask(Ask::Leads, NodeRef{leader});
        SAYS(answer, "it has enough votes");
        SAYS(answer, "voted for itself");
        SAYS(answer, "first election timeout was shortened");
        SAYS_NOT(answer, "reaches only");
        QCOMPARE(now.questions({}).front().ask, Ask::Leads);
    }

    void tooFewRunningVotersElectNobody()
    {
        cluster::Lab run(lab(5));
        run.runUntil(Time(4'000'000));
        for (const NodeId& id : {NodeId("S1"), NodeId("S2"), NodeId("S4")})
            QVERIFY(run.give(command::KillNode{id}));
        run.runUntil(Time(6'000'000));
        const Run now(run.trace());
        QVERIFY(!now.state.leader());
        const Told answer = now.ask(Ask::NoLeader);
        QVERIFY2(QString(answer.verdict).contains(QStringLiteral("2 of 5, and an election needs 3")), qPrintable(answer.verdict));
        for (const NodeId& id : {NodeId("S1"), NodeId("S2"), NodeId("S4")})
            QVERIFY2(blocks(answer, id), qPrintable(answer.toText()));
        QVERIFY(!blocks(answer, NodeId("S3")));
        QVERIFY2(QString(answer.help).contains(QStringLiteral("S1")), qPrintable(answer.help));
        QCOMPARE(now.questions({}).front().ask, Ask::NoLeader);
        QCOMPARE(now.questions(NodeRef{NodeId("S4")}).front().ask, Ask::Down);
        SAYS(now.ask(Ask::Down, NodeRef{NodeId("S4")}), "it was killed");
    }

    void cutLinksLetNobodyWin()
    {
        cluster::Lab run(lab(5));
        run.runUntil(Time(4'000'000));
        QVERIFY(run.give(command::Inflict{fault::Partition{"free", {{NodeId("S1"), NodeId("S2")}, {NodeId("S3"), NodeId("S4")}, {NodeId("S5")}}}}));
        run.runUntil(Time(7'000'000));
        const Run now(run.trace());
        QVERIFY(!now.state.leader()); // check-quorum made it step down
        const Told answer = now.ask(Ask::NoLeader);
        QVERIFY2(QString(answer.verdict).contains(QStringLiteral("it takes 3 of 5 votes, and the most any node can get is 2")), qPrintable(answer.verdict));
        SAYS(answer, "Fault injected at 4.000 s: a partition");
        SAYS(answer, "it heard from too few voters"); // why the last leader stepped down
        QVERIFY(ui::why::pressing({}, now.state).has_value());
    }

    void aLeaderInTheMinorityIsToldSo()
    {
        cluster::Lab run(lab(5, RuleBook::paper()));
        run.runUntil(Time(4'000'000));
        const NodeId old = leaderOf(run);
        const NodeId mate = rest(5, {old}).front();
        QVERIFY(run.give(command::Inflict{fault::Partition{"free", {{old, mate}, rest(5, {old, mate})}}}));
        append(run, old, "set x 1");
        run.runUntil(Time(4'100'000));
        const Run early(run.trace());
        QCOMPARE(early.state.leader()->id, old);
        const Told waits = early.ask(Ask::CommitsNothing, NodeRef{old});
        QVERIFY2(QString(waits.verdict).contains(QStringLiteral("by 2 of 5 voters and needs 3")), qPrintable(waits.verdict));
        SAYS(waits, "reaches only");
        for (const NodeId& id : rest(5, {old, mate}))
            QVERIFY2(blocks(waits, id), qPrintable(waits.toText()));
        QVERIFY(!blocks(waits, mate));
        run.runUntil(Time(8'000'000));
        const Run now(run.trace());
        const NodeState& stale = *now.state.node(old);
        QVERIFY(stale.role == Role::Leader);
        const NodeId fresh = now.state.leader()->id;
        QVERIFY(fresh != old);
        const Told leads = now.ask(Ask::Leads, NodeRef{old});
        SAYS(leads, "too few for a majority");
        SAYS(leads, "has since been elected in term");
        SAYS(leads, "“CheckQuorum” is off");
        const Told entry = now.ask(Ask::NotCommitted, EntryRef{old, stale.log.lastIndex()});
        QVERIFY2(QString(entry.verdict).contains(QStringLiteral("will be overwritten: an entry from term")), qPrintable(entry.verdict));
        QVERIFY2(entry.help.isEmpty(), qPrintable(entry.help)); // to mend the links destroys it
        SAYS(now.ask(Ask::Behind, NodeRef{mate}), "has a conflicting entry");

        // Healed, the new leader's entries take their place.
        QVERIFY(run.give(command::HealAll{}));
        run.runUntil(Time(10'000'000));
        const Run later(run.trace());
        const NodeState& node = *later.state.node(old);
        QVERIFY(node.role == Role::Follower);
        std::uint64_t cut = 0;
        Index from;
        later.store->forEach(1, later.store->size(), [&](const Event& event) {
            if (const auto* truncated = std::get_if<LogTruncated>(&event.body); truncated && event.node == old) {
                cut = event.n;
                from = truncated->from;
            }
            return true;
        });
        QVERIFY(cut != 0);
        const ClusterState after = History(later.store).stateAfter(cut);
        const Told removed = ui::why::answerTo({Ask::Removed, EntryRef{old, from}, {}, {}}, Evidence(after, after.t, *later.store, later.index));
        SAYS(removed, "truncated its log from");
        SAYS(removed, "set x 1");
        QCOMPARE(removed.reasons.front().event, cut);
        QVERIFY(node.log.contains(from)); // long after that another entry stands there
        QCOMPARE(later.ask(Ask::Removed, EntryRef{old, from}).reasons.front().event, cut);
    }

    void aNodeThatIsCutOffHearsNoLeader()
    {
        cluster::Lab run(lab(5, RuleBook::paper()));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const NodeId lost = rest(5, {leader}).back();
        QVERIFY(run.give(command::Inflict{fault::Cut{{leader}, {lost}}}));
        QVERIFY(run.give(command::Inflict{fault::Cut{{lost}, {}}}));
        run.runUntil(Time(6'000'000));
        const Run now(run.trace());
        QCOMPARE(now.state.leader()->id, leader);
        QCOMPARE(now.questions(NodeRef{lost}).front().ask, Ask::NoLeaderHere);
        const Told answer = now.ask(Ask::NoLeaderHere, NodeRef{lost});
        SAYS(answer, "but no heartbeat can reach");
        SAYS(answer, "has 1 of the 3 it needs");
        SAYS(answer, "The rule “PreVote” is off");
        QCOMPARE(ui::why::pressing(NodeRef{lost}, now.state)->ask, Ask::NoLeaderHere);
        SAYS(now.ask(Ask::Term, NodeRef{lost}), "increments its term when it starts an election");
        SAYS(now.ask(Ask::Link, ui::LinkRef{leader, lost}), "has been cut since 4.000 s");
    }

    void aBallotSaysWhoRefusedAndWhoWasNotReached()
    {
        TraceBuilder t({"S1", "S2", "S3", "S4", "S5"});
        t.startAll();
        t.append("S1", TraceBuilder::entry(1, "a"));
        t.persist("S1");
        t.campaign("S3");
        t.persist("S3");
        for (const char* voter : {"S1", "S2"})
            t.ask("S3", voter);
        t.grant("S2", "S3");
        const auto refusal = t.add("S1", VoteDecided{NodeId("S3"), Term(1), false, false, raft::why::LogBehind{Term(0), Index(0), Term(1), Index(1)}});
        t.exchange("S1", "S3", VoteRejected{Term(1), NodeId(), false});
        const auto lost = t.lose(t.send("S3", "S4", t.requestOf("S3")));
        t.send("S3", "S5", t.requestOf("S3"));
        const Run now(storeOf(t));
        const Told answer = now.ask(Ask::NoLeader);
        QVERIFY2(QString(answer.verdict).contains(QStringLiteral("S3 is requesting votes for term 1 and has 2 of the 3 it needs")), qPrintable(answer.verdict));
        SAYS(answer, "S1 denied the request: the candidate's log (last term 0, index 0) is less up-to-date than its own (last term 1, index 1)");
        SAYS(answer, "The request from S3 to S4 was lost");
        SAYS(answer, "has not reached S5 yet");
        const auto has = [&](std::uint64_t n) { return std::any_of(answer.reasons.begin(), answer.reasons.end(), [n](const auto& reason) { return reason.event == n; }); };
        QVERIFY(has(refusal));
        QVERIFY(has(lost));
        const Told event = now.ask(Ask::Event, EventRef{refusal});
        SAYS(event, "Election restriction");
        SAYS(event, "§5.4.1");
    }

    void aGrantThatWaitsForTheDiskIsToldSo()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.campaign("S1");
        QVERIFY(!Run(storeOf(t)).state.leader());
        SAYS(Run(storeOf(t)).ask(Ask::NoLeader), "voted for itself and must make that vote durable");
        SAYS(Run(storeOf(t)).ask(Ask::NoLeader), "has 1 of the"); // as the picture counts
        t.persist("S1");
        t.ask("S1", "S2");
        t.vote("S2", "S1");
        t.write("S2");
        SAYS(Run(storeOf(t)).ask(Ask::NoLeader), "S2 granted its vote and must make it durable");
        t.durable("S2");
        t.lose(t.send("S2", "S1", VoteAccepted{Term(1), false}));
        const Told answer = Run(storeOf(t)).ask(Ask::NoLeader);
        SAYS(answer, "S2 granted the request, but its reply was lost on S2 → S1");
        SAYS(answer, "has 1 of the 2 it needs");
    }

    void stickinessAndPreVotesSayWhomTheyProtect()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        t.add("S3", RoleChanged{Role::Follower, Role::PreCandidate, Term(0), raft::why::ElectionTimeout{Duration(200'000), {}}});
        t.add("S3", VoteDecided{NodeId("S3"), Term(2), true, true, raft::why::OwnCandidacy{}});
        t.exchange("S3", "S2", RequestVote{Term(2), NodeId("S3"), Index(0), Term(0), true, false});
        const auto refusal = t.add("S2", VoteDecided{NodeId("S3"), Term(2), false, true, raft::why::LeaderAlive{NodeId("S1"), Duration(20'000), Duration(150'000)}});
        const Run now(storeOf(t));
        const Told event = now.ask(Ask::Event, EventRef{refusal});
        SAYS(event, "it heard from leader S1 only 20 ms ago");
        SAYS(event, "(§6)");
        SAYS(event, "Leader stickiness");
        const Told here = now.ask(Ask::NoLeaderHere, NodeRef{NodeId("S3")});
        SAYS(here, "S3 is requesting pre-votes for term 2 and has 1 of the 2 it needs");
        SAYS(here, "S2 denied the request: it heard from leader S1 only 20 ms ago");
    }

    void aLeaderThatDoesNotHoldTheOthersIsNotSaidTo()
    {
        cluster::Lab run(lab(5)), cut(lab(5)), oneWay(lab(5));
        for (cluster::Lab* each : {&run, &cut, &oneWay})
            each->runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const std::vector<NodeId> others = rest(5, {leader});
        SAYS(Run(run.trace()).ask(Ask::Leads, NodeRef{leader}), "its heartbeats keep the other nodes");
        QVERIFY(cut.give(command::Inflict{fault::Partition{"free", {{others[0]}, rest(5, {others[0]})}}}));
        cut.runUntil(Time(5'000'000));
        const Told minority = Run(cut.trace()).ask(Ask::Leads, NodeRef{leader});
        SAYS(minority, "may time out unless a heartbeat arrives");
        SAYS_NOT(minority, "keep the other nodes");
        QVERIFY(oneWay.give(command::Inflict{fault::Cut{others, {leader}}}));
        oneWay.runUntil(Time(4'050'000));
        SAYS(Run(oneWay.trace()).ask(Ask::Leads, NodeRef{leader}), "hears from no other voter");
        QVERIFY(run.give(command::PauseNode{leader}));
        run.runUntil(Time(4'010'000));
        SAYS(Run(run.trace()).ask(Ask::Leads, NodeRef{leader}), "may elect another leader");
        run.runUntil(Time(6'000'000));
        const Told paused = Run(run.trace()).ask(Ask::Leads, NodeRef{leader});
        SAYS(paused, "has since been elected in term");
        SAYS(paused, "has been paused since");
        SAYS_NOT(paused, "keep the other nodes");
    }

    void aTimerThatWasFiredByHandIsNamed()
    {
        RuleBook rules;
        rules.set(Rule::PreVote, false);
        rules.set(Rule::LeaderStickiness, false);
        cluster::Lab run(lab(3, rules));
        run.runUntil(Time(4'000'000));
        const NodeId next = rest(3, {leaderOf(run)}).front();
        QVERIFY(run.give(command::TimeOutNode{next}));
        const std::uint64_t began = run.trace()->size();
        run.runUntil(Time(4'100'000));
        QCOMPARE(leaderOf(run), next);
        const Run now(run.trace());
        const Told leads = now.ask(Ask::Leads, NodeRef{next});
        SAYS(leads, "starts an election for term 2: its election timer was triggered manually");
        SAYS_NOT(leads, "without word from");
        SAYS(now.ask(Ask::Event, EventRef{began}), "Trigger: S");
        SAYS(now.ask(Ask::Event, EventRef{began}), "has its election timer triggered manually");
    }

    void stalledDisksGiveNoVotes()
    {
        cluster::Lab run(lab(5));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const std::vector<NodeId> others = rest(5, {leader});
        for (std::size_t i = 0; i < 3; ++i)
            QVERIFY(run.give(command::Inflict{fault::StallDisk{others[i]}}));
        QVERIFY(run.give(command::KillNode{leader}));
        run.runUntil(Time(5'000'000));
        const Told answer = Run(run.trace()).ask(Ask::NoLeader);
        SAYS(answer, "the most any node can get is 1");
        SAYS(answer, "stalled");
        SAYS_NOT(answer, "times out next");
        QVERIFY2(QString(answer.help).startsWith(QStringLiteral("Heal these faults")), qPrintable(answer.help));
    }

    void manyNodesAreToldTogether()
    {
        cluster::Lab run(lab(50));
        run.runUntil(Time(2'000'000));
        const std::vector<NodeId> all = cluster::numberedNodes(50);
        QVERIFY(run.give(command::Inflict{fault::Partition{"halves", {{all.begin(), all.begin() + 25}, {all.begin() + 25, all.end()}}}}));
        run.runUntil(Time(4'000'000));
        const Told halves = Run(run.trace()).ask(Ask::NoLeader);
        SAYS(halves, "Fault injected at 2.000 s: a partition");
        SAYS(halves, "S1–S25 can get votes only from each other.");
        SAYS(halves, "was the leader of term");
        QVERIFY2(halves.reasons.size() < 8, qPrintable(halves.toText()));
    }

    // ------------------------------------------------------------ entries

    void anOlderEntryOnAMajorityIsNotCommitted()
    {
        TraceBuilder t({"S1", "S2", "S3", "S4", "S5"});
        t.startAll();
        t.elect("S1", {"S2", "S3"});
        t.append("S1", "set x 1");
        t.persist("S1");
        t.replicate("S1", "S2", 1);
        t.stop("S1");
        t.start("S1");
        t.elect("S1", {"S2", "S3"}); // term 2
        t.replicate("S1", "S2", 1);
        t.replicate("S1", "S3", 1);
        const Run now(storeOf(t));
        QCOMPARE(now.state.leader()->currentTerm, Term(2));
        const Told answer = now.ask(Ask::NotCommitted, EntryRef{NodeId("S1"), Index(1)});
        QVERIFY2(QString(answer.verdict).contains(QStringLiteral("on a majority, but it is from term 1. S1 can commit it only by committing an entry from its own term, 2")), qPrintable(answer.verdict));
        SAYS(answer, "§5.4.2");
        SAYS(answer, "has no entry from term 2");
        QVERIFY2(QString(answer.help).contains(QStringLiteral("Append an entry at S1")), qPrintable(answer.help));

        // One of its own term: what is missing then is that entry on a majority.
        t.append("S1", "set y 2");
        t.persist("S1");
        const Told then = Run(storeOf(t)).ask(Ask::NotCommitted, EntryRef{NodeId("S1"), Index(1)});
        SAYS(then, "Entry 2 has been acknowledged by 1 of 5 voters and needs 3");
        t.replicate("S1", "S2", 2);
        t.replicate("S1", "S3", 2);
        t.add("S1", CommitAdvanced{Index(0), Index(2), raft::why::QuorumReached{Index(2), 3, 3, {NodeId("S1"), NodeId("S2"), NodeId("S3")}}});
        const Told committed = Run(storeOf(t)).ask(Ask::Committed, EntryRef{NodeId("S1"), Index(1)});
        SAYS(committed, "stored on S1, S2, S3 (3 acknowledged, 3 needed)");
        SAYS(committed, "Entry 1 is from term 1. It was committed along with entry 2, which is from the leader's own term, 2");
    }

    void learnersAndJointConfigurationsCountAsRaftCounts()
    {
        TraceBuilder t({"S1", "S2", "S3", "S4"});
        t.header.configuration = Configuration{{NodeId("S1"), NodeId("S2"), NodeId("S3")}, {}, {NodeId("S4")}};
        t.startAll();
        t.elect("S1", {"S2"});
        t.append("S1", "a");
        t.persist("S1");
        t.replicate("S1", "S4", 1);
        const Told learner = Run(storeOf(t)).ask(Ask::NotCommitted, EntryRef{NodeId("S1"), Index(1)});
        QVERIFY2(QString(learner.verdict).contains(QStringLiteral("by 1 of 3 voters and needs 2")), qPrintable(learner.verdict));
        SAYS(learner, "Learners do not count toward a majority: S4");
        QCOMPARE(Run(storeOf(t)).questions(NodeRef{NodeId("S4")}).front().ask, Ask::NoVote);

        Configuration joint;
        joint.outgoing = {NodeId("S1"), NodeId("S2")};
        joint.voters = {NodeId("S1"), NodeId("S3"), NodeId("S4")};
        t.add("S1", ConfigurationTaken{Index(1), joint});
        const Told both = Run(storeOf(t)).ask(Ask::NotCommitted, EntryRef{NodeId("S1"), Index(1)});
        SAYS(both, "a majority in the new configuration but not in the old one");
        SAYS(both, "Old configuration (S1, S2): 1 acknowledged, 2 needed");
        SAYS(both, "New configuration (S1, S3, S4): 2 acknowledged, 2 needed");
    }

    void aVoterThatLostItsDiskCountsForNothing()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        t.append("S1", "a");
        t.persist("S1");
        t.replicate("S1", "S3", 1);
        t.stop("S2");
        t.add("S3", RoleChanged{Role::Follower, Role::Learner, Term(1), raft::why::DiskReplaced{}});
        const Run now(storeOf(t));
        const Told entry = now.ask(Ask::NotCommitted, EntryRef{NodeId("S1"), Index(1)});
        QVERIFY2(QString(entry.verdict).contains(QStringLiteral("by 1 of 3 voters and needs 2")), qPrintable(entry.verdict));
        SAYS(entry, "S3 lost its disk");
        const Told leads = now.ask(Ask::Leads, NodeRef{NodeId("S1")});
        SAYS(leads, "S1 can count on no other voter");
        SAYS(leads, "S3 lost its disk");
        t.stop("S1");
        t.start("S1");
        SAYS(Run(storeOf(t)).ask(Ask::NoLeader), "the most any node can get is 1");
    }

    void aLongerLogThatDiffersLagsFromWhereItDiffers()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        for (const char* data : {"a", "b", "c"})
            t.append("S1", data);
        t.persist("S1");
        t.replicate("S1", "S2", 1);
        t.stop("S1");
        t.elect("S2", {"S3"});
        t.append("S2", "d");
        t.start("S1");
        const Told answer = Run(storeOf(t)).ask(Ask::Behind, NodeRef{NodeId("S1")});
        SAYS(answer, "S1 has a conflicting entry 2 from term 1");
        SAYS_NOT(answer, "entry 4");
    }

    void aWaitingReadIsNoEntryAndASessionRemembers()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        Requested read;
        read.client = "c";
        read.serial = 1;
        read.op = ClientOp::Read;
        read.mode = ReadMode::ReadIndex;
        const auto asked = t.add("S1", read);
        t.stop("S2");
        t.stop("S3");
        const Told waits = Run(storeOf(t)).ask(Ask::Request, EventRef{asked});
        SAYS(waits, "once the leader has confirmed its leadership");
        SAYS(waits, "S1 reaches no other voter");
        SAYS_NOT(waits, "entry");
        Requested append;
        append.client = "c";
        append.serial = 2;
        append.session = Index(1);
        const auto appended = t.add("S1", append);
        t.respond("S1", "c", 2, 0, Outcome::Unknown);
        SAYS(Run(storeOf(t)).ask(Ask::Request, EventRef{appended}), "the session filters out duplicates");
    }

    void theRuleBehindAnEventIsTheOneThatActed()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        const raft::why::StaleTerm old{Term(1), Term(2)};
        const auto vote = t.add("S1", VoteDecided{NodeId("S3"), Term(1), false, false, old});
        const auto request = t.add("S1", MessageIgnored{NodeId("S3"), MessageKind::Heartbeat, old});
        const auto answer = t.add("S1", MessageIgnored{NodeId("S3"), MessageKind::EntriesAccepted, old});
        const auto transfer = t.add("S1", TransferChanged{TransferChanged::What::TimeoutNow, NodeId("S2"), raft::why::CaughtUp{NodeId("S2"), 0, Duration()}});
        const Run now(storeOf(t));
        const auto ruleOf = [&](std::uint64_t n) { return now.ask(Ask::Event, EventRef{n}).reasons.front().rule; };
        QVERIFY(!ruleOf(vote));
        QVERIFY(!ruleOf(request));
        SAYS(now.ask(Ask::Event, EventRef{vote}), "§5.1");
        QVERIFY(ruleOf(answer) == Rule::IgnoreStaleReplies);
        QVERIFY(ruleOf(transfer) == Rule::CatchUpBeforeTransfer);
    }

    void aStalledDiskAndALostAnswerAreFound()
    {
        cluster::Lab run(lab(3, RuleBook::paper()));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const std::vector<NodeId> others = rest(3, {leader});
        QVERIFY(run.give(command::Inflict{fault::StallDisk{others[0]}}));
        QVERIFY(run.give(command::Inflict{fault::Cut{{others[1]}, {leader}}}));
        append(run, leader, "set x 1");
        run.runUntil(Time(4'300'000));
        const Run now(run.trace());
        QCOMPARE(now.state.leader()->id, leader);
        const Told answer = now.ask(Ask::CommitsNothing, NodeRef{leader});
        SAYS(answer, "by 1 of 3 voters and needs 2");
        SAYS(answer, "but its disk has been stalled since 4.000 s");
        SAYS(answer, "but its reply was lost on");
        QVERIFY(blocks(answer, others[0]));
        QVERIFY(blocks(answer, others[1]));
        SAYS(now.ask(Ask::Behind, NodeRef{others[0]}), "stalled");
        // The client's request waits for just that.
        std::uint64_t asked = 0;
        now.store->forEach(1, now.store->size(), [&](const Event& event) {
            asked = std::holds_alternative<Requested>(event.body) ? event.n : asked;
            return true;
        });
        const Told request = now.ask(Ask::Request, EventRef{asked});
        SAYS(request, "has had no reply for");
        SAYS(request, "but its disk has been stalled");
    }

    void anAnswerThatWaitsIsNotSaidToBeOnItsWay()
    {
        cluster::Lab run(lab(3));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const std::vector<NodeId> others = rest(3, {leader});
        QVERIFY(run.give(command::Inflict{fault::Hold{others, {leader}}}));
        append(run, leader, "set x 1");
        run.runUntil(Time(4'100'000));
        const Told held = Run(run.trace()).ask(Ask::CommitsNothing, NodeRef{leader});
        SAYS(held, "but its reply cannot get through: the link");
        SAYS(held, "hears from no other voter"); // the others hold its entry
        SAYS_NOT(held, "on its way");
    }

    void aPausedLeaderIsWhatItsEntryWaitsFor()
    {
        cluster::Lab run(lab(3));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        append(run, leader, "set x 1");
        run.runUntil(Time(4'000'100));
        QVERIFY(run.give(command::PauseNode{leader}));
        run.runUntil(Time(4'100'000));
        const Told answer = Run(run.trace()).ask(Ask::CommitsNothing, NodeRef{leader});
        SAYS(answer, "has been paused since");
        SAYS(answer, "which is paused");
        SAYS_NOT(answer, "on its way");
        QVERIFY2(QString(answer.help).startsWith(QStringLiteral("Resume")), qPrintable(answer.help));
        append(run, rest(3, {leader}).front(), "set y 1");
        run.runUntil(Time(4'110'000));
        const Run now(run.trace());
        SAYS(now.ask(Ask::Request, EventRef{now.state.requests.back().event}), "has been paused since");
    }

    void aSlowNodeIsNotSaidToBePaused()
    {
        cluster::Lab run(lab(3));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const NodeId slow = rest(3, {leader}).front();
        QVERIFY(run.give(command::Inflict{fault::SlowNode{slow, Duration(200'000)}}));
        run.runUntil(Time(4'180'000));
        const Run now(run.trace());
        const auto waits = std::find_if(now.state.inFlight.begin(), now.state.inFlight.end(), [](const auto& packet) { return packet.second.where == PacketPlace::Inbox; });
        QVERIFY(waits != now.state.inFlight.end());
        const Told answer = now.ask(Ask::Packet, PacketRef{waits->first});
        SAYS(answer, "which is still busy with earlier work");
        SAYS(answer, "takes 200 ms to handle each input");
        SAYS_NOT(answer, "paused");
    }

    void aLinkThatIsNotCutMayBeDisturbed()
    {
        cluster::Lab run(lab(3));
        run.runUntil(Time(4'000'000));
        const NodeId leader = leaderOf(run);
        const std::vector<NodeId> others = rest(3, {leader});
        fault::PacketRule drop;
        drop.fromParty = Party::Leader;
        drop.to = {others[1]};
        QVERIFY(run.give(command::Inflict{fault::Corrupt{{leader}, {others[0]}, 900'000}}));
        QVERIFY(run.give(command::Inflict{drop}));
        run.runUntil(Time(4'100'000));
        const Run now(run.trace());
        SAYS(now.ask(Ask::Link, ui::LinkRef{leader, others[0]}), "is up, but a fault drops or delays");
        SAYS(now.ask(Ask::Link, ui::LinkRef{leader, others[0]}), "90% of packets corrupted");
        SAYS(now.ask(Ask::Link, ui::LinkRef{leader, others[1]}), "has dropped every packet");
        SAYS(now.ask(Ask::Link, ui::LinkRef{leader, others[1]}), "a packet rule that drops");
        SAYS(now.ask(Ask::Link, ui::LinkRef{others[1], leader}), "is working normally");
        SAYS_NOT(now.ask(Ask::Link, ui::LinkRef{others[1], leader}), "The opposite direction");
    }

    void aLeaderThatIsNoLongerAMemberStillLeads()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        t.add("S1", ConfigurationTaken{Index(1), Configuration{{NodeId("S2"), NodeId("S3")}, {}, {}}});
        const Told answer = Run(storeOf(t)).ask(Ask::NoVote, NodeRef{NodeId("S1")});
        SAYS(answer, "It is still the leader");
        SAYS_NOT(answer, "its vote does not count");
    }

    void aLostPacketNamesTheFaultThatTookIt()
    {
        cluster::Lab run(lab(3));
        run.runUntil(Time(4'000'000));
        QVERIFY(run.give(command::Inflict{fault::Cut{{NodeId("S1"), NodeId("S2"), NodeId("S3")}, {NodeId("S3")}}}));
        run.runUntil(Time(4'500'000));
        const Run now(run.trace());
        std::uint64_t lost = 0;
        PacketId id;
        now.store->forEach(1, now.store->size(), [&](const Event& event) {
            if (const auto* one = std::get_if<PacketLost>(&event.body)) {
                lost = event.n;
                id = one->id;
            }
            return true;
        });
        QVERIFY(lost != 0);
        SAYS(now.ask(Ask::Packet, PacketRef{id}), "→ S3 has been cut since 4.000 s");
        SAYS(now.ask(Ask::Event, EventRef{lost}), "→ S3 has been cut since 4.000 s");
        QCOMPARE(now.questions(EventRef{lost}).front().ask, Ask::Event);
        SAYS(now.ask(Ask::Behind, NodeRef{NodeId("S3")}), "S3");
    }

    void aBrokenPropertyIsAskedAboutFirst()
    {
        cluster::Lab run(lab(3));
        run.runUntil(Time(1'000'000));
        const auto store = std::make_shared<TraceStore>(run.trace()->header());
        run.trace()->forEach(1, run.trace()->size(), [&](const Event& event) {
            store->append(event.t, event.node, event.body);
            return true;
        });
        QVERIFY(Run(store).questions({}).front().ask != Ask::Event);
        store->append(Time(1'000'000), NodeId(), Violated());
        QCOMPARE(Run(store).questions({}).front().about, ui::Subject(EventRef{store->size()}));
    }

    // Figure 8 without its rule: whoever asks about the commit, the entry or the broken property is told the rule.
    void anOlderEntryThatWasCountedIsToldWithTheRuleThatIsOff()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.add("", RuleSwitched{"commitOwnTermOnly", false});
        t.elect("S1", {"S2"});
        t.append("S1", "set x 1");
        t.persist("S1");
        t.stop("S1");
        t.start("S1");
        t.elect("S1", {"S2"}); // term 2
        t.replicate("S1", "S2", 1);
        const auto commit = t.add("S1", CommitAdvanced{Index(0), Index(1), raft::why::QuorumReached{Index(1), 2, 2, {NodeId("S1"), NodeId("S2")}}});
        Violated violated;
        violated.property = Property::CommitRule;
        violated.nodes = {NodeId("S1")};
        violated.index = Index(1);
        violated.term = Term(2);
        violated.events = {commit};
        const auto broken = t.add("", violated);
        const Run now(storeOf(t));
        for (const Told& answer : {now.ask(Ask::Event, EventRef{commit}), now.ask(Ask::Event, EventRef{broken}), now.ask(Ask::Committed, EntryRef{NodeId("S1"), Index(1)})}) {
            SAYS(answer, "The rule “Commit only current-term entries” is off");
            SAYS(answer, "§5.4.2");
            SAYS(answer, "term 1");
            SAYS_NOT(answer, "is from the current term");
            SAYS_NOT(answer, "a majority is enough");
        }
        SAYS(now.ask(Ask::Event, EventRef{broken}), "The violation is at index 1, in term 2.");
        SAYS(now.ask(Ask::Event, EventRef{commit}), "from term 1, not the current term 2");

        // The phrases that are forbidden above are the ones for an entry of the leader's own term.
        t.append("S1", "set x 2");
        t.persist("S1");
        t.replicate("S1", "S2", 2);
        const auto own = t.add("S1", CommitAdvanced{Index(1), Index(2), raft::why::QuorumReached{Index(2), 2, 2, {NodeId("S1"), NodeId("S2")}}});
        const Run later(storeOf(t));
        SAYS(later.ask(Ask::Event, EventRef{own}), "is from the current term");
        SAYS(later.ask(Ask::Committed, EntryRef{NodeId("S1"), Index(2)}), "a majority is enough");
    }

    void aRangeOfTimeIsCounted()
    {
        cluster::Lab run(lab(5));
        run.runUntil(Time(4'000'000));
        QVERIFY(run.give(command::KillLeader{}));
        run.runUntil(Time(6'000'000));
        const Run now(run.trace());
        const Question question = ui::why::aboutSpan({Time(3'900'000), Time(6'000'000)});
        const Told answer = ui::why::answerTo(question, Evidence(now.state, now.state.t, *now.store, now.index));
        SAYS(answer, "Nodes stopped: 1.");
        SAYS(answer, "Leaders elected: 1.");
        SAYS(answer, "Faults injected: 1.");
        SAYS_NOT(answer, "Violations");
        const Told empty = ui::why::answerTo(ui::why::aboutSpan({Time(90'000'000), Time(91'000'000)}), Evidence(now.state, now.state.t, *now.store, now.index));
        SAYS(empty, "Nothing happened");
    }

    void whatWasDoneToTheClusterIsToldBeforeRequests()
    {
        TraceBuilder t({"S1"});
        t.start("S1");
        t.elect("S1", {});
        const Time from = t.now() + Duration(1);
        for (std::uint64_t serial = 1; serial < 20; ++serial)
            t.request("S1", "c", serial, {"x"});
        t.pause("S1");
        Violated excused;
        excused.assumption = 1;
        t.add("", excused);
        const Run now(storeOf(t));
        const Told told = ui::why::answerTo(ui::why::aboutSpan({from, t.now()}), Evidence(now.state, now.state.t, *now.store, now.index));
        SAYS(told, "S1 is paused");
        SAYS(told, "outside Raft's model: 1.");
        SAYS_NOT(told, "Violations:");
    }

    void whatWasCommittedBeforeARestartIsNotCountedAgain()
    {
        TraceBuilder t({"S1"});
        t.start("S1");
        t.elect("S1", {});
        for (const char* data : {"a", "b"})
            t.append("S1", data);
        t.persist("S1");
        t.commit("S1", 2);
        t.stop("S1");
        const Time from = t.now() + Duration(1);
        t.start("S1");
        t.elect("S1", {});
        t.append("S1", "c");
        t.persist("S1");
        t.commit("S1", 3);
        const Run now(storeOf(t));
        SAYS(ui::why::answerTo(ui::why::aboutSpan({from, t.now()}), Evidence(now.state, now.state.t, *now.store, now.index)), "Entries committed: 1;");
    }

    // ------------------------------------------------------------ all of them

    // Whatever is asked at whatever instant: an answer in words, whose links lead to the past, and the same whether or
    // not former searches are remembered.
    void everyAnswerIsWholeAndRememberingChangesNothing()
    {
        const auto store = raft::test::syntheticBusyCluster(5, 2'500);
        History history(store);
        const auto index = ui::indexOf(*store);
        ui::why::Memory memory;
        std::vector<std::uint64_t> instants;
        for (std::uint64_t n = 50; n < store->size(); n += 1'459)
            instants.push_back(n);
        for (std::uint64_t n = store->size(); n > 1'500; n -= std::min<std::uint64_t>(n, 2'203))
            instants.push_back(n); // and back again
        for (const std::uint64_t n : instants) {
            const ClusterState state = history.stateAfter(n);
            std::vector<ui::Subject> subjects{{}, EventRef{n}, EventRef{n / 2}};
            for (const NodeState& node : state.nodes) {
                subjects.push_back(NodeRef{node.id});
                subjects.push_back(EntryRef{node.id, node.log.lastIndex()});
                subjects.push_back(EntryRef{node.id, node.log.lastIndex().next()});
                subjects.push_back(EntryRef{node.id, node.commitIndex});
            }
            if (!state.inFlight.empty())
                subjects.push_back(PacketRef{state.inFlight.begin()->first});
            if (!state.ended.empty())
                subjects.push_back(PacketRef{state.ended.front().packet.id});
            for (const ui::Subject& subject : subjects) {
                for (const Question& question : ui::why::questionsFor(subject, state, *store)) {
                    const Told answer = ui::why::answerTo(question, Evidence(state, state.t, *store, index, &memory));
                    const QString words = answer.toText();
                    QVERIFY2(!answer.verdict.isEmpty() && !words.contains(QLatin1Char('%')) && !words.contains(QStringLiteral("..")), qPrintable(words));
                    for (const ui::why::Reason& reason : answer.reasons) {
                        QVERIFY2(reason.event <= n, qPrintable(words));
                        QVERIFY2(QString(reason.sentence).endsWith(QLatin1Char('.')) && QString(reason.sentence).at(0) == QString(reason.sentence).at(0).toUpper(), qPrintable(reason.sentence));
                    }
                    QCOMPARE(answer, ui::why::answerTo(question, Evidence(state, state.t, *store, index)));
                }
            }
        }
    }

    void aCauseIsFoundHoweverLongAgoItWas()
    {
        raft::test::TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        t.elect("S1", {"S2"});
        t.stop("S3");
        const auto store = std::const_pointer_cast<TraceStore>(storeOf(t));
        const Run early(store);
        for (int i = 0; i < 210'000; ++i)
            store->append(t.now(), NodeId("S1"), TimerFired{Timer::Heartbeat});
        const Run late(store);
        SAYS(late.ask(Ask::Down, NodeRef{NodeId("S3")}), "has been down since");
        for (const Ask ask : {Ask::Term, Ask::Leads})
            QCOMPARE(late.ask(ask, NodeRef{NodeId("S1")}), early.ask(ask, NodeRef{NodeId("S1")}));
    }

    void noCauseIsClaimedForAnotherProgram()
    {
        raft::test::TraceBuilder t({"S1", "S2", "S3"});
        t.header.mode = Mode::Imported;
        t.startAll();
        t.campaign("S1");
        const Run now(storeOf(t));
        SAYS(now.ask(Ask::NoLeader), "The cause is unknown");
        QVERIFY(!now.ask(Ask::NoLeader).reasons.empty());
    }
};

RAFTARIUM_TEST(AnswersTest, QCoreApplication)

} // namespace tst_answers

#include "tst_answers.moc"
