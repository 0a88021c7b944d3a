// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/phases.h"

#include <algorithm>

namespace raft::index {

namespace {

// A commit names all that has held it up. Any other wait is told as it was in the end.
Wait continued(const Wait& earlier, Wait later)
{
    const auto add = [](std::vector<NodeId>& all, const std::vector<NodeId>& more) {
        all.append_range(more);
        std::ranges::sort(all);
        all.erase(std::unique(all.begin(), all.end()), all.end());
    };
    add(later.disks, earlier.disks);
    add(later.links, earlier.links);
    add(later.slowNodes, earlier.slowNodes);
    if (later.kind == Wait::Kind::Commit && earlier.peer.isEmpty())
        later.peer = {};
    return later;
}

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

// Pre-votes begin no term. So if the term before them is won after all, they are part of its phase.
void addOutcomes(Phases& phases, const Timeline& timeline)
{
    Phases all;
    for (Phase& phase : phases) {
        if (phase.wait.kind == Wait::Kind::Election)
            addOutcome(phase, timeline);
        if (phase.wait.kind == Wait::Kind::Election && !phase.firstCandidacy && !all.empty()
            && all.back().wait.kind == Wait::Kind::Election) {
            Phase longer = all.back();
            longer.until = phase.until;
            addOutcome(longer, timeline);
            if (!longer.winner.isEmpty()) {
                all.back() = std::move(longer);
                continue;
            }
        }
        all.push_back(std::move(phase));
    }
    phases = std::move(all);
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
        phase.wait = phase.wait.isSame(*wait) ? continued(phase.wait, *wait) : *wait;
        phase.until = isFollowed ? next->from : end;
        phase.isOpen = !isOver && (!isFollowed || wait->isSame(*next));
        if (isFollowed && wait->kind == Wait::Kind::Timeout && next->kind != Wait::Kind::NoMajority)
            phase.timedOut = next->timedOut == next->from ? next->node : NodeId();
    }
    addOutcomes(phases, timeline);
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
