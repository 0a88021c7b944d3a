// SPDX-License-Identifier: MIT
// The record of outages, the sentences about it, and what Why makes of it.
#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/why/aftermath.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/scenario/monitorobserver.h"
#include "tests/raftcore/analysis/why/countedoutages.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/testclass.h"

namespace tst_outages {

using namespace raft;
using namespace std::chrono_literals;
using raft::index::Outage;

namespace {

struct Recorded {
    Recorded(const QString& options, Time until) : now(until)
    {
        std::unique_ptr<cluster::Lab> lab;
        whyruns::record(QStringLiteral("--seed 1 --delay 12ms --jitter 3ms --disk-latency 5ms ") + options,
                        until, lab, true, scenario::monitors());
        if (!lab)
            qFatal("%s", qPrintable(options));
        store = lab->trace();
        run = ui::indexOf(*store);
        state = trace::History(store).stateAt(until);
    }

    Time now;
    std::shared_ptr<const trace::TraceStore> store;
    raft::index::RunIndex run;
    trace::ClusterState state;
};

// Returns the first difference between the index and the independent count.
QString differenceIn(const trace::TraceStore& store, const raft::index::RunIndex& run)
{
    const std::vector<counted::Gap> gaps = counted::outagesOf(store);
    const std::vector<counted::Answered> replies = counted::repliesOf(store);
    const raft::index::Outages& outages = run.timeline().outages();
    for (std::size_t i = 0; i < std::max(gaps.size(), outages.size()); ++i) {
        const counted::Gap gap = i < gaps.size() ? gaps[i] : counted::Gap();
        const Outage outage = i < outages.size() ? outages[i] : Outage();
        const Time until = outage.until.value_or(run.lastTime());
        // A write that a fault caught on its way waits from that fault on.
        const bool beginsAlike = outage.from == gap.from
            || (outage.from == outage.trigger.at && outage.from > gap.from
                && outage.from - gap.from <= store.header().electionTimeoutMax);
        const std::uint64_t previousEnd = i > 0 && i <= outages.size() ? outages[i - 1].ended : 0;
        const auto failed = std::ranges::count_if(replies, [&](const counted::Answered& each) {
            return !each.isAccepted && each.at >= outage.from && each.request >= previousEnd
                && (!outage.until || each.request <= outage.ended);
        });
        const std::uint64_t recorded =
            outage.requests.rejected + outage.requests.timedOut + outage.requests.unknown;
        if (!beginsAlike || until != gap.until || outage.trigger.at > outage.from
            || std::cmp_not_equal(failed, recorded))
            return Text("%1 to %2 with %3 failures, but counted: %4 to %5 with %6")
                .arg(outage.from.count(), until.count(), recorded, gap.from.count(), gap.until.count(),
                     failed);
    }
    const raft::index::Statistics all = run.statistics();
    return all.requests + all.extraReplies
            == all.ok + all.refused + all.unknown + all.unanswered + all.superseded
        ? QString()
        : QStringLiteral("the requests do not add up");
}

} // namespace

class OutageRecordTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anIndependentCountFindsTheSameOutages()
    {
        QStringList wrong;
        int stalls = 0, elections = 0, harmless = 0;
        for (std::uint64_t seed = 1; seed <= (testclass::triesEverySeed() ? 1'000U : 80U); ++seed) {
            test::Prng random(seed);
            const std::array later{" --heal-at 2s", " --disk-slow all=350ms,for=600ms@2s",
                                   " --kill leader,for=200ms,every=500ms@2s", ""};
            const QString options =
                whyruns::generatedOptions(random) + " --append 15/s@1ms" + later.at(seed % later.size());
            const Recorded each(options, 4500ms);
            if (const QString difference = differenceIn(*each.store, each.run); !difference.isEmpty())
                wrong << options + ": " + difference;
            harmless += each.run.timeline().outages().empty() ? 1 : 0;
            for (const Outage& outage : each.run.timeline().outages())
                ++(outage.lacksLeader ? elections : stalls);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
        QVERIFY(stalls >= 5 && elections >= 5 && harmless >= 5);
    }

    // Without the rule, the new leader first commits again what its predecessor has committed.
    void aRepeatedCommitEndsNoOutage()
    {
        const Recorded each(
            "--seed 615049 --rules figure-2 --tune heartbeat=130ms@200ms --loss 25%@200ms "
            "--rule commitOwnTermOnly=off@100ms --slow-node S5=100ms@1008ms --time-out S3@1121ms "
            "--append 15/s@1ms",
            2s);
        QCOMPARE(differenceIn(*each.store, each.run), "");
    }

    void aRepairDoesNotRestartALongWait()
    {
        const QString options =
            "--rules basic --link-delay 600ms,to=leader@500ms --write a@600ms,node=leader "
            "--write b@1500ms,node=leader --duplicate 1%,for=1650ms@100ms";
        const Recorded each(options, 2500ms);
        QCOMPARE(each.run.timeline().outages().size(), 2U);
        QCOMPARE(each.run.timeline().outages().back().from.count(), 1'500'000);
    }

    void eachFaultGetsItsSentence_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("sentence");
        const auto row = [](const char* options, const char* sentence) {
            QTest::newRow(options) << QString(options) << QString(sentence);
        };
        row("--kill leader@1s",
            "^No commits for \\d+ ms after the crash of S4: \\d+ ms until S. timed out, .*and then S. won.$");
        row("--append 30/s --disk-slow all=3500ms,for=3500ms@1s",
            "^No commits for 3.5\\d* s after the disk delay on S1–S5: the leader stayed.* \\d+ requests "
            "timed out");
        row("--kill all,for=2s@1s", ": 2 s until the restart of S1.*, \\d+ ms until S. timed out, ");
        row("--rules basic --isolate S1@1s --kill S2@2s --kill S3,for=1s@3s",
            "^No commits for 1 s after the crash of S3: no leader had enough working voters.$");
        row("--append 30/s --isolate leader@1s", "timed out.* Since then, \\d+ requests have failed.$");
        row("--transfer S1@1s", "^No commits for \\d+ ms after the leadership transfer: S1 won after");
        row("--rules basic --isolate S1,for=2s@1s",
            "^No commits for \\d+ ms after the end of the isolation of S1");
        row("--append 20/s,node=leader --kill S1@1s",
            "^No outage after the crash of S1: S4 still has 4 of 5 voters, and needs 3.$");
        row("--append 20/s,node=S1 --isolate S1@1s",
            "^No outage after the isolation of S1: .* requests have failed or are stuck.$");
        row("--append 20/s --disk-slow leader=400ms@1s", "waits only for the fastest 3 of 5 voters.$");
        row("--append 20/s,node=leader --link-delay 40ms@1s",
            "^No outage after the delay, but writes got slower: 8\\d ms instead of [23]\\d ms.$");
    }

