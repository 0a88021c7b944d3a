// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace raft::check {

// Raft promises what it promises under assumptions: what a disk has said is durable stays, nobody votes twice because
// he was made to forget, and for leases clocks run at nearly the same rate (§5, dissertation §6.4.1). A fault that
// breaks one of them is no bug of the cluster's, and neither is what follows from it. A lease also rests on nobody's
// election timer running out before its time, which a person can make it do.
class Assumptions {
public:
    void on(const trace::FaultBegan& fault, std::uint64_t event);
    void on(const trace::FaultHealed& healed, Time now);
    void on(const trace::AdminGiven& given, std::uint64_t event, Time now);
    void on(const NodeId& node, const RandomDrawn& drawn);
    void on(const NodeId& node, const trace::TimerFired& fired, std::uint64_t event, Time now);
    void setElectionTimeout(Duration least, Duration most);
    // A lease is a tenth shorter than the timeout that it rests on: so much may clocks differ in their rate.
    static constexpr std::uint64_t rateBound = 10; // fastest : slowest <= 10 : 9

    struct Broken {
        trace::FaultId fault = 0; // 0: it was no fault, but a person's command
        std::uint64_t event = 0;
    };
    // The fault that excuses a violation of these nodes, found now; nothing: it is a bug. Of several it is the newest
    // that struck one of the nodes, or else the newest.
    std::optional<Broken> excuse(trace::Property property, std::string_view code, Time now, const std::vector<NodeId>& nodes = {}) const;

private:
    struct Breaking {
        Broken broken;
        bool ofClocks = false;          // leases alone rest on them
        std::optional<Time> healedAt{}; // of a clock; what a disk lost stays lost
        std::optional<NodeId> target{};
    };
    bool areClocksAlike() const;

    std::vector<Breaking> m_breaking; // bounded
    std::optional<Breaking> m_hurried; // by the newest election timer that a person made run out too soon
    std::optional<Breaking> m_unequalTimers; // a lease assumes that all nodes have the leader's election timeout
    std::set<NodeId> m_hasty;          // whose election timeout is shorter than any should be: a person has set it
    std::map<trace::FaultId, std::uint64_t> m_rates; // of the clocks that drift now, in parts per million
    Duration m_leastTimeout{};
    Duration m_lease{}; // how long one that was given under a fault may live on, at most
};

} // namespace raft::check
