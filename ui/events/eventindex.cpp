// SPDX-License-Identifier: MIT
#include "ui/events/eventindex.h"

#include <algorithm>

namespace ui::events {

using namespace raft::trace;

namespace {

constexpr std::uint64_t mostPackets = 64'000'000; // numbers beyond it come from strange files and are not indexed

template <class T>
const T* as(const Event& event)
{
    return std::get_if<T>(&event.body);
}

std::optional<raft::PacketId> endedPacket(const Event& event)
{
    if (const auto* e = as<PacketDelivered>(event))
        return e->id;
    if (const auto* e = as<PacketLost>(event))
        return e->id;
    if (const auto* e = as<PacketDuplicated>(event))
        return e->id;
    return std::nullopt;
}

bool isTraffic(const Event& event)
{
    return as<PacketSent>(event) || as<PacketDelivered>(event) || as<PacketDuplicated>(event);
}

} // namespace

std::optional<raft::PacketId> packetOf(const Event& event)
{
    if (const auto* e = as<PacketSent>(event))
        return e->id;
    if (const auto* e = as<PacketDue>(event))
        return e->id;
    return endedPacket(event);
}

void Filter::set(Category category, bool on)
{
    const std::uint32_t bit = 1U << static_cast<unsigned>(category);
    categories = on ? categories | bit : categories & ~bit;
}

Filter Filter::standard()
{
    Filter filter;
    for (const Category category : {Category::Elections, Category::Replication, Category::Clients, Category::Faults, Category::Safety, Category::Members, Category::Snapshots})
        filter.set(category, true);
    return filter;
}

void EventIndex::open(std::shared_ptr<const TraceStore> store)
{
    m_store = std::move(store);
    m_shown.clear();
    m_repeats = {};
    m_folded.clear();
    m_sentAt.clear();
    m_packetCategories.clear();
    m_terms.clear();
    m_faults.clear();
    m_lookedAt = 0;
}

void EventIndex::setFilter(const Filter& filter)
{
    if (filter == m_filter)
        return;
    m_filter = filter;
    m_shown.clear();
    m_repeats = {};
    m_folded.clear();
    m_lookedAt = 0;
}

bool EventIndex::work(std::uint64_t most)
{
    if (!m_store)
        return false;
    const std::uint64_t size = m_store->size();
    const std::uint64_t to = std::min(size, m_lookedAt + most);
    m_store->forEach(m_lookedAt + 1, to, [this](const Event& event) {
        notePacket(event);
        noteTerm(event);
        noteFault(event);
        m_repeats.advance(event);
        if (!passes(event) || fold(event))
            return true;
        if (replacesLast(event))
            m_shown.back() = static_cast<std::uint32_t>(event.n);
        else
            m_shown.push_back(static_cast<std::uint32_t>(event.n));
        return true;
    });
    m_lookedAt = to;
    return m_lookedAt < size;
}

bool EventIndex::fold(const Event& event)
{
    if (!m_filter.folds || m_filter.packets || m_filter.details)
        return false;
    const auto series = m_repeats.add(event, [this](raft::PacketId id) { return packet(id); });
    if (!series || series->repeats == 0)
        return false;
    m_folded[series->first].push_back(static_cast<std::uint32_t>(event.n));
    return true;
}

std::size_t EventIndex::repeatsOf(std::uint64_t first, std::uint64_t n) const
{
    const auto found = m_folded.find(first);
    if (found == m_folded.end())
        return 0;
    return static_cast<std::size_t>(std::upper_bound(found->second.begin(), found->second.end(), n) - found->second.begin());
}

void EventIndex::notePacket(const Event& event)
{
    const auto* sent = as<PacketSent>(event);
    if (!sent || sent->id.number >= mostPackets)
        return;
    const auto at = static_cast<std::size_t>(sent->id.number);
    if (at >= m_sentAt.size()) {
        m_sentAt.resize(std::max<std::size_t>(at + 1, m_sentAt.size() * 3 / 2));
        m_packetCategories.resize(m_sentAt.size());
    }
    m_sentAt[at] = static_cast<std::uint32_t>(event.n);
    m_packetCategories[at] = static_cast<std::uint8_t>(m_narrator.categoryOf(event));
}

void EventIndex::noteTerm(const Event& event)
{
    std::optional<raft::Term> term;
    if (const auto* changed = as<raft::TermChanged>(event))
        term = changed->to;
    else if (const auto* started = as<Started>(event))
        term = started->term;
    if (!term)
        return;
    Terms& terms = m_terms[event.node];
    // Another filter looks at the same events again.
    if (terms.empty() || (terms.back().first < event.n && terms.back().second != *term))
        terms.emplace_back(static_cast<std::uint32_t>(event.n), *term);
}

void EventIndex::noteFault(const Event& event)
{
    if (const auto* began = as<FaultBegan>(event))
        m_faults[began->id] = static_cast<std::uint32_t>(event.n);
}

// Whoever moves a slider ends one fault and begins the next in the same instant: that is one deed, and is told once.
bool EventIndex::replacesLast(const Event& event) const
{
    const auto* began = as<FaultBegan>(event);
    Event last;
    if (!began || m_shown.empty() || m_shown.back() + 1 != event.n || !m_store->read(m_shown.back(), last) || last.t != event.t)
        return false;
    const auto* healed = as<FaultHealed>(last);
    const auto former = healed ? fault(healed->id) : std::nullopt;
    return former && isSamePlace(began->fault, *former);
}

std::optional<Fault> EventIndex::fault(FaultId id) const
{
    const auto found = m_faults.find(id);
    Event event;
    if (found == m_faults.end() || !m_store->read(found->second, event))
        return std::nullopt;
    const auto* began = as<FaultBegan>(event);
    return began ? std::optional(began->fault) : std::nullopt;
}

raft::Term EventIndex::termOf(const raft::NodeId& node, std::uint64_t n) const
{
    const auto found = m_terms.find(node);
    if (found == m_terms.end())
        return {};
    const Terms& terms = found->second;
    const auto after = std::upper_bound(terms.begin(), terms.end(), n, [](std::uint64_t at, const auto& each) { return at < each.first; });
    return after == terms.begin() ? raft::Term() : std::prev(after)->second;
}

Category EventIndex::categoryOf(const Event& event) const
{
    if (const auto id = endedPacket(event); id && id->number < m_packetCategories.size())
        return static_cast<Category>(m_packetCategories[static_cast<std::size_t>(id->number)]);
    return m_narrator.categoryOf(event);
}

bool EventIndex::passes(const Event& event) const
{
    if (as<PacketDue>(event) && !m_filter.details)
        return false;
    if (isTraffic(event) && !m_filter.packets)
        return false;
    if (!m_filter.details && m_narrator.weightOf(event) == Weight::Detail)
        return false;
    if (!m_filter.has(categoryOf(event)))
        return false;
    if (m_filter.node && event.node != *m_filter.node)
        return false;
    if (m_filter.text.isEmpty())
        return true;
    const Story story = m_narrator.tell(event);
    return story.sentence.contains(m_filter.text, Qt::CaseInsensitive) || story.subject.contains(m_filter.text, Qt::CaseInsensitive);
}

std::size_t EventIndex::countUpTo(std::uint64_t n) const
{
    return static_cast<std::size_t>(std::upper_bound(m_shown.begin(), m_shown.end(), n) - m_shown.begin());
}

bool EventIndex::event(std::uint64_t n, Event& out) const
{
    return m_store && m_store->read(n, out);
}

std::uint64_t EventIndex::sentAt(raft::PacketId id) const
{
    return id.number < m_sentAt.size() ? m_sentAt[static_cast<std::size_t>(id.number)] : 0;
}

KnownPacket EventIndex::packet(raft::PacketId id) const
{
    Event event;
    if (!m_store || sentAt(id) == 0 || !m_store->read(sentAt(id), event))
        return {};
    const auto* sent = as<PacketSent>(event);
    return sent ? KnownPacket{event.node, std::make_shared<const raft::Message>(sent->msg)} : KnownPacket{};
}

} // namespace ui::events
