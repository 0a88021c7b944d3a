// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/spilledlist.h"
#include "raftcore/trace/stepsplitter.h"

#include <bitset>
#include <functional>

namespace raft::index {

inline constexpr std::size_t noRow = SIZE_MAX; // the event concerns the whole cluster

// Term: the first node reaches it. Election: a node starts one. Commit: the highest commit index grows.
enum class Milestone : std::uint8_t { None, Term, Election, Leader, Commit };

// How the views present an event. The index stores these values without interpreting them.
struct Label {
    std::uint8_t category = 0, weight = 0, mark = 0, fold = 0;
    bool isRepeat = false;
    std::bitset<128> rules{};
    trace::StepPart step = trace::StepPart::None;
    bool commitsOwnEntry = false; // A leader commits an entry that the user has appended.
    bool isOfStream = false;      // It is part of the routine of a stream of writes.
    bool isOfElection = false;    // The summary of its election covers it.
    friend bool operator==(const Label&, const Label&) = default;
};

// What can be asked about an event without reading it. A node has a few dozen classes.
struct EventClass {
    std::size_t kind = 0; // EventBody::index()
    std::size_t row = noRow;
    Milestone milestone = Milestone::None;
    Label label{};

    template <class... Body>
    bool is() const
    {
        return ((kind == kindNumber<Body>(static_cast<trace::EventBody*>(nullptr))) || ...);
    }

private:
    template <class Body, class... All>
    static constexpr std::size_t kindNumber(std::variant<All...>* /*unused*/)
    {
        std::size_t before = 0;
        (void)((std::is_same_v<Body, All> || ++before == 0) || ...);
        return before;
    }
};

struct RepeatedEvent {
    std::uint32_t n = 0, first = 0;
};

// The class and time of every event, with running counts of each class after every block of events. Counting or
// finding events of any classes therefore takes a binary search and at most one block, however long the run is.
class EventTable {
public:
    static constexpr std::uint64_t blockSize = 2'048;

    std::uint64_t size() const { return m_ids.size(); }
    const std::vector<EventClass>& classes() const { return m_classes; }
    std::uint32_t classId(std::uint64_t n) const { return m_ids[n - 1]; }
    const EventClass& classOf(std::uint64_t n) const { return m_classes[classId(n)]; }
    std::uint32_t countInBlocks(std::uint32_t id,
                                std::uint64_t blocks) const; // the first ones, which must be full
    Time timeOf(std::uint64_t n) const;
    std::uint64_t firstAtOrAfter(Time time) const; // size() + 1 if none
    const trace::SpilledList<RepeatedEvent>& repeats() const { return m_repeats; }

private:
    friend class Indexer;
    void add(Time time, std::uint32_t id);

    std::vector<EventClass> m_classes;
    std::vector<std::uint32_t> m_totals; // by class
    trace::SpilledList<std::uint32_t> m_ids;
    trace::SpilledList<std::uint32_t> m_counts;  // m_totals after each block, one after the other
    trace::SpilledList<std::size_t> m_countsEnd; // by block
    trace::SpilledList<Time> m_instants;         // each distinct time …
    trace::SpilledList<std::uint32_t> m_firsts;  // … and its first event
    trace::SpilledList<RepeatedEvent> m_repeats;
};

// The events of some classes. It is cheap to make, and valid until the table changes. Event 0 means none.
class EventSet {
public:
    using Test = std::function<bool(const EventClass&)>;
    EventSet(const EventTable& table, const Test& test);

    bool contains(std::uint64_t n) const { return m_has[m_table->classId(n)] != 0; }
    std::uint64_t size() const { return countUpTo(m_table->size()); }
    std::uint64_t countUpTo(std::uint64_t n) const;
    std::uint64_t at(std::uint64_t position) const; // from 0
    std::uint64_t after(std::uint64_t n) const;
    std::uint64_t before(std::uint64_t n) const;

private:
    std::uint64_t countInBlocks(std::uint64_t blocks) const;

    const EventTable* m_table;
    std::vector<std::uint8_t> m_has; // by class
    std::vector<std::uint32_t> m_ids;
};

} // namespace raft::index
