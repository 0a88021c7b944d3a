// SPDX-License-Identifier: MIT
// Every append gets its answer. Release 0.8.0 has recorded release-0.8.0/lossy.json, in which one write is lost on its
// way to the leader, and another meets a transfer.
#include <QTest>

#include "raftcore/analysis/check/verdict.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/soak/chaosplan.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/observe/messages.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>

#include <random>

namespace answers_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

const NodeId first("S1"), second("S2"), third("S3");

struct Tally {
    std::uint64_t requests = 0, accepted = 0, unknown = 0, forwards = 0, resends = 0, results = 0;
    Duration longestWait{};
    QString rejections, violations;
};

Tally tallyOf(const trace::TraceStore& run)
{
    Tally tally;
    std::map<std::pair<std::string, std::uint64_t>, Time> asked;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        if (const auto* request = std::get_if<trace::Requested>(&event.body)) {
            ++tally.requests;
            asked[{request->client, request->serial}] = event.t;
        } else if (const auto* reply = std::get_if<trace::Responded>(&event.body)) {
            tally.longestWait = std::max(tally.longestWait, event.t - asked[{reply->client, reply->serial}]);
            tally.accepted += reply->outcome == trace::Outcome::Ok ? 1U : 0U;
            tally.unknown += reply->outcome == trace::Outcome::Unknown ? 1U : 0U;
            if (reply->outcome != trace::Outcome::Ok && reply->why)
                tally.rejections += QString::fromUtf8(codeOf(*reply->why)) + ' ';
        } else if (const auto* sent = std::get_if<trace::PacketSent>(&event.body)) {
            tally.forwards += std::holds_alternative<Forward>(sent->msg) ? 1U : 0U;
            tally.results += std::holds_alternative<ForwardResult>(sent->msg) ? 1U : 0U;
            tally.resends += trace::isResent(sent->msg) ? 1U : 0U;
        }
        return true;
    });
    for (const trace::Violated& violation : check::checkTrace(run).violations)
        tally.violations += QString::fromStdString(violation.why.code) + ' ';
    return tally;
}

QString violationsAsIfNew(const trace::TraceStore& old)
{
    trace::Header header = old.header();
    header.corrections = {};
    trace::TraceStore asIfNew(header);
    old.forEach(1, old.size(), [&asIfNew](const trace::Event& event) {
        asIfNew.append(event.t, event.node, event.body);
        return true;
    });
    return tallyOf(asIfNew).violations;
}

// S1 leads from the start.
LabOptions ledByFirst(RuleSet rules, std::uint64_t seed = 1)
{
    LabOptions options;
    options.seed = seed;
    options.nodes = 3;
    options.rules = rulesOf(rules);
    options.firstElectionAfter = {};
    options.disks[first].currentTerm = Term(1);
    options.disks[first].votedFor = first;
    options.leader.node = first;
    return options;
}

void addStream(LabOptions& options, const NodeId& node, double perSecond, std::int64_t from, std::int64_t to)
{
    options.schedule.push_back(at(from, command::AppendStream{node, "stream", perSecond}));
    options.schedule.push_back(at(to, command::AppendStream{node, "stream", 0}));
}

Tally play(const LabOptions& options, Time until)
{
    Lab lab(options);
    lab.runUntil(until);
    return tallyOf(*lab.trace());
}

