// SPDX-License-Identifier: MIT
// The search undoes the rounds of a run, from the last term back to the first. For each node it keeps the set of logs
// from which the later rounds still lead to the position. Undoing replication then needs no choice: a follower may
// have had any log that lacks what it was sent. Only the leader, its log and its voters are searched.
#include "raftcore/analysis/position/history.h"

#include "raftcore/analysis/position/objection.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <set>
#include <unordered_set>

namespace raft::position {

namespace {

// All attempts together stay well below a tenth of a second. Steps are counted, so that all machines agree.
constexpr std::uint64_t stepsPerAttempt = 4'000;
// An election above the highest term can spread one more branch of the logs, and at most this many can spread.
constexpr std::uint64_t extraTerms = maxNodes / 2;

// A set of the logs that are prefixes of the position's logs, numbered from the least up-to-date one.
class LogSet {
public:
    void add(std::size_t log) { m_words.at(log / wordBits) |= 1ULL << log % wordBits; }
    [[nodiscard]] bool has(std::size_t log) const
    {
        return (m_words[log / wordBits] >> log % wordBits & 1U) != 0;
    }
    [[nodiscard]] bool isEmpty() const { return *this == LogSet(); }
    [[nodiscard]] bool isWithin(const LogSet& other) const { return (*this & other) == *this; }
    [[nodiscard]] std::uint64_t hash(std::uint64_t seed) const
    {
        seed *= 0xD6E8FEB86659FD93ULL; // Its low bits must not cancel those of the first word.
        for (const std::uint64_t word : m_words) {
            seed = (seed ^ word) * 0x9E3779B97F4A7C15ULL;
            seed = (seed ^ seed >> 32U) * 0xD6E8FEB86659FD93ULL;
            seed ^= seed >> 29U;
        }
        return seed;
    }
    friend LogSet operator&(LogSet one, const LogSet& other)
    {
        std::ranges::transform(one.m_words, other.m_words, one.m_words.begin(), std::bit_and());
        return one;
    }
    friend LogSet operator|(LogSet one, const LogSet& other)
    {
        std::ranges::transform(one.m_words, other.m_words, one.m_words.begin(), std::bit_or());
        return one;
    }
    friend bool operator==(const LogSet&, const LogSet&) = default;

private:
    static constexpr std::size_t wordBits = 64;
    std::array<std::uint64_t, maxNodes * maxEntries / wordBits + 1> m_words{};
};

using LogSets = std::array<LogSet, maxNodes>; // for each node

class HistorySearch {
public:
    explicit HistorySearch(const Position& position)
        : m_position(position)
        , m_size(position.size())
        , m_terms(differentTermsOf(position))
        , m_givenVotes(votesByTerm(position))
    {
        numberLogs();
        if (const auto leader = leaderOf(position))
            m_leadersTerm = position[*leader].term.value_or(0);
    }

    // With `sendsAll`, a follower gets at least the entries that the leader had when it was elected.
    std::optional<Plan> attempt(std::uint64_t lastTerm, bool sendsAll)
    {
        m_sendsAll = sendsAll;
        m_failed.clear();
        m_stopAt = m_steps + stepsPerAttempt;
        LogSets goal;
        for (std::size_t i = 0; i < m_size; ++i) {
            if (m_position[i].log)
                goal[i].add(numberOf(lastOf(*m_position[i].log)));
            else
                goal[i] = m_upTo.back();
        }
        return undo(lastTerm, goal) ? std::optional(playForward(lastTerm)) : std::nullopt;
    }

    [[nodiscard]] std::uint64_t steps() const { return m_steps; }

private:
    struct Known {
        EntryId id;
        std::size_t parent = 0;
        LogSet lacking; // the logs that lack this entry
    };
    struct Undone {
        std::uint64_t term = 0;
        std::size_t leader = 0, log = 0;
        LogSets after;
    };

    void numberLogs()
    {
        for (const EntryId id : addLogs(m_position, m_tree)) {
            m_upTo.push_back(m_upTo.empty() ? LogSet() : m_upTo.back());
            m_upTo.back().add(m_logs.size());
            m_logs.push_back({id, id.index == 0 ? 0 : numberOf(m_tree.prefix(id, id.index - 1)), {}});
        }
        for (std::size_t log = 0; log < m_logs.size(); ++log) {
            std::size_t held = log;
            for (std::size_t entry = m_logs.size(); entry-- > 1;) {
                if (entry == held)
                    held = m_logs[held].parent;
                else
                    m_logs[entry].lacking.add(log);
            }
        }
    }

