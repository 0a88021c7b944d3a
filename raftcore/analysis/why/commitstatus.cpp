// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/commitstatus.h"

#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/leader.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::Judge, raft::index::Obstacle, raft::index::VoterCount;

namespace {

// Names the first kind of obstacle that takes the majority away by itself.
Text blockageOf(const Judge& judge, const NodeState& leader)
{
    const Text who = text::of(leader.id);
    const raft::index::Ruling ruling = judge.canCommit(leader);
    if (!ruling.own.counts())
        return (leader.paused ? Tr::tr("%1 is paused") : Tr::tr("%1's disk is failing")).arg(who);
    const std::size_t voters = ruling.voters.size();
    const auto countWithout = [&](Obstacle obstacle) {
        return judge.count(leader.id, leader.configuration,
                           [hindered = ruling.votersWith(obstacle)](const NodeId& id) {
                               return !std::ranges::contains(hindered, id);
                           });
    };
    if (voters == 1 && ruling.votersWith(Obstacle::StalledDisk) == Nodes{leader.id})
        return Tr::tr("%1's disk is stalled").arg(who);
    for (const auto& [obstacle, words] : {std::pair(Obstacle::Down, Tr::tr("%1 of %2 voters down")),
                                          {Obstacle::Paused, Tr::tr("%1 of %2 voters paused")},
                                          {Obstacle::LostDisk, Tr::tr("%1 of %2 disks lost")},
                                          {Obstacle::StalledDisk, Tr::tr("%1 of %2 disks stalled")},
                                          {Obstacle::FailingDisk, Tr::tr("%1 of %2 disks failing")}}) {
        if (!countWithout(obstacle).isEnough())
            return words.arg(ruling.votersWith(obstacle).size(), voters);
    }
    const auto has = [&ruling](Obstacle obstacle) { return !ruling.votersWith(obstacle).empty(); };
    const VoterCount reached = judge.count(leader.id, leader.configuration,
                                           [&](const NodeId& id) { return judge.reaches(leader.id, id); });
    if (!reached.isEnough() && !has(Obstacle::LostDisk)
        && has(Obstacle::RepliesStopped) != has(Obstacle::RequestsStopped)) {
        const Text words = has(Obstacle::RepliesStopped) ? Tr::tr("%1 hears %2 of %3")
            : reached.half == VoterCount::Half::Only     ? Tr::tr("%1 reaches %2 of %3")
            : reached.half == VoterCount::Half::New      ? Tr::tr("%1 reaches %2 of %3 new")
                                                         : Tr::tr("%1 reaches %2 of %3 old");
        return words.arg(who, reached.have, reached.voters);
    }
    if (has(Obstacle::LaterTerm))
        return Tr::tr("%1's term is over").arg(who);
    return (has(Obstacle::LostDisk) || has(Obstacle::OtherCommits) ? Tr::tr("only %1 of %2 count", "voters")
                                                                   : Tr::tr("only %1 of %2 can reply"))
        .arg(ruling.count.have, ruling.count.voters);
}

VoterCount runningVoters(const ClusterState& state)
{
    return Judge(state).count(state.nodes.front().id, *state.members(),
                              [&](const NodeId& id) { return isRunning(state.node(id)); });
}

// The terms of the present election that have failed; empty if none has.
Text failuresSoFar(const ClusterState& state, const raft::index::Timeline& timeline)
{
    const std::vector<ElectionRun> elections = electionsUpTo(timeline.leadership(), state.n);
    if (elections.empty() || elections.back().winner != nullptr)
        return {};
    // Terms that a cut-off node began before the outage are no part of it.
    const raft::index::Outage* outage = outageAt(timeline.outages(), state.t);
    int failed = 0, split = 0;
    for (const Term term : elections.back().failed()) {
        if (outage != nullptr && !std::ranges::binary_search(outage->failedTerms, term))
            continue;
        ++failed;
        split += timeline.leadership().elections().at(term).result() == raft::index::Election::Result::Split
            ? 1
            : 0;
    }
    if (failed == 0)
        return {};
    return split == failed ? Tr::tr("%n split votes so far", nullptr, split)
                           : Tr::tr("%n terms have failed", nullptr, failed);
}

Text whyNoLeaderBriefly(const ClusterState& state, const raft::index::Timeline* timeline)
{
    if (isStartingUp(state))
        return Tr::tr("no leader yet");
    switch (deadlockOf(state)) {
    case Deadlock::TooFewRunning: {
        const VoterCount running = runningVoters(state);
        return Tr::tr("only %1 of %2 running", "voters").arg(running.have, running.voters);
    }
    case Deadlock::NoMajority:
        return rules::hasOwnQuorums(state) ? Tr::tr("no node can win") : Tr::tr("no majority anywhere");
    case Deadlock::NoWinner:
        return Tr::tr("no node can win");
    case Deadlock::None:
        break;
    }
    const Judge judge(state);
    if (state.electionsByHand && std::ranges::none_of(state.nodes, [&](const NodeState& node) {
            return judge.canWinItsElection(node);
        }))
        return Tr::tr("no leader: elections by hand");
    if (Text failures = timeline != nullptr ? failuresSoFar(state, *timeline) : Text(); !failures.isEmpty())
        return failures;
    return std::ranges::any_of(state.nodes, raft::trace::isCampaigning) ? Tr::tr("election under way")
                                                                        : Tr::tr("no leader");
}

// It has uncommitted entries, but none from its own term, so it cannot commit them (§5.4.2).
bool holdsOnlyOldEntries(const ClusterState& state, const NodeState& leader)
{
    return leader.log.lastIndex() > std::max(leader.commitIndex, state.highestCommit)
        && leader.log.lastTerm() < leader.currentTerm;
}

// What qualifies "can commit".
Text provisoOf(const ClusterState& state, const NodeState& committer, bool isKnown)
{
    std::vector<NodeId> others;
    for (const NodeState& node : state.nodes) {
        if (node.up && node.role == Role::Leader && &node != &committer)
            others.push_back(node.id);
    }
    if (isTransferring(committer))
        return Tr::tr("transfer blocks writes");
    if (others.size() == 1)
        return Tr::tr("%1 also acts as leader").arg(text::of(others.front()));
    if (!others.empty())
        return Tr::tr("%n more act as leaders", nullptr, static_cast<int>(others.size()));
    return isKnown && holdsOnlyOldEntries(state, committer)
            && isOn(state, Rule::CommitOwnTermOnly, committer.id)
        ? Tr::tr("new entries only", "can commit")
        : Tr::tr("leader of term %1").arg(text::of(committer.currentTerm));
}

CommitStatus statusOf(const raft::index::CommitWait& wait)
{
    using Tenths = std::chrono::duration<std::int64_t, std::deci>; // Finer digits would only flicker.
    const Duration shown = wait.length < Tenths(1) ? wait.length : std::chrono::floor<Tenths>(wait.length);
    return {CommitStatus::Kind::Overdue, Tr::tr("No commit for %1").arg(text::duration(shown)),
            wait.entry.isZero()
                ? Tr::tr("a write waits at %1").arg(text::of(wait.node))
                : Tr::tr("entry %1 waits at %2").arg(text::of(wait.entry), text::of(wait.node))};
}

} // namespace

