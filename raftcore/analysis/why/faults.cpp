// SPDX-License-Identifier: MIT
// What a fault does to the cluster, a node or a link.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/why/aftermath.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using raft::index::Cost, raft::index::FaultSpan, raft::index::Outage;

void tellHangingRequests(Draft& draft)
{
    Nodes nodes;
    for (const PendingRequest& each : draft.state.requests) {
        if (draft.state.t - each.askedAt > draft.state.tuning.electionTimeoutMax
            && !isAmong(nodes, each.node))
            nodes.push_back(each.node);
    }
    if (!nodes.empty())
        draft.say(says::requestsHang(nodes));
}

// The fault has brought no outage, but it may have slowed the writes down, or cut some clients off.
void tellMildCost(Draft& draft, const NodeState& leader, const ActiveFault& fault, const Cost& cost)
{
    if (cost.hanging > 0)
        tellHangingRequests(draft);
    if (draft.evidence.playhead - fault.since < timeoutsUntilVerdict * usualTimeout(draft.evidence))
        draft.limit(Tr::tr("The fault has only just begun, so an outage may still follow."));
    tellWhetherItCommits(draft, leader);
}

// A full or broken disk that has ended before it stopped its node.
void tellUnwrittenDisk(Draft& draft, const FaultSpan& span)
{
    const auto node = targetOf(span.fault);
    if (!node
        || !(std::holds_alternative<fault::FullDisk>(span.fault)
             || std::holds_alternative<fault::BrokenDisk>(span.fault))
        || draft.evidence.all<Stopped, Started>(*node).before(span.healed) > span.began
        || draft.evidence.all<Stopped>(*node).before(span.began)
            > draft.evidence.all<Started>(*node).before(span.began))
        return;
    const raft::index::Reign* own = lastLeadership(draft.evidence, span.began, *node);
    const RaftTuning& tuning = draft.state.tuning;
    draft.say(own != nullptr && (own->ended == 0 || own->ended > span.healed)
                  ? says::leaderDiskNotWritten(*node, tuning.electionTimeoutMin, tuning.electionTimeoutMax,
                                               {span.began})
                  : says::diskNotWritten(*node, {span.began}));
}

void tellEndedFault(Draft& draft, const FaultSpan& span, const Cost& cost)
{
    if (const Outage* outage = longestOutageOf(draft.evidence.run.timeline(), cost, draft.evidence.playhead))
        tellOutage(draft, *outage);
    tellUnwrittenDisk(draft, span);
    if (cost.hanging > 0)
        tellHangingRequests(draft);
    if (draft.evidence.run.timeline().actions().all()[span.action].spans.size()
        == 1) { // Otherwise they tell only a part.
        draft.say(says::happenedAt({span.began}, {span.began}));
        draft.say(says::happenedAt({span.healed}, {span.healed}));
    }
    draft.blameOnly(span.command);
}

void tellTermsAhead(Draft& draft, const NodeState& leader, const ActiveFault& fault,
                    const std::vector<raft::index::NodeObstacle>& voters)
{
    for (const raft::index::NodeObstacle& voter : voters) {
        const NodeState* node = draft.state.node(voter.node);
        if (voter.fault == &fault.fault && !voter.isInTouch() && isRunning(node)
            && node->currentTerm > leader.currentTerm
            && isOn(draft.state, Rule::StepDownOnHigherTerm, leader.id))
            return draft.say(says::deposesOnReturn(node->id, node->currentTerm, leader.id));
    }
}

// No fault rules a commit out, so the record tells what this one has cost.
void tellEffect(Draft& draft, const NodeState& leader, const ActiveFault& fault, const Cost& cost)
{
    const Evidence& evidence = draft.evidence;
    if (const Outage* lasting = outageAt(evidence.run.timeline().outages(), evidence.playhead);
        lasting != nullptr && lasting->began <= draft.state.n)
        return tellOutage(draft, *lasting);
    const Outage* outage = longestOutageOf(evidence.run.timeline(), cost, evidence.playhead);
    if (outage != nullptr) {
        tellOutage(draft, *outage);
        tellWhetherItCommits(draft, leader);
    } else {
        tellMildCost(draft, leader, fault, cost);
    }
    const raft::index::Ruling ruling = draft.judge.canCommit(leader);
    tellTermsAhead(draft, leader, fault, ruling.voters);
    const std::vector<raft::index::NodeObstacle>& voters = ruling.voters;
    const auto missesOnlyHeartbeats = [&](const auto& voter) {
        return voter.counts() && !draft.judge.hears(voter.node, leader).counts();
    };
    if (std::ranges::any_of(voters, missesOnlyHeartbeats))
        tellWhoHears(draft, leader);
    tellObstacles(draft, leader.id, voters);
    // With a later change, what has happened since may not be this fault's doing.
    if (evidence.last(evidence.all<FaultBegan, FaultHealed>()) == fault.event)
        tellFailedPreVote(draft, leader, fault.event);
    if (const auto* span = evidence.run.timeline().fault(fault.id, draft.state.n))
        draft.blameOnly(span->command);

    const Symptom slow{.kind = Symptom::Kind::SlowCommit,
                       .node = leader.id,
                       .term = leader.currentTerm,
                       .from = evidence.playhead,
                       .until = evidence.playhead + 2 * usualTimeout(evidence),
                       .tolerated = usualReplicationTime(evidence)};
    draft.blame({slow, draft.state.n, draft.state.n, draft.state.n});
}

} // namespace

void answerFault(Draft& draft, const FaultSpan& span)
{
    const Cost cost = draft.evidence.costs().at(span.action);
    draft.say(says::actionCost(cost), draft.evidence.run.timeline().actions().all()[span.action].faults);
    const auto fault = std::ranges::find(draft.state.faults, span.id, &ActiveFault::id);
    if (fault == draft.state.faults.end())
        return tellEndedFault(draft, span, cost);
    const NodeState* leader = leaderInForce(draft.state);
    if (leader != nullptr && draft.judge.canCommit(*leader).isPossible())
        return tellEffect(draft, *leader, *fault, cost);
    if (const Outage* lasting = outageAt(draft.evidence.run.timeline().outages(), draft.evidence.playhead))
        tellLongestPart(draft, *lasting);
    if (const NodeState* unable = leaderOrWhyNot(draft))
        answerCannotCommit(draft, *unable);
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
    if (const FaultSpan* span =
            newest != nullptr ? draft.evidence.run.timeline().fault(newest->id, draft.state.n) : nullptr)
        answerFault(draft, *span);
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
