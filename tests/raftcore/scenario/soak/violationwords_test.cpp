// SPDX-License-Identifier: MIT
// The sentence about a violation names the broken requirement, which the name of its property often does not mention.
#include <QTest>

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/scenario/soak/asscenario.h"
#include "raftcore/scenario/soak/shrink.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/testclass.h"

namespace violationwords_test {

using namespace raft;
using namespace std::chrono_literals;

namespace {

// These are the defaults of `raftarium-cli search`.
cluster::LabOptions without(Rule rule)
{
    cluster::LabOptions options;
    options.delay = 5ms;
    options.jitter = 4ms;
    options.diskLatency = 2ms;
    options.snapshotEntries = 200;
    options.rules.set(rule, false);
    return options;
}

QStringList requirementsIn(const trace::TraceStore& run)
{
    QStringList told;
    run.forEach(1, run.size(), [&told](const trace::Event& event) {
        if (std::holds_alternative<trace::Violated>(event.body))
            told << QString(ui::Narrator().tell(event).sentence).remove("violated a property: ");
        return true;
    });
    return told;
}

QStringList requirementsAfter(const cluster::LabOptions& options, Time end)
{
    cluster::Lab lab(options, test::judges());
    lab.runUntil(end);
    QStringList told = requirementsIn(*lab.trace());
    told.removeDuplicates();
    return told;
}

} // namespace

class ViolationWordsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSearchTellsWhatWasBroken_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<QString>("words");
        const char* majority = "a leader needs durable votes from a majority in its own term";
        const char* onDisk = "a follower acknowledges only what is on its disk";
        const char* fresh = "a read sees every entry committed before it";
        QTest::newRow("oneVoteATerm") << 4 << "one vote per term";
        QTest::newRow("persistVotes") << 1 << "a node writes its vote to disk";
        QTest::newRow("durableVote") << 1
                                     << "a candidate's term and vote are on disk before it requests votes";
        QTest::newRow("electionRestriction") << 1 << "votes go only to up-to-date logs";
        QTest::newRow("countVotersOnce") << 9 << majority;
        QTest::newRow("strictMajority") << 1 << majority;
        QTest::newRow("ignoreStaleReplies") << 8 << majority;
        QTest::newRow("logMatchingCheck") << 1 << onDisk;
        QTest::newRow("durableEntries") << 1 << onDisk;
        QTest::newRow("truncateOnConflictOnly") << 1 << "a node never deletes a committed entry";
        QTest::newRow("commitWithinMatch") << 28 << "State Machine Safety (one committed entry per index)";
        QTest::newRow("answerWhatWasAsked") << 19 << "a follower stores every entry up to its matchIndex";
        QTest::newRow("ownDiskCounts") << 3 << "committed entries are durable on a majority";
        QTest::newRow("commitOwnTermOnly") << 1 << "a leader counts replicas only for current-term entries";
        QTest::newRow("jointConsensus") << 24 << "the majorities of consecutive configurations overlap";
        QTest::newRow("confirmReads") << 12 << fresh;
        QTest::newRow("ownTermBeforeReads") << 1 << fresh;
        QTest::newRow("leaseWithinTimeout") << 12 << fresh;
        QTest::newRow("sessions") << 1 << "a request takes effect at most once";
        QTest::newRow("snapshotNeedsDisk")
            << 2 << "a node discards entries only after their snapshot is on disk";
    }
    void aSearchTellsWhatWasBroken()
    {
        QFETCH(int, seed);
        QFETCH(QString, words);
        const soak::Goal goal = *soak::parseGoal("a violation");
        const Rule rule = ruleFromString(QTest::currentDataTag()).value_or(Rule::Shortcuts);
        const soak::Case of = soak::caseOf(static_cast<std::uint64_t>(seed), without(rule), 10s);
        const soak::Outcome outcome = soak::run(of, &goal);
        QVERIFY(outcome.found);
        constexpr std::uint64_t tries = 20; // They are enough to reach one node where no fault is needed.
        const soak::Shrunk shrunk = soak::shrink(of, outcome.found.value_or(soak::Found()), &goal, tries);
        const auto played =
            scenario::run(soak::asScenario(shrunk.smallest, shrunk.outcome.value_or(outcome), &goal));
        QCOMPARE(requirementsIn(*played->lab->trace()).value(0), words);
    }

    // No node votes twice here, and the leader gets every vote.
    void anEarlyVoteIsNeitherASecondVoteNorAMissingOne()
    {
        cluster::LabOptions options = without(Rule::DurableVote);
        const QStringList told = requirementsAfter(options, 100ms);
        QVERIFY(told.contains("a vote is on disk before the reply is sent"));
        QVERIFY(!told.contains("one vote per term"));
        options.nodes = 1;
        QCOMPARE(requirementsAfter(options, 100ms),
                 QStringList{"a candidate counts its own vote only if that vote is on its disk"});
    }

    // S2 votes for S1, restarts twice, and is asked by S3 in the same term.
    void aForgottenVoteElectsTwoLeaders_data()
    {
        QTest::addColumn<QString>("rule");
        QTest::addColumn<int>("offFrom"); // in milliseconds
        QTest::addColumn<int>("leaders");
        QTest::newRow("never written") << "persistVotes" << 1 << 2;
        QTest::newRow("written before the rule is turned off") << "persistVotes" << 150 << 2;
        QTest::newRow("an early reply alone forgets nothing") << "durableVote" << 1 << 1;
    }
    void aForgottenVoteElectsTwoLeaders()
    {
        QFETCH(QString, rule);
        QFETCH(int, offFrom);
        QFETCH(int, leaders);
        namespace command = cluster::command;
        const NodeId s1("S1"), s2("S2"), s3("S3");
        cluster::LabOptions options;
        options.nodes = 3;
        options.rules = RuleBook::paper();
        options.electionsByHand = true;
        options.schedule = {
            test::at(offFrom, command::SetRule{ruleFromString(rule.toStdString()).value_or(Rule()), false}),
            test::at(2, command::CutLink{s1, s3}),
            test::at(2, command::CutLink{s3, s1}),
            test::at(10, command::TimeOutNode{s1}),
            test::at(200, command::CutLink{s1, s2}),
            test::at(210, command::KillNode{s2}),
            test::at(220, command::StartNode{s2}),
            test::at(250, command::KillNode{s2}),
            test::at(260, command::StartNode{s2}),
            test::at(300, command::TimeOutNode{s3})};
        options.rules.set(Rule::NoOpAtTermStart, false); // S2 would deny its vote to the shorter log of S3.
        cluster::Lab lab(options, test::judges());
        lab.runUntil(400ms);
        int wins = 0;
        lab.trace()->forEach(1, lab.trace()->size(), [&wins](const trace::Event& event) {
            const auto* role = std::get_if<RoleChanged>(&event.body);
            wins += role != nullptr && role->to == Role::Leader && role->term == Term(1) ? 1 : 0;
            return true;
        });
        QCOMPARE(wins, leaders);
        QCOMPARE(requirementsIn(*lab.trace()).contains("one vote per term"), leaders == 2);
    }

    // Random runs hardly ever break these two rules.
    void anEarlyChangeSaysWhatItDidNotWaitFor()
    {
        const auto keep = [](std::size_t voters) {
            cluster::command::ChangeMembers change;
            change.voters = cluster::numberedNodes(voters);
            change.joint = false;
            return test::at(500, change);
        };
        cluster::LabOptions options = without(Rule::OneChangeAtATime);
        options.schedule = {keep(4), keep(3)};
        QCOMPARE(requirementsAfter(options, 501ms),
                 QStringList{"a membership change waits until the previous one is committed"});
        options = without(Rule::OwnTermBeforeChange);
        options.rules.set(Rule::NoOpAtTermStart, false);
        options.schedule = {keep(4)};
        QCOMPARE(requirementsAfter(options, 501ms),
                 QStringList{"a leader commits an entry of its term before it changes the membership"});
    }
};

RAFTARIUM_TEST(ViolationWordsTest, QCoreApplication)

} // namespace violationwords_test

#include "violationwords_test.moc"
