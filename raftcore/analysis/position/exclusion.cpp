// SPDX-License-Identifier: MIT
// Like history.cpp, this undoes a run term by term. But it must miss no run, so it follows every choice, allows for
// entries that have since vanished from all logs, and for any number of elections. Two things keep that finite. Terms
// that the position does not name count as one period, whose elections are undone until they add nothing. And of a
// log's vanished entries, only the period of the last one is kept. Where that leaves a doubt, such as which of two logs
// is more up-to-date, both answers are allowed. So if no state remains at the start, no run exists.
#include "raftcore/analysis/position/exclusion.h"

#include "raftcore/analysis/position/history.h"

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

namespace raft::position {

namespace {

class RunExcluder {
public:
    RunExcluder(const Position& position, bool leadersLoseEntries)
        : m_position(position)
        , m_votes(votesByTerm(position))
        , m_leadersLoseEntries(leadersLoseEntries)
    {

        std::uint64_t next = 1;
        for (const std::uint64_t term : differentTermsOf(position)) {
            if (next < term)
                m_periods.push_back({next, next + 1 < term});
            m_periods.push_back({term, false});
            next = term + 1;
        }
        m_periods.push_back({next, true});
    }

    bool excludesAllRuns()
    {
        if (!listLogs())
            return false;
        State goal{};
        for (std::size_t i = 0; i < m_position.size(); ++i)
            goal[i] = logsWhere(
                [&log = m_position[i].log](const Log& each) { return !log || each.end == lastOf(*log); });
        m_states = {goal};
        std::ranges::reverse(m_periods);
        for (const Period& period : m_periods)
            undo(period);
        return m_states.empty() && m_work < maxWork;
    }

private:
    // This takes about 20 ms. Work is counted, so that all machines agree.
    static constexpr std::uint64_t maxWork = 4'000'000;
    static constexpr std::uint64_t anyLength = std::numeric_limits<std::uint64_t>::max();

    using LogBits = std::uint64_t;               // a set of places in m_logs
    using State = std::array<LogBits, maxNodes>; // the logs that each node may have
    struct Period {
        std::uint64_t term = 0; // its first
        bool hasSeveralTerms = false;
    };
    struct Log {
        EntryId end;  // with `anyLength` if it ends with vanished entries
        EntryId base; // the part that the position still has
        LogBits prefixes = 0, lacking = 0, voters = 0;
    };

    template <class Test>
    [[nodiscard]] LogBits logsWhere(const Test& test) const
    {
        LogBits logs = 0;
        for (std::size_t i = 0; i < m_logs.size(); ++i)
            logs |= test(m_logs[i]) ? LogBits{1} << i : 0;
        return logs;
    }

    template <class Visit>
    void forEachLog(LogBits logs, const Visit& visit) const
    {
        for (; logs != 0 && m_work < maxWork; logs &= logs - 1)
            visit(m_logs[static_cast<std::size_t>(std::countr_zero(logs))], logs & ~(logs - 1));
    }

    // False if there are too many.
    bool listLogs()
    {
        const std::set<EntryId> shown = addLogs(m_position, m_tree);
        for (const EntryId base : shown) {
            m_logs.push_back({base, base});
            for (const Period& period : m_periods) {
                const bool endsItsTerm =
                    base.term == period.term && !shown.contains({base.term, base.index + 1});
                if (m_tree.knows(period.term) ? endsItsTerm : base.term < period.term)
                    m_logs.push_back({{period.term, anyLength}, base});
            }
        }
        if (m_logs.size() > std::numeric_limits<LogBits>::digits)
            return false;
        for (Log& log : m_logs) {
            log.prefixes = logsWhere([&](const Log& other) {
                return other.end == other.base ? m_tree.has(log.base, other.base)
                                               : other.base == log.base && other.end <= log.end;
            });
            log.lacking = logsWhere(
                [&](const Log& other) { return log.end != log.base || !m_tree.has(other.base, log.base); });
            log.voters = logsWhere([&](const Log& other) { return other.end <= log.end; });
        }
        return true;
    }

    // The logs that a follower may have had before it took one of these.
    [[nodiscard]] LogBits logsBefore(LogBits taken) const
    {
        LogBits logs = 0;
        forEachLog(taken, [&](const Log& log, LogBits) { logs |= log.lacking; });
        return logs;
    }

    [[nodiscard]] bool takesPart(std::size_t node) const
    {
        return m_position[node].term.value_or(m_term) >= m_term;
    }

    [[nodiscard]] bool mayVoteFor(std::size_t voter, std::size_t candidate)
    {
        return takesPart(voter) && std::ranges::none_of(m_votes[m_term], [&](const auto& given) {
                   return given.first != candidate && given.second.contains(voter);
               });
    }

