// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/commitstatus.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/why/byhand.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/replication.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::CommitCheck;
using raft::index::Obstacle;

namespace {

struct Blockage {
    Text brief;
    Text sentence;
};

// Names the first kind of obstacle that takes the majority away by itself.
Blockage blockageOf(const ClusterState& state, const NodeState& leader)
{
    const Text who = text::of(leader.id);
    if (leader.paused)
        return {Tr::tr("%1 is paused").arg(who), Tr::tr("%1 cannot commit, because it is paused.").arg(who)};
    const CommitCheck check(state);
    const std::vector<NodeId> voters = votersOf(leader.configuration);
    const auto count = [&](Obstacle obstacle) {
        return std::ranges::count(voters, obstacle,
                                  [&](const NodeId& id) { return check.obstacle(leader.id, id); });
    };
    const auto blocks = [&](Obstacle obstacle) {
        return !check.isMajority(leader.id, leader.configuration,
                                 [&](const NodeId& id) { return check.obstacle(leader.id, id) != obstacle; });
    };
    const auto told = [&](Obstacle obstacle, const Text& brief, const Text& sentence) {
        return Blockage{brief.arg(count(obstacle), voters.size()), sentence.arg(who)};
    };
    if (blocks(Obstacle::Down))
        return told(Obstacle::Down, Tr::tr("%1 of %2 voters down"),
                    Tr::tr("%1 cannot commit, because too many voters are down."));
    if (blocks(Obstacle::Paused))
        return told(Obstacle::Paused, Tr::tr("%1 of %2 voters paused"),
                    Tr::tr("%1 cannot commit, because too many voters are paused."));
    if (blocks(Obstacle::LostDisk))
        return told(Obstacle::LostDisk, Tr::tr("%1 of %2 disks lost"),
                    Tr::tr("%1 cannot commit, because too many voters have lost their disks."));
    if (voters == std::vector{leader.id} && blocks(Obstacle::StalledDisk))
        return {Tr::tr("%1's disk is stalled").arg(who),
                Tr::tr("%1 cannot commit, because its disk is stalled.").arg(who)};
    if (check.hasFailingDisk(leader.id))
        return {Tr::tr("%1's disk is failing").arg(who),
                Tr::tr("%1 cannot commit, because its disk is full or broken.").arg(who)};
    if (blocks(Obstacle::StalledDisk))
        return told(Obstacle::StalledDisk, Tr::tr("%1 of %2 disks stalled"),
                    Tr::tr("%1 cannot commit, because too many disks are stalled."));
    if (blocks(Obstacle::FailingDisk))
        return told(Obstacle::FailingDisk, Tr::tr("%1 of %2 disks failing"),
                    Tr::tr("%1 cannot commit, because too many disks are full or broken."));
    if (const auto heard = hearsOnly(state, leader))
        return {Tr::tr("%1 hears %2 of %3").arg(who, heard->size(), voters.size()),
                Tr::tr("%1 cannot commit, because it does not hear from a majority.").arg(who)};
    if (!check.reachesMajority(leader.id, leader.configuration) && count(Obstacle::Link) > 0
        && !reachesInVain(state, leader)) {
        const Configuration& own = leader.configuration;
        const bool lacksNew = !check.reachesMajority(leader.id, Configuration::ofVoters(own.voters));
        const std::vector<NodeId>& half = lacksNew ? own.voters : own.outgoing;
        const auto reached =
            std::ranges::count_if(half, [&](const NodeId& id) { return check.reaches(leader.id, id); });
        const Text brief = !own.isJoint() ? Tr::tr("%1 reaches %2 of %3")
            : lacksNew                    ? Tr::tr("%1 reaches %2 of %3 new")
                                          : Tr::tr("%1 reaches %2 of %3 old");
        return {brief.arg(who, reached, half.size()),
                Tr::tr("%1 cannot commit, because it is cut off from the majority.").arg(who)};
    }
    if (count(Obstacle::LaterTerm) > 0)
        return {Tr::tr("%1's term is over").arg(who),
                Tr::tr("%1 cannot commit, because voters that it needs are in a later term.").arg(who)};
    return told(Obstacle::None,
                count(Obstacle::LostDisk) > 0 ? Tr::tr("only %1 of %2 count", "voters")
                                              : Tr::tr("only %1 of %2 can reply"),
                Tr::tr("%1 cannot commit, because too few voters can acknowledge an entry."));
}

Text whyNoLeaderBriefly(const ClusterState& state)
{
    if (isStartingUp(state))
        return Tr::tr("no leader yet");
    const Configuration& members = *state.members();
    const auto runs = [&](const NodeId& id) { return isRunning(state.node(id)); };
    const std::vector<NodeId> voters = votersOf(members);
    const CommitCheck check(state);
    const auto isViable = [&](const NodeState& node) {
        return isRunning(&node) && check.reachesMajority(node.id, node.configurationOr(members));
    };
    if (std::ranges::none_of(state.nodes, isViable))
        return !voters.empty() && !isQuorum(halvesOf(members, state), runs)
            ? Tr::tr("only %1 of %2 running", "voters")
                  .arg(std::ranges::count_if(voters, runs), voters.size())
            : Tr::tr("no majority anywhere");
    if (awaitsElectionByHand(state))
        return Tr::tr("no leader: click a ring");
    return std::ranges::any_of(state.nodes, isCampaigning) ? Tr::tr("election under way")
                                                           : Tr::tr("no leader");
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

Text cannotCommitWords(const ClusterState& state, const NodeState& leader)
{
    return raft::index::canCommit(state, leader) ? Text() : blockageOf(state, leader).sentence;
}

CommitStatus commitStatusOf(const ClusterState& state, const Header& header,
                            const std::optional<raft::index::CommitHistory>& history)
{
    using enum CommitStatus::Kind;
    const NodeState* newest = state.leader();
    // Another program may have bugs of its own, so only its faults can tell that it cannot commit.
    const bool isKnown = header.knows(Known::Faults) && header.knows(Known::Rules) && !state.nodes.empty();
    if (newest == nullptr)
        return isKnown ? CommitStatus{Cannot, Tr::tr("Cannot commit"), whyNoLeaderBriefly(state)}
                       : CommitStatus{Unknown, Tr::tr("No known leader"), {}};
    const NodeState* committer = nullptr;
    for (const NodeState& node : state.nodes) {
        if (raft::index::canCommit(state, node)
            && (committer == nullptr || node.currentTerm > committer->currentTerm))
            committer = &node;
    }
    if (committer == nullptr)
        return {Cannot, Tr::tr("Cannot commit"), blockageOf(state, *newest).brief};
    if (const auto wait = isKnown && history ? overdueCommit(state, *committer, *history) : std::nullopt)
        return statusOf(*wait);
    return {isKnown ? Can : Unknown,
            (isKnown ? Tr::tr("%1 can commit") : Tr::tr("%1 leads")).arg(text::of(committer->id)),
            provisoOf(state, *committer, isKnown)};
}

} // namespace ui::why
