// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/text.h"

#include <memory>

// The grid of Votes: a row for each node, and a column for each term. The window and the web page only draw it.
namespace ui::scene {

struct VoteCell {
    enum class Kind : std::uint8_t {
        Unknown,
        NotAsked,
        Asked, // It has not answered.
        Paused,
        Down,
        Denied,
        Voted,
        Itself,
        Twice // a violation
    };
    Kind kind = Kind::Unknown;
    std::vector<raft::NodeId> candidates{}; // whom it voted for, or else denied
    bool isMissed = false;                  // The candidate has not received this vote.
    Text words{};                           // "for S2"
    Text about{};                           // whole sentences, for a tool tip or a screen reader
    std::uint64_t event = 0;                // A click goes there.
    friend bool operator==(const VoteCell&, const VoteCell&) = default;
};

struct VoteOutcome {
    enum class Kind : std::uint8_t {
        Unknown,
        Open, // A candidate can still win.
        Won,
        TwoLeaders, // a violation
        Split,
        LogBehind,
        CandidateDown,
        VotesLost,
        VotesLate,
        RequestsLost,
        LeaderAlive,
        OldTerm,
        TooFewVotes
    };
    Kind kind = Kind::Unknown;
    std::vector<raft::NodeId> winners{};
    Text words{}; // "split, 2 : 2"
    Text about{};
    std::uint64_t event = 0;   // A click goes there.
    std::uint64_t subject = 0; // The event that Why explains: the victory, or else the best candidacy.
    friend bool operator==(const VoteOutcome&, const VoteOutcome&) = default;
};

// One term, several alike terms in a row, or all the pre-votes that asked for one term and were not won.
struct VoteColumn {
    raft::Term first{}, last{};
    bool isPre = false;
    std::size_t count = 1;         // of its terms, or of its rounds of pre-votes
    bool isCurrent = false;        // A node campaigns in it.
    Text title{};                  // "3", "2–20", "pre-vote"
    Text remark{};                 // "19 terms"; empty if the count is 1
    std::vector<VoteCell> cells{}; // in the order of the state's nodes
    VoteOutcome outcome{};
    friend bool operator==(const VoteColumn&, const VoteColumn&) = default;
};

// The columns as of one event of one run. A move costs as much as the votes that it passes, and a column as much as
// its nodes, however long the run is.
class VoteTable {
public:
    static constexpr std::size_t minFoldedTerms = 4; // Three split votes in a row are still worth reading.

    VoteTable();
    ~VoteTable();
    VoteTable(VoteTable&& other) noexcept;
    VoteTable& operator=(VoteTable&& other) noexcept;

    // From a node's viewpoint, it has only what that node has seen. Returns whether it has passed any votes.
    bool moveTo(const raft::index::RunIndex& run, const raft::trace::ClusterState& shown);
    [[nodiscard]] std::size_t size() const;
    // How many columns, from the first, the last move left unchanged. Only `isCurrent` may differ in them.
    [[nodiscard]] std::size_t unchangedCount() const;
    [[nodiscard]] VoteColumn column(std::size_t position, const raft::trace::ClusterState& shown) const;
    [[nodiscard]] Text emptyNotice() const; // in place of the columns, if there are none

    static Text cornerWord(); // "term"

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ui::scene
