// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/world.h"

namespace raft::check {

// The appends that one start of a node is asked for take effect in that order (docs/reference/embedding.md). It judges
// the applied entries, and not the answers, so an append whose outcome is unknown counts too.
class OrderCheck {
public:
    OrderCheck(World& world, const trace::Header& header);

    void observe(const trace::Event& event);

private:
    using Key = std::pair<ClientNumber, std::uint64_t>; // the serial
    struct Append {
        NodeIndex node = noNode;
        std::uint64_t askedIn = 0; // the event
    };
    struct Node {
        std::uint64_t startedIn = 0;
        std::uint64_t newestAskedIn = 0, newestAppliedIn = 0; // of the newest append that has taken effect
    };

    void on(NodeIndex place, const trace::Requested& request);
    void on(const trace::Applied& applied);

    World& m_world;
    const Corrections m_corrections;
    const bool m_isOurs; // An embedded node's recording does not say which release its leader runs.
    std::map<Key, Append> m_open;
    std::map<NodeIndex, Node> m_nodes;
    std::unordered_map<ClientNumber, std::uint64_t> m_newestSerials;
    Index m_applied; // by any node
};

} // namespace raft::check
