// SPDX-License-Identifier: MIT
// That a fault ended during an outage does not show that the outage waited for it: the user may restart a crashed
// leader while the others elect a new one. So the same repetitions run with the repair and without it.
#include "raftcore/scenario/odds/repair.h"

#include "raftcore/scenario/odds/repetition.h"

#include <algorithm>

namespace raft::odds {

namespace command = cluster::command;

namespace {

constexpr std::uint64_t probes = 20;
constexpr std::uint64_t probeSeed = 1; // The answer is about the user's run, so it does not depend on --seed.
// If fewer probes last until a repair, it was bad luck that the user's outage did.
constexpr std::size_t minWaitingProbes = 3;

// When the step's fault ends by itself, from the incident. A fault that repeats has no single end.
std::optional<Duration> timedEndOf(const Step& step, const Incident& incident)
{
    const auto* inflict = std::get_if<command::Inflict>(&step.command);
    if (inflict == nullptr || inflict->lasts == Duration() || inflict->every > Duration())
        return std::nullopt;
    return step.at.value_or(-incident.leadIn) + inflict->lasts;
}

// The repairs during the outage, from the latest to the earliest.
std::vector<Repair> repairsIn(const Incident& incident)
{
    std::vector<Repair> repairs;
    for (const Step& step : incident.steps) {
        if (const std::optional<Duration> end = timedEndOf(step, incident))
            repairs.push_back({.at = *end, .isByUser = false});
        if (step.at && step.endsFault)
            repairs.push_back({.at = *step.at, .isByUser = true});
    }
    const Duration from = incident.outage.from - incident.at;
    std::erase_if(repairs,
                  [&](const Repair& each) { return each.at <= from || each.at > from + incident.length; });
    std::ranges::sort(repairs, {}, [](const Repair& each) { return std::pair(-each.at, each.isByUser); });
    repairs.erase(std::ranges::unique(repairs, {}, &Repair::at).begin(), repairs.end());
    return repairs;
}

// Later repairs are left out too, because they could stand in for the one in question.
Incident withoutRepairsFrom(Incident incident, Duration time)
{
    std::erase_if(incident.steps, [time](const Step& step) { return step.endsFault && step.at >= time; });
    for (Step& step : incident.steps) {
        if (timedEndOf(step, incident) >= time)
            std::get<command::Inflict>(step.command).lasts = LinkConditions::longestDelay;
    }
    return incident;
}

// A repair was needed if two of three probes that wait for it take more than twice as long to recover without it.
// A repair that makes no difference does that for far fewer than half of them.
bool wasNeeded(const Incident& incident, const Repair& repair, const std::vector<Trial>& repaired)
{
    const Incident unrepaired = withoutRepairsFrom(incident, repair.at);
    std::size_t waiting = 0, helped = 0;
    for (const Trial& trial : repaired) {
        const std::optional<Duration> recovery = trial.timeAfter(repair.at);
        if (!recovery)
            continue;
        ++waiting;
        if (!trial.length)
            continue;
        const Duration bound = 2 * *recovery + incident.hop;
        // A stall shows only after a timeout.
        const Duration limit = repair.at + bound + 2 * incident.tuning.electionTimeoutMax;
        if (runTrial(unrepaired, probeSeed, trial.number, {}, limit).timeAfter(repair.at) > bound)
            ++helped;
    }
    return waiting >= minWaitingProbes && 3 * helped >= 2 * waiting;
}

} // namespace

std::optional<Repair> findRepair(const Incident& incident)
{
    const std::vector<Repair> repairs = repairsIn(incident);
    if (!incident.outage.until || repairs.empty())
        return std::nullopt;
    std::vector<Trial> repaired;
    for (std::uint64_t number = 1; number <= probes; ++number)
        repaired.push_back(runTrial(incident, probeSeed, number, {}));
    const auto needed = std::ranges::find_if(
        repairs, [&](const Repair& each) { return wasNeeded(incident, each, repaired); });
    return needed != repairs.end() ? std::optional(*needed) : std::nullopt;
}

} // namespace raft::odds
