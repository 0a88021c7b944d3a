// SPDX-License-Identifier: MIT
#include "ui/inspector/faulttally.h"

#include "raftcore/analysis/why/blame.h"

#include <algorithm>

namespace ui::inspector {

using namespace raft;
using namespace raft::trace;

const FaultTally::Counts& FaultTally::count(const ActiveFault& fault, const TraceStore& store, const raft::index::RunIndex& run, std::uint64_t upTo)
{
    constexpr std::uint64_t portion = 20'000; // events per call
    upTo = std::min(upTo, run.size());
    if (&store != m_store || fault.event != m_event || upTo < m_counted) {
        m_store = &store;
        m_event = fault.event;
        m_counted = fault.event;
        m_counts = {};
    }
    const std::uint64_t to = std::min(upTo, m_counted + portion);
    store.forEach(m_counted + 1, to, [&](const Event& event) {
        take(fault.fault, event, run);
        return true;
    });
    m_counted = to;
    m_counts.isComplete = to == upTo;
    return m_counts;
}

void FaultTally::take(const Fault& fault, const Event& event, const raft::index::RunIndex& run)
{
    const auto onItsWay = [&](PacketId id) {
        const auto listed = run.packets().find(id);
        return listed && appliesTo(run, fault, run.packets()[*listed]);
    };
    if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
        if ((std::holds_alternative<fault::Delay>(fault) || std::holds_alternative<fault::Offset>(fault)) && onItsWay(sent->id))
            ++m_counts.touched;
    } else if (const auto* due = std::get_if<PacketDue>(&event.body)) {
        // At the gate without a time: held; with one: until others have passed.
        const bool holdsIt = due->at ? std::holds_alternative<fault::Reorder>(fault) : std::holds_alternative<fault::Hold>(fault);
        const bool atGate = due->where == PacketPlace::Gate && holdsIt;
        const bool inInbox = due->where == PacketPlace::Inbox && std::holds_alternative<fault::Pause>(fault);
        if ((atGate || inInbox) && onItsWay(due->id))
            ++m_counts.waited;
    } else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
        if (std::holds_alternative<fault::Duplicate>(fault) && onItsWay(copied->id))
            ++m_counts.copied;
    } else if (std::holds_alternative<PacketLost>(event.body)) {
        if (const auto listed = run.packets().ofEvent(event.n); listed && explainsLoss(run, fault, run.packets()[*listed]))
            ++m_counts.lost;
    } else if (std::holds_alternative<WriteStarted>(event.body)) {
        const auto* slow = std::get_if<fault::SlowDisk>(&fault);
        if (slow && slow->node == event.node)
            ++m_counts.touched;
    }
}

} // namespace ui::inspector
