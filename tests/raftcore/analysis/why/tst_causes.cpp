// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/contrast.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "tests/raftcore/analysis/why/figures.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/testclass.h"

namespace tst_causes {

using namespace raft;
using namespace std::chrono_literals;
using namespace whyruns;

namespace {

// A Lab run with five nodes, seed 7 and 10 ms of delay, in which S3 is the leader at 1 s.
struct Case {
    const char* name;
    const char*
        options;      // of `raftarium-cli lab`; each one that contains "S*" is repeated for S1, S2, S4 and S5
    int fromMs, toMs; // Why is opened throughout this time
    const char* kind; // of the fault that every verdict must name; may be empty
    const char* says; // phrases that every answer must contain, separated by "|"
    const char* selected = "";
};

#define ELECT "--kill-leader-at 1500ms "
#define COMMIT "--tune election=20s-40s@900ms --write x@1500ms,node=S3 "
#define LAG "--append 20/s,node=S3 "
// S5 crashes while it writes an entry, and is then the only node that reaches a majority.
#define STALE                                                                                                \
    "--write x@1200ms,node=S3 --disk-slow S5=100ms,for=400ms@1s --kill S5@1250ms --restart S5@1600ms "       \
    "--partition S5,S1|S5,S2|S5,S4@1500ms "

// clang-format off
constexpr Case cases[] = {
    {"election: slow disk", ELECT "--disk-slow S*=400ms@1s", 1500, 4000, "", "on S1, S2, S4, S5, a disk write takes 400 ms, longer than the election timeout"},
    {"election: two writes in a row", ELECT "--disk-slow S*=145ms@1s", 1500, 3000, "", "a disk write takes 145 ms|an estimated 310 ms"},
    {"election: stale log", "--isolate S5@1s --write x@1200ms,node=S3 --heal-at 2s --partition S5,S1|S5,S2|S5,S4@2s", 2000, 4000, "", "Cause: a partition splits the cluster into 4 overlapping groups|Only S5 can reach a majority, and its log is stale|§5.4.1"},
    {"election: stale candidate", ELECT "--cut S3->S5@1s --write x@1200ms,node=S3 --tune election=20s-40s@900ms --time-out S5@1600ms", 1600, 2000, "", "S5 cannot win, because its log is stale"},
    {"election: cut", ELECT "--cut S1+S2->S4+S5@1s", 1500, 3000, "cut", "the most any node can get is 2"},
    {"election: hold", ELECT "--hold S1+S2->S4+S5@1s", 1500, 3000, "hold", ""},
    {"election: partition", "--partition S1,S2|S3,S4|S5@1s", 1000, 3000, "partition", "3 of 5 votes"},
    {"election: loss", ELECT "--loss 90%@1500ms", 1500, 3000, "loss", "90"},
    {"election: burst", ELECT "--burst 80%,leave=2%@1500ms", 1500, 3000, "burst", ""},
    {"election: corrupt", ELECT "--corrupt 95%@1500ms", 1500, 3000, "corrupt", "95"},
    {"election: delay", ELECT "--link-delay 400ms@1500ms", 1500, 3000, "delay", "400 ms|an estimated 800 ms"},
    {"election: jitter", ELECT "--link-delay 10ms,jitter=2s,shape=exponential@1500ms", 1500, 3000, "delay", "2 s"},
    {"election: offset", ELECT "--offset 300ms@1500ms", 1500, 3000, "offset", "an estimated 620 ms"},
    {"election: reorder", ELECT "--reorder 100%,packets=50,most=900ms@1500ms", 1500, 3000, "reorder", ""},
    {"election: rate", "--rate-limit 1@0s", 500, 3000, "rate", ""},
    {"election: packet rule", ELECT "--rule-packet drop,types=request_vote_res@1s", 1500, 3000, "rule", ""},
    {"election: kill", ELECT "--kill S1@1s --kill S2@1s", 1500, 3000, "", "2 of 5|S1 has been down since 1.000 s|Restart S1, S2, S3"},
    {"election: pause", ELECT "--pause-node S1@1s --pause-node S2@1s", 1500, 3000, "", "S2 has been paused since 1.000 s|Resume S1, S2"},
    {"election: crash point", ELECT "--crash-at S*:before-vote-durable@1s", 2500, 3000, "", "crash point (before"},
    {"election: slow node", ELECT "--slow-node S*=200ms@1500ms", 1500, 3000, "slow-node", "200 ms"},
    {"election: drift", ELECT "--tune \"election=24ms-38ms heartbeat=5ms@1500ms\" --drift S*=200%@1500ms", 1600, 2000, "drift", "is 12 ms to 19 ms"},
    {"election: held timers", ELECT "--hold-timer S*@1s", 1500, 3000, "hold-timer", "never start one"},
    {"election: stalled disk", ELECT "--disk-stall S1@1s --disk-stall S2@1s", 1500, 3000, "stall-disk", ""},
    {"election: full disk", ELECT "--disk-full S*@1s", 2500, 3000, "", "no space left"},
    {"election: broken disk", ELECT "--disk-broken S*@1s", 2500, 3000, "", "input/output error"},
    {"election: damaged disk", ELECT "--disk-rot S*@1s --kill S*@1500ms --restart S*@1600ms", 1700, 2000, "", "checksum|Repair"},
    {"election: lost writes", STALE "--disk-lose S5@1s", 1700, 3000, "partition", "its log is stale|1.250 s: S5"},
    {"election: torn write", STALE "--disk-tear S5@1s", 1700, 3000, "partition", "its log is stale|1.250 s: S5"},
    {"election: lying disk", STALE "--disk-lie S5=1s@1s", 1700, 3000, "partition", "its log is stale|1.250 s: S5"},
    {"election: rolled-back disk", STALE "--roll-back S5=1@1450ms", 1700, 3000, "partition", "its log is stale|1.450 s: S5"},
    {"election: lost disk", ELECT "--wipe S1@1500ms --wipe S2@1500ms --restart S1@1600ms --restart S2@1600ms", 1700, 3000, "", "the disks of S1, S2 were wiped|S1 lost its disk|Restart S3."},
    {"election: slow network", "--delay 200ms", 100, 2000, "", "an estimated 400 ms|a message takes 200 ms"},
    {"election: equal timeouts", ELECT "--rule randomTimeouts=off@900ms --tune election=150ms-300ms@1s", 1800, 3000, "", "Randomized timeouts are off"},
    {"election: a node's timers", ELECT "--tune election=20s-30s,node=S*@1s", 1500, 3000, "", "has its own timers: election timeout 20 s to 30 s"},
    {"election: flapping", ELECT "--loss 100%,for=285ms,every=300ms@1500ms", 1500, 3000, "loss", "for 285 ms every 300 ms"},
    {"election: just healed", ELECT "--loss 100%,for=1s@1500ms", 2501, 2515, "loss", "ended at 2.500 s"},
    {"leader: heartbeats dropped", "--rule-packet drop,types=append_entries@1s", 1000, 3000, "rule", ""},
    {"leader: a node's rule", "--rule preVote=on@900ms --rule preVote=off,node=S2@900ms --cut S3->S2,for=400ms,every=2s@1s", 1480, 1520, "cut", "“PreVote” is off on S2|for 400 ms every 2 s"},
    {"leader: late heartbeats", "--rule preVote=off@900ms --rule leaderStickiness=off@900ms --link-delay 800ms,from=S3,to=S2@1s", 2000, 3000, "delay", "S2 started an election|“Leader stickiness” is off", "S2"},
    {"leader: a node's timers", "--rule preVote=off@900ms --rule leaderStickiness=off@900ms --tune \"election=30ms-40ms heartbeat=5ms,node=S2@1s\"", 1200, 2000, "", "an election timeout of 30 ms to 40 ms|S2 has its own timers: election timeout 30 ms to 40 ms"},
    {"commit: cut", COMMIT "--cut S*->S3@1s", 1500, 3000, "cut", "hears from no other voter"},
    {"commit: hold", COMMIT "--hold S3->S*@1s", 1500, 3000, "hold", ""},
    {"commit: partition", COMMIT "--partition S1,S3|S2,S4,S5@1s", 1500, 3000, "partition", "S3 reaches only S1"},
    {"commit: loss", COMMIT "--loss 95%@1s", 1500, 3000, "loss", "95"},
    {"commit: burst", COMMIT "--burst 90%,leave=1%@1s", 1500, 3000, "burst", ""},
    {"commit: corrupt", COMMIT "--corrupt 100%,to=S3@1s", 1500, 3000, "corrupt", ""},
    {"commit: delay", COMMIT "--link-delay 800ms,from=S3@1s", 1500, 2300, "delay", "800 ms"},
    {"commit: offset", COMMIT "--offset 700ms,to=S3@1s", 1500, 2200, "offset", "700 ms"},
    {"commit: reorder", COMMIT "--reorder 100%,packets=50,most=900ms@1s", 1500, 3000, "reorder", ""},
    {"commit: rate", COMMIT "--rate-limit 2@1s", 1500, 3000, "rate", ""},
    {"commit: packet rule", COMMIT "--rule-packet delay,delay=900ms,to=leader@1s", 1500, 2400, "rule", "900 ms"},
    {"commit: spent packet rule", COMMIT "--rule-packet drop,types=AppendEntries,count=3@1s", 1501, 1530, "rule", "ended at 1.500 s"},
    {"commit: kill", COMMIT "--kill S*@1s", 1500, 3000, "", "Cause: S1, S2, S4, S5 are down|without the crash of S1, S2, S4, S5, the entry|Restart S1, S2, S4, S5"},
    {"commit: pause", COMMIT "--pause-node S*@1s", 1500, 3000, "", "Cause: S1, S2, S4, S5 are paused|Resume"},
    {"commit: crash point", COMMIT "--crash-at S*:after-append-durable@1s", 1520, 3000, "", "crash point ("},
    {"commit: slow node", COMMIT "--slow-node S*=300ms@1s", 1500, 3000, "slow-node", "300 ms"},
    {"commit: slow disk", COMMIT "--disk-slow S*=900ms@1s", 1500, 2400, "", "a disk write takes 900 ms"},
    {"commit: stalled disk", COMMIT "--disk-stall S*@1s", 1500, 3000, "stall-disk", ""},
    {"commit: full disk", COMMIT "--disk-full S*@1s", 1500, 3000, "full-disk", ""},
    {"commit: broken disk", COMMIT "--disk-broken S*@1s", 1500, 3000, "broken-disk", ""},
    {"commit: flapping", COMMIT "--cut S3->followers,for=95ms,every=100ms@1s", 1500, 3000, "cut", "for 95 ms every 100 ms"},
    {"follower: delay", "--append 20/s --link-delay 800ms,from=S3,to=S2@1s", 1080, 4000, "delay", "800 ms", "S2"},
    {"follower: packet rule", LAG "--rule-packet drop,types=AppendEntries,to=S2@1s", 1100, 3000, "rule", "", "S2"},
    {"follower: slow node", LAG "--slow-node S2=100ms@1s", 1100, 3000, "slow-node", "100 ms", "S2"},
    {"lost disks: three of five", "--wipe S1@1s --wipe S2@1s --wipe S3@1s --heal-at 1500ms", 1000, 3000, "", "still have their disks: 2 of 5|Only “Force recovery”|may lose committed entries"},
    {"lost disks: all followers", "--wipe S*@1s --restart S*@1100ms", 1000, 3000, "", "still have their disks: 1 of 5|Only “Force recovery”"},
    {"lost disks: joint", "--members S1,S2,S3@1s --wipe S1@1001ms --wipe S2@1001ms --heal-at 1100ms", 1002, 3000, "", "new configuration still have their disks: 1 of 3|Only “Force recovery”"},
    {"lost disks: forced", "--wipe S1@1s --wipe S2@1s --wipe S3@1s --heal-at 1500ms --force-recovery 2s", 2001, 2015, "", "Force recovery is in progress"},
};
// clang-format on

// Added to every case, and never to be blamed. No other fault begins at that time.
constexpr Time harmlessAt = 950ms;
constexpr auto harmless = " --skew S1=30s@950ms --duplicate 1%,from=S4,to=S1@950ms --disk-lose S4@950ms "
                          "--offset 100us,from=S1,to=S2@950ms"
                          " --rule-packet drop,types=timeout_now@950ms --crash-at "
                          "S3:snapshot-installed@950ms --disk-slow S3=1ms@950ms";

// The generated runs change no timer but the heartbeat interval.
cluster::command::Tune retuned(cluster::command::Tune tune, const cluster::TimerChange& timers)
{
    if (timers.heartbeat != Duration::zero())
        tune.tuning.heartbeatInterval = timers.heartbeat;
    return tune;
}

// Runs an experiment once more from the beginning, without the code that Why uses for it.
std::shared_ptr<const trace::TraceStore> repeated(const cluster::Lab& first, const cluster::RunChange& change,
                                                  Time until)
{
    cluster::LabOptions options = first.options();
    options.schedule.clear();
    cluster::Lab lab(options);
    bool isForked = false;
    const auto runTo = [&](Time time) {
        while (!isForked && lab.trace()->size() < change.fork && lab.nextTime() <= time)
            lab.step();
        if (!isForked && lab.trace()->size() >= change.fork) {
            isForked = true;
            std::uint64_t command = 0; // A fault that began before the fork is healed there.
            first.trace()->forEach(1, change.fork, [&](const trace::Event& event) {
                command = std::holds_alternative<trace::CommandGiven>(event.body) ? event.n : command;
                const auto* began = std::get_if<trace::FaultBegan>(&event.body);
                if (began && std::ranges::count(change.without, command) > 0)
                    (void)lab.give(cluster::command::Heal{began->id});
                return true;
            });
            for (const Rule rule : change.with)
                (void)lab.give(cluster::command::SetRule{rule, true});
            if (change.timers != cluster::TimerChange())
                (void)lab.give(retuned({}, change.timers));
        }
        lab.runUntil(time);
    };
    for (const cluster::Planned& each : first.schedule()) {
        const std::uint64_t n = each.events + 1;
        if (n <= change.fork || (n <= change.last && std::ranges::count(change.without, n) == 0)) {
            runTo(each.at);
            const auto* tune = std::get_if<cluster::command::Tune>(&each.command);
            (void)lab.give(tune && isForked ? cluster::Command(retuned(*tune, change.timers)) : each.command);
        }
    }
    runTo(until);
    return lab.trace();
}

// The roles, terms, logs and commit indexes that a viewer sees while the symptom is looked for. Where no
// entries flow, only the arriving messages and the toolbar show that a leader is in trouble.
std::vector<std::array<std::uint64_t, 7>> courseOf(const std::shared_ptr<const trace::TraceStore>& run,
                                                   const ui::why::Symptom& symptom)
{
    std::vector<std::array<std::uint64_t, 7>> course;
    trace::History history(run);
    for (Time at = symptom.from; at <= symptom.until; at += 5ms) {
        const trace::ClusterState& state = history.stateAt(at);
        const bool isIdle = state.client("stream") == nullptr;
        for (const trace::NodeState& node : state.nodes)
            course.push_back({static_cast<std::uint64_t>(node.role), node.currentTerm.value(),
                              node.log.lastIndex().value(), node.durableIndex.value(),
                              node.commitIndex.value(), isIdle ? node.in.delivered : 0,
                              isIdle && raft::index::canCommit(state, node)});
    }
    return course;
}

} // namespace

class CausesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void namesTheCause_data()
    {
        QTest::addColumn<int>("row");
        QTest::addColumn<QString>("rules");
        for (int row = 0; const Case& each : cases) {
            QTest::addRow("%s", each.name) << row << QString();
            if (!*each.selected) // without PreVote, a neglected follower unseats the leader
                QTest::addRow("%s (Optimized)", each.name)
                    << row
                    << QStringLiteral("--rule preVote=off@800ms --rule checkQuorum=off@800ms --rule "
                                      "leaderStickiness=off@800ms ");
            ++row;
        }
    }

