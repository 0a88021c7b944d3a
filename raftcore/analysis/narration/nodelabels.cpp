// SPDX-License-Identifier: MIT
// The words beside a node: its role, its vote and its note.
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/consensus/quorumrule.h"

#include <algorithm>

namespace ui::scene {

using raft::Role;
using raft::trace::ClusterState;
using raft::trace::NodeState;
using raft::trace::VoteStanding;
using raft::trace::VoteView;

namespace {

struct NodeLabelTr {
    RAFT_TR_CONTEXT(ui::ClusterPainter)
};

bool isAmong(const std::vector<raft::NodeId>& nodes, const raft::NodeId& node)
{
    return std::ranges::find(nodes, node) != nodes.end();
}

Text tallyOf(const NodeState& node, const raft::Configuration& own, const raft::RuleBook& rules)
{
    const auto hasGranted = [&node](const raft::NodeId& voter) {
        const auto vote = std::ranges::find(node.votes, voter, &VoteView::voter);
        return voter == node.id || (vote != node.votes.end() && vote->standing == VoteStanding::Granted);
    };
    if (own.isJoint()) // No single number of votes is enough.
        return NodeLabelTr::tr("old %1/%2, new %3/%4", "votes of the old and of the new voters")
            .arg(std::ranges::count_if(own.outgoing, hasGranted), own.outgoing.size(),
                 std::ranges::count_if(own.voters, hasGranted), own.voters.size());
    const bool countsItself = own.voters.empty() || own.isVoter(node.id); // A node that is leaving does not.
    const int votes = (countsItself ? 1 : 0)
        + static_cast<int>(std::ranges::count(node.votes, VoteStanding::Granted, &VoteView::standing));
    const Text has = node.role == Role::Candidate ? NodeLabelTr::tr("%n votes", nullptr, votes)
                                                  : NodeLabelTr::tr("%n pre-votes", nullptr, votes);
    return withMajority(has, raft::neededToWin(rules)(own.voters.size()), own.voters.size());
}

// The words stand beside the voter, so they name the candidate wherever they are about it.
Text denialText(raft::trace::Denial denial, const Text& candidate)
{
    using enum raft::trace::Denial;
    Text denied = NodeLabelTr::tr("denied %1", "a candidate").arg(candidate);
    switch (denial) {
    case AlreadyVoted:
        return denied + "\n" + NodeLabelTr::tr("(one vote per term)");
    case LogBehind:
        return denied + "\n" + NodeLabelTr::tr("(%1's log is behind)").arg(candidate);
    case OldTerm:
        return denied + "\n" + NodeLabelTr::tr("(%1's term is old)").arg(candidate);
    case LeaderAlive:
        return denied + "\n" + NodeLabelTr::tr("(there is a leader)");
    case Unknown:
        break;
    }
    return denied;
}

// A node shows its vote while its candidate campaigns, and its answer to the newest of the candidates.
TextList answersOf(const NodeState& node, const ClusterState& state)
{
    Text granted;
    Text denial;
    const NodeState* denied = nullptr;
    for (const NodeState& candidate : state.nodes) {
        const auto vote = std::ranges::find(candidate.votes, node.id, &VoteView::voter);
        if (!isCampaigning(candidate) || vote == candidate.votes.end())
            continue;
        if (vote->denial && (denied == nullptr || candidate.roleSince > denied->roleSince)) {
            denied = &candidate;
            denial = denialText(*vote->denial, text::of(candidate.id));
        }
        const bool isGranted =
            vote->standing == VoteStanding::Granted || vote->standing == VoteStanding::GrantedInFlight;
        if (candidate.role == Role::PreCandidate && isGranted && granted.isEmpty())
            granted = NodeLabelTr::tr("would vote for %1").arg(text::of(candidate.id));
        if (candidate.role == Role::Candidate && node.votedFor == candidate.id && !node.leader
            && node.currentTerm == candidate.currentTerm && !isPlayedByMoves(state))
            granted = NodeLabelTr::tr("voted for %1").arg(text::of(candidate.id));
    }
    return {granted, denial};
}

Text remarkOn(const NodeState& node, const raft::Configuration* members)
{
    if (node.up && node.incoming) {
        const std::uint64_t percent =
            node.incoming->total > 0 ? node.incoming->offset * 100 / node.incoming->total : 0;
        return percent > 0 ? NodeLabelTr::tr("receiving snapshot: %1%").arg(percent)
                           : NodeLabelTr::tr("receiving snapshot");
    }
    const bool keepsRole = node.up && (node.role == Role::Leader || isCampaigning(node));
    if (keepsRole && members != nullptr && !members->voters.empty() && !members->isMember(node.id))
        return NodeLabelTr::tr("not a member");
    // A node that lacks the joint entry still goes by the old configuration alone.
    if (members == nullptr || !members->isJoint() || !members->isVoter(node.id)
        || node.configuration != *members)
        return {};
    return !isAmong(members->voters, node.id)  ? NodeLabelTr::tr("old voter")
        : !isAmong(members->outgoing, node.id) ? NodeLabelTr::tr("new voter")
                                               : NodeLabelTr::tr("old and new voter");
}

Text ballotOf(const NodeState& node)
{
    return node.votedFor ? NodeLabelTr::tr("voted for %1").arg(text::of(*node.votedFor))
                         : NodeLabelTr::tr("votedFor empty");
}

// Two digits are all that can be read while it counts.
Text ageOf(raft::Duration age, raft::Duration shortest)
{
    if (age < std::max<raft::Duration>(shortest, std::chrono::milliseconds(1)))
        return NodeLabelTr::tr("just now");
    raft::Duration unit = std::chrono::milliseconds(1);
    while (age >= 100 * unit)
        unit *= 10;
    return NodeLabelTr::tr("%1 ago", "a duration").arg(text::duration(age - age % unit));
}

NodeLabel labelOfHearsay(const NodeState& node, const ClusterState& state, const NodeFacts& facts)
{
    const NodeState& own = *state.node(state.viewpoint);
    const raft::trace::Observed::Peer* heard = own.observed.peer(node.id);
    NodeLabel label{.role = NodeLabelTr::tr("role unknown")};
    if (heard != nullptr) {
        label.status = ageOf(state.t - heard->at, facts.shortestAge);
        label.ballot = NodeLabelTr::tr("last: %1", "the name of a message").arg(nameOf(*heard->msg));
    } else if (own.up) {
        label.ballot = NodeLabelTr::tr("nothing heard");
    }
    return label;
}

} // namespace

NodeLabel labelOf(const NodeState& node, const ClusterState& state, NodeFacts facts)
{
    if (state.isHearsay(node.id))
        return labelOfHearsay(node, state, facts);
    NodeLabel label;
    label.role = !node.up                                  ? NodeLabelTr::tr("down")
        : !facts.knowsRoles && node.role == Role::Follower ? NodeLabelTr::tr("role unknown")
                                                           : Narrator::role(node.role);
    label.status = label.role;
    label.isTroubled = !node.up || node.paused;
    if (node.id == state.viewpoint) {
        label.ballot = node.up
            ? ballotOf(node) + "\ncommitIndex " + text::of(node.commitIndex)
            : NodeLabelTr::tr("on disk: term %1").arg(text::of(node.currentTerm)) + "\n" + ballotOf(node);
    } else if (node.up && isPlayedByMoves(state) && !node.currentTerm.isZero()) {
        label.ballot = ballotOf(node);
    }
    if (!node.up)
        return label;

    const raft::Configuration* members = state.members();
    const bool knowsMembers = members != nullptr && !members->voters.empty();
    const raft::Configuration& own = knowsMembers ? node.configurationOr(*members) : node.configuration;
    const bool keepsRole = node.role == Role::Leader || isCampaigning(node);
    const bool isOutsider = knowsMembers && !members->isMember(node.id) && !keepsRole;
    if (node.paused)
        label.status = NodeLabelTr::tr("paused");
    else if (isOutsider) // A node may never learn that it was removed.
        (own.isMember(node.id) ? label.remark : label.status) = NodeLabelTr::tr("not a member");
    else if (node.role == Role::Learner && own.isVoter(node.id)) // Only a lost disk takes a voter's vote.
        label.status = NodeLabelTr::tr("recovering");
    else if (facts.lacksMajority)
        label.remark = state.rulesOf(node.id).copiesToCommit() != 0 || state.violationCount > 0
            ? NodeLabelTr::tr("cannot commit")
            : NodeLabelTr::tr("no majority");
    return label;
}

Text noteOf(const NodeState& node, const ClusterState& state, bool knowsVotes)
{
    if (state.isHearsay(node.id))
        return {};
    const raft::Configuration* members = state.members();
    TextList lines;
    if (knowsVotes && isCampaigning(node)) {
        const raft::Configuration& own =
            members != nullptr ? node.configurationOr(*members) : node.configuration;
        lines = {tallyOf(node, own, state.rulesOf(node.id))};
    } else if (knowsVotes && node.up) {
        lines = answersOf(node, state);
    }
    lines.push_back(remarkOn(node, members));
    std::erase(lines, Text());
    return Text::join(lines, "\n");
}

} // namespace ui::scene
