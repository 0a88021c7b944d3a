// SPDX-License-Identifier: MIT
// A refusal is as true as an acceptance. Release 0.7.0 has recorded release-0.7.0/refusals.json with two false ones,
// and with a forwarded write that its first leader drops.
#include <QTest>

#include "raftcore/analysis/check/verdict.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/scenario/soak/chaosplan.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>

#include <random>

namespace truerefusals_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

QString oldPath(const QString& name)
{
    return testclass::sourcePath("tests/raftcore/scenario/soak/release-0.7.0/") + name;
}

QString violationsIn(const trace::TraceStore& run)
{
    QStringList codes;
    for (const trace::Violated& violation : check::checkTrace(run).violations)
        codes << QString::fromStdString(violation.why.code);
    return codes.join(' ');
}

// The result or the reason of each.
QStringList repliesTo(const std::string& client, const trace::TraceStore& run)
{
    QStringList replies;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        if (const auto* reply = std::get_if<trace::Responded>(&event.body);
            reply != nullptr && reply->client == client)
            replies << QString::fromStdString(
                reply->outcome == trace::Outcome::Ok ? reply->result : std::string(codeOf(*reply->why)));
        return true;
    });
    return replies;
}

// Under a soak's faults, two clients ask any node about the entry that was committed last.
std::unique_ptr<Lab> playLogClients(std::uint64_t seed, std::uint64_t trueRefusalsFrom)
{
    LabOptions options;
    options.seed = seed;
    options.nodes = 3;
    options.rules = rulesOf(allRuleSets[seed % allRuleSets.size()]);
    options.corrections[OldBehavior::UnconfirmedRefusals] = trueRefusalsFrom;
    options.schedule =
        soak::scheduleOf(soak::planChaos({.seed = seed, .nodes = 3, .length = 6s, .most = 1s}));
    options.schedule.push_back(at(1, command::ConfigureClient{"writer", {}, true, 4}));
    auto lab = std::make_unique<Lab>(options);
    trace::ClusterState state(lab->trace()->header());
    std::mt19937_64 random(seed);
    for (Time time = 20ms; time < 6s; time += 20ms) {
        lab->runUntil(time);
        lab->trace()->forEach(state.n + 1, lab->trace()->size(), [&state](const trace::Event& event) {
            state.apply(event);
            return true;
        });
        const NodeId node = NodeId::numbered(1 + random() % 3);
        const Index end = state.highestCommit;
        const std::array<Command, 4> commands{command::AppendCommand{node, "writer", {"note"}, end, {}},
                                              command::AppendCommand{node, "rival", {"note"}, end, {}},
                                              command::ReadRange{node, "reader", end, end + random() % 2},
                                              command::ReadRange{node, "reader", end, Index()}};
        (void)lab->give(commands.at(random() % commands.size()));
    }
    return lab;
}

} // namespace

class TrueRefusalsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theMonitorFindsFalseRefusalsOnlyWithTheOldBehavior()
    {
        QString before;
        QStringList replies;
        for (std::uint64_t seed = 1; seed <= 45; ++seed) {
            const auto lab = playLogClients(seed, 1);
            const QString found = violationsIn(*lab->trace());
            QVERIFY2(found.isEmpty(), qPrintable(QString::number(seed) + ": " + found));
            replies << repliesTo("reader", *lab->trace()) << repliesTo("writer", *lab->trace());
            if (!before.contains("stale-refusal"))
                before += violationsIn(*playLogClients(seed, 0)->trace());
        }
        QVERIFY(before.contains("stale-refusal"));
        QVERIFY(replies.count("not-committed") > 100 && replies.count("log-moved") > 100);
    }

    void todaysNodesGiveTheTrueAnswers()
    {
        QFile file(oldPath("refusals.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto run = scenario::run(*scenario::fromJson(file.readAll().toStdString()));
        const trace::TraceStore& events = *run->lab->trace();
        QCOMPARE(repliesTo("forwarder", events), QStringList{"ok"});
        QCOMPARE(repliesTo("payer", events), (QStringList{"ok", "ok", "ok"}));
        const QString values = "3: set f 1\n4: set a 1";
        QCOMPARE(repliesTo("reader", events), (QStringList{values, "not-committed", values}));
        QCOMPARE(replayStore(events).reason, "");
    }

    void anOldRecordingReplaysAndItsForkAnswersTruly()
    {
        const auto old = trace::loadFile(oldPath("refusals.raftlog.gz").toStdString())->store;
        QCOMPARE(violationsIn(*old), "stale-refusal refused-after-accepted");
        QCOMPARE(replayStore(*old).reason, "");
        const Rebuilt fork =
            rebuildLab(*old, old->firstAtOrAfter(635ms), judges()); // Two ranges are under way.
        QVERIFY2(fork.lab, fork.report.reason.c_str());
        QVERIFY(fork.lab->give(command::AppendCommand{NodeId("S2"), "again", {"set f 2"}, {}, {}}));
        fork.lab->runUntil(1s);
        QCOMPARE(repliesTo("again", *fork.lab->trace()), QStringList{"ok"});
        QCOMPARE(repliesTo("reader", *fork.lab->trace()),
                 (QStringList{"3: set a 1\n4: set b 1", "not-committed"}));
        QCOMPARE(replayStore(*fork.lab->trace()).reason, "");
    }

    void anOldSubmissionKeepsItsRun()
    {
        auto submission = course::submissionFromJson(
            "{\"submission\": 1, \"student\": \"a\", \"answers\": [], \"moves\": [], \"events\": 300,"
            "\"freshRoundsFrom\": 1, \"strictPreVotesFrom\": 1, \"exercise\": {\"scenario\": 1, \"title\": "
            "\"T\","
            "\"cluster\": {\"nodes\": 3, \"leader\": \"S1\", \"disks\": {\"S1\": {\"term\": 1, \"votedFor\": "
            "\"S1\"}}},"
            "\"steps\": [{\"until\": {\"time\": \"200ms\"}, \"do\": [{\"do\": \"append\", \"node\": \"S2\", "
            "\"entries\": [\"set x 1\"]}]},"
            "{\"until\": {\"time\": \"205ms\"}, \"caption\": \"C\"}],"
            "\"exercise\": {\"goal\": [{\"term\": \">= 7\"}], \"allow\": [\"append\"], \"forStudents\": "
            "true}}}");
        QVERIFY2(submission, submission ? "" : submission.error().message.c_str());
        for (const QStringList& expected : {QStringList(), QStringList{"ok"}}) {
            const auto assignment = course::assignFor(*submission, submission->exercise, "a");
            const auto lab =
                course::replay(*assignment, *course::submissionFromJson(toJson(*submission))).lab;
            lab->runUntil(1s);
            QCOMPARE(repliesTo("you", *lab->trace()), expected);
            submission->corrections[OldBehavior::UnconfirmedRefusals] = 1;
        }
    }
};

RAFTARIUM_TEST(TrueRefusalsTest, QCoreApplication)

} // namespace truerefusals_test

#include "truerefusals_test.moc"
