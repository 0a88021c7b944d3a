// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/commandlog.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/trace/fault.h"

#include <algorithm>
#include <utility>

namespace raft::cluster {

void CommandLog::catchUp(const trace::TraceStore& run, std::uint64_t last)
{
    run.forEach(m_read + 1, last, [this](const trace::Event& event) {
        add(event);
        return true;
    });
}

void CommandLog::add(const trace::Event& event)
{
    m_read = event.n;
    if (std::exchange(m_instant, event.t) != event.t)
        m_ofInstant = 0;
    if (!std::holds_alternative<trace::Violated>(event.body))
        ++m_ofInstant;
    if (const auto* began = std::get_if<trace::FaultBegan>(&event.body))
        addFault(event, *began);
    if (const auto* stopped = std::get_if<trace::Stopped>(&event.body))
        m_stops[event.node].push_back({event.n, stopped->why});
    const auto* given = std::get_if<trace::CommandGiven>(&event.body);
    if (given == nullptr)
        return;
    if (Result<Command> read = commandFromTrace(given->command)) {
        if (const auto* heal = std::get_if<command::Heal>(&*read);
            heal != nullptr && m_faults.contains(heal->id))
            *read = command::HealSame{m_faults.at(heal->id)};
        m_commands.push_back({event.n, event.t, given->after, m_ofInstant - 1, std::move(*read)});
    }
}

void CommandLog::addFault(const trace::Event& event, const trace::FaultBegan& began)
{
    const auto asked = m_commands.empty() ? std::nullopt : faultBegunBy(m_commands.back().command);
    if (asked && m_commands.back().at == event.t)
        m_begun[m_commands.back().n].push_back({event.n, began.fault});
    if (began.repeat)
        m_faults.try_emplace(began.repeat->id, asked.value_or(began.fault));
    m_faults.emplace(began.id, began.repeat ? m_faults.at(began.repeat->id) : began.fault);
}

std::vector<RecordedCommand> CommandLog::between(std::uint64_t fork, std::uint64_t last) const
{
    return {std::ranges::upper_bound(m_commands, std::min(fork, last), {}, &RecordedCommand::n),
            std::ranges::upper_bound(m_commands, last, {}, &RecordedCommand::n)};
}

// Whether it was a fault of this kind that last stopped the fault's node, and not a command to kill it.
bool CommandLog::hasStoppedNode(const trace::Fault& fault, std::uint64_t fork) const
{
    const auto node = targetOf(fault);
    const auto stops = node ? m_stops.find(*node) : m_stops.end();
    if (stops == m_stops.end())
        return false;
    const auto later = std::ranges::upper_bound(stops->second, fork, {}, &Stop::n);
    if (later == stops->second.begin())
        return false;
    const Why& reason = std::prev(later)->why;
    if (std::holds_alternative<trace::fault::CrashAt>(fault))
        return std::holds_alternative<why::CrashedAt>(reason);
    const bool failsWrites = holdsAny<trace::fault::FullDisk, trace::fault::BrokenDisk>(fault);
    return failsWrites && std::holds_alternative<why::DiskFailed>(reason);
}

std::vector<Command> CommandLog::repairsFor(const RunChange& change, std::uint64_t fork) const
{
    std::vector<std::uint64_t> leftOut = change.without;
    leftOut.append_range(change.disarmed);
    std::ranges::sort(leftOut);
    std::vector<Command> repairs;
    for (const std::uint64_t n : leftOut) {
        const auto recorded = std::ranges::lower_bound(m_commands, n, {}, &RecordedCommand::n);
        if (n > std::min(fork, change.last) || recorded == m_commands.end() || recorded->n != n)
            continue;
        if (const auto asked = faultBegunBy(recorded->command))
            repairs.emplace_back(command::HealSame{*asked}); // This also ends a repetition.
        const auto begun = m_begun.find(n);
        if (begun == m_begun.end() || std::ranges::contains(change.disarmed, n))
            continue;
        for (const auto& [began, fault] : begun->second) {
            if (began > fork)
                break;
            repairs.emplace_back(command::HealSame{fault});
            if (const auto node = targetOf(fault); node && hasStoppedNode(fault, fork))
                repairs.emplace_back(command::StartNode{*node});
        }
    }
    return repairs;
}

} // namespace raft::cluster
