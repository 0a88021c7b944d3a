// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/cluster/lab/replay.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/network/coin.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/odds/measureddelays.h"
#include "raftcore/scenario/odds/oddswords.h"
#include "raftcore/scenario/soak/run.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/json.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>

#include <cmath>
#include <span>

namespace odds_test {

using namespace raft;
using namespace raft::cluster;
using namespace std::chrono_literals;
namespace fault = raft::trace::fault;
using odds::Group, odds::Incident, odds::Trial;

namespace {

constexpr NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5"), s6("S6");

Command isolate(const NodeId& node, Duration lasts = {})
{
    return command::Inflict{fault::Partition{"isolate", {{node}, {NodeId("others")}}}, lasts};
}

// A user's run, in which S1 leads.
struct Run {
    explicit Run(double writesPerSecond = 20)
    {
        options.firstElectionAfter = {};
        at(Time(1), command::TimeOutNode{s1});
        at(100ms, command::AppendStream{{}, "stream", writesPerSecond});
    }
    Run& at(Time time, const Command& given)
    {
        options.schedule.push_back({time, given, {}});
        return *this;
    }
    // Of the first outage that begins at that time or later.
    Result<Incident> incidentAt(Time time, Duration goesOn = 3s) const
    {
        Lab lab(options);
        lab.runUntil(time + goesOn);
        const index::RunIndex run = ui::indexOf(*lab.trace());
        trace::History history(lab.trace());
        const auto outage =
            std::ranges::lower_bound(run.timeline().outages(), time, {}, &index::Outage::from);
        return outage == run.timeline().outages().end() ? Error{"no outage"}
                                                        : odds::incidentOf(history, run, *outage);
    }

