// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/configuration.h"
#include "raftcore/consensus/initialleader.h"
#include "raftcore/consensus/oldbehaviors.h"
#include "raftcore/consensus/rulebook.h"
#include "raftcore/consensus/tuning.h"
#include "raftcore/trace/datacenters.h"
#include "raftcore/trace/known.h"

#include <optional>
#include <string>
#include <vector>

namespace raft::trace {

enum class Mode : std::uint8_t { Live, Lab, Imported };

// A run that went on from a recording of another one: the first `events` of its trace are that recording's.
struct Origin {
    Mode mode = Mode::Live; // of whoever made it; Lab or Live
    std::uint64_t events = 0;
    friend bool operator==(const Origin&, const Origin&) = default;
};

// What a reader must know before the first event. Line 1 of a file. Timers and limits are those of the beginning:
// an `admin` event with "timeouts" changes them.
struct Header : RaftTuning {
    std::string program; // "raftarium 0.1.0"
    Mode mode = Mode::Live;
    std::string importedFrom; // the format, for Mode::Imported
    std::uint64_t seed = 0;
    std::string started = "1970-01-01T00:00:00Z"; // ISO 8601, UTC; this when it was at no time of the world's
    std::string cluster; // the cluster's id
    std::vector<NodeId> nodes;
    Configuration configuration; // the bootstrap configuration
    Duration delay{}, jitter{};  // of the network, when nothing is wrong
    Duration diskLatency{};      // modelled, on top of the real one
    std::vector<std::string> rulesOff; // and the changed lines
    std::string schedule; // JSON: a list of the commands that were planned (docs/reference/scenarios.md); empty = none
    Duration firstElectionAfter{}; // pins the first election timeout of one founder (by the seed); 0 = not
    Duration requestTimeout{};     // 0 = ten election timeouts, and a second at least
    std::uint64_t maxAppendBytes = 0; // of encoded entries in one AppendEntries; 0 = what a datagram holds
    std::optional<Origin> origin;
    bool noAbstentions = false; // an earlier run of this cluster ruled them out (RaftOptions::mayAbstain)
    bool latePackets = false;   // packets that cross a wipe were delivered
    std::optional<KnownFacts> known;  // none: all facts, or only terms and roles for Mode::Imported
    std::vector<std::string> sources; // the log files that events were read from (Event::source)
    bool electionsByHand = false;     // at the beginning; an `admin` event changes it
    InitialLeader leader{};
    DataCenters dataCenters{}; // at the beginning; an `admin` event changes them
    Corrections corrections{}; // when its nodes stop acting as those of earlier releases

    bool knows(Known fact) const
    {
        return known ? known->has(fact) : mode != Mode::Imported || fact == Known::Terms || fact == Known::Roles;
    }
    // A log may lack a node or a line, so it never shows that something did not happen, or that there was no leader.
    bool isOfLog() const { return mode == Mode::Imported && !knows(Known::Timers) && !knows(Known::Messages); }
    bool hasStrictPreVotesAt(std::uint64_t n) const { return !corrections.isOldAt(OldBehavior::LenientPreVotes, n); }
    const RaftTuning& tuning() const { return *this; }
    friend bool operator==(const Header&, const Header&) = default;
};

} // namespace raft::trace
