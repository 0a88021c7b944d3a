// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/byhand.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/why/estimate.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// A candidate that has lost stays a candidate until its next timeout, so its role alone says nothing.
bool canStillWin(const ClusterState& state, const NodeState& candidate)
{
    if (!isRunning(&candidate) || !isCampaigning(candidate))
        return false;
    const raft::index::CommitCheck check(state);
    return check.isMajority(candidate.id, candidate.configuration, [&](const NodeId& voter) {
        const auto vote = std::ranges::find(candidate.votes, voter, &VoteView::voter);
        if (vote == candidate.votes.end())
            return voter == candidate.id;
        if (vote->standing == VoteStanding::Refused)
            return false;
        return vote->standing == VoteStanding::Granted || check.reaches(candidate.id, voter);
    });
}

} // namespace

bool awaitsElectionByHand(const ClusterState& state)
{
    return state.electionsByHand && std::ranges::none_of(state.nodes, [&state](const NodeState& node) {
               return raft::index::canCommit(state, node) || canStillWin(state, node);
           });
}

Reason byHandReason(const Evidence& evidence)
{
    const std::uint64_t switched =
        evidence.last(evidence.all<AdminGiven>(), "by-hand", [](const trace::Event& event) {
            return std::get<AdminGiven>(event.body).electionsByHand().has_value();
        });
    return {Tr::tr("“Elections by hand” is on, so no election timer expires."),
            {},
            switched,
            {},
            {},
            awaitsElectionByHand(evidence.state) ? Reason::Weight::Blocks : Reason::Weight::Plain};
}

void tellElectionsByHand(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    if (!awaitsElectionByHand(state))
        return;
    std::vector<NodeId> winners;
    for (const Chance& chance : chancesOf(evidence)) {
        if (chance.wins() && state.node(chance.candidate)->role != Role::Leader)
            winners.push_back(chance.candidate);
    }
    if (winners.empty())
        return;
    std::ranges::sort(winners);
    addOnce(answer.reasons, byHandReason(evidence));
    addOnce(answer.reasons,
            {Tr::tr("An election can be won by %1.").arg(nodesInRows(winners)),
             cite::paper("5.2"),
             0,
             NodeRef{winners.front()},
             {},
             Reason::Weight::Helps});
    addSentence(answer.help,
                Tr::tr("Click a node's ring to start its election, or turn off “Elections by hand”."));
}

} // namespace ui::why
