// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/why/outlook.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/cluster/live/livecluster.h"
#include "raftcore/scenario/monitorobserver.h"
#include "tests/support/testclass.h"
#include "ui/session/stepper.h"

#include <random>

namespace tst_stepper {

using namespace raft::cluster;
using namespace std::chrono_literals;
using raft::NodeId;
using raft::scenario::monitors;
using ui::Waypoint;
namespace fault = raft::trace::fault;

const command::AppendCommand append{NodeId("leader"), "you", {"set x 1"}, {}, {}};

// A paused cluster that has elected a leader and committed its first entry.
struct Stage {
    std::shared_ptr<Cluster> cluster;
    ui::Session session;
    QSignalSpy answers{&session, &ui::Session::stepGivenUp};

    explicit Stage(bool isLive, const std::vector<Planned>& plan = {})
    {
        if (isLive) {
            LiveOptions options;
            options.seed = 7;
            options.startPaused = true;
            options.durable = false;
            cluster = std::move(*LiveCluster::create(options, monitors()));
        } else {
            LabOptions options;
            options.seed = 7;
            options.schedule = plan;
            cluster = std::move(*LabCluster::create(options, {.paused = true}, monitors()));
        }
        session.setObservers(monitors);
        session.open(cluster, cluster->trace());
        step(Waypoint::Commit);
    }

