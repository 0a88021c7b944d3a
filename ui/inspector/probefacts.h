// SPDX-License-Identifier: MIT
#pragma once

#include "ui/inspector/labsource.h"

namespace ui::inspector {

// Adds what the probes in a lab's code have read: a node's variables, and the path that an event took. GUI thread.
class ProbeFacts {
public:
    void addTo(Facts& facts, const Subject& subject, const raft::trace::ClusterState& state,
               const raft::trace::TraceStore& store);
    bool hasPath(std::uint64_t n,
                 const raft::trace::TraceStore& store); // whether that event is shown with its source
    void forgetRun() { m_run = {}; }

    LabSource source;

private:
    void readUpTo(std::uint64_t last, const raft::trace::TraceStore& store);
    void readSent(const raft::trace::Event& event);
    void addNode(Facts& facts, const raft::trace::NodeState& node, std::uint64_t now,
                 const raft::trace::TraceStore& store) const;
    raft::trace::Event eventWithCode(std::uint64_t n, const raft::trace::TraceStore& store) const;
    void addEvent(Facts& facts, std::uint64_t n, const raft::trace::TraceStore& store) const;

    struct Run {
        std::uint64_t read = 0;
        std::string fields;
        LabSource::Checksums checksums;
        std::map<raft::NodeId, std::vector<std::uint64_t>> states;          // their events
        using Call = std::tuple<raft::NodeId, raft::NodeId, std::uint64_t>; // sender, receiver and round
        std::map<raft::PacketId, Call> flights;
        std::map<Call, raft::PacketId> requests; // the newest that has arrived
        std::map<raft::NodeId, raft::trace::Event> lastHandled;
        // The end of the handler that took a request or made a reply.
        std::map<raft::PacketId, std::uint64_t> handlers;
    };
    Run m_run;
};

} // namespace ui::inspector
