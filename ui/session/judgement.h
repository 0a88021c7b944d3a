// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

#include <vector>

namespace ui {

// How far what is shown was judged. A cluster that runs is judged on every event, and its trace tells what was found; a
// recording may come from anywhere, so it is judged anew, which takes a while.
struct Judgement {
    enum class Scope : std::uint8_t {
        Trace,       // the trace's own events tell all of it
        Pending,     // a recording that is being judged
        Whole,       // a recording that was judged
        LeadersOnly, // another program's run: it can prove only some properties
    };
    Scope scope = Scope::Trace;
    std::vector<raft::trace::Violated> violations{}; // that were found in a recording; each broke at the last of its events
    std::uint64_t undecided = 0; // keys for which the search for an order of the clients' requests was given up
    std::vector<raft::trace::Property> judged{}; // for LeadersOnly: the properties that could be judged

    // Of those, the ones that had happened by the n-th event.
    std::vector<raft::trace::Violated> upTo(std::uint64_t n) const;
};

enum class Safety : std::uint8_t { Holds, AssumptionBroken, Broken, Pending, NotJudged };
Safety safetyOf(const raft::trace::ClusterState& state, const Judgement& judgement);

} // namespace ui
