// SPDX-License-Identifier: MIT
// An outage, from the record of the index.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/index/faultcost.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/outagewords.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using raft::index::FaultSpan, raft::index::Outage, raft::index::Trigger;

namespace {

void tellTrigger(Draft& draft, const Outage& outage)
{
    const raft::index::Timeline& timeline = draft.evidence.run.timeline();
    const Trigger& trigger = outage.trigger;
    if (trigger.kind == Trigger::Kind::None || trigger.event > draft.state.n)
        return;
    if (trigger.kind != Trigger::Kind::Fault)
        return draft.say(says::happenedAt({trigger.event}, {trigger.event}));
    const Faults faults = faultsBegunAt(timeline, trigger.at);
    const auto& repeat = std::ranges::find(timeline.faults(), trigger.event, &FaultSpan::began)->repeat;
    draft.say(says::outageFollowed(faults, {trigger.event}, {outage.from}));
    const Duration timeout = draft.state.tuning.electionTimeoutMax;
    const Count leaders = draft.evidence.all(raft::index::Milestone::Leader).countUpTo(draft.state.n);
    if (repeat && repeat->every > Duration() && repeat->lasts > timeout && outage.won && leaders > 2)
        draft.say(says::roundsOutlastTimeout(leaders, repeat->lasts, timeout, {trigger.event}));
}

void tellPhases(Draft& draft, const Outage& outage)
{
    if (!outage.won || outage.won->event > draft.state.n)
        return;
    const raft::index::ElectionStep& won = *outage.won;
    if (const FaultSpan* repaired = lastHealedIn(draft.evidence.run.timeline(), outage, won.at);
        repaired != nullptr && repaired->healed < won.event)
        draft.say(says::happenedAt({repaired->healed}, {repaired->healed}));
    draft.say(outage.noticed
                  ? says::timedOutAndWon(outage.noticed->node, {outage.noticed->event}, won.node, won.term,
                                         {won.event})
                  : says::wonAfter(won.node, won.term, won.at - outage.from, {won.event}, {outage.from}));
}

void blameOutage(Draft& draft, const Outage& outage, bool isOver)
{
    const Evidence& evidence = draft.evidence;
    // An outage that took no timeout is the usual price of a change of leader, and its trigger says enough.
    if (!evidence.run.knows(trace::Known::Inputs)
        || outage.length(evidence.playhead) < draft.state.tuning.electionTimeoutMin / 2)
        return;
    const auto* before = lastLeadership(evidence, outage.began);
    // A change that only puts the outage off for a moment is no cause.
    const Symptom symptom{.kind = Symptom::Kind::NoCommits,
                          .from = outage.from,
                          .until = outage.from + outage.length(evidence.playhead) + usualTimeout(evidence)};
    draft.blame({symptom,
                 outage.began,
                 isOver ? outage.ended : draft.state.n,
                 before != nullptr ? before->elected : 0,
                 {Rule::PreVote, Rule::CheckQuorum}});
}

} // namespace

void tellWriteTimes(Draft& draft, Time since, bool onlyIfSlower)
{
    const Evidence& evidence = draft.evidence;
    const std::uint64_t next = evidence.all<trace::FaultBegan, trace::FaultHealed>().after(
        evidence.firstAt(since + Duration(1)) - 1);
    const Time until = next != 0 && next <= draft.state.n ? evidence.timeOf(next) : evidence.playhead;
    const raft::index::PeriodCost cost = costOf(evidence.run.timeline(), since, until, until);
    if (cost.before && cost.during && (cost.isSlower() || !onlyIfSlower))
        draft.say(says::writeTimes(*cost.during, *cost.before, {since}, {until}));
}

void tellOutage(Draft& draft, const Outage& outage)
{
    const bool isOver = outage.until && outage.ended <= draft.state.n;
    const Duration length = outage.length(draft.evidence.playhead);
    draft.say(isOver ? says::outageLasted(length, {outage.from}, {outage.from + length})
                     : says::outageLasts({outage.from}));
    tellTrigger(draft, outage);
    tellPhases(draft, outage);
    if (const Count failed = outage.requests.rejected + outage.requests.timedOut + outage.requests.unknown;
        isOver && failed > 0)
        draft.say(says::failedInOutage(failed, {outage.from}, {outage.ended}));
    if (isOver)
        tellWriteTimes(draft, outage.from, true);
    blameOutage(draft, outage, isOver);
    if (!isOver && draft.evidence.run.knows(trace::Known::Inputs)) {
        suggestElections(draft);
        draft.advise({Symptom::Kind::NoCommits});
    }
}

} // namespace ui::why
