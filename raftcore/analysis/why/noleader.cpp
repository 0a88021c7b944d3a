// SPDX-License-Identifier: MIT
// Why there is no leader, and why an election failed.
#include "raftcore/analysis/why/leader.h"

#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/unseating.h"
#include "raftcore/trace/faultof.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::Milestone, raft::index::Reign, raft::index::VoterCount;

namespace {

constexpr int timeoutsPerElection = 3;   // A healthy cluster rarely needs more, even with a split vote.
constexpr int timeoutsWithSplitVote = 2; // One to notice, and one to try again.

// The election to describe if there are several: one that can be won, the highest term, the newest.
const NodeState* frontRunner(const Draft& draft, const Nodes& candidates)
{
    const auto rank = [&](const NodeId& id) {
        const NodeState& node = *draft.state.node(id);
        return std::tuple(draft.judge.canWinItsElection(node), node.currentTerm, node.roleSince);
    };
    return candidates.empty() ? nullptr : draft.state.node(std::ranges::max(candidates, {}, rank));
}

void tellNextTimeout(Draft& draft, const Nodes& winners)
{
    if (draft.state.electionsByHand) {
        draft.say(says::electionsByHand());
        return;
    }
    const NodeState* next = nullptr;
    const ActiveFault* hold = nullptr;
    for (const NodeId& id : winners) {
        const NodeState* node = draft.state.node(id);
        if (const ActiveFault* held = faultOf<fault::HoldTimer>(draft.state, id))
            hold = held;
        else if (node->electionTimer
                 && (next == nullptr || node->electionTimer->deadline < next->electionTimer->deadline))
            next = node;
    }
    if (next != nullptr && next->electionTimer->deadline > draft.evidence.playhead)
        draft.say(says::timerExpires(next->id, next->electionTimer->deadline - draft.evidence.playhead));
    else if (hold != nullptr)
        tellFault(draft, hold->fault);
}

// Where requests are that slow, a split vote is not the reason: without it, the votes would come too late.
bool tellSlowRequest(Draft& draft, std::uint64_t since)
{
    const Evidence& evidence = draft.evidence;
    const auto isOfVoter = [](const Event& event) {
        return std::get<VoteDecided>(event.body).candidate != event.node;
    };
    const auto vote = evidence.event(evidence.last(evidence.all<VoteDecided>(), "voter", isOfVoter));
    const auto arrival =
        vote && vote->n > since ? evidence.as<PacketDelivered>(evidence.causeOf(*vote)) : std::nullopt;
    const auto packet = arrival ? evidence.packet(arrival->id) : std::nullopt;
    if (!packet || draft.state.node(packet->from) == nullptr)
        return false;
    const raft::index::Ruling ruling = draft.judge.canWin(*draft.state.node(packet->from));
    const RaftTuning& tuning = draft.state.tuningOf(packet->from);
    const Duration took = packet->trip.endedAt - packet->sentAt;
    if (2 * took < tuning.electionTimeoutMin || ruling.verdict == raft::index::Ruling::Yes
        || draft.state.electionsByHand)
        return false;
    draft.say(
        says::slowRequest(took, tuning.electionTimeoutMin, tuning.electionTimeoutMax, {packet->trip.ended}));
    return true;
}

// Nothing rules an election out. This tells the one that is under way, or what the next one waits for.
void tellElection(Draft& draft)
{
    const ClusterState& state = draft.state;
    const Nodes winners = possibleWinners(draft);
    Nodes hopeful;
    Nodes hopeless;
    for (const NodeState& node : state.nodes) {
        if (isRunning(&node) && isCampaigning(node))
            (std::ranges::contains(winners, node.id) ? hopeful : hopeless).push_back(node.id);
    }
    // With shortcuts, a candidate that has lost is a follower again.
    const auto latest = lastCampaign(draft.evidence, {}, state.n);
    if (latest && latest->began > draft.evidence.last(draft.evidence.all(Milestone::Leader))
        && !std::ranges::contains(hopeless, latest->candidate) && isRunning(state.node(latest->candidate)))
        hopeless.push_back(latest->candidate);
    const NodeState* front = frontRunner(draft, hopeful);
    const bool isOpen = front != nullptr && draft.judge.canWinItsElection(*front);
    const auto campaign = front != nullptr ? lastCampaign(draft.evidence, front->id, state.n) : std::nullopt;
    Term term;
    for (const NodeId& id : winners)
        term = std::max(term, state.node(id)->currentTerm);
    const Reign* last = lastLeadership(draft.evidence, state.n);
    const auto isSure = [&](const NodeId& id) {
        return draft.judge.canWin(*state.node(id)).verdict == raft::index::Ruling::Yes;
    };
    const std::uint64_t since = last != nullptr ? last->elected : 0;
    if (std::ranges::none_of(winners, isSure) && !tellLateVote(draft, since)
        && !tellSlowRequest(draft, since)) {
        tellWinners(draft);
        for (const NodeId& id : winners) {
            for (const raft::index::NodeObstacle& voter : draft.judge.canWin(*state.node(id)).voters) {
                if (voter.obstacle == raft::index::Obstacle::Lossy)
                    tellFault(draft, *voter.fault);
            }
        }
    }
    const bool hasRivals = (last == nullptr || last->term < term) && tellSplitVote(draft, term);
    if (campaign && (isOpen || !hasRivals))
        tellCount(draft, *campaign);
    tellLosers(draft, hopeless);
    if (campaign && !hasRivals)
        tellMissingVotes(draft, *campaign);
    if (!isOpen)
        tellNextTimeout(draft, winners);
}

// The terms that have begun among the nodes that can win. A node that is cut off begins many in vain.
bool tellFailedTerms(Draft& draft, const Reign* last)
{
    constexpr Count badLuck = 2;
    const Evidence& evidence = draft.evidence;
    const Nodes winners = possibleWinners(draft);
    if (winners.empty())
        return false;
    const std::uint64_t since = last != nullptr ? std::max(last->elected, endOf(evidence, *last)) : 0;
    const auto countSince = [&](const Evidence::Events& events) {
        return events.countUpTo(draft.state.n) - events.countUpTo(since);
    };
    const Evidence::Events terms = evidence.all(Milestone::Term);
    if (countSince(evidence.all<TermChanged>(winners.front())) <= badLuck || countSince(terms) <= badLuck)
        return false;
    draft.say(says::failedTerms(countSince(terms), {terms.after(since)}));
    if (!tellLateVote(draft, since) && !tellSlowRequest(draft, since)
        && !tellSplitVote(draft, Term(draft.state.highestTerm.value() - 1)))
        answerFailedElection(draft, evidence.all(Milestone::Election).before(evidence.last(terms)));
    return true;
}

bool tellBlockedElection(Draft& draft)
{
    if (tellLostDisks(draft))
        return true;
    if (!possibleWinners(draft).empty())
        return false;
    const Nodes voters = votersOf(*draft.state.members());
    Nodes recovering = voters;
    std::erase_if(recovering, [&](const NodeId& id) {
        return !isRunning(draft.state.node(id)) || !draft.state.node(id)->hasLostDisk();
    });
    if (!tellIfNoneCanWin(draft) && !recovering.empty())
        draft.say(says::lostDisks(recovering));
    tellLosers(draft, voters);
    return true;
}

VoterCount runningAt(const Draft& draft, const Configuration& members, Time time)
{
    const raft::index::Timeline& timeline = draft.evidence.run.timeline();
    return draft.judge.count(members.voters.front(), members, [&](const NodeId& id) {
        const auto row = timeline.find(id);
        const auto* life = row ? &timeline.nodes()[*row] : nullptr;
        return life != nullptr
            && life->spans[raft::index::Timeline::spanAt(*life, time)].standing
            > raft::index::Standing::Paused;
    });
}

} // namespace

