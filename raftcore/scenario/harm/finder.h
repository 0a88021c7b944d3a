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
// The same, and also what is off although the nearest rule set has it, such as CheckQuorum in Production.
std::vector<Rule> deviationsFromSet(const RuleBook& rules);

// For a cluster with this many voters: 0, so that the search chooses, unless the user has chosen a quorum for that size.
std::size_t nodesToSearch(const RuleBook& rules, std::size_t voters);

struct FoundRun {
    RuleBook rules{}; // that were played
    std::size_t nodes = 0;
    std::vector<Move> moves{};
};

struct Findings {
    struct Looked {
        std::size_t nodes = 0;
        MoreMoves more;
        std::size_t depth = 0;
    };

    std::vector<Rule> deviations{};   // that were asked about …
    std::vector<std::size_t> sizes{}; // … and the numbers of nodes
    FoundRun run{};                   // to harm, or else to a stall; without moves if there is neither
    std::vector<NodeId> stalled{};    // the majority that commits nothing
    bool isWidened = false;           // Then there may be a shorter run.
    FoundRun alone{}; // in which one of the deviations alone does harm, if the search has needed one
    std::vector<Looked> looked{};
};

// Searches for harm under Basic with some deviations. The other rules are optimizations or depend on
// clocks, and safety rests on none of them. It works in slices, and its findings do not depend on their size.
class HarmFinder {
public:
    // With 0 nodes it chooses the number. The error says why it cannot search.
    static Result<HarmFinder> create(const std::vector<Rule>& deviations, std::size_t nodes = 0);

    bool advance(std::uint64_t work = workOfOneSlice); // false once it has finished
    [[nodiscard]] double progress() const;             // 0 … 1
    [[nodiscard]] Findings takeFindings();             // once, after it has finished

private:
    // One search for each size and choice of moves. They take turns, so that a short run in one need not wait for
    // the long runs of another.
    struct Lane {
        Model* model; // The lanes of one size share it.
        MoreMoves more;
        std::uint64_t share; // of the work
        Search search;
    };
    // The search for the run of one deviation alone in a small cluster, which is then widened.
    struct Donor {
        std::unique_ptr<Game> game;
        Search search;
    };

    HarmFinder() = default;
    void addDonors();
    std::uint64_t advanceDonor(); // It returns the work.
    Lane* nextLane();
    void noteHarm(std::size_t nodes, std::vector<Move> moves, bool isWidened);

    Findings m_findings;
    std::vector<std::unique_ptr<Model>> m_models; // the smallest first
    std::vector<Lane> m_lanes;
    std::vector<Donor> m_donors; // The last is next.
    std::uint64_t m_work = 0;
    std::uint64_t m_maxWork = 0;
};

} // namespace raft::harm