// Under a soak's faults, clients append at any node, with and without conditions and sessions, and retry by hand.
std::unique_ptr<Lab> playChaos(std::uint64_t seed, std::uint64_t resendsFrom)
{
    LabOptions options;
    options.seed = seed;
    options.nodes = seed % 2 == 0 ? 3 : 5;
    options.rules = rulesOf(allRuleSets.at(seed % allRuleSets.size()));
    options.corrections[OldBehavior::ForwardsOnce] = resendsFrom;
    options.schedule =
        soak::scheduleOf(soak::planChaos({.seed = seed, .nodes = options.nodes, .length = 6s, .most = 1s}));
    options.schedule.push_back(at(1, command::ConfigureClient{"member", {}, true, 0}));
    auto lab = std::make_unique<Lab>(options);
    std::mt19937_64 random(seed);
    // With long pauses, many a write is the only one that a new leader hears of.
    const Duration pause = seed % 4 < 2 ? 15ms : 170ms;
    std::uint64_t serial = 0;
    for (Time time = pause; time < 6s; time += pause) {
        lab->runUntil(time);
        const NodeId node = NodeId::numbered(1 + (random() % options.nodes));
        const ServerNode& asked = *lab->core().node(node);
        const Index end = asked.replica ? asked.replica->raft().commitIndex() : Index();
        const std::string value = std::to_string(time.count());
        const std::array<Command, 5> commands{
            command::AppendCommand{node, "you", {"set x " + value}, {}, {}},
            command::AppendCommand{node, "batcher", {"set y " + value, "set z " + value}, {}, {}},
            command::AppendCommand{node, "rival", {"set c " + value}, end, {}},
            command::AppendCommand{node, "member", {"set m " + value}, {}, {}},
            command::RetryRequest{"you", serial, node}};
        const std::size_t choice = random() % commands.size();
        serial += lab->give(commands.at(choice)) && choice == 0 ? 1U : 0U;
        for (std::size_t burst = seed % 3 == 0 ? random() % 4 : 0; burst > 0; --burst)
            static_cast<void>(lab->give(commands.at(1 + (random() % 3))));
    }
    lab->runUntil(10s);
    return lab;
}

