// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "tests/support/testclass.h"

namespace tst_captions {

using namespace raft;

namespace {

// Returns what it did, for the report.
std::string improvise(cluster::Lab& lab, QRandomGenerator& random)
{
    using namespace cluster::command;
    const std::vector<NodeId> nodes = lab.core().nodeIds();
    const auto anyNode = [&] { return nodes[random.generate() % nodes.size()]; };
    std::string story;
    for (int i = 0; i < 20; ++i) {
        const NodeId node = anyNode();
        const AppendCommand append{node, "student", {"set x " + std::to_string(i)}, {}, {}};
        const std::vector<cluster::Command> choices{KillNode{node},
                                                    StartNode{node},
                                                    TimeOutNode{node},
                                                    TimeOutNode{node},
                                                    append,
                                                    append,
                                                    CutLink{node, anyNode()},
                                                    HealAll{},
                                                    ReadState{node, "student", "get x", ReadMode::ReadIndex}};
        if (const cluster::Command& chosen = choices[random.generate() % choices.size()]; lab.give(chosen))
            story += '\n' + std::to_string(lab.now().count()) + ' ' + cluster::toJson(chosen);
        lab.runUntil(lab.now() + std::chrono::milliseconds(random.bounded(100)));
    }
    return story;
}

} // namespace

class CaptionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void safetyHoldsFromEveryCaption()
    {
        const uint seeds = testclass::triesEverySeed() ? 6 : 1;
        for (int count = 0; const scenario::Shipped& lesson : scenario::shipped()) {
            if (testclass::leavesOut(count++, 5))
                continue;
            const auto run = scenario::run(*scenario::find(lesson.name));
            QVERIFY(run);
            for (const scenario::Moment& moment : run->report.moments) {
                // Prepared disks show their flaws mostly in the first election.
                const bool isPrepared = !run->options.disks.empty() && moment.at == Time();
                for (uint seed = 1; seed <= (isPrepared ? 120 : seeds); ++seed) {
                    const auto lab = cluster::forkLab(*run->lab, moment.n, scenario::monitors());
                    QVERIFY(lab);
                    lab->dropPlan();
                    QRandomGenerator random(seed + 1'000 * static_cast<uint>(moment.n));
                    const std::string story = improvise(*lab, random);
                    trace::History history(lab->trace());
                    for (const trace::Violated& violation :
                         history.stateAfter(lab->trace()->size()).violations)
                        QVERIFY2(violation.assumption,
                                 (lesson.name + ", " + moment.caption + '\n' + violation.why.code + story)
                                     .c_str());
                }
            }
        }
    }
};

RAFTARIUM_TEST(CaptionsTest, QCoreApplication)

} // namespace tst_captions

#include "tst_captions.moc"
