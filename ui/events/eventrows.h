// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/electionwords.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/jobs/job.h"

#include <QString>

namespace ui::events {

// What of a trace a person wants to read.
struct Filter {
    std::uint32_t categories = 0; // bit i = Category i
    bool packets = false;         // also what merely leaves and arrives
    bool details = false;         // also what is of little weight: timers set, writes begun, progress noted
    QString text;                 // in the subject or the sentence; case does not matter
    bool folds = true;            // repeats, an action and an election each have one row, where canFold()
    bool routine =
        false; // also starting up, messages that are lost or ignored, and each node's copy of an entry
    bool streams = false;     // also the routine of streams of writes; a search always includes it
    bool outagesOnly = false; // those of the whole run, wherever the playhead is
    friend bool operator==(const Filter&, const Filter&) = default;

    bool has(Category category) const { return (categories >> static_cast<unsigned>(category)) & 1U; }
    bool canFold() const { return !packets && !details && text.isEmpty(); }
    void set(Category category, bool on);
    static Filter standard();
};

// The packet that an event tells of: its leaving, its way, its end.
std::optional<raft::PacketId> packetOf(const raft::trace::Event& event);

// The events that pass a filter, oldest first. The index answers every filter at once, except a search for text,
// which needs the sentences and runs in the background.
class EventRows {
public:
    void open(std::shared_ptr<const raft::trace::TraceStore> store, const raft::index::RunIndex& run);
    void update(const raft::index::RunIndex& run); // takes a later snapshot, and what the search has found
    void setFilter(const Filter& filter);
    // The rows of elections and outages are as they stand after event n. Stepping shows a stream's routine too.
    void setPlayhead(std::uint64_t n, bool isStepping);
    const Filter& filter() const { return m_filter; }
    bool isSearching() const { return m_search.isBusy() || m_finishedAt != 0; }
    std::uint64_t lookedAt() const { return m_filter.text.isEmpty() ? m_run.size() : m_searched; }

    std::size_t countUpTo(std::uint64_t n) const;
    std::uint64_t at(std::size_t position) const;
    // The events up to event n that are folded into the row of event `first`: its repeats, or its action's effects.
    std::span<const std::uint32_t> foldedInto(std::uint64_t first, std::uint64_t n) const;
    bool event(std::uint64_t n, raft::trace::Event& out) const { return m_store && m_store->read(n, out); }
    Narrator narrator() const { return narratorFor(*m_store, m_run); }
    raft::Term termOf(std::uint64_t n) const; // of the event's node, right after it
    // What the row of an event sums up, or null. They are valid until the rows change.
    const ElectionRun* electionOf(std::uint64_t n) const;
    const raft::index::Outage* outageOf(std::uint64_t n) const;
    bool shows(std::uint64_t n) const; // the event itself passes the filter
    const raft::index::RunIndex& run() const { return m_run; }

private:
    using Numbers = std::vector<std::uint32_t>;

    void select();
    void search();
    void sumUp();
    bool folds() const { return m_filter.folds && m_filter.canFold(); }
    bool foldsElections() const;
    bool isRoutine(const raft::index::EventClass& event) const;

    std::shared_ptr<const raft::trace::TraceStore> m_store;
    raft::index::RunIndex m_run; // does not change while a search runs
    Filter m_filter = Filter::standard();
    raft::index::EventSet m_passing{m_run.events(), {}};
    std::unordered_map<std::uint64_t, Numbers> m_folded; // by the event of their row
    Numbers m_found, m_finding;                          // the second belongs to the running search
    std::uint64_t m_searched = 0;
    std::uint64_t m_finishedAt = 0; // the last event of a finished search that update() has not taken, or 0
    std::uint64_t m_playhead = UINT64_MAX;
    bool m_isStepping = false;
    std::map<std::uint64_t, ElectionRun> m_elections; // by the event of their row
    std::map<std::uint64_t, std::size_t> m_outages;   // likewise; into the timeline's
    Numbers m_added;                                  // those of their events that do not pass by themselves
    raft::Job m_search;
};

} // namespace ui::events