QByteArray oldFile(const QString& name)
{
    QFile file(testclass::sourcePath("tests/raftcore/scenario/soak/release-0.8.0/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

std::shared_ptr<const trace::TraceStore> oldRecording()
{
    const QString path = testclass::sourcePath("tests/raftcore/scenario/soak/release-0.8.0/lossy.raftlog.gz");
    return trace::loadFile(path.toStdString())->store;
}

constexpr auto oldRejections = "transferring timed-out ";

} // namespace

class AnswersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noWriteFailsUnderLoss()
    {
        for (const RuleSet rules : allRuleSets) {
            LabOptions options = ledByFirst(rules);
            options.nodes = 5;
            options.schedule.push_back(inflictAt(100, trace::fault::Loss{{}, {}, 200'000}));
            addStream(options, {}, 50, 100, 10'000);
            const Tally tally = play(options, 13s);
            // Without PreVote, loss deposes leaders, and one of them may have to say that.
            QCOMPARE(QString(tally.rejections).remove("overwritten "), "");
            QCOMPARE(tally.violations, "");
            QVERIFY(tally.accepted > 480 && tally.resends > 50);
        }
    }

    // More are under way than the leader or a session keeps answers for.
    void noWriteFailsUnderLossAtAHighRate()
    {
        for (const bool hasSession : {false, true}) {
            LabOptions options = ledByFirst(RuleSet::Production);
            options.schedule.push_back(at(1, command::ConfigureClient{"stream", second, hasSession, 0}));
            options.schedule.push_back(inflictAt(100, trace::fault::Loss{{}, {}, 50'000}));
            addStream(options, second, 12'000, 100, 400);
            const Tally tally = play(options, 4s);
            QCOMPARE(tally.rejections, "");
            QCOMPARE(tally.accepted, tally.requests);
            QCOMPARE(tally.violations, "");
        }
    }

    void aLostForwardOrReplyCostsAHeartbeatAndARoundTrip()
    {
        for (const Duration delay : {12ms, 150ms}) {
            for (const char* type : {"forward", "forward_res"}) {
                LabOptions options = ledByFirst(RuleSet::Basic);
                options.delay = delay;
                options.electionTimeoutMin = 2s;
                options.electionTimeoutMax = 4s;
                options.schedule.push_back(
                    at(500, command::AppendCommand{second, "you", {"set x 1"}, {}, {}}));
                const Duration usual = play(options, 3s).longestWait;
                trace::fault::PacketRule drop;
                drop.types = {type};
                drop.count = 1;
                options.schedule.push_back(inflictAt(400, drop));
                const Tally tally = play(options, 3s);
                QCOMPARE(tally.accepted, 1);
                QVERIFY(tally.longestWait > usual && tally.resends <= 1);
                QVERIFY(tally.longestWait < usual + 2 * (delay + options.heartbeatInterval));
            }
        }
    }

    void nothingIsResentOnACleanNetwork()
    {
        for (const RuleSet rules : allRuleSets) {
            for (const Duration oneWay : {1ms, 12ms, 150ms, 600ms}) { // The last is two election timeouts.
                LabOptions options = ledByFirst(rules);
                options.jitter = std::min(options.jitter, oneWay);
                options.electionsByHand = true;
                options.dataCenters.all = {{NodeId("near"), {first, third}}, {NodeId("far"), {second}}};
                options.dataCenters.delays = {{oneWay}};
                options.schedule.push_back(at(1, command::ConfigureClient{"member", second, true, 0}));
                options.schedule.push_back(
                    at(1, command::AppendCommand{second, "member", {"set m 1"}, {}, {}}));
                options.schedule.push_back(
                    at(900, command::AppendCommand{second, "you", {"set x 1"}, Index(999), {}}));
                addStream(options, second, 200, 700, 2'700);
                const Tally tally = play(options, 6s);
                QCOMPARE(tally.rejections, "log-moved ");
                QCOMPARE(tally.forwards, tally.requests);
                QCOMPARE(tally.results, tally.requests);
            }
        }
    }

    void aWriteToADeadLeaderIsCommittedSoonAfterTheElection()
    {
        for (std::uint64_t seed = 1; seed <= 30; ++seed) {
            LabOptions options = ledByFirst(allRuleSets.at(seed % allRuleSets.size()), seed);
            options.schedule.push_back(at(500, command::KillLeader{}));
            options.schedule.push_back(at(510, command::AppendCommand{second, "you", {"set x 1"}, {}, {}}));
            Lab lab(options);
            lab.runUntil(505ms);
            const auto leads = [&lab](const NodeId& id) {
                return lab.core().node(id)->replica->raft().role() == Role::Leader;
            };
            lab.runUntil(3s, [&] { return leads(second) || leads(third); });
            lab.runUntil(lab.now() + 6 * (options.delay + options.jitter) + 3 * options.diskLatency);
            QCOMPARE(tallyOf(*lab.trace()).accepted, 1);
        }
    }

    void aHandoverFailsNoWrite()
    {
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            LabOptions options = ledByFirst(allRuleSets.at(seed % allRuleSets.size()), seed);
            addStream(options, {}, 300, 100, 2'000);
            options.schedule.push_back(at(500, command::Transfer{second}));
            options.schedule.push_back(at(900, command::Transfer{third}));
            options.schedule.push_back(inflictAt(1'300, trace::fault::Pause{first}));
            options.schedule.push_back(at(1'301, command::Transfer{first})); // This one is given up.
            options.schedule.push_back(at(1'700, command::ResumeNode{first}));
            const Tally tally = play(options, 3s);
            QCOMPARE(tally.rejections, "");
            QCOMPARE(tally.accepted, tally.requests);
        }
    }

    void theContractHoldsUnderChaos()
    {
        std::uint64_t resends = 0, unknown = 0;
        const std::uint64_t seeds = testclass::sample<std::uint64_t>(24, 60, 1'200);
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            // In some runs, the nodes change their behavior midway, as they do in the fork of an old run.
            const auto lab = playChaos(seed, seed % 5 == 0 ? 3'000 : 1);
            const Tally tally = tallyOf(*lab->trace());
            QVERIFY2(tally.violations.isEmpty(), qPrintable(QString::number(seed) + ": " + tally.violations));
            resends += tally.resends;
            unknown += tally.unknown;
            if (seed <= 6)
                QCOMPARE(replayStore(*lab->trace()).reason, "");
        }
        QVERIFY(resends > seeds && unknown > 0);
    }

    void theMonitorFindsTheAnswersThatOldNodesWithhold_data()
    {
        QTest::addColumn<QString>("lost");
        QTest::addColumn<int>("rules");
        for (const RuleSet rules : allRuleSets) {
            for (const char* lost : {"forward", "forward_res", "leader"})
                QTest::addRow("%s, %s", lost, std::string(toString(rules)).c_str())
                    << lost << static_cast<int>(rules);
        }
    }

    void theMonitorFindsTheAnswersThatOldNodesWithhold()
    {
        QFETCH(QString, lost);
        QFETCH(int, rules);
        LabOptions options = ledByFirst(static_cast<RuleSet>(rules));
        options.corrections[OldBehavior::ForwardsOnce] = Corrections::never;
        trace::fault::PacketRule drop;
        drop.types = {lost.toStdString()};
        options.schedule.push_back(lost == "leader" ? at(500, command::KillLeader{}) : inflictAt(500, drop));
        options.schedule.push_back(at(510, command::AppendCommand{second, "you", {"set x 1"}, {}, {}}));
        Lab old(options);
        old.runUntil(4s);
        QCOMPARE(tallyOf(*old.trace()).violations, "");
        QCOMPARE(violationsAsIfNew(*old.trace()), "answer-withheld ");
    }

    void theMonitorFindsTheAppendsThatOvertakeAtOldNodes()
    {
        for (const bool isOld : {true, false}) {
            LabOptions options = ledByFirst(RuleSet::Production);
            options.corrections[OldBehavior::Unordered] = isOld ? Corrections::never : Corrections::always;
            trace::fault::PacketRule drop;
            drop.types = {"forward"};
            drop.count = 1;
            options.schedule.push_back(inflictAt(400, drop));
            options.schedule.push_back(at(500, command::AppendCommand{second, "you", {"set x 1"}, {}, {}}));
            options.schedule.push_back(at(501, command::AppendCommand{second, "you", {"set x 2"}, {}, {}}));
            Lab lab(options);
            lab.runUntil(2s);
            QCOMPARE(tallyOf(*lab.trace()).accepted, 2);
            QCOMPARE(tallyOf(*lab.trace()).violations, "");
            QCOMPARE(violationsAsIfNew(*lab.trace()), isOld ? "append-overtaken " : "");
        }
    }

    // The node hears no leader while the write waits, but its disk releases many old replies meanwhile.
    void oldRepliesDoNotShowThatANodeReachesItsLeader()
    {
        LabOptions options = ledByFirst(RuleSet::Production);
        options.maxInflightMessages = 32; // The monitor needs ten replies, and the default allows eight.
        trace::fault::PacketRule drop;
        drop.types = {"forward"};
        addStream(options, third, 30, 100, 1'000);
        options.schedule.push_back(at(500, command::Inflict{trace::fault::StallDisk{second}, 1'500ms}));
        options.schedule.push_back(inflictAt(1'000, trace::fault::Cut{{}, {second}}));
        options.schedule.push_back(inflictAt(1'000, drop));
        options.schedule.push_back(at(1'010, command::AppendCommand{second, "you", {"set x 1"}, {}, {}}));
        const Tally tally = play(options, 5s);
        QVERIFY(tally.rejections.contains("timed-out"));
        QCOMPARE(tally.violations, "");
    }

    // A file may lack the node of any event.
    void theMonitorJudgesEventsWithoutANode()
    {
        const auto lab = playChaos(1, Corrections::always);
        trace::TraceStore damaged(lab->trace()->header());
        lab->trace()->forEach(1, 2'000, [&damaged](const trace::Event& event) {
            damaged.append(event.t, event.n % 2 == 0 ? NodeId() : event.node, event.body);
            return true;
        });
        QVERIFY(!check::checkTrace(damaged).violations.empty());
    }

    void anOldRecordingReplaysAndItsForkResends()
    {
        const auto old = oldRecording();
        QCOMPARE(tallyOf(*old).rejections, oldRejections);
        QCOMPARE(replayStore(*old).reason, "");
        const Rebuilt fork = rebuildLab(*old, old->firstAtOrAfter(305ms), judges());
        QVERIFY(fork.lab->give(command::AppendCommand{second, "again", {"set x 2"}, {}, {}}));
        fork.lab->runUntil(1s);
        QCOMPARE(tallyOf(*fork.lab->trace()).resends, 1);
        QCOMPARE(replayStore(*fork.lab->trace()).reason, "");
    }

    void aLinkIsPlayedAsItWasMade()
    {
        const auto played = [](const page::LinkedRun& run) {
            Lab lab(run.options);
            lab.runUntil(run.end);
            return lab.trace();
        };
        const QByteArray file = oldFile("lossy.json");
        const auto old = page::runOfLink(
            "#run="
            + file.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals).toStdString());
        QCOMPARE(tallyOf(*played(*old)).rejections, oldRejections);
        QCOMPARE(played(*page::runOfLink(*page::linkTo(*old)))->hash(), played(*old)->hash());

        const page::LinkedRun today{scenario::fromJson(file.toStdString())->cluster, old->end};
        QCOMPARE(tallyOf(*played(*page::runOfLink(*page::linkTo(today)))).accepted, 2);
    }

    void anOldSubmissionKeepsItsRun()
    {
        const QByteArray exercise = oldFile("lossy.json").trimmed().chopped(1)
            + R"(, "exercise": {"goal": [{"term": ">= 7"}], "allow": ["append"], "forStudents": true}})";
        const QByteArray head = R"({"submission": 1, "student": "a", "answers": [], "moves": [], "events": 1,
            "freshRoundsFrom": 1, "strictPreVotesFrom": 1, "trueRefusalsFrom": 1, )";
        for (const bool isOld : {true, false}) {
            const auto submission = course::submissionFromJson(
                (head + (isOld ? "" : R"("resendsFrom": 1, )") + R"("exercise": )" + exercise + '}')
                    .toStdString());
            QVERIFY2(submission, submission ? "" : submission.error().message.c_str());
            const auto assignment = course::assignFor(*submission, submission->exercise, "a");
            const auto lab =
                course::replay(*assignment, *course::submissionFromJson(toJson(*submission))).lab;
            QCOMPARE(tallyOf(*lab->trace()).rejections, isOld ? oldRejections : "");
            lab->runUntil(2s);
            QVERIFY(!lab->core().has(OldBehavior::ForwardsOnce));
        }
    }

    void everyOldBehaviorIsStoredAndEndsAtAFork()
    {
        for (const OldBehaviorInfo& old : oldBehaviors) {
            Corrections corrections;
            corrections[old.behavior] = 5'000;
            LabOptions options;
            options.noAbstentions = true;
            options.corrections = corrections;
            Lab lab(options);
            lab.runUntil(500ms);
            QVERIFY(lab.core().has(old.behavior));
            QVERIFY(trace::headerFromJson(trace::toJsonLine(lab.trace()->header()))->corrections
                    == corrections);
            const auto fork = forkLab(lab, 100);
            fork->runUntil(500ms);
            QVERIFY(!fork->core().has(old.behavior));

            scenario::Scenario kept = scenario::keepRun(*lab.trace(), {})->scenario;
            kept.cluster.corrections = corrections;
            const LabOptions read = scenario::fromJson(scenario::toJson(kept))->cluster;
            QVERIFY(read.noAbstentions && (old.isOnlyInRecordings || read.corrections == corrections));
        }
    }
};

RAFTARIUM_TEST(AnswersTest, QCoreApplication)

} // namespace answers_test

#include "answers_test.moc"
