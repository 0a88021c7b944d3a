// SPDX-License-Identifier: MIT
#include "app/cli/timingwatch.h"

#include "app/cli/terminal.h"
#include "raftcore/consensus/rulebook.h"
#include "raftcore/analysis/narration/timing.h"

#include <algorithm>

namespace cli {

void TimingWatch::look(const raft::trace::ClusterState& state)
{
    const bool hasPreVote = std::all_of(state.nodes.begin(), state.nodes.end(),
                                        [&](const auto& node) { return state.rulesOf(node.id).isOn(raft::Rule::PreVote); });
    const raft::Duration slowest = ui::timing::slowestAnswer(state, m_header);
    QString warning = ui::timing::warning(state.tuning, slowest, hasPreVote);
    for (const raft::trace::NodeState& node : state.nodes) {
        if (warning.isEmpty() && node.ownTuning)
            warning = ui::timing::warning(*node.ownTuning, slowest, hasPreVote);
    }
    if (!warning.isEmpty() && !m_hasWarned)
        Terminal::problem(warning);
    m_hasWarned = !warning.isEmpty();
}

} // namespace cli
