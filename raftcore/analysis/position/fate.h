// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"

#include <functional>

namespace raft::position {

enum class Fate : std::uint8_t {
    Safe,     // Every future leader has the entry.
    Open,     // One future commits it, and another overwrites it.
    Doomed,   // No future leader has it.
    Undecided // There is neither a proof nor a pair of futures.
};

std::string_view toString(Fate fate); // for programs: "safe"
Text titleOf(Fate fate);              // "Safe"

using Logs = std::vector<EntryId>; // one for each voter

Round electionOf(std::size_t candidate, const Logs& logs); // in which all nodes take part; without its term

// What may happen to the voters' logs without another election. A position's second start, if any, has a new entry at its leader.
struct Prospects {
    // A leader that is still in office, or a message in flight.
    struct Sender {
        EntryId log;
        Nodes receivers;
    };

    LogTree tree;
    std::vector<Logs> starts;      // Each of these can come about. The futures begin with one of them.
    std::vector<Sender> senders{}; // These may happen too, so the proofs allow for them.
};

Prospects prospectsOf(const Position& position); // It has no objection. An unknown log counts as empty.

// Elections that follow each other. The last winner appends an entry and replicates its log to all nodes.
struct Future {
    std::size_t start = 0;
    std::vector<Round> rounds; // without their terms, and without that last entry
};

struct Judgement {
    Fate fate = Fate::Undecided;
    std::optional<Future> keeps{}, loses{};
};

class Fates {
public:
    explicit Fates(Prospects prospects);

    Judgement judge(EntryId entry);
    std::optional<Future> futureWhere(EntryId entry, bool isKept);
    [[nodiscard]] const Prospects& prospects() const { return m_prospects; }

    // The proof that an entry is safe or doomed, and what happens in a future. `nameOfVoter` names the nodes.
    using Namer = std::function<Text(std::size_t)>;
    [[nodiscard]] Text proofOf(Fate fate, const Namer& nameOfVoter = nameOf) const;
    static Text storyOf(const Future& future, bool keeps, const Namer& nameOfVoter = nameOf);
    static Text undecidedWords();

private:
    void findBounds();

    Prospects m_prospects;
    Logs m_lowest;           // No voter can ever have a log that is less up-to-date.
    EntryId m_weakestLeader; // No future leader can have one either.
    std::vector<EntryId>
        m_leaders; // The logs of future leaders continue these, or lie between them and the weakest.
    std::map<std::vector<bool>, std::optional<Future>> m_futures; // by which of those logs may win in the end
};

} // namespace raft::position
