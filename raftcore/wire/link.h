// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/wire/datagram.h"

#include <optional>

// What embedded nodes tell each other beneath Raft. A replica never sees these messages.
namespace raft::wire {

// A piece of a datagram that is too large to be sent whole. A sender numbers the pieces of all its messages to one
// receiver consecutively.
struct Fragment {
    std::uint64_t stream = 0; // differs for each start of the sender
    std::uint64_t number = 0;
    std::uint64_t first = 0; // begins the oldest message that the sender still holds
    bool done = false;       // this piece ends a message
    std::string data;
    std::uint64_t round = 0; // counts all pieces sent, repeated ones too
    friend bool operator==(const Fragment&, const Fragment&) = default;
};

struct FragmentReceived {
    std::uint64_t stream = 0;
    std::uint64_t number = 0;
    std::uint64_t next = 0;  // the first piece that the receiver lacks
    std::uint64_t round = 0; // the fragment's
    friend bool operator==(const FragmentReceived&, const FragmentReceived&) = default;
};

struct DiskRecord {
    NodeId node;
    std::string disk;
    DiskState state = DiskState::Unstated;
    friend bool operator==(const DiskRecord&, const DiskRecord&) = default;
};

// The disks with which the sender knows other members.
struct Disks {
    static constexpr std::size_t maxRecords = 8; // that fit the smallest datagram
    std::vector<DiskRecord> records;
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

} // namespace raft::wire
