// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/estimate.h"

#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/replication.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The active faults, and the most recent ones that were healed after event `from`.
std::vector<Suspect> suspectsSince(const Evidence& evidence, std::uint64_t from)
{
    constexpr std::size_t mostHealed = 64;
    const ClusterState& state = evidence.state;
    std::vector<Suspect> suspects;
    suspects.reserve(state.faults.size());
    for (const ActiveFault& active : state.faults)
        suspects.push_back({active});
    const auto isKnown = [&](const Fault& fault) {
        return std::any_of(suspects.begin(), suspects.end(),
                           [&](const Suspect& known) { return known.fault == fault; });
    };
    const auto add = [&](const Fault& fault, std::uint64_t n) -> Suspect& {
        Suspect& suspect = suspects.emplace_back();
        suspect.fault = fault;
        suspect.event = n;
        suspect.since = evidence.timeOf(n);
        return suspect;
    };
    for (const NodeState& node : state.nodes) {
        const Fault stop = node.up ? Fault(fault::Pause{node.id}) : Fault(fault::Down{node.id});
        if (!isRunning(&node) && !isKnown(stop))
            add(stop, notRunning(evidence, node).event);
        if (isRecovering(evidence, node))
            add(fault::Wipe{node.id}, 0);
    }
    const auto& spans = evidence.run.timeline().faults();
    const std::size_t enough = suspects.size() + mostHealed;
    for (auto span = spans.rbegin(); span != spans.rend() && suspects.size() < enough + mostHealed; ++span) {
        // The rounds of a flapping fault must leave room for other suspects.
        if (span->healed <= from || span->healed > state.n
            || (suspects.size() >= enough && isKnown(span->fault)))
            continue;
        Suspect& suspect = add(span->fault, span->began);
        suspect.repeat = span->repeat;
        suspect.healed = span->healed;
    }
    std::stable_sort(suspects.begin(), suspects.end(),
                     [](const Suspect& a, const Suspect& b) { return a.event < b.event; });
    return suspects;
}

// When the last voter that a majority needs has replied.
Wait majorityWait(const ClusterState& state, const Conditions& conditions, const NodeState& asker,
                  const std::function<Wait(const NodeState&)>& waitFor)
{
    Wait longest{};
    for (const Half& half : halvesOf(asker.configuration, state, asker.id)) {
        std::vector<Wait> waits;
        Wait abstention = never;
        for (const NodeId& id : half.voters) {
            const NodeState* voter = state.node(id);
            if (voter && conditions.hasDisk(*voter))
                waits.push_back(waitFor(*voter));
            else if (voter)
                abstention = std::min(abstention, waitFor(*voter));
        }
        if (half.voters.size() % 2 == 0 && conditions.allowsAbstention)
            waits.push_back(abstention);
        if (waits.size() < half.needed)
            return never;
        std::sort(waits.begin(), waits.end());
        longest = std::max(longest, waits[half.needed - 1]);
    }
    return longest;
}

// A voter that is being removed may still start elections (dissertation §4.2.2); its timer shows that.
bool mayStartElection(const NodeState& node)
{
    // A leader that removes itself has no timer, but gets one if it steps down before that is committed.
    return node.configuration.isVoter(node.id) || node.electionTimer
        || (node.role == Role::Leader && node.configurationIndex > node.commitIndex);
}

// §5.4.1: the later last term wins, then the longer log.
// The candidate writes its own vote, then asks; the voter writes its vote, then replies. The pre-vote has a
// timeout of its own, so only the slower of the two rounds matters.
Wait voteWait(const ClusterState& state, const Conditions& conditions, const NodeState& candidate,
              const NodeState& voter)
{
    if (!conditions.isRunning(candidate) || !conditions.hasDisk(candidate))
        return never;
    const auto write = [&](const NodeState& node) {
        return isOn(state, Rule::DurableVote, node.id) ? conditions.write(node) : Wait();
    };
    if (&voter == &candidate)
        return write(candidate);
    const Wait vote = write(candidate) + write(voter)
        + conditions.roundTrip(candidate, voter, MessageKind::RequestVote, MessageKind::VoteAccepted);
    if (vote == never || !isOn(state, Rule::PreVote, candidate.id))
        return vote;
    return std::max(
        vote, conditions.roundTrip(candidate, voter, MessageKind::PreVote, MessageKind::PreVoteAccepted));
}

