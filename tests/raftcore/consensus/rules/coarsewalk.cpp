// SPDX-License-Identifier: MIT
#include "tests/raftcore/consensus/rules/coarsewalk.h"

#include "tests/support/consensus/prng.h"

#include <algorithm>

namespace raft::test {

namespace {

constexpr std::uint64_t nodes = 5;
constexpr int steps = 14;

bool isIn(const std::vector<NodeId>& side, const NodeId& node) { return std::find(side.begin(), side.end(), node) != side.end(); }

// The voters with this one added, or without it.
Configuration toggled(Configuration members, const NodeId& voter)
{
    if (std::erase(members.voters, voter) == 0)
        members.voters.push_back(voter);
    std::erase(members.learners, voter);
    std::sort(members.voters.begin(), members.voters.end());
    return members;
}

} // namespace

std::string coarseWalk(std::uint64_t seed, const RuleBook& rules)
{
    Prng prng(seed);
    ClusterSetup setup = ClusterSetup::ofSize(nodes - 1);
    setup.configuration.learners = {S(nodes)};
    Play play(std::move(setup), rules);
    play.elect(1);
    play.cluster.heartbeat(1);
    play.settle();
    for (int step = 1; step <= steps; ++step) {
        const std::uint64_t who = 1 + prng.below(nodes);
        // Some hear nothing of the others in this step, and some of the rest no entries.
        std::vector<NodeId> reached{S(who)}, fed{S(who)};
        for (std::uint64_t other = 1; other <= nodes; ++other) {
            if (other == who || !prng.chance(60))
                continue;
            reached.push_back(S(other));
            if (prng.chance(50))
                fed.push_back(S(other));
        }
        play.isLost = [&](const Packet& packet) {
            return !isIn(reached, packet.from) || !isIn(reached, packet.to)
                || (std::holds_alternative<AppendEntries>(packet.message) && !isIn(fed, packet.to));
        };
        const bool leads = play.cluster.raft(who).role() == Role::Leader;
        if (!leads || prng.chance(20)) {
            if (leads)
                play.restart(who);
            play.elect(who);
        } else if (prng.chance(60)) {
            play.cluster.step(who, ChangeMembers{toggled(play.cluster.raft(who).configuration(), S(1 + prng.below(nodes))), false});
            play.settle();
        } else {
            play.cluster.heartbeat(who);
            play.settle();
        }
        if (const Breach* breach = play.invariants.harm())
            return "step " + std::to_string(step) + ": " + breach->text();
    }
    return {};
}

} // namespace raft::test
