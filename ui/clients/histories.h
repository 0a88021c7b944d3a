// SPDX-License-Identifier: MIT
#pragma once

#include "ui/session/judgement.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

// What clients asked and heard, as intervals in time: plain data, shared by painter, pointer and test.
namespace ui::histories {

enum class Fate : std::uint8_t {
    Done,    // it happened some time between question and answer
    Refused, // it certainly did not happen
    Unknown, // it may have happened, or may happen yet: open to the right
    Waiting  // no answer yet
};

struct Interval {
    raft::trace::ClientRequestView request;
    Fate fate = Fate::Waiting;
    raft::Time from{}, to{}; // the answer; of what waits, the instant that is looked at
    int row = 0;             // within its client: those that overlap stand below each other
    std::optional<raft::Index> missed{}; // of a stale read: the entry of the write that it missed

    bool isLocalRead() const { return request.response && request.response->mode == raft::ReadMode::Local; }
};

struct Lane { // of one client
    std::string client;
    std::vector<Interval> intervals; // by the time at which they were asked
    int rows = 1;
};

using MissedWrites = std::function<std::optional<raft::Index>(const raft::trace::ClientRequestView& read)>;

// The newest requests of each client up to `now`, at most so many each.
std::vector<Lane> lanesOf(const raft::trace::ClusterState& state, raft::Time now, std::size_t most, const MissedWrites& missedBy = {});

// What the monitor found about the clients' histories up to this state.
struct Verdict {
    std::size_t answered = 0; // requests that are shown and were answered with success
    bool hasLocalReads = false; // among those; the monitor does not check them
    std::optional<Interval> stale; // the newest stale read among those
    std::optional<raft::trace::Violated> broken; // the newest violation of linearizability
    Judgement::Scope scope = Judgement::Scope::Trace;
    std::uint64_t undecided = 0; // keys of which nothing is claimed
};
Verdict verdictOf(const raft::trace::ClusterState& state, const std::vector<Lane>& lanes, const Judgement& judgement = {});

} // namespace ui::histories