Wait electionWait(const ClusterState& state, const Conditions& conditions, const NodeState& candidate)
{
    return majorityWait(state, conditions, candidate, [&](const NodeState& voter) {
        return conditions.hasDisk(voter) && deniesForLog(state, voter, candidate)
            ? never
            : voteWait(state, conditions, candidate, voter);
    });
}

Wait acknowledgmentWait(const ClusterState& state, const Conditions& conditions, const NodeState& leader,
                        const NodeState& follower)
{
    const ProgressView* progress = progressOf(leader, follower.id);
    const Wait trip = progress && progress->state == ProgressState::Snapshot
        ? conditions.roundTrip(leader, follower, MessageKind::InstallSnapshot, MessageKind::SnapshotReceived)
        : conditions.roundTrip(leader, follower, MessageKind::AppendEntries, MessageKind::EntriesAccepted);
    return isOn(state, Rule::DurableEntries, follower.id) ? trip + conditions.write(follower) : trip;
}

// Returns the suspects that push the strain to the limit. Removing them one at a time leaves a minimal set that is
// enough. Other suspects may take the place of one of its members, such as a fourth slow disk, or the cut of the
// opposite direction. Adding them one at a time to the rest of the set shows which ones tip the balance again.
std::vector<Suspect> blame(const std::vector<Suspect>& suspects, Conditions& conditions, const Goal& goal,
                           double limit)
{
    const auto isBlocked = [&] { return goal(conditions).strain() >= limit; };
    const std::vector<bool> present = conditions.acts;
    for (std::size_t i = suspects.size(); i-- > 0;) {
        conditions.acts[i] = false;
        conditions.acts[i] = present[i] && !isBlocked();
    }
    const std::vector<bool> minimal = conditions.acts;
    std::vector<bool> isBlamed = minimal;
    for (std::size_t member = 0; member < suspects.size(); ++member) {
        conditions.acts = minimal;
        conditions.acts[member] = false;
        for (std::size_t i = 0; minimal[member] && i < suspects.size(); ++i) {
            if (!present[i] || isBlamed[i])
                continue;
            conditions.acts[i] = true;
            isBlamed[i] = isBlocked();
            conditions.acts[i] = !isBlamed[i];
        }
    }
    std::vector<Suspect> causes;
    for (std::size_t i = 0; i < suspects.size(); ++i) {
        if (isBlamed[i])
            causes.push_back(suspects[i]);
    }
    return causes;
}

} // namespace

Goal electionGoal(const Evidence& evidence)
{
    return [&state = evidence.state](const Conditions& conditions) {
        Estimate best;
        for (const NodeState& node : state.nodes) {
            const bool isHeld = !state.electionsByHand && conditions.isTimerHeld(node);
            if (!mayStartElection(node) || (isHeld && !isCampaigning(node)))
                continue;
            const Wait takes = electionWait(state, conditions, node);
            // No timeout ends an election by hand. The limit is finite only so that candidates can be compared.
            constexpr Wait unlimited = std::chrono::hours(24);
            const Wait allowed = state.electionsByHand ? unlimited : conditions.shortestTimeout(node);
            if (const Estimate own{takes, allowed, &node}; own.strain() < best.strain())
                best = own;
        }
        return best;
    };
}

Goal majorityGoal(const Evidence& evidence, const NodeState& leader, Index index)
{
    return [&evidence, &leader, index](const Conditions& conditions) {
        const bool isEntry = !index.isZero();
        const Wait takes = majorityWait(evidence.state, conditions, leader, [&](const NodeState& voter) {
            if (isEntry ? matchOf(evidence.state, leader, voter.id) >= index : &voter == &leader)
                return Wait();
            if (&voter == &leader)
                return conditions.isRunning(leader) ? conditions.write(leader) : never;
            return isEntry
                ? acknowledgmentWait(evidence.state, conditions, leader, voter)
                : conditions.roundTrip(leader, voter, MessageKind::Heartbeat, MessageKind::EntriesAccepted);
        });
        return Estimate{takes, usualReplicationTime(evidence)};
    };
}

Goal replicationGoal(const Evidence& evidence, const NodeState& leader, const NodeState& follower)
{
    return [&evidence, &leader, &follower](const Conditions& conditions) {
        return Estimate{acknowledgmentWait(evidence.state, conditions, leader, follower),
                        usualReplicationTime(evidence)};
    };
}

Goal commitIndexGoal(const Evidence& evidence, const NodeState& leader, const NodeState& follower)
{
    return [&evidence, &leader, &follower](const Conditions& conditions) {
        const Conditions::Leg leg = conditions.leg(leader, follower, MessageKind::Heartbeat);
        return Estimate{leg.delay + conditions.retries(leader, leg.chance), usualReplicationTime(evidence)};
    };
}