    void namesTheCause()
    {
        QFETCH(int, row);
        QFETCH(QString, rules);
        const Case& run = cases[row];
        const Time from = run.fromMs * 1ms, to = run.toMs * 1ms;
        std::shared_ptr<const trace::TraceStore> store;
        record(rules + QString::fromUtf8(run.options) + QLatin1String(harmless), to, store);
        QVERIFY(store);
        QStringList guilty, innocent;
        std::optional<trace::Fault> first;
        std::vector<NodeId> targets;
        store->forEach(1, store->size(), [&](const trace::Event& event) {
            const auto* began = std::get_if<trace::FaultBegan>(&event.body);
            if (began && (event.t == harmlessAt || whatOf(began->fault) == run.kind))
                (event.t == harmlessAt ? innocent : guilty) << ui::why::faultClause(began->fault);
            if (began && event.t != harmlessAt && whatOf(began->fault) == run.kind) {
                first = first.value_or(began->fault);
                if (const auto target = targetOf(began->fault))
                    targets.push_back(*target);
            }
            return true;
        });
        QCOMPARE(guilty.isEmpty(), *run.kind == '\0');
        trace::History history(store);
        const auto facts = ui::indexOf(*store);
        const ui::Subject selected =
            *run.selected ? ui::Subject(ui::NodeRef{NodeId(run.selected)}) : ui::Subject();
        for (Time at = from; at <= to; at += (to - from) / (testclass::triesEverySeed() ? 7 : 1)) {
            const ui::why::Answer answer = firstAnswer(*store, facts, history.stateAt(at), at, selected);
            const QString text = ui::text::clock(at) + u' ' + answer.toText();
            QVERIFY2(!first || answer.verdict.contains(ui::why::faultClause(*first))
                         || answer.verdict.contains(ui::why::faultClause(*first, targets)),
                     qPrintable(text));
            for (const QString& fault : guilty)
                QVERIFY2(text.contains(fault), qPrintable(text));
            for (const QString& phrase : QString::fromUtf8(run.says).split(u'|'))
                QVERIFY2(text.contains(phrase), qPrintable(text));
            for (const QString& fault : innocent)
                QVERIFY2(!text.contains(fault), qPrintable(text));
        }
    }