bool tellTooFewRan(Draft& draft, const Reign* previous, std::uint64_t n)
{
    const Evidence& evidence = draft.evidence;
    const std::uint64_t since = previous != nullptr ? previous->elected : 1;
    const Configuration& members = *draft.state.members();
    // While members or rules change, nodes may disagree on what a majority is.
    if (members.voters.empty() || evidence.last(evidence.all<MembersChanging, RuleSwitched>()) > since)
        return false;
    std::optional<Claim> latest;
    std::uint64_t from = 0;
    VoterCount most;
    evidence.each(evidence.all<Started, Stopped, Paused, Resumed>(), since, n, [&](const Event& event) {
        const VoterCount running = runningAt(draft, members, event.t);
        if (running.isEnough() && from != 0
            && event.t - evidence.timeOf(from) > usualReplicationTime(evidence))
            latest = says::tooFewRan({from}, {event.n}, most);
        if (from == 0 || running.have > most.have)
            most = running;
        from = running.isEnough() ? 0 : from != 0 ? from : event.n;
    });
    if (latest) {
        const std::uint64_t back = std::get<At>(latest->values[1]).n;
        draft.say(*latest);
        draft.say(says::happenedAt({back}, {back}));
    }
    return latest.has_value();
}

void blameLackOfLeader(Draft& draft, const Reign* previous, std::uint64_t last, Time until)
{
    const Evidence& evidence = draft.evidence;
    const std::uint64_t end = previous != nullptr ? endOf(evidence, *previous) : 1;
    const std::uint64_t began = end != 0 ? std::min(end, last) : last;
    const Symptom symptom{.kind = Symptom::Kind::NoLeader,
                          .from = evidence.timeOf(began),
                          .until = until,
                          .tolerated = timeoutsWithSplitVote * usualTimeout(evidence)};
    if (until - symptom.from > symptom.tolerated)
        draft.blame({symptom, began, last, previous != nullptr ? previous->elected : 0});
}

