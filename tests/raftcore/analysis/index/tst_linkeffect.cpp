// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/trace/history.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <random>

namespace tst_linkeffect {

using namespace raft;
using namespace raft::index;
using namespace raft::trace;
using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t always = 1'000'000;

NodeId server(std::uint64_t number)
{
    return NodeId("S" + std::to_string(number));
}

fault::PacketRule ruleThat(PacketDeed deed, std::vector<std::string> types = {})
{
    fault::PacketRule rule;
    rule.deed = deed;
    rule.delay = 1ms;
    rule.types = std::move(types);
    return rule;
}

// Three running nodes, of which S1 leads.
ClusterState clusterWith(const std::vector<Fault>& faults)
{
    Header header;
    header.nodes = {server(1), server(2), server(3)};
    header.configuration = Configuration::ofVoters(header.nodes);
    ClusterState state(header);
    for (NodeState& node : state.nodes)
        node.up = true;
    state.nodes.front().role = Role::Leader;
    state.t = 1s;
    for (const Fault& each : faults)
        state.faults.push_back({state.faults.size() + 1, each});
    return state;
}

Fault randomFault(std::mt19937_64& dice)
{
    const auto end = [&] {
        return dice() % 2 == 0 ? std::vector<NodeId>() : std::vector{server(1 + dice() % 3)};
    };
    const std::vector<NodeId> from = end();
    const std::vector<NodeId> to = from.empty() ? end() : std::vector<NodeId>();
    const std::uint64_t ppm = dice() % 3 == 0 ? always / 2 : always;
    const std::uint64_t kind = dice() % 8;
    if (kind < 2)
        return fault::Loss{from, to, ppm};
    if (kind == 2)
        return fault::Corrupt{from, to, ppm};
    if (kind == 3)
        return fault::Burst{from, to, always, always - ppm, always};
    fault::PacketRule rule = ruleThat(kind == 4       ? PacketDeed::Delay
                                          : kind == 5 ? PacketDeed::Hold
                                                      : PacketDeed::Drop);
    if (dice() % 3 == 0)
        rule.types = {"request_vote"};
    std::tie(rule.from, rule.to, rule.ppm) = std::tie(from, to, ppm);
    return rule;
}

} // namespace

class LinkEffectTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theLinkAndTheCommitFollowFromTheSameDecision()
    {
        using enum LinkState;
        const std::vector<NodeId> leader{server(1)};
        fault::PacketRule begun = ruleThat(PacketDeed::Drop);
        begun.since = 500ms;
        fault::PacketRule later = begun;
        later.since = 2s;
        fault::PacketRule counted = begun;
        counted.count = 3;
        const std::vector<std::pair<std::vector<Fault>, LinkState>> cases{
            {{}, Working},
            {{fault::Loss{{}, {}, 0}}, Working},
            {{fault::Loss{{}, leader, 990'000}}, Degraded},
            {{fault::Loss{{}, leader, always}}, Blocked},
            {{fault::Loss{{}, {}, always}, fault::Loss{{}, leader, 1'000}, fault::Loss{leader, {}, 1'000}},
             Degraded},
            {{fault::Burst{{}, leader, always, 0, always}}, Blocked},
            {{fault::Delay{{}, leader, 50ms}}, Degraded},
            {{fault::Hold{{}, leader}}, Held},
            {{fault::Hold{{}, leader}, fault::Corrupt{{}, leader, always}}, Blocked},
            {{begun}, Blocked},
            {{later}, Working},
            {{counted}, Degraded},
            {{ruleThat(PacketDeed::Hold)}, Held},
            {{ruleThat(PacketDeed::Delay), begun}, Degraded},
            {{ruleThat(PacketDeed::Drop, {"request_vote"})}, Degraded}};
        for (std::size_t i = 0; i < cases.size(); ++i) {
            const auto& [faults, expected] = cases[i];
            const ClusterState state = clusterWith(faults);
            const LinkEffect effect = LinkFaults(state, state.t).effectOn(server(2), server(1));
            QVERIFY2(effect.state == expected, qPrintable(QString::number(i)));
            QCOMPARE(effect.causes.empty(), expected == Working);
            QCOMPARE(canCommit(state, state.nodes.front()), expected < Held);
        }
    }

    // No packet crosses a link that is said to be stopped, and none is lost on one that is said to lose nothing.
    void itAgreesWithTheNetwork()
    {
        int stopped = 0;
        int lossy = 0;
        for (std::uint64_t seed = 1; seed <= (testclass::triesEverySeed() ? 300U : 40U); ++seed) {
            std::mt19937_64 dice(seed);
            cluster::LabOptions options;
            options.nodes = 3;
            options.seed = seed;
            cluster::Lab lab(options);
            for (int i = 0; i < 3; ++i)
                QVERIFY(lab.give(cluster::command::Inflict{randomFault(dice)}));
            lab.runUntil(3s);
            History history(lab.trace());
            const ClusterState& state = history.stateAt(3s);
            const LinkFaults faults(state, state.t);
            const RunIndex run = ui::indexOf(*lab.trace());
            const PacketTable& packets = run.packets();
            for (std::size_t i = 0; i < packets.size(); ++i) {
                const Packet packet = packets[i];
                const LinkEffect effect =
                    faults.effectOn(state.nodes[packet.from].id, state.nodes[packet.to].id, packet.kind);
                QVERIFY2(effect.stoppedBy == nullptr
                             || (packet.fate != PacketFate::Delivered && packet.fate != PacketFate::Ignored),
                         qPrintable(QString::number(seed)));
                QVERIFY2(effect.arriving < 1 || packet.fate != PacketFate::Lost,
                         qPrintable(QString::number(seed)));
                stopped += effect.stoppedBy != nullptr ? 1 : 0;
                lossy += effect.stoppedBy == nullptr && packet.fate == PacketFate::Lost ? 1 : 0;
            }
        }
        QVERIFY(stopped > 100 && lossy > 100);
    }

    void theTimelineNoticesWhenARuleBeginsToAct()
    {
        cluster::Lab lab(cluster::LabOptions{});
        fault::PacketRule rule = ruleThat(PacketDeed::Drop);
        rule.since = 1s;
        QVERIFY(lab.give(cluster::command::Inflict{rule}));
        lab.runUntil(1100ms);
        const RunIndex run = ui::indexOf(*lab.trace());
        QCOMPARE(run.timeline().committers().back(), LeaderSpan{1s});
    }
};

RAFTARIUM_TEST(LinkEffectTest, QCoreApplication)

} // namespace tst_linkeffect

#include "tst_linkeffect.moc"
