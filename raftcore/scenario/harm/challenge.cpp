// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/challenge.h"

#include "raftcore/scenario/harm/ending.h"
#include "raftcore/scenario/harm/truerule.h"

#include <algorithm>
#include <ranges>

namespace raft::harm {

namespace {

// A Lab forgets the packets of a much longer game, and one AppendEntries could no longer hold a whole log.
constexpr std::uint64_t maxMovesOfChallenge = 40;

constexpr std::uint64_t maxWorkOfHint = 4'000'000; // The learner waits for it.

// What a move of a game that ends in harm is good for. `number` counts from 1.
Text purposeOfMove(const Game& game, std::size_t number)
{
    const Model& model = game.model();
    const Game::Turn& turn = game.turns().at(number - 1);
    const Incident harm = game.turns().back().incident.value_or(Incident());
    const World& before = number > 1 ? game.turns().at(number - 2).after : model.start();
    const Text node = nameOf(turn.packed.node);
    const std::uint64_t term = model.nodeAt(turn.after, turn.packed.node).raft.currentTerm().value();
    if (const Parting parting = whatRaftWouldDo(game); parting.move == number)
        return twoSentences(HarmTr::tr("That uses the changed line."), parting.words);
    if (turn.incident)
        return HarmTr::tr("The result: %1").arg(turn.harm);
    if (model.committed(turn.after).size() > model.committed(before).size())
        return model.committed(turn.after).size() >= harm.index && harm.index != 0
            ? HarmTr::tr("That commits entry %1. Your aim is that %2 goes on without it.")
                  .arg(harm.index, nameOf(harm.node))
            : HarmTr::tr("That gives their logs the same last term.");
    if (turn.move.kind == Kind::StallDisk)
        return HarmTr::tr("A crash can then make %1 forget a promise.").arg(node);
    if (turn.move.kind == Kind::Restart)
        return HarmTr::tr("%1 then forgets all that is not on its disk.").arg(node);
    if (turn.move.kind == Kind::Write)
        return HarmTr::tr("%1 then has an entry that is not committed, so the logs differ.").arg(node);
    if (turn.move.kind != Kind::Election)
        return HarmTr::tr("That passes on a term or entries that a later move needs.");
    if (!model.leads(turn.after, turn.packed.node))
        return HarmTr::tr("%1 does not win yet, but the later moves need it in term %2.").arg(node, term);
    return harm.harm == check::RealHarm::TwoLeaders && harm.term == term
        ? HarmTr::tr("That is the first leader of term %1, and %2 can still become the second.")
              .arg(term, nameOf(harm.node))
        : HarmTr::tr("%1 then leads term %2, and only a leader can add entries.").arg(node, term);
}

// The first move that does harm, once the playhead has reached that harm; else null.
const Game::Turn* harmShownIn(const Game& game, const trace::ClusterState& state)
{
    const auto harmful =
        std::ranges::find_if(game.turns(), [](const Game::Turn& each) { return each.incident.has_value(); });
    const bool isShown = std::ranges::any_of(
        state.violations, [](const trace::Violated& each) { return check::realHarmOf(each).has_value(); });
    return harmful != game.turns().end() && isShown ? &*harmful : nullptr;
}

} // namespace

Result<Ok> checkChallenge(const scenario::Scenario& challenge)
{
    const cluster::LabOptions& options = challenge.cluster;
    const scenario::Exercise exercise = challenge.exercise.value_or(scenario::Exercise());
    const cluster::LabOptions needed = clusterForMoves(options.nodes, options.rules);
    const auto isMove = [](const cluster::Command& command) { return std::holds_alternative<Move>(command); };
    const auto hasOtherCommands = [&isMove](const scenario::Step& step) {
        return !std::ranges::all_of(step.commands, isMove);
    };
    const auto isOn = [&options](Rule rule) { return options.rules.isOn(rule); };
    if (options.nodes > maxNodes || exercise.moves < 1 || exercise.moves > maxMovesOfChallenge)
        return Error{HarmTr::tr("a challenge has at most %1 nodes, and a budget of 1 to %2 moves")
                         .arg(maxNodes, maxMovesOfChallenge)};
    if (std::ranges::any_of(std::array{Rule::PreVote, Rule::CheckQuorum, Rule::LeaderStickiness}, isOn))
        return Error{HarmTr::tr("a challenge cannot have PreVote, CheckQuorum or leader stickiness")};
    if (!options.disks.empty() || !std::ranges::all_of(options.schedule, isMove, &cluster::Planned::command)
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
        return Error{
            HarmTr::tr("a challenge needs the timers and delays that docs/reference/break-it.md lists")};
    return Ok{};
}

std::vector<Move> movesOfRun(const trace::TraceStore& run, std::uint64_t n)
{
    return timedMovesOf(run, n) | std::views::transform(&TimedMove::move) | std::ranges::to<std::vector>();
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
                && !std::ranges::contains(state.faults, stall, &trace::ActiveFault::fault));
    };
    return state.inFlight.empty() && std::ranges::none_of(state.nodes, isBusy);
}