    // The most up-to-date log that is not more up-to-date than this one.
    [[nodiscard]] std::size_t numberOf(EntryId id) const
    {
        return static_cast<std::size_t>(std::ranges::upper_bound(m_logs, id, {}, &Known::id) - m_logs.begin())
            - 1;
    }
    [[nodiscard]] bool reaches(std::size_t node, std::uint64_t term) const
    {
        return m_position[node].term.value_or(term) >= term;
    }
    [[nodiscard]] const Votes& votesIn(std::uint64_t term) const
    {
        static const Votes none;
        const auto found = m_givenVotes.find(term);
        return found == m_givenVotes.end() ? none : found->second;
    }
    [[nodiscard]] std::optional<std::size_t> givenVote(std::size_t node, std::uint64_t term) const
    {
        for (const auto& [candidate, voters] : votesIn(term)) {
            if (voters.contains(node))
                return candidate;
        }
        return std::nullopt;
    }
    // What the node's log would be before this term if it got each of its entries in the entry's own term.
    [[nodiscard]] EntryId naturalLog(std::size_t node, std::uint64_t term) const
    {
        EntryId log = m_position[node].log ? lastOf(*m_position[node].log) : EntryId();
        while (log.term >= term)
            log = m_tree.before(log.term);
        return log;
    }
    // Nodes with equal values are interchangeable up to this term. Given votes name nodes, so then none are.
    [[nodiscard]] std::uint64_t kindOf(std::size_t node, std::uint64_t term, const LogSet& logs) const
    {
        const bool isNamed = !m_givenVotes.empty() && m_givenVotes.begin()->first <= term;
        const std::uint64_t reached = std::min(term, m_position[node].term.value_or(term));
        return logs.hash(term << 32U | reached << 8U | (isNamed ? node + 1 : 0));
    }

    // Between two terms of the position, more elections than `extraTerms` are of no more use than above the highest.
    [[nodiscard]] std::uint64_t usefulTermUpTo(std::uint64_t term) const
    {
        const auto above = std::ranges::upper_bound(m_terms, term);
        return std::min(term, (above == m_terms.begin() ? 0 : *(above - 1)) + extraTerms);
    }

    // Whether some run up to this term gives each node one of its logs. If so, m_undone has its rounds.
    bool undo(std::uint64_t term, const LogSets& after)
    {
        term = usefulTermUpTo(term);
        std::uint64_t key = 0;
        bool isStart = m_leadersTerm == 0 || term < m_leadersTerm;
        for (std::size_t i = 0; i < m_size; ++i) {
            if (after[i].isEmpty())
                return false;
            isStart = isStart && after[i].has(0);
            key += kindOf(i, term, after[i]);
        }
        if (isStart || term == 0 || m_steps >= m_stopAt)
            return isStart;
        ++m_steps;
        if (!m_failed.insert(key).second)
            return false;
        const std::size_t newest = numberOf({term, maxEntries});
        if (m_logs[newest].id.term == term)
            return undoLeaders(term, newest, after);
        if (term == m_leadersTerm
                ? undoLeaders(term, 0, after)
                : undoRivals(term, m_size, votesIn(term).begin(), after)) // It needs no leader.
            return true;
        for (std::size_t log = newest; log > 0; --log) {
            if (undoLeaders(term, log, after))
                return true;
        }
        return false;
    }

    bool undoLeaders(std::uint64_t term, std::size_t log, const LogSets& after)
    {
        Nodes leaders;
        for (std::size_t i = 0; i < m_size; ++i) {
            if (after[i].has(log) && reaches(i, term) && givenVote(i, term).value_or(i) == i
                && (term != m_leadersTerm || m_position[i].isLeader))
                leaders.push_back(i);
        }
        // The natural leader keeps its entries, and is not the one that leads next.
        std::ranges::stable_sort(leaders, std::greater(), [&](std::size_t node) {
            return std::pair(m_tree.commonPrefix(naturalLog(node, term + 1), m_logs[log].id),
                             m_undone.empty() || m_undone.back().leader != node);
        });
        std::vector<std::uint64_t> tried;
        for (const std::size_t leader : leaders) {
            const std::uint64_t kind = kindOf(leader, term, after[leader]);
            if (std::ranges::contains(tried, kind))
                continue;
            tried.push_back(kind);
            m_undone.push_back({term, leader, log, after});
            if (undoReplication())
                return true;
            m_undone.pop_back();
        }
        return false;
    }

