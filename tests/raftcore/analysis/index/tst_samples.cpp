// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/labels.h"
#include "tests/support/testclass.h"
#include "tests/ui/timeline/samplerun.h"

#include <QTest>

namespace tst_samples {

using namespace raft::index;
using namespace raft::trace;
using raft::Duration;
using raft::NodeId;
using raft::Term;
using raft::Time;
using namespace std::chrono_literals;

namespace {

Samples read(const std::shared_ptr<TraceStore>& store)
{
    return ui::indexOf(*store).samples();
}

LeaderSpans committers(const std::shared_ptr<TraceStore>& store)
{
    return ui::indexOf(*store).timeline().committers();
}

} // namespace

class SamplesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTrackKeepsItsSizeItsBeginningAndItsEnd()
    {
        Track track;
        for (int i = 0; i <= 100'000; ++i) {
            track.add(Time(i * 10), i);
            QVERIFY(track.samples().size() <= Track::most);
            QCOMPARE(track.samples().back(), (Sample{Time(i * 10), static_cast<double>(i)}));
        }
        QCOMPARE(track.samples().front(), (Sample{Time(0), 0}));
        QVERIFY(track.samples().size() > Track::most / 4);
        QVERIFY(std::is_sorted(track.samples().begin(), track.samples().end(),
                               [](const Sample& a, const Sample& b) { return a.at < b.at; }));
        for (std::size_t i = 1; i + 1 < track.samples().size(); ++i) // spread evenly over the run
            QVERIFY(track.samples()[i].at - track.samples()[i - 1].at <= Duration(100'000 * 10 / 400));
    }

    void aTrackKnowsItsValueAtAnInstant()
    {
        Track track;
        track.add(Time(10), 1);
        track.add(Time(20), 2);
        QVERIFY(!track.valueAt(Time(9)));
        QCOMPARE(track.valueAt(Time(10)), std::optional(1.0));
        QCOMPARE(track.valueAt(Time(19)), std::optional(1.0));
        QCOMPARE(track.valueAt(Time(900)), std::optional(2.0));
    }

    void countsKeepTheirSizeAndLoseNothing()
    {
        Counts counts;
        for (int i = 0; i < 100'000; ++i)
            counts.add(Time(i * 1'000), i % 3 == 0 ? Traffic::Votes : Traffic::Appends);
        QVERIFY(counts.buckets().size() <= Counts::most);
        std::uint64_t votes = 0;
        std::uint64_t appends = 0;
        for (const Counts::Bucket& bucket : counts.buckets()) {
            votes += bucket[static_cast<std::size_t>(Traffic::Votes)];
            appends += bucket[static_cast<std::size_t>(Traffic::Appends)];
        }
        QCOMPARE(votes, std::uint64_t{33'334});
        QCOMPARE(votes + appends, std::uint64_t{100'000});
        QCOMPARE(counts.total(), std::uint64_t{100'000});
    }

    void termsAndCommitsAreFollowedByNode()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.append();
        run.append();
        const Samples samples = read(run.store());
        for (const NodeTracks& node : samples.nodes) {
            QCOMPARE(node.term.samples().back().value, 1.0);
            QCOMPARE(node.commit.samples().back().value, 2.0);
            QCOMPARE(node.commit.samples().front().value, 0.0);
        }
        QCOMPARE(ui::indexOf(*run.store()).timeline().highestCommit(), raft::Index(2));
        QCOMPARE(ui::indexOf(*run.store()).timeline().highestTerm(), Term(1));
    }

    void messagesAreCountedByKind()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.heartbeat();
        const Samples samples = read(run.store());
        Counts::Bucket sums{};
        for (const Counts::Bucket& bucket : samples.traffic.buckets()) {
            for (std::size_t i = 0; i < trafficCount; ++i)
                sums[i] += bucket[i];
        }
        QCOMPARE(sums[static_cast<std::size_t>(Traffic::Votes)], std::uint64_t{2});
        QCOMPARE(sums[static_cast<std::size_t>(Traffic::VoteReplies)], std::uint64_t{2});
        QCOMPARE(sums[static_cast<std::size_t>(Traffic::Heartbeats)], std::uint64_t{2});
        QCOMPARE(sums[static_cast<std::size_t>(Traffic::Appends)], std::uint64_t{0});
    }

    void latencyIsFromTheRequestToItsSuccess()
    {
        ui::test::SampleRun run(3);
        run.trace->request("S1", "you", 1, {"a"});
        run.trace->wait(4ms);
        run.trace->respond("S1", "you", 1, 1);
        run.trace->request("S1", "you", 2, {"b"});
        run.trace->respond("S1", "you", 2, 0, Outcome::Refused); // not a commit
        run.trace->respond("S1", "you", 3, 1);                   // nobody asked
        const Samples samples = read(run.store());
        QCOMPARE(samples.requests.durations.count(), std::uint64_t{1});
        QCOMPARE(samples.requests.track.samples().size(), std::size_t{1});
        QCOMPARE(samples.requests.track.samples()[0].value, 4.01);
    }

    void levelsKeepTheHighestOfEachStretch()
    {
        Levels levels;
        for (int i = 0; i < 100'000; ++i)
            levels.set(Time(i * 1'000), i == 31'415 ? 9 : i % 2);
        QVERIFY(levels.highest().size() <= Levels::most);
        const Track track = levels.track();
        QCOMPARE(track.valueAt(Time(31'415'000)),
                 std::optional(9.0)); // it stood there for a thousandth of a second
        QCOMPARE(track.valueAt(Time(50'000'000)), std::optional(1.0));
        Levels resting;
        resting.set(Time(5), 3);
        resting.set(Time(10'000'000), 1); // it has held for ten seconds
        QCOMPARE(resting.track().valueAt(Time(9'000'000)), std::optional(3.0));
        QCOMPARE(resting.now(), 1.0);
    }

    void anElectionLastsFromTheFirstCandidateToTheLeader()
    {
        ui::test::SampleRun run(3);
        run.waitUntil(100);
        run.trace->campaign("S3"); // in vain, but in the same term
        run.waitUntil(400);
        run.elect(0);
        const double took = static_cast<double>(run.trace->now().count()) / 1e3 - 100;
        const Samples samples = read(run.store());
        QCOMPARE(samples.elections.durations.count(), std::uint64_t{1});
        QVERIFY(std::abs(samples.elections.track.samples()[0].value - took) < 1);
        run.waitUntil(900);
        run.elect(1); // while the old one could still commit: from its own beginning
        const Samples later = read(run.store());
        QCOMPARE(later.elections.durations.count(), std::uint64_t{2});
        QVERIFY(later.elections.track.samples()[1].value < 60);
    }

    void committedEntriesAreCountedOnceAndNotThoseThatWereFound()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        for (int i = 0; i < 5; ++i)
            run.append();
        QCOMPARE(read(run.store()).committed.total(), std::uint64_t{5});
    }

    void whoeverIsDownFallsBehind()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.append();
        run.kill(2, 1);
        for (int i = 0; i < 4; ++i)
            run.append();
        const Samples samples = read(run.store());
        QCOMPARE(samples.nodes[0].behind.now(), 0.0);
        QCOMPARE(samples.nodes[1].behind.now(), 0.0);
        QCOMPARE(samples.nodes[2].behind.now(), 4.0);
        run.trace->start("S3"); // it has forgotten its commit index, and holds the entries still
        QCOMPARE(read(run.store()).nodes[2].behind.now(), 4.0);
    }

    void aWriteTakesUntilItIsDurable()
    {
        ui::test::SampleRun run(3);
        const std::uint64_t before = read(run.store()).writes.durations.count();
        run.trace->write("S1");
        run.trace->wait(3ms);
        run.trace->write("S1");
        QCOMPARE(read(run.store()).nodes[0].pending.now(), 2.0);
        run.trace->wait(2ms);
        run.trace->durable("S1"); // both
        const Samples samples = read(run.store());
        QCOMPARE(samples.nodes[0].pending.now(), 0.0);
        QCOMPARE(samples.writes.durations.count(), before + 2);
        QVERIFY(std::abs(samples.writes.track.samples().back().value - 2) < 0.1);
        run.trace->write("S2");
        run.trace->stop("S2"); // nobody waits for it any more
        QCOMPARE(read(run.store()).nodes[1].pending.now(), 0.0);
    }

    void packetsAreCountedByTheirEndAndInBytes()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.heartbeat();
        raft::AppendEntries beat;
        beat.term = Term(1);
        beat.leaderId = NodeId("S1");
        run.trace->lose(run.trace->send("S1", "S2", beat));
        const Samples samples = read(run.store());
        const auto fate = [&](Fate which) { return samples.fates.totals()[static_cast<std::size_t>(which)]; };
        QCOMPARE(fate(Fate::ByChance), std::uint64_t{1});
        QCOMPARE(fate(Fate::Delivered), samples.traffic.total() - 1);
        const std::uint64_t beats = samples.traffic.totals()[static_cast<std::size_t>(Traffic::Heartbeats)];
        const std::uint64_t bytes = samples.bytes.totals()[static_cast<std::size_t>(Traffic::Heartbeats)];
        QVERIFY2(bytes > 150 * beats && bytes < 400 * beats, qPrintable(QString::number(bytes / beats)));
    }

    // A removed server keeps the configuration that it knew, and may start with it again.
    void theLeadersOwnConfigurationDecidesWhetherItCanCommit()
    {
        ui::test::SampleRun run(5);
        run.elect(0);
        const auto three = raft::Configuration::ofVoters({NodeId("S1"), NodeId("S2"), NodeId("S3")});
        for (const char* node : {"S1", "S2", "S3"})
            run.trace->add(node, raft::ConfigurationTaken{raft::Index(1), three});
        run.trace->stop("S4");
        run.trace->stop("S5");
        run.trace->stop("S3");
        QVERIFY(committers(run.store()).back().leader); // two of three
        run.trace->start("S4");                         // believes in all five
        QVERIFY(committers(run.store()).back().leader);
    }

    void withoutALeaderNobodyCanCommit()
    {
        ui::test::SampleRun run(3);
        run.waitUntil(100);
        run.elect(0);
        run.waitUntil(1'000);
        run.kill(0, 1);
        run.waitUntil(1'500);
        run.elect(1);
        run.waitUntil(2'000);
        const LeaderSpans spans = committers(run.store());
        std::vector<std::optional<NodeId>> leaders;
        for (const LeaderSpan& reign : spans)
            leaders.push_back(reign.leader);
        QCOMPARE(
            leaders,
            (std::vector<std::optional<NodeId>>{std::nullopt, NodeId("S1"), std::nullopt, NodeId("S2")}));
        const raft::index::Downtime outage = downtimeOf(spans, 2s);
        QCOMPARE(outage.times, 2U);
        QVERIFY(outage.longest > 500ms && outage.longest < 520ms);
        QVERIFY(outage.total > 620ms && outage.total < 660ms);
    }

    void aLeaderThatIsCutOffFromTheMajorityCannotCommit()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.waitUntil(1'000);
        const auto cut = [](const char* from, const char* to) {
            return Fault(fault::Cut{{NodeId(from)}, {NodeId(to)}});
        };
        run.fault(1, cut("S1", "S2"));
        run.waitUntil(1'200);
        run.fault(2, cut("S3", "S1")); // one direction is enough: no reply comes back
        run.waitUntil(1'700);
        run.heal(1);
        const LeaderSpans spans = committers(run.store());
        QCOMPARE(spans.size(), std::size_t{4});
        QVERIFY(!spans[2].leader);
        QVERIFY(spans[2].from >= 1'200ms && spans[2].from < 1'201ms);
        QCOMPARE(spans[3].leader, std::optional(NodeId("S1")));
    }

    void nobodyCommitsWithoutAMajorityOfWorkingDisks()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.kill(2, 1);
        QVERIFY(committers(run.store()).back().leader);
        for (const Fault& fault :
             {Fault(fault::StallDisk{NodeId("S2")}), Fault(fault::FullDisk{NodeId("S1")}),
              Fault(fault::BrokenDisk{NodeId("S2")})}) {
            run.fault(2, fault);
            QVERIFY(!committers(run.store()).back().leader);
            run.heal(2);
            QVERIFY(committers(run.store()).back().leader);
        }
    }

    void aPausedLeaderCannotCommit()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.trace->pause("S1");
        QVERIFY(!committers(run.store()).back().leader);
        run.trace->resume("S1");
        QVERIFY(committers(run.store()).back().leader);
    }

    void aLeaderWhosePacketsAreAllLostStillClaimsToLead()
    {
        ui::test::SampleRun run(3);
        run.elect(0);
        run.waitUntil(1'000);
        run.fault(1, fault::Loss{{NodeId("S1")}, {}, 1'000'000});
        run.waitUntil(1'500);
        run.heal(1);
        const Statistics all = ui::indexOf(*run.store()).statistics();
        QCOMPARE(all.leaderlessSpells, 1U);
        QCOMPARE(all.unavailable.value_or(Downtime()).total - all.leaderless, Duration(500ms));
    }
};

RAFTARIUM_TEST(SamplesTest, QCoreApplication)

} // namespace tst_samples

#include "tst_samples.moc"
