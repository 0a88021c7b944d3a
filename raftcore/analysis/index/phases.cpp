// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/phases.h"

#include <algorithm>

namespace raft::index {

namespace {

void addOutcome(Phase& phase, const Timeline& timeline)
{
    const std::vector<ElectionMark>& marks = timeline.elections();
    for (auto mark = std::ranges::lower_bound(marks, phase.from, {}, &ElectionMark::at);
         mark != marks.end() && mark->at <= phase.until; ++mark) {
        if (mark->won && mark->term == phase.wait.term)
            phase.winner = mark->node;
    }
    const auto& elections = timeline.leadership().elections();
    if (const auto election = elections.find(phase.wait.term);
        election != elections.end() && election->second.begun <= phase.until)
        phase.firstCandidacy = std::max(phase.from, election->second.begun);
}

} // namespace

Phases phasesOf(const Timeline& timeline, const Outage& outage, Time now)
{
    const std::vector<Wait>& waits = timeline.waits();
    const Time end = outage.from + outage.length(now);
    const bool isOver = outage.until && *outage.until <= now;
    auto wait = std::ranges::upper_bound(waits, outage.from, {}, &Wait::from);
    if (wait == waits.begin())
        return {};
    Phases phases;
    for (--wait; wait != waits.end() && std::max(wait->from, outage.from) < end; ++wait) {
        const auto next = std::next(wait);
        const bool isFollowed = next != waits.end() && next->from <= end;
        if (phases.empty() || !phases.back().wait.isSame(*wait))
            phases.push_back({.from = std::max(wait->from, outage.from)});
        Phase& phase = phases.back();
        phase.wait = *wait;
        phase.until = isFollowed ? next->from : end;
        phase.isOpen = !isOver && (!isFollowed || wait->isSame(*next));
        if (isFollowed && wait->kind == Wait::Kind::Timeout && next->kind != Wait::Kind::NoMajority)
            phase.timedOut = next->term > wait->term ? next->node : NodeId();
    }
    for (Phase& phase : phases) {
        if (phase.wait.kind == Wait::Kind::Election)
            addOutcome(phase, timeline);
    }
    return phases;
}

std::vector<PhaseTotal> totalsOf(const Phases& phases)
{
    std::vector<PhaseTotal> totals;
    for (const Phase& phase : phases) {
        const auto found = std::ranges::find(totals, phase.wait.kind,
                                             [](const PhaseTotal& each) { return each.longest.wait.kind; });
        PhaseTotal& total = found != totals.end() ? *found : totals.emplace_back();
        total.length += phase.length();
        if (total.count++ == 0 || phase.length() > total.longest.length())
            total.longest = phase;
    }
    return totals;
}

} // namespace raft::index
