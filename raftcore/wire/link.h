// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/wire/datagram.h"

#include <optional>

// What embedded nodes tell each other beneath Raft. A replica never sees these messages.
namespace raft::wire {

// A piece of the stream of messages from one node to another. The sender numbers its pieces consecutively.
//
// A *packed* piece travels in a binary datagram. Its stream has one line for each message, and is cut anywhere. A member of
// 0.9.0 knows only JSON pieces, each of which holds a part of one whole datagram.
struct Fragment {
    std::uint64_t stream = 0; // differs for each start of the sender or the receiver
    std::uint64_t number = 0;
    std::uint64_t first = 0; // The sender repeats no piece before this one.
    bool done = false;       // This piece ends a message; never if it is packed.
    std::string data;
    std::uint64_t round = 0; // counts all pieces sent, repeated ones too
    bool isPacked = false;
    friend bool operator==(const Fragment&, const Fragment&) = default;
};

struct FragmentReceived {
    std::uint64_t stream = 0;
    std::uint64_t number = 0;
    std::uint64_t next = 0;  // the first piece that the receiver lacks
    std::uint64_t round = 0; // the fragment's
    // Only a packed reply has the rest.
    bool isPacked = false;
    std::uint64_t before = 0; // So many pieces directly before `number` have arrived too.
    Duration delay{};         // for which the receiver has held this reply back
    friend bool operator==(const FragmentReceived&, const FragmentReceived&) = default;
};

struct DiskRecord {
    NodeId node;
    std::string disk;
    DiskState state = DiskState::Unstated;
    friend bool operator==(const DiskRecord&, const DiskRecord&) = default;
};

// A point in the life of a node's file. A file that does not have a mark in its past is an older copy.
struct Mark {
    std::uint64_t incarnation = 0;
    std::uint64_t start = 0; // a random number for each start
    std::uint64_t count = 0; // rises about once a second while the node writes
    friend bool operator==(const Mark&, const Mark&) = default;
};

// The newest mark that a node has heard from a member.
struct Sighting {
    static constexpr std::size_t maxFormerDisks = 4;
    std::string disk;
    Mark mark;
    std::vector<std::string> formerDisks{}; // which the member had before, newest first
    friend bool operator==(const Sighting&, const Sighting&) = default;
};

// An entry of a log. The order is that of §5.4.1: a log with a greater end is more up to date.
struct LogPoint {
    Term term;
    Index index;
    friend auto operator<=>(const LogPoint&, const LogPoint&) = default;
};

// The first entry of a term in a log.
struct TermStart {
    LogPoint first;
    Term before;           // of the entry before it
    std::uint64_t tag = 0; // the CRC-32 of its data, which differs for each start of a leader
    friend bool operator==(const TermStart&, const TermStart&) = default;
};

// The time since a cluster's latest forced recovery. All fields are 0 before the first one.
struct Epoch {
    std::uint64_t number = 0;
    std::uint64_t name = 0; // random, because two restores of one backup count the same number
    LogPoint forcedLog;     // the end of the log that the recovery began with
    friend bool operator==(const Epoch&, const Epoch&) = default;
};

// An outline of a log, from which another node can tell whether Raft may join it with its own.
struct History {
    static constexpr std::size_t maxStarts = 4; // in a datagram
    Epoch epoch;
    LogPoint last;
    LogPoint committed;              // the newest entry that is known to have been committed in its own term
    std::vector<TermStart> starts{}; // oldest first; those of compacted entries may be missing
    friend bool operator==(const History&, const History&) = default;
};

// Whether the receiver's history, when it ended at `last`, fitted all that the sender knows of its own.
struct Verdict {
    LogPoint last;
    bool fits = false;
    friend bool operator==(const Verdict&, const Verdict&) = default;
};

// Whether a node keeps the entries that a snapshot covers; see MachineChoice.
struct Machine {
    bool isOwn = false;   // It has NodeOptions::stateMachine, and so keeps none.
    bool isFixed = false; // Its cluster has made the same choice, for good.
    friend bool operator==(const Machine&, const Machine&) = default;
};

// What the sender knows about the members. Two nodes exchange this before they take each other's Raft messages.
struct Disks {
    static constexpr std::size_t maxRecords = 8;
    static constexpr std::size_t maxFounders = 9; // so that some records still fit the smallest datagram
    std::vector<DiskRecord> records;
    std::uint64_t clock = 0;        // the sender's, in microseconds since it started
    bool asks = false;              // the sender waits for the receiver's Disks
    bool refuses = false;           // the sender takes the receiver for a node of another cluster
    std::vector<NodeId> founders{}; // empty if the sender does not know them, or there are too many
    std::optional<Mark> mark{};     // the sender's own
    std::optional<Sighting> seen{}; // of the receiver
    std::optional<History> history{};
    std::optional<Verdict> verdict{};
    bool declines = false; // the sender would be a poor leader now
    // The sender knows where each later term of its log begins.
    std::optional<Term> provesAfter{};
    std::vector<TermStart> past{};   // committed starts that the receiver lacks, oldest first
    bool isOfEarlierRelease = false; // than 0.9.0
    std::optional<Machine> machine{};
    bool packs = false; // The sender reads packed fragments.
    bool isNew = false; // As far as the sender knows, its cluster has never run.
    friend bool operator==(const Disks&, const Disks&) = default;
};

using LinkMessage = std::variant<Fragment, FragmentReceived, Disks>;

struct LinkDatagram {
    Envelope envelope;
    LinkMessage body;
};

std::string_view toString(DiskState state);
std::optional<DiskState> diskStateFromString(std::string_view text);
// "S1 d41f first S2 07aa replaced"
std::string toString(const std::vector<DiskRecord>& records);
std::optional<std::vector<DiskRecord>> diskRecordsFromString(std::string_view text);
// "S1 S2"
std::string toString(const std::vector<NodeId>& nodes);
std::optional<std::vector<NodeId>> nodesFromString(std::string_view text);
// "3 90210 17": the incarnation, the start and the count
std::string toString(const Mark& mark);
std::optional<Mark> markFromString(std::string_view text);
// "07aa 3 90210 17 d41f": the disk, its mark, and the former disks
std::string toString(const Sighting& sighting);
std::optional<Sighting> sightingFromString(std::string_view text);
// "1 90210 2 7 3 12 3 11 3 8 2 77": the epoch, the last and the committed entry, and four numbers for each start
std::string toString(const History& history);
std::optional<History> historyFromString(std::string_view text);
// "3 8 2 77": four numbers for each start
std::string toString(const std::vector<TermStart>& starts);
std::optional<std::vector<TermStart>> termStartsFromString(std::string_view text);
// "3 12 fits" or "3 12 differs"
std::string toString(const Verdict& verdict);
std::optional<Verdict> verdictFromString(std::string_view text);

} // namespace raft::wire