bool isStartingUp(const ClusterState& state)
{
    // This leaves time for an election and for one split vote.
    return !state.electionsByHand && state.faults.empty() && state.highestTerm <= Term(1)
        && state.t < 3 * state.tuning.electionTimeoutMax;
}

Deadlock deadlockOf(const ClusterState& state)
{
    const Judge judge(state);
    if (std::ranges::any_of(state.nodes,
                            [&](const NodeState& node) { return judge.canWin(node).isPossible(); }))
        return Deadlock::None;
    if (!runningVoters(state).isEnough())
        return Deadlock::TooFewRunning;
    return std::ranges::any_of(state.nodes,
                               [&](const NodeState& node) { return judge.reachesMajority(node); })
        ? Deadlock::NoWinner
        : Deadlock::NoMajority;
}

CommitStatus commitStatusOf(const ClusterState& state, const Header& header,
                            const raft::index::Timeline* timeline)
{
    using enum CommitStatus::Kind;
    const NodeState* newest = state.leader();
    // Another program may have bugs of its own, so only its faults can tell that it cannot commit.
    const bool isKnown = header.knows(Known::Faults) && header.knows(Known::Rules) && !state.nodes.empty();
    if (newest == nullptr)
        return isKnown ? CommitStatus{Cannot, Tr::tr("Cannot commit"), whyNoLeaderBriefly(state, timeline)}
                       : CommitStatus{Unknown, Tr::tr("No known leader"), {}};
    const NodeState* committer = nullptr;
    for (const NodeState& node : state.nodes) {
        if (raft::index::canCommit(state, node)
            && (committer == nullptr || node.currentTerm > committer->currentTerm))
            committer = &node;
    }
    if (committer == nullptr)
        return {Cannot, Tr::tr("Cannot commit"), blockageOf(Judge(state), *newest)};
    if (const auto wait = isKnown && timeline != nullptr
            ? overdueCommit(state, *committer, timeline->outages())
            : std::nullopt)
        return statusOf(*wait);
    return {isKnown ? Can : Unknown,
            (isKnown ? Tr::tr("%1 can commit") : Tr::tr("%1 leads")).arg(text::of(committer->id)),
            provisoOf(state, *committer, isKnown)};
}

} // namespace ui::why
