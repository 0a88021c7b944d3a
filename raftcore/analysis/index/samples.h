// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/durations.h"
#include "raftcore/analysis/index/series.h"
#include "raftcore/consensus/message.h"
#include "raftcore/consensus/packetid.h"

namespace raft::index {

// What messages are counted by.
enum class Traffic : std::uint8_t {
    Heartbeats,
    AppendReplies,
    Appends,
    VoteReplies,
    Votes,
    Clients,
    Snapshots
};
inline constexpr std::size_t trafficCount = 7;
Traffic trafficOf(MessageKind kind);

// How packets end. Each ends once; a copy is one more.
enum class Fate : std::uint8_t { Delivered, ByChance, Cut, ReceiverDown, ByRule, Full };
inline constexpr std::size_t fateCount = 6;
Fate fateOf(LossCause cause);

// How long something took, each time: when it was over, in milliseconds, and all of them as a distribution.
struct Timings {
    Track track;
    Durations durations;
    void add(Time at, Duration took);
};

struct NodeTracks {
    NodeId id;
    Track term, commit;
    Levels behind;  // so many entries that the cluster has committed and it has not; 0 while it is no member
    Levels pending; // writes that its disk has begun and not finished
};

// A run's figures over time. Their size is bounded, however long the run is, and their totals are its Statistics.
struct Samples {
    std::vector<NodeTracks> nodes; // by row
    Counts traffic, bytes;         // of messages sent, by Traffic
    Counts fates;                  // packets that ended, by Fate
    Counts committed;              // entries; one kind
    Timings commits;               // from the leader's append to its commit
    Timings requests;              // from the first attempt to its acceptance
    Timings elections;             // from a term's first candidate to its leader
    Timings writes;                // until they were durable
};

} // namespace raft::index
