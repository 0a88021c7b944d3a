// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/focus.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/votemarks.h"

#include <algorithm>

namespace ui::scene {

using raft::trace::ClusterState;
using raft::trace::NodeState;

bool Focus::has(const raft::NodeId& node) const
{
    return std::ranges::contains(nodes, node);
}

bool Focus::covers(const raft::NodeId& one, const raft::NodeId& other) const
{
    if (hasLink())
        return (one == from && other == to) || (one == to && other == from);
    return has(one) || has(other);
}

bool Focus::leavesPlain(const raft::NodeId& one, const raft::NodeId& other) const
{
    return source == Source::Caption && !nodes.empty() && !has(one) && !has(other);
}

Focus usualFocus(const ClusterState& state)
{
    if (!state.viewpoint.isEmpty())
        return {Focus::Source::User, {state.viewpoint}};
    // In a large cluster, only the focus has arrows, and the newest of many rivals seldom has a vote.
    const auto rankOf = [isLarge = state.nodes.size() > maxNodesWithSeats](const NodeState& node) {
        const auto votes = std::ranges::count_if(node.votes, &raft::trace::VoteView::isGranted);
        return std::tuple(isLarge ? node.currentTerm : raft::Term(), isLarge ? votes : 0, node.roleSince);
    };
    const NodeState* candidate = nullptr;
    for (const NodeState& node : state.nodes) {
        if (isCampaigning(node) && (candidate == nullptr || rankOf(node) > rankOf(*candidate)))
            candidate = &node;
    }
    Focus focus;
    for (const NodeState* node : {candidate, state.leader()}) {
        if (node != nullptr)
            focus.nodes.push_back(node->id);
    }
    return focus;
}

std::optional<Focus> focusOnPacket(raft::PacketId packet, const ClusterState& state, Focus::Source source)
{
    const auto focusOn = [source](const raft::trace::PacketState& found) {
        return Focus{source, {found.to}, found.from, found.to, found.id};
    };
    if (const auto flying = state.inFlight.find(packet); flying != state.inFlight.end())
        return focusOn(flying->second);
    const auto ended = std::find_if(state.ended.rbegin(), state.ended.rend(),
                                    [packet](const auto& each) { return each.packet.id == packet; });
    return ended != state.ended.rend() ? std::optional(focusOn(ended->packet)) : std::nullopt;
}

std::optional<Focus> focusOnEvent(const raft::trace::Event& event, const ClusterState& state,
                                  Focus::Source source)
{
    if (state.isHearsay(event.node)) // That one of its own packets has arrived is not known to a node.
        return std::nullopt;
    std::optional<Focus> focus;
    if (const auto* sent = std::get_if<raft::trace::PacketSent>(&event.body))
        focus = focusOnPacket(sent->id, state, source);
    else if (const auto* delivered = std::get_if<raft::trace::PacketDelivered>(&event.body))
        focus = focusOnPacket(delivered->id, state, source);
    else if (const auto* lost = std::get_if<raft::trace::PacketLost>(&event.body))
        focus = focusOnPacket(lost->id, state, source);
    if (!focus && state.node(event.node) != nullptr && state.viewpoint.isEmpty())
        focus = Focus{source, {event.node}};
    return focus;
}

} // namespace ui::scene