    LabOptions options;
};

std::vector<Group> repeat(const Result<Incident>& incident, std::uint64_t trials,
                          const std::vector<odds::Value>& values = {}, std::uint64_t jobs = 1)
{
    if (!incident)
        qFatal("%s", incident.error().message.c_str());
    odds::Experiment experiment(*incident, values, trials, 1);
    experiment.run(jobs);
    return experiment.groups();
}

std::uint64_t eventsUntilIncident(const Incident& incident)
{
    const odds::Repetition repetition = repetitionOf(incident, 1);
    Lab lab(repetition.options);
    lab.runUntil(repetition.incidentAt);
    return lab.trace()->size();
}

// The first event that differs in the run of a link to this one, if any.
std::string differenceOfLink(const Lab& lab)
{
    page::LinkedRun run{lab.options(), lab.now()};
    run.options.schedule = lab.schedule();
    const auto link = page::linkTo(run);
    if (!link) // It would be too long.
        return {};
    const auto read = page::runOfLink(*link);
    if (!read)
        return read.error().message;
    Lab linked(read->options);
    linked.runUntil(lab.now());
    trace::Event own, other;
    for (std::uint64_t n = 1; linked.trace()->hash() != lab.trace()->hash(); ++n) {
        if (!lab.trace()->read(n, own) || !linked.trace()->read(n, other) || own != other)
            return toJsonLine(own) + toJsonLine(other);
    }
    return {};
}

// The dissertation's §9.2.
double splitVoteRate(int nodes, int running, double latency)
{
    double rate = 0;
    for (int k = running - nodes / 2; k <= running; ++k)
        rate += std::tgamma(running + 1) / std::tgamma(k + 1) / std::tgamma(running - k + 1)
            * std::pow(latency, k) * std::pow(1 - latency, running - k);
    return rate;
}

constexpr std::uint64_t kindsOfIncident = 10;

std::pair<Run, Time> randomIncident(std::uint64_t seed)
{
    auto below = [seed, n = 0U](std::uint64_t limit) mutable {
        return static_cast<int>(coinBelow(drawCoin(seed, CoinStream::Chaos, 0, ++n), limit));
    };
    Run run(std::array{0.0, 7.0, 20.0, 60.0}.at(static_cast<std::size_t>(below(4))));
    run.options.seed = seed;
    run.options.delay = 3ms + 1ms * below(20);
    run.options.rules = rulesOf(allRuleSets.at(static_cast<std::size_t>(below(allRuleSets.size()))));
    const Time at = 2s + Duration(below(1'000'000));
    const std::vector<Command> backgrounds{
        command::Note{"none"},
        command::KillNode{s5},
        command::Inflict{fault::Loss{{}, {}, 30'000}},
        command::Inflict{fault::SlowDisk{s3, 40ms}},
        command::Inflict{fault::Delay{{}, {s4}, 45ms, 5ms}},
        command::SetDataCenters{{{{NodeId("east"), {s1, s2}}, {NodeId("west"), {s3, s4, s5}}}, {{30ms}}}},
        command::Tune{{400ms, 800ms}, s3},
        command::ChangeMembers{{s1, s2, s3, s4}, {s5}}};
    run.at(500ms, backgrounds.at(static_cast<std::size_t>(below(backgrounds.size()))));
    switch (seed % kindsOfIncident) {
    case 0:
        run.at(at, command::KillLeader{});
        break;
    case 1:
        run.at(at, isolate(s1));
        break;
    case 2:
        run.at(at, command::Inflict{fault::Pause{NodeId("leader")}, 700ms, 3s});
        break;
    case 3:
        run.at(1s, command::KillNode{s2})
            .at(at - 1ms * below(80), command::StartNode{s2})
            .at(at, command::KillLeader{});
        break;
    case 4:
        run.at(at, command::Inflict{fault::Down{NodeId("all")}, 400ms});
        break;
    case 5:
        run.at(at, command::Transfer{s2});
        break;
    case 6:
        run.at(at, command::Inflict{fault::Cut{{}, {s1}}, 1500ms});
        break;
    case 7:
        run.at(1s, command::KillNode{s2})
            .at(at, command::KillNode{s3})
            .at(at, command::KillLeader{})
            .at(at + 100ms, command::HealAll{});
        break;
    case 8:
        run.at(at, command::Inflict{fault::CrashAt{s1, trace::CrashPoint::AfterAppendDurable}});
        break;
    default:
        run.options.rules = rulesOf(below(2) == 0 ? RuleSet::Basic : RuleSet::Figure2);
        run.at(1s, isolate(s2, at - 1s));
    }
    return {run, at};
}

} // namespace

class OddsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void splitVotesFollowTheDissertation_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("running");
        QTest::addColumn<int>("delayMs");
        for (const auto& [nodes, running, delay] :
             {std::tuple(5, 4, 10), {5, 4, 20}, {5, 3, 20}, {3, 2, 10}, {9, 5, 10}})
            QTest::addRow("%d of %d, %d ms", running, nodes, delay) << nodes << running << delay;
    }
    void splitVotesFollowTheDissertation()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, running);
        QFETCH(const int, delayMs);
        constexpr int trials = 1'500;
        Run run(0);
        static_cast<RaftTuning&>(run.options) = {100ms, 200ms};
        run.options.nodes = static_cast<std::size_t>(nodes);
        run.options.rules = rulesOf(RuleSet::Basic);
        run.options.delay = delayMs * 1ms;
        run.options.jitter = run.options.diskLatency = {};
        for (int node = running + 2; node <= nodes; ++node)
            run.at(300ms, command::KillNode{NodeId::numbered(static_cast<std::uint64_t>(node))});
        const Group group = repeat(run.at(1s, command::KillLeader{}).incidentAt(1s), trials).front();
        const double measured = static_cast<double>(group.count(&Trial::hasSplitVote)) / trials;
        const double expected = splitVoteRate(nodes, running, delayMs / 100.0);
        const QString row = QString::asprintf("| %d | %d | %d ms | %.1f%% | %.1f%% |", nodes, running,
                                              delayMs, 100 * expected, 100 * measured);
        QVERIFY2(std::abs(measured - expected) < 3 * std::sqrt(expected * (1 - expected) / trials),
                 qPrintable(row));
        QFile guide(testclass::sourcePath(QStringLiteral("docs/contributing/verification.md")));
        QVERIFY(guide.open(QIODevice::ReadOnly));
        QVERIFY2(guide.readAll().contains(row.toUtf8()), qPrintable(row));
    }

    // If the repetition is fair, the true outage is as likely to have any rank among three repeated ones.
    void theTrueOutageFallsIntoEachQuarter()
    {
        const auto seeds = static_cast<std::uint64_t>(
            std::max(testclass::sample(60, 600), qEnvironmentVariableIntValue("RAFTARIUM_ODDS_SEEDS")));
        std::array<std::array<int, 4>, kindsOfIncident + 1> quarters{}; // The last row has the sums.
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const auto [run, at] = randomIncident(seed);
            const Result<Incident> incident = run.incidentAt(at, 2s);
            QVERIFY2(incident || incident.error().message == "no outage",
                     incident ? "" : incident.error().message.c_str());
            if (!incident || !incident->outage.until)
                continue;
            std::size_t shorter = 0, equal = 0;
            for (std::uint64_t number = 1; number <= 3; ++number) {
                const Duration length =
                    runTrial(*incident, seed, number, {}).length.value_or(Duration::max());
                shorter += length < incident->length ? 1U : 0U;
                equal += length == incident->length ? 1U : 0U;
            }
            for (const std::uint64_t row : {seed % kindsOfIncident, kindsOfIncident})
                ++quarters.at(row).at(shorter + seed / kindsOfIncident % (equal + 1));
        }
        for (const auto& row : quarters)
            qInfo("%d %d %d %d", row[0], row[1], row[2], row[3]);
        for (const auto& row : std::span(quarters).last(testclass::triesFewSeeds() ? 1 : quarters.size())) {
            const double expected = (row[0] + row[1] + row[2] + row[3]) / 4.0;
            double chiSquare = 0;
            for (const int count : row)
                chiSquare += (count - expected) * (count - expected) / expected;
            QVERIFY(expected >= 5);
            QVERIFY2(chiSquare < 16.3, qPrintable(QString::number(chiSquare))); // 1 in 1,000 by chance
        }
    }

    // Whatever the chaos has done before, a repetition is a safe, ordinary run with exactly the outage that was counted.
    void anOpenedRepetitionHasItsOutage()
    {
        int opened = 0, refused = 0;
        const auto seeds = static_cast<std::uint64_t>(
            std::max(testclass::sample(1, 12), qEnvironmentVariableIntValue("RAFTARIUM_ODDS_SEEDS") / 50));
        // In seed 39, a leader of a much older term resumes.
        const std::uint64_t first = testclass::sample(39U, 30U);
        for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
            LabOptions like;
            like.rules = rulesOf(allRuleSets.at(seed % allRuleSets.size()));
            soak::Case chaos = soak::caseOf(seed, like, 8s);
            chaos.lab.schedule = scheduleOf(chaos.operations);
            Lab own(chaos.lab);
            own.runUntil(chaos.length);
            const index::RunIndex run = ui::indexOf(*own.trace());
            trace::History history(own.trace());
            for (const index::Outage& outage : run.timeline().outages()) {
                const Result<Incident> incident = odds::incidentOf(history, run, outage);
                ++(incident ? opened : refused);
                if (!incident)
                    continue;
                const QByteArray place = QByteArray::number(qulonglong(seed)) + ": "
                    + ownOutageWords(*incident).toStdString().c_str();
                const Trial trial = runTrial(*incident, seed, 1, {});
                Lab lab(repetitionOf(*incident, trial.seed).options, scenario::monitors());
                lab.runUntil(Time());
                QVERIFY2(lab.refusals() == 0, (place + lab.refusal().c_str()).constData());
                QVERIFY2(lab.core().node(incident->options.leader.node)->role() == Role::Leader,
                         place.constData());
                lab.runUntil(trial.stoppedAt);
                const index::RunIndex shown = ui::indexOf(*lab.trace());
                QVERIFY2(shown.timeline().violations().empty(), place.constData());
                const std::string reason = replayStore(*lab.trace()).reason;
                QVERIFY2(reason.empty(), (place + reason.c_str()).constData());
                const std::string difference = differenceOfLink(lab);
                QVERIFY2(difference.empty(), difference.c_str());
                const index::Outage* found = outageAt(shown.timeline().outages(), trial.from);
                QVERIFY2((found == nullptr) == (trial.length == Duration()), place.constData());
                QVERIFY2(
                    found == nullptr
                        || (found->from == trial.from
                            && found->until
                                == (trial.length ? std::optional(trial.from + *trial.length) : std::nullopt)),
                    place.constData());
            }
        }
        QVERIFY2(testclass::triesFewSeeds() ? opened > 0 : opened > 2 * refused && refused > 0,
                 qPrintable(QStringLiteral("%1 and %2").arg(opened).arg(refused)));
    }

    void resultsDoNotDependOnThreads()
    {
        const auto incident = Run().at(1s, command::KillLeader{}).incidentAt(1s);
        const auto values = odds::valuesFromText("preVote", "on,off");
        QVERIFY(repeat(incident, 45, *values, 1) == repeat(incident, 45, *values, 5));
    }

    void anOldRunCostsNoMoreThanAYoungOne()
    {
        const auto costAt = [](Time age) {
            return eventsUntilIncident(
                *Run().at(500ms, command::KillNode{s5}).at(age, command::KillLeader{}).incidentAt(age));
        };
        QVERIFY(costAt(120s) < costAt(2s) * 12 / 10);
    }

    void aNodeThatIsBehindNeverWins()
    {
        Run idle(0);
        idle.at(500ms, command::KillNode{s2}).at(5s, command::StartNode{s2}).at(5s, command::KillLeader{});
        QVERIFY(repeat(idle.incidentAt(5s), 100).front().winsOf(s2) > 5);

        const auto incident =
            idle.at(1s, command::AppendCommand{s1, "you", {"set x 1"}, {}, {}}).incidentAt(5s);
        const Group group = repeat(incident, 100).front();
        QCOMPARE(group.winsOf(s3) + group.winsOf(s4) + group.winsOf(s5), 100U);
        QVERIFY(
            detailWords(*incident, group)
                .at(1)
                .contains(
                    "S1 is down. S2 cannot win, because voters that it needs have more up-to-date logs."));
    }

    // The claim comes from a few repetitions, and many more check it.
    void aNodeThatCannotWinNeverDoes()
    {
        int claims = 0;
        for (std::uint64_t seed = 1; seed <= testclass::sample(10U, 40U); ++seed) {
            const auto [run, at] = randomIncident(seed);
            const Result<Incident> incident = run.incidentAt(at, 2s);
            if (!incident)
                continue;
            const Group few = repeat(incident, 3).front(), many = repeat(incident, 60).front();
            for (const NodeId& node : {s1, s2, s3, s4, s5}) {
                const Text reason = few.obstacleOf(node, *incident);
                claims += reason.isEmpty() ? 0 : 1;
                QVERIFY2(reason.isEmpty() || many.winsOf(node) == 0, reason.toStdString().c_str());
            }
        }
        QVERIFY(claims > 5);
    }

    void anObstacleMustHoldInEveryRepetition()
    {
        const auto obstacleOf = [](const NodeId& node, const Run& run, const odds::Value& value = {}) {
            const auto incident = run.incidentAt(3s);
            Group group = repeat(incident, 20, {value}).front();
            std::erase_if(group.trials, [&](const Trial& trial) { return trial.winner == node; });
            return group.obstacleOf(node, *incident).toStdString();
        };
        const auto crash = [](Duration lasts) {
            return Run().at(3s, command::Inflict{fault::Down{s1}, lasts});
        };
        QCOMPARE(obstacleOf(s1, crash(2s)), "S1 is down.");
        QCOMPARE(obstacleOf(s1, crash(350ms)), "");
        QCOMPARE(obstacleOf(s1, crash(2s), {std::pair(2s, 4s)}), "");
        QVERIFY(obstacleOf(s1, Run().at(3s, isolate(s1))).starts_with("S1 cannot get a majority"));

        // A node that returns before the crash may catch up in time.
        const auto restart = [&](Time time) {
            return crash(1h).at(1s, command::KillNode{s2}).at(time, command::StartNode{s2});
        };
        QVERIFY(obstacleOf(s2, restart(3s)).starts_with("S2 cannot win"));
        QCOMPARE(obstacleOf(s2, restart(2980ms)), "");
        QCOMPARE(obstacleOf(s2, restart(3s).at(3s, command::Inflict{fault::Loss{{}, {}, 10'000}})), "");
        QCOMPARE(obstacleOf(s2, restart(3s), {.rule = std::pair(Rule::ElectionRestriction, false)}), "");
    }

    void onlyTheUsersOwnClusterIsCalledYours()
    {
        const auto rowsOf = [](Run run, const odds::Value& value) {
            const auto incident = run.at(3s, command::KillLeader{}).incidentAt(3s);
            const std::vector<Group> groups = repeat(incident, 10, {value});
            TextList names;
            for (const Group& group : groups) {
                names.push_back(rowOf(*incident, group).front());
                if (names.back().contains("yours") && group.trials != repeat(incident, 10).front().trials)
                    return std::string("another cluster");
            }
            return Text::join(names, "|").toStdString();
        };
        const odds::Value usual{std::pair(150ms, 300ms)}, preVote{.rule = std::pair(Rule::PreVote, true)};
        const command::Tune heartbeat{{.heartbeatInterval = 120ms}, {}, {"heartbeatUs"}};
        const command::Tune ownHeartbeat{heartbeat.tuning, s2, heartbeat.only};
        for (const Time time : {Time(1s), Time(2900ms)}) { // The second lies in the lead-in.
            QCOMPARE(rowsOf(Run().at(time, command::Tune{{100ms, 120ms}, s2}), usual),
                     "150–300 ms|as recorded (yours)");
            QCOMPARE(rowsOf(Run().at(time, command::SetRule{Rule::PreVote, false, s2}), preVote),
                     "on|as recorded (yours)");
            QCOMPARE(rowsOf(Run().at(time, command::SetRule{Rule::PreVote, false, s2}), usual),
                     "150–300 ms (yours)");
            QCOMPARE(rowsOf(Run().at(time, heartbeat), usual), "150–300 ms (yours)");
            QCOMPARE(rowsOf(Run().at(time, ownHeartbeat), usual), "150–300 ms (yours)");
            QVERIFY(!checkValues(*Run().at(time, ownHeartbeat).at(3s, command::KillLeader{}).incidentAt(3s),
                                 {{std::pair(100ms, 200ms)}}));
        }
    }

    void anOutageThatWaitedForARepairIsNotLuck()
    {
        const auto verdictOf = [](const Run& run) {
            const auto incident = run.incidentAt(1s);
            return verdictWords(*incident, repeat(incident, 20).front());
        };
        const auto from1s = [](const trace::Fault& what, Duration lasts = {}) {
            return Run().at(1s, command::Inflict{what, lasts});
        };
        const NodeId all("all");
        const std::string healed = "Yours lasted until you healed it after 1 s. That was not luck. ";
        const Text stall = verdictOf(from1s(fault::SlowDisk{all, 8s}).at(2s, command::HealAll{}));
        QVERIFY2(stall.contains("until you healed it") && stall.contains("That was not luck. Half"),
                 stall.toStdString().c_str());
        QVERIFY(
            verdictOf(from1s(fault::Loss{{}, {}, 1'000'000}).at(2s, command::Inflict{fault::Loss{{}, {}, 1}}))
                .contains(healed));
        QVERIFY(verdictOf(from1s(fault::Down{all}, 1s))
                    .contains(
                        "until the fault ended after 1 s. That was not luck. The election after that took"));
        QVERIFY(verdictOf(Run().at(1s, command::PauseNode{s1}).at(1050ms, command::ResumeNode{s1}))
                    .contains("until you healed it after 50 ms."));

        // The third restart makes a majority, and the fourth is not needed.
        Run restarts;
        restarts.at(1s, command::KillNode{all});
        for (const auto& [time, node] : {std::pair(1200ms, s1), {1500ms, s2}, {2000ms, s3}, {2050ms, s4}})
            restarts.at(time, command::StartNode{node});
        QVERIFY(verdictOf(restarts).contains(healed + "The election after that took"));
        QVERIFY(
            verdictOf(Run().at(1s, command::KillLeader{}).at(1100ms, command::HealAll{})).contains("of 100"));
        QVERIFY(verdictOf(from1s(fault::Down{s1}, 100ms)).contains("of 100"));
    }

    void anyCommandCanBeARepairButOnlyIfItMatters()
    {
        const auto verdictOf = [](const Run& run) {
            const auto incident = run.incidentAt(1s);
            return verdictWords(*incident, repeat(incident, 20).front());
        };
        const auto byHand = [](const Command& then) {
            return Run().at(500ms, command::ElectionsByHand{}).at(1s, command::KillLeader{}).at(3s, then);
        };
        const Text settings = "until you changed the settings after 2 s. That was not luck.";
        QVERIFY(verdictOf(byHand(command::ElectionsByHand{false})).contains(settings));
        QVERIFY(verdictOf(byHand(command::TimeOutNode{s2})).contains("until your command after 2 s."));
        Run slow;
        slow.options.electionTimeoutMin = slow.options.electionTimeoutMax = 20s;
        QVERIFY(verdictOf(slow.at(1s, command::KillLeader{}).at(3s, command::Tune{}))
                    .contains("until you changed"));
        QVERIFY(
            verdictOf(Run().at(1s, command::KillLeader{}).at(1050ms, command::Tune{})).contains("of 100"));

        for (const double load : {10, 30, 100}) {
            const auto slowDisks = [load](Duration lasts) {
                return Run(load).at(1s, command::Inflict{fault::SlowDisk{NodeId("all"), 1s}, lasts});
            };
            const Text oneWrite = verdictOf(slowDisks(1s));
            QVERIFY2(!oneWrite.contains("lasted until") && !oneWrite.contains("of 100"),
                     oneWrite.toStdString().c_str());
            QVERIFY(verdictOf(slowDisks(700ms)).contains("until the fault ended"));
        }
    }

    void aBacklogCountsIfTheMajorityNeedsThatNode()
    {
        Run run(200);
        run.options.nodes = 3;
        run.options.maxAppendBytes = 1'000;
        run.at(500ms, command::KillNode{s2})
            .at(20s, command::KillNode{s3})
            .at(20100ms, command::StartNode{s2});
        const auto incident = run.incidentAt(20s);
        QVERIFY(incident->length > 500ms);
        QVERIFY(std::chrono::abs(repeat(incident, 9).front().percentile(50).value_or(0s) - incident->length)
                < incident->length / 5);

        run.options.snapshotEntries = 1'000;
        QVERIFY(run.incidentAt(20s).error().message.ends_with("the snapshot that S2 needs."));
    }

    void membersAndPinnedTimeoutsCarryOver()
    {
        Run run;
        run.at(300ms, command::AddNode{})
            .at(400ms, command::ChangeMembers{{s1, s2, s6}, {s3}})
            .at(3s, command::KillLeader{});
        const Group group = repeat(run.incidentAt(3s), 50).front();
        QCOMPARE(group.winsOf(s2) + group.winsOf(s6), 50U);
        QVERIFY(group.winsOf(s2) > 10 && group.winsOf(s6) > 10);
        QCOMPARE(
            repeat(run.at(1500ms, command::PinTimeout{s2, 30s, true}).incidentAt(3s), 50).front().winsOf(s6),
            50U);
    }

    void aFaultIsHealedByItsNumberOrItsRemainingTime()
    {
        for (const bool isTimed : {false, true}) {
            Run run;
            run.options.nodes = 3;
            run.at(200ms, command::Inflict{fault::Loss{{}, {}, 1}, 1ms})
                .at(1s, isolate(s2, isTimed ? 3s : 0s))
                .at(3s, command::KillLeader{});
            const Group group =
                repeat((isTimed ? run : run.at(4s, command::Heal{2})).incidentAt(3s), 20).front();
            QVERIFY(group.percentile(1) > 1s && group.percentile(100).value_or(1h) < 2s);
        }
    }

    void repetitionsThatNeverRecoverAreCounted()
    {
        const auto incident = Run()
                                  .at(1s, command::KillNode{s2})
                                  .at(1s, command::KillNode{s3})
                                  .at(1s, command::KillLeader{})
                                  .incidentAt(1s);
        const Group group = repeat(incident, 10).front();
        QCOMPARE(group.unfinished(), 10U);
        QVERIFY(!group.percentile(50));
        QVERIFY(verdictWords(*incident, group).contains("so far. No repetition recovers within 10 s."));
    }

    void aLeaderThatDoesNotLastBelongsToTheSameIncident()
    {
        Run run(0);
        run.options.rules = rulesOf(RuleSet::Basic);
        run.at(500ms, command::Inflict{fault::Delay{{}, {}, 75ms, 3ms}}).at(2s, command::KillLeader{});
        while (!run.incidentAt(2001ms) && run.options.seed < 50)
            ++run.options.seed;
        const auto incident = run.incidentAt(2001ms);
        QVERIFY(incident && incident->outage.from == 2s
                && incident->story.contains("That leader did not last"));
        QVERIFY(setupWords(*incident).contains("links of 75 ms ± 3 ms"));
        QVERIFY(repeat(incident, 40).front().count(&Trial::losesWinner) > 3);
    }

    void aLeaderWithSlowLinksSurvivesTheWarmUp()
    {
        Run run;
        run.at(500ms, command::Inflict{fault::Delay{{}, {}, 50ms, 0ms}})
            .at(1s, command::Inflict{fault::Delay{{}, {}, 90ms, 0ms}});
        QCOMPARE(
            repeat(run.at(2s, command::KillLeader{}).incidentAt(2s), 10).front().count(&Trial::wasDisturbed),
            0U);
    }

    // S3 times out at the very instant at which it has heard of term 2, so it campaigns for term 3.
    void aRunWithoutChanceIsRepeatedExactly()
    {
        Run run(0);
        run.options.rules = rulesOf(RuleSet::Basic);
        run.options.electionsByHand = true;
        run.options.jitter = run.options.diskLatency = {};
        run.at(1s, command::KillLeader{})
            .at(1100ms, command::TimeOutNode{s2})
            .at(1101ms, command::KillNode{s2});
        run.options.schedule.push_back({1112ms, command::TimeOutNode{s3}, UINT32_MAX});
        const auto incident = run.incidentAt(1s);
        const Group group = repeat(incident, 20).front();
        QVERIFY(incident->length == 136ms);
        QVERIFY(group.trials.front().length == 136ms && group.trials.back().length == 136ms);
    }

    void aNodeThatIsCutOffCampaignsByTheVariedSetting()
    {
        Run run(0);
        run.options.rules = rulesOf(RuleSet::Basic);
        const auto incident = run.at(1s, isolate(s2, 2s)).incidentAt(3s);
        const auto groups =
            repeat(incident, 30, {{.rule = std::pair(Rule::PreVote, true)}, {std::pair(4s, 5s)}, {}});
        QVERIFY(groups[0].percentile(100) == 0s && groups[1].percentile(100) == 0s);
        QVERIFY(groups[2].percentile(50) > 0s
                && groups[2].percentile(50) < 25ms); // It is a candidate, and wins at once.
    }

    void theSentenceRanksTheOwnOutage()
    {
        Incident incident;
        incident.outage.until = incident.length = 930'500us;
        Group group;
        for (int i = 1; i <= 1'000; ++i)
            group.trials.push_back({.length = i < 1'000 ? std::optional<Duration>(i * 1ms) : std::nullopt,
                                    .hasSplitVote = i > 920});
        QVERIFY(verdictWords(incident, group)
                    .contains("longer than 93 of 100. Half take at most 500 ms, and 8% have a split vote. "
                              "0.1% do not recover within 10 s."));
        QVERIFY(group.percentile(99) == 990ms);
    }

    void whatCannotBeCarriedOverIsNamed()
    {
        const auto problemOf = [](const Run& run) {
            const auto incident = run.incidentAt(3s);
            return Text(incident ? std::string() : incident.error().message);
        };
        QVERIFY(problemOf(Run().at(3s, command::Inflict{fault::RollBack{s1, 2}})).contains("rolled back"));
        QVERIFY(problemOf(Run().at(1s, command::AddNode{NodeId("=A1")}).at(3s, command::KillLeader{}))
                    .contains("other names"));
        QVERIFY(problemOf(Run().at(1s, command::Inflict{fault::Wipe{s2}, 2s}).at(3s, command::KillLeader{}))
                    .contains("S2 from its lost disk"));
        fault::PacketRule rule;
        rule.count = 1'000;
        rule.to = {s5};
        QVERIFY(problemOf(Run().at(1s, command::Inflict{rule}).at(3s, command::KillLeader{}))
                    .contains("packet rule"));
        rule.types = {"request_vote"};
        QVERIFY(problemOf(Run().at(1s, command::Inflict{rule}).at(3s, command::KillLeader{})).isEmpty());
        Run paused;
        paused.at(1s, command::PauseNode{s1}).at(3s, command::KillLeader{});
        QVERIFY(problemOf(paused).isEmpty());
        QVERIFY(problemOf(paused.at(3050ms, command::ResumeNode{s1}))
                    .contains("S1 as the leader of an older term"));
    }

    void aShortTimeoutHasItsPrice()
    {
        const auto values = *odds::valuesFromText("election-timeout", "60-120,300-600");
        Run run(0);
        run.options.delay = 1ms;
        run.options.jitter = {};
        const auto clean = repeat(run.at(2s, command::KillLeader{}).incidentAt(2s), 60, values);
        QVERIFY(clean[0].percentile(50) < 150ms && clean[1].percentile(50) > 300ms);
        QVERIFY(clean[0].quietLossPerMinute() == 0s && clean[1].quietLossPerMinute() == 0s);
        const auto lossy =
            repeat(run.at(1s, command::Inflict{fault::Loss{{}, {}, 100'000}}).incidentAt(2s), 60, values);
        QVERIFY(lossy[0].quietLossPerMinute() > 100ms && lossy[1].quietLossPerMinute() == 0s);
    }

    void valuesAreReadAsPeopleWriteThem()
    {
        for (const char* text : {"1s-2s", "1-2s", " 1000 – 2000 ", "1000MS-2 s;", "1000-2000,1-2s"})
            QVERIFY2(odds::valuesFromText("electionTimeout", text).value()
                         == std::vector{odds::Value{std::pair(1s, 2s)}},
                     text);
        for (const char* text :
             {"", "fast", "2s-1s", "1-2h", "-5", "1..2-3", "1,2,3,4,5,6,7,8,9,10,11,12,13"})
            QVERIFY2(!odds::valuesFromText("election-timeout", text), text);
        QVERIFY(odds::valuesFromText("pre-vote", "OFF").value().front().rule
                == std::pair(Rule::PreVote, false));
        QVERIFY(Text(odds::valuesFromText("preVot", "on").error().message).contains("preVote"));
        QVERIFY(!checkValues(Incident(), *odds::valuesFromText("timeout", "50-100")));
    }

    void aLiveRunsDelaysAreMeasured()
    {
        trace::TraceStore run{trace::Header()};
        const PacketId usual{1, 0}, held{2, 0};
        for (const PacketId id : {usual, held})
            run.append(0ms, s1, trace::PacketSent{id, s2, {}});
        trace::WriteStarted write;
        run.append(0ms, s1, write);
        run.append(1ms, s2, trace::PacketDue{usual, 13ms});
        run.append(1ms, s2, trace::PacketDue{held, {}, PacketPlace::Gate});
        run.append(9ms, s1, trace::WriteDurable{write.token});
        run.append(15ms, s2, trace::PacketDelivered{usual, s1});
        run.append(1s, s2, trace::PacketDelivered{held, s1});
        const odds::MeasuredDelays measured = odds::measureDelays(run, {}, run.size());
        QVERIFY(measured.extraPerPacket == 3ms && measured.write == 9ms);
    }
};

RAFTARIUM_TEST(OddsTest, QCoreApplication)

} // namespace odds_test

#include "odds_test.moc"
