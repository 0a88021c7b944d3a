// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/finder.h"
#include "raftcore/scenario/scenario.h"

// A challenge is an exercise in which the learner makes the moves of the search by hand.
namespace raft::harm {

constexpr double rateOfMoves = 0.02; // A message then travels for half a second.

// Whether the model can follow this challenge, so that its offers and hints are true. The error says what is in the way.
Result<Ok> checkChallenge(const scenario::Scenario& challenge);

// The moves of a run up to event n.
std::vector<Move> movesOfRun(const trace::TraceStore& run, std::uint64_t n);
std::unique_ptr<Game> gameAfter(const std::vector<Move>& moves, const cluster::LabOptions& cluster);

// Whether the latest move has played to its end, so that the next may follow.
bool isBetweenMoves(const trace::ClusterState& state);
// What the latest move did, and after harm also what Raft would have done. Before the first move, it says how to play.
Text wordsOfLastMove(const Game& game, const trace::ClusterState& state);
// The harm alone, and then the loss that its ending shows. It is empty until harm is done.
Text wordsOfHarm(const Game& game, const trace::ClusterState& state);
// The picture's mark on the node that the true rule would have stopped. There is none until harm is done.
struct RefusedStep {
    NodeId node;
    Text label;
};
std::optional<RefusedStep> refusedStepOf(const Game& game, const trace::ClusterState& state);
// It names the prepared moves too, because the numbers in the other words count them.
Text wordsOfScore(std::uint64_t moves, std::size_t prepared, std::uint64_t par);

struct Hint {
    std::optional<Move> move; // none if the search has given up
    Text words;
};

// Finds the first move of a shortest way to harm. Like HarmFinder, it works in slices.
class HintFinder {
public:
    explicit HintFinder(std::unique_ptr<Game> game);

    bool advance(std::uint64_t work = workOfOneSlice); // false once it has finished
    [[nodiscard]] Hint takeHint();                     // once, after it has finished

private:
    std::unique_ptr<Game> m_game;
    Search m_search;
};

} // namespace raft::harm
