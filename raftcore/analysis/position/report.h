// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/fate.h"
#include "raftcore/analysis/position/history.h"
#include "raftcore/analysis/position/objection.h"
#include "raftcore/analysis/position/repair.h"

// The answers about a position. The window, the page and the command line only lay them out.
namespace raft::position {

struct Occurrence {
    std::optional<bool> isPossible; // none: undecided
    Text verdict;                   // "Yes", "No" or "Undecided"
    Text reason;
    std::vector<Cell> cells{}; // that the reason is about
    std::optional<Plan> plan{};
};

// An election in a term that is higher than any so far, in which the nodes that are down take no part.
struct Candidacy {
    std::size_t node = 0;
    std::optional<bool> wins; // none: it depends on a log that is unknown
    Nodes voters{};
    Text sentence{};
    TextList denials{};
};

struct EntryFate {
    EntryId entry;
    Judgement judgement;
    Text argument{};       // without the futures
    Text keeps{}, loses{}; // what happens in each future, if there is one
};

struct Report {
    Position position;
    Position completed; // by withLeadersTerm()
    Occurrence occurrence;
    Text winners;                       // "S2, S4, and S5 can win."
    Text order;                         // of how up-to-date the logs are
    std::vector<Candidacy> candidacies; // in that order, the most up-to-date first
    std::vector<EntryFate> entries;     // by index, and then by term
    Text fates;                         // one sentence about all entries

    std::optional<Repairs> repairs; // if it has a leader

    [[nodiscard]] bool hasRepair() const { return repairs && !repairs->followers.empty(); }
    [[nodiscard]] Nodes electable() const;
    [[nodiscard]] const EntryFate* find(EntryId entry) const;
    [[nodiscard]] const EntryFate* mostTelling() const; // the entry to show first; null if there is none
};

Report reportOn(const Position& position, bool backtracksFast = false); // It must be within the limits

Text questionOfOccurrence();
Text questionOfElection();
Text questionOfFate(EntryId entry);
Text aboutSafeAndCommitted();
Text votesWords(
    bool wins); // takes the candidate, its votes, all votes, its voters, and the votes that it needs
EntryId decidingPart(EntryId votersLog,
                     EntryId candidatesLog); // Voters with the same one deny in the same words.
// Why voters deny their votes to a log that is less up-to-date than theirs.
Text denialWords(const Text& voters, EntryId votersLog, EntryId candidatesLog);

} // namespace raft::position
