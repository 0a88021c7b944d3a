// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/objection.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/position/fate.h"

#include <algorithm>
#include <utility>

namespace raft::position {

namespace {

std::optional<Objection> objectionToLog(std::size_t node, const Terms& log)
{
    if (const auto missing = std::ranges::find(log, hole); missing != log.end()) {
        const auto index = static_cast<std::uint64_t>(missing - log.begin()) + 1;
        return Objection{PositionTr::tr("%1 has a hole at index %2, but a node accepts an entry only if it "
                                        "has the entry before it.")
                             .arg(nameOf(node), index),
                         cite::paper("5.3"),
                         {{node, index}}};
    }
    const auto lower = std::ranges::is_sorted_until(log);
    if (lower == log.end())
        return std::nullopt;
    const auto index = static_cast<std::uint64_t>(lower - log.begin()) + 1;
    return Objection{PositionTr::tr("In %1's log, term %2 follows term %3, but the leader of term %2 cannot "
                                    "have had an entry from a later term.")
                         .arg(nameOf(node), *lower, *(lower - 1)),
                     cite::paper("5.3"),
                     {{node, index - 1}, {node, index}}};
}

std::optional<Objection> objectionToTermAndVote(const Position& position, std::size_t voter)
{
    const Node& node = position[voter];
    if (!node.term)
        return std::nullopt;
    if (const EntryId last = lastOf(node.log.value_or(Terms())); last.term > *node.term)
        return Objection{PositionTr::tr("%1 is in term %2 and has an entry from term %3, but a node adopts "
                                        "the term of the leader that sends it an entry.")
                             .arg(nameOf(voter), *node.term, last.term),
                         cite::paper("5.1"),
                         {{voter, 0}, {voter, last.index}}};
    if (!node.votedFor)
        return std::nullopt;
    if (node.isLeader && node.votedFor != voter)
        return Objection{PositionTr::tr("%1 leads term %2, so it has voted for itself and for no other node.")
                             .arg(nameOf(voter), *node.term),
                         cite::paper("5.2"),
                         {{voter, 0}}};
    const Node& candidate = position[*node.votedFor];
    Text sentence;
    if (*node.term == 0)
        sentence = PositionTr::tr("%1 has voted for %2 in term %3, but the first election is for term 1.");
    else if (candidate.term && candidate.term < node.term)
        sentence = PositionTr::tr("%1 has voted for %2 in term %3, but %2 has not reached that term.");
    else if (candidate.term == node.term && candidate.votedFor && candidate.votedFor != node.votedFor)
        sentence = PositionTr::tr("%1 has voted for %2 in term %3, but %2 was no candidate in that term, "
                                  "because a candidate votes for itself.");
    else
        return std::nullopt;
    return Objection{sentence.arg(nameOf(voter), nameOf(*node.votedFor), *node.term),
                     cite::paper("5.2"),
                     {{voter, 0}, {*node.votedFor, 0}}};
}

// The part of a sorted log that is older than the term.
EntryId olderPart(const Terms& log, std::uint64_t term)
{
    const auto end = std::ranges::lower_bound(log, term);
    return {end == log.begin() ? 0 : *(end - 1), static_cast<std::uint64_t>(end - log.begin())};
}

// Checks the election of each term that has entries. Its winner's log then ended where those entries begin.
class ElectionCheck {
public:
    explicit ElectionCheck(const Position& position) : m_position(position) { }

    std::optional<Objection> objection()
    {
        for (std::size_t node = 0; node < m_position.size(); ++node) {
            if (auto found = addLog(node))
                return found;
        }
        if (auto found = addLeader())
            return found;
        for (const auto& [term, first] : m_firstCells) {
            for (const auto check : {&ElectionCheck::checkVotes, &ElectionCheck::checkLogs}) {
                if (auto found = (this->*check)(term))
                    return found;
            }
        }
        for (std::size_t node = 0; node < m_position.size(); ++node) {
            if (auto found = checkVoteOf(node))
                return found;
        }
        return std::nullopt;
    }