    std::pair<raft::Time, std::uint64_t> settled()
    {
        cluster->waitForCommands();
        if (!QTest::qWaitFor(
                [this] { return !session.isRunning() && session.state().n == cluster->trace()->size(); },
                60'000))
            qFatal("The step does not end.");
        return {cluster->clock().now, cluster->trace()->size()};
    }

    QString step(Waypoint kind) // the answer, if it is given up
    {
        session.stepForwardTo(kind);
        settled();
        return answers.isEmpty() ? QString() : answers.takeLast().first().toString();
    }
};

class StepperTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stepsAreTheSameInThePresentAndInThePast()
    {
        for (const bool isLive : {false, true}) {
            Stage stage(isLive);
            ui::Session& session = stage.session;
            const auto take = [&](bool isForward) {
                isForward ? session.stepForward() : session.stepBack();
                while (session.isRunning())
                    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
                return std::pair(session.state().n, session.playhead());
            };
            const NodeId leader = session.state().leader()->id;
            std::vector<NodeId> followers = session.state().members()->voters;
            std::erase(followers, leader);
            session.submitAll({command::CutLink{leader, followers[0]}, append,
                               command::Inflict{fault::CrashAt{
                                   followers[1], raft::trace::CrashPoint::BeforeAppendDurable}}});
            std::vector moments{take(true)};
            while (moments.size() < 60)
                moments.push_back(take(true));
            QVERIFY(!session.state().node(followers[1])->up && session.state().packets.lostTotal() > 0);
            for (auto each = moments.rbegin() + 1; each != moments.rend(); ++each)
                QCOMPARE(take(false), *each);
            for (auto each = moments.begin() + 1; each != moments.end(); ++each)
                QCOMPARE(take(true), *each);
            QVERIFY(session.isFollowing());

            // Keys that come faster than the cluster steps keep their order.
            for (int i = 0; i < 17; ++i)
                i < 9 ? session.stepForward() : session.stepBack();
            QCOMPARE(take(false), moments.back());
        }
    }

    void aStepDoesNotWaitForMinutes()
    {
        Stage stage(false, {{raft::Time(300s), command::HealAll{}, {}, false}});
        stage.session.submit(command::KillNode{NodeId("all")});
        QString answer;
        for (int lost = 0; lost < 20 && answer.isEmpty(); ++lost)
            answer = stage.step(Waypoint::Event);
        QVERIFY(answer.startsWith("Nothing happens in the next 10") && stage.settled().first < 10s);
    }

    void anEventThatNeverComesLeavesTheRunAsItWas()
    {
        const Command byHand = command::ElectionsByHand{}, killLeader = command::KillLeader{};
        std::vector<Command> splitVote{byHand, killLeader, command::SetRule{raft::Rule::PreVote, false},
                                       command::SetRule{raft::Rule::Shortcuts, false}};
        for (const char* node : {"S1", "S2", "S3", "S4", "S5"})
            splitVote.emplace_back(command::TimeOutNode{NodeId(node)});
        const std::vector<std::tuple<std::vector<Command>, Waypoint, const char*>> cases{
            {{}, Waypoint::Commit, "Nothing will be committed, because S. has no new entry"},
            {{}, Waypoint::Leader, "No leader will be elected, because S. keeps its followers"},
            {{}, Waypoint::Election, "No election will start, because S. keeps"},
            {{}, Waypoint::Term, "No new term will begin, because S. keeps"},
            {{}, Waypoint::Violation, "No property will be violated, because"},
            {{command::KillNode{NodeId("all")}},
             Waypoint::Message,
             "No message will arrive, because no node is running"},
            {{command::Inflict{fault::Hold{}}},
             Waypoint::Message,
             "because every message is lost or has to wait"},
            {{command::Inflict{fault::Cut{}}, append},
             Waypoint::Commit,
             "because no node can reach a majority"},
            {{command::KillNode{NodeId("followers")}, append},
             Waypoint::Commit,
             "because too few voters are running"},
            {{byHand, killLeader}, Waypoint::Leader, "elected, because elections are by hand"},
            {splitVote, Waypoint::Leader, "because S. gets too few votes"},
            {{byHand, killLeader},
             Waypoint::Commit,
             "committed, because there is no leader, and elections are by hand"},
            {{command::Inflict{fault::Loss{{}, {}, 100}}},
             Waypoint::Commit,
             "committed in the next .*, because"}};
        for (const bool isLive : {false, true}) {
            for (const auto& [commands, kind, words] : cases) {
                Stage stage(isLive);
                stage.session.submitAll(commands);
                const auto before = stage.settled();
                const QString answer = stage.step(kind);
                QVERIFY2(answer.contains(QRegularExpression(words)), qPrintable(words + (": " + answer)));
                QCOMPARE(stage.settled(), before);
            }
        }
    }

    void aStepFromThePastGoesOnBeyondThePresent()
    {
        for (const bool isLive : {false, true}) {
            Stage stage(isLive);
            const std::uint64_t committed = stage.session.state().n;
            stage.step(Waypoint::Message);
            const auto before = stage.settled();
            stage.session.seekEvent(committed);
            QVERIFY(stage.step(Waypoint::Leader).startsWith(u"No leader will be elected, because"));
            QCOMPARE(stage.settled(), before);
            stage.session.submit(command::KillLeader{});
            stage.settled();
            stage.session.seekEvent(committed);
            QCOMPARE(stage.step(Waypoint::Leader), QString());
            QVERIFY(stage.session.state().leader());
        }
    }

    void aRunningLiveClusterIsAnsweredWhereverItStops()
    {
        Stage stage(true);
        stage.session.setRate(1);
        for (std::uint64_t events = 1; events < 20; ++events) {
            const std::uint64_t goal = stage.cluster->trace()->size() + events;
            stage.session.play();
            while (stage.cluster->trace()->size() < goal) // It often stops with datagrams in the sockets.
                QThread::yieldCurrentThread();
            const QString answer = stage.step(Waypoint::Violation);
            QVERIFY2(answer.contains(u"because"), qPrintable(answer));
        }
    }

    void aLateEventIsReached()
    {
        command::Tune slow;
        slow.tuning.electionTimeoutMin = 50s;
        slow.tuning.electionTimeoutMax = 60s;
        const Command outage = command::Inflict{fault::Down{NodeId("all")}, 50s};
        const std::vector<std::vector<Command>> cases{
            {outage},
            {slow, command::Inflict{fault::Down{NodeId("all")}, 1s}},
            {command::Inflict{fault::Cut{}, 50s}}};
        for (const bool isLive : {false, true}) {
            for (const auto& commands : cases) {
                Stage stage(isLive);
                stage.session.submitAll(commands);
                QCOMPARE(stage.step(Waypoint::Leader), "");
                QVERIFY(stage.settled().first > 50s && stage.session.state().leader());
            }
        }
        for (const bool byHand : {false, true}) {
            Stage stage(false, {{40s, append, {}, byHand}});
            QCOMPARE(stage.step(Waypoint::Commit), "");
            QCOMPARE(stage.session.state().highestCommit, raft::Index(2));
        }
    }

    void keysActInOrderHoweverFastTheyCome()
    {
        const auto play = [](bool waits) {
            using Until = command::Step::Until;
            Stage stage(false);
            for (const Command& each :
                 std::vector<Command>{command::Step{Until::Commit}, append, command::Step{Until::Commit},
                                      command::KillLeader{}, command::Step{Until::Leader}, command::Step{},
                                      command::Step{}, append, command::Step{Until::Delivery},
                                      command::Step{Until::Delivery}, command::Step{Until::Commit}}) {
                stage.session.submit(each);
                if (waits)
                    stage.settled();
            }
            const auto end = stage.settled();
            return std::pair(end, stage.answers.size());
        };
        const auto slowly = play(true);
        QCOMPARE(slowly.second, 1);
        QCOMPARE(play(false), slowly);
    }

    void pauseEndsTheStepButLosesNoCommand()
    {
        Stage stage(false);
        const raft::Time before = stage.settled().first;
        stage.session.stepForwardTo(Waypoint::Message);
        stage.session.submit(command::KillLeader{});
        stage.session.stepForwardTo(Waypoint::Leader);
        stage.session.togglePlay();
        QCOMPARE(stage.settled().first, before);
        QVERIFY(!stage.session.state().leader());

        stage.session.stepForwardTo(Waypoint::Leader);
        stage.session.submit(command::HealAll{});
        ui::endStep(stage.session);
        QCOMPARE(dynamic_cast<LabCluster&>(*stage.cluster).schedule().size(), std::size_t{2});
    }

    void aStepEndsAtItsLimit()
    {
        Stage stage(true);
        const raft::Time before = stage.settled().first;
        stage.cluster->submit(command::Step{command::Step::Until::Commit, 1s});
        stage.cluster->waitForCommands();
        QTRY_VERIFY_WITH_TIMEOUT(!stage.cluster->clock().stepping, 60'000);
        QVERIFY(stage.cluster->clock().now > before + 900ms && stage.cluster->clock().now <= before + 1s);
    }

    void whatIsSaidNeverToComeDoesNotComeLater()
    {
        int claims = 0;
        for (unsigned seed = 1; seed <= 60; ++seed) {
            std::mt19937 random(seed);
            const auto node = [&random] { return NodeId(std::array{"S1", "S2", "S3"}[random() % 3]); };
            LabOptions options;
            options.seed = seed;
            options.nodes = 3;
            for (int k = 0; k < 4; ++k) {
                const std::vector<Command> choices{append,
                                                   command::KillNode{node()},
                                                   command::PauseNode{node()},
                                                   command::CutLink{node(), node(), true},
                                                   command::Inflict{fault::Cut{{node()}, {}}, 30s},
                                                   command::Inflict{fault::StallDisk{node()}},
                                                   command::Inflict{fault::HoldTimer{node()}},
                                                   command::SetRule{raft::Rule::PreVote, false},
                                                   command::ElectionsByHand{}};
                options.schedule.push_back({1s, choices[random() % choices.size()], {}});
            }
            auto owned = std::make_unique<Lab>(options);
            Lab& lab = *owned;
            lab.runUntil(2s);
            ui::why::LookAhead ahead(std::move(owned));
            const auto until = static_cast<command::Step::Until>(1 + seed % 5);
            QVERIFY(ahead.catchUp(lab.trace()->size(), [] { return false; }));
            const std::uint64_t asked = lab.trace()->size();
            const QString answer = ahead.find(until, [] { return false; }).answer;
            if (answer.isEmpty() || answer.contains(u"in the next"))
                continue;
            ++claims;
            lab.runUntil(lab.now() + 100s);
            StepGoal goal;
            bool hasCome = false;
            lab.trace()->forEach(1, lab.trace()->size(), [&](const raft::trace::Event& event) {
                hasCome = goal.isReachedBy(event, until) && event.n > asked;
                return !hasCome;
            });
            QVERIFY2(!hasCome, qPrintable(QString::number(seed) + ": " + answer));
        }
        QVERIFY(claims > 20);
    }
};

RAFTARIUM_TEST(StepperTest, QCoreApplication)

} // namespace tst_stepper

#include "tst_stepper.moc"
