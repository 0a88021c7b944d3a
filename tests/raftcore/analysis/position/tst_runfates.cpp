// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/position/report.h"
#include "raftcore/analysis/why/fates.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/positionlesson.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "tests/raftcore/analysis/position/model.h"
#include "tests/raftcore/analysis/position/seeds.h"
#include "tests/support/testclass.h"

namespace tst_runfates {

using namespace raft;
using namespace std::chrono_literals;
using position::Fate;
namespace command = cluster::command;

// Commands come so fast that elections, packets and writes overlap.
void improvise(cluster::Lab& lab, std::mt19937& random, unsigned commands, bool isVaried)
{
    const auto anyNode = [&] { return NodeId::numbered(1 + random() % lab.options().nodes); };
    for (; commands > 0; --commands) {
        lab.runUntil(lab.now() + Duration(random() % (random() % 3 == 0 ? 50'000 : 8'000)));
        const NodeId node = anyNode();
        const NodeId other = anyNode();
        const std::vector<std::pair<double, cluster::Command>> choices{
            {8, command::TimeOutNode{node}},
            {14,
             command::AppendCommand{
                 NodeId(random() % 2 == 0 ? "leader" : node.view()), "you", {"set x 1"}, {}, {}}},
            {2, command::KillNode{node}},
            {1, command::KillLeader{}},
            {5, command::StartAll{}},
            {3, command::CutLink{node, other, true}},
            {3,
             command::Inflict{trace::fault::Partition{"isolate", {{NodeId("leader")}, {NodeId("others")}}},
                              60ms}},
            {3, command::HoldLink{node, other, true}},
            {2, command::HealAll{}},
            {3, command::Inflict{trace::fault::LoseWrites{node}}},
            {2, command::Inflict{trace::fault::StallDisk{node}, 40ms}},
            {isVaried ? 2 : 0, command::TakeSnapshot{node}},
            {isVaried ? 0.5 : 0, command::Inflict{trace::fault::Wipe{node}}},
            {isVaried ? 1 : 0,
             command::ChangeMembers{{NodeId("S1"), NodeId("S2"), NodeId("S3")}, {}, random() % 2 == 0}}};
        std::vector<double> weights;
        weights.reserve(choices.size());
        for (const auto& choice : choices)
            weights.push_back(choice.first);
        (void)lab.give(
            choices[std::discrete_distribution<std::size_t>(weights.begin(), weights.end())(random)].second);
    }
}

using Verdicts =
    std::map<position::EntryId, std::pair<Fate, std::uint64_t>>; // safe or doomed, and since which event

// Judges each entry after each event, and compares that with the earlier verdicts and with what the nodes do.
void follow(const cluster::Lab& lab, std::uint64_t from, Verdicts& verdicts, std::map<Fate, unsigned>& counts)
{
    const trace::TraceStore& store = *lab.trace();
    const raft::index::RunIndex index = ui::indexOf(store);
    trace::History history(lab.trace());
    for (std::uint64_t n = from; n <= store.size(); ++n) {
        const trace::ClusterState& state = history.stateAfter(n);
        const ui::why::Evidence evidence(state, state.t, store, index);
        ui::why::RunFates fates(evidence);
        const auto where = [&](position::EntryId entry) {
            return QStringLiteral("seed %1, event %2, entry %3 of term %4, judged at event %5")
                .arg(lab.options().seed)
                .arg(n)
                .arg(entry.index)
                .arg(entry.term)
                .arg(verdicts[entry].second);
        };
        for (const trace::NodeState& node : state.nodes) {
            for (Index at = node.log.lastIndex(); node.log.contains(at); at = at.previous()) {
                const position::EntryId entry{node.log.at(at)->term.value(), at.value()};
                const Fate fate = fates.fateOf(node, at);
                const auto earlier = verdicts.find(entry);
                if (earlier == verdicts.end() && (fate == Fate::Safe || fate == Fate::Doomed))
                    verdicts[entry] = {fate, n};
                else if (earlier != verdicts.end() && fate != Fate::Undecided
                         && fate != earlier->second.first)
                    QFAIL(qPrintable(where(entry)));
                if (earlier != verdicts.end() && earlier->second.first == Fate::Doomed
                    && at <= node.commitIndex)
                    QFAIL(qPrintable(where(entry)));
                counts[fate] += at > state.highestCommit ? 1U : 0U;
            }
        }
        // A wipe may take the copy that made an uncommitted entry safe.
        if (std::ranges::any_of(index.timeline().faults(), [n](const auto& span) {
                return span.began == n + 1 && std::holds_alternative<trace::fault::Wipe>(span.fault);
            }))
            std::erase_if(verdicts,
                          [&](const auto& each) { return each.first.index > state.highestCommit.value(); });
        const trace::NodeState* leader = state.leader();
        for (const auto& [entry, verdict] : verdicts) {
            const bool hasCommitted = leader != nullptr && leader->commitIndex >= Index(entry.index)
                && leader->log.contains(Index(entry.index));
            if (hasCommitted
                && (leader->log.termAt(Index(entry.index)) == Term(entry.term))
                    != (verdict.first == Fate::Safe))
                QFAIL(qPrintable(where(entry)));
        }
    }
}

cluster::LabOptions optionsFor(unsigned seed)
{
    cluster::LabOptions options;
    options.seed = seed;
    options.nodes = 3 + seed % 3;
    options.rules = rulesOf(seed % 4 == 3 ? RuleSet::Figure2 : RuleSet::Basic);
    options.electionsByHand = true;
    options.firstElectionAfter = {};
    options.maxAppendBytes = seed % 2 == 0 ? 0 : 90; // one entry
    options.keptEntries = 0;
    return options;
}

// A scenario's run, of which Why is asked at its end.
struct Asked {
    explicit Asked(const scenario::Scenario& lesson) : run(std::move(*scenario::run(lesson))) { }
    Asked(const std::string& cluster, const std::string& steps)
        : Asked(*scenario::fromJson(
              R"({"scenario": 1, "title": "t", "cluster": {"rules": "basic", "electionsByHand": true, "jitter": "0ms", )"
              + cluster + "}, \"steps\": " + steps + "}"))
    { }

