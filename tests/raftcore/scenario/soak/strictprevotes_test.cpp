// SPDX-License-Identifier: MIT
// A node denies a pre-vote while it hears a leader (dissertation §9.6). Up to release 0.6.0, it did so only with leader
// stickiness. The files in release-0.6.0 have that release's formats. In each, a cut link causes one election after another.
#include <QTest>

#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/teaching/page/player.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

namespace strictprevotes_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t oldHashOfLink =
    0x082385079ba0d33d; // `scenario run` printed it before the rule changed.

QString oldPath(const char* name)
{
    return testclass::sourcePath("tests/raftcore/scenario/soak/release-0.6.0/") + QLatin1String(name);
}

std::string oldText(const char* name)
{
    QFile file(oldPath(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

int electionsSince(const trace::TraceStore& run, Time since)
{
    int count = 0;
    run.forEach(run.firstAtOrAfter(since), run.size(), [&count](const trace::Event& event) {
        const auto* change = std::get_if<RoleChanged>(&event.body);
        count += change != nullptr && change->to == Role::Candidate ? 1 : 0;
        return true;
    });
    return count;
}

// An election may be under way at first.
bool becomesStable(Lab& lab)
{
    const Time settled = lab.now() + 1s;
    lab.runUntil(settled + 2s);
    return !lab.core().has(OldBehavior::LenientPreVotes) && electionsSince(*lab.trace(), settled) == 0;
}

// S1 leads, and from 1 s on S2 does not hear it.
LabOptions withCutLink(std::uint64_t seed, std::size_t nodes, bool isBothWays)
{
    const NodeId leader("S1");
    const NodeId follower("S2");
    LabOptions options;
    options.seed = seed;
    options.nodes = nodes;
    options.rules = rulesOf(RuleSet::Basic);
    options.schedule = {at(0, command::SetRule{Rule::PreVote, true}), at(500, command::Transfer{leader}),
                        at(1'000, command::CutLink{leader, follower})};
    if (isBothWays)
        options.schedule.push_back(at(1'000, command::CutLink{follower, leader}));
    return options;
}

std::uint64_t hashOf(const page::LinkedRun& run)
{
    return scenario::run(*scenario::fromJson(scenario::toJson(page::asScenario(run))))->report.hash;
}

} // namespace

class StrictPreVotesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void preVoteAloneKeepsALeaderUntilItFails()
    {
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            const std::string name = "seed " + std::to_string(seed);
            LabOptions options = withCutLink(seed, 3 + seed % 3, seed % 2 == 0);
            Lab lab(options, judges());
            lab.runUntil(6s);
            QVERIFY2(electionsSince(*lab.trace(), 1s) == 0, name.c_str());
            QVERIFY2(stateOf(*lab.trace()).node(NodeId("S1"))->role == Role::Leader, name.c_str());
            QVERIFY(lab.give(command::KillLeader{}));
            lab.runUntil(9s);
            QVERIFY2(stateOf(*lab.trace()).leader() != nullptr, name.c_str());

            options.corrections[OldBehavior::LenientPreVotes] = Corrections::never;
            Lab lenient(options);
            lenient.runUntil(2s);
            QVERIFY2(electionsSince(*lenient.trace(), 1s) > 0, name.c_str());
        }
    }

    // With two nodes, the leader's answer decides. A real vote is left to leader stickiness.
    void aLeaderDeniesAPreVoteButNotAVote()
    {
        for (const bool hasPreVote : {true, false}) {
            LabOptions options = withCutLink(1, 2, false);
            options.schedule.back() = at(900, command::SetRule{Rule::PreVote, hasPreVote, NodeId("S2")});
            options.schedule.push_back(at(1'000, command::TimeOutNode{NodeId("S2")}));
            options.heartbeatInterval = 100ms;
            Lab lab(options);
            lab.runUntil(2s);
            QCOMPARE(stateOf(*lab.trace()).node(NodeId("S1"))->role == Role::Leader, hasPreVote);
        }
    }

    void anOldRecordingReplaysAndItsForkUsesTodaysRule()
    {
        const auto old = trace::loadFile(oldPath("cut-link.raftlog.gz").toStdString())->store;
        QVERIFY(electionsSince(*old, 1s) > 2);
        QCOMPARE(replayStore(*old).reason, "");
        const Rebuilt fork = rebuildLab(*old, old->firstAtOrAfter(1'500ms), judges());
        QVERIFY2(fork.lab, fork.report.reason.c_str());
        QVERIFY(becomesStable(*fork.lab));
        QCOMPARE(replayStore(*fork.lab->trace()).reason, "");
    }

    void anOldLinkShowsItsRunAndContinuesUnderTodaysRule()
    {
        const Result<page::LinkedRun> link = page::runOfLink(oldText("link.txt"));
        QVERIFY(link);
        QCOMPARE(hashOf(*link), oldHashOfLink);
        QCOMPARE(hashOf(*page::runOfLink(*page::linkTo(*link))), oldHashOfLink);
        Lab lab(link->options, judges());
        lab.runUntil(link->end);
        QVERIFY(becomesStable(lab));
        QCOMPARE(replayStore(*lab.trace()).reason, "");

        const std::unique_ptr<Lab> fork = forkLab(lab, lab.trace()->firstAtOrAfter(900ms));
        fork->runUntil(2s);
        QCOMPARE(electionsSince(*fork->trace(), 1s), 0);
    }

    void aNewLinkIsNotTakenForAnOldOne()
    {
        const auto link = page::runOfLink(*page::linkTo({withCutLink(1, 3, true), 2s}));
        QCOMPARE(link->options.corrections[OldBehavior::LenientPreVotes], 1U);
    }

    void anOldSubmissionKeepsItsGradeAlsoWhenItIsResumed()
    {
        Result<course::Submission> old = course::submissionFromJson(oldText("submission.json"));
        QVERIFY(old);
        const auto verdictOn = [&old](const course::Submission& submission) {
            return toString(
                course::grade(old->exercise, *course::submissionFromJson(toJson(submission))).verdict);
        };
        QCOMPARE(verdictOn(*old), "solved");

        const auto assignment = course::assignFor(*old, old->exercise, old->student);
        const std::unique_ptr<Lab> lab = course::replay(*assignment, *old).lab;
        QVERIFY(becomesStable(*lab));
        QCOMPARE(verdictOn(course::submissionOf(*assignment, *lab->trace(), lab->trace()->size())), "solved");
        QVERIFY(becomesStable(*course::startLab(*assignment)));

        old->corrections[OldBehavior::LenientPreVotes] = 1; // The same attempt is handed in today.
        QCOMPARE(verdictOn(*old), "unsolved");
    }

    void thePageResumesAnOldAttempt()
    {
        const std::string attempt = oldText("submission.json");
        const scenario::Scenario exercise = course::submissionFromJson(attempt)->exercise;
        page::Player player;
        const auto ask = [&player](const QJsonObject& request) {
            const std::string reply = player.answer(QJsonDocument(request).toJson().toStdString());
            return QJsonDocument::fromJson(QByteArray::fromStdString(reply)).object();
        };
        ask({{"ask", "lesson"}, {"file", scenario::toJson(exercise).c_str()}, {"attempt", attempt.c_str()}});
        const QJsonObject reply = ask({{"ask", "handIn"}, {"student", "ada"}});
        const auto again = course::submissionFromJson(reply[u"file"].toString().toStdString());
        QVERIFY(again);
        QCOMPARE(toString(course::grade(exercise, *again).verdict), "solved");
    }
};

RAFTARIUM_TEST(StrictPreVotesTest, QCoreApplication)

} // namespace strictprevotes_test

#include "strictprevotes_test.moc"
