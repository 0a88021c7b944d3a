// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/leadership.h"
#include "raftcore/analysis/narration/text.h"

// An election as users count it: the terms in a row that failed, and the one that was won.
namespace ui {

struct ElectionRun {
    std::vector<raft::Term> terms;              // never empty; the last one is won or still open
    const raft::index::Reign* winner = nullptr; // into the leadership
    std::uint64_t event = 0;                    // its victory, or else the beginning of its last term

    [[nodiscard]] std::span<const raft::Term> failed() const
    {
        return std::span(terms).first(terms.size() - 1);
    }
};

// The elections as they stand after event n, in the order of their terms.
std::vector<ElectionRun> electionsUpTo(const raft::index::Leadership& leadership, std::uint64_t n);

// One item for each reason: "2 split votes", "one term with too few votes".
TextList failureWords(const raft::index::Leadership& leadership, std::span<const raft::Term> terms);
// It follows the name of the node of the election's event: "wins the election for term 5 after 2 split votes".
Text electionWords(const raft::index::Leadership& leadership, const ElectionRun& election);
// Who voted for whom up to event n: "Term 4, split vote: S1 and S2 for S1; S4 and S5 for S4".
Text ballotWords(const raft::index::Leadership& leadership, raft::Term term, std::uint64_t n, bool hasFailed);

} // namespace ui
