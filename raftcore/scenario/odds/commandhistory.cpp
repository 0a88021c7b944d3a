// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/commandhistory.h"

#include "raftcore/cluster/commands/commandcodec.h"

#include <algorithm>

namespace raft::odds {

namespace command = cluster::command;

namespace {

bool healsOneFault(const cluster::Command& given)
{
    return std::holds_alternative<command::Heal>(given) || std::holds_alternative<command::HealSame>(given);
}

} // namespace

CommandHistory::CommandHistory(const trace::TraceStore& run, std::uint64_t last)
{
    run.forEach(1, last, [this](const trace::Event& event) {
        if (const auto* given = std::get_if<trace::CommandGiven>(&event.body))
            take(event, *given);
        else if (const auto* began = std::get_if<trace::FaultBegan>(&event.body))
            take(event, *began);
        else if (const auto* healed = std::get_if<trace::FaultHealed>(&event.body))
            take(event, *healed);
        else if (std::holds_alternative<RandomDrawn>(event.body))
            m_draws[event.node].push_back(event.n);
        else if (index::EventClass{event.body.index()}
                     .is<trace::Started, trace::PacketDelivered, trace::WriteDurable>())
            m_lastInput = event.t;
        return true;
    });
}

std::ptrdiff_t CommandHistory::drawsOf(const NodeId& node, std::uint64_t from, std::uint64_t to) const
{
    const auto found = m_draws.find(node);
    if (found == m_draws.end())
        return 0;
    return std::ranges::upper_bound(found->second, to) - std::ranges::lower_bound(found->second, from);
}

void CommandHistory::add(const trace::Event& event, cluster::Command command, trace::FaultId repeat)
{
    const bool isOfLatest = m_latest.at == event.t;
    command.action = isOfLatest ? m_latest.command.action : 0;
    m_commands.push_back({isOfLatest ? m_latest.n : event.n, event.t, std::move(command), repeat,
                          std::exchange(m_lastInput, std::nullopt) == event.t,
                          isOfLatest && m_latest.endsFault});
}

void CommandHistory::take(const trace::Event& event, const trace::CommandGiven& given)
{
    const Result<cluster::Command> read = cluster::commandFromTrace(given.command);
    // Neither a note nor a client that stops waiting changes what the nodes do.
    if (!read || holdsAny<command::Note, command::GiveUp>(*read))
        return;
    m_latest = {event.n, event.t, *read};
    if (!std::holds_alternative<command::Inflict>(*read) && !healsOneFault(*read))
        add(event, *read);
}

void CommandHistory::take(const trace::Event& event, const trace::FaultBegan& began)
{
    m_faults.emplace(began.id, began.fault);
    const auto* asked = m_latest.at == event.t ? std::get_if<command::Inflict>(&m_latest.command) : nullptr;
    const trace::FaultId repeat = began.repeat ? began.repeat->id : 0;
    if (repeat != 0 && asked != nullptr && asked->every > Duration())
        m_repeats.try_emplace(repeat, Repeating{*asked, event.t});
    if (const auto known = m_repeats.find(repeat); known != m_repeats.end())
        asked = &known->second.asked;
    // A fault of another kind is a consequence, such as the crash at a crash point.
    if (asked != nullptr && asked->fault.index() == began.fault.index())
        add(event, command::Inflict{began.fault, asked->lasts}, repeat);
}

void CommandHistory::take(const trace::Event& event, const trace::FaultHealed& healed)
{
    const bool isAsked = m_latest.at == event.t && healsOneFault(m_latest.command);
    if (const auto repeating = m_repeats.find(healed.id); repeating != m_repeats.end()) {
        repeating->second.stopped = event.t;
        if (isAsked)
            add(event, command::HealSame{repeating->second.asked.fault});
    } else if (const auto fault = m_faults.extract(healed.id); fault && isAsked) {
        add(event, command::HealSame{fault.mapped()});
    }
    if (m_latest.at != event.t)
        return;
    m_latest.endsFault = true;
    for (auto each = m_commands.rbegin(); each != m_commands.rend() && each->n == m_latest.n; ++each)
        each->endsFault = true;
}

} // namespace raft::odds
