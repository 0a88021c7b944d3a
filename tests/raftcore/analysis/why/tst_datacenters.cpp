// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/support/datacenteroptions.h"
#include "raftcore/analysis/narration/datacenterwords.h"
#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/replay.h"
#include "raftcore/cluster/live/livecluster.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/testclass.h"

namespace tst_datacenters {

using namespace raft;
using namespace raft::trace;
using namespace std::chrono_literals;
namespace command = cluster::command;

namespace {

constexpr NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5");

std::unique_ptr<cluster::Lab> threeSites(const QString& more = {})
{
    std::unique_ptr<cluster::Lab> lab;
    whyruns::record("--delay 1ms --data-center east=s1+S2 --data-center West=S3,S4 --data-center north=S5 "
                    "--data-center-delay 15ms,between=west+EAST --data-center-delay 25ms "
                        + more,
                    1s, lab);
    if (!lab)
        qFatal("%s", qPrintable(more));
    return lab;
}

ClusterState endOf(const std::shared_ptr<const TraceStore>& run)
{
    return History(run).stateAfter(run->size());
}

} // namespace

class DataCentersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachPairHasItsDelayWhichIsNoFault()
    {
        const auto lab = threeSites();
        const auto fromS1 = [&] {
            std::vector<Duration> delays;
            std::ranges::transform(std::array{s2, s3, s5}, std::back_inserter(delays), [&](const NodeId& to) {
                return lab->core().network().conditions(s1, to).delay;
            });
            return delays;
        };
        QVERIFY(endOf(lab->trace()).faults.empty());
        QVERIFY(lab->give(command::Inflict{fault::Delay{{}, {}, 20ms}}));
        QCOMPARE(fromS1(), (std::vector<Duration>{20ms, 20ms, 25ms}));
        QVERIFY(lab->give(command::HealAll{}));
        QCOMPARE(fromS1(), (std::vector<Duration>{1ms, 15ms, 25ms}));
        DataCenters moved = lab->core().dataCenters();
        moved.move(s5, NodeId("east"));
        QVERIFY(lab->give(command::SetDataCenters{moved}));
        QCOMPARE(fromS1(), (std::vector<Duration>{1ms, 15ms, 1ms}));
        QVERIFY(!lab->give(command::KillNode{NodeId("north")}));
        QVERIFY(!lab->give(command::AddNode{NodeId("east")}));
    }

    void aNameStandsForItsNodes_data()
    {
        QTest::addColumn<QString>("faults");
        QTest::addColumn<int>("cutLinks");
        QTest::newRow("--kill EAST@900ms") << "east is down" << 0;
        QTest::newRow("--kill S1@800ms --kill east@850ms --restart east@900ms") << "" << 0;
        QTest::newRow("--pause-node west,for=1s@900ms") << "West is paused" << 0;
        QTest::newRow("--isolate west@900ms") << "West cut off from the rest" << 12;
        QTest::newRow("--partition east|others@900ms") << "east cut off from the rest" << 12;
        QTest::newRow("--cut east->west@900ms") << "east → West cut" << 4;
        QTest::newRow("--loss 5%,from=east,to=east@900ms") << "5% packet loss between S1 and S2" << 0;
        QTest::newRow("--disk-slow all=8s@900ms")
            << "the disk of S1 takes 8 s per write, and the same goes for S2, S3, S4, S5" << 0;
    }

    void aNameStandsForItsNodes()
    {
        const ClusterState state = endOf(threeSites(QTest::currentDataTag())->trace());
        QStringList groups;
        for (const ui::FaultGroup& group : ui::groupedByAction(state.faults))
            groups << ui::wordsOfFaults(group, state.dataCenters);
        QTEST(groups.join(" | "), "faults");
        int cut = 0;
        for (const NodeState& from : state.nodes)
            cut += static_cast<int>(std::ranges::count_if(
                state.nodes, [&](const NodeState& to) { return state.isCut(from.id, to.id); }));
        QTEST(cut, "cutLinks");
    }

    void aRepeatingFaultEndsWithItsDataCenter()
    {
        for (const QString fault : {"--kill %1", "--isolate %1", "--cut S1->%1", "--partition %1|others"}) {
            for (const QString name : {"NORTH", "west"}) {
                const auto lab = threeSites(fault.arg(name) + ",for=200ms,every=400ms@500ms");
                DataCenters fewer = lab->core().dataCenters();
                fewer.move(s5, NodeId("east"));
                QVERIFY(lab->give(command::SetDataCenters{fewer}));
                lab->runUntil(1400ms);
                QCOMPARE(endOf(lab->trace()).repeating.empty(), name == "NORTH");
                QCOMPARE(endOf(lab->trace()).faults.empty(), name == "NORTH");
            }
        }
    }

    void theyAreRecordedReplayedAndLinked()
    {
        const auto lab = threeSites("--append 20/s --transfer east@300ms --kill east@600ms");
        DataCenters changed = lab->core().dataCenters();
        changed.move(s4, NodeId("north"));
        changed.all.back().label = "São \"Paulo\"";
        changed.delays.back().delay = 12'345us;
        QVERIFY(lab->give(command::SetDataCenters{changed}));
        lab->runUntil(2s);

        const QTemporaryDir folder;
        const std::string path = folder.filePath("run.raftlog").toStdString();
        QVERIFY(saveFile(path, *lab->trace()));
        const auto loaded = loadFile(path);
        QCOMPARE(endOf(loaded->store).dataCenters, changed);
        QCOMPARE(cluster::replayStore(*loaded->store).verdict, cluster::ReplayReport::Verdict::Same);

        page::LinkedRun run{lab->options(), lab->now()};
        run.options.schedule = lab->schedule();
        const auto linked = page::runOfLink(*page::linkTo(run));
        QVERIFY(linked);
        cluster::Lab again(linked->options);
        again.runUntil(2s);
        QCOMPARE(again.trace()->size(), lab->trace()->size());
        QCOMPARE(again.core().dataCenters(), changed);
    }

