// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/lab/runchange.h"
#include "raftcore/consensus/result.h"
#include "raftcore/trace/store.h"

#include <functional>

namespace ui::why {

// What an answer explains, in a form that can be looked for in another run.
struct Symptom {
    enum class Kind : std::uint8_t {
        // These last for a while.
        NoLeader,    // no leader hears from a majority
        NoMajority,  // the node does not lead, or does not hear from a majority
        Uncommitted, // the node has not committed its entry at this index, which is from this term
        Lagging,     // the node lacks the leader's entry at this index
        Unaware,     // the node does not know that this index is committed
        Unheard,     // the node is out of touch with the leader
        Unanswered,  // the request of `event` has not been accepted
        StaysLeader,
        CannotCommit,     // the newest leader does not commit a write that it gets at `from`
        SlowCommit,       // it commits that write late
        Unstable,         // new terms begin; their number is measured instead of a time
        TermAhead,        // the node's term is higher than the leader's
        ChangeUnfinished, // no membership change has been completed since `from`
        // These happen or do not.
        Challenged, // a node starts a term while the leader is up
        Deposed,    // a leader steps down
        Committed,  // the node commits this index
        Violation   // the property of `event` is violated
    };
    Kind kind = Kind::NoLeader;
    raft::NodeId node{};
    raft::Index index{};
    raft::Term term{};
    std::uint64_t event = 0;    // at which it happened, if it is in the past
    raft::Time from{}, until{}; // when to look for it; this may reach beyond the end of the run

    [[nodiscard]] bool lasts() const { return kind < Kind::Challenged; }
    friend bool operator==(const Symptom&, const Symptom&) = default;
};

// For how long the symptom shows in the changed run. An empty error means cancelled.
raft::Result<raft::Duration> measure(const Symptom& symptom, const raft::trace::TraceStore& run,
                                     const raft::cluster::RunChange& change,
                                     const std::function<bool(double)>& progress = {});

// What happens instead where the symptom is gone: "the leader stays in office".
Text reliefWords(const Symptom& symptom);

} // namespace ui::why