    void everyNamedCauseMakesADifference()
    {
        test::Prng prng(30);
        int confirmed = 0, joint = 0, rules = 0, timers = 0;
        QStringList wrong;
        const QRegularExpression templated(
            QStringLiteral(R"(same for|any node to|_res\b|without “|about \d| \| )"));
        // The sample is the first runs, and the first one with each rare kind of statement. With every seed, the
        // test prints which those are.
        constexpr int firstRuns = 40;
        const QList<int> rareRuns{46, 54, 57, 62, 83, 104};
        QMap<QString, int> firstRunWith;
        int runs = 0;
        for (int i = 0; i < 1'000; ++i) {
            const QString options = generatedOptions(prng);
            const Time at = 1400ms + static_cast<int>(prng.below(900)) * 1ms;
            const std::array subjects{
                ui::Subject(), ui::Subject(ui::NodeRef{NodeId::numbered(1 + prng.below(5))}),
                ui::Subject(ui::EntryRef{NodeId::numbered(1 + prng.below(5)), Index(1 + prng.below(25))})};
            if (!testclass::triesEverySeed() && i >= firstRuns && !rareRuns.contains(i))
                continue;
            ++runs;
            std::unique_ptr<cluster::Lab> lab;
            record(options, at, lab, true);
            QVERIFY2(lab, qPrintable(options));
            const trace::TraceStore& store = *lab->trace();
            trace::History history(lab->trace());
            const auto facts = ui::indexOf(store);
            std::vector<std::pair<ui::why::Symptom, ui::why::Proof::Cause>> named;
            const auto prover = [&](const ui::why::Claim& claim) {
                ui::why::Proof proof = ui::why::prove(claim, store).value();
                for (const ui::why::Proof::Cause& cause : proof.causes)
                    named.emplace_back(claim.symptom, cause);
                return proof;
            };
            for (const ui::Subject& subject : subjects) {
                named.clear();
                const ui::why::Answer answer =
                    firstAnswer(store, facts, history.stateAt(at), at, subject, prover);
                const QString text = options + u' ' + ui::text::clock(at) + u' ' + answer.toText();
                QVERIFY2(!text.contains(u"Estimated cause") && answer.limit.isEmpty(), qPrintable(text));
                QVERIFY2(!QString(answer.verdict).contains(templated), qPrintable(text));
                QVERIFY2(QString(answer.verdict).startsWith(QString(answer.pattern)), qPrintable(text));
                const ui::test::FigureCheck figures(answer, facts, history.stateAt(at), at);
                if (!figures.wrong.isEmpty())
                    wrong << figures.wrong.join(u'|') + u'\n' + text.section(u'\n', 0, 1);
                for (const QString& kind : figures.checked)
                    firstRunWith.insert(kind, firstRunWith.value(kind, i));
                const bool blames = text.contains(u"Cause") || text.contains(u"” is off");
                QVERIFY2(!blames || (!named.empty() && text.contains(u"Checked in the Lab")),
                         qPrintable(text));
                for (auto& [symptom, cause] : named) {
                    symptom.until = std::min(symptom.until, at + 1500ms); // This keeps the test short.
                    const auto unchanged =
                        repeated(*lab, {cause.change.fork, cause.change.last}, symptom.until);
                    const auto changed = repeated(*lab, cause.change, symptom.until);
                    if (courseOf(unchanged, symptom) == courseOf(changed, symptom))
                        wrong << "A cause makes no difference: " + text;
                    ++confirmed;
                    joint += cause.suspicions.size() > 1 ? 1 : 0;
                    rules += cause.change.with.empty() ? 0 : 1;
                    timers += cause.change.timers == cluster::TimerChange() ? 0 : 1;
                }
            }
        }
        qInfo("%d causes, of which %d take several changes, %d a rule and %d a timer", confirmed, joint,
              rules, timers);
        qInfo() << "The first run with each kind of statement:" << firstRunWith;
        for (const QString& each : std::as_const(wrong))
            qWarning("%s", qPrintable(each));
        QCOMPARE(wrong.size(), 0);
        QVERIFY(confirmed > runs * 2 / 5);
        QVERIFY(joint > 5 && rules > 20 && timers > 5);
        for (const char* kind : {"won", "started", "split", "cannot commit", "can commit", "unstable", "deaf",
                                 "one heartbeat", "waiting", "back-off", "time", "duration", "before",
                                 "overlap", "comeback", "first commit", "reply"})
            QVERIFY2(firstRunWith.contains(QLatin1String(kind)), kind);
    }

