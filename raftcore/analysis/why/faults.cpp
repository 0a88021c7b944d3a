// SPDX-License-Identifier: MIT
// What a fault does to the cluster, a node or a link.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/why/aftermath.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using raft::index::Cost, raft::index::FaultSpan, raft::index::Outage;

// The longest outage that began while the action's faults were active, or as they ended.
const Outage* outageOf(const Evidence& evidence, const Cost& cost)
{
    const Time end = std::min(evidence.playhead, cost.until + timeoutsUntilVerdict * usualTimeout(evidence));
    const Outage* longest = nullptr;
    for (const Outage& each : outagesIn(evidence.run.timeline().outages(), cost.from, end)) {
        const bool isOwn =
            each.from >= cost.from && (each.from < cost.until || each.trigger.at == cost.until);
        if (isOwn
            && (longest == nullptr || each.length(evidence.playhead) > longest->length(evidence.playhead)))
            longest = &each;
    }
    return longest;
}

// The figures are not the fault's alone if others were active, so these are named too.
NamedCost costOfAction(const Evidence& evidence, std::size_t position)
{
    const raft::index::Timeline& timeline = evidence.run.timeline();
    const raft::index::Action& action = timeline.actions().all()[position];
    const bool hasEnded = !action.actsAt(evidence.state.n) && action.until > action.from;
    NamedCost named{costOf(evidence, action.from, hasEnded ? *action.until : evidence.playhead),
                    nameOf(timeline, action)};
    Faults others;
    for (const FaultSpan& span : timeline.faults()) {
        if (span.action != position && span.mayMatterAt(evidence.state.n) && span.began <= evidence.state.n
            && span.from < named.cost.until && span.to.value_or(Time::max()) > action.from)
            others.push_back(span.fault);
    }
    named.hasOthers = !others.empty();
    constexpr std::size_t maxNamed = 12; // They are grouped by kind, but a long run has hundreds.
    if (others.size() > maxNamed)
        named.names = Tr::tr("%1; and other faults").arg(named.names);
    else if (named.hasOthers)
        named.names = Tr::tr("%1; also %2", "a fault; other faults").arg(named.names, faultNames(others));
    return named;
}

// The fault has brought no outage, but it may have slowed the writes down, or cut some clients off.
void tellMildCost(Draft& draft, const NodeState& leader, const ActiveFault& fault, const Cost& cost)
{
    if (cost.unanswered > 0)
        tellHangingRequests(draft);
    tellLags(draft, draft.evidence.playhead);
    if (draft.evidence.playhead - fault.since < timeoutsUntilVerdict * usualTimeout(draft.evidence))
        draft.limit(Tr::tr("The fault has only just begun, so an outage may still follow."));
    tellWhetherItCommits(draft, leader);
}

// A full or broken disk that has ended before it stopped its node.
void tellUnwrittenDisk(Draft& draft, const FaultSpan& span)
{
    const auto node = targetOf(span.fault);
    if (!node || !holdsAny<fault::FullDisk, fault::BrokenDisk>(span.fault)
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
    if (const Outage* outage = outageOf(draft.evidence, cost))
        tellOutage(draft, *outage);
    if (cost.unanswered > 0)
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
    const Outage* outage = outageOf(evidence, cost);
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

void tellHangingRequests(Draft& draft)
{
    Nodes nodes;
    for (const PendingRequest& each : draft.state.requests) {
        if (draft.state.t - each.askedAt > draft.state.tuning.electionTimeoutMax
            && !std::ranges::contains(nodes, each.node))
            nodes.push_back(each.node);
    }
    if (!nodes.empty())
        draft.say(says::requestsHang(nodes));
}

void answerFault(Draft& draft, const FaultSpan& span)
{
    const auto fault = std::ranges::find(draft.state.faults, span.id, &ActiveFault::id);
    const raft::index::Timeline& timeline = draft.evidence.run.timeline();
    const raft::index::Action& action = timeline.actions().all()[span.action];
    const auto mayMatter = [&](std::size_t each) {
        return timeline.faults()[each].mayMatterAt(draft.state.n);
    };
    if (const auto* skew = std::get_if<fault::Skew>(&span.fault);
        skew != nullptr && std::ranges::none_of(action.spans, mayMatter))
        return draft.say(says::clockIsUnread(skew->node, {span.began}));
    if (std::ranges::none_of(action.spans, mayMatter)) {
        draft.say(says::isArmed(span.fault, {span.began}));
        if (fault == draft.state.faults.end())
            tellUnwrittenDisk(draft, span);
        else if (const NodeState* leader = leaderInForce(draft.state))
            tellWhetherItCommits(draft, *leader);
        return;
    }
    const NamedCost named = costOfAction(draft.evidence, span.action);
    const Cost& cost = named.cost;
    draft.say(says::measured(named), action.faults);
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