    // Only a later leader can take durable entries from the winner of a term.
    [[nodiscard]] Text doubt() const
    {
        for (const Node& holder : m_position) {
            const EntryId last = lastOf(holder.log.value_or(Terms()));
            const Nodes winners = possibleWinnersOf(last.term);
            const auto lacksIt = [&](std::size_t winner) {
                const Node& node = m_position[winner];
                return node.term == last.term && node.log && lastOf(*node.log) < last;
            };
            if (last.index > 0 && std::ranges::all_of(winners, lacksIt))
                return PositionTr::
                    tr("Each node that can have won term %1 (%2) is still in that term, but lacks its entry "
                       "%3. That cannot occur if a leader stores an entry before it sends it. A leader that "
                       "does both at once can lose the entry in a crash (dissertation §10.2.1).")
                        .arg(last.term, namesOf(winners), last.index);
        }
        return {};
    }

private:
    std::optional<Objection> addLog(std::size_t node)
    {
        EntryId last;
        for (const std::uint64_t term : m_position[node].log.value_or(Terms())) {
            const Cell cell{node, last.index + 1};
            const Cell first = m_firstCells.emplace(term, cell).first->second;
            if (term != last.term && !m_tree.addTerm(term, last))
                return Objection{PositionTr::tr("Term %1 had only one leader, so its entries follow the same "
                                                "entries in every log, but %2 and %3 differ before them.")
                                     .arg(term, nameOf(first.node), nameOf(node)),
                                 cite::paper("5.3"),
                                 {first, cell}};
            last = {term, cell.index};
        }
        return std::nullopt;
    }

    // The leader's term had an election, even if it has no entries.
    std::optional<Objection> addLeader()
    {
        const auto leader = leaderOf(m_position);
        if (!leader || !m_position[*leader].term || !m_position[*leader].log)
            return std::nullopt;
        const Node& node = m_position[*leader];
        const EntryId own = lastOf(*node.log);
        for (std::size_t i = 0; i < m_position.size() && !node.isDown; ++i) {
            const EntryId theirs = olderPart(m_position[i].log.value_or(Terms()), *node.term + 1);
            if (theirs.term == node.term && theirs > own)
                return Objection{
                    PositionTr::tr("%1 leads term %2 and lacks entry %3 from that term, but only the leader "
                                   "creates such entries, and it never deletes one.")
                        .arg(nameOf(*leader), *node.term, theirs.index),
                    cite::paper("5.3"),
                    {{*leader, 0}, {i, theirs.index}}};
        }
        if (m_firstCells.emplace(*node.term, Cell{*leader, 0}).second)
            m_tree.addTerm(*node.term, own);
        return std::nullopt;
    }

    // As far as the given terms and votes tell.
    [[nodiscard]] Nodes possibleWinnersOf(std::uint64_t term) const
    {
        const auto mayHaveVotedFor = [term](const Node& node, std::size_t candidate) {
            return !node.term || *node.term > term
                || (node.term == term && node.votedFor.value_or(candidate) == candidate);
        };
        Nodes winners;
        for (std::size_t i = 0; i < m_position.size(); ++i) {
            const auto votes =
                std::ranges::count_if(m_position, [&](const Node& node) { return mayHaveVotedFor(node, i); });
            if (mayHaveVotedFor(m_position[i], i)
                && std::cmp_greater_equal(votes, majorityOf(m_position.size())))
                winners.push_back(i);
        }
        if (const auto leader = leaderOf(m_position); leader && m_position[*leader].term == term)
            std::erase_if(winners, [&](std::size_t winner) { return winner != leader; });
        return winners;
    }

    [[nodiscard]] std::optional<Objection> checkVotes(std::uint64_t term) const
    {
        if (!possibleWinnersOf(term).empty())
            return std::nullopt;
        const std::size_t size = m_position.size();
        std::vector<Cell> cells{m_firstCells.at(term)};
        std::size_t behind = 0;
        for (std::size_t i = 0; i < size; ++i) {
            const Node& node = m_position[i];
            const bool isBehind = node.term && *node.term < term;
            behind += isBehind ? 1U : 0U;
            if (isBehind || (node.term == term && node.votedFor))
                cells.push_back({i, 0});
        }
        const Text sentence = size - behind < majorityOf(size)
            ? PositionTr::tr("Term %1 had a leader, which needs a majority of votes, but only %2 of %3 nodes "
                             "can have reached that term.")
                  .arg(term, size - behind, size)
            : PositionTr::tr("Term %1 had a leader, but the votes of that term give it no majority.")
                  .arg(term);
        return Objection{sentence, cite::paper("5.2"), cells};
    }

    // Unless another node has won the term of the vote, both logs have the older entries that they had at the vote.
    [[nodiscard]] std::optional<Objection> checkVoteOf(std::size_t voter) const
    {
        const Node& node = m_position[voter];
        if (!node.term || !node.votedFor)
            return std::nullopt;
        const Node& candidate = m_position[*node.votedFor];
        const Nodes winners = possibleWinnersOf(*node.term);
        if (!node.log || !candidate.log || candidate.term != node.term
            || std::ranges::any_of(winners, [&](std::size_t winner) { return winner != node.votedFor; }))
            return std::nullopt;
        const EntryId own = olderPart(*node.log, *node.term);
        const EntryId theirs = olderPart(*candidate.log, *node.term);
        if (own <= theirs)
            return std::nullopt;
        return Objection{
            PositionTr::tr("%1 has voted for %2 in term %3, but its own log was more up-to-date, and no "
                           "other node can have led that term and changed the logs.")
                .arg(nameOf(voter), nameOf(*node.votedFor), *node.term),
            cite::paper("5.4.1"),
            {{voter, 0}, {voter, own.index}, {*node.votedFor, theirs.index}}};
    }

