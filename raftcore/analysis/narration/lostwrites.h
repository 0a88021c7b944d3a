// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

namespace ui::scene {

// The writes that a client saw accepted, and that a broken Raft has lost since: no leader of the newest term has them,
// or no node has them. A node that has committed such an entry keeps it, so the views must mark it. The state must outlive this.
class LostWrites {
public:
    explicit LostWrites(const raft::trace::ClusterState& state);

    [[nodiscard]] const raft::trace::ClientRequestView* first() const
    {
        return m_writes.empty() ? nullptr : m_writes.front();
    }
    [[nodiscard]] bool has(const raft::trace::ClientRequestView& write) const;
    [[nodiscard]] std::vector<raft::Index> keptBy(const raft::trace::NodeState& node) const;
    // The accepted write whose key a read has not found, if that is lost or the reader has applied another entry in its place.
    [[nodiscard]] const raft::trace::ClientRequestView* missedBy(
        const raft::trace::ClientRequestView& read) const;

private:
    const raft::trace::ClusterState& m_state;
    std::vector<const raft::trace::ClientRequestView*> m_accepted; // Both are empty without harm.
    std::vector<const raft::trace::ClientRequestView*> m_writes;
};

bool findsNoKey(const raft::trace::ClientRequestView& read);

} // namespace ui::scene
