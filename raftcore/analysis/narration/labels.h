// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/indexer.h"
#include "raftcore/analysis/narration/narrator.h"

namespace ui {

namespace spacetime {

// What happened at a node, as the diagram marks it on the node's lane.
enum class MarkKind : std::uint8_t {
    Started,
    Stopped,
    Paused,
    Resumed,
    Timeout,
    PreCampaign,
    Campaign,
    Elected,
    SteppedDown,
    NewTerm,
    VoteGranted,
    VoteRefused,
    Appended,
    Truncated,
    Durable,
    DiskTrouble,
    Committed,
    Asked,
    Answered,
    Refused,
    Snapshot,
    Members,
    ByHand
};

// Nothing for events that are no mark: packets are lines, timers that are set and progress that is noted are for the
// list of events, faults and violations lie across the lanes.
std::optional<MarkKind> markOf(const raft::trace::Event& event);
std::optional<MarkKind> markOf(const raft::index::Label& label);

} // namespace spacetime

// Labels events while they are indexed, so that no view has to read the trace to filter it. It works on any thread.
raft::index::Annotator annotatorFor(const raft::trace::Header& header);
raft::index::RunIndex indexOf(const raft::trace::TraceStore& trace); // all of it, with those labels

// These look packets and faults up in the index. Both arguments must outlive the narrator.
KnownPacket knownPacket(const raft::trace::TraceStore& trace, const raft::index::RunIndex& run,
                        raft::PacketId id);
Narrator narratorFor(const raft::trace::TraceStore& trace, const raft::index::RunIndex& run);

} // namespace ui
