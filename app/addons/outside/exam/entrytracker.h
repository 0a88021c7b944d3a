// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <map>
#include <set>

namespace raft::exam {

// An item names an entry by its client's command, such as "set x 1", but a program may store that in any form. So the
// index and term at which a leader first shows a new entry are tied to the request that it was serving.
class EntryTracker {
public:
    // Takes each event in order. Returns a replacement if the event appends a command in the program's own spelling.
    std::optional<trace::Event> translate(const trace::Event& event);

private:
    struct Request {
        NodeId node;
        std::string client;
        std::uint64_t serial = 0;
        std::string command;
    };

    std::string commandFor(const NodeId& leader, const Entry& entry);

    std::vector<Request> m_waiting; // neither answered nor seen in a log, oldest first
    std::map<std::pair<Term, Index>, std::string> m_commands;
    std::set<std::string> m_noOps; // spellings of entries that no client had asked for
    bool m_isLiteral = false;      // the program spells commands as the clients do
};

} // namespace raft::exam
