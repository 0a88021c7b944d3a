// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <map>

namespace raft::index {

struct Reign { // one node's claim to lead, from its election until it steps down or stops
    Term term;
    NodeId leader;
    Time from{};
    std::optional<Time> to; // none: it still leads
    std::uint64_t elected = 0,
                  ended = 0; // the events; the second one has the reason, and is 0 while it leads
    friend bool operator==(const Reign&, const Reign&) = default;
};

struct Downtime {
    Duration total{}, longest{};
    std::uint64_t times = 0;
    friend bool operator==(const Downtime&, const Downtime&) = default;
};

struct LeaderSpan { // lasts until the next one begins
    Time from{};
    std::optional<NodeId> leader{};
    Term term{};
    friend bool operator==(const LeaderSpan&, const LeaderSpan&) = default;
};
using LeaderSpans = std::vector<LeaderSpan>;

// The time without a leader, from the first span until `end`.
Downtime downtimeOf(const LeaderSpans& spans, Time end);

// Appends a span unless it continues the last one. Of several changes at one instant, the last one counts.
template <class Span>
void extend(std::vector<Span>& spans, const Span& span)
{
    if (!spans.empty() && spans.back().from == span.from)
        spans.pop_back();
    Span continued = spans.empty() ? span : spans.back();
    continued.from = span.from;
    if (spans.empty() || continued != span)
        spans.push_back(span);
}

struct Ballot { // a vote, or its refusal because the voter's log is more up to date
    NodeId voter, candidate;
    bool isGranted = true;
    std::uint64_t event = 0;
};

struct Election { // of one term
    Time begun{}; // when its first candidate appeared
    std::uint64_t candidates = 0;
    bool hasLeader = false;
    std::uint64_t event = 0; // of its first candidate, or else of its leader
    std::size_t needed = 0;  // votes; 0 = unknown
    std::vector<Ballot> ballots{};

    bool isSplit() const { return !hasLeader && candidates > 1; }

    enum class Result : std::uint8_t {
        Won,
        VotesMissed, // Enough nodes voted for one candidate, but it did not get their replies in time.
        Split,       // Enough nodes voted, but for different candidates.
        LogBehind,   // Enough nodes were asked, but some had a more up-to-date log.
        TooFewVotes
    };
    Result result() const;
};

// The elections of a run, and who claims to lead. A leader that is paused or cut off still claims to.
class Leadership {
public:
    // The term for which the next event starts an election, if it does. A candidate that times out without PreVote
    // keeps its role, so only its vote for itself shows the new election.
    std::optional<Term> candidacyIn(const trace::Event& event) const;
    // Takes each event in order. Returns the duration of the election that the event decides, if any.
    // `needed` is the number of votes that a candidacy in this event needs.
    std::optional<Duration> observe(const trace::Event& event, std::size_t needed = 0);

    const std::map<Term, Election>& elections() const { return m_elections; }
    struct Tally {
        std::uint64_t won = 0, failed = 0, split = 0;
    };
    // Counts the terms with an election. Where a log names no term, each candidacy counts as one.
    Tally tally() const;
    const std::vector<Reign>& reigns() const { return m_reigns; }
    const std::map<NodeId, std::size_t>& claimants() const { return m_claimants; } // now; into reigns()
    const LeaderSpans& claims() const { return m_claims; } // the claimant with the highest term

private:
    void noteBallot(const trace::Event& event, bool isCandidacy);

    std::map<Term, Election> m_elections;
    struct Candidacy {
        Term term;
        Time begun{};
    };
    std::map<NodeId, Candidacy> m_candidates; // now
    std::uint64_t m_termlessWins = 0;         // of candidacies in term 0, which stands for every unknown term
    std::vector<Reign> m_reigns;
    std::map<NodeId, std::size_t> m_claimants;
    LeaderSpans m_claims;
};

} // namespace raft::index