    void eachFaultGetsItsSentence()
    {
        QFETCH(const QString, options);
        QFETCH(const QString, sentence);
        const Recorded each(options, 6s);
        const auto aftermath = ui::why::aftermathAt(each.run, each.state, each.now);
        QVERIFY(aftermath);
        const QString told = ui::why::aftermathWords(*aftermath, each.run, each.state, each.now).sentence;
        QVERIFY2(told.contains(QRegularExpression(sentence)), qPrintable(told));
    }

    void splitVotesAreCountedAndNamed()
    {
        const Recorded each("--nodes 4 --rules basic --jitter 0ms --election 150ms-150ms --kill leader@1s",
                            3s);
        const raft::index::Leadership& leadership = each.run.timeline().leadership();
        const std::vector<ui::ElectionRun> elections = ui::electionsUpTo(leadership, each.state.n);
        QCOMPARE(elections.size(), 2U);
        QCOMPARE(elections.back().terms, each.run.timeline().outages().at(0).failedTerms);
        QCOMPARE(
            QString(ui::why::commitStatusOf(each.state, each.store->header(), &each.run.timeline()).reason),
            QStringLiteral("%1 split votes so far").arg(each.state.highestTerm.value() - 2));
        QVERIFY(QString(ui::ballotWords(leadership, Term(2), each.state.n, true))
                    .contains(QRegularExpression(R"(^Term 2, split vote: (S.) for \1 · (S.) for \2 · )")));
    }

    void aLeaderCannotCommitWithAFollowerThatGetsNoSnapshot()
    {
        const Recorded each("--nodes 3 --rules basic --elections-by-hand on@100ms --snapshot-entries 10 "
                            "--kept-entries 2 --append "
                            "40/s,node=leader --kill S1,for=1s@200ms "
                            "--rule-packet drop,types=install_snapshot@300ms --kill S2@1500ms",
                            2500ms);
        QVERIFY(each.state.leader() && !raft::index::canCommit(each.state, *each.state.leader()));
        QVERIFY(!each.run.timeline().outages().back().until);
    }

