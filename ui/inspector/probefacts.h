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
    void addNode(Facts& facts, const raft::trace::NodeState& node, std::uint64_t now,
                 const raft::trace::TraceStore& store) const;
    void addEvent(Facts& facts, std::uint64_t n, const raft::trace::TraceStore& store) const;

    struct Run {
        std::uint64_t read = 0;
        std::string fields;
        LabSource::Checksums checksums;
        std::map<raft::NodeId, std::vector<std::uint64_t>> states; // their events
    };
    Run m_run;
};

} // namespace ui::inspector
