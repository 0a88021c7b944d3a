// SPDX-License-Identifier: MIT
// The words beside a node: its role, its vote and its note.
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"

#include <algorithm>

namespace ui::scene {

using raft::Role;
using raft::trace::ClusterState;
using raft::trace::NodeState;
using raft::trace::VoteView;

namespace {

struct NodeLabelTr {
    RAFT_TR_CONTEXT(ui::ClusterPainter)
};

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

// A node gives its reason for denying the newest of the candidates. Its vote needs no words, because it is an arrow.
Text denialOf(const NodeState& node, const ClusterState& state)
{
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
    }
    return denial;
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
    return !std::ranges::contains(members->voters, node.id)  ? NodeLabelTr::tr("old voter")
        : !std::ranges::contains(members->outgoing, node.id) ? NodeLabelTr::tr("new voter")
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

Text noteOf(const NodeState& node, const ClusterState& state)
{
    if (state.isHearsay(node.id))
        return {};
    TextList lines{node.up ? denialOf(node, state) : Text(), remarkOn(node, state.members())};
    std::erase(lines, Text());
    return Text::join(lines, "\n");
}

} // namespace ui::scene