    [[nodiscard]] std::size_t logAtElection(const Undone& round) const
    {
        return m_logs[round.log].id.term == round.term ? numberOf(m_tree.before(round.term)) : round.log;
    }
    // The longest part of the leader's log that is among the wanted ones; 0 if there is none.
    [[nodiscard]] std::size_t longestSent(const Undone& round, const LogSet& wanted, bool sendsAll) const
    {
        const std::size_t shortest = std::max<std::size_t>(sendsAll ? logAtElection(round) : 1, 1);
        for (std::size_t log = round.log; log >= shortest; log = m_logs[log].parent) {
            if (wanted.has(log))
                return log;
        }
        return 0;
    }

    bool undoReplication()
    {
        const Undone round = m_undone.back();
        const std::size_t elected = logAtElection(round);
        const LogSet older = m_upTo[numberOf({round.term, 0})];
        LogSets before;
        Nodes voters{round.leader};
        Nodes optional;
        bool helps = elected != round.log || round.term == m_leadersTerm;
        for (std::size_t i = 0; i < m_size; ++i) {
            const bool follows = i != round.leader && reaches(i, round.term);
            const std::size_t sent = follows ? longestSent(round, round.after[i], m_sendsAll) : 0;
            if (i == round.leader)
                before[i].add(elected);
            else
                before[i] = (round.after[i] | m_logs[sent].lacking) & older;
            helps = helps || !before[i].isWithin(round.after[i]);
            const std::optional<std::size_t> vote = givenVote(i, round.term);
            if (vote == round.leader)
                before[i] = before[i] & m_upTo[elected];
            if (before[i].isEmpty())
                return false;
            if (!follows || vote.value_or(round.leader) != round.leader)
                continue;
            if (before[i].isWithin(m_upTo[elected]))
                voters.push_back(i);
            else if (!(before[i] & m_upTo[elected]).isEmpty())
                optional.push_back(i);
        }
        std::ranges::stable_sort(optional, {},
                                 [&](std::size_t node) { return naturalLog(node, round.term); });
        return helps && chooseVoters(voters, optional, 0, before);
    }

    // Each voter narrows the logs that it may have had, so this takes no more of them than a majority needs.
    bool chooseVoters(Nodes& voters, const Nodes& optional, std::size_t from, const LogSets& before)
    {
        const std::uint64_t term = m_undone.back().term;
        if (voters.size() >= majorityOf(m_size))
            return undoRivals(term, voters.front(), votesIn(term).begin(), before);
        for (std::size_t k = from; k < optional.size() && m_steps < m_stopAt; ++k) {
            LogSets narrowed = before;
            narrowed[optional[k]] = before[optional[k]] & m_upTo[logAtElection(m_undone.back())];
            voters.push_back(optional[k]);
            if (chooseVoters(voters, optional, k + 1, narrowed))
                return true;
            voters.pop_back();
        }
        return false;
    }

    // The position may give votes for other candidates than the leader. They are cast as the term begins.
    bool undoRivals(std::uint64_t term, std::size_t leader, Votes::const_iterator rival,
                    const LogSets& before)
    {
        if (rival == votesIn(term).end())
            return undo(term - 1, before);
        const auto& [candidate, voters] = *rival;
        if (candidate == leader || voters.size() == 1)
            return undoRivals(term, leader, std::next(rival), before);
        for (std::size_t log = m_logs.size(); log-- > 0 && m_steps < m_stopAt;) {
            if (!before[candidate].has(log))
                continue;
            ++m_steps;
            LogSets narrowed = before;
            for (const std::size_t voter : voters)
                narrowed[voter] = before[voter] & m_upTo[log];
            narrowed[candidate] = {};
            narrowed[candidate].add(log);
            if (undoRivals(term, leader, std::next(rival), narrowed))
                return true;
        }
        return false;
    }

    // What the follower gets in this round; 0 for nothing. It gets entries that it will keep as early as it can.
    [[nodiscard]] std::size_t sentTo(const Undone& round, std::size_t node, std::size_t log) const
    {
        LogSet lacked;
        LogSet kept;
        const std::optional<Terms>& last = m_position[node].log;
        for (std::size_t sent = round.log; sent != 0 && m_logs[sent].lacking.has(log);
             sent = m_logs[sent].parent) {
            lacked.add(sent);
            if (!last || m_tree.has(lastOf(*last), m_logs[sent].id))
                kept.add(sent);
        }
        const LogSet& wanted = round.after[node];
        const std::size_t natural = longestSent(round, wanted & kept, true);
        return natural != 0 || wanted.has(log) ? natural : longestSent(round, wanted & lacked, m_sendsAll);
    }

