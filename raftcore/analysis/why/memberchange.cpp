// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/memberchange.h"

#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/predictions.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

Nodes catchingUp(const NodeState& leader)
{
    Nodes nodes;
    for (const CatchUpView& newcomer : leader.change->newcomers) {
        if (!newcomer.done && !leader.configuration.isVoter(newcomer.peer))
            nodes.push_back(newcomer.peer);
    }
    return nodes;
}

} // namespace

bool isChangeBlocked(const ClusterState& state, const NodeState& leader)
{
    if (!leader.change || !leader.change->isUnderWay())
        return false;
    const raft::index::Judge judge(state);
    return !std::ranges::all_of(catchingUp(leader),
                                [&](const NodeId& id) { return judge.reaches(leader.id, id); });
}

bool isChangeOverdue(const ClusterState& state, const NodeState& leader)
{
    return leader.change && leader.change->isUnderWay()
        && state.t - leader.change->since > state.tuning.electionTimeoutMax;
}

bool hasChangeFailed(const NodeState& leader)
{
    return leader.change && leader.change->what == MembersChanging::What::GivenUp
        && std::holds_alternative<raft::why::CatchUpFailed>(leader.change->why);
}

void answerMemberChange(Draft& draft, const NodeState& leader)
{
    if (!leader.change)
        return;
    draft.blameWait({Symptom::Kind::ChangeUnfinished}, draft.evidence.firstAt(leader.change->since),
                    leader.id, {Rule::FastBacktracking});
    Nodes awaited = catchingUp(leader);
    if (hasChangeFailed(leader)) {
        awaited = {std::get<raft::why::CatchUpFailed>(leader.change->why).peer};
        draft.say(says::changeGivenUp(awaited.front(), leader.id));
    } else if (awaited.empty()) {
        draft.say(says::awaitsConfiguration(leader.id));
        return answerNotCommitted(draft, leader, awaitedBy(draft.state, leader));
    } else {
        draft.say(says::awaitsCatchUp(awaited, leader.id));
    }
    std::vector<raft::index::NodeObstacle> newcomers;
    std::ranges::transform(awaited, std::back_inserter(newcomers),
                           [&](const NodeId& id) { return draft.judge.acknowledges(id, leader.id); });
    tellObstacles(draft, leader.id, newcomers);
    if (const NodeState* first = draft.state.node(awaited.front());
        newcomers.front().counts() && first->log.lastIndex() < leader.log.lastIndex())
        answerBehind(draft, *first);
    tellWhetherItCommits(draft, leader);
}

} // namespace ui::why