void suggestElections(Draft& draft)
{
    const ClusterState& state = draft.state;
    if (!state.electionsByHand && state.tuning.electionTimeoutMax <= usualTimeout(draft.evidence))
        return;
    Nodes nodes = possibleWinners(draft);
    const auto rank = [](const NodeState& node) {
        return std::tuple(isRunning(&node), node.log.lastTerm(), node.log.lastIndex(), node.currentTerm);
    };
    if (nodes.empty()) // It may win after a repair.
        nodes.push_back(std::ranges::max_element(state.nodes, {}, rank)->id);
    constexpr std::size_t maxTried = 7;
    for (const NodeId& id : std::span(nodes).first(std::min(nodes.size(), maxTried)))
        draft.suggest(cluster::command::TimeOutNode{id});
}

void answerNoLeader(Draft& draft)
{
    const ClusterState& state = draft.state;
    const Reign* last = lastLeadership(draft.evidence, state.n);
    const bool isBlocked = tellBlockedElection(draft);
    if (!isBlocked && tellTooFewRan(draft, last, state.n)) {
        tellElection(draft);
    } else if (isBlocked || tellFailedTerms(draft, last)) {
        if (last != nullptr && endOf(draft.evidence, *last) == 0)
            tellWhetherItCommits(draft, *state.node(last->leader));
        else if (last != nullptr)
            tellEndOfLeadership(draft, *last);
    } else if (last != nullptr) {
        tellEndOfLeadership(draft, *last);
        tellChallenge(draft, *last);
        tellElection(draft);
    } else {
        draft.say(says::noLeaderYet());
        tellElection(draft);
    }
    blameLackOfLeader(draft, last, state.n,
                      draft.evidence.playhead + 2 * timeoutsPerElection * usualTimeout(draft.evidence));
    if (last != nullptr)
        blameEndOfLeadership(draft, *last);
    suggestElections(draft);
    draft.advise({Symptom::Kind::NoLeader});
}

void answerFailedElection(Draft& draft, std::uint64_t n)
{
    const Evidence& evidence = draft.evidence;
    const auto began = evidence.event(n);
    const auto campaign = began
        ? lastCampaign(evidence, began->node, evidence.all<VoteDecided>(began->node).after(n - 1))
        : std::nullopt;
    if (!campaign)
        return;
    const bool isSplit = tellSplitVote(draft, campaign->term);
    tellCount(draft, *campaign);
    if (!isSplit)
        tellMissingVotes(draft, *campaign);
    if (const Reign* winner = lastLeadership(evidence, draft.state.n);
        winner != nullptr && winner->term == campaign->term)
        draft.say(says::happenedAt({winner->elected}, {winner->elected}));
}

} // namespace ui::why