    // A node that has an entry from before the term had it during the election, or got it later from a leader that
    // did. Entries on different branches of the tree were on different nodes.
    [[nodiscard]] std::optional<Objection> checkLogs(std::uint64_t term) const
    {
        const EntryId leadersLog = m_tree.before(term);
        std::vector<Cell> deniers;
        std::vector<std::pair<EntryId, std::size_t>> better;
        bool usesTerms = false;
        for (std::size_t i = 0; i < m_position.size(); ++i) {
            const Node& node = m_position[i];
            const EntryId log = node.log ? olderPart(*node.log, term) : EntryId();
            // Such a node has neither been a later leader nor heard from one.
            const bool hadThisLog = node.term && *node.term <= term;
            if (hadThisLog && (*node.term < term || log > leadersLog)) {
                deniers.push_back({i, log > leadersLog ? log.index : 0});
                usesTerms = usesTerms || *node.term < term;
            } else if (log > leadersLog) {
                better.emplace_back(log, i);
            }
        }
        std::ranges::sort(better, std::greater());
        std::vector<EntryId> counted;
        for (const auto& [log, node] : better) {
            const auto hasIt = [this, entry = log](EntryId other) { return m_tree.has(other, entry); };
            if (std::ranges::any_of(counted, hasIt))
                continue;
            counted.push_back(log);
            deniers.push_back({node, log.index});
        }
        if (m_position.size() - deniers.size() >= majorityOf(m_position.size()))
            return std::nullopt;
        const Text sentence = usesTerms
            ? PositionTr::tr(
                  "No node can have won term %1: the winner's log ended before index %2, so at least %3 of "
                  "%4 nodes had a more up-to-date log and denied their votes, or have not reached that term.")
            : PositionTr::tr("No node can have won term %1: the winner's log ended before index %2, so at "
                             "least %3 of %4 nodes had a more up-to-date log and denied their votes.");
        Objection found{sentence.arg(term, leadersLog.index + 1, deniers.size(), m_position.size()),
                        cite::paper("5.4.1"), deniers};
        if (const Cell first = m_firstCells.at(term); first.index == 0)
            found.sentence = PositionTr::tr("%1 cannot have won term %2: at least %3 of %4 nodes have a more "
                                            "up-to-date log, or have not reached that term.")
                                 .arg(nameOf(first.node), term, deniers.size(), m_position.size());
        found.cells.push_back(m_firstCells.at(term));
        return found;
    }

    const Position& m_position;
    LogTree m_tree;
    std::map<std::uint64_t, Cell> m_firstCells; // of each term
};

} // namespace

Text Objection::toText() const
{
    return PositionTr::tr("%1 (%2)", "a reason and its citation").arg(sentence, ui::text::citation(citation));
}

std::optional<Objection> objectionTo(const Position& position)
{
    for (std::size_t node = 0; node < position.size(); ++node) {
        if (auto found = objectionToLog(node, position[node].log.value_or(Terms())))
            return found;
        if (auto found = objectionToTermAndVote(position, node))
            return found;
    }
    return ElectionCheck(position).objection();
}

Text doubtAbout(const Position& position)
{
    return ElectionCheck(position).doubt();
}

std::optional<Objection> objectionToDisks(const Position& position,
                                          const std::vector<std::uint64_t>& commitIndexes)
{
    if (auto found = objectionTo(position))
        return found;
    Prospects prospects = prospectsOf(position);
    const Logs logs = prospects.starts.front();
    Fates fates(std::move(prospects));
    for (std::size_t node = 0; node < logs.size(); ++node) {
        const EntryId committed = fates.prospects().tree.prefix(logs[node], commitIndexes.at(node));
        if (const auto future = fates.futureWhere(committed, false))
            return Objection{
                PositionTr::tr("%1 has committed index %2, but %3 can become leader without that entry.")
                    .arg(nameOf(node), committed.index, nameOf(future->rounds.back().candidate)),
                cite::paper("5.4"),
                {{node, committed.index}}};
    }
    return std::nullopt;
}

} // namespace raft::position
