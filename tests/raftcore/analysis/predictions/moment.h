// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/soak/chaosplan.h"
#include "raftcore/trace/history.h"
#include "tests/support/consensus/prng.h"

#include <algorithm>

// A random moment of a run with random faults and membership changes, and the experiments that forks of it allow.
namespace predictions {

using namespace raft;
using namespace std::chrono_literals;
namespace command = cluster::command;
namespace fault = trace::fault;

class Moment {
public:
    explicit Moment(std::uint64_t seed) : m_random(seed)
    {
        m_options.seed = seed;
        m_options.nodes = 3 + m_random.below(3);
        m_options.rules = rulesOf(allRuleSets.at(m_random.below(allRuleSets.size())));
        if (m_random.chance(
                50)) // A soak brings all kinds of faults, but seldom enough of them to stop a cluster.
            m_options.schedule = soak::scheduleOf(
                soak::planChaos({.seed = seed, .nodes = m_options.nodes, .length = 2s, .most = 2s}));
        m_at = 300ms;
        for (std::uint64_t steps = 2 + m_random.below(5); steps > 0; --steps) {
            planStep();
            m_at += upTo(m_random.chance(50) ? 40ms : 600ms);
        }
    }

    // The run up to this moment. Nothing is planned beyond it, so the faults stay as they are.
    [[nodiscard]] std::unique_ptr<cluster::Lab> fork() const
    {
        auto lab = std::make_unique<cluster::Lab>(m_options);
        lab->runUntil(m_at);
        lab->dropPlan();
        for (const cluster::Planned& each :
             m_options.schedule) { // A crash point is a fault that is still to come.
            const auto planned = cluster::faultBegunBy(each.command);
            if (each.at <= m_at && planned && std::holds_alternative<fault::CrashAt>(*planned))
                (void)lab->give(command::HealSame{*planned});
        }
        return lab;
    }

private:
    Duration upTo(Duration most)
    {
        return Duration(m_random.below(static_cast<std::uint64_t>(most.count())));
    }
    NodeId anyNode() { return NodeId::numbered(1 + m_random.below(m_options.nodes)); }
    std::vector<NodeId> someNodes()
    {
        const NodeId first = anyNode();
        std::vector<NodeId> nodes = cluster::numberedNodes(m_options.nodes);
        std::erase_if(nodes, [&](const NodeId& id) { return id != first && m_random.chance(45); });
        return nodes;
    }
    void plan(const cluster::Command& given) { m_options.schedule.push_back({m_at, given, {}}); }
    void planPartition()
    {
        plan(command::Inflict{fault::Partition{"free", {someNodes(), {NodeId("others")}}}});
    }

    void planStep()
    {
        const NodeId node = anyNode();
        const NodeId other = anyNode();
        switch (m_random.below(10)) {
        case 0:
        case 1: // The partition comes while the new configuration is on its way.
            plan(command::ChangeMembers{someNodes(), {}, m_random.chance(80)});
            m_at += upTo(60ms);
            return planPartition();
        case 2:
            plan(command::ChangeMembers{someNodes(), {}, true});
            m_at += 200ms;
            return;
        case 3:
            return planPartition();
        case 4:
            plan(command::CutLink{node, other, true});
            return plan(command::CutLink{other, node, true});
        case 5:
            return plan(command::KillNode{node});
        case 6:
            return plan(command::Inflict{fault::SlowDisk{node, 400ms}});
        case 7:
            return plan(command::Inflict{m_random.chance(50) ? trace::Fault(fault::StallDisk{node})
                                                             : trace::Fault(fault::Cut{{node}, {other}})});
        case 8:
            return plan(m_random.chance(50) ? cluster::Command(command::HealAll{})
                                            : command::PauseNode{node});
        default:
            return plan(command::AppendCommand{NodeId("leader"), "you", {"set x 1"}, {}, {}});
        }
    }

    test::Prng m_random;
    cluster::LabOptions m_options;
    Time m_at{};
};

inline trace::ClusterState stateOf(const cluster::Lab& lab)
{
    return trace::History(lab.trace()).stateAfter(lab.trace()->size());
}

// Null if the node is down.
inline const Raft* raftOf(const cluster::Lab& lab, const NodeId& id)
{
    const auto& replica = lab.core().node(id)->replica;
    return replica ? &replica->raft() : nullptr;
}

inline bool leads(const cluster::Lab& lab, const NodeId& id)
{
    return raftOf(lab, id) != nullptr && raftOf(lab, id)->role() == Role::Leader;
}

// From now on, no timer takes a leader's office, and no node is loyal to a leader. What can happen then does.
inline void stopElections(cluster::Lab& lab)
{
    (void)lab.give(command::ElectionsByHand{true});
    (void)lab.give(command::AbortTransfer{});
    for (const Rule rule : {Rule::CheckQuorum, Rule::PreVote, Rule::LeaderStickiness})
        (void)lab.give(command::SetRule{rule, false});
}

// Enough for a few rounds of messages under the slowest disks and links of these runs.
inline constexpr Duration patience = 3s;

// How long a leader takes to commit a new entry in its term. Nothing if it does not.
inline std::optional<Duration> timeToCommit(cluster::Lab& lab, const NodeId& id, Duration limit = patience)
{
    if (!leads(lab, id))
        return std::nullopt;
    const Time start = lab.now();
    const Term term = raftOf(lab, id)->currentTerm();
    const Index entry = raftOf(lab, id)->log().lastIndex().next();
    const auto isCommitted = [&] {
        const Raft* raft = raftOf(lab, id);
        return raft != nullptr && raft->currentTerm() == term && raft->commitIndex() >= entry;
    };
    (void)lab.give(command::AppendCommand{id, "judge", {"set y 1"}, {}, {}});
    lab.runUntil(start + limit, [&] { return isCommitted() || !leads(lab, id); });
    return isCommitted() ? std::optional(lab.now() - start) : std::nullopt;
}

// The node campaigns in a term above all others. A rival that is campaigning already can split that vote, but not the
// one of the next term.
inline bool winsElection(cluster::Lab& lab, const NodeId& id)
{
    const auto campaign = [&] {
        const Term highest = stateOf(lab).highestTerm;
        const auto isAhead = [&] {
            return raftOf(lab, id) != nullptr && raftOf(lab, id)->currentTerm() > highest;
        };
        const auto hasWon = [&] { return isAhead() && leads(lab, id); };
        for (std::uint64_t i = 0; i <= highest.value() && !isAhead(); ++i)
            (void)lab.give(command::TimeOutNode{id});
        lab.runUntil(lab.now() + patience, hasWon);
        return hasWon();
    };
    if (campaign())
        return true;
    return campaign();
}

} // namespace predictions
