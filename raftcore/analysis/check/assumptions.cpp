// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/assumptions.h"

#include <algorithm>

namespace raft::check {

using trace::Property;

namespace {

constexpr std::size_t mostBreaking = 1'000;

// What reads without the log rest on: time.
bool restsOnClocks(Property property)
{
    return property == Property::Lease || property == Property::FreshReads || property == Property::Linearizable;
}

// What the program itself promises, whatever the world does: that its books are right, and that nodes run one at a
// time. A disk that is found otherwise than it was left is the fault itself.
bool restsOnNothing(Property property, std::string_view code)
{
    return property == Property::Accounting || property == Property::Determinism
        || (property == Property::Order && code != "disk-holds-unwritten");
}

} // namespace

void Assumptions::on(const trace::FaultBegan& fault, std::uint64_t event)
{
    if (m_breaking.size() >= mostBreaking)
        return;
    const auto* drift = std::get_if<trace::fault::Drift>(&fault.fault);
    if (drift)
        m_rates[fault.id] = drift->ratePpm;
    if (drift ? !areClocksAlike() : trace::isOutsideModel(fault.fault))
        m_breaking.push_back({{fault.id, event}, drift != nullptr, {}, trace::targetOf(fault.fault)});
}

bool Assumptions::areClocksAlike() const
{
    constexpr std::uint64_t right = 1'000'000; // of the clocks that do not drift
    std::uint64_t slowest = right, fastest = right;
    for (const auto& [id, rate] : m_rates) {
        slowest = std::min(slowest, rate);
        fastest = std::max(fastest, rate);
    }
    return fastest * (rateBound - 1) <= slowest * rateBound;
}

void Assumptions::on(const trace::FaultHealed& healed, Time now)
{
    if (m_rates.erase(healed.id) == 0 || !areClocksAlike())
        return;
    for (Breaking& breaking : m_breaking) {
        if (breaking.ofClocks && !breaking.healedAt)
            breaking.healedAt = now;
    }
}

// Who acknowledges a heartbeat is taken to vote for nobody, itself included, for an election timeout.
void Assumptions::on(const trace::AdminGiven& given, std::uint64_t event, Time now)
{
    if (given.what == "campaign" || given.what == "forget-leader")
        m_hurried = Breaking{{0, event}, true, now};
    else if (given.what == "force-recovery" && m_breaking.size() < mostBreaking)
        m_breaking.push_back(Breaking{{0, event}});
    else if (given.tuning && given.what == "node-timeouts")
        m_unequalTimers = Breaking{{0, event}, true};
    else if (given.tuning) {
        m_leastTimeout = std::min(m_leastTimeout, given.tuning->electionTimeoutMin);
        if (m_unequalTimers && !m_unequalTimers->healedAt)
            m_unequalTimers->healedAt = now;
    }
}

void Assumptions::on(const NodeId& node, const RandomDrawn& drawn)
{
    if (drawn.value < static_cast<std::uint64_t>(m_leastTimeout.count()))
        m_hasty.insert(node);
    else
        m_hasty.erase(node);
}

void Assumptions::on(const NodeId& node, const trace::TimerFired& fired, std::uint64_t event, Time now)
{
    if (fired.timer == Timer::Election && m_hasty.contains(node))
        m_hurried = Breaking{{0, event}, true, now};
}

void Assumptions::setElectionTimeout(Duration least, Duration most)
{
    m_leastTimeout = least;
    m_lease = 2 * most;
}

std::optional<Assumptions::Broken> Assumptions::excuse(Property property, std::string_view code, Time now, const std::vector<NodeId>& nodes) const
{
    if (restsOnNothing(property, code))
        return std::nullopt;
    const auto excuses = [&](const Breaking& breaking) {
        const bool isOver = breaking.healedAt && now > *breaking.healedAt + m_lease;
        return !breaking.ofClocks || (restsOnClocks(property) && !isOver);
    };
    const auto struckThem = [&](const Breaking& breaking) {
        return breaking.target && std::ranges::contains(nodes, *breaking.target) && excuses(breaking);
    };
    auto found = std::find_if(m_breaking.rbegin(), m_breaking.rend(), struckThem);
    if (found == m_breaking.rend())
        found = std::find_if(m_breaking.rbegin(), m_breaking.rend(), excuses);
    if (found != m_breaking.rend())
        return found->broken;
    if (m_hurried && excuses(*m_hurried))
        return m_hurried->broken;
    if (m_unequalTimers && excuses(*m_unequalTimers))
        return m_unequalTimers->broken;
    return std::nullopt;
}

} // namespace raft::check
