// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/faultlist.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>

// The majorities in which a correct Raft must make progress, whatever happens to the other nodes. Unlike the Judge,
// these count a fault that only delays or loses some messages, because their callers blame the program.
namespace raft::cluster {

// Whether both nodes run, and no fault touches them or the links between them.
inline bool areUndisturbed(const trace::ClusterState& state, const trace::NodeState& one,
                           const trace::NodeState& other, bool needVotes)
{
    const auto isOfVotes = [](const std::string& type) { return type.contains("vote"); };
    const auto disturbs = [&](const trace::ActiveFault& active) {
        const auto* rule = std::get_if<trace::fault::PacketRule>(&active.fault);
        if (!needVotes && rule != nullptr && !rule->types.empty()
            && std::ranges::all_of(rule->types, isOfVotes))
            return false;
        if (const std::optional<NodeId> target = trace::targetOf(active.fault))
            return *target == one.id || *target == other.id;
        return actsOn(active.fault, one.id, other.id) || actsOn(active.fault, other.id, one.id);
    };
    return one.up && !one.paused && other.up && !other.paused && std::ranges::none_of(state.faults, disturbs);
}

// A leader and the followers with which it can commit. It is empty if they are no majority, or the node does not lead.
inline std::vector<NodeId> committingMajority(const trace::ClusterState& state,
                                              const trace::NodeState* leader)
{
    std::vector<NodeId> group;
    for (const trace::NodeState& node : state.nodes) {
        if (leader != nullptr && leader->role == Role::Leader && node.currentTerm <= leader->currentTerm
            && areUndisturbed(state, *leader, node, false))
            group.push_back(node.id);
    }
    return 2 * group.size() > state.nodes.size() ? group : std::vector<NodeId>();
}

// A majority without a leader that can elect one: its nodes all reach each other, and no other node reaches them.
inline std::vector<NodeId> electingMajority(const trace::ClusterState& state)
{
    for (const trace::NodeState& center : state.nodes) {
        std::vector<NodeId> group;
        for (const trace::NodeState& node : state.nodes) {
            if (areUndisturbed(state, center, node, true))
                group.push_back(node.id);
        }
        const auto isFree = [&](const NodeId& id) {
            const trace::NodeState& member = *state.node(id);
            return member.role != Role::Leader
                && std::ranges::all_of(state.nodes, [&](const trace::NodeState& other) {
                       if (std::ranges::contains(group, other.id))
                           return areUndisturbed(state, member, other, true);
                       return !other.up || other.paused
                           || std::ranges::any_of(state.faults, [&](const trace::ActiveFault& active) {
                                  return trace::cuts(active.fault, other.id, id);
                              });
                   });
        };
        if (2 * group.size() > state.nodes.size() && std::ranges::all_of(group, isFree))
            return group;
    }
    return {};
}

} // namespace raft::cluster
