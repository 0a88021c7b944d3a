// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace raft::trace {

// A kind of fact that a trace records. Our own nodes record all kinds; other programs reveal only some.
enum class Known : std::uint8_t {
    Terms,        // each node's term, or at least the highest one that it has revealed
    Roles,        // leaders and candidates
    Votes,        // every vote that was granted
    Messages,     // every message, with its fields and its fate
    Logs,         // entries, as far as they were sent or acknowledged
    Commits,      // commit indexes
    Progress,     // a leader's nextIndex and matchIndex
    StateMachine, // applied entries
    Clients,      // requests and replies
    Faults,       // injected faults and the network's conditions
    Timers,       // timeouts and deadlines
    Disks,        // writes and fsyncs
    Rules,        // which rules the nodes follow
    Reasons,      // why a node decided as it did
    Inputs,       // everything that a replay or a fork needs
    Replies,      // which request each reply between nodes answers
    Handling,     // that a delivered message is handled at once, and does not wait in a pipe or socket
    Results,      // what a state machine answered to clients
    Applies,      // what each node of a lab sends on applyCh, and its calls of Start() and Snapshot()
    Persister,    // what each node of a lab persists and reads back
};

// The id of the disk of a node whose writes the trace does not record.
constexpr std::string_view unknownDisk = "unknown";

class KnownFacts {
public:
    constexpr KnownFacts() = default;
    constexpr KnownFacts(std::initializer_list<Known> facts)
    {
        for (const Known fact : facts)
            add(fact);
    }

    constexpr void add(Known fact) { m_bits |= bit(fact); }
    constexpr bool has(Known fact) const { return (m_bits & bit(fact)) != 0; }
    friend bool operator==(KnownFacts, KnownFacts) = default;

private:
    static constexpr std::uint32_t bit(Known fact) { return 1U << static_cast<unsigned>(fact); }

    std::uint32_t m_bits = 0;
};

} // namespace raft::trace