Goal heartbeatGoal(const NodeState& leader, const NodeState& follower)
{
    return [&leader, &follower](const Conditions& conditions) {
        const Conditions::Leg leg = conditions.leg(leader, follower, MessageKind::Heartbeat);
        const Wait interval = conditions.heartbeatInterval(leader),
                   timeout = conditions.shortestTimeout(follower);
        // A steady delay opens a single gap, when it begins, so it matters only if that gap is long enough.
        const Wait gap = interval <= timeout && interval + leg.delay > timeout ? leg.delay : Wait();
        return Estimate{interval + gap + leg.jitter + conditions.retries(leader, leg.chance), timeout,
                        &follower};
    };
}

Diagnosis diagnose(const Evidence& evidence, const Goal& goal, const Period& period)
{
    const std::vector<Suspect> suspects = suspectsSince(evidence, period.from);
    Conditions conditions(evidence, suspects);
    const Estimate healthy = goal(conditions);
    const double base = healthy.strain();
    if (healthy.takes == never)
        return {};
    // Faults are only judged together if they acted together: at the end, or just before one of them was healed.
    std::vector<std::uint64_t> instants{period.to};
    for (const Suspect& suspect : suspects) {
        if (suspect.healed == 0 || suspect.healed > period.to)
            continue;
        // Between commands of one instant nothing is held up, but a packet rule ends in the instant it acts.
        const bool isRule = std::holds_alternative<fault::PacketRule>(suspect.fault);
        const std::uint64_t end = isRule ? suspect.healed : evidence.firstAt(evidence.timeOf(suspect.healed));
        if (end > period.from)
            instants.push_back(end - 1);
    }
    std::sort(instants.begin(), instants.end(), std::greater());
    std::vector<double> limits{base < 1 ? 1 : 2 * base};
    if (period.hasFailed)
        limits.push_back(base < 1 ? base + (1 - base) / 50 : base * 1.02);
    for (const double limit : limits) {
        for (const std::uint64_t n : instants) {
            conditions.now = evidence.timeOf(n);
            for (std::size_t i = 0; i < suspects.size(); ++i)
                conditions.acts[i] = suspects[i].actsAt(n);
            const Estimate estimate = goal(conditions);
            // A fault that adds little next to a much worse one is not the cause.
            const double substantial = std::max(limit, base + (estimate.strain() - base) / 4);
            if (estimate.strain() < limit)
                continue;
            Diagnosis found{blame(suspects, conditions, goal, substantial), estimate, false, n != period.to};
            std::ranges::copy_if(suspects, std::back_inserter(found.others), [&](const Suspect& other) {
                return other.actsAt(n) && std::ranges::count(found.causes, other.fault, &Suspect::fault) == 0;
            });
            return found;
        }
    }
    return {{}, healthy, base >= 1 && healthy.node, false};
}

bool deniesForLog(const ClusterState& state, const NodeState& voter, const NodeState& candidate)
{
    return std::pair(candidate.log.lastTerm(), candidate.log.lastIndex())
        < std::pair(voter.log.lastTerm(), voter.log.lastIndex())
        && isOn(state, Rule::ElectionRestriction, voter.id);
}

std::vector<Chance> chancesOf(const Evidence& evidence)
{
    const ClusterState& state = evidence.state;
    const std::vector<Suspect> suspects = suspectsSince(evidence, state.n);
    Conditions conditions(evidence, suspects);
    conditions.acts.flip();
    std::vector<Chance> chances;
    for (const NodeState& node : state.nodes) {
        if (!mayStartElection(node))
            continue;
        Chance& chance = chances.emplace_back();
        chance.candidate = node.id;
        for (const NodeState& voter : state.nodes) {
            if (node.configuration.isVoter(voter.id) && conditions.hasDisk(voter)
                && voteWait(state, conditions, node, voter) != never)
                (deniesForLog(state, voter, node) ? chance.ahead : chance.voters).push_back(voter.id);
        }
        const std::vector<Half> halves = halvesOf(node.configuration, state, node.id);
        chance.takes = electionWait(state, conditions, node);
        chance.reachesMajority = isQuorum(halves, [&](const NodeId& id) {
            return isAmong(chance.voters, id) || isAmong(chance.ahead, id);
        });
    }
    std::stable_sort(chances.begin(), chances.end(),
                     [](const Chance& a, const Chance& b) { return a.voters.size() > b.voters.size(); });
    return chances;
}

} // namespace ui::why