    [[nodiscard]] ui::why::Answer answer(ui::why::Ask ask, const ui::Subject& subject = {}) const
    {
        const trace::TraceStore& store = *run.lab->trace();
        const raft::index::RunIndex index = ui::indexOf(store);
        trace::History history(run.lab->trace());
        const ui::why::Evidence evidence(history.stateAfter(store.size()), run.lab->now(), store, index);
        for (const ui::why::Question& question : ui::why::questionsFor(subject, evidence)) {
            if (question.ask == ask)
                return ui::why::answerTo(question, evidence);
        }
        return {};
    }
    [[nodiscard]] QString fate(const char* node, std::uint64_t index) const
    {
        return answer(ui::why::Ask::Fate, ui::EntryRef{NodeId(node), Index(index)}).toText();
    }

    scenario::Run run;
};

#define VERIFY_SAYS(text, part)                                                                              \
    QVERIFY2(QString(text).contains(QStringLiteral(part)), qPrintable(QString(text)))

class RunFatesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noVerdictIsContradictedLaterOrInAFork()
    {
        std::map<Fate, unsigned> counts;
        for (unsigned seed = 1; seed <= model::seedsOr(60); ++seed) {
            std::mt19937 random(seed);
            cluster::Lab lab(optionsFor(seed), scenario::monitors());
            improvise(lab, random, 120, seed % 5 == 0);
            Verdicts verdicts;
            follow(lab, 1, verdicts, counts);
            const std::uint64_t n = 1 + random() % lab.trace()->size();
            std::erase_if(verdicts, [n](const auto& each) { return each.second.second > n; });
            const auto fork = cluster::forkLab(lab, n, scenario::monitors());
            improvise(*fork, random, 50, false);
            follow(*fork, n, verdicts, counts);
            if (QTest::currentTestFailed())
                return;
        }
        qInfo("Uncommitted: %u safe, %u open, %u doomed, %u undecided", counts[Fate::Safe],
              counts[Fate::Open], counts[Fate::Doomed], counts[Fate::Undecided]);
        QVERIFY(counts[Fate::Safe] > 0 && counts[Fate::Doomed] > 0
                && counts[Fate::Open] > 5 * counts[Fate::Undecided]);
    }

    void noMomentOfARunIsCalledImpossible()
    {
        for (unsigned seed = 1; seed <= model::seedsOr(60); ++seed) {
            std::mt19937 random(seed);
            cluster::Lab lab(optionsFor(seed));
            trace::History history(lab.trace());
            for (int step = 0; step < 150; ++step) {
                improvise(lab, random, 1, false);
                const trace::ClusterState& state = history.stateAfter(lab.trace()->size());
                for (const bool isOfDisks : {false, true}) {
                    position::Position position;
                    for (const trace::NodeState& node : state.nodes) {
                        const Log& log = isOfDisks ? node.disk.log : node.log;
                        position.push_back({position::Terms(), false,
                                            (isOfDisks ? node.disk.durable.term : node.currentTerm).value()});
                        if (const auto vote = isOfDisks ? node.disk.durable.votedFor : node.votedFor)
                            position.back().votedFor =
                                static_cast<std::size_t>(state.node(*vote) - state.nodes.data());
                        for (Index index(1); index <= log.lastIndex(); index = index.next())
                            position.back().log->push_back(log.at(index)->term.value());
                    }
                    QVERIFY2(!position::objectionTo(position), position::toText(position).c_str());
                }
            }
        }
    }

