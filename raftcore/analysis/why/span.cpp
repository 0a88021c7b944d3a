// SPDX-License-Identifier: MIT
// What happened in a period.
#include "raftcore/analysis/why/answers.h"

#include <algorithm>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The events that tell most of a period: violations, who led, and what was done to the cluster.
std::set<std::uint64_t> headlinesOf(const Evidence& evidence, std::uint64_t from, std::uint64_t to,
                                    std::size_t count)
{
    using raft::index::Milestone;
    std::set<std::uint64_t> chosen;
    const std::array kinds{
        evidence.all<Violated>(),          evidence.all<FaultBegan>(),
        evidence.all(Milestone::Leader),   evidence.all<FaultHealed, RuleSwitched, AdminGiven>(),
        evidence.all(Milestone::Election), evidence.all<LogTruncated>()};
    // The kinds take turns, so that a burst of one does not crowd out the others.
    for (std::uint64_t round = 0; round < count; ++round) {
        for (const Evidence::Events& events : kinds) {
            if (const std::uint64_t position = events.countUpTo(from - 1) + round;
                position < events.countUpTo(to) && chosen.size() < count)
                chosen.insert(events.at(position));
        }
    }
    return chosen;
}

} // namespace

void answerSpan(Draft& draft, const Span& span)
{
    const Evidence& evidence = draft.evidence;
    const raft::index::Timeline& timeline = evidence.run.timeline();
    if (evidence.playhead < span.to && evidence.playhead <= span.from)
        return draft.withholdVerdict(Tr::tr("This period comes after the playhead."));
    if (evidence.playhead < span.to && evidence.playhead < evidence.run.lastTime())
        draft.limit(Tr::tr("This tells the period only up to the playhead."));
    const std::uint64_t from = evidence.store.firstAtOrAfter(span.from);
    const std::uint64_t to = std::min(draft.state.n, evidence.store.firstAtOrAfter(span.to + Time(1)) - 1);
    const raft::index::Outage* outage = longestOutage(timeline.outages(), span.from, std::min(span.to, evidence.playhead));
    if (outage != nullptr)
        tellOutage(draft, *outage);
    else if (from > to)
        draft.say(says::quietPeriod());
    if (from > to)
        return;
    const auto count = [&](const Evidence::Events& events) {
        return events.countUpTo(to) - events.countUpTo(from - 1);
    };
    const Tallies tallies{count(evidence.all<Violated>()), count(evidence.all<FaultBegan>()),
                          count(evidence.all(raft::index::Milestone::Election)),
                          timeline.committedUpTo(to) - timeline.committedUpTo(from - 1),
                          count(evidence.all<PacketLost>())};
    if (outage != nullptr) {
        if (tallies != Tallies() && (span.from != outage->from || span.to != outage->until))
            draft.say(says::periodHad(tallies));
        return;
    }
    draft.say(tallies == Tallies() ? says::quietPeriod() : says::periodHad(tallies));
    const auto slowest = timeline.slowestReply(from, to);
    for (const std::uint64_t n : headlinesOf(evidence, from, to, Account::maxReasons - (slowest ? 1 : 0)))
        draft.say(says::happenedAt({n}, {n}));
    if (slowest)
        draft.say(says::slowestReply(slowest->took, {slowest->event}));
    for (const raft::index::FaultSpan& fault : timeline.faults()) {
        if (fault.began < from && fault.actsAt(from))
            draft.say(says::happenedAt({fault.began}, {fault.began}));
    }
}

} // namespace ui::why
