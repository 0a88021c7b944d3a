// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/spilledlist.h"

namespace raft::index {

// One thing that happened between a candidate and a voter.
struct VoteFact {
    enum class Kind : std::uint8_t {
        Began, // The candidate voted for itself. Each round of pre-votes begins with one of these.
        Down,  // when the election began, or when the request came
        Paused,
        RequestLost,
        Asked,
        Granted,
        Denied,
        Forgotten, // The voter crashed before its vote was durable or sent, so it may vote again.
        GrantLost,
        GrantReceived,
        DenialReceived,
        Won,
        Followed, // The voter heard from the candidate as the term's leader.
        Crashed,  // The candidate stopped while it ran.
        Violated  // The monitor found a second vote of this voter, or without a voter a second leader.
    };

    std::uint64_t event = 0;
    Term term{}; // that was asked for
    NodeId voter{};
    NodeId candidate{};
    Kind kind = Kind::Began;
    bool isPre = false;
    trace::Denial denial = trace::Denial::Unknown;
    std::uint16_t needed = 0; // of Began: the votes that win; 0 if no single number says that
    std::uint16_t voters = 0;
};

// All elections and pre-votes of a run, in the order of the events.
using VoteFacts = trace::SpilledList<VoteFact>;

} // namespace raft::index
