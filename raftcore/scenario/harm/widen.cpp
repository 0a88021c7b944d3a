// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/widen.h"

#include <bit>
#include <map>
#include <numeric>

namespace raft::harm {

namespace {

// For each node of the large cluster, it has a node of the small one, or else the size of the small one.
using Teams = std::vector<std::size_t>;

// What the team does in place of its node. `sent` has the packets of the large cluster so far.
Path movesOfTeam(const PackedMove& move, const Teams& teams, const Model& few, const Model& many,
                 const std::vector<Id>& sent)
{
    Path moves;
    if (move.kind == Kind::LateMessage) {
        const Model::Packet& late = few.packet(move.packet);
        std::map<std::pair<std::size_t, std::size_t>, Id> copies; // one for each link
        for (const Id id : sent) {
            const Model::Packet& each = many.packet(id);
            if (each.content == late.content && teams[each.from] == late.from && teams[each.to] == late.to)
                copies.try_emplace({each.from, each.to}, id);
        }
        for (const auto& [link, id] : copies)
            moves.push_back(many.lateMove(id));
        return moves;
    }
    const bool isOfDisk = move.kind == Kind::Restart || move.kind == Kind::StallDisk;
    unsigned group = 0;
    for (std::size_t node = 0; node < teams.size(); ++node) {
        if (teams[node] < few.size() ? move.reaches(teams[node]) : std::popcount(move.group) > 1)
            group |= 1U << node;
        if (isOfDisk && teams[node] == move.node)
            moves.push_back(
                {move.kind, static_cast<std::uint8_t>(node), static_cast<std::uint8_t>(1U << node)});
    }
    return isOfDisk ? moves : Path{{move.kind, move.node, static_cast<std::uint8_t>(group)}};
}

std::optional<Path> harmByTeams(const Path& run, const Teams& teams, const Model& few, Model& many)
{
    World world = many.start();
    std::vector<Id> sent;
    Path path;
    for (const PackedMove& ofNode : run) {
        for (const PackedMove& move : movesOfTeam(ofNode, teams, few, many, sent)) {
            if (!many.allows(world, move.kind, move.node))
                return std::nullopt;
            const Model::Played& played = many.play(world, move);
            path.push_back(move);
            if (played.incident)
                return path;
            sent.insert(sent.end(), played.sent.begin(), played.sent.end());
        }
    }
    return std::nullopt;
}

// It counts through the choices of the extra nodes, like the digits of a number. It returns false after the last.
bool nextTeams(Teams& teams, std::size_t count)
{
    for (std::size_t node = count; node < teams.size(); ++node) {
        if (++teams[node] <= count)
            return true;
        teams[node] = 0;
    }
    return false;
}

} // namespace

std::optional<Path> widened(const Path& run, const Model& few, Model& many)
{
    Teams teams(many.size());
    std::iota(teams.begin(), teams.begin() + static_cast<std::ptrdiff_t>(few.size()), 0);
    std::optional<Path> shortest;
    for (bool hasTeams = true; hasTeams; hasTeams = nextTeams(teams, few.size())) {
        std::optional<Path> path = harmByTeams(run, teams, few, many);
        if (path && (!shortest || path->size() < shortest->size()))
            shortest = std::move(path);
    }
    return shortest;
}

} // namespace raft::harm
