// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/votemarks.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/votewords.h"
#include "raftcore/consensus/quorumrule.h"

#include <algorithm>

namespace ui::scene {

using raft::NodeId;
using raft::Role;
using raft::trace::ClusterState;
using raft::trace::NodeState;
using raft::trace::VoteStanding;
using raft::trace::VoteView;

namespace {

struct VoteMarksTr {
    RAFT_TR_CONTEXT(ui::Votes)
};

SeatRow rowOf(const NodeState& candidate, const std::vector<NodeId>& voters, const ClusterState& state)
{
    // A node that is leaving is not among the voters, and so gets no seat.
    std::vector<VoteView> votes{{candidate.id, VoteStanding::Granted}};
    votes.append_range(candidate.votes);
    std::ranges::stable_sort(votes, {}, &VoteView::receivedBy);
    SeatRow row{.needed = raft::neededToWin(state.rulesOf(candidate.id))(voters.size())};
    for (const VoteView& vote : votes) {
        if (vote.standing == VoteStanding::Granted && std::ranges::contains(voters, vote.voter)
            && row.taken.size() < row.needed)
            row.taken.push_back(vote.voter);
    }
    row.count = VoteMarksTr::tr("%1 of %2", "votes that a candidate has, and needs")
                    .arg(row.taken.size(), row.needed);
    return row;
}

std::optional<VoteArrow::Kind> kindOf(const VoteView& vote, const ClusterState& state, bool isAsking)
{
    using enum VoteArrow::Kind;
    if (vote.standing == VoteStanding::Granted)
        return Received;
    if (isAsking && vote.standing != VoteStanding::Refused)
        return std::nullopt;
    if (vote.standing == VoteStanding::GrantedInFlight)
        return Cast;
    if (vote.isGranted)
        return Lost;
    // A refusal may answer a request of an earlier term, but the candidate cannot tell that.
    const bool isDenied =
        state.viewpoint.isEmpty() ? vote.denial.has_value() : vote.standing == VoteStanding::Refused;
    return isDenied ? std::optional(Denied) : std::nullopt;
}

// The vote of a node whose candidate keeps no record of it.
std::optional<VoteArrow::Kind> kindOfOwnVote(const NodeState& voter, const ClusterState& state)
{
    const NodeState* candidate = voter.votedFor ? state.node(*voter.votedFor) : nullptr;
    if (candidate == nullptr || candidate == &voter || voter.leader || !voter.up)
        return std::nullopt;
    if (voter.id == state.viewpoint) // It cannot know more, and a restart makes it forget even the request.
        return voter.observed.peer(candidate->id) != nullptr ? std::optional(VoteArrow::Kind::Cast)
                                                             : std::nullopt;
    if (voter.currentTerm != state.openElection)
        return std::nullopt;
    if (!candidate->up || candidate->role != Role::Candidate || candidate->currentTerm != voter.currentTerm)
        return candidate->disk.id != raft::trace::unknownDisk || candidate->currentTerm > voter.currentTerm
            ? VoteArrow::Kind::Wasted
            : VoteArrow::Kind::Cast; // The candidate's own log may be missing.
    return !std::ranges::contains(candidate->votes, voter.id, &VoteView::voter)
        ? std::optional(VoteArrow::Kind::Cast)
        : std::nullopt;
}

// The first node of the focus that campaigns, or else the candidate that one of them has voted for.
NodeId candidateIn(const Focus& focus, const std::vector<VoteArrow>& arrows, const ClusterState& state)
{
    for (const NodeId& id : focus.nodes) {
        if (const NodeState* node = state.node(id); node != nullptr && isCampaigning(*node))
            return id;
    }
    const auto own = std::ranges::find_if(arrows, [&focus](const VoteArrow& arrow) {
        return arrow.kind != VoteArrow::Kind::Denied && focus.has(arrow.voter);
    });
    return own != arrows.end() ? own->candidate : NodeId();
}

} // namespace

bool knowsSeats(const raft::trace::Header& header)
{
    return header.knows(raft::trace::Known::Votes) && header.knows(raft::trace::Known::Messages);
}

std::vector<Seats> seatsOf(const ClusterState& state)
{
    std::vector<Seats> all;
    for (const NodeState& node : state.nodes) {
        const raft::Configuration& own = node.configuration;
        if (!isCampaigning(node) || own.voters.empty())
            continue;
        Seats& seats = all.emplace_back(Seats{node.id, node.currentTerm, node.role == Role::PreCandidate});
        if (own.isJoint())
            seats.rows.push_back(rowOf(node, own.outgoing, state));
        seats.rows.push_back(rowOf(node, own.voters, state));
        if (own.isJoint()) {
            seats.rows.front().title = VoteMarksTr::tr("old", "voters");
            seats.rows.back().title = VoteMarksTr::tr("new", "voters");
        }
        seats.isBar = state.nodes.size() > maxNodesWithSeats;
    }
    return all;
}

std::vector<VoteArrow> arrowsOf(const ClusterState& state, const Focus& focus, bool isAsking)
{
    std::vector<VoteArrow> arrows;
    for (const NodeState& node : state.nodes) {
        if (const auto kind = isAsking ? std::nullopt : kindOfOwnVote(node, state))
            arrows.push_back({node.id, node.votedFor.value_or(NodeId()), node.currentTerm, *kind});
        if (!isCampaigning(node))
            continue;
        for (const VoteView& vote : node.votes) {
            if (const auto kind = kindOf(vote, state, isAsking))
                arrows.push_back({vote.voter, node.id, node.currentTerm, *kind,
                                  node.role == Role::PreCandidate,
                                  vote.denial.value_or(raft::trace::Denial::Unknown)});
        }
    }
    if (state.nodes.size() > maxNodesWithSeats) {
        const NodeId candidate = candidateIn(focus, arrows, state);
        std::erase_if(arrows, [&candidate](const VoteArrow& arrow) { return arrow.candidate != candidate; });
    }
    return arrows;
}

Text about(const VoteArrow& arrow)
{
    const Text vote = voteSentence(arrow.voter, arrow.candidate, arrow.isPre);
    switch (arrow.kind) {
    case VoteArrow::Kind::Cast:
        return text::twoSentences(vote, VoteMarksTr::tr("Its reply is not known to have arrived."));
    case VoteArrow::Kind::Received:
        return text::twoSentences(vote, VoteMarksTr::tr("Its reply has arrived."));
    case VoteArrow::Kind::Lost:
        return text::twoSentences(vote, VoteMarksTr::tr("Its reply was lost."));
    case VoteArrow::Kind::Wasted:
        return text::twoSentences(vote, VoteMarksTr::tr("That candidate no longer runs in this term."));
    case VoteArrow::Kind::Denied:
        break;
    }
    return denialSentence(arrow.voter, arrow.candidate, arrow.denial, arrow.isPre);
}

Text about(const Seats& seats)
{
    TextList lines;
    for (const SeatRow& row : seats.rows) {
        const Text has =
            (seats.isPre ? VoteMarksTr::tr("%1 has %2 of the %3 pre-votes that it needs: %4.")
                         : VoteMarksTr::tr("%1 has %2 of the %3 votes that it needs: %4."))
                .arg(text::of(seats.candidate), row.taken.size(), row.needed, text::nodes(row.taken));
        lines.push_back(row.title.isEmpty() ? has : "(" + row.title + ") " + has);
    }
    return Text::join(lines, "\n");
}

bool isElectionInFocus(const ClusterState& state, raft::Time playhead, raft::Duration stay)
{
    const bool hasCandidate = std::ranges::any_of(state.nodes, raft::trace::isCampaigning);
    const raft::Time fresh = playhead - std::max(stay, state.tuning.electionTimeoutMin);
    const NodeState* own = state.node(state.viewpoint);
    const bool hasLeader = own != nullptr ? own->leader.has_value() : state.leader() != nullptr;
    const bool hasVoted = own != nullptr && own->votedFor; // A node knows no other's role.
    if (!hasLeader && (hasCandidate || hasVoted || !state.electionsByHand))
        return true;
    // A leader that serves clients is the news, whatever a stray candidate does.
    if (!state.requests.empty() || (!state.answers.empty() && state.answers.back().answeredAt > fresh))
        return false;
    const bool isLogBroken = !state.violations.empty() && !state.violations.back().index.isZero();
    return hasCandidate || (state.lastCampaignEnd > fresh && !isLogBroken);
}

} // namespace ui::scene
