// SPDX-License-Identifier: MIT
// What a fault does to the cluster, a node or a link.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/index/faultcost.h"
#include "raftcore/analysis/why/aftermath.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The longest outage that followed the fault before any other change did. One that has begun by the playhead comes first.
const raft::index::Outage* outageAfter(const Evidence& evidence, const ActiveFault& fault)
{
    const auto rank = [&](const raft::index::Outage& each) {
        return std::pair(each.began <= evidence.state.n, each.length(evidence.run.lastTime()));
    };
    const raft::index::Outage* found = nullptr;
    for (const raft::index::Outage& each : evidence.run.timeline().outages()) {
        if (each.trigger.kind == raft::index::Trigger::Kind::Fault && each.trigger.at == fault.since
            && (found == nullptr || rank(each) > rank(*found)))
            found = &each;
    }
    return found;
}

// The user has rewound to a time at which the fault had not yet done its harm.
void tellOutageAhead(Draft& draft, const NodeState& leader, const raft::index::Outage& outage)
{
    const Duration length = outage.length(draft.evidence.run.lastTime());
    draft.say(says::outageAhead(length, {outage.from}));
    const raft::index::Reign* own = lastLeadership(draft.evidence, draft.state.n, leader.id);
    if (own != nullptr && own->to && *own->to <= outage.from + length)
        draft.say(says::officeEndsAhead(leader.id, {*own->to}));
}

// The fault has brought no outage, but it may have slowed the writes down, or cut some clients off.
void tellMildCost(Draft& draft, const NodeState& leader, const ActiveFault& fault)
{
    const Evidence& evidence = draft.evidence;
    const raft::index::Timeline& timeline = evidence.run.timeline();
    tellWriteTimes(draft, fault.since, true);
    tellWhetherItCommits(draft, leader);
    if (evidence.playhead - fault.since < timeoutsUntilVerdict * usualTimeout(evidence))
        draft.limit(Tr::tr("The fault has only just begun, so an outage may still follow."));
    else if (longestOutage(timeline.outages(), fault.since, evidence.playhead) == nullptr)
        draft.say(says::noOutageSince({fault.event}));
    // Beside another fault, a failure may not be this one's doing.
    const bool isAlone = std::ranges::all_of(timeline.faults(), [&](const raft::index::FaultSpan& other) {
        return other.from == fault.since || other.began > draft.state.n
            || (other.to && other.to <= fault.since);
    });
    if (const Count failed =
            isAlone ? costOf(timeline, fault.since, evidence.playhead, evidence.playhead).failed : 0;
        failed > 0)
        draft.say(says::failedSince(failed, {fault.since}));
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
void tellEffect(Draft& draft, const NodeState& leader, const ActiveFault& fault)
{
    const Evidence& evidence = draft.evidence;
    const raft::index::Outage* outage = outageAfter(evidence, fault);
    if (outage != nullptr && outage->began > draft.state.n) {
        tellOutageAhead(draft, leader, *outage);
        return tellFault(draft, fault.fault);
    }
    if (const raft::index::Outage* lasting = outageAt(evidence.run.timeline().outages(), evidence.playhead);
        lasting != nullptr && lasting->began <= draft.state.n)
        return tellOutage(draft, *lasting);
    if (outage != nullptr) {
        tellOutage(draft, *outage);
        tellWhetherItCommits(draft, leader);
    } else {
        tellMildCost(draft, leader, fault);
    }
    const raft::index::Ruling ruling = draft.judge.canCommit(leader);
    tellTermsAhead(draft, leader, fault, ruling.voters);
    const std::vector<raft::index::NodeObstacle>& voters = ruling.voters;
    const auto missesOnlyHeartbeats = [&](const auto& voter) {
        return voter.counts() && !draft.judge.hears(voter.node, leader).counts();
    };
    if (std::ranges::any_of(voters, missesOnlyHeartbeats))
        tellWhoHears(draft, leader);
    else if (std::ranges::count(voters, &fault.fault, &raft::index::NodeObstacle::fault) == 0)
        tellFault(draft, fault.fault);
    tellObstacles(draft, leader.id, voters);
    // With a later change, what has happened since may not be this fault's doing.
    if (evidence.last(evidence.all<FaultBegan, FaultHealed>()) == fault.event)
        tellFailedPreVote(draft, leader, fault.event);
    if (outage == nullptr)
        tellWriteTimes(draft, fault.since, false);
    if (const auto* span = evidence.run.timeline().fault(fault.id, draft.state.n))
        draft.blameOnly(commandOf(evidence, *span));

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
    const NodeState* leader = leaderInForce(draft.state);
    if (leader != nullptr && draft.judge.canCommit(*leader).isPossible())
        return tellEffect(draft, *leader, fault);
    if (const auto* lasting = outageAt(draft.evidence.run.timeline().outages(), draft.evidence.playhead);
        lasting != nullptr && lasting->from < draft.evidence.playhead)
        draft.say(says::outageLasts({lasting->from}));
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
