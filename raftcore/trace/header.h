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
#include <utility>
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
    // The first event at which lost disks follow docs/reference/recovery.md. 0 = never: the file predates that protocol.
    std::uint64_t recoveryFrom = 1;
    // The first event at which nodes no longer act as in release 0.2.0 (RaftOptions::legacyBehavior). 0 = never.
    std::uint64_t revisedFrom = 1;
    // The first event at which nodes no longer repeat stale rounds (RaftOptions::repeatsStaleRounds). 0 = never.
    std::uint64_t freshRoundsFrom = 1;
    bool noAbstentions = false; // an earlier run of this cluster ruled them out (RaftOptions::mayAbstain)
    bool latePackets = false;   // packets that cross a wipe were delivered
    std::optional<KnownFacts> known;  // none: all facts, or only terms and roles for Mode::Imported
    std::vector<std::string> sources; // the log files that events were read from (Event::source)
    bool electionsByHand = false;     // at the beginning; an `admin` event changes it
    // The first event at which PreVote alone protects an active leader (see RaftOptions::lenientPreVotes). 0 = never.
    std::uint64_t strictPreVotesFrom = 1;
    InitialLeader leader{};
    // The first event at which a leader confirms what it refuses (see ReplicaOptions::refusesUnconfirmed). 0 = never.
    std::uint64_t trueRefusalsFrom = 1;
    DataCenters dataCenters{}; // at the beginning; an `admin` event changes them
    Corrections otherCorrections{}; // those without a field above; use corrections() and setCorrections()

    Corrections corrections() const
    {
        Corrections all = otherCorrections;
        for (const auto& [behavior, field] : correctionFields())
            all[behavior] = this->*field;
        return all;
    }
    void setCorrections(const Corrections& all)
    {
        otherCorrections = all;
        for (const auto& [behavior, field] : correctionFields())
            this->*field = std::exchange(otherCorrections[behavior], Corrections::always);
    }
    bool knows(Known fact) const
    {
        return known ? known->has(fact) : mode != Mode::Imported || fact == Known::Terms || fact == Known::Roles;
    }
    // A log may lack a node or a line, so it never shows that something did not happen, or that there was no leader.
    bool isOfLog() const { return mode == Mode::Imported && !knows(Known::Timers) && !knows(Known::Messages); }
    bool hasStrictPreVotesAt(std::uint64_t n) const { return strictPreVotesFrom != 0 && n >= strictPreVotesFrom; }
    const RaftTuning& tuning() const { return *this; }
    friend bool operator==(const Header&, const Header&) = default;

private:
    static constexpr std::array<std::pair<OldBehavior, std::uint64_t Header::*>, 5> correctionFields()
    {
        return {{{OldBehavior::UnsafeRecovery, &Header::recoveryFrom},
                 {OldBehavior::BlockingRecovery, &Header::revisedFrom},
                 {OldBehavior::StaleRounds, &Header::freshRoundsFrom},
                 {OldBehavior::LenientPreVotes, &Header::strictPreVotesFrom},
                 {OldBehavior::UnconfirmedRefusals, &Header::trueRefusalsFrom}}};
    }
};

} // namespace raft::trace