    void safeIsNeitherCommittedNorKnown()
    {
        const std::string disks =
            R"("nodes": 3, "disks": {"S1": {"term": 1, "log": [1]}, "S2": {"term": 1, "log": [1]}})";
        const std::string elect =
            R"([{"do": [{"do": "time-out", "node": "S1"}]}, {"until": {"after": "200ms"})";
        const Asked waiting(disks, elect + "}]");
        VERIFY_SAYS(waiting.fate("S1", 1), "is safe, although no leader of this run has committed it");
        const QString notCommitted =
            waiting.answer(ui::why::Ask::NotCommitted, ui::EntryRef{NodeId("S1"), Index(1)}).toText();
        VERIFY_SAYS(notCommitted, "Entry 1 is safe");
        QVERIFY(!notCommitted.contains(u"overwritten"));
        const std::string commit = elect
            + R"(, "do": [{"do": "append", "node": "S1", "entries": ["set x 1"]}]}, {"until": {"committed": 2})";
        VERIFY_SAYS(Asked(disks, commit + "}]").fate("S2", 1), "because it is committed.\nS1 knows that.");
        QVERIFY(Asked(disks, commit + R"(, "do": [{"do": "kill", "node": "S1"}]}])")
                    .fate("S2", 2)
                    .endsWith(u"because it is committed."));
    }

    // By the logs alone, 1 2 / 1 2 / 1, the entry is safe.
    void sittingLeaderCanStillOutrankAMajority()
    {
        const Asked asked(
            R"("nodes": 3, "disks": {"S1": {"term": 2, "log": [1, 2]}, "S2": {"term": 2, "log": [1]}, "S3": {"term": 2, "log": [1]}})",
            R"([{"do": [{"do": "time-out", "node": "S3"}]},
                              {"until": {"node": "S3", "role": "leader"}, "do": [{"do": "isolate", "node": "S3"}, {"do": "time-out", "node": "S1"}]},
                              {"until": {"after": "300ms"}, "expect": [{"node": "S2", "log": [1, 2]}, {"leaders": 2}]}])");
        QVERIFY(asked.run.report.passed());
        VERIFY_SAYS(asked.fate("S1", 2),
                    "S3, which still leads term 3, appends an entry. S3 lacks the entry, and can win");
        for (const ui::why::Reason& reason :
             asked.answer(ui::why::Ask::Fate, ui::EntryRef{NodeId("S1"), Index(2)}).reasons)
            QVERIFY(scenario::run(*scenario::lessonOf(reason.future.value()))->report.passed());
        const QString winners = asked.answer(ui::why::Ask::Winners).toText();
        VERIFY_SAYS(winners, "S1, S2 can win an election in a new term.");
        VERIFY_SAYS(winners, "S3 cannot get a majority of votes, because of the isolation of S3.");
    }

    void entryIsOpenUntilItIsDurable()
    {
        const std::string append = R"([{"do": [{"do": "time-out", "node": "S1"}]},
            {"until": {"after": "200ms"}, "do": [{"do": "append", "node": "S1", "entries": ["set x 1"]}]}, {"until": )";
        VERIFY_SAYS(Asked(R"("nodes": 3)", append + R"({"nodes": "all", "last": 1}}])").fate("S1", 1),
                    "a crash loses the unfinished writes of");
        VERIFY_SAYS(Asked(R"("nodes": 3)", append + R"({"node": "S2", "durable": 1}}])").fate("S1", 1),
                    "is safe, although");
    }

    void saysWhatIsNotJudged()
    {
        const std::string append = R"([{"do": [{"do": "time-out", "node": "S1"}]},
            {"until": {"after": "200ms"}, "do": [{"do": "append", "node": "S1", "entries": ["set x 1"]}]}, {"until": {"after": "200ms"})";
        VERIFY_SAYS(Asked(R"("nodes": 3, "off": ["electionRestriction"])", append + "}]").fate("S1", 1),
                    "“Election restriction” is or was off");
        const Asked changing(
            R"("nodes": 3)",
            append
                + R"(, "do": [{"do": "change-members", "voters": ["S1", "S2"]}]}, {"until": {"node": "S1", "last": 2}}])");
        VERIFY_SAYS(changing.fate("S1", 1), "because it is committed");
        VERIFY_SAYS(changing.fate("S1", 2), "membership change");
    }

    // Lessons once gave Figure 7 terms with which S4 can win term 7 a second time.
    void impossibleStartIsTheCause()
    {
        scenario::Scenario lesson = *scenario::find("figure-7");
        lesson.steps = scenario::fromJson(R"({"scenario": 1, "title": "t", "cluster": {"nodes": 7}, "steps": [
            {"do": [{"do": "kill", "node": "S1"}, {"do": "time-out", "node": "S4"}]},
            {"until": {"leaders": 1}, "do": [{"do": "append", "node": "S4", "entries": ["set x 1", "set x 2"]}]}, {"until": {"after": "5s"}}]})")
                           ->steps;
        QVERIFY(Asked(lesson).run.report.violations.empty());
        for (auto& [node, disk] : lesson.cluster.disks) {
            disk.currentTerm = disk.log.lastTerm();
            disk.votedFor.reset();
        }
        const Asked asked(lesson);
        const QString answer = asked.answer(ui::why::Ask::Event).toText();
        VERIFY_SAYS(answer, "The run began with disks that Raft cannot produce");
        VERIFY_SAYS(answer, "only 1 of 7 nodes can have reached that term");
        QVERIFY(!answer.contains(u"bug in the implementation"));
        VERIFY_SAYS(asked.fate("S2", 1), "not judged");
    }
};

RAFTARIUM_TEST(RunFatesTest, QCoreApplication)

} // namespace tst_runfates

#include "tst_runfates.moc"
