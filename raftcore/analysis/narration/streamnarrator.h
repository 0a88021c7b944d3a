// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/narrator.h"

#include <unordered_map>

namespace ui {

// Narrates events in order, without an index. It remembers the packets in flight, the active faults and
// the configuration of each node.
class StreamNarrator : public Narrator {
public:
    explicit StreamNarrator(const raft::trace::TraceStore* run); // may be null
    ~StreamNarrator() = default;
    StreamNarrator(const StreamNarrator&) = delete;
    StreamNarrator& operator=(const StreamNarrator&) = delete;

    void remember(const raft::trace::Event& event); // before it is told …
    void forget(const raft::trace::Event& event);   // … and after

private:
    std::unordered_map<raft::PacketId, KnownPacket> m_flying;
    std::unordered_map<raft::trace::FaultId, raft::trace::FaultBegan> m_active;
    std::unordered_map<raft::NodeId, raft::Configuration> m_members;
};

} // namespace ui
