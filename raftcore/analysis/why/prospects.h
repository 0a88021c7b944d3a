// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/fate.h"
#include "raftcore/trace/clusterstate.h"

namespace ui::why {

inline raft::position::EntryId lastEntryOf(const raft::Log& log)
{
    return {log.lastTerm().value(), log.lastIndex().value()};
}

// A moment of a run, as the engine for positions needs it: with the leaders that are still in office, the packets in
// flight and the writes that are not durable.
struct RunProspects {
    raft::position::Prospects prospects;
    std::vector<raft::NodeId> voters;
    std::vector<raft::TextList> preludes; // for each start, what leads to it from this moment

    // The tree leaves out what comes before this committed entry, because logs may be long or compacted. A log that
    // lacks the entry can never win, and votes for every log that can, so it counts as empty. If all logs fit into a
    // position, this is no entry, and the tree is whole.
    raft::position::EntryId base;

    [[nodiscard]] bool hasBase(const raft::Log& log) const;
};

// None if the logs break the Log Matching Property.
std::optional<RunProspects> prospectsOf(const raft::trace::ClusterState& state,
                                        const std::vector<raft::NodeId>& voters);

} // namespace ui::why
