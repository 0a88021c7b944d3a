// SPDX-License-Identifier: MIT
#include "ui/spacetime/filteredrun.h"

namespace ui::spacetime {

using namespace raft::trace;

void Filter::set(Category category, bool on)
{
    const std::uint32_t bit = 1U << static_cast<unsigned>(category);
    categories = on ? categories | bit : categories & ~bit;
}

bool Filter::passes(const MessageLine& line) const
{
    return has(static_cast<Category>(line.category)) && !hidden[line.from] && !hidden[line.to]
        && (!term || line.term == *term);
}

bool Filter::passes(MarkKind kind, std::size_t at, raft::Term in) const
{
    const Category category = categoryOf(kind);
    const bool isAlways = category == Category::Faults || category == Category::Members;
    return (isAlways || has(category)) && (at >= hidden.size() || !hidden[at])
        && (!term || in.value() == *term || category == Category::Faults);
}

void FilteredRun::open(std::shared_ptr<const TraceStore> store, const raft::index::RunIndex& run)
{
    m_store = std::move(store);
    m_run = run;
    setFilter({m_filter.categories, {}, {}});
}

bool FilteredRun::update(const raft::index::RunIndex& run)
{
    if (run.size() <= m_run.size())
        return false;
    const std::size_t known = lines().size();
    m_run = run;
    narrow(known);
    return true;
}

void FilteredRun::setFilter(const Filter& filter)
{
    m_filter = filter;
    m_narrowed = {};
    narrow(0);
    lines().rest();
}

void FilteredRun::narrow(std::size_t firstLine)
{
    for (std::size_t i = firstLine; m_filter.narrows() && i < lines().size(); ++i) {
        if (const MessageLine line = lines()[i]; m_filter.passes(line))
            m_narrowed[line.category].push_back(static_cast<std::uint32_t>(i));
    }
}

const FilteredRun::Numbers& FilteredRun::shown(Category category) const
{
    const auto number = static_cast<std::size_t>(category);
    return m_filter.narrows() || !m_filter.has(category) ? m_narrowed[number] : lines().ofCategory(number);
}

std::optional<std::uint8_t> FilteredRun::laneOf(const raft::NodeId& node) const
{
    const auto row = lives().find(node);
    return row && *row < lanes() ? std::optional(static_cast<std::uint8_t>(*row)) : std::nullopt;
}

bool FilteredRun::showsMark(std::uint64_t n) const
{
    const raft::index::EventClass& event = events().classOf(n);
    const auto kind = markOf(event.label);
    return kind && m_filter.passes(*kind, event.row, lives().termAfter(event.row, n));
}

std::optional<std::uint64_t> FilteredRun::neighbour(std::uint8_t lane, std::uint64_t n, bool forward) const
{
    const raft::index::EventSet candidates(events(), [&](const raft::index::EventClass& event) {
        if (const auto kind = markOf(event.label))
            return event.row == lane && m_filter.passes(*kind, lane, raft::Term(m_filter.term.value_or(0)));
        return event.row == lane && event.is<PacketSent, PacketDelivered>()
            && m_filter.has(static_cast<Category>(event.label.category));
    });
    constexpr int mostTried = 100'000;
    for (int tried = 0; tried < mostTried; ++tried) {
        n = forward ? candidates.after(n) : candidates.before(n);
        if (n == 0)
            break;
        if (const auto line = lines().ofEvent(n); line ? m_filter.passes(lines()[*line]) : showsMark(n))
            return n;
    }
    return std::nullopt;
}

} // namespace ui::spacetime
