// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/aftermath.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/costwords.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/outagewords.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::Cost, raft::index::Outage, raft::index::Timeline;

namespace {

// Why the cluster goes on in spite of a fault that is active.
Text reasonForNoOutage(const Fault& fault, const Cost& cost, const ClusterState& state)
{
    const auto is = [&fault]<class... Kind>() { return (std::holds_alternative<Kind>(fault) || ...); };
    if (const auto node = targetOf(fault);
        node && is.operator()<fault::FullDisk, fault::BrokenDisk>() && isRunning(state.node(*node)))
        return Tr::tr("%1 still runs, but its next write will stop it.").arg(text::of(*node));
    const auto leader = std::ranges::find_if(
        state.nodes, [&](const NodeState& node) { return raft::index::canCommit(state, node); });
    if (leader == state.nodes.end())
        return {};
    const Text who = text::of(leader->id);
    if (raft::index::dropsPackets(fault) && !rules::hasOwnQuorums(state))
        return Tr::tr("%1 sends lost entries again, and needs only a majority.").arg(who);
    const raft::index::VoterCount count = raft::index::Judge(state).canCommit(*leader).count;
    if (is.operator()<fault::SlowDisk, fault::SlowNode>() && cost.writes > 0 && !cost.isSlower()
        && count.have > count.needed)
        return Tr::tr("%1 waits only for the fastest %2 of %3 voters.").arg(who, count.needed, count.voters);
    return count.have == count.voters ? Text()
                                      : Tr::tr("%1 still has %2 of %3 voters, and needs %4.")
                                            .arg(who, count.have, count.voters, count.needed);
}

void addBar(AftermathWords& words, const Timeline& timeline, const raft::index::Phases& phases)
{
    if (!words.isInOrder) {
        words.bar = wordsOfTotals(timeline, phases);
        return;
    }
    for (const raft::index::Phase& phase : phases)
        words.bar.push_back(wordsOf(timeline, phase));
}

} // namespace

std::optional<Aftermath> aftermathAt(const raft::index::RunIndex& run, const ClusterState& state, Time now)
{
    const Timeline& timeline = run.timeline();
    const raft::index::Actions& actions = timeline.actions();
    const std::size_t row = actions.positionAt(now, state.n);
    const raft::index::Action& action = actions.all()[row];
    const auto later = std::ranges::partition_point(
        timeline.outages(), [&](const Outage& each) { return each.began <= state.n && each.from <= now; });
    if (later != timeline.outages().begin()) {
        const Outage& outage = *std::prev(later);
        const std::size_t own = actions.positionAt(outage.from, state.n);
        if (!outage.until || outage.ended > state.n)
            return Aftermath{outage.from, &outage, own, true};
        if (own == row || outage.ended > action.event)
            return Aftermath{*outage.until, &outage, own};
    }
    // Without timeouts, or without knowing them, it is never sure that nothing comes of a fault.
    if (action.spans.empty() || !run.knows(Known::Rules) || !run.knowsOutages() || state.electionsByHand)
        return std::nullopt;
    const Time changed = action.actsAt(state.n) ? action.from : action.until.value_or(now);
    const Time at = changed + timeoutsUntilVerdict * state.tuning.electionTimeoutMax;
    const auto& leaders = timeline.leadership().reigns();
    if (at > now || leaders.empty() || leaders.front().elected > action.event || state.violationCount > 0)
        return std::nullopt;
    return Aftermath{at, nullptr, row};
}

AftermathWords wordsOfOutage(const Timeline& timeline, const Outage& outage, Time now)
{
    constexpr std::size_t maxParts = 40; // Thinner parts could not be clicked.
    const raft::index::Phases phases = phasesOf(timeline, outage, now);
    AftermathWords words{Tr::tr("%1.").arg(outageHeadline(timeline, outage, now)), lossWords(outage, now)};
    words.isInOrder = phases.size() <= maxParts;
    addBar(words, timeline, phases);
    return words;
}

void addRequests(AftermathWords& words, const Cost& cost)
{
    if (cost.failed > 0)
        addSentence(words.sentence,
                    Tr::tr("%Ln requests have failed.", nullptr, static_cast<int>(cost.failed)));
    if (cost.hanging > 0)
        addSentence(words.sentence, Tr::tr("%Ln requests hang.", nullptr, static_cast<int>(cost.hanging)));
}

AftermathWords wordsOfRow(const Timeline& timeline, const Cost& cost, const ClusterState& state, Time now)
{
    AftermathWords words;
    if (cost.outages == 1) {
        words = wordsOfOutage(timeline, outagesOf(timeline, cost).front(), now);
    } else if (cost.outages > 1) {
        words.isInOrder = false;
        addBar(words, timeline, phasesOf(timeline, cost, now));
    } else if (cost.isActive) {
        words.details = reasonForNoOutage(timeline.actions().all()[cost.action].faults.front(), cost, state);
        if (cost.writes + cost.failed + cost.unanswered == 0)
            addSentence(
                words.details,
                Tr::tr("No write has tested it. A stream of writes would show whether commits got slower."));
    }
    words.sentence = costSentence(timeline, cost);
    return words;
}

} // namespace ui::why
