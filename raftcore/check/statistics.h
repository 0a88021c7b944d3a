// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/check/durations.h"
#include "raftcore/index/indexer.h"

namespace raft::check {

using index::Elections;
using index::NodeStatistics;
using index::PacketFates;
using index::Reign;
using index::Snapshots;
using index::Statistics;
using index::Transfers;

// Gathers statistics from events fed in order.
class StatisticsGatherer {
public:
    explicit StatisticsGatherer(const trace::Header& header) : m_indexer(header) { }

    void observe(const trace::Event& event) { m_indexer.add(event); }
    Statistics statistics() const { return m_indexer.index().statistics(); } // up to the last event

private:
    index::Indexer m_indexer;
};

} // namespace raft::check
