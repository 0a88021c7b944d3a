// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/memberchange.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/entries.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

std::vector<NodeId> catchingUp(const NodeState* leader)
{
    std::vector<NodeId> nodes;
    if (leader == nullptr || !leader->change || !leader->change->isUnderWay())
        return nodes;
    for (const CatchUpView& newcomer : leader->change->newcomers) {
        if (!newcomer.done && !leader->configuration.isVoter(newcomer.peer))
            nodes.push_back(newcomer.peer);
    }
    return nodes;
}

// The nodes that hold up a change: new ones that cannot catch up, or else the silent voters of a new configuration
// that has no majority without them.
std::vector<NodeId> silentNodes(const ClusterState& state)
{
    const NodeState* leader = state.leader();
    const raft::index::CommitCheck check(state);
    const Counts answers = [&](const NodeId& id) {
        return leader != nullptr ? check.reaches(leader->id, id) : isRunning(state.node(id));
    };
    std::vector<NodeId> nodes = catchingUp(leader);
    const Configuration* members = state.members();
    if (nodes.empty() && members != nullptr
        && (members->isJoint() || state.membersIndex() > state.highestCommit)) {
        const std::vector<Half> halves = halvesOf(*members, state);
        // If the old voters have no majority either, the change is not what stops the cluster.
        if (!isQuorum({halves.back()}, answers)
            && (halves.size() == 1 || isQuorum({halves.front()}, answers)))
            nodes = halves.back().voters;
    }
    std::erase_if(nodes, answers);
    return nodes;
}

void tellCatchUpCauses(const Evidence& evidence, const NodeState& leader, const std::vector<NodeId>& nodes,
                       Answer& answer)
{
    const ClusterState& state = evidence.state;
    answer.reasons.push_back(
        {Tr::tr("A new node first catches up as a learner, so that it does not hold up commits."),
         cite::dissertation("4.2.1"), 0, NodeRef{nodes.front()}, Rule::CatchUpFirst, Reason::Weight::Plain});
    const Goal slowest = [&](const Conditions& conditions) {
        Estimate worst{Wait()};
        for (const NodeId& id : nodes) {
            if (const NodeState* node = state.node(id)) {
                const Estimate own = replicationGoal(evidence, leader, *node)(conditions);
                worst = own.takes >= worst.takes ? own : worst;
            }
        }
        return worst;
    };
    const ChangeView& change = *leader.change;
    const Time until = change.isUnderWay() ? evidence.playhead : change.at;
    const Symptom unfinished{.kind = Symptom::Kind::ChangeUnfinished,
                             .from = change.since,
                             .until = until + 5 * state.tuning.electionTimeoutMax};
    tellDiagnosis(evidence, diagnose(evidence, slowest, {evidence.firstAt(change.since), state.n, true}),
                  unfinished, answer);
}

} // namespace

Text blockedChangeWords(const ClusterState& state)
{
    const std::vector<NodeId> nodes = silentNodes(state);
    if (nodes.empty())
        return {};
    const auto isDown = [&](const NodeId& id) { return state.node(id) == nullptr || !state.node(id)->up; };
    const auto isStopped = [&](const NodeId& id) { return !isRunning(state.node(id)); };
    const bool isOne = nodes.size() == 1;
    Text words = Tr::tr("The membership change waits for %1, which the leader cannot reach.");
    if (std::ranges::all_of(nodes, isDown))
        words = isOne ? Tr::tr("The membership change waits for %1, which is down.")
                      : Tr::tr("The membership change waits for %1, which are down.");
    else if (std::ranges::all_of(nodes, isStopped))
        words = isOne ? Tr::tr("The membership change waits for %1, which is paused.")
                      : Tr::tr("The membership change waits for %1, which are not running.");
    return words.arg(nodesInRows(nodes));
}

Text blockedVotersWords(const ClusterState& state)
{
    return catchingUp(state.leader()).empty() ? blockedChangeWords(state) : Text();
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

void answerMemberChange(const Evidence& evidence, const NodeState& leader, Answer& answer)
{
    const ClusterState& state = evidence.state;
    if (!leader.change || (!leader.change->isUnderWay() && !hasChangeFailed(leader))) {
        answer.verdict = Tr::tr("No membership change is under way.");
        return;
    }
    const ChangeView& change = *leader.change;
    const Text who = text::of(leader.id);
    const Text began = Tr::tr("%1 has been working on it since %2.").arg(who, text::clock(change.since));
    std::vector<NodeId> awaited = catchingUp(&leader);
    if (hasChangeFailed(leader)) {
        awaited = {std::get<raft::why::CatchUpFailed>(change.why).peer};
        beginWith(answer,
                  Tr::tr("The membership change was given up, because %1 did not catch up in time.")
                      .arg(text::of(awaited.front())));
        addSentence(
            answer.verdict,
            Tr::tr("%1 waited from %2 to %3.").arg(who, text::clock(change.since), text::clock(change.at)));
        for (const CatchUpView& newcomer : change.newcomers) {
            if (!newcomer.done && !isAmong(awaited, newcomer.peer))
                awaited.push_back(newcomer.peer);
        }
    } else if (awaited.empty()) {
        beginWith(answer, blockedChangeWords(state));
        beginWith(answer, Tr::tr("The membership change waits for an entry to be committed."));
        addSentence(answer.verdict, began);
        if (Answer entry; leader.log.lastIndex() > leader.commitIndex) {
            answerNotCommitted(evidence, {leader.id, awaitedBy(state, leader)}, entry);
            continueWith(answer, entry);
        }
        return;
    } else {
        beginWith(answer, blockedChangeWords(state));
        beginWith(answer,
                  Tr::tr("The membership change waits for %1 to catch up.").arg(nodesInRows(awaited)));
        addSentence(answer.verdict, began);
        addSentence(answer.verdict, Tr::tr("It changes the voters only after every new node has caught up."));
    }
    if (raft::index::canCommit(state, leader))
        answer.reasons.push_back({Tr::tr("The voters are still %1, and they can commit other entries.")
                                      .arg(nodesInRows(votersOf(leader.configuration))),
                                  {},
                                  0,
                                  NodeRef{leader.id},
                                  {},
                                  Reason::Weight::Helps});
    tellCatchUpCauses(evidence, leader, awaited, answer);
}

} // namespace ui::why
