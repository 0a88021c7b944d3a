// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/ownquorums.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/claimkinds.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/consensus/quorumrule.h"

namespace ui::why {

namespace {

// The line may have changed since, so a claim about the past takes the count of its event or election.
int quorumOfClaim(const Claim& claim, const Evidence& evidence)
{
    const auto* at = claim.first<At>();
    if (const auto event = evidence.event(at != nullptr ? at->n : 0)) {
        if (const auto* reached = std::get_if<raft::why::QuorumReached>(reasons::whyOf(event->body)))
            return static_cast<int>(reached->needed);
        if (const auto* lost = std::get_if<raft::why::QuorumLost>(reasons::whyOf(event->body)))
            return static_cast<int>(lost->needed);
    }
    const auto& elections = evidence.run.timeline().leadership().elections();
    if (const auto* term = claim.first<raft::Term>(); term != nullptr && elections.contains(*term))
        return static_cast<int>(elections.at(*term).needed);
    const raft::trace::ClusterState& state = evidence.state;
    if (claim.kind == &says::lacksVotes)
        return static_cast<int>(
            neededToWin(state.rulesOf(claim.first<Nodes>()->front()))(state.voterCount()));
    const auto* leader = claim.first<raft::NodeId>();
    return static_cast<int>(
        neededToCommit(leader != nullptr ? state.rulesOf(*leader) : state.rules())(state.voterCount()));
}

} // namespace

Text formWithOwnQuorum(const Claim& claim, const Evidence& evidence)
{
    if (!rules::hasOwnQuorums(evidence.state))
        return {};
    const int needed = quorumOfClaim(claim, evidence);
    const ClaimKind* kind = claim.kind;
    if (kind == &says::splitVote)
        return Tr::tr("%1 split the vote of term %2, so none of them got %n votes.", nullptr, needed);
    if (kind == &says::splitSoFar)
        return Tr::tr("The votes of term %2 are split between %1, and none of them has %n votes.", nullptr,
                      needed);
    if (kind == &says::lacksVotes)
        return Tr::tr("%1 cannot get %n votes, because of %2.", nullptr, needed);
    if (kind == &says::leaderless)
        return Tr::tr("The cluster has no leader that %n voters follow.", nullptr, needed);
    if (kind == &says::keepsLosingQuorum)
        return Tr::tr("Since %2, a leader has stepped down %1 times because it did not hear from %n voters "
                      "in time, itself included.",
                      nullptr, needed);
    if (kind == &says::stepsDown)
        return Tr::tr("Unless it hears from %n voters, itself included, %1 steps down by %2.", nullptr,
                      needed);
    if (kind == &says::mayStillCommit)
        return Tr::tr("%1 may still commit entry %2: at least %n voters have either acknowledged it or not "
                      "seen a later term.",
                      nullptr, needed);
    if (kind == &says::majorityIsNotEnough)
        return Tr::tr(
            "Entry %1 has at least %n copies, but that alone does not make such an entry safe (Figure 8).",
            nullptr, needed);
    if (kind == &says::committed)
        return Tr::tr(
            "%1 committed entry %2 at %3, because it was from its own term and needed %n copies (%4).",
            nullptr, needed);
    return {};
}

} // namespace ui::why