    void beginsWithThePattern_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("atMs");
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("causes");   // in the verdict, separated by "|"
        QTest::addColumn<QString>("contrast"); // a regular expression for "Show me"
        QTest::newRow("split vote") << "--partition S4,S5|others@1s" << 1250
                                    << "The vote is split between S2, S3."
                                    << "within 14 ms|Cause: a partition separates S4, S5 from S1, S2, S3."
                                    << "term 2 has no leader on the left.*S4 is the leader of term 1 on the "
                                       "right, without the partition";
        QTest::newRow("two leaders in turn")
            << "--nodes 3 --cut leader->follower-1@1s --cut follower-1->leader@1s" << 4000
            << "The leader keeps changing, because S1 and S3 cannot hear each other."
            << "the link from S3 to S1 is cut" << "S3 is the leader of term 11 on the left.*without the cut";
        QTest::newRow("a deaf node") << "--cut others->S2@1s" << 4000
                                     << "S2 keeps getting votes that never reach it."
                                     << "to S2 are cut" << "S4 is the leader of term 1 on the right";
        QTest::newRow("a deaf node with a stale log")
            << "--append 20/s --cut others->S2@1s" << 4000
            << "The leader keeps changing, because S2 cannot hear the leader."
            << "to S2 are cut" << "S4 is the leader of term 1 on the right";
        for (const char* timers : {"--tune heartbeat=140ms@0.5s", "--heartbeat 140ms"})
            QTest::newRow(timers) << QString::fromUtf8(timers) + " --loss 30%@0.5s" << 3000
                                  << "One lost heartbeat is enough to start an election."
                                  << "Causes: 30% packet loss on all links; a heartbeat interval of 140 ms."
                                  << "S4 is the leader of term 1 on the right, without the packet loss";
        QTest::newRow("waiting request")
            << "--isolate S1@0.5s --write x@1s,node=S1" << 3000
            << "The request waits at S1, which is cut off." << "for 2 s|Cause: S1 is cut off"
            << "still waiting on the left.*has its reply on the right, without the isolation of S1";
        QTest::newRow("lost request")
            << "--cut S1->S4,for=20ms@1s --write x@1001ms,node=S1" << 1500
            << "The request was lost on its way to the leader." << "the link from S1 to S4 is cut"
            << "has its reply";
        QTest::newRow("back-off") << "--append 200/s --add S6@3s --members S1,S2,S3,S4,S5,S6@3s" << 5000
                                  << "Basic goes back one entry per rejection."
                                  << "an estimated|Cause: the rule “Fast"
                                  << "S6 has stored its log up to index 0 on the left.*index 9\\d\\d on";
        QTest::newRow("stalled disks")
            << "--disk-stall S1@1s --disk-stall S2@1s --disk-stall S3@1s" << 2000
            << "S4 cannot commit, because too many disks are stalled."
            << "Cause: the disks of S1, S2, S3 are stalled." << "S4 cannot commit on the left.*S4 can commit";
    }

    void beginsWithThePattern()
    {
        QFETCH(QString, options);
        QFETCH(int, atMs);
        QFETCH(QString, pattern);
        QFETCH(QString, causes);
        QFETCH(QString, contrast);
        const Time at = atMs * 1ms;
        std::shared_ptr<const trace::TraceStore> store;
        record("--seed 1 --delay 12ms --jitter 3ms --disk-latency 5ms --rules basic " + options, at, store);
        QVERIFY(store);
        trace::History history(store);
        const auto facts = ui::indexOf(*store);
        const ui::why::Answer answer = firstAnswer(*store, facts, history.stateAt(at), at);
        const QString text = answer.toText();
        QVERIFY2(QString(answer.verdict).startsWith(pattern), qPrintable(text));
        for (const QString& phrase : causes.split(u'|'))
            QVERIFY2(QString(answer.verdict).contains(phrase), qPrintable(text));
        QCOMPARE(ui::test::FigureCheck(answer, facts, history.stateAt(at), at).wrong, QStringList());
        const auto checked = std::ranges::find_if(
            answer.reasons, [](const auto& each) { return each.experiment.has_value(); });
        QVERIFY2(checked != answer.reasons.end(), qPrintable(text));
        const auto lab = cluster::runChanged(*store, checked->experiment->change, {at});
        QVERIFY(lab);
        trace::History changed((*lab)->trace());
        const QString sentence = ui::why::contrastOf(*checked->experiment, history, changed, at).sentence;
        QVERIFY2(sentence.contains(QRegularExpression(contrast)), qPrintable(sentence));
    }

    // The statistics, the toolbar and what the nodes then really do with an entry must agree.
    void tellsWhetherTheLeaderCanCommit_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("status");
        const auto add = [](const char* options, const char* status) {
            QTest::newRow(options) << options << status;
        };
        add("--disk-stall S1@1s --disk-stall S2@1s", "S3 can commit: leader of term 1");
        add("--disk-stall S1@1s --disk-stall S2@1s --disk-stall S3@1s",
            "Cannot commit: 3 of 5 disks stalled");
        add("--disk-stall S*@1s --rule durableEntries=off@1s", "S3 can commit: leader of term 1");
        add("--kill S*@1s", "Cannot commit: 4 of 5 voters down");
        add("--kill S1@1s --kill S2@1s --kill S4@1s --rule strictMajority=off@1s",
            "S3 can commit: leader of term 1");
        add("--kill S1@1s --pause-node S2@1s --disk-stall S4@1s", "Cannot commit: only 2 of 5 can reply");
        add("--wipe S1,for=1ms@1s --kill S2@1s --kill S4@1s", "Cannot commit: only 2 of 5 count");
        add("--pause-node S3@1s", "Cannot commit: S3 is paused");
        add("--partition S1,S3|others@1s", "Cannot commit: S3 reaches 2 of 5");
        add("--corrupt 100%,to=S3@1s", "Cannot commit: S3 hears 1 of 5");
        add("--rule-packet drop,types=append_entries_res,to=leader@1s", "Cannot commit: S3 hears 1 of 5");
        add("--rule-packet drop,types=heartbeat@1s", "S3 can commit: leader of term 1");
        add("--kill S3@1s", "Cannot commit: no leader");
    }

    void tellsWhetherTheLeaderCanCommit()
    {
        QFETCH(QString, options);
        QFETCH(QString, status);
        std::shared_ptr<const trace::TraceStore> store;
        record(options + " --write x@1010ms,node=S3", 1100ms, store);
        QVERIFY(store);
        trace::History history(store);
        const Index before = history.stateAt(1s).highestCommit;
        const ui::why::CommitStatus told = ui::why::commitStatusOf(history.stateAt(1005ms), store->header());
        QCOMPARE(QString(Text("%1: %2").arg(told.headline, told.reason)), status);
        const bool canCommit = told.kind == ui::why::CommitStatus::Kind::Can;
        QCOMPARE(ui::indexOf(*store).timeline().committers().back().leader.has_value(), canCommit);
        QCOMPARE(history.stateAt(1100ms).highestCommit > before, canCommit);
    }

    void aLaterCutIsNotBlamedForALostRequest()
    {
        std::shared_ptr<const trace::TraceStore> store;
        record("--seed 1 --delay 12ms --jitter 3ms --disk-latency 5ms --rules basic "
               "--cut S1->S4,for=20ms@1s --write x@1001ms,node=S1 --isolate S1@1450ms",
               1500ms, store);
        QVERIFY(store);
        trace::History history(store);
        const QString verdict =
            firstAnswer(*store, ui::indexOf(*store), history.stateAt(1500ms), 1500ms).verdict;
        QVERIFY2(verdict.startsWith(u"The request was lost on its way to the leader."), qPrintable(verdict));
        QVERIFY2(verdict.contains(u"Cause: the link from S1 to S4 is cut (ended"), qPrintable(verdict));
    }

    void aTransferQualifiesTheToolbar()
    {
        std::shared_ptr<const trace::TraceStore> store;
        record(QStringLiteral("--isolate S1@990ms --transfer S1@1s"), 1100ms, store);
        QVERIFY(store);
        trace::History history(store);
        QCOMPARE(QString(ui::why::commitStatusOf(history.stateAt(1100ms), store->header()).reason),
                 QStringLiteral("transfer blocks writes"));
    }

    void noLeaderIsMissedBeforeTheFirstElectionOrBesideACrown()
    {
        std::shared_ptr<const trace::TraceStore> store;
        record(QStringLiteral("--rules basic --partition S3,S4|others@1s"), 2s, store);
        QVERIFY(store);
        trace::History history(store);
        for (std::uint64_t n = 0; n <= store->size(); ++n) {
            const auto question = ui::why::pressing({}, history.stateAfter(n));
            QVERIFY(history.current().t >= 1s || !question);
            QVERIFY(!question || !question->words.contains("no leader"));
        }
    }

    void aRuleThatWouldChangeNothingIsNotBlamed()
    {
        std::shared_ptr<const trace::TraceStore> store;
        record(QStringLiteral("--rules figure-2 --cut S3->S2@1s"), 1400ms, store);
        QVERIFY(store);
        trace::History history(store);
        const QString text =
            firstAnswer(*store, ui::indexOf(*store), history.stateAt(1400ms), 1400ms).toText();
        QVERIFY2(text.contains(u"Checked in the Lab") && text.contains(u"from S3 to S2")
                     && !text.contains(u"isolated"),
                 qPrintable(text));
    }

    void aSlowDiskIsWhatItsNodeIsAskedAbout()
    {
        std::shared_ptr<const trace::TraceStore> store;
        record(QStringLiteral("--disk-slow S1=400ms@1s"), 2s, store);
        QVERIFY(store);
        trace::History history(store);
        QCOMPARE(ui::why::questionsFor(ui::NodeRef{NodeId("S1")}, history.stateAt(2s), *store).front().ask,
                 ui::why::Ask::Warning);
    }

    void blamesNothingThatRaftTolerates_data()
    {
        QTest::addColumn<QString>("options");
        for (const char* options :
             {"--disk-slow S1=400ms@1s --disk-stall S2@1s", "--kill S1@1s --isolate S2@1s",
              "--link-delay 800ms,from=S3,to=S2@1s", "--cut S1+S2->S4+S5@1s", "--duplicate 50%@1s",
              "--rate-limit 1000@1s", "--drift S1=150%@1s", "--hold-timer S*@1s",
              "--rule-packet drop,types=request_vote@1s", "--wipe S1@1s --wipe S2@1s",
              ELECT "--disk-slow S1=400ms@1s", ELECT "--loss 1%@1s", ELECT "--loss 100%,for=1us@1500100us"})
            QTest::newRow(options) << QString::fromUtf8(options);
    }

    void blamesNothingThatRaftTolerates()
    {
        QFETCH(QString, options);
        std::shared_ptr<const trace::TraceStore> store;
        record(QStringLiteral("--append 20/s@1s ") + options, 2s, store);
        QVERIFY(store);
        trace::History history(store);
        const auto facts = ui::indexOf(*store);
        for (Time at = 1s; at < 2s; at += 37ms) {
            const ui::why::Answer answer = firstAnswer(*store, facts, history.stateAt(at), at);
            QVERIFY2(!QString(answer.verdict).contains(u"Cause") && answer.help.isEmpty(),
                     qPrintable(answer.toText()));
        }
    }

    void halfOfTheDisksNeedNoForce()
    {
        std::shared_ptr<const trace::TraceStore> store;
        record(QStringLiteral("--nodes 2 --wipe leader@1s --heal-at 1200ms"), 3s, store);
        QVERIFY(store);
        trace::History history(store);
        const auto facts = ui::indexOf(*store);
        for (Time at = 1s; at < 3s; at += 37ms) {
            const QString text = firstAnswer(*store, facts, history.stateAt(at), at).toText();
            QVERIFY2(!text.contains(u"Only “Force recovery”") && !text.contains(u"No node can win"),
                     qPrintable(text));
        }
        QVERIFY2(history.current().leader(),
                 qPrintable(firstAnswer(*store, facts, history.current(), 3s).toText()));
    }

    void answersAtEveryCaption()
    {
        const QRegularExpression unfinished(QStringLiteral(R"(%\d|: \.|\.\.|nobody|^$)"),
                                            QRegularExpression::MultilineOption);
        for (const scenario::Shipped& shipped : scenario::shipped()) {
            const auto run = scenario::run(*scenario::find(shipped.name));
            QVERIFY(run);
            trace::History history(run->lab->trace());
            const auto facts = ui::indexOf(history.store());
            for (const scenario::Moment& moment : run->report.moments) {
                if (moment.caption.empty())
                    continue;
                const trace::ClusterState& state = history.stateAfter(moment.n);
                for (const trace::NodeState& node : state.nodes) {
                    if (!testclass::triesEverySeed() && &node != &state.nodes[moment.n % state.nodes.size()])
                        continue;
                    const ui::why::Answer answer =
                        firstAnswer(history.store(), facts, state, state.t, ui::NodeRef{node.id});
                    const QString text = answer.toText();
                    QVERIFY2(ui::test::repeatedLines(answer).isEmpty(), qPrintable(text));
                    QVERIFY2(!text.contains(unfinished), qPrintable(text));
                }
            }
        }
    }

    void aBrokenLessonNamesItsRule()
    {
        for (const RuleInfo& info : allRules()) {
            const bool isNamed = info.harm == Harm::Safety || info.rule == Rule::StepDownOnHigherTerm
                || info.rule == Rule::RemovedLeaderStepsDown;
            const scenario::Lesson lesson = scenario::lessonAbout(info.rule).value();
            const auto run = scenario::run(*scenario::find(lesson.name), lesson.variant);
            QVERIFY(run);
            trace::History history(run->lab->trace());
            const trace::ClusterState& state = history.stateAfter(history.store().size());
            const QString text =
                firstAnswer(history.store(), ui::indexOf(history.store()), state, state.t).toText();
            if (isNamed && (info.harm != Harm::Safety || state.violationCount > 0)
                && !text.contains(QString(ui::rules::title(info.rule))))
                QTest::qFail(qPrintable(QString::fromStdString(lesson.name) + u' ' + text), __FILE__,
                             __LINE__);
        }
    }

    void anOldLeaderMayStillCommit()
    {
        const auto run = scenario::run(*scenario::find("17-old-leader-commits"));
        QVERIFY(run);
        trace::History history(run->lab->trace());
        const trace::ClusterState& state = history.stateAt(309ms);
        const auto facts = ui::indexOf(history.store());
        const QString text = firstAnswer(history.store(), facts, state, 309ms).toText();
        QVERIFY2(text.contains(u"S1 may still commit entry 2"), qPrintable(text));
        const QString entry =
            firstAnswer(history.store(), facts, state, 309ms, ui::EntryRef{NodeId("S1"), Index(2)}).toText();
        QVERIFY2(!entry.contains(u"from its own term"), qPrintable(entry));
    }

    void preloadedEntriesAreNotCalledUncommitted()
    {
        const auto run = scenario::run(*scenario::find("07-figure-7"));
        QVERIFY(run);
        trace::History history(run->lab->trace());
        for (std::uint64_t n = 1; !history.stateAfter(n).leader(); ++n)
            QVERIFY(n < history.store().size());
        QCOMPARE(ui::why::questionsFor({}, history.current(), history.store()).front().words,
                 QStringLiteral("Why is S1's commit index still 0?"));
    }

    void figure8AsksAboutTheUncommittedEntry()
    {
        const auto lesson = scenario::find("09-figure-8");
        QVERIFY(lesson);
        const auto run = scenario::run(*lesson);
        QVERIFY(run);
        std::vector<scenario::Moment> captions = run->report.moments;
        std::erase_if(captions, [](const scenario::Moment& moment) { return moment.caption.empty(); });
        trace::History history(run->lab->trace());
        for (const std::size_t caption : {4U, 5U}) {
            const trace::ClusterState& state = history.stateAfter(captions.at(caption - 1).n);
            const ui::why::Answer answer =
                firstAnswer(history.store(), ui::indexOf(history.store()), state, state.t);
            QCOMPARE(answer.question.words, QStringLiteral("Why is entry 2 not committed yet?"));
            QCOMPARE(ui::why::commitStatusOf(state, history.store().header()).reason
                         == Text("new entries only"),
                     caption == 4);
            QVERIFY2(answer.verdict.contains(
                         "from term 2. S1 can commit it only by committing an entry from its own term, 4."),
                     qPrintable(answer.verdict));
            const QString first = firstAnswer(history.store(), ui::indexOf(history.store()), state, state.t,
                                              ui::EntryRef{NodeId("S1"), Index(1)})
                                      .toText();
            QVERIFY2(first.startsWith(u"Why doesn't S1 know that entry 1 is committed?")
                         && first.contains(u"A new leader learns") && !first.contains(u"heartbeats."),
                     qPrintable(first));
        }
        QCOMPARE(ui::why::pressing({}, history.current()).value().words,
                 QStringLiteral("Why is entry 2 not committed yet?"));
    }
};

RAFTARIUM_TEST(CausesTest, QCoreApplication)

} // namespace tst_causes

#include "tst_causes.moc"
