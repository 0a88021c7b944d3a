// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/stall.h"

#include <bit>

namespace raft::harm {

namespace {

// That covers three moves of three nodes. With more nodes it covers fewer moves, in a few hundredths of a second.
constexpr std::size_t maxWorlds = 150;

// Each node of the group stands for election unless it leads, and then takes a write if it leads. Returns whether one
// of these writes was committed.
bool commitsInOneRound(Model& model, World& world, unsigned group, Path& moves)
{
    for (std::size_t node = 0; node < model.size(); ++node) {
        const auto tries = [&](Kind kind) {
            const PackedMove move{kind, static_cast<std::uint8_t>(node), static_cast<std::uint8_t>(group)};
            if (!move.reaches(node) || !model.allows(world, kind, node))
                return false;
            model.play(world, move);
            moves.push_back(move);
            return true;
        };
        const auto hasCommittedAll = [&] {
            const Raft& raft = model.nodeAt(world, node).raft;
            return raft.commitIndex() == raft.log().lastIndex();
        };
        tries(Kind::Election);
        // With pipelining, only a heartbeat repeats a request that was lost.
        if (tries(Kind::Write) && (hasCommittedAll() || (tries(Kind::Heartbeat) && hasCommittedAll())))
            return true;
    }
    return false;
}

} // namespace

// Raft needs two rounds. In the first, the node with the best log learns the highest term, and in the second it wins.
std::optional<Stall> findStall(Model& model)
{
    Search search(model, model.start(), {});
    for (std::size_t visit = 0; visit < std::min(maxWorlds, search.worlds()); ++visit) {
        for (unsigned group = 1; group < 1U << model.size(); ++group) {
            if (std::cmp_not_equal(std::popcount(group), majorityOf(model.size())))
                continue;
            Stall stall{search.pathTo(visit), {}};
            World world = search.world(visit);
            Path secondRound;
            if (!commitsInOneRound(model, world, group, stall.attempts)
                && !commitsInOneRound(model, world, group, secondRound))
                return stall;
        }
        if (!search.isOver() && search.worlds() < maxWorlds)
            search.expand();
    }
    return std::nullopt;
}

} // namespace raft::harm
