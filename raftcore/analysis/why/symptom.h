// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/outage.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/lab/runchange.h"
#include "raftcore/consensus/types.h"

namespace ui::why {

// What an answer explains, in a form that can be looked for in another run.
struct Symptom {
    enum class Kind : std::uint8_t {
        NoLeader,     // no leader reaches a majority
        CannotCommit, // the node cannot commit; without a node, no leader can
        SlowCommit,   // the time that the newest leader takes for a write
        Uncommitted,  // the leader has not committed its entry of this index and term
        Lagging,      // the node lacks the entry of this index and term
        Unaware,      // the node's commit index is below this index
        Unheard,      // the node does not follow the peer as its leader
        TermAhead,    // the node's term is higher than the leader's
        Stale,        // the node acts as leader, although it cannot commit, has a successor or is no voter
        Deposed,      // the node is no longer the leader of this term that the voters follow
        Unstable,     // new terms begin; their number is measured instead of a time
        NotRunning,
        Blocked,          // the link from the node to the peer
        Unanswered,       // the request of `event` has not been accepted
        ChangeUnfinished, // no membership change has been completed since `from`
        Violation,        // the property of `event` is violated
        NoCommits,        // an outage, as the index records it
        LongPhase         // the time of outages in one kind of phase
    };
    Kind kind = Kind::NoLeader;
    raft::NodeId node{};
    raft::Index index{};
    raft::Term term{};
    std::uint64_t event = 0;
    raft::Time from{},
        until{};         // when to look for it; this may be one instant, or reach beyond the end of the run
    raft::NodeId peer{}; // if it is between two nodes
    raft::Duration tolerated{}; // A healthy cluster shows it this long too.
    raft::index::Wait::Kind phase{};

    friend bool operator==(const Symptom&, const Symptom&) = default;
};

// What happens instead where the symptom is gone: "S1 stays the leader".
Text reliefWords(const Symptom& symptom);

} // namespace ui::why
