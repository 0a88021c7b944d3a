// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/aftermath.h"

#include "raftcore/analysis/index/faultcost.h"
#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/outagewords.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::FaultSpan, raft::index::Outage;

namespace {

const NodeState* committerOf(const ClusterState& state)
{
    const auto found = std::ranges::find_if(
        state.nodes, [&](const NodeState& node) { return raft::index::canCommit(state, node); });
    return found != state.nodes.end() ? &*found : nullptr;
}

// Why the cluster goes on in spite of the fault.
Text reasonForNoOutage(const FaultSpan& fault, const raft::index::PeriodCost& cost, const ClusterState& state)
{
    const NodeState* leader = committerOf(state);
    if (leader == nullptr || !fault.actsAt(state.n))
        return Tr::tr("the leader kept enough working voters");
    const Text who = text::of(leader->id);
    if (raft::index::dropsPackets(fault.fault) && !rules::hasOwnQuorums(state))
        return Tr::tr("%1 sends lost entries again, and needs only a majority").arg(who);
    const raft::index::VoterCount count = raft::index::Judge(state).canCommit(*leader).count;
    const bool slowsOneNode = std::holds_alternative<fault::SlowDisk>(fault.fault)
        || std::holds_alternative<fault::SlowNode>(fault.fault);
    if (slowsOneNode && cost.accepted > 0 && count.have > count.needed)
        return Tr::tr("%1 waits only for the fastest %2 of %3 voters").arg(who, count.needed, count.voters);
    return Tr::tr("%1 still has %2 of %3 voters, and needs %4")
        .arg(who, count.have, count.voters, count.needed);
}

AftermathWords wordsOfMildFault(const FaultSpan& fault, const raft::index::Timeline& timeline,
                                const ClusterState& state, Time now)
{
    const raft::index::PeriodCost cost = costOf(timeline, fault, now);
    const Text names = faultNames(faultsBegunAt(timeline, fault.from));
    const Text before = text::duration(cost.before.value_or(Duration()));
    const Text during = text::duration(cost.during.value_or(Duration()));
    AftermathWords words;
    words.sentence = cost.isSlower()
        ? Tr::tr("No outage after %1, but writes got slower: %2 instead of %3.", "faults, as after “without”")
              .arg(names, during, before)
        : Tr::tr("No outage after %1: %2.", "faults, as after “without”")
              .arg(names, reasonForNoOutage(fault, cost, state));
    const auto waiting = std::ranges::count_if(state.requests, [&](const PendingRequest& each) {
        return each.askedAt >= cost.from && each.askedAt <= cost.to
            && now - each.askedAt > state.tuning.electionTimeoutMax;
    });
    if (const auto harmed = static_cast<int>(cost.failed) + static_cast<int>(waiting); harmed > 0)
        addSentence(words.sentence, Tr::tr("%Ln requests have failed or are stuck.", nullptr, harmed));
    else if (!cost.during)
        words.details =
            Tr::tr("No write has tested it. A stream of writes would show whether commits got slower.");
    if (cost.during)
        words.details = Tr::tr("%Ln writes were accepted meanwhile, in a median of %1.", nullptr,
                               static_cast<int>(cost.accepted))
                            .arg(during);
    return words;
}

} // namespace

std::optional<Aftermath> aftermathAt(const raft::index::RunIndex& run, const ClusterState& state, Time now)
{
    const raft::index::Timeline& timeline = run.timeline();
    const auto laterOutage = std::ranges::upper_bound(timeline.outages(), state.n, {}, &Outage::began);
    const auto laterFault = std::ranges::upper_bound(timeline.faults(), state.n, {}, &FaultSpan::began);
    const Outage* outage = laterOutage != timeline.outages().begin() ? &*std::prev(laterOutage) : nullptr;
    const FaultSpan* fault = laterFault != timeline.faults().begin() ? &*std::prev(laterFault) : nullptr;
    if (outage != nullptr) {
        if (!outage->until || outage->ended > state.n)
            return std::nullopt;
        if (fault == nullptr || fault->began < outage->ended)
            return Aftermath{*outage->until, outage};
    }
    // Without timeouts, or without knowing them, it is never sure that nothing comes of a fault.
    if (fault == nullptr || !run.knows(Known::Rules) || !run.knowsOutages() || state.electionsByHand)
        return std::nullopt;
    const Time changed = fault->actsAt(state.n) ? fault->from : fault->to.value_or(now);
    const Time at = changed + timeoutsUntilVerdict * state.tuning.electionTimeoutMax;
    const auto& leaders = timeline.leadership().reigns();
    if (at > now || leaders.empty() || leaders.front().elected > fault->began || state.violationCount > 0)
        return std::nullopt;
    return Aftermath{at, nullptr, fault};
}

AftermathWords aftermathWords(const Aftermath& aftermath, const raft::index::RunIndex& run,
                              const ClusterState& state, Time now)
{
    if (aftermath.outage == nullptr)
        return wordsOfMildFault(*aftermath.fault, run.timeline(), state, now);
    const Outage& outage = *aftermath.outage;
    AftermathWords words{outageSentence(run.timeline(), outage, std::max(now, run.lastTime())),
                         outageDetails(run.timeline(), outage)};
    // A fault can outlast its outage: a leader that is cut off still takes requests.
    const Time over = outage.until.value_or(now) + Duration(1);
    if (const std::uint64_t failed = costOf(run.timeline(), over, now, now).failed; failed > 0)
        addSentence(words.sentence,
                    Tr::tr("Since then, %Ln requests have failed.", nullptr, static_cast<int>(failed)));
    return words;
}

} // namespace ui::why
