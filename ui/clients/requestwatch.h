// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/store.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace ui {

// Tells a person who asked for something why there is no answer yet: who was asked, to whom that node has passed it on, and
// when the client gives up. Goes along with one trace.
class RequestWatch {
    Q_DECLARE_TR_FUNCTIONS(ui::RequestWatch)

public:
    // `rate`: cluster seconds a wall second. Empty while no request of the client “you” has waited for an election timeout.
    QString tell(const raft::trace::ClusterState& state, const raft::trace::TraceStore& trace, double rate);

private:
    void follow(const raft::trace::PendingRequest& request, const raft::trace::ClusterState& state, const raft::trace::TraceStore& trace);
    QString reason(const raft::trace::Requested& request, const raft::trace::NodeState& asked, const raft::trace::ClusterState& state, bool isOurs) const;

    std::uint64_t m_request = 0; // the event with which it began
    std::uint64_t m_seen = 0;    // looked through up to this event
    std::optional<raft::NodeId> m_passedTo;
    raft::Index m_index; // Where the node appended the request to its own log; 0 if it has not.
    raft::Term m_term;
};

} // namespace ui
