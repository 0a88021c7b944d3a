// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

namespace ui::scene {

struct DisputedKey {
    struct Group {
        std::optional<std::string> value; // none = their state machines lack the key
        std::vector<raft::NodeId> nodes;
    };
    std::string key;
    std::vector<Group> groups; // at least two; the first has the write
};

// The writes that a client saw accepted, and that a broken Raft has lost since: no leader of the newest term has them,
// or no node has them. The state must outlive this.
class LostWrites {
public:
    explicit LostWrites(const raft::trace::ClusterState& state);

    [[nodiscard]] const raft::trace::ClientRequestView* first() const
    {
        return m_writes.empty() ? nullptr : m_writes.front();
    }
    [[nodiscard]] bool has(const raft::trace::ClientRequestView& write) const;
    // The accepted write whose key a read has not found, if that is lost or a node has applied another entry in its place.
    [[nodiscard]] const raft::trace::ClientRequestView* missedBy(
        const raft::trace::ClientRequestView& read) const;
    // What the nodes hold for the key of a write that only some of them have applied, although all are past its index.
    [[nodiscard]] std::optional<DisputedKey> disputedKey() const;

private:
    const raft::trace::ClusterState& m_state;
    std::vector<const raft::trace::ClientRequestView*> m_accepted; // Both are empty without harm.
    std::vector<const raft::trace::ClientRequestView*> m_writes;
};

bool findsNoKey(const raft::trace::ClientRequestView& read);

} // namespace ui::scene
