// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <deque>
#include <map>
#include <unordered_map>

namespace raft::check {

// Pairs the replies of another program with its requests, for the checks and for the diagnosis.
//
// A reply with a round answers the oldest open request of that round. Any other is taken for the answer to the newest
// open request that it fits, because a program may ignore requests. That is a guess, on which no check relies.
class ReplyMatcher {
public:
    // If the event sends a reply, this returns the event that delivered its request. Otherwise it returns 0.
    std::uint64_t observe(const trace::Event& event);

private:
    struct Request {
        NodeId from;
        bool isBallot = false;
        Term term;
        std::uint64_t round = 0, delivered = 0;
    };

    void sent(PacketId id, const NodeId& from, const Message& message);
    std::uint64_t answer(const NodeId& from, const trace::PacketSent& reply);

    std::unordered_map<PacketId, Request> m_flights;
    std::map<std::uint64_t, Request> m_recent;    // for copies that are made after a packet has ended
    std::map<NodeId, std::deque<Request>> m_open; // delivered to that node and not answered, oldest first
};

} // namespace raft::check