    void aDirectoryKeepsThem()
    {
        const QTemporaryDir folder;
        cluster::LiveOptions options;
        options.directory = folder.filePath("cluster");
        DataCenters expected = options.dataCenters = threeSites()->core().dataCenters();
        for (int start = 0; start < 3; ++start) {
            const auto live = cluster::LiveCluster::create(options);
            QVERIFY(live);
            QCOMPARE((*live)->trace()->header().dataCenters, expected);
            options.dataCenters = {};
            if (start == 1) {
                expected.move(s1, NodeId("north"));
                (*live)->submit(command::SetDataCenters{expected});
                (*live)->waitForCommands();
            }
        }
    }

    void wrongOnesAreRefusedWithTheCause()
    {
        for (const auto& [options, cause] : {std::pair("east", "east=S1+S2"),
                                             {"east=S9", "no node S9"},
                                             {"leader=S1", "cannot be the name"},
                                             {"S7=S1", "cannot be the name"},
                                             {"a=S1 --data-center b=s1", "S1 is listed twice"},
                                             {"a=S1 --data-center A=S2", "have the name"},
                                             {"a=S1 --data-center-delay 5ms,between=a+b", "no data center b"},
                                             {"a=S1 --data-center-delay 5ms,between=a+a", "two different"},
                                             {"a=S1 --data-center-delay 2h", "one hour"}}) {
            app::CommandLine parser(cli::labUsage());
            QVERIFY(parser.parse(QString("lab --data-center %1").arg(options).split(' ')));
            const auto read = app::readDataCenters(parser, 5);
            QVERIFY2(!read && read.error().message.find(cause) != std::string::npos, options);
        }
        for (const auto& [members, cause] : {std::pair(R"("dataCenters":{"a":["S1"]})", "should be a list"),
                                             {R"("dataCenters":[{"name":"a","node":["S1"]}])", "node"},
                                             {R"("dataCenterDelays":[{"delay":"soon"}])", "35ms"}}) {
            const auto read =
                cluster::commandFromTrace(std::string(R"({"do":"data-centers",)") + members + "}");
            QVERIFY2(!read && read.error().message.find(cause) != std::string::npos, members);
        }
    }

    // Each frame's verdict is tried by killing its data center in a fork.
    void aFrameSaysWhatItsLossDoes()
    {
        using Tone = ui::scene::DataCenterLabel::Tone;
        std::map<Tone, int> tried;
        for (std::uint64_t seed = 1; seed <= (testclass::triesEverySeed() ? 2'000U : 150U); ++seed) {
            test::Prng random(seed);
            const std::uint64_t nodes = 3 + random.below(5);
            const auto anyNode = [&] { return QString("S%1").arg(1 + random.below(nodes)); };
            std::map<std::uint64_t, QStringList> sites;
            for (std::uint64_t node = 1, count = 2 + random.below(3); node <= nodes; ++node)
                sites[random.below(count)] << QString("S%1").arg(node);
            QString options =
                QString("--nodes %1 --seed %2 --delay 1ms --append 5/s --data-center-delay 15ms --rules %3")
                    .arg(nodes)
                    .arg(seed)
                    .arg(random.chance(50) ? "figure-2" : "production");
            for (const auto& [site, members] : sites)
                options += QString(" --data-center dc%1=%2").arg(site).arg(members.join('+'));
            const std::array faults{"--kill %1",       "--isolate %1",     "--pause-node %1",
                                    "--disk-stall %1", "--cut %1->leader", "--members S1,S2,%1",
                                    "--note %1"};
            for (int i = 0; i < 2; ++i) {
                const QString fault = faults.at(random.below(faults.size()));
                options += ' ' + fault.arg(anyNode()) + "@500ms";
            }
            std::unique_ptr<cluster::Lab> lab;
            whyruns::record(options.replace(QRegularExpression("S1,S2,S[12]"), "S1,S2"), 1500ms, lab, true);
            for (const auto& label : ui::scene::labelsOfFrames(endOf(lab->trace()))) {
                if (label.tone != Tone::Safe && label.tone != Tone::Fatal)
                    continue;
                const auto fork = cluster::forkLab(*lab, lab->trace()->size());
                (void)fork->give(command::KillNode{label.name});
                fork->runUntil(2s);
                const Index before = endOf(fork->trace()).highestCommit;
                fork->runUntil(7s);
                QVERIFY2((endOf(fork->trace()).highestCommit > before) == (label.tone == Tone::Safe),
                         qPrintable(options + ": " + QString(ui::scene::aboutFrame(label))));
                ++tried[label.tone];
            }
        }
        qInfo() << tried[Tone::Safe] << "survived, and" << tried[Tone::Fatal] << "stopped";
        QVERIFY(tried[Tone::Safe] > 50 && tried[Tone::Fatal] > 50);
    }
};

RAFTARIUM_TEST(DataCentersTest, QCoreApplication)

} // namespace tst_datacenters

#include "tst_datacenters.moc"
