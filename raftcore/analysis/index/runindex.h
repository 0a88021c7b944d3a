// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/packettable.h"
#include "raftcore/analysis/index/samples.h"
#include "raftcore/analysis/index/statistics.h"
#include "raftcore/analysis/index/timeline.h"
#include "raftcore/analysis/index/votefacts.h"

namespace raft::index {

// The facts of a run, derived once by an Indexer. A copy is a snapshot that any thread may read without a lock
// while the indexer goes on. Copies share the long lists, so making one takes well under a millisecond.
class RunIndex {
public:
    std::uint64_t size() const { return m_counted.events; } // events 1 … size() are indexed
    Time lastTime() const { return m_counted.last; }
    // If the trace does not know a kind of fact, an empty list or a zero means "unknown".
    bool knows(trace::Known fact) const { return m_header && m_header->knows(fact); }
    bool reveals(trace::Known fact) const; // it knows them, or at least has some, as a log may
    bool isOfLog() const { return m_header && m_header->isOfLog(); }
    bool knowsOutages() const { return knows(trace::Known::Roles) && knows(trace::Known::Faults); }

    const Timeline& timeline() const { return m_timeline; }
    const EventTable& events() const { return m_events; }
    const PacketTable& packets() const { return m_packets; }
    const VoteFacts& votes() const { return m_votes; }
    const Samples& samples() const { return m_samples; }
    Statistics statistics(Time until = {}) const; // time goes on until then, if that is after the last event

private:
    friend class Indexer;

    std::shared_ptr<const trace::Header> m_header;
    Timeline m_timeline;
    EventTable m_events;
    PacketTable m_packets;
    VoteFacts m_votes;
    Samples m_samples;
    Statistics m_counted;                     // only what does not follow from the members above
    std::map<std::size_t, Time> m_firstStops; // by row; waiting for the first start does not count as down
};

} // namespace raft::index
