// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/analysis/why/evidence.h"

#include <limits>

namespace ui::why {

// An expected duration. It is infinite for something that cannot happen.
using Wait = std::chrono::duration<double, std::micro>;
inline constexpr Wait never{std::numeric_limits<double>::infinity()};

// A fault that may be the cause of something. A node that is down or has lost its disk counts as one, too.
struct Suspect : raft::trace::ActiveFault {
    std::uint64_t healed = 0; // the event that ended it; 0 while it is active
    bool actsAt(std::uint64_t n) const { return event <= n && (healed == 0 || n < healed); }
};

// Whether a fault can drop, hold or delay messages on a link.
bool disturbs(const raft::trace::ClusterState& state, const raft::trace::Fault& fault, const LinkRef& link);

// Estimates how long the steps of Raft take when only some of the suspects act.
class Conditions {
public:
    using Node = raft::trace::NodeState;

    // One message from its sender until its receiver has handled it.
    struct Leg {
        Wait delay{};
        Wait jitter{};     // how much the delay varies from message to message
        double chance = 1; // that it arrives
    };

    // The suspects must be sorted, oldest first, and outlive this object.
    Conditions(const Evidence& evidence, const std::vector<Suspect>& suspects);

    bool isRunning(const Node& node) const;
    bool hasDisk(const Node& node) const;
    bool isTimerHeld(const Node& node) const;
    Wait write(const Node& node) const;
    Wait heartbeatInterval(const Node& node) const;
    Wait shortestTimeout(const Node& node) const;
    Leg leg(const Node& from, const Node& to, raft::MessageKind kind) const;
    // The time spent on retries, one per heartbeat interval, if each attempt succeeds with this chance.
    Wait retries(const Node& sender, double chance) const;
    Wait roundTrip(const Node& from, const Node& to, raft::MessageKind request,
                   raft::MessageKind reply) const;

    std::vector<bool> acts; // one flag per suspect; all false at first
    raft::Time now;
    const bool allowsAbstention;

private:
    struct Place { // a link, or a node as the link to itself
        std::vector<std::size_t> suspects;
        double queued = 0; // packets on the link, or in the node's inbox
    };

    std::size_t placeOf(const Node& from, const Node& to) const;
    template <class Kind>
    const Kind* newest(const Node& node) const;
    double clockRate(const Node& node) const;
    Wait handling(const Node& node) const;

    const Evidence& m_evidence;
    const std::vector<Suspect>& m_suspects;
    std::vector<Place> m_places;
    raft::index::LinkFaults m_links;
};

// Whether no message of this kind gets from a leader to a follower or back.
bool isStopped(const raft::trace::ClusterState& state, const LinkRef& link, raft::MessageKind kind);

} // namespace ui::why
