// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/logtree.h"
#include "raftcore/consensus/configuration.h"
#include "raftcore/consensus/types.h"
#include "raftcore/text/text.h"

#include <functional>
#include <set>

// Questions about given logs: can they occur, who can win, and what becomes of an entry? The answers hold for
// Figure 2 with fixed members. docs/guide-position.md shows them, and docs/contributing/verification.md has the arguments.
namespace raft::position {

inline constexpr std::size_t maxNodes = 9, maxEntries = 20;
inline constexpr std::size_t maxDifferentTerms = 15;
inline constexpr std::uint64_t maxTerm = 999'999; // below RaftOptions::maxTermJump
inline constexpr std::uint64_t hole = 0;          // in place of a term: the log has no entry at this index

struct Node {
    std::optional<Terms> log = Terms(); // none: it is unknown
    bool isDown = false;
    std::optional<std::uint64_t> term{}; // none: any
    std::optional<std::size_t>
        votedFor{};        // in that term, so it counts only with one; none: any vote, or no vote
    bool isLeader = false; // It has won its term. At most one node has this.
    // The leader's nextIndex for this follower. The leader's own stands for each follower that has none.
    std::optional<std::uint64_t> nextIndex{};
    friend bool operator==(const Node&, const Node&) = default;
};

// What is on the disks of S1, S2 and so on. No message is in flight.
using Position = std::vector<Node>;

using Nodes = std::vector<std::size_t>; // places in a position

// An election, and what its winner does. Any run can be sorted by term into such rounds.
struct Round {
    std::uint64_t term = 0;
    std::size_t candidate = 0;
    Nodes voters;                          // with the candidate; it loses if they are no majority
    EntryId log{};                         // the candidate's, when it has appended its entries
    std::map<std::size_t, EntryId> sent{}; // the followers whose logs it changes, and those logs afterward
};

// Rounds, and a tree that has all their logs.
struct Plan {
    LogTree tree;
    std::vector<Round> rounds;
};

// A run that shows an answer about a position.
struct Demonstration {
    enum class Kind : std::uint8_t { History, Keeps, Loses, Repair, FastRepair };
    Position position;
    Kind kind = Kind::History;
    EntryId entry{}; // that a future keeps or loses
    friend bool operator==(const Demonstration&, const Demonstration&) = default;
};

bool isWithinLimits(const Position& position);
std::uint64_t highestTermOf(const Position& position); // of entries and nodes

Terms differentTermsOf(const Position& position); // likewise, in ascending order and without 0
Terms termsToOffer(
    const Position& position); // in a cell of a grid: the lowest ones, and those near the position's
std::optional<std::size_t> leaderOf(const Position& position);
std::uint64_t maxNextIndex(const Position& position); // 0 without a leader whose log is known
Nodes nodesWhere(const Position& position, const std::function<bool(const Node&)>& test);

// The votes that a position gives. Each candidate is among its own voters.
using Votes = std::map<std::size_t, std::set<std::size_t>>; // by candidate
std::map<std::uint64_t, Votes> votesByTerm(const Position& position);

inline NodeId idOf(std::size_t node)
{
    return NodeId::numbered(node + 1);
}
inline Text nameOf(std::size_t node)
{
    return Text(idOf(node).view());
}
Text namesOf(const Nodes& nodes); // "S1, S2, and S4"

struct PositionTr {
    RAFT_TR_CONTEXT(raft::position)
};

} // namespace raft::position
