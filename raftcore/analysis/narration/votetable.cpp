// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/votetable.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/votewords.h"

#include <algorithm>
#include <cassert>
#include <set>

namespace ui::scene {

using raft::NodeId;
using raft::Term;
using raft::index::VoteFact;
using raft::trace::ClusterState;
using raft::trace::Known;
using raft::trace::NodeState;

namespace {

struct VoteTableTr {
    RAFT_TR_CONTEXT(ui::Votes)
};

using Round = std::vector<VoteFact>;

struct ColumnKey {
    Term term;
    bool isReal = true; // The pre-votes for a term stand before it.
    friend auto operator<=>(const ColumnKey&, const ColumnKey&) = default;
};

// One thing that a node did in a term.
struct Choice {
    NodeId voter;
    VoteCell::Kind kind = VoteCell::Kind::Unknown; // Voted includes the vote for itself.
    NodeId candidate{};
    Term term{};
    friend auto operator<=>(const Choice&, const Choice&) = default;
};

// Two terms are alike if they ended alike, and the same nodes voted, denied and were away. It does not matter for whom
// they voted, because two nodes that are cut off together take turns as the candidate.
struct Likeness {
    VoteOutcome::Kind outcome = VoteOutcome::Kind::Unknown;
    std::vector<NodeId> winners{};
    std::vector<std::pair<NodeId, VoteCell::Kind>> parts{};
    friend bool operator==(const Likeness&, const Likeness&) = default;
};

struct TermVotes {
    Round facts;
    std::optional<Likeness> likeness; // A violation has none, and so is never folded.
    std::vector<Choice> choices;
};

struct PreVotes {
    std::map<NodeId, std::vector<Round>> rounds; // by candidate
    std::size_t unwon = 0;
};

bool isWon(const Round& round)
{
    return std::ranges::contains(round, VoteFact::Kind::Won, &VoteFact::kind);
}

} // namespace

class VoteTable::Impl {
public:
    bool moveTo(const raft::index::RunIndex& run, const ClusterState& shown)
    {
        const bool isAnew = shown.viewpoint != m_viewpoint;
        if (isAnew)
            *this = Impl();
        m_viewpoint = shown.viewpoint;
        m_knowsVotes = run.knows(Known::Votes);
        m_knowsWays = m_knowsVotes && run.knows(Known::Messages);
        const raft::index::VoteFacts& facts = run.votes();
        assert(m_passed <= facts.size());
        const std::size_t before = m_passed;
        std::set<ColumnKey> touched;
        for (; m_passed < facts.size() && facts[m_passed].event <= shown.n; ++m_passed)
            pass(facts[m_passed], true, touched);
        for (; m_passed > 0 && facts[m_passed - 1].event > shown.n; --m_passed)
            pass(facts[m_passed - 1], false, touched);
        renew(touched, m_passed > before);
        m_unchanged = touched.empty() ? size() : columnsClearOf(touched.begin()->term);
        return isAnew || !touched.empty();
    }

    [[nodiscard]] std::size_t size() const { return m_starts.size(); }
    [[nodiscard]] std::size_t unchangedCount() const { return m_unchanged; }
    [[nodiscard]] bool knowsVotes() const { return m_knowsVotes; }
    [[nodiscard]] const NodeId& viewpoint() const { return m_viewpoint; }

    [[nodiscard]] VoteColumn column(std::size_t position, const ClusterState& shown) const
    {
        const ColumnKey key = m_starts.at(position);
        VoteColumn column{.first = key.term, .last = key.term, .isPre = !key.isReal};
        if (key.isReal && position + 1 < m_starts.size())
            column.last = std::prev(m_terms.lower_bound(m_starts[position + 1].term))->first;
        column.count =
            column.isPre ? m_preVotes.at(key.term).unwon : column.last.value() - key.term.value() + 1;
        column.isCurrent = std::ranges::any_of(shown.nodes, [&](const NodeState& node) {
            return isCampaigning(node) && (node.role == raft::Role::PreCandidate) == column.isPre
                && (column.isPre ? node.currentTerm.next() : node.currentTerm) == column.last;
        });
        addHeading(column);

        // The cells have each candidate's latest round of pre-votes, and the outcome is that of the very latest.
        const std::vector<const Round*> rounds = column.isPre ? latestRounds(m_preVotes.at(key.term))
                                                              : std::vector{&m_terms.at(column.last).facts};
        const VoteTally all = tallyOf(rounds);

        const VoteTally latest = rounds.size() > 1 ? tallyOf({rounds.back()}) : all;
        const bool isOpen = column.isCurrent && column.first == column.last;
        column.outcome = {.kind = outcomeOf(latest, isOpen),
                          .winners = latest.winners,
                          .event = latest.decidingEvent,
                          .subject = latest.subject()};
        addWords(column.outcome, latest, column);
        for (const NodeState& node : shown.nodes)
            column.cells.push_back(cellIn(column, node.id, all));
        return column;
    }

private:
    // A change in one term can fold or unfold the terms just before it, and so extend the column before those.
    [[nodiscard]] std::size_t columnsClearOf(Term term) const
    {
        const Term near(term.value() - std::min<std::uint64_t>(term.value(), minFoldedTerms));
        const auto before = std::ranges::lower_bound(m_starts, ColumnKey{near, false}) - m_starts.begin();
        return before > 0 ? static_cast<std::size_t>(before - 1) : 0;
    }

