// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/pageline.h"
#include "raftcore/analysis/narration/replication.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/way.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "tests/raftcore/analysis/narration/chaosrun.h"
#include "tests/support/testclass.h"

namespace tst_steps {

using namespace raft;
using namespace std::chrono_literals;
using Verdict = ui::scene::Overlay::Verdict;
namespace command = cluster::command;

namespace {

void giveAndWait(cluster::Lab& lab, const cluster::Command& given, Duration wait)
{
    QVERIFY(lab.give(given));
    lab.runUntil(lab.now() + wait);
}

// Goes through a run step by step.
struct Walk {
    explicit Walk(const std::shared_ptr<const trace::TraceStore>& store)
        : history(store)
        , run(ui::indexOf(*store))
    { }

    bool next()
    {
        const auto found = steps.after(step.last);
        if (!found)
            return false;
        step = *found;
        const ui::StepStory story = ui::tellStep(step, history.walkTo(step.first - 1), history.store(), run);
        words = Text("%1 %2").arg(story.sentence, story.reasons);
        history.walkTo(step.last);
        return true;
    }
    template <class... Body>
    [[nodiscard]] int count(std::optional<ui::alight::Line> line = {}) const
    {
        int found = 0;
        for (std::uint64_t n = step.first; n <= step.last; ++n) {
            const index::EventClass& event = run.events().classOf(n);
            found +=
                event.is<Body...>() && (!line || event.label.rules[static_cast<std::size_t>(*line)]) ? 1 : 0;
        }
        return found;
    }

    trace::History history;
    index::RunIndex run;
    ui::RunSteps steps{run};
    ui::StepSpan step;
    QString words;
};

// What is wrong with the words and the marks of the step, judged by what the node did.
QString objectionTo(const Walk& walk, bool losesDisks)
{
    const trace::ClusterState& state = walk.history.current();
    if (walk.count<trace::PacketDelivered, trace::WriteDurable>() > 1
        || walk.run.events().timeOf(walk.step.first) != state.t)
        return "It is more than one step.";
    if (!walk.words.contains(u". ") || walk.words.contains(QRegularExpression("%[1-9n]")))
        return "It is no sentence.";
    if (state.ended.empty() || state.ended.back().event != walk.step.first || state.ended.back().lost)
        return {};
    const auto tells = [&](const char* clause) {
        return walk.words.section(". ", 0, 0).contains(QLatin1String(clause));
    };
    if (tells("appends entr") != (walk.count<EntryAppended>() > 0)
        || tells("deletes") != (walk.count<LogTruncated>() > 0)
        || tells(" commit") != (walk.count<CommitAdvanced>() > 0))
        return "It does not tell what changed.";
    const trace::PacketState& packet = state.ended.back().packet;
    const auto overlay = ui::scene::overlayOf(packet.id, state, walk.history.store().header());
    const Verdict verdict = walk.count<MessageIgnored>(ui::alight::Line::AppendMismatch) > 0
        ? Verdict::Mismatch
        : walk.count<MessageIgnored>(ui::alight::Line::AppendOld) > 0 ? Verdict::OldTerm
                                                                      : Verdict::Match;
    if (overlay && overlay->verdict != verdict)
        return "The overlay has another verdict.";
    // A count that would suffice is left out, and only a lost disk may cause that.
    const trace::NodeState& node = *state.node(packet.to);
    const bool waits =
        node.role == Role::Leader && node.log.lastIndex() > node.commitIndex && !node.configuration.isJoint();
    if (!losesDisks && ui::scene::commitCountsOf(node, state).empty() == waits)
        return "The count disagrees with the leader.";
    return {};
}

} // namespace

class StepsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void everyStepIsToldAndMarkedAsTheNodeDecided()
    {
        for (std::uint64_t seed = 0; seed < (testclass::triesEverySeed() ? 120U : 12U); ++seed) {
            Walk walk(test::chaosRun(seed, rulesOf(allRuleSets.at(seed / 4 % allRuleSets.size()))));
            for (std::uint64_t n = 1; walk.next(); n = walk.step.last + 1) {
                for (; n < walk.step.first; ++n) // Nothing that can be seen happens between two steps.
                    QVERIFY((walk.run.events()
                                 .classOf(n)
                                 .is<trace::PacketDue, trace::TimerFired, trace::TimerSet, LeaseChanged>()));
                const QString wrong = objectionTo(walk, seed % 4 == 3);
                QVERIFY2(
                    wrong.isEmpty(),
                    qPrintable(QString("seed %1, event %2: %3 %4").arg(seed).arg(n).arg(walk.words, wrong)));
            }
            QVERIFY(walk.steps.numberOf(walk.step) > 100);
        }
    }

