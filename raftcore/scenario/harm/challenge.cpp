// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/challenge.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/scenario/harm/verdict.h"

#include <algorithm>

namespace raft::harm {

namespace {

// A Lab forgets the packets of a much longer game, and one AppendEntries could no longer hold a whole log.
constexpr std::uint64_t maxMovesOfChallenge = 40;

constexpr std::uint64_t maxWorkOfHint = 4'000'000; // The learner waits for it.

} // namespace

Result<Ok> checkChallenge(const scenario::Scenario& challenge)
{
    const cluster::LabOptions& options = challenge.cluster;
    const scenario::Exercise exercise = challenge.exercise.value_or(scenario::Exercise());
    const cluster::LabOptions needed = clusterForMoves(options.nodes, options.rules);
    const auto hasOtherCommands = [](const scenario::Step& step) {
        return !std::ranges::all_of(step.commands, [](const cluster::Command& command) {
            return std::holds_alternative<Move>(command);
        });
    };
    const auto isOn = [&options](Rule rule) { return options.rules.isOn(rule); };
    if (options.nodes > maxNodes || exercise.moves < 1 || exercise.moves > maxMovesOfChallenge)
        return Error{HarmTr::tr("a challenge has at most %1 nodes, and a budget of 1 to %2 moves")
                         .arg(maxNodes, maxMovesOfChallenge)};
    if (std::ranges::any_of(std::array{Rule::PreVote, Rule::CheckQuorum, Rule::LeaderStickiness}, isOn))
        return Error{HarmTr::tr("a challenge cannot have PreVote, CheckQuorum or leader stickiness")};
    if (!options.disks.empty() || !options.schedule.empty()
        || std::ranges::any_of(challenge.steps, hasOtherCommands))
        return Error{HarmTr::tr("a challenge begins with empty disks, and only moves may prepare it")};
    std::uint64_t movesOfSolution = exercise.solutionSchedule.size();
    for (const scenario::Step& step : exercise.solution)
        movesOfSolution += step.commands.size();
    if (exercise.par != 0 && exercise.par < movesOfSolution)
        return Error{HarmTr::tr("a challenge needs a solution that is within its par")};
    if (!exercise.hints.empty())
        return Error{HarmTr::tr("a challenge has no “hints”, because the search gives them")};
    if (!options.electionsByHand || options.heartbeatInterval <= exercise.within
        || options.delay != needed.delay || options.jitter != needed.jitter
        || options.diskLatency != needed.diskLatency || options.maxAppendBytes != 0)
        return Error{HarmTr::tr("a challenge needs the timers and delays that docs/break-it.md lists")};
    return Ok{};
}

std::vector<Move> movesOfRun(const trace::TraceStore& run, std::uint64_t n)
{
    std::vector<Move> moves;
    run.forEach(1, std::min(n, run.size()), [&moves](const trace::Event& event) {
        if (const auto* given = std::get_if<trace::CommandGiven>(&event.body)) {
            const Result<cluster::Command> command = cluster::commandFromTrace(given->command);
            if (const auto* move = command ? std::get_if<Move>(&*command) : nullptr)
                moves.push_back(*move);
        }
        return true;
    });
    return moves;
}

std::unique_ptr<Game> gameAfter(const std::vector<Move>& moves, const cluster::LabOptions& cluster)
{
    auto game = std::make_unique<Game>(cluster.nodes, cluster.rules);
    for (const Move& move : moves)
        game->play(move);
    return game;
}

bool isBetweenMoves(const trace::ClusterState& state)
{
    // A write that finishes at once can still release a reply. One on a stalled disk never does.
    const auto isBusy = [&state](const trace::NodeState& node) {
        const trace::Fault stall = trace::fault::StallDisk{node.id};
        return !node.up
            || (!node.disk.pending.empty()
                && std::ranges::count(state.faults, stall, &trace::ActiveFault::fault) == 0);
    };
    return state.inFlight.empty() && std::ranges::none_of(state.nodes, isBusy);
}

Text wordsOfLastMove(const Game& game, const trace::ClusterState& state)
{
    if (game.turns().empty())
        return HarmTr::tr("You are the network. Choose a node, what happens to it, and who hears of it.");
    const Game::Turn& turn = game.turns().back();
    if (!turn.harm.isEmpty() && std::ranges::any_of(state.violations, [](const trace::Violated& each) {
            return check::realHarmOf(each).has_value();
        }))
        return twoSentences(turn.harm, whatRaftWouldDo(game));
    Text move = HarmTr::tr("Move %1: %2").arg(game.turns().size(), turn.sentence);
    if (!isBetweenMoves(state))
        return move;
    const Text breach =
        state.violationCount > 0 ? HarmTr::tr("A rule is violated, but no harm is done yet.") : Text();
    return move + "\n" + twoSentences(turn.outcome, breach);
}

Text wordsOfScore(std::uint64_t moves, std::uint64_t par)
{
    return par == 0 ? HarmTr::tr("Moves: %1").arg(moves) : HarmTr::tr("Moves: %1 · Par: %2").arg(moves, par);
}

HintFinder::HintFinder(std::unique_ptr<Game> game)
    : m_game(std::move(game))
    , m_search(m_game->searchFromHere())
{ }

bool HintFinder::advance(std::uint64_t work)
{
    for (const std::uint64_t begin = m_search.work(); m_search.work() - begin < work; m_search.expand()) {
        if (m_search.isOver() || m_search.work() >= maxWorkOfHint
            || m_game->model().nodeStates() >= maxNodeStates)
            return false;
    }
    return true;
}

Hint HintFinder::hint() const
{
    const std::optional<Path>& path = m_search.harm();
    if (!path && m_game->turns().empty())
        return {{},
                HarmTr::tr("The search for a hint does not reach far enough. Ask again after some moves.")};
    if (!path)
        return {{},
                HarmTr::tr("The search finds no short way to harm from here. Undo a move, or start over.")};
    const Move move = m_game->unpacked(path->front());
    return {move,
            HarmTr::tr("Harm is %n moves away. Try this: %1", nullptr, static_cast<int>(path->size()))
                .arg(m_game->sentenceOf(move))};
}

} // namespace raft::harm
