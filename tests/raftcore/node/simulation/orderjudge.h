// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/world.h"

namespace raft::simulation {

// The appends that one start of a node gets take effect in that order. It knows an append by its first value, so it also
// judges one whose outcome was unknown, once a state machine or a reader has seen it.
class OrderJudge {
public:
    explicit OrderJudge(std::function<void(const std::string&)> fail) : m_fail(std::move(fail)) { }

    World::Answered watch(const Host& host, const AppendRequest& append, World::Answered answered);
    void see(int cluster, const std::string& value, Index index); // A restored cluster has other indexes.
    void forget(); // The operator has given up the data so far.

private:
    struct Sent {
        std::string channel;
        std::uint64_t place = 0;
        int cluster = 0;
    };

    std::function<void(const std::string&)> m_fail;
    std::uint64_t m_count = 0;
    std::map<std::string, std::optional<Sent>> m_sent;               // by value; none if it was sent twice
    std::map<std::string, std::map<std::uint64_t, Index>> m_effects; // by channel and place
};

} // namespace raft::simulation