Text wordsOfHarm(const Game& game, const trace::ClusterState& state)
{
    const Game::Turn* harmful = harmShownIn(game, state);
    if (harmful == nullptr)
        return {};
    return twoSentences(harmful->harm, game.turns().back().move.isEnding ? wordsOfLoss(state) : Text());
}

Text wordsOfLastMove(const Game& game, const trace::ClusterState& state)
{
    if (game.turns().empty())
        return HarmTr::tr(
            "You are the network. Click a node in the picture, and then the nodes that hear it.");
    const Game::Turn& turn = game.turns().back();
    if (const Game::Turn* harmful = harmShownIn(game, state)) {
        const Text loss = turn.move.isEnding ? wordsOfLoss(state) : Text();
        if (turn.move.isEnding && loss.isEmpty())
            return twoSentences(harmful->harm, HarmTr::tr("What follows: %1").arg(turn.sentence));
        return twoSentences(twoSentences(harmful->harm, loss), whatRaftWouldDo(game).words);
    }
    Text move = HarmTr::tr("Move %1: %2").arg(game.turns().size(), turn.sentence);
    if (!isBetweenMoves(state))
        return move;
    const Text breach =
        state.violationCount > 0 ? HarmTr::tr("A rule is violated, but no harm is done yet.") : Text();
    return move + "\n" + twoSentences(turn.outcome, breach);
}

std::optional<RefusedStep> refusedStepOf(const Game& game, const trace::ClusterState& state)
{
    const Parting parting = harmShownIn(game, state) != nullptr ? whatRaftWouldDo(game) : Parting();
    if (parting.move == 0)
        return std::nullopt;
    return RefusedStep{parting.node, "✕ " + HarmTr::tr("move %1", "a mark on a node").arg(parting.move)};
}

Text wordsOfScore(std::uint64_t moves, std::size_t prepared, std::uint64_t par)
{
    const Text count = prepared == 0
        ? Text("%1").arg(moves)
        : HarmTr::tr("%1 (after %2 prepared)", "numbers of moves").arg(moves, prepared);
    return par == 0 ? HarmTr::tr("Moves: %1").arg(count) : HarmTr::tr("Moves: %1 · Par: %2").arg(count, par);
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

Hint HintFinder::takeHint()
{
    const std::optional<Path>& path = m_search.harm();
    if (!path && m_game->turns().empty())
        return {{},
                HarmTr::tr("The search for a hint does not reach far enough. Ask again after some moves.")};
    if (!path)
        return {{},
                HarmTr::tr("The search finds no short way to harm from here. Undo a move, or start over.")};
    const std::size_t number = m_game->turns().size() + 1;
    m_game->play(*path);
    const Game::Turn& turn = m_game->turns().at(number - 1);
    return {turn.move,
            HarmTr::tr("Harm is %n moves away. Try this: %1", nullptr, static_cast<int>(path->size()))
                    .arg(turn.sentence)
                + "\n" + purposeOfMove(*m_game, number)};
}

} // namespace raft::harm
