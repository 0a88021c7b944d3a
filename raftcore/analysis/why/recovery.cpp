// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/recovery.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

std::uint64_t lastForcedRecovery(const Evidence& evidence)
{
    return evidence.last(evidence.all<AdminGiven>(), "forced", [](const Event& event) {
        return std::get<AdminGiven>(event.body).what == "force-recovery";
    });
}

std::uint64_t lostWrites(const Evidence& evidence, const NodeState& node)
{
    const std::uint64_t n = evidence.last(evidence.all<DiskChanged, EntryAppended>(node.id));
    return evidence.as<DiskChanged>(n) ? n : 0;
}

bool isRecovering(const Evidence& evidence, const NodeState& node)
{
    // Its role does not show it while it is down, or if it has forgotten the change that made it a voter.
    if (!node.log.lastIndex().isZero() || (node.up && node.configuration.isVoter(node.id)))
        return node.hasLostDisk();
    const auto change = evidence.as<DiskChanged>(lostWrites(evidence, node));
    return change && change->why.code == DiskChange::Wiped;
}

bool tellLostDisks(Draft& draft)
{
    const Evidence& evidence = draft.evidence;
    const Configuration& members = *draft.state.members();
    Nodes lost = votersOf(members);
    std::erase_if(lost, [&](const NodeId& id) {
        return draft.state.node(id) == nullptr || !isRecovering(evidence, *draft.state.node(id));
    });
    const auto intact =
        draft.judge.count({}, members, [&](const NodeId& id) { return !std::ranges::contains(lost, id); });
    if (intact.isEnough())
        return false;
    // A forced recovery ends with the node's next commit, or when the node stops.
    const auto forced = evidence.event(lastForcedRecovery(evidence));
    const bool isForcing =
        forced && evidence.last(evidence.all<CommitAdvanced, Stopped>(forced->node)) < forced->n;
    if (!isForcing)
        draft.suggest(cluster::command::ForceRecovery());
    if (2 * intact.have >= intact.voters)
        return false;
    draft.say(isForcing ? says::forcingRecovery(forced->node, {forced->n}) : says::tooFewDisks(intact));
    draft.say(says::lostDisks(lost));
    return true;
}

} // namespace ui::why
