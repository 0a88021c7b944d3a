// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/focus.h"
#include "raftcore/analysis/why/selection.h"

namespace ui::scene {

// The focus on a node, an entry, a link or a packet that the user has chosen. Nothing for any other subject.
inline std::optional<Focus> focusOnSubject(const Subject& subject, const raft::trace::ClusterState& state)
{
    constexpr Focus::Source user = Focus::Source::User;
    if (const auto* node = std::get_if<NodeRef>(&subject)) // A viewpoint keeps the focus on its own node.
        return state.viewpoint.isEmpty() ? std::optional(Focus{user, {node->node}}) : std::nullopt;
    if (const auto* entry = std::get_if<EntryRef>(&subject))
        return Focus{.source = user, .nodes = {entry->node}, .index = entry->index};
    if (const auto* link = std::get_if<LinkRef>(&subject))
        return Focus{user, {}, link->from, link->to};
    if (const auto* packet = std::get_if<PacketRef>(&subject))
        return focusOnPacket(packet->packet, state, user);
    return std::nullopt;
}

} // namespace ui::scene
