// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/network/packetrule.h"
#include "raftcore/trace/clusterstate.h"

#include <span>

// Decides what the faults of a link amount to. The pictures, the link matrix, the statistics and Why all ask here.
// It follows the network: the newest fault of each kind counts, and the oldest packet rule that acts on a packet.
namespace raft::index {

enum class LinkState : std::uint8_t {
    Working,
    Degraded, // A fault acts on the packets, but some of them arrive.
    Held,     // No packet arrives, but some wait to be released.
    Blocked   // Every packet is lost.
};

// What happens to the packets in one direction of a link.
struct LinkEffect {
    struct ActingRule {
        const trace::fault::PacketRule* rule;
        double share; // of all packets
    };

    LinkState state = LinkState::Working;
    double arriving = 1;                     // the expected share of the packets
    std::vector<const trace::Fault*> causes; // the faults that count, oldest first
    const trace::Fault* stoppedBy = nullptr; // null unless the link is held or blocked
    bool isTargeted = false; // A cause singles this link out, unlike a partition or a fault of all links.

    // The causes that slow packets down.
    const trace::fault::Delay* delay = nullptr;
    const trace::fault::Offset* offset = nullptr;
    const trace::fault::Reorder* reorder = nullptr;
    const trace::fault::Rate* rate = nullptr;
    std::vector<ActingRule> slowingRules;
};

// The active faults at one instant. They must outlive this object and the effects that it returns.
class LinkFaults {
public:
    // The faults are in the order of their beginnings. Packet rules can name the leader and the sides of a partition.
    LinkFaults(std::vector<const trace::Fault*> faults, const std::vector<NodeId>& nodes,
               std::optional<NodeId> leader, Time now);
    LinkFaults(const trace::ClusterState& state, Time now);

    [[nodiscard]] const std::vector<const trace::Fault*>& all() const { return m_faults; }

    // If a rule singles out some kinds of messages, this is the effect on the kind that fares best, with all causes.
    [[nodiscard]] LinkEffect effectOn(const NodeId& from, const NodeId& to) const;
    // The sender of entries and the receiver of their acknowledgment count as the leader, so that a caller can ask
    // about a node that does not lead yet.
    [[nodiscard]] LinkEffect effectOn(const NodeId& from, const NodeId& to, MessageKind kind) const;
    // The same, if only some of the faults acted.
    [[nodiscard]] LinkEffect effectOf(std::span<const trace::Fault* const> faults, const NodeId& from,
                                      const NodeId& to, MessageKind kind) const;
    // Whether a fault selects such a message, even if another fault takes precedence.
    [[nodiscard]] bool selects(const trace::Fault& fault, const NodeId& from, const NodeId& to,
                               MessageKind kind) const;

private:
    std::vector<const trace::Fault*> m_faults;
    Parties m_parties;
    Time m_now;
};

// Whether a fault loses packets with this cause.
bool losesPackets(const trace::Fault& fault, LossCause cause);
// Whether it drops or damages single packets, unlike a cut or a full queue.
bool dropsPackets(const trace::Fault& fault);

} // namespace raft::index
