// SPDX-License-Identifier: MIT
#include "ui/faults/hints.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace ui {

using namespace raft::trace;

namespace {

struct HintTr {
    Q_DECLARE_TR_FUNCTIONS(ui::hints)
};

// Whoever was removed does not count, running or not; while joint, each of the two sets needs its own majority.
struct Running {
    std::size_t up = 0, all = 0;
    bool isMajority() const { return 2 * up > all; }
};

Running runningOf(const ClusterState& state, const std::vector<raft::NodeId>& voters)
{
    const auto runs = [&state](const raft::NodeId& id) {
        const NodeState* node = state.node(id);
        return node && node->up;
    };
    return {static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), runs)), voters.size()};
}

} // namespace

QString hintFor(const ClusterState& state, bool isAlive)
{
    if (!isAlive)
        return HintTr::tr("This is a recording. Drag the playhead, or step with the comma and period keys.");
    const NodeState* leader = state.leader();
    const raft::Configuration* members = state.members();
    Running running = runningOf(state, members ? members->voters : std::vector<raft::NodeId>());
    if (members && members->isJoint() && running.isMajority()) {
        const Running outgoing = runningOf(state, members->outgoing);
        running = outgoing.isMajority() ? running : outgoing;
    }
    if (state.excusedCount > 0 && state.excusedCount == state.violationCount && !rules::isAnyOfSafety(state.rulesEverOff))
        return HintTr::tr("A fault or command broke one of Raft's assumptions, so this is not a bug. The Events panel shows which.");
    if (state.violationCount > 0)
        return HintTr::tr("A property was violated. The red events in the Events panel led to it.");
    if (members && !running.isMajority())
        return HintTr::tr("Only %1 of %2 nodes are up, and an election needs a majority. Press H to restart the others.")
            .arg(running.up)
            .arg(running.all);
    const bool parted = std::any_of(state.faults.begin(), state.faults.end(), [](const ActiveFault& f) { return std::holds_alternative<fault::Partition>(f.fault); });
    if (parted && leader)
        return HintTr::tr("Right-click a node on each side and append an entry. Only a majority can commit. Then press H to heal, and watch the logs.");
    if (!leader)
        return HintTr::tr("There is no leader. The first node whose ring runs out starts an election. Press T to make the selected node time out now.");
    if (state.highestCommit.value() <= 1)
        return HintTr::tr("Press A to append an entry. It has a dashed outline until the node knows that it is committed.");
    if (state.highestTerm.value() <= 1)
        return HintTr::tr("Press L to kill the leader %1, and watch who takes over.").arg(text::of(leader->id));
    if (running.up < running.all)
        return HintTr::tr("Press H to restart the node. It returns with whatever is on its disk.");
    return HintTr::tr("Drag a line across the picture to partition the cluster.");
}

std::vector<ActiveFault> wrongNow(const ClusterState& state)
{
    std::vector<ActiveFault> wrong = state.faults;
    const raft::Configuration* members = state.members();
    std::erase_if(wrong, [members](const ActiveFault& active) {
        const auto* down = std::get_if<fault::Down>(&active.fault);
        return down && members && !members->isMember(down->node);
    });
    return wrong;
}

} // namespace ui