    void undo(const Period& period)
    {
        m_term = period.term;
        const LogBits older = logsWhere([&](const Log& log) { return log.end.term < m_term; });
        m_existing = period.hasSeveralTerms
            ? logsWhere([&](const Log& log) { return log.end.term <= m_term; })
            : older;
        m_added = std::exchange(m_states, {});
        do {
            for (const State& after : std::exchange(m_added, {}))
                undoTerm(after);
        } while (period.hasSeveralTerms && !m_added.empty() && m_work < maxWork);
        m_existing = older;
        for (const State& state : std::exchange(m_states, {}))
            add(state);
    }

    void undoTerm(const State& after)
    {
        const auto given = leaderOf(m_position);
        const bool isLeaderGiven = given && m_position[*given].term == m_term;
        if (!isLeaderGiven)
            undoGivenVotes(m_votes[m_term].begin(), {}, after, after);
        for (std::size_t node = 0; node < m_position.size(); ++node) {
            if (mayVoteFor(node, node) && (!isLeaderGiven || node == given))
                forEachLog(m_existing,
                           [&](const Log& log, LogBits bit) { undoLeader(node, log, bit, after); });
        }
    }

    void undoLeader(std::size_t node, const Log& elected, LogBits bit, const State& after)
    {
        m_work += m_logs.size();
        const bool hasShownEntries = m_tree.knows(m_term);
        if (hasShownEntries && elected.end != m_tree.before(m_term))
            return;
        const LogBits own =
            bit | logsWhere([&](const Log& log) {
                return log.end.term == m_term && (hasShownEntries || log.base == elected.base);
            });
        if ((own & after[node]) == 0)
            return;
        LogBits sendable = elected.prefixes;
        forEachLog(m_leadersLoseEntries ? own : own & after[node],
                   [&](const Log& log, LogBits) { sendable |= log.prefixes & own; });
        State before = after;
        unsigned mayVote = 0;
        for (std::size_t i = 0; i < m_position.size(); ++i) {
            if (takesPart(i))
                before[i] |= logsBefore(after[i] & sendable);
            if (i != node && mayVoteFor(i, node) && (before[i] & elected.voters) != 0)
                mayVote |= 1U << i;
        }
        before[node] = bit;
        for (unsigned voters = mayVote;; voters = (voters - 1) & mayVote) {
            ++m_work;
            if (static_cast<std::size_t>(std::popcount(voters)) + 1 == majorityOf(m_position.size())) {
                State narrowed = before;
                for (std::size_t i = 0; i < m_position.size(); ++i)
                    narrowed[i] &= (voters >> i & 1U) != 0 ? elected.voters : m_existing;
                undoGivenVotes(m_votes[m_term].begin(), sendable, narrowed, after);
            }
            if (voters == 0)
                break;
        }
    }

    // A vote that the leader did not need may also have been cast after the leader had overwritten the voter's log.
    void undoGivenVotes(Votes::const_iterator given, LogBits sendable, const State& before,
                        const State& after)
    {
        if (given == m_votes[m_term].end())
            return add(before);
        forEachLog(before[given->first] & m_existing, [&](const Log& log, LogBits bit) {
            State narrowed = before;
            for (const std::size_t voter : given->second)
                narrowed[voter] &=
                    log.voters | ((after[voter] & sendable) != 0 ? logsBefore(sendable & log.voters) : 0);
            narrowed[given->first] = bit;
            undoGivenVotes(std::next(given), sendable, narrowed, after);
        });
    }

    void add(State state)
    {
        m_work += maxNodes;
        for (std::size_t i = 0; i < m_position.size(); ++i) {
            state[i] &= m_existing;
            if (state[i] == 0)
                return;
        }
        const auto covers = [this](const State& wide, const State& narrow) {
            ++m_work;
            return std::ranges::equal(wide, narrow,
                                      [](LogBits all, LogBits some) { return (some & ~all) == 0; });
        };
        if (std::ranges::any_of(m_states, [&](const State& known) { return covers(known, state); }))
            return;
        for (std::vector<State>* states : {&m_states, &m_added}) {
            std::erase_if(*states, [&](const State& known) { return covers(state, known); });
            states->push_back(state);
        }
    }

    const Position& m_position;
    std::map<std::uint64_t, Votes> m_votes;
    bool m_leadersLoseEntries;
    LogTree m_tree;
    std::vector<Period> m_periods;
    std::vector<Log> m_logs;

    std::uint64_t m_term = 0; // of the period that is being undone
    LogBits m_existing = 0;   // before one of its terms
    std::vector<State> m_states, m_added;
    std::uint64_t m_work = 0;
};

} // namespace

Exclusion exclusionOf(const Position& position)
{
    if (!RunExcluder(position, false).excludesAllRuns())
        return Exclusion::None;
    return RunExcluder(position, true).excludesAllRuns() ? Exclusion::Proven
                                                         : Exclusion::UnlessLeaderLosesEntries;
}

} // namespace raft::position
