// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/actions.h"

#include "raftcore/cluster/commands/commandcodec.h"

#include <algorithm>
#include <array>

namespace raft::index {

using namespace trace;
namespace command = cluster::command;

Actions::Actions(const DataCenters& atStart) : m_dataCenters(std::make_shared<const DataCenters>(atStart))
{
    m_all.push_back({.dataCenters = m_dataCenters});
}

bool Period::hasActingFault() const
{
    return std::ranges::any_of(*faults, &PeriodFault::mayMatter);
}

// The armed faults of these kinds act on the event's node. A crash point is healed by its crash, at the same instant.
template <class... Kind>
std::optional<std::size_t> Actions::trigger(const Event& event)
{
    std::optional<std::size_t> action;
    const auto consider = [&](std::size_t position) {
        FaultSpan& span = m_faults[position];
        if (holdsAny<Kind...>(span.fault) && targetOf(span.fault) == event.node) {
            span.armedUntil = std::min(span.armedUntil, event.n);
            action = span.action;
        }
    };
    for (const auto& [id, position] : m_acting)
        consider(position);
    std::ranges::for_each(healedIn(event.t, event.t), consider);
    return action;
}

void Actions::observe(const Event& event)
{
    if (!m_now)
        m_periods.front().from = m_all.front().from = event.t;
    if (std::exchange(m_now, event.t) != event.t)
        m_given = {};
    const auto* stopped = std::get_if<Stopped>(&event.body);
    if (const auto* given = std::get_if<CommandGiven>(&event.body)) {
        takeCommand(*given, event);
        if (m_all.back().commandEvents.empty() || m_all.back().commandEvents.back() != event.n)
            return;
    } else if (const auto* began = std::get_if<FaultBegan>(&event.body)) {
        begin(*began, event);
    } else if (const auto* healed = std::get_if<FaultHealed>(&event.body)) {
        heal(healed->id, event);
    } else if (stopped != nullptr && std::holds_alternative<why::CrashedAt>(stopped->why)) {
        trigger<fault::CrashAt>(event);
    } else if (stopped != nullptr && std::holds_alternative<why::DiskFailed>(stopped->why)) {
        if (const auto action = trigger<fault::FullDisk, fault::BrokenDisk>(event))
            m_stoppedByDisk[event.node] = *action;
    } else if (std::holds_alternative<DiskChanged>(event.body)) {
        trigger<fault::LoseWrites, fault::TearWrites>(event);
    } else if (!std::holds_alternative<Started>(event.body) || m_stoppedByDisk.erase(event.node) == 0) {
        if (const auto* admin = std::get_if<AdminGiven>(&event.body); admin != nullptr && admin->dataCenters)
            m_dataCenters = std::make_shared<const DataCenters>(*admin->dataCenters);
        return;
    }
    updatePeriods(event);
}

std::vector<PeriodFault> Actions::activeFaults() const
{
    std::vector<PeriodFault> active;
    const auto add = [&active](std::size_t action, const Fault& what, Duration every, bool isArmed) {
        const auto alike = std::ranges::find_if(active, [&](const PeriodFault& each) {
            return each.action == action && each.faults.front().index() == what.index() && each.every == every
                && each.isArmed == isArmed;
        });
        if (alike == active.end())
            active.push_back({action, {what}, every, isArmed});
        else if (!std::ranges::contains(alike->faults, what))
            alike->faults.push_back(what);
    };
    for (const auto& [id, repetition] : m_repeating) {
        for (const Fault& each : repetition.faults)
            add(repetition.origin.action, each, repetition.every, false);
    }
    for (const auto& [id, position] : m_acting) {
        const FaultSpan& span = m_faults[position];
        if (!span.repeat || !m_repeating.contains(span.repeat->id))
            add(span.action, span.fault, {}, span.armedUntil == UINT64_MAX);
    }
    for (const auto& [node, action] : m_stoppedByDisk)
        add(action, fault::Down{node}, {}, false);
    // What happens to a disk in an instant belongs to the period that it begins.
    for (const std::size_t position : healedIn(m_now.value_or(Time()), Time::max())) {
        const FaultSpan& span = m_faults[position];
        if (!span.repeat && span.from == span.to
            && holdsAny<fault::Wipe, fault::RollBack, fault::Rot>(span.fault))
            add(span.action, span.fault, {}, false);
    }
    std::ranges::stable_sort(active, {}, &PeriodFault::action);
    return active;
}

// Of several states at one instant, the last one counts.
void Actions::updatePeriods(const Event& event)
{
    const Action& latest = m_all.back();
    const bool isOfInstant = m_all.size() > 1 && latest.from == event.t;
    Period next{event.t, isOfInstant ? latest.event : event.n,
                isOfInstant && !latest.commands.empty() ? m_all.size() - 1 : 0};
    if (m_periods.back().from == event.t) {
        next.event = std::min(next.event, m_periods.back().event);
        m_periods.pop_back();
    }
    const auto before = m_periods.empty() ? next.faults : m_periods.back().faults;
    std::vector<PeriodFault> active = activeFaults();
    for (PeriodFault& each : active)
        each.isNew = std::ranges::none_of(*before, [&](const PeriodFault& old) { return old.isSame(each); });
    if (!m_periods.empty() && next.change == 0 && active.size() == before->size()
        && std::ranges::none_of(active, &PeriodFault::isNew))
        return;
    next.faults = std::make_shared<const std::vector<PeriodFault>>(std::move(active));
    m_periods.push_back(std::move(next));
}

std::size_t Actions::periodAt(Time time, std::uint64_t n) const
{
    const auto later = std::partition_point(m_periods.begin() + 1, m_periods.end(), [&](const Period& each) {
        return each.from <= time && each.event <= n;
    });
    return static_cast<std::size_t>(later - m_periods.begin()) - 1;
}

std::size_t Actions::positionAt(Time time, std::uint64_t n) const
{
    const auto later = std::partition_point(m_all.begin() + 1, m_all.end(), [&](const Action& each) {
        return each.from <= time && each.event <= n;
    });
    return static_cast<std::size_t>(later - m_all.begin()) - 1;
}

std::span<const std::size_t> Actions::healedIn(Time from, Time to) const
{
    const auto end = [this](std::size_t position) { return m_faults[position].to.value_or(Time()); };
    const auto first = std::ranges::lower_bound(m_healed, from, {}, end);
    return {first, std::ranges::upper_bound(first, m_healed.end(), to, {}, end)};
}

std::vector<ActionPeriod> Actions::periodsIn(Time from, Time to) const
{
    std::vector<ActionPeriod> periods;
    for (std::size_t i = 1; i < m_all.size() && m_all[i].from <= to; ++i) {
        const Action& action = m_all[i];
        const std::size_t earlier = periods.size();
        if (action.spans.empty() && action.from >= from)
            periods.push_back({i, std::nullopt, action.from, action.from, true});
        for (const std::size_t position : action.spans) {
            const FaultSpan& span = m_faults[position];
            if (span.from > to || span.to.value_or(from) < from)
                continue;
            if (periods.size() == earlier || periods.back().to.value_or(span.from) < span.from)
                periods.push_back({i, position, span.from, span.to, periods.size() == earlier});
            else if (std::optional<Time>& end = periods.back().to)
                end = span.to ? std::max(end, span.to) : std::nullopt;
        }
    }
    return periods;
}

void Actions::takeCommand(const CommandGiven& given, const Event& event)
{
    const Result<cluster::Command> read = cluster::commandFromTrace(given.command);
    m_given = {event.n, read ? cluster::faultBegunBy(*read) : std::nullopt};
    if (!read)
        return;
    // What is set at the first instant is how the cluster was built, and no change.
    const bool changesSettings =
        holdsAny<command::Tune, command::SetRule, command::ElectionsByHand, command::SetDataCenters>(*read)
        && event.t != m_all.front().from;
    if (changesSettings
        || holdsAny<command::Transfer, command::TimeOutNode, command::AddNode, command::ChangeMembers,
                    command::ForceRecovery>(*read)) {
        Action& action = m_all[actionOfInstant(event)];
        action.commands.push_back(given.command);
        action.commandEvents.push_back(event.n);
    }
}

std::size_t Actions::actionOfInstant(const Event& event)
{
    if (m_all.size() == 1 || m_all.back().from != event.t)
        m_all.push_back({.from = event.t,
                         .event = m_given.event != 0 ? m_given.event : event.n,
                         .lane = freeLane(),
                         .dataCenters = m_dataCenters});
    m_lanes = std::max(m_lanes, m_all.back().lane + 1);
    return m_all.size() - 1;
}

// A fault belongs to an earlier action if it is a later round, a crash that a fault of that node has led to, or what
// is left of a fault that was healed on some links.
std::optional<Actions::Origin> Actions::earlierOrigin(const FaultBegan& began) const
{
    if (const auto first = m_repeating.find(began.repeat ? began.repeat->id : 0); first != m_repeating.end())
        return first->second.origin;
    if (m_given.fault)
        return std::nullopt;
    const auto leadsToIt = [&](const FaultSpan& earlier) {
        if (!holdsAny<fault::Down>(began.fault))
            return earlier.healed > m_given.event && m_given.event != 0 && !targetOf(earlier.fault);
        return targetOf(earlier.fault) == targetOf(began.fault)
            && holdsAny<fault::CrashAt, fault::FullDisk, fault::BrokenDisk, fault::Rot>(earlier.fault);
    };
    std::optional<Origin> found;
    const auto consider = [&](std::size_t position) {
        if (const FaultSpan& earlier = m_faults[position]; leadsToIt(earlier))
            found = {earlier.action, earlier.command};
    };
    for (const auto& [id, position] : m_acting)
        consider(position);
    std::ranges::for_each(healedIn(m_now.value_or(Time()), Time::max()), consider);
    return found;
}

int Actions::freeLane() const
{
    std::array<bool, mostLanes> taken{};
    for (const auto& [action, count] : m_open)
        taken.at(static_cast<std::size_t>(m_all[action].lane)) = true;
    return static_cast<int>(std::find(taken.begin(), taken.end() - 1, false) - taken.begin());
}

void Actions::begin(const FaultBegan& began, const Event& event)
{
    heal(began.id, event); // the same id again replaces it
    const std::optional<Origin> earlier = earlierOrigin(began);
    const Origin origin =
        earlier ? *earlier : Origin{actionOfInstant(event), m_given.fault ? m_given.event : 0};
    Action& action = m_all[origin.action];

    const bool repeats = began.repeat && began.repeat->every > Duration();
    const bool followsRole =
        repeats && m_given.fault && targetOf(*m_given.fault).value_or(NodeId("leader")) == NodeId("leader");
    const Fault& asked = followsRole ? m_given.fault.value_or(began.fault) : began.fault;
    if (!earlier && !std::ranges::contains(action.faults, asked))
        action.faults.push_back(asked);
    if (repeats
        && m_repeating.try_emplace(began.repeat->id, Repetition{origin, {}, began.repeat->every}).second)
        ++m_open[origin.action];
    if (repeats && m_given.fault && origin.command == m_given.event) {
        const bool isOfAll = targetOf(*m_given.fault) == NodeId("all");
        m_repeating.at(began.repeat->id)
            .faults.push_back(isOfAll ? began.fault : m_given.fault.value_or(began.fault));
    } else if (repeats && !earlier) { // The trace does not have its command.
        m_repeating.at(began.repeat->id).faults.push_back(began.fault);
    }
    ++m_open[origin.action];
    action.until.reset();
    action.ended = 0;
    action.spans.push_back(m_faults.size());
    m_acting[began.id] = m_faults.size();
    m_faults.push_back({began.id, began.fault, event.t, std::nullopt, action.lane, event.n, 0, began.repeat,
                        origin.action, origin.command});
    if (holdsAny<fault::CrashAt, fault::FullDisk, fault::BrokenDisk, fault::LoseWrites, fault::TearWrites>(
            began.fault))
        m_faults.back().armedUntil = UINT64_MAX;
}

void Actions::heal(FaultId id, const Event& event)
{
    if (const auto repetition = m_repeating.extract(id))
        release(repetition.mapped().origin.action, event);
    const auto acting = m_acting.extract(id);
    if (!acting)
        return;
    FaultSpan& span = m_faults[acting.mapped()];
    span.to = event.t;
    span.healed = event.n;
    m_healed.push_back(acting.mapped());
    release(span.action, event);
}

void Actions::release(std::size_t action, const Event& event)
{
    if (--m_open[action] > 0)
        return;
    m_open.erase(action);
    m_all[action].until = event.t;
    m_all[action].ended = event.n;
}

} // namespace raft::index
