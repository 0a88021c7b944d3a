// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/widen.h"

#include <algorithm>
#include <bit>
#include <set>

namespace raft::harm {

namespace {

// An attempt that fails then takes about a third of a second.
constexpr std::size_t maxStepsOfWidening = 100'000;
constexpr std::size_t maxWorldsOfWidening = 10'000;

// A depth-first search with one level for each move of the given run.
class Widener {
public:
    Widener(const Game& run, Model& model) : m_run(run), m_model(model) { }

    std::optional<Path> find() { return findFrom({m_model.start()}, 0); }

private:
    struct Attempt {
        World world;
        Path path{};
        std::vector<Id> sent{};
        std::array<unsigned, maxNodes> groupsJoined{}; // for each node, one bit for each level
        bool doesHarm = false;
    };

    // Those that differ the least from the given group come first. Extra nodes that have shared every move so far are
    // interchangeable, so they join a group in their order.
    [[nodiscard]] std::vector<unsigned> groupsFor(const PackedMove& given, const Attempt& attempt) const
    {
        std::vector<unsigned> groups;
        for (unsigned group = 1; group < 1U << m_model.size(); ++group) {
            bool isNew = ((group >> given.node) & 1U) != 0;
            for (std::size_t node = m_run.model().size(); node + 1 < m_model.size(); ++node) {
                if (attempt.groupsJoined.at(node) == attempt.groupsJoined.at(node + 1)
                    && ((group >> node) & 3U) == 2)
                    isNew = false;
            }
            if (isNew)
                groups.push_back(group);
        }
        std::ranges::stable_sort(groups, {},
                                 [&given](unsigned group) { return std::popcount(group ^ given.group); });
        return groups;
    }

    [[nodiscard]] Path lateMovesOf(const PackedMove& move, const Attempt& attempt) const
    {
        const Model::Packet& late = m_run.model().packet(move.packet);
        std::set<std::pair<std::size_t, std::size_t>> links;
        Path moves;
        for (const Id id : attempt.sent) {
            const Model::Packet& each = m_model.packet(id);
            if (each.content == late.content && move.reaches(each.from) && move.reaches(each.to)
                && links.emplace(each.from, each.to).second)
                moves.push_back(m_model.lateMove(id));
        }
        return moves;
    }

    // What the nodes of its group do in place of one move.
    [[nodiscard]] Path movesOfGroup(const PackedMove& move, const Attempt& attempt) const
    {
        const auto alone = [](Kind kind, std::size_t node) {
            return PackedMove{kind, static_cast<std::uint8_t>(node), static_cast<std::uint8_t>(1U << node)};
        };
        if (move.kind == Kind::LateMessage)
            return lateMovesOf(move, attempt);
        if (move.kind == Kind::Election
            && m_model.leads(attempt.world, move.node)) // Another change has kept it in office.
            return {alone(Kind::Restart, move.node), move};
        if (move.kind != Kind::Restart && move.kind != Kind::StallDisk)
            return {move};
        Path moves;
        for (std::size_t node = 0; node < m_model.size(); ++node) {
            if (move.reaches(node))
                moves.push_back(alone(move.kind, node));
        }
        return moves;
    }

    Attempt after(Attempt attempt, const PackedMove& ofGroup)
    {
        for (const PackedMove& move : movesOfGroup(ofGroup, attempt)) {
            if (attempt.doesHarm || !m_model.allows(attempt.world, move.kind, move.node))
                break;
            const Model::Played& played = m_model.play(attempt.world, move);
            attempt.path.push_back(move);
            attempt.sent.append_range(played.sent);
            attempt.doesHarm = played.incident.has_value();
        }
        for (std::size_t node = 0; node < m_model.size(); ++node)
            attempt.groupsJoined.at(node) =
                (2 * attempt.groupsJoined.at(node)) + (ofGroup.reaches(node) ? 1U : 0U);
        return attempt;
    }

    [[nodiscard]] bool keepsUpWith(const Game::Turn& turn, const World& world) const
    {
        const std::size_t node = turn.packed.node;
        return m_model.committed(world).size() == m_run.model().committed(turn.after).size()
            && (turn.packed.kind != Kind::Election
                || m_model.leads(world, node) == m_run.model().leads(turn.after, node));
    }

    std::optional<Path> findFrom(const Attempt& attempt, std::size_t level)
    {
        if (level == m_run.turns().size() || m_model.stepsComputed() > maxStepsOfWidening
            || m_seen.size() > maxWorldsOfWidening
            || !m_seen.emplace(level, attempt.world.nodes, attempt.world.past).second)
            return std::nullopt;
        const Game::Turn& turn = m_run.turns()[level];
        PackedMove move = turn.packed;
        for (const unsigned group : groupsFor(turn.packed, attempt)) {
            move.group = static_cast<std::uint8_t>(group);
            const Attempt next = after(attempt, move);
            if (next.doesHarm)
                return next.path;
            if (std::optional<Path> path =
                    keepsUpWith(turn, next.world) ? findFrom(next, level + 1) : std::nullopt)
                return path;
        }
        return std::nullopt;
    }

    const Game& m_run;
    Model& m_model;
    std::set<std::tuple<std::size_t, std::array<Id, maxNodes>, Id>> m_seen;
};

} // namespace

std::vector<Move> widened(const Game& run, std::size_t nodes, const RuleBook& rules)
{
    Model model(nodes, rules);
    return movesOfPath(Widener(run, model).find().value_or(Path()), model);
}

} // namespace raft::harm
