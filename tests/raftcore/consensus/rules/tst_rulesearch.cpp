// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "tests/raftcore/consensus/randomrun.h"
#include "tests/raftcore/consensus/rules/coarsewalk.h"
#include "tests/raftcore/consensus/rules/trouble.h"
#include "tests/support/testclass.h"

#include <algorithm>

namespace tst_rulesearch {

using namespace raft;
using namespace raft::test;

namespace {

// How many seeds are worth trying. A lease must be in use, its leader cut off, another one elected, and the old one
// asked, all before its quorum is missed: one seed in thousands. Two changes at a time must meet a partition.
std::uint64_t seedsFor(Rule rule)
{
    const std::uint64_t wanted = qEnvironmentVariable("RAFTARIUM_SEEDS").toULongLong();
    const std::uint64_t usual = rule == Rule::LeaseWithinTimeout ? 20'000 : rule == Rule::OneChangeAtATime ? 12'000 : 3'000;
    return wanted > 0 ? wanted : usual;
}

// What is more without a rule of progress or comfort. Some of these rules cure what another one lets through; so they are
// searched for without the others, as in the paper.
struct Nuisance {
    enum class Among : std::uint8_t { All, AllButPreVotes, ThoseOfThePaper };
    Rule rule;
    std::string_view measure;
    std::uint64_t Trouble::*amount;
    Among among = Among::All;

    RuleBook rules(bool on) const
    {
        RuleBook others = among == Among::ThoseOfThePaper ? RuleBook::paper() : RuleBook();
        others.set(Rule::PreVote, among == Among::All);
        return with(others, rule, on);
    }
};

constexpr std::string_view stalled = "ms without progress";
constexpr Nuisance nuisances[] = {
    {Rule::NoOpAtTermStart, "entries left uncommitted", &Trouble::left},
    {Rule::FastBacktracking, "rejections", &Trouble::rejections},
    {Rule::SaveCommitIndex, "committed entries of no use after a restart", &Trouble::unusable},
    {Rule::PreVote, "terms", &Trouble::terms},
    {Rule::CheckQuorum, stalled, &Trouble::stalled},
    {Rule::LeaderStickiness, "leaders", &Trouble::leaders, Nuisance::Among::AllButPreVotes},
    {Rule::StepDownOnHigherTerm, stalled, &Trouble::stalled, Nuisance::Among::ThoseOfThePaper},
    {Rule::RandomTimeouts, stalled, &Trouble::stalled},
    {Rule::TimerOnlyForGoodReason, stalled, &Trouble::stalled},
    {Rule::CatchUpFirst, stalled, &Trouble::stalled},
    {Rule::RemovedLeaderStepsDown, "ms under a leader that was removed", &Trouble::foreign},
    {Rule::CatchUpBeforeTransfer, "ms without a leader after a transfer", &Trouble::orphaned},
    {Rule::Pipelining, "entries sent", &Trouble::sent},
};

} // namespace

// Nobody tells the schedule what to do: with one rule broken, random ones find by themselves something false that was
// committed, answered or lost. RAFTARIUM_SEEDS=n tries so many of them.
class TestRuleSearch : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRandomScheduleFindsTheHarm_data()
    {
        QTest::addColumn<int>("number");
        for (std::size_t i = 0; i < allRules().size(); ++i) {
            const RuleInfo& info = allRules()[i];
            if (info.harm == Harm::Safety && info.rule != Rule::OwnTermBeforeChange)
                QTest::newRow(std::string(info.name).c_str()) << static_cast<int>(i);
        }
    }
    void aRandomScheduleFindsTheHarm()
    {
        QFETCH(int, number);
        const RuleInfo& info = allRules()[static_cast<std::size_t>(number)];
        const std::uint64_t most = seedsFor(info.rule);
        for (std::uint64_t seed = 1; seed <= most; ++seed) {
            RandomRun run(seed, info.rule);
            const std::string harm = run.harm(1500);
            if (harm.empty())
                continue;
            qInfo("without %s, seed %llu (%s), %s", std::string(info.name).c_str(), static_cast<unsigned long long>(seed),
                  run.weather().c_str(), harm.c_str());
            return;
        }
        QFAIL(("nothing in " + std::to_string(most) + " seeds").c_str());
    }

    void randomTroubleIsWorseWithoutTheRule_data()
    {
        QTest::addColumn<int>("number");
        for (const RuleInfo& info : allRules()) {
            const auto* const found = std::find_if(std::begin(nuisances), std::end(nuisances), [&](const Nuisance& each) { return each.rule == info.rule; });
            if (info.harm != Harm::Safety && info.rule != Rule::Shortcuts) // It takes slow disks, which this trouble lacks.
                QTest::newRow(std::string(info.name).c_str()) << static_cast<int>(found - std::begin(nuisances));
        }
    }
    // The same trouble with the rule and without it: in sixty runs, the sums are clearly apart.
    void randomTroubleIsWorseWithoutTheRule()
    {
        QFETCH(int, number);
        QVERIFY(number < static_cast<int>(std::size(nuisances)));
        const Nuisance& nuisance = nuisances[number];
        Trouble off, on;
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            off += troubleOf(seed, nuisance.rules(false));
            on += troubleOf(seed, nuisance.rules(true));
        }
        const std::uint64_t without = off.*nuisance.amount, with = on.*nuisance.amount;
        qInfo("%s: %llu without, %llu with", std::string(nuisance.measure).c_str(), static_cast<unsigned long long>(without), static_cast<unsigned long long>(with));
        QVERIFY(without >= 50 && 4 * without >= 5 * with);
    }

    // Two leaders in a row must each append a change that reaches a minority, and the first must lead again: packet by
    // packet that did not come about in 40,000 seeds.
    void aWalkInLargeStepsFindsTheHarmOfEarlyChanges()
    {
        const auto harmIn = [](std::uint64_t walks, bool on) {
            for (std::uint64_t seed = 1; seed <= walks; ++seed) {
                if (const std::string harm = coarseWalk(seed, with(RuleBook::paper(), Rule::OwnTermBeforeChange, on)); !harm.empty())
                    return "seed " + std::to_string(seed) + ", " + harm;
            }
            return std::string();
        };
        const std::string harm = harmIn(10'000, false);
        qInfo("without %s, %s", std::string(toString(Rule::OwnTermBeforeChange)).c_str(), harm.c_str());
        QVERIFY(!harm.empty());
        QCOMPARE(harmIn(50'000, true), std::string());
    }
};

RAFTARIUM_TEST(TestRuleSearch, QCoreApplication)

} // namespace tst_rulesearch

#include "tst_rulesearch.moc"
