// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/realharm.h"
#include "raftcore/cluster/commands/command.h"
#include "raftcore/consensus/raft.h"

#include <array>
#include <deque>
#include <unordered_map>

// Break it: the search for the shortest run in which a changed Raft does harm. docs/reference/break-it.md describes the moves.
namespace raft::harm {

using Move = cluster::command::Move;
using Kind = Move::Kind;
using Id = std::uint32_t; // of a node state, a packet or a past, within one Model
using Hash = std::uint64_t;
using Terms = std::vector<std::uint32_t>; // of the entries of a log; see Model::Writes

constexpr std::size_t maxNodes = 7; // With each further node, a state has more than twice as many moves.

// A Move as the search stores it. Nodes count from 0.
struct PackedMove {
    Kind kind = Kind::Election;
    std::uint8_t node = 0;
    std::uint8_t group = 0; // one bit for each node that can talk
    Id packet = 0;          // of LateMessage

    [[nodiscard]] bool reaches(std::size_t other) const { return ((group >> other) & 1U) != 0; }
};

// A cluster between two moves, when no packet is in flight.
struct World {
    std::array<Id, maxNodes> nodes{};
    Id past = 0;
};

struct Incident {
    check::RealHarm harm = check::RealHarm::TwoLeaders;
    std::size_t node = 0;
    std::size_t firstLeader = 0; // of TwoLeaders
    std::size_t index = 0;       // of the entry, in the other kinds
    std::uint64_t term = 0;      // of the node
};

// Makes moves on real Raft values, in the order in which a Lab without jitter and disk latency makes them.
//
// A search visits hundreds of thousands of worlds, but they share a few thousand node states. So the model stores each
// state and each packet once, and computes each step of a node once. It ignores clocks, which is why it cannot play
// PreVote, CheckQuorum or leader stickiness.
class Model {
public:
    struct Node {
        Raft raft;
        Restored disk;          // It already has the writes that will finish in this move.
        bool isStalled = false; // Its disk finishes no write, and loses them all in a crash.
        Terms log{};
        Terms applied{}; // Empty until the node deletes a committed entry, because its log tells that.
    };
    // What the search reads of a node state for every move. It is stored apart, so that more of it fits in a cache.
    struct Digest {
        Hash own = 0;                                // of all that names no node
        std::array<std::uint32_t, maxNodes> about{}; // of what it knows about each node
        bool leads = false;
    };
    struct Packet {
        RaftMessage message;
        std::size_t from = 0, to = 0;
        Hash content = 0; // without the names and the heartbeat round
    };
    struct Played {
        std::optional<Incident> incident; // the first
        std::vector<Id> sent;  // in the order in which a Lab numbers them, also those that are lost
        std::size_t trips = 0; // The move takes this many link delays.
        bool hasAnsweredRead = false;
    };
    // Up to the first harm, an index and a term tell which entry it is. After it, two leaders may share a term. A model
    // with signed writes adds the writer to each of the Terms, and therefore merges far fewer worlds.
    enum class Writes : std::uint8_t { Plain, Signed };
    static constexpr std::uint32_t signatureUnit = 1U << 24U;

    Model(std::size_t size, const RuleBook& rules, Writes writes = Writes::Plain);

    [[nodiscard]] std::size_t size() const { return m_size; }
    [[nodiscard]] const World& start() const { return m_start; }
    [[nodiscard]] const Node& nodeAt(const World& world, std::size_t place) const
    {
        return m_nodes[world.nodes.at(place)];
    }
    [[nodiscard]] bool leads(const World& world, std::size_t place) const
    {
        return m_digests[world.nodes.at(place)].leads;
    }
    [[nodiscard]] const Terms& committed(const World& world) const { return m_pasts[world.past].committed; }
    [[nodiscard]] const Packet& packet(Id id) const { return m_packets[id]; }
    [[nodiscard]] PackedMove lateMove(Id packet) const;

    [[nodiscard]] bool allows(const World& world, Kind kind, std::size_t node) const;
    const Played& play(World& world, const PackedMove& move); // The result lasts until the next call.

    // It is equal for most worlds that differ only in the names of their nodes. `kept` is a packet, or 0.
    [[nodiscard]] Hash hashOf(const World& world, Id kept) const;
    [[nodiscard]] std::size_t stepsComputed() const { return m_stepsComputed; }
    [[nodiscard]] std::size_t nodeStates() const { return m_digests.size(); }

private:
    // What the safety properties need to know of a run.
    struct Past {
        Terms committed{};   // the terms of the entries
        Terms committedIn{}; // the terms in which they were committed
        std::map<std::uint64_t, std::size_t> leaders{};
        Hash ofCommits = 0;
        std::array<Hash, maxNodes> ofTermsLed{};
    };
    struct Step {
        Id input = 0;
        Id next = 0;
        std::uint32_t firstSent = 0; // in m_sentInSteps
        std::uint16_t sent = 0;
        std::uint8_t writes = 0; // that it has begun, and that will finish
        bool needsCheck : 1 = false;
        bool answersRead : 1 = false;
    };
    struct Checked {
        Id past = 0;
        std::optional<Incident> incident;
        std::size_t deleted = 0; // the last committed entry that the step has removed, if any
    };

    void give(World& world, std::size_t place, Id input);
    Step computeStep(Id state, std::size_t place, Id input);
    [[nodiscard]] Input inputOf(Id input, const Raft& raft) const;
    [[nodiscard]] Node startedFrom(const Restored& disk, std::size_t place) const;
    std::optional<Incident> checkLeader(World& world, std::size_t place);
    std::optional<Incident> checkLog(World& world, std::size_t place, const Node& before);
    [[nodiscard]] std::size_t lastDeleted(const World& world, std::size_t place, const Node& before) const;
    [[nodiscard]] bool canVanish(const World& world, std::size_t index) const;
    Id idOf(Node& node);
    Id idOf(std::size_t from, const Send& send);
    Id idOf(Past past);

    std::size_t m_size;
    Writes m_writes;
    RaftOptions m_options;
    World m_start;
    // These three are indexed by the id of a node state.
    std::deque<Node> m_nodes;
    std::vector<Digest> m_digests;
    std::vector<std::vector<Step>> m_steps; // sorted by input
    std::vector<Id> m_sentInSteps;
    std::size_t m_stepsComputed = 0;
    std::deque<Packet> m_packets; // The first ids stand for the inputs that are no packets.
    std::deque<Past> m_pasts;
    std::unordered_map<Hash, Id> m_ids;          // of node states, packets and pasts
    std::unordered_map<Hash, Checked> m_checked; // by the past and the two node states of a step
    std::map<Terms, Log> m_logs; // A log reserves room for many entries, so equal ones share it.
    Played m_played;
    std::vector<std::size_t> m_writers; // the nodes whose writes have not finished, once for each write
};

} // namespace raft::harm