    void pass(const VoteFact& fact, bool isForward, std::set<ColumnKey>& touched)
    {
        if (!m_viewpoint.isEmpty() && !isSeenFrom(m_viewpoint, fact))
            return;
        touched.insert({fact.term, !fact.isPre});
        if (fact.isPre)
            passPreVote(fact, isForward);
        else if (isForward)
            m_terms[fact.term].facts.push_back(fact);
        else
            m_terms[fact.term].facts.pop_back();
    }

    void passPreVote(const VoteFact& fact, bool isForward)
    {
        PreVotes& votes = m_preVotes[fact.term];
        std::vector<Round>& rounds = votes.rounds[fact.candidate];
        // A voter sees nothing of a round but its request.
        const bool begins = fact.kind
            == (m_viewpoint.isEmpty() || m_viewpoint == fact.candidate ? VoteFact::Kind::Began
                                                                       : VoteFact::Kind::Asked);
        if (isForward && (rounds.empty() || begins))
            rounds.emplace_back();
        else if (!isWon(rounds.back()))
            --votes.unwon;
        if (isForward)
            rounds.back().push_back(fact);
        else
            rounds.back().pop_back();
        if (rounds.back().empty())
            rounds.pop_back();
        else if (!isWon(rounds.back()))
            ++votes.unwon;
    }

    static std::vector<const Round*> latestRounds(const PreVotes& votes)
    {
        std::vector<const Round*> latest;
        for (const auto& [candidate, rounds] : votes.rounds) {
            if (const auto found = std::find_if_not(rounds.rbegin(), rounds.rend(), isWon);
                found != rounds.rend())
                latest.push_back(&*found);
        }
        std::ranges::sort(latest, {}, [](const Round* round) { return round->front().event; });
        return latest;
    }

    [[nodiscard]] VoteTally tallyOf(const std::vector<const Round*>& rounds) const
    {
        VoteTally tally;
        for (const Round* round : rounds) {
            for (const VoteFact& fact : *round)
                tally.add(fact, m_viewpoint);
        }
        return tally;
    }

    // A node can tell that a term has a leader, but not why it has none.
    [[nodiscard]] VoteOutcome::Kind outcomeOf(const VoteTally& tally, bool isOpen) const
    {
        if (!m_viewpoint.isEmpty() && tally.winners.empty())
            return isOpen && tally.needed > 0 ? VoteOutcome::Kind::Open : VoteOutcome::Kind::Unknown;
        const VoteOutcome::Kind kind = tally.outcome(isOpen);
        const bool isAboutWays = kind == VoteOutcome::Kind::Open || kind == VoteOutcome::Kind::VotesLate;
        return isAboutWays && !m_knowsWays ? VoteOutcome::Kind::Unknown : kind;
    }

    [[nodiscard]] VoteCell cellIn(const VoteColumn& column, const NodeId& node, const VoteTally& tally) const
    {
        const auto found = tally.voters.find(node);
        const VoterRecord record = found != tally.voters.end() ? found->second : VoterRecord();
        VoteCell cell = cellOf(node, record, column.isPre);
        if (cell.kind == VoteCell::Kind::Unknown) {
            cell.event = tally.firstEvent;
            if (m_knowsWays && (m_viewpoint.isEmpty() || node == m_viewpoint))
                cell.kind = VoteCell::Kind::NotAsked;
        }
        cell.isMissed = cell.isMissed && m_knowsWays && m_viewpoint.isEmpty() && column.first == column.last;
        if (column.first != column.last && !cell.candidates.empty()) {
            const auto kind = cell.kind == VoteCell::Kind::Denied ? cell.kind : VoteCell::Kind::Voted;
            cell.candidates = candidatesIn(column, node, kind);
            const bool wasCandidate = std::ranges::contains(cell.candidates, node);
            cell.kind = wasCandidate ? VoteCell::Kind::Itself : kind;
        }
        addWords(cell, node, record, column);
        return cell;
    }

    // It takes two searches for each candidate that the node has ever answered, and none for each term.
    [[nodiscard]] std::vector<NodeId> candidatesIn(const VoteColumn& column, const NodeId& voter,
                                                   VoteCell::Kind kind) const
    {
        std::vector<NodeId> candidates;
        auto next = m_choices.lower_bound({voter, kind});
        while (next != m_choices.end() && next->voter == voter && next->kind == kind) {
            const NodeId candidate = next->candidate;
            if (m_choices.lower_bound({voter, kind, candidate, column.first})
                != m_choices.upper_bound({voter, kind, candidate, column.last}))
                candidates.push_back(candidate);
            next = m_choices.upper_bound({voter, kind, candidate, Term(Term::limit)});
        }
        return candidates;
    }

