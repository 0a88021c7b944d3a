// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "raftcore/trace/clusterstate.h"

#include <QCoreApplication>

namespace ui {

// Another program's follower shows a commit only by applying the entry. Figure 2 tells what it should have committed.
// Where probes read the leaders' progress, they also read each commit index.
inline bool infersCommits(const raft::trace::Header& header)
{
    using raft::trace::Known;
    return header.knows(Known::Messages) && !header.knows(Known::Disks) && header.sources.empty()
        && !header.knows(Known::Progress);
}

inline bool isCommitInferred(const raft::trace::NodeState& node, raft::Index index)
{
    return index <= node.commitIndex && index > node.lastApplied && node.role != raft::Role::Leader;
}

// Whether an entry is committed and durable on a node, as far as the trace knows.
inline QString entryStanding(const raft::trace::Header& header, const raft::trace::ClusterState& state,
                             const raft::trace::NodeState& node, raft::Index index)
{
    if (state.isHearsay(node.id))
        return scene::aboutKnownLog(node, state);
    if (header.knows(raft::trace::Known::Disks))
        return text::standing(index, node.commitIndex, node.durableIndex);
    if (infersCommits(header) && isCommitInferred(node, index))
        return QCoreApplication::translate("ui::Standing", "told of its commit, but not seen to apply it");
    return index <= node.commitIndex
        ? QCoreApplication::translate("ui::Standing", "committed; durability unknown")
        : QCoreApplication::translate("ui::Standing", "not known to be committed; durability unknown");
}

} // namespace ui
