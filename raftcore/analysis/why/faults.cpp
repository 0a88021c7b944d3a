// SPDX-License-Identifier: MIT
// What a fault does to the cluster, a node or a link.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/unseating.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr Count timedCommits = 15;

// The median time from append to commit, of the last commits among these events.
std::optional<Duration> commitTime(const Evidence& evidence, std::uint64_t from, std::uint64_t to)
{
    const Evidence::Events commits = evidence.all(raft::index::Milestone::Commit);
    std::vector<Duration> times;
    for (std::uint64_t n = commits.before(to + 1); n > from && times.size() < timedCommits;
         n = commits.before(n)) {
        const Event commit = *evidence.event(n);
        const auto isOfIt = [&](const Event& each) {
            return std::get<EntryAppended>(each.body).index == std::get<CommitAdvanced>(commit.body).to;
        };
        if (const std::uint64_t appended =
                evidence.last(evidence.all<EntryAppended>(commit.node), {}, isOfIt, n);
            appended > from)
            times.push_back(commit.t - evidence.timeOf(appended));
    }
    constexpr std::size_t fewest = 3; // for a median
    std::ranges::sort(times);
    return times.size() >= fewest ? std::optional(times[times.size() / 2]) : std::nullopt;
}

// The leader can commit, so the fault may still have cost an election, or slow the commits down.
void tellMildEffect(Draft& draft, const NodeState& leader, const ActiveFault& fault)
{
    const Evidence& evidence = draft.evidence;
    const raft::index::Reign* then = lastLeadership(evidence, fault.event);
    // With a later change, what has happened since may not be this fault's doing.
    const bool isLatest = evidence.last(evidence.all<FaultBegan, FaultHealed>()) == fault.event;
    const auto before = commitTime(evidence, 0, fault.event);
    const auto after = before && isLatest ? commitTime(evidence, fault.event, draft.state.n) : std::nullopt;
    const raft::index::Ruling ruling = draft.judge.canCommit(leader);
    if (!after || ruling.verdict == raft::index::Ruling::Yes)
        tellWhetherItCommits(draft, leader);
    if (after)
        draft.say(says::commitTimes(*after, *before, {fault.event}, timedCommits));
    const auto isOverdue = [&](const PendingRequest& each) {
        return evidence.playhead - each.askedAt > draft.state.tuning.electionTimeoutMax;
    };
    if (const auto overdue = std::ranges::count_if(draft.state.requests, isOverdue); overdue > 0 && isLatest)
        draft.say(says::overdueRequests(static_cast<Count>(overdue)));
    if (then != nullptr && then->term < leader.currentTerm
        && (endOf(evidence, *then) == 0 || then->ended > fault.event)) {
        if (evidence.timeOf(then->ended) == fault.since)
            tellEndOfLeadership(draft, *then);
        blameEndOfLeadership(draft, *then);
    }
    const std::vector<raft::index::NodeObstacle>& voters = ruling.voters;
    const auto missesOnlyHeartbeats = [&](const auto& voter) {
        return voter.counts() && !draft.judge.hears(voter.node, leader).counts();
    };
    if (std::ranges::any_of(voters, missesOnlyHeartbeats))
        tellWhoHears(draft, leader);
    else if (std::ranges::count(voters, &fault.fault, &raft::index::NodeObstacle::fault) == 0)
        tellFault(draft, fault.fault);
    tellObstacles(draft, leader.id, voters);
    if (isLatest)
        tellFailedPreVote(draft, leader, fault.event);
    // Before one timeout has passed, it is too early to say that nothing comes of the fault.
    if (evidence.last(evidence.all<VoteDecided>()) < fault.event
        && evidence.playhead - fault.since > draft.state.tuning.electionTimeoutMax)
        draft.say(says::noElectionSince({fault.event}));

    const Symptom slow{.kind = Symptom::Kind::SlowCommit,
                       .node = leader.id,
                       .term = leader.currentTerm,
                       .from = evidence.playhead,
                       .until = evidence.playhead + 2 * usualTimeout(evidence),
                       .tolerated = usualReplicationTime(evidence)};
    draft.blame({slow, draft.state.n, draft.state.n, draft.state.n});
}

} // namespace

void answerFault(Draft& draft, const ActiveFault& fault)
{
    const NodeState* leader = leaderOrWhyNot(draft);
    const bool isMild = leader != nullptr && draft.judge.canCommit(*leader).isPossible();
    if (isMild)
        tellMildEffect(draft, *leader, fault);
    else if (leader != nullptr)
        answerCannotCommit(draft, *leader);
    if (const auto* span = draft.evidence.run.timeline().fault(fault.id, draft.state.n))
        draft.compareWithout(commandOf(draft.evidence, *span), isMild);
}

bool isWarning(const ActiveFault& fault, const NodeId& node)
{
    return targetOf(fault.fault) == node && !std::holds_alternative<fault::HoldTimer>(fault.fault);
}

void answerWarning(Draft& draft, const NodeState& node)
{
    const ActiveFault* newest = nullptr;
    for (const ActiveFault& fault : draft.state.faults) {
        if (isWarning(fault, node.id)) {
            tellFault(draft, fault.fault);
            newest = &fault;
        }
    }
    if (newest != nullptr)
        answerFault(draft, *newest);
}

void answerLink(Draft& draft, const LinkRef& link)
{
    Nodes stopped{link.from, link.to};
    std::erase_if(stopped, [&](const NodeId& id) {
        return draft.state.node(id) == nullptr || isRunning(draft.state.node(id));
    });
    const bool isBlocked = blockOf(draft.state, link.from, link.to) != nullptr;
    for (const NodeId& id : isBlocked ? Nodes() : stopped)
        tellNotRunning(draft, *draft.state.node(id));
    tellLink(draft, link);
    tellLink(draft, {link.to, link.from});
    if (isBlocked)
        draft.advise({.kind = Symptom::Kind::Blocked, .node = link.from, .peer = link.to});
}

} // namespace ui::why