    void aLossAResendADuplicateAndACommitHaveTheirSentences()
    {
        cluster::LabOptions options;
        options.nodes = 2;
        options.rules = rulesOf(RuleSet::Basic);
        options.delay = 5ms;
        options.jitter = {};
        options.electionsByHand = true;
        cluster::Lab lab(options);
        const auto give = std::bind_front(giveAndWait, std::ref(lab));
        lab.runUntil(Time(1ms));
        give(command::TimeOutNode{NodeId("S1")}, 90ms);
        give(command::CutLink{NodeId("S1"), NodeId("S2")}, 1ms);
        give(command::AppendCommand{NodeId("S1"), "you", {"set x 1"}, {}, {}}, 1ms);
        give(command::HealAll{}, 100ms);
        give(command::AppendCommand{NodeId("S1"), "other", {"set x 2"}, {}, {}}, 1ms);
        const PacketId newest = trace::History(lab.trace()).stateAt(lab.now()).inFlight.rbegin()->first;
        give(command::HandlePacket{newest.number, 0, command::HandlePacket::What::Duplicate}, 100ms);

        Walk walk(lab.trace());
        for (const char* expected :
             {"S1 receives “set x 1” from a client, appends entry 1, and sends AppendEntries (entry 1) to "
              "S2.",
              "The network loses AppendEntries (entry 1) from S1 to S2. Cause: the link was cut.",
              "resends AppendEntries (entry 1) to S2.", "S2 receives AppendEntries (entry 1), resent by S1",
              "S2 now has entry 1 on disk and sends an OK to S1.",
              "sets matchIndex to 1, commits entry 1, applies entry 1, and replies to the client. ✓ entry 1 "
              "is stored on S1, S2",
              "as a duplicate and already has entry 2. ✓ log[1].term is 1, prevLogTerm is 1",
              "S1 receives an OK for a heartbeat from S2 and changes nothing."}) {
            while (!walk.words.contains(QString(expected)))
                QVERIFY2(walk.next(), expected);
        }
        QCOMPARE(
            index::EventSet(walk.run.events(), [](const auto& each) { return each.label.commitsOwnEntry; })
                .size(),
            1U);
    }

    void aResendIsToldAsOne()
    {
        const NodeId s1("S1"), s2("S2"), s3("S3");
        cluster::LabOptions options;
        options.nodes = 3;
        options.rules = rulesOf(RuleSet::Basic);
        options.electionsByHand = true;
        cluster::Lab lab(options);
        const auto give = std::bind_front(giveAndWait, std::ref(lab));
        lab.runUntil(Time(1ms));
        give(command::TimeOutNode{s1}, 90ms);
        give(command::CutLink{s2, s1}, 1ms);
        give(command::AppendCommand{s2, "you", {"set x 1"}, {}, {}}, 1ms);
        give(command::HealAll{}, 300ms);
        give(command::AppendCommand{s2, "you", {"set x 2"}, {}, {}}, 20ms);
        give(command::KillLeader{}, 50ms);
        give(command::TimeOutNode{s3}, 300ms);

        Walk walk(lab.trace());
        for (const char* expected :
             {"The network loses the client's request from S2 to S1.",
              "sends a call for a resend to S2. S2 says that it waits for a forwarded request",
              "S2 receives a call for a resend from S1 and resends the client's request to S1.",
              "S1 receives the client's request, resent by S2, appends entry 1",
              "so the leader appends a no-op."}) {
            while (!walk.words.contains(QString(expected)))
                QVERIFY2(walk.next(), expected);
        }
    }

    void theWayThroughFigure8TellsTheVotesThatWin()
    {
        const auto lesson = scenario::run(*scenario::find("09-figure-8"));
        const scenario::Moment& from = lesson->report.moments.at(9);
        const scenario::Moment& to = lesson->report.moments.at(10);
        Walk walk(lesson->lab->trace());
        QStringList told;
        for (const ui::WayLeg& leg :
             ui::wayBetween({from.n, from.at}, {to.n, to.at}, walk.history.store(), walk.run, true)) {
            while (leg.isTold && walk.step.last < leg.to.event)
                QVERIFY(walk.next());
            told << (leg.isTold ? walk.words : QString());
        }
        for (const char* each :
             {"S2 receives.*term 5.*votes for S5", "S3 receives.*term 5.*votes for S5", "deletes entry"})
            QVERIFY2(!told.filter(QRegularExpression(each)).isEmpty(), qPrintable(told.join(u'\n')));
        QCOMPARE(told.filter("loses"), QStringList());
    }

    // In Figure 7, the log of S7 agrees with the leader's up to index 3.
    void theWayThroughFigure7ShowsEachRejection()
    {
        const auto lesson = scenario::run(*scenario::find("07-figure-7"));
        const scenario::Moment& from = lesson->report.moments.at(3);
        const scenario::Moment& to = lesson->report.moments.at(4);
        Walk walk(lesson->lab->trace());
        std::map<QString, std::chrono::milliseconds> shown;
        std::chrono::milliseconds whole{};
        QString mark;
        QString told;
        for (const ui::WayLeg& leg :
             ui::wayBetween({from.n, from.at}, {to.n, to.at}, walk.history.store(), walk.run, true)) {
            shown[mark] += leg.travel;
            whole += leg.travel + leg.rest;
            while (leg.isTold && walk.step.last < leg.to.event)
                QVERIFY(walk.next());
            told += leg.isTold ? walk.words : QString();
            const auto overlay =
                ui::scene::recentOverlays(walk.history.stateAfter(leg.to.event),
                                          walk.history.store().header(), leg.to.time)[NodeId("S7")];
            mark = QString::number(overlay.prevLogIndex.value())
                + (overlay.verdict == Verdict::Match ? " yes" : " no");
        }
        for (const char* each : {"10 no", "9 no", "8 no", "7 no", "6 no", "5 no", "4 no", "3 yes"})
            QVERIFY2(shown[each] >= 300ms, each);
        for (const char* each :
             {"the log ends at index 9", "log[10].term is 3", "lowers nextIndex", "deletes entries"})
            QVERIFY2(told.contains(QString(each)), each);
        QVERIFY(whole < 25s);
        QCOMPARE(walk.history.current().n, to.n);
        const auto counts =
            ui::scene::commitCountsOf(walk.history.current().nodes.at(0), walk.history.current());
        QCOMPARE(QString(counts.at(0).words), "S1 counts 7 copies of entry 10, but its term is old");
    }
};

RAFTARIUM_TEST(StepsTest, QCoreApplication)

} // namespace tst_steps

#include "tst_steps.moc"
