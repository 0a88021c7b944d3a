// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/narration/text.h"
#include "raftcore/trace/clusterstate.h"

#include <QCoreApplication>

namespace ui {

// Whether an entry is committed and durable on a node, as far as the trace knows.
inline QString entryStanding(const raft::trace::Header& header, const raft::trace::NodeState& node,
                             raft::Index index)
{
    if (header.knows(raft::trace::Known::Disks))
        return text::standing(index, node.commitIndex, node.durableIndex);
    return index <= node.commitIndex
        ? QCoreApplication::translate("ui::Standing", "committed; durability unknown")
        : QCoreApplication::translate("ui::Standing", "not known to be committed; durability unknown");
}

} // namespace ui
