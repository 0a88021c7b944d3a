// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/model.h"

namespace raft::harm {

// Elections, writes and heartbeats are always among the moves.
struct MoreMoves {
    bool disks = false; // restarts and stalled disks
    bool lateMessages = false;
    friend bool operator==(const MoreMoves&, const MoreMoves&) = default;
};

// What it takes to show the effect of a deviation. Nothing if no moves can, as for the rules about members.
std::optional<MoreMoves> movesThatReach(Rule deviation);
MoreMoves movesFor(const RuleBook& rules); // for all their deviations together

using Path = std::vector<PackedMove>;

// A breadth-first search for harm, which runs one world at a time. The model must outlive it.
//
// Any earlier packet could arrive late. To remember them all would make almost every world unique, so a world keeps only
// one, and the search tries each choice.
class Search {
public:
    // `earlier` are the packets that were sent before `start`.
    Search(Model& model, const World& start, MoreMoves more, const std::vector<Id>& earlier = {});

    void ignoreHarm() { m_ignoresHarm = true; } // It then only lists worlds.
    void expand();                              // tries all moves in the next world
    [[nodiscard]] bool isOver() const { return m_harm || m_next == m_visits.size() || m_depth == maxDepth; }
    [[nodiscard]] const std::optional<Path>& harm() const { return m_harm; }
    [[nodiscard]] std::size_t depth() const { return m_depth; } // All runs of this many moves were tried.
    // It grows about as the time and the memory do, but is the same on every machine. A unit is a move that was tried.
    [[nodiscard]] std::uint64_t work() const { return m_work; }

    // The worlds that it has reached, the nearest first.
    [[nodiscard]] std::size_t worlds() const { return m_visits.size(); }
    [[nodiscard]] const World& world(std::size_t visit) const { return m_visits[visit].world; }
    [[nodiscard]] Path pathTo(std::size_t visit) const;

private:
    // A cluster of one or two nodes has so few moves that the search would never leave off, and its logs would grow.
    static constexpr std::size_t maxDepth = 12;

    struct Visit {
        World world;
        Id kept = 0; // a packet, or 0
        Id parent = 0;
        PackedMove move{};
    };

    [[nodiscard]] std::vector<PackedMove> movesIn(const Visit& visit) const;
    void expandNext();
    void noteHarm(const Visit& visit, const Incident& incident);
    void add(const Visit& visit);
    Hash& slotOf(Hash hash);

    Model& m_model;
    MoreMoves m_more;
    std::deque<Visit> m_visits;
    std::vector<Hash> m_seen; // an open hash table, in which 0 is a free slot
    std::size_t m_roots = 0;
    std::size_t m_next = 0;
    std::size_t m_endOfDepth = 0;
    std::size_t m_depth = 0;
    std::uint64_t m_work = 0;
    std::optional<Path> m_harm;
    bool m_isHarmInView = false; // Of two leaders of a term, the first may be gone again.
    bool m_ignoresHarm = false;
};

} // namespace raft::harm
