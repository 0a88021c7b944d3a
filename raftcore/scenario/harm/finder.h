// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/game.h"

#include <memory>

namespace raft::harm {

// How much a caller that must stay responsive does at a time, in the units of Search::work(). It takes about 10 ms.
constexpr std::uint64_t workOfOneSlice = 20'000;

// A search ends when it has stored this many, which take about 150 MB.
constexpr std::size_t maxNodeStates = 60'000;

// The rules of Figure 2 that are off in these, and their changed lines.
std::vector<Rule> deviationsFromBasic(const RuleBook& rules);

// For a cluster with this many voters: 0, so that the search chooses, unless the user has chosen a quorum for that size.
std::size_t nodesToSearch(const RuleBook& rules, std::size_t voters);

struct Findings {
    struct Looked {
        std::size_t nodes = 0;
        MoreMoves more;
        std::size_t depth = 0;
    };

    RuleBook rules;                // that were played
    std::size_t nodes = 0;         // of the run
    std::vector<Move> moves{};     // to harm, or else to a stall; empty if there is neither
    std::vector<NodeId> stalled{}; // the majority that commits nothing
    std::vector<Looked> looked{};
    bool harmsFewerNodes =
        false; // Three nodes come to harm. The run, if there is one, was widened from theirs.
};

// Searches for harm under Basic with the deviations of some rules. The other rules are optimizations or depend on
// clocks, and safety rests on none of them. It works in slices, and its findings do not depend on their size.
class HarmFinder {
public:
    // With 0 nodes it chooses the number. The error says why it cannot search.
    static Result<HarmFinder> create(const RuleBook& rules, std::size_t nodes = 0);

    bool advance(std::uint64_t work = workOfOneSlice); // false once it has finished
    [[nodiscard]] double progress() const;             // 0 … 1
    [[nodiscard]] Findings takeFindings();             // once, after it has finished

private:
    // One search for each size and choice of moves. They take turns, so that a short run in one need not wait for
    // the long runs of another.
    struct Lane {
        Game* game; // at its start; the lanes of one size share its model
        MoreMoves more;
        std::uint64_t share; // of the work
        Search search;
        std::optional<Path> harm{}; // in m_chosen, if there is one

        [[nodiscard]] std::size_t moves() const { return harm ? harm->size() : 0; }
    };

    HarmFinder() = default;
    [[nodiscard]] const Lane* shortestHarm() const;
    Lane* nextLane();
    void noteHarm(Lane& lane);

    RuleBook m_rules;
    std::vector<std::unique_ptr<Game>> m_games; // the smallest first
    Game* m_chosen =
        nullptr; // of the size that the user has asked for; any other only supplies a run to widen
    std::vector<Lane> m_lanes;
    std::uint64_t m_work = 0;
    std::uint64_t m_maxWork = 0;
};

} // namespace raft::harm
