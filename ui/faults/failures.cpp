// SPDX-License-Identifier: MIT
#include "ui/faults/failures.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/faults/tr.h"

namespace ui::faults {

std::vector<Failure> failuresIn(const raft::trace::ClusterState& state)
{
    std::vector<Failure> failures;
    for (const raft::trace::NodeState& node : state.nodes) {
        if (const auto* failed = node.failure())
            failures.push_back({node.id, Tr::tr("%1 has stopped: %2").arg(text::of(node.id), text::plain(failed->error, 500))});
    }
    return failures;
}

} // namespace ui::faults
