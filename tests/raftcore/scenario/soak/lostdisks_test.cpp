// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/verdict.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/scenario/soak/run.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QtTest/QtTest>

namespace lostdisks_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

const NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5");

LabOptions labOf(std::size_t nodes, bool isFigure2 = false)
{
    LabOptions options;
    options.nodes = nodes;
    options.seed = 1;
    options.delay = 5ms;
    options.jitter = 4ms;
    options.diskLatency = 2ms;
    options.rules = isFigure2 ? RuleBook::paper() : RuleBook();
    return options;
}

QString codesOf(const std::vector<trace::Violated>& violations)
{
    QStringList codes;
    for (const trace::Violated& each : violations)
        codes << QString::fromStdString(each.why.code) + (each.assumption ? "(excused)" : "");
    return codes.join(' ');
}

// A cluster that S1 leads.
struct Scene {
    explicit Scene(std::size_t nodes, bool isFigure2 = false) : Scene(labOf(nodes, isFigure2)) { }
    explicit Scene(const LabOptions& options) : lab(options, judges())
    {
        wait(1ms);
        give(command::TimeOutNode{s1}, 200ms);
    }
    void wait(Duration time) { lab.runUntil(lab.now() + time); }
    void give(const Command& given, Duration then = {})
    {
        const Result<Ok> done = lab.give(given);
        QVERIFY2(done, done ? "" : done.error().message.c_str());
        wait(then);
    }
    void wipe(const NodeId& node) { give(command::Inflict{trace::fault::Wipe{node}}); }
    void isolate(const NodeId& node)
    {
        give(command::Inflict{trace::fault::Cut{{node}, {}}});
        give(command::Inflict{trace::fault::Cut{{}, {node}}});
    }
    // The result of a command that goes through the log, or "stopped".
    QString ask(const NodeId& node, const std::string& text)
    {
        QString result = "stopped";
        const std::string client = "c" + std::to_string(lab.steps());
        lab.setWatcher([&](const trace::Event& event) {
            const auto* reply = std::get_if<trace::Responded>(&event.body);
            if (reply != nullptr && reply->client == client && reply->outcome == trace::Outcome::Ok)
                result = QString::fromStdString(std::optional(reply->result).value_or(""));
        });
        give(command::AppendCommand{node, client, {text}, {}, {}}, 100ms);
        lab.setWatcher({});
        return result;
    }
    // Ends the run. Its recording must replay, and get the same verdict.
    QString verdict()
    {
        lab.core().conclude();
        std::vector<trace::Violated> found;
        check::TraceChecker checker(lab.trace()->header());
        lab.trace()->forEach(1, lab.trace()->size(), [&](const trace::Event& event) {
            checker.observe(event);
            if (const auto* violated = std::get_if<trace::Violated>(&event.body))
                found.push_back(*violated);
            return true;
        });
        checker.observe({lab.trace()->size() + 1, lab.now(), {}, trace::Ended{}});
        const QString checked = codesOf(checker.verdict().violations);
        return codesOf(found) + (checked == codesOf(found) ? "" : " but the recording says " + checked)
            + QString::fromStdString(replayStore(*lab.trace()).reason);
    }

    Lab lab;
};

std::string oldRecording(const std::string& name)
{
    return testclass::sourcePath("tests/raftcore/scenario/soak/recordings/").toStdString() + name
        + ".raftlog.gz";
}

} // namespace

class LostDisksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void halfOfTheDisksAreEnough()
    {
        using Lost = std::vector<NodeId>;
        for (const Lost& lost : {Lost{s1}, Lost{s2}, Lost{s1, s2}, Lost{s3, s4}}) {
            for (const bool isFigure2 : {false, true}) {
                Scene scene(2 * lost.size(), isFigure2);
                scene.ask(s1, "set x 1");
                for (const NodeId& node : lost)
                    scene.wipe(node);
                scene.give(command::StartAll{}, 2s);
                QCOMPARE(scene.ask(s1, "get x"), "1");
                QCOMPARE(scene.verdict(), "");
            }
        }
    }

    void aChangeThatNeedsTheWipedNodeCompletes()
    {
        for (const bool isJoint : {true, false}) {
            for (const bool isFigure2 : {false, true}) {
                Scene scene(3, isFigure2);
                scene.ask(s1, "set x 1");
                scene.wipe(s3);
                scene.give(command::ChangeMembers{{s2, s3}, {}, isJoint}, 1s);
                scene.give(command::StartAll{}, 3s);
                QCOMPARE(scene.ask(s2, "get x"), "1");
                QCOMPARE(scene.verdict(), "");
            }
        }
    }

    void aStaleNodeAndAWipedOneWaitForTheThird()
    {
        Scene scene(3);
        scene.isolate(s2);
        scene.ask(s1, "set x 1");
        scene.give(command::ChangeMembers{{s2, s3}, {}, true}, 500us);
        scene.wipe(s3);
        scene.give(command::HealAll{});
        scene.isolate(s1);
        scene.wait(2s);
        QCOMPARE(scene.ask(s2, "get x"), "stopped");
        scene.give(command::HealAll{}, 3s);
        QCOMPARE(scene.ask(s2, "get x"), "1");
        QCOMPARE(scene.verdict(), "");
    }

    void aGrownClusterSurvivesTwoWipesWhileItIsDown()
    {
        Scene scene(3);
        scene.give(command::AddNode{s4});
        scene.give(command::AddNode{s5}, 1ms);
        scene.give(command::KillNode{s3});
        scene.give(command::ChangeMembers{{s1, s2, s3, s4, s5}, {}, true}, 500ms);
        scene.ask(s1, "set x 1");
        for (const NodeId& node : {s1, s2, s4, s5})
            scene.give(command::KillNode{node});
        scene.wipe(s1);
        scene.wipe(s2);
        for (const NodeId& node : {s1, s2, s3})
            scene.give(command::StartNode{node}, 500ms);
        QCOMPARE(scene.ask(s3, "get x"), "stopped");
        scene.give(command::StartAll{}, 2s);
        QCOMPARE(scene.ask(s3, "get x"), "1");
        QCOMPARE(scene.verdict(), "");
    }

    // S2 cannot tell this from a two-node cluster that lost a disk.
    void aNodeThatMissedItsRemovalDoesNotTakeOver()
    {
        Scene scene(2);
        scene.isolate(s2);
        scene.give(command::ChangeMembers{{s1}, {}, false}, 50ms);
        QVERIFY(scene.ask(s1, "set x 1") != "stopped");
        scene.wipe(s1);
        scene.give(command::HealAll{}, 2s);
        QCOMPARE(scene.ask(s2, "get x"), "stopped");
        QCOMPARE(scene.verdict(), "");
    }

    void anOvertakenSingleChangeDoesNotWinWithHalf()
    {
        Scene scene(3);
        scene.isolate(s1);
        scene.give(command::ChangeMembers{{s1, s2}, {}, false}, 1s);
        QVERIFY(scene.ask(s2, "set x 1") != "stopped");
        scene.wipe(s2);
        scene.give(command::HealAll{});
        scene.isolate(s3);
        scene.wait(2s);
        QCOMPARE(scene.ask(s1, "get x"), "stopped");
        QCOMPARE(scene.verdict(), "");
    }

    // S2 repeats a forward that S1 appended before it lost its disk. "Not done" would be false.
    void aWipedLeaderDoesNotDenyWhatItAppended()
    {
        Scene scene(5);
        scene.give(command::ConfigureClient{"sure", s2, true}, 100ms);
        scene.give(command::Inflict{trace::fault::Cut{{}, {s2}}});
        scene.give(command::Inflict{trace::fault::HoldTimer{s2}});
        scene.give(command::AppendCommand{s2, "sure", {"set x 1"}, {}, {}}, 40ms);
        scene.wipe(s1);
        scene.give(command::CutLink{s1, s2, false});
        scene.give(command::StartNode{s1}, 4s);
        QCOMPARE(scene.ask(s3, "get x"), "1");
        QCOMPARE(scene.verdict(), "");
    }

    void aLostMajorityStopsUntilRecoveryIsForced()
    {
        for (const bool isFigure2 : {false, true}) {
            Scene scene(3, isFigure2);
            scene.ask(s1, "set x 1");
            QVERIFY(!scene.lab.give(command::ForceRecovery{})); // not needed
            scene.wipe(s2);
            scene.wipe(s3);
            QVERIFY(!scene.lab.give(command::ForceRecovery{})); // too few nodes run
            scene.give(command::StartAll{}, 16s);
            QCOMPARE(scene.ask(s1, "get x"), "stopped");
            scene.give(command::ForceRecovery{}, 1s);
            QCOMPARE(scene.ask(s3, "get x"), "1");
            QCOMPARE(scene.verdict(), "lost-disks");
        }
    }

    void aForcedRecoveryExcusesTheLoss()
    {
        for (const std::size_t nodes : {1U, 3U}) {
            Scene scene(nodes);
            scene.ask(s1, "set x 1");
            for (const NodeId& node : numberedNodes(nodes))
                scene.wipe(node);
            scene.give(command::StartAll{}, 1s);
            QCOMPARE(scene.ask(s1, "get x"), "stopped");
            scene.give(command::ForceRecovery{}, 1s);
            QCOMPARE(scene.ask(s1, "get x"), "error: no such key: x");
            for (const QString& code : scene.verdict().split(' '))
                QVERIFY2(code.endsWith("(excused)"), qPrintable(code));
        }
    }

    // The forced recovery uses term 1 again, so Raft would take S2's old entry for the new one at that index.
    void aNodeThatAForcedRecoveryLeftOutLosesItsLog()
    {
        for (const bool isDown : {false, true}) {
            Scene scene(3);
            QCOMPARE(scene.ask(s1, "set y old"), "ok");
            scene.give(isDown ? Command(command::KillNode{s2})
                              : command::Inflict{trace::fault::Cut{{}, {s2}}});
            for (const NodeId& node : {s1, s3}) {
                scene.wipe(node);
                scene.give(command::StartNode{node}, 500ms);
            }
            scene.give(command::ForceRecovery{s3}, 1s);
            QCOMPARE(scene.ask(s3, "set x new"), "ok");
            scene.give(command::HealAll{}, 2s);
            scene.give(command::Transfer{s2}, 200ms);
            QCOMPARE(scene.ask(s2, "get y"), "error: no such key: y");
            for (const QString& code : scene.verdict().split(' '))
                QVERIFY2(code.endsWith("(excused)"), qPrintable(code));
        }
    }

    void aStandstillWithoutEventsIsReportedAtTheEnd()
    {
        Scene scene(1);
        scene.wipe(s1);
        scene.give(command::StartAll{}, 20s);
        QCOMPARE(scene.verdict(), "lost-disks");
    }

    // Commit ddbc807 made these recordings.
    void olderRecordingsReplayAndTheirLossIsABug()
    {
        for (const char* name : {"lost-write", "standstill", "two-nodes"})
            QCOMPARE(QString::fromStdString(replayFile(oldRecording(name))->reason), "");
        QVERIFY(check::checkTrace(*trace::loadFile(oldRecording("lost-write"))->store).hasBug());
        QVERIFY(check::checkTrace(*trace::loadFile(oldRecording("two-nodes"))->store).holds());
    }

    // It was recorded when "durableVote" had the title "Persist votes", and its leader restarts with its vote.
    void aRunWithEarlyRepliesStillKeepsItsVotes()
    {
        QCOMPARE(QString::fromStdString(replayFile(oldRecording("early-votes"))->reason), "");
    }

    void aForkOfAnOlderStandstillRecovers()
    {
        const auto loaded = trace::loadFile(oldRecording("standstill"));
        const Rebuilt fork = rebuildLab(*loaded->store, loaded->store->size() - 1, judges());
        QVERIFY2(fork.lab, fork.report.reason.c_str());
        QVERIFY(!fork.lab->core().hasIntactDisk(s3));
        fork.lab->runUntil(5s);
        QVERIFY(fork.lab->core().hasIntactDisk(s3));
        QCOMPARE(stateOf(*fork.lab->trace()).violationCount, 0U);
        QCOMPARE(QString::fromStdString(replayStore(*fork.lab->trace()).reason), "");
    }

    // Release 0.2.0 refused the change at 2 s in this recording, because S1 had died while recovering.
    void aNodeThatDiedWhileRecoveringIsRemovedInAFork()
    {
        QCOMPARE(QString::fromStdString(replayFile(oldRecording("blocked-change"))->reason), "");
        const auto loaded = trace::loadFile(oldRecording("blocked-change"));
        const Rebuilt fork = rebuildLab(*loaded->store, loaded->store->size() - 1, judges());
        QVERIFY2(fork.lab, fork.report.reason.c_str());
        const Raft& remaining = fork.lab->core().node(s2)->replica->raft();
        QVERIFY(remaining.configuration().isVoter(s1));
        QVERIFY(fork.lab->give(command::ChangeMembers{{s2, s3}, {}, true}));
        fork.lab->runUntil(3s);
        QVERIFY(remaining.configuration() == Configuration::ofVoters({s2, s3}));
        QCOMPARE(QString::fromStdString(replayStore(*fork.lab->trace()).reason), "");
    }

    void packetsCrossAWipeOnlyOnRequest()
    {
        for (const bool latePackets : {false, true}) {
            LabOptions options = labOf(3);
            options.latePackets = latePackets;
            Scene scene(options);
            scene.give(command::Inflict{trace::fault::Delay{{s2}, {}, 500ms, {}, {}}}, 100ms);
            scene.wipe(s2);
            scene.give(command::HealAll{}); // it restarts S2 too
            std::size_t dropped = 0;
            scene.lab.setWatcher([&](const trace::Event& event) {
                const auto* lost = std::get_if<trace::PacketLost>(&event.body);
                dropped += lost != nullptr && lost->cause == LossCause::StaleDisk ? 1 : 0;
            });
            scene.wait(1s);
            scene.lab.setWatcher({});
            QCOMPARE(dropped == 0, latePackets);
            QVERIFY(scene.lab.core().hasIntactDisk(s2));
            QCOMPARE(scene.verdict(), "");
        }
    }

    void theSoakFindsNothingWithLatePackets()
    {
        LabOptions options = labOf(5);
        options.latePackets = true;
        std::size_t wouldBeDropped = 0;
        for (std::uint64_t seed = 1; seed <= testclass::sample(20U, 100U); ++seed) {
            soak::Case of = soak::lostDisksCaseOf(seed, options, 8s);
            const auto found = soak::run(of).found;
            QVERIFY2(!found, found ? (std::to_string(seed) + ": " + found->code).c_str() : "");
            if (seed > 5)
                continue;
            of.lab.latePackets = false;
            of.lab.schedule = soak::scheduleOf(of.operations);
            Lab lab(of.lab);
            lab.setWatcher([&](const trace::Event& event) {
                const auto* lost = std::get_if<trace::PacketLost>(&event.body);
                wouldBeDropped += lost != nullptr && lost->cause == LossCause::StaleDisk ? 1 : 0;
            });
            lab.runUntil(8s);
        }
        QVERIFY2(wouldBeDropped > testclass::sample(5U, 50U), "the plan must make packets cross its wipes");
    }

    // S1 returns behind a long link, while the leader compacts its log three times a second.
    void aDistantFollowerDoesNotInstallOneSnapshotAfterAnother()
    {
        const auto installs = [](Duration delay, std::uint64_t lossPpm, bool isLegacy) {
            LabOptions options = labOf(3);
            options.snapshotEntries = 100;
            options.keptEntries = 10;
            if (isLegacy)
                options.corrections[OldBehavior::BlockingRecovery] = Corrections::never;
            Scene scene(options);
            scene.give(command::AppendStream{s1, "stream", 300});
            scene.give(command::KillNode{s3}, 1s);
            scene.give(command::Inflict{trace::fault::Delay{{}, {s3}, delay, {}, {}}});
            scene.give(command::Inflict{trace::fault::Loss{{}, {s3}, lossPpm}}, 1s);
            int count = 0;
            scene.lab.setWatcher([&](const trace::Event& event) {
                const auto* noted = std::get_if<SnapshotNoted>(&event.body);
                count += noted != nullptr && noted->what == SnapshotNoted::What::Installed ? 1 : 0;
            });
            scene.give(command::StartNode{s3}, 8s);
            scene.lab.setWatcher({});
            return scene.verdict().isEmpty() ? count : 1'000;
        };
        const int before = installs(250ms, 0, true);
        QVERIFY(before > 15 && before < 1'000);
        QVERIFY(installs(250ms, 0, false) <= 2);
        QVERIFY(installs(250ms, 50'000, false) <= 3);
        QVERIFY(installs(700ms, 0, false) <= 4);
    }

    void theSoakFindsNothing()
    {
        for (std::uint64_t seed = 1; seed <= testclass::sample(20U, 100U); ++seed) {
            const auto found = soak::run(soak::lostDisksCaseOf(seed, labOf(5), 8s)).found;
            QVERIFY2(!found, found ? (std::to_string(seed) + ": " + found->code).c_str() : "");
        }
    }

    void theSoakFindsTheLostWriteOfTheOlderRule()
    {
        LabOptions options = labOf(5);
        options.corrections[OldBehavior::UnsafeRecovery] = Corrections::never;
        for (const char* text : {"violates acknowledged", "violates linearizable"}) {
            const Result<soak::Goal> goal = soak::parseGoal(text);
            QVERIFY(goal);
            std::uint64_t seed = 1;
            while (seed <= 100 && !soak::run(soak::lostDisksCaseOf(seed, options, 8s), &*goal).found)
                ++seed;
            QVERIFY2(seed <= 100, text);
        }
    }
};

RAFTARIUM_TEST(LostDisksTest, QCoreApplication)

} // namespace lostdisks_test

#include "lostdisks_test.moc"