    void whyJudgesByCommits_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("atMs"); // 0 = the whole run
        QTest::addColumn<QString>("node");
        QTest::addColumn<QString>("says");
        QTest::addColumn<QString>("saysNot");
        const auto row = [](const QString& options, int atMs, const char* node, const char* says,
                            const char* saysNot) {
            QTest::newRow(says) << options << atMs << QString(node) << QString(says) << QString(saysNot);
        };
        const QString hub = "--jitter 0ms --disk-latency 0ms --rules basic --append 20/s --partition "
                            "S1,S2|S1,S3|S1,S4|S1,S5@2s";
        row(hub, 0, "", "followed the partition", "PreVote");
        row(hub + " --rule preVote=on@0s", 0, "", "“CheckQuorum” on", "can commit");
        row("--nodes 3 --disk-stall all,for=1500ms@1s --append 10/s", 0, "", "Nothing was committed for 1.5",
            "term 1");
        row("--nodes 3 --pause-node leader,for=700ms,every=1s@200ms", 0, "",
            "longer than the election timeout", "lasting past");
        row("--nodes 3 --link-delay 200ms@1s --write x@1.06s,node=S3", 1050, "",
            "S3 stops leading at 1.259 s", "can commit");
        row("--nodes 4 --seed 729 --kill leader@1s --link-delay 200ms@1.3s --partition "
            "S3,S2|others,for=1s@1.7s",
            2036, "", "without the delay", "crash");
        row("--seed 719 --isolate leader@1.1s --loss 20%,for=1s@1.5s --append 5/s", 2126, "",
            "no outage since 1.500 s", "Requests");
        row("--seed 701 --rules basic --partition S2,S5|others,for=700ms@1.1s --partition S4,S3|others@2.5s "
            "--append 5/s",
            3508, "S1", "without the partition at 1.100 s", "the partition,");
        row("--nodes 3 --append 5/s,node=S2 --cut S3->S2@1s --cut S2->S3@1s", 3000, "S2",
            "Heal the cut between", "Heal the cut from");
        row("--seed 715 --rules basic --disk-slow S5=400ms@1.6s --kill leader,for=400ms@2.2s --loss "
            "60%,for=700ms@2.3s --append 5/s",
            2800, "", "packet loss", "disk delay");
        row("--rules basic --isolate S1@1s", 3900, "", "so it deposes S4", "compare");
        row("--rules basic --isolate S1@1s", 3900, "S1", "at the price of", "What to do");
        row("--nodes 3 --rules basic --rule-packet drop,types=heartbeat,to=S1@1s --append 40/s", 3000, "S1",
            "S1 gets the entries of S3", "not hearing");
    }

    void whyJudgesByCommits()
    {
        QFETCH(const QString, options);
        QFETCH(const int, atMs);
        QFETCH(const QString, node);
        QFETCH(const QString, says);
        QFETCH(const QString, saysNot);
        const Recorded each(options, 4s);
        const Time at = atMs == 0 ? each.now : atMs * 1ms;
        trace::History history(each.store);
        ui::why::Evidence evidence(history.stateAt(at), at, *each.store, each.run);
        evidence.prover = ui::why::proverFor(*each.store);
        evidence.isOfWholeRun = atMs == 0;
        const QString answer =
            ui::why::explain(evidence,
                             node.isEmpty() ? ui::Subject() : ui::NodeRef{NodeId(node.toStdString())})
                .answer.toText();
        QVERIFY2(answer.contains(says) && !answer.contains(saysNot), qPrintable(answer));
    }

    void aPeriodWithinAStallLeadsWithIt()
    {
        const Recorded each("--append 30/s --disk-slow all=2s,for=2s@1s", 4s);
        const QString answer =
            ui::why::answerTo(ui::why::aboutSpan({1500ms, 2s}), {each.state, each.now, *each.store, each.run})
                .toText();
        QVERIFY2(answer.contains("Nothing was committed for") && answer.contains("the disk delay on S1–S5"),
                 qPrintable(answer));
    }
};

RAFTARIUM_TEST(OutageRecordTest, QCoreApplication)

} // namespace tst_outages

#include "tst_outages.moc"