    void summarize(Term term)
    {
        TermVotes& votes = m_terms.at(term);
        for (const Choice& choice : std::exchange(votes.choices, {}))
            m_choices.erase(choice);
        if (votes.facts.empty()) {
            m_terms.erase(term);
            return;
        }
        const VoteTally tally = tallyOf({&votes.facts});
        Likeness likeness{outcomeOf(tally, false), tally.winners};
        bool isViolation = likeness.outcome == VoteOutcome::Kind::TwoLeaders;
        for (const auto& [voter, record] : tally.voters) {
            const VoteCell cell = cellOf(voter, record, false);
            const auto kind = cell.kind == VoteCell::Kind::Itself ? VoteCell::Kind::Voted : cell.kind;
            isViolation = isViolation || kind == VoteCell::Kind::Twice;
            if (kind != VoteCell::Kind::Unknown)
                likeness.parts.emplace_back(voter, kind);
            for (const NodeId& candidate : cell.candidates)
                m_choices.insert(votes.choices.emplace_back(Choice{voter, kind, candidate, term}));
        }
        votes.likeness = isViolation ? std::nullopt : std::optional(std::move(likeness));
    }

    [[nodiscard]] bool hasPreVotes(Term term) const
    {
        const auto found = m_preVotes.find(term);
        return found != m_preVotes.end() && found->second.unwon > 0;
    }

    // The newest term has no successor, and so keeps a column of its own.
    [[nodiscard]] bool isLikePrevious(std::uint64_t term) const
    {
        const auto own = m_terms.find(Term(term));
        if (own == m_terms.end() || own == m_terms.begin() || !m_terms.contains(Term(term + 1)))
            return false;
        const auto& [previousTerm, previous] = *std::prev(own);
        return previousTerm.next() == own->first && previous.likeness
            && previous.likeness == own->second.likeness && !hasPreVotes(own->first);
    }

    [[nodiscard]] bool beginsColumn(const ColumnKey& key) const
    {
        if (!key.isReal)
            return hasPreVotes(key.term);
        std::uint64_t first = key.term.value();
        std::uint64_t last = first;
        while (last - first + 1 < minFoldedTerms && isLikePrevious(first))
            --first;
        if (first == last)
            return m_terms.contains(key.term);
        while (last - first + 1 < minFoldedTerms && isLikePrevious(last + 1))
            ++last;
        return last - first + 1 < minFoldedTerms;
    }

    void renew(const std::set<ColumnKey>& touched, bool isForward)
    {
        std::set<ColumnKey> near = touched;
        for (const ColumnKey& key : touched) {
            if (key.isReal)
                summarize(key.term);
            const std::uint64_t term = key.term.value();
            for (std::uint64_t other = term - std::min<std::uint64_t>(term, minFoldedTerms);
                 other <= term + minFoldedTerms; ++other)
                near.insert({Term(other)});
        }
        const auto renewStart = [this](const ColumnKey& key) {
            const auto place = std::ranges::lower_bound(m_starts, key);
            const bool isListed = place != m_starts.end() && *place == key;
            if (beginsColumn(key) == isListed)
                return;
            if (isListed)
                m_starts.erase(place);
            else
                m_starts.insert(place, key);
        };
        // In this order, a long move changes only the end of the list.
        if (isForward)
            std::ranges::for_each(near, renewStart);
        else
            std::for_each(near.rbegin(), near.rend(), renewStart);
    }

    NodeId m_viewpoint;
    bool m_knowsVotes = true;
    bool m_knowsWays = true;  // of the requests and the replies
    std::size_t m_passed = 0; // facts of the index
    std::size_t m_unchanged = 0;
    std::map<Term, TermVotes> m_terms;
    std::map<Term, PreVotes> m_preVotes;
    std::set<Choice> m_choices;      // of all terms
    std::vector<ColumnKey> m_starts; // of the columns, in ascending order
};

VoteTable::VoteTable() : m_impl(std::make_unique<Impl>()) { }
VoteTable::~VoteTable() = default;
VoteTable::VoteTable(VoteTable&&) noexcept = default;
VoteTable& VoteTable::operator=(VoteTable&&) noexcept = default;

bool VoteTable::moveTo(const raft::index::RunIndex& run, const ClusterState& shown)
{
    return m_impl->moveTo(run, shown);
}

std::size_t VoteTable::size() const
{
    return m_impl->size();
}

std::size_t VoteTable::unchangedCount() const
{
    return m_impl->unchangedCount();
}

VoteColumn VoteTable::column(std::size_t position, const ClusterState& shown) const
{
    return m_impl->column(position, shown);
}

Text VoteTable::emptyNotice() const
{
    if (!m_impl->viewpoint().isEmpty())
        return VoteTableTr::tr("%1 has seen no election yet.").arg(text::of(m_impl->viewpoint()));
    return m_impl->knowsVotes() ? VoteTableTr::tr("No election yet.")
                                : VoteTableTr::tr("This run has not revealed an election and its term yet.");
}

} // namespace ui::scene
