// SPDX-License-Identifier: MIT
#pragma once

#include "ui/spacetime/marks.h"

namespace ui::spacetime {

using Fate = raft::index::PacketFate;
using MessageLine = raft::index::Packet;
inline constexpr auto heartbeats = static_cast<std::uint8_t>(Category::Heartbeats);

// What of a run is drawn. Crashes, pauses, faults and violations always are.
struct Filter {
    std::uint32_t categories = ~0U;                         // bit i = Category i
    std::bitset<raft::index::PacketTable::mostRows> hidden; // lanes
    std::optional<std::uint32_t> term;
    friend bool operator==(const Filter&, const Filter&) = default;

    bool narrows() const { return hidden.any() || term; }
    bool has(Category category) const { return ((categories >> static_cast<unsigned>(category)) & 1U) != 0; }
    void set(Category category, bool on);
    bool passes(const MessageLine& line) const;
    bool passes(MarkKind kind, std::size_t at, raft::Term in) const;
};

// A snapshot of a run's index, seen through the diagram's filter. A lane is a row of the index.
class FilteredRun {
public:
    using Numbers = raft::index::PacketTable::Numbers;

    void open(std::shared_ptr<const raft::trace::TraceStore> store, const raft::index::RunIndex& run);
    bool update(const raft::index::RunIndex& run); // a later snapshot of the same run; true if it has grown
    std::uint64_t lookedAt() const { return m_run.size(); }

    void setFilter(const Filter& filter);
    const Filter& filter() const { return m_filter; }

    const raft::index::Timeline& lives() const { return m_run.timeline(); }
    const raft::index::EventTable& events() const { return m_run.events(); }
    const raft::index::PacketTable& lines() const { return m_run.packets(); }
    std::size_t lanes() const { return std::min(lives().nodes().size(), raft::index::PacketTable::mostRows); }
    std::optional<std::uint8_t> laneOf(const raft::NodeId& node) const;

    const Numbers& shown(
        Category category) const; // the lines that pass the filter, in the order of their sending
    bool showsMark(std::uint64_t n) const;
    // The next or previous event at a lane that passes the filter; nothing where there is none near.
    std::optional<std::uint64_t> neighbour(std::uint8_t lane, std::uint64_t n, bool forward) const;

    bool read(std::uint64_t n, raft::trace::Event& out) const { return m_store && m_store->read(n, out); }
    Narrator narrator() const { return narratorFor(*m_store, m_run); }

private:
    void narrow(std::size_t firstLine);

    std::shared_ptr<const raft::trace::TraceStore> m_store;
    raft::index::RunIndex m_run;
    Filter m_filter;
    std::array<Numbers, categoryCount> m_narrowed; // empty unless the filter hides a lane or names a term
};

} // namespace ui::spacetime
