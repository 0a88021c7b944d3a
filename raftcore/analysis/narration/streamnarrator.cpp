// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/streamnarrator.h"

namespace ui {

using namespace raft::trace;

StreamNarrator::StreamNarrator(const TraceStore* run)
    : Narrator([this](raft::PacketId id) { return m_flying.contains(id) ? m_flying.at(id) : KnownPacket(); },
               [run] { return run; },
               [this](FaultId id, std::uint64_t) {
                   return m_active.contains(id) ? std::optional(m_active.at(id)) : std::nullopt;
               },
               [this](const raft::NodeId& node, std::uint64_t) {
                   return m_members.contains(node) ? std::optional(m_members.at(node)) : std::nullopt;
               })
{ }

void StreamNarrator::remember(const Event& event)
{
    if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
        m_flying.emplace(sent->id, KnownPacket{event.node, std::make_shared<const raft::Message>(sent->msg)});
    } else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
        if (copied->from && copied->msg)
            m_flying.emplace(copied->copy,
                             KnownPacket{*copied->from, std::make_shared<const raft::Message>(*copied->msg)});
        else if (const auto original = m_flying.find(copied->id); original != m_flying.end())
            m_flying.emplace(copied->copy, original->second);
    } else if (const auto* taken = std::get_if<raft::ConfigurationTaken>(&event.body)) {
        m_members.insert_or_assign(event.node, taken->configuration);
    } else if (const auto* began = std::get_if<FaultBegan>(&event.body)) {
        m_active.insert_or_assign(began->id, *began);
        if (began->repeat)
            m_active.insert_or_assign(began->repeat->id, *began);
    }
}

void StreamNarrator::forget(const Event& event)
{
    if (const auto* delivered = std::get_if<PacketDelivered>(&event.body))
        m_flying.erase(delivered->id);
    else if (const auto* lost = std::get_if<PacketLost>(&event.body))
        m_flying.erase(lost->id);
    else if (const auto* healed = std::get_if<FaultHealed>(&event.body))
        m_active.erase(healed->id);
}

} // namespace ui