    [[nodiscard]] Plan playForward(std::uint64_t lastTerm) const
    {
        Plan plan{m_tree, {}};
        std::array<std::size_t, maxNodes> logs{};
        std::set<std::uint64_t> terms;
        for (std::uint64_t term = lastTerm; term > 0; term = usefulTermUpTo(term - 1))
            terms.insert(term);
        for (const std::uint64_t term : terms) {
            const auto undone = std::ranges::find(m_undone, term, &Undone::term);
            for (const auto& [candidate, voters] : votesIn(term)) {
                if (undone == m_undone.end() || undone->leader != candidate)
                    plan.rounds.push_back(
                        {term, candidate, Nodes(voters.begin(), voters.end()), m_logs[logs[candidate]].id});
            }
            if (undone == m_undone.end())
                continue;
            assert(logs[undone->leader] == logAtElection(*undone));
            Round round{term, undone->leader, {}, m_logs[undone->log].id};
            for (std::size_t i = 0; i < m_size; ++i) {
                if (!reaches(i, term))
                    continue;
                if (logs[i] <= logAtElection(*undone)
                    && givenVote(i, term).value_or(undone->leader) == undone->leader)
                    round.voters.push_back(i);
                if (i == undone->leader) {
                    logs[i] = undone->log;
                } else if (const std::size_t sent = sentTo(*undone, i, logs[i]); sent != 0) {
                    logs[i] = sent;
                    round.sent[i] = m_logs[sent].id;
                }
                assert(undone->after[i].has(logs[i]));
            }
            assert(round.voters.size() >= majorityOf(m_size));
            plan.rounds.push_back(std::move(round));
        }
        return plan;
    }

    const Position& m_position;
    std::size_t m_size;
    Terms m_terms;
    std::uint64_t m_leadersTerm = 0; // 0 without a leader
    LogTree m_tree;
    std::vector<Known> m_logs;
    std::vector<LogSet> m_upTo; // for each log, those that would vote for it
    std::map<std::uint64_t, Votes> m_givenVotes;
    bool m_sendsAll = true;
    std::vector<Undone> m_undone; // the latest round first
    std::unordered_set<std::uint64_t> m_failed;
    std::uint64_t m_steps = 0, m_stopAt = 0;
};

} // namespace

std::set<EntryId> addLogs(const Position& position, LogTree& tree)
{
    std::set<EntryId> prefixes{{}};
    for (const Node& node : position) {
        const EntryId last = tree.add(node.log.value_or(Terms()));
        for (std::uint64_t length = 1; length <= last.index; ++length)
            prefixes.insert(tree.prefix(last, length));
    }
    return prefixes;
}

Position withLeadersTerm(const Position& position)
{
    const auto leader = leaderOf(position);
    if (!leader)
        return position;
    const auto leadingIn = [&](std::uint64_t term) {
        Position filled = position;
        filled[*leader].term = term;
        filled[*leader].votedFor = filled[*leader].votedFor.value_or(*leader);
        const std::uint64_t highest = highestTermOf(filled);
        for (Node& node : filled)
            node.term = node.term.value_or(highest);
        return filled;
    };
    const Node& given = position[*leader];
    if (given.term)
        return leadingIn(*given.term);
    std::uint64_t lowest = std::max<std::uint64_t>(highestTermOf(position), 1);
    const auto isAhead = [&](const Node& node) {
        return node.log && given.log && lastOf(*node.log).term == lowest
            && lastOf(*node.log) > lastOf(*given.log);
    };
    lowest += std::ranges::any_of(position, isAhead) ? 1U : 0U;
    for (std::uint64_t term = lowest; term <= lowest + extraTerms; ++term) {
        if (Position filled = leadingIn(term); !objectionTo(filled) && findHistory(filled).plan)
            return filled;
    }
    return leadingIn(lowest);
}

History findHistory(const Position& position)
{
    assert(position.size() <= maxNodes);
    const std::uint64_t highest = highestTermOf(position);
    const bool areTermsGiven =
        std::ranges::all_of(position, [](const Node& node) { return node.term.has_value(); });
    HistorySearch search(position);
    History history;
    for (std::uint64_t extra = 0; !history.plan && extra <= (areTermsGiven ? 0 : extraTerms); ++extra) {
        history.lastTerm = highest + extra;
        history.plan = search.attempt(history.lastTerm, true);
        if (!history.plan)
            history.plan = search.attempt(history.lastTerm, false);
    }
    history.triedSteps = search.steps();
    return history;
}

} // namespace raft::position
