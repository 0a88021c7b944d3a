// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <map>
#include <set>

namespace raft::test {

// Who voted for whom, read from the raw events. It uses neither the fold nor the index.
struct RawVotes {
    using Nodes = std::set<NodeId>;
    struct Voter { // in one term
        Nodes granted, denied;
        Nodes sent;     // Its vote has left it, for these candidates.
        Nodes received; // These candidates have got its vote.
        Nodes answered; // It has got a reply or a request of this term from these nodes.
        bool wasAsked = false, wasAway = false;
    };
    struct Campaign { // the one that a node is in
        Term term;
        bool isPre = false;
        Nodes granted{}, denied{};
        std::vector<NodeId> received{};
    };
    struct Packet {
        NodeId from, to;
        Message message;
    };

    std::map<Term, std::map<NodeId, Voter>> terms;
    std::map<Term, Nodes> leaders;
    std::map<Term, std::size_t> unwonPreVotes; // by the term that they asked for
    std::map<Term, std::set<std::pair<NodeId, NodeId>>> preGrants, preDenials; // a voter and a candidate
    std::map<NodeId, Campaign> campaigns;
    std::map<NodeId, Configuration> configurations;
    std::map<PacketId, Packet> packets;
    Nodes running;

    void take(const trace::Event& event);

private:
    void decide(const NodeId& node, const VoteDecided& vote);
    void send(const Packet& packet);
    void deliver(const Packet& packet);
    void restart(const NodeId& node, const trace::Started& started);
};

} // namespace raft::test
