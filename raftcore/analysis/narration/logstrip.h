// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// The row of entries beside a node. It has room for only a few, so it shows the end of the log. One piece at its
// start stands for all earlier entries: the snapshot if that covers them, or else their count.
namespace ui::scene {

// The index at which a property was violated, or 0.
raft::Index violatedIndexOf(const raft::trace::ClusterState& state);

// The last index that the node's snapshot covers, even if its log still keeps some of those entries.
raft::Index snapshotEndOf(const raft::trace::NodeState& node);

// The name of a configuration as in §6 of the paper. Other entries have none.
Text titleOf(const raft::Entry& entry);
Text snapshotWord();

struct StripRoom {
    double cells = 0;      // its width
    double letter = 0;     // the width of a letter, in cells
    bool hasTitles = true; // Small cells are too low for words.
};

struct LogPiece {
    enum class Kind : std::uint8_t { Snapshot, Gap, Entry };
    Kind kind = Kind::Entry;
    raft::Index first, last;
    Text words;       // "1–20", "+12", or the title of an entry
    double width = 1; // in cells
};

// Each index up to the end of the log is in exactly one piece, and together they fit into the room.
std::vector<LogPiece> stripOf(const raft::trace::NodeState& node, StripRoom room);

} // namespace ui::scene
