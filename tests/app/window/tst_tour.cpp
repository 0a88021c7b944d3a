// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/tour/tour.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/trace/history.h"
#include "tests/support/testclass.h"

#include <random>

namespace tst_tour {

using namespace raft;
using namespace std::chrono_literals;
using Step = app::Tour::Step;
namespace command = cluster::command;

namespace {

cluster::LabOptions optionsFor(std::uint64_t seed, const RuleBook& rules)
{
    cluster::LabOptions options;
    options.seed = seed;
    options.rules = rules;
    options.firstElectionAfter = {};
    return options;
}

// A user in front of a cluster in the Lab.
struct Student {
    explicit Student(std::uint64_t seed, const RuleBook& rules = rulesOf(RuleSet::Basic))
        : lab(optionsFor(seed, rules))
    { }

    const trace::ClusterState& state() { return history.stateAfter(lab.trace()->size()); }

    void wait(Duration span)
    {
        for (const Time end = lab.now() + span; lab.now() < end;) {
            lab.runUntil(lab.now() + 10ms);
            tour.observe(state());
        }
    }

    void give(const cluster::Command& given)
    {
        (void)lab.give(given);
        wait(10ms);
    }

    void partition(std::size_t withLeader)
    {
        std::vector<std::vector<NodeId>> groups{{state().leader() ? state().leader()->id : NodeId("S1")}, {}};
        for (const trace::NodeState& node : state().nodes) {
            if (node.id != groups[0][0])
                groups[groups[0].size() < withLeader ? 0 : 1].push_back(node.id);
        }
        give(command::Inflict{trace::fault::Partition{"free", groups}});
    }

    void followAdvice()
    {
        const app::Tour::Advice advice = tour.advice();
        if (advice.action.endsWith(u".append"))
            give(command::AppendCommand{advice.node, "you", {"set x 3"}, {}, {}});
        else if (advice.action == u"cluster.killLeader")
            give(command::KillLeader{});
        else if (advice.action == u"faults.healAll")
            give(command::HealAll{});
        else if (advice.action == u"faults.partition")
            partition(2);
        else if (advice.action == u"cluster.rules.basic")
            give(command::SetRule{Rule::CheckQuorum, false});
        wait(50ms);
    }

    bool reaches(Step step)
    {
        for (int i = 0; i < 400 && tour.step() < step; ++i)
            followAdvice();
        return tour.step() >= step;
    }

    cluster::Lab lab;
    trace::History history{lab.trace()};
    app::Tour tour;
};

} // namespace

class TourTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void followingTheAdviceEndsWithARejectedRequest()
    {
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            Student student(seed, seed % 2 == 0 ? RuleBook::paper() : RuleBook());
            QVERIFY(student.reaches(Step::Pause));
            QCOMPARE(student.state().client("you")->refused, 1U);
            QVERIFY(student.tour.advice().text.contains(u"rejected"));
        }
    }

    void aStepWaitsForWhatItPromised()
    {
        Student student(7);
        for (const Step step : {Step::Append, Step::Kill, Step::Partition, Step::Heal}) {
            QVERIFY(student.reaches(step));
            student.wait(1200ms);
            QCOMPARE(student.tour.step(), step);
            if (step == Step::Heal || step == Step::Append)
                student.give(step == Step::Heal ? cluster::Command(command::HealAll{})
                                                : command::AppendCommand{{}, "you", {"set x 3"}, {}, {}});
            else
                student.followAdvice();
            QCOMPARE(student.tour.step(), step);
            QCOMPARE(student.tour.advice().action, QString());
        }
    }

    void aWrongLineOrAnEarlyHealLeadsBack()
    {
        Student student(7);
        QVERIFY(student.reaches(Step::Partition));
        student.partition(3);
        QVERIFY(student.tour.advice().text.contains(u"still reaches a majority"));
        QVERIFY(student.reaches(Step::AppendTwice));
        student.give(command::HealAll{});
        QCOMPARE(student.tour.step(), Step::Partition);
        QVERIFY(student.reaches(Step::Pause));
    }

    void aRequestThatTimedOutIsNotCalledRejected()
    {
        Student student(7);
        QVERIFY(student.reaches(Step::Heal));
        student.wait(4s);
        QVERIFY(student.reaches(Step::Pause));
        QVERIFY(student.tour.advice().text.contains(u"never took effect"));
    }

    void theTourRecoversFromAnyDetour()
    {
        for (unsigned seed = 1; seed <= 70; ++seed) {
            std::mt19937 random(seed);
            Student student(seed);
            QVERIFY(student.reaches(static_cast<Step>(seed % 7)));
            for (int i = 0; i < 3; ++i) {
                const NodeId node("S" + std::to_string(1 + random() % 5));
                const std::vector<cluster::Command> detours{
                    command::KillLeader{},
                    command::KillNode{node},
                    command::PauseNode{node},
                    command::HealAll{},
                    command::TimeOutNode{node},
                    command::Inflict{trace::fault::Hold{}},
                    command::Inflict{trace::fault::Loss{{}, {}, 900'000}},
                    command::Inflict{trace::fault::Cut{{}, {node}}},
                    command::SetRule{Rule::CheckQuorum, true}};
                if (random() % 4 == 0)
                    student.partition(1 + random() % 4);
                else
                    student.give(detours[random() % detours.size()]);
                student.wait(Duration(random() % 400'000));
            }
            const bool hasEnded = student.reaches(Step::Pause);
            QVERIFY2(hasEnded,
                     qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(student.tour.advice().text)));
        }
    }
};

RAFTARIUM_TEST(TourTest, QCoreApplication)

} // namespace tst_tour

#include "tst_tour.moc"
