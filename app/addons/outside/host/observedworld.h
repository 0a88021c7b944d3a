// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/adapter.h"
#include "raftcore/cluster/clustercore.h"

namespace raft::outside {

// Connects an adapter to a ClusterCore, which supplies the network, faults and clients as it does for our own nodes.
// The functions named like those of Host do what Host says.
class ObservedWorld : public cluster::World {
public:
    using Later =
        std::function<void(std::function<void(Adapter&)>)>; // calls the adapter once the core has returned

    ObservedWorld(const trace::Header& header, bool mayRestart, Later later);
    void attach(cluster::ClusterCore& core); // before anything else

    [[nodiscard]] Time nextDeadline() const; // of a client's request; Time::max() if none is open
    void expireRequests();

    void up(const NodeId& id);
    void down(const NodeId& id, Why why);
    void witness(const NodeId& id, trace::Witnessed seen) { m_core->record(id, std::move(seen)); }
    trace::Deriver& facts() { return m_deriver; }
    PacketId send(const NodeId& from, const NodeId& to, Message message, Host::Verdict verdict, bool settles);
    void settle(PacketId id, std::optional<LossCause> loss);
    void showCuts(const std::vector<trace::Fault>& cuts);
    // A rejection that names a leader says that this node has taken the request instead.
    void answer(std::uint64_t request, const Answer& answer);

private:
    struct Packet {
        NodeId from, to;
        Message message;
        Host::Verdict verdict;
        bool settles = false;
    };
    // A packet that may yet be copied. In a program with a network of its own, all copies share one call.
    struct Recent {
        Packet packet;
        bool isDecided = false;
        std::optional<PacketId> bearer{}; // the copy that was delivered first, and that the program settles
    };
    struct Request {
        NodeId node;
        ClientRequest asked;
        Time deadline{};
    };

    void end(PacketId id, std::optional<LossCause> loss);
    void redirect(Request& request, const NodeId& leader, const Answer& rejection);
    void decide(Host::Verdict verdict, bool deliver);

    void copyPacket(PacketId id, PacketId copy) override;
    std::optional<Recalled> recall(PacketId id) override;
    void carryToNode(const NodeId& to, PacketId id) override;
    void deliverOutside(PacketId id) override;
    void packetEnded(PacketId id) override;
    void askOutside(const NodeId& node, const std::vector<ClientRequest>& requests) override;
    void openDisk(const NodeId& node) override;    // starts the process
    void abandonDisk(const NodeId& node) override; // kills it

    // Only replicas, and the commands that Program::unsupported refuses, lead here.
    Result<Ok> carryToNetwork(const NodeId&, const NodeId&, Incarnation, PacketId, const Message&) override
    {
        return Error{};
    }
    void carryDamaged(const NodeId&, PacketId, std::uint64_t) override { }

    Result<Ok> addServer(const NodeId&) override { return Error{}; }
    void write(const NodeId&, Persist) override { }
    void nodeFailed(const NodeId&, const std::string&) override { }
    Result<Ok> canSuffer(const trace::Fault&) const override { return Error{}; }
    bool canLoseWrites() const override { return false; }
    void writeDurable(const NodeId&, WriteToken, Duration) override { }
    std::optional<cluster::DiskChange> crashDisk(const NodeId&, const cluster::DiskCrash&) override
    {
        return {};
    }
    cluster::DiskChange wipeDisk(const NodeId&, bool) override { return {}; }
    Result<Ok> canRollBack(const NodeId&, std::uint64_t) const override { return Error{}; }
    Result<cluster::DiskChange> rollBackDisk(const NodeId&, std::uint64_t) override { return Error{}; }
    cluster::DiskChange damageDisk(const NodeId&) override { return {}; }

    cluster::ClusterCore* m_core = nullptr;
    trace::Deriver m_deriver;
    Later m_later;
    bool m_mayRestart;
    bool m_endsByItself = false; // the node that is being stopped
    std::map<PacketId, Packet> m_packets;
    std::map<std::uint64_t, Recent> m_recent;
    std::map<std::uint64_t, Request> m_requests;
    std::map<trace::FaultId, trace::Fault> m_cuts;
    std::uint64_t m_packetCount = 0, m_requestCount = 0, m_cutCount = 0;
};

} // namespace raft::outside
