// SPDX-License-Identifier: MIT
#include <QtTest>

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
    std::vector<Question> questions(const ui::Subject& subject) const { return ui::why::questionsFor(subject, {state, state.t, *store, index}); }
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

std::vector<NodeId> rest(std::size_t nodes, const std::vector<NodeId>& without)
{
    std::vector<NodeId> list = cluster::numberedNodes(nodes);
    std::erase_if(list, [&](const NodeId& id) { return std::find(without.begin(), without.end(), id) != without.end(); });
    return list;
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
        SAYS(answer, "1 committed entr");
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
        SAYS(ui::why::answerTo(ui::why::aboutSpan({Time(), t.now()}), evidence), "1 new fault");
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
        SAYS_NOT(told, "keeps term");
        SAYS_NOT(told, "..");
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
        SAYS(leads, "s: its election timer was triggered manually");
        SAYS_NOT(leads, "without word from");
        SAYS(now.ask(Ask::Event, EventRef{began}), "Trigger: S");
        SAYS(now.ask(Ask::Event, EventRef{began}), "has its election timer triggered manually");
    }

    void manyNodesAreToldTogether()
    {
        cluster::Lab run(lab(50));
        run.runUntil(Time(2'000'000));
        const std::vector<NodeId> all = cluster::numberedNodes(50);
        QVERIFY(run.give(command::Inflict{fault::Partition{"halves", {{all.begin(), all.begin() + 25}, {all.begin() + 25, all.end()}}}}));
        run.runUntil(Time(4'000'000));
        const Told halves = Run(run.trace()).ask(Ask::NoLeader);
        SAYS(halves, "25 of 50 voters, and needs 26");
        SAYS(halves, "without the partition");
        SAYS(halves, "was the leader of term");
        SAYS(Run(run.trace()).ask(Ask::Winners), "separates S1–S25 from S26–S50");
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
        QVERIFY2(QString(learner.verdict).contains(QStringLiteral("by 1 of 3 voters, and it needs 2")), qPrintable(learner.verdict));
        QCOMPARE(Run(storeOf(t)).questions(NodeRef{NodeId("S4")}).front().ask, Ask::NoVote);

        Configuration joint;
        joint.outgoing = {NodeId("S1"), NodeId("S2")};
        joint.voters = {NodeId("S1"), NodeId("S3"), NodeId("S4")};
        t.add("S1", ConfigurationTaken{Index(1), joint});
        const Told both = Run(storeOf(t)).ask(Ask::NotCommitted, EntryRef{NodeId("S1"), Index(1)});
        SAYS(both, "by 1 of 2 old voters, and it needs 2");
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
        SAYS(answer, "matches that of S2 up to index 1");
        SAYS_NOT(answer, "entry 4");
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
        SAYS(ui::why::answerTo(ui::why::aboutSpan({from, t.now()}), Evidence(now.state, now.state.t, *now.store, now.index)), "1 committed entr");
    }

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
                for (const Question& question : ui::why::questionsFor(subject, {state, state.t, *store, index})) {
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
        SAYS(now.ask(Ask::NoLeader), "there may have been one");
        t.header.known = KnownFacts{Known::Terms, Known::Roles, Known::Messages};
        SAYS(Run(storeOf(t)).ask(Ask::NoLeader), "The cause is unknown");
        QVERIFY(!now.ask(Ask::NoLeader).reasons.empty());
    }
};

RAFTARIUM_TEST(AnswersTest, QCoreApplication)

} // namespace tst_answers

#include "tst_answers.moc"
