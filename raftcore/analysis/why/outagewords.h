// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/timeline.h"
#include "raftcore/analysis/narration/text.h"

// An outage in words, for the sentence under the picture, the timeline, Events, the charts and the command line.
namespace ui::why {

// "No commits for 412 ms after the crash of S3: 187 ms until S1 timed out, one split vote, and then S2 won. 3 requests
// timed out." An outage that still lasts is told up to `now`.
Text outageSentence(const raft::index::Timeline& timeline, const raft::index::Outage& outage, raft::Time now);
// What that leaves out: its times, the other faults, and how it ended.
Text outageDetails(const raft::index::Timeline& timeline, const raft::index::Outage& outage);
// "3 outages, 1.2 s in total, longest 800 ms"
Text outageTotals(const raft::index::Outages& outages, raft::Time now);

// The faults of one action begin at one instant, and they end at one.
std::vector<raft::trace::Fault> faultsBegunAt(const raft::index::Timeline& timeline, raft::Time time);

// The fault that was healed last during an outage, up to a time; or null.
const raft::index::FaultSpan* lastHealedIn(const raft::index::Timeline& timeline,
                                           const raft::index::Outage& outage, raft::Time until);

} // namespace ui::why
