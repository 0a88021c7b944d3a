// SPDX-License-Identifier: MIT
// An entry is kept if a node that has it can become leader, and lost if a node that lacks it can. To look at the next
// election is not enough: a leader can overwrite a follower's entries with older ones, after which that follower votes
// for logs that it denied before. findBounds() follows all such truncations at once, which proves an entry safe or
// doomed. For an open entry, a search finds the truncations of one future.
#include "raftcore/analysis/position/fate.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>

namespace raft::position {

namespace {

// A future needs a few truncations at most, and the search heads for them. This only ends a hopeless one.
constexpr std::size_t maxFutureStates = 300;

// A log wins an election if it is at least as up-to-date as this one.
EntryId neededToWin(Logs logs)
{
    const auto deciding = logs.begin() + static_cast<std::ptrdiff_t>(majorityOf(logs.size()) - 1);
    std::ranges::nth_element(logs, deciding);
    return *deciding;
}

// Looks for truncations after which a wanted log wins. It goes on from where that log lacks the fewest votes.
class FutureSearch {
public:
    FutureSearch(const LogTree& tree, std::function<bool(EntryId)> isWanted)
        : m_tree(tree)
        , m_isWanted(std::move(isWanted))
    { }

    std::optional<Future> from(const std::vector<Logs>& starts)
    {
        for (std::size_t i = 0; i < starts.size(); ++i)
            add(starts[i], {i, {}});
        for (std::size_t tried = 0; !m_open.empty() && tried < maxFutureStates; ++tried) {
            State state = std::move(m_open.extract(m_open.begin()).mapped());
            if (state.best.voters.size() >= majorityOf(state.logs.size())) {
                state.future.rounds.push_back(state.best);
                return state.future;
            }
            expand(state);
        }
        return std::nullopt;
    }

private:
    struct State {
        Logs logs;
        Future future;
        Round best; // the election of the most up-to-date wanted log
    };

    void add(const Logs& logs, Future future)
    {
        std::optional<std::size_t> best;
        for (std::size_t i = 0; i < logs.size(); ++i) {
            if ((!best || logs[i] > logs[*best]) && m_isWanted(logs[i]))
                best = i;
        }
        Logs sorted = logs;
        std::ranges::sort(sorted);
        if (!best || !m_seen.insert(sorted).second)
            return;
        Round election = electionOf(*best, logs);
        const std::size_t needed = majorityOf(logs.size());
        const std::pair priority(needed - std::min(needed, election.voters.size()), future.rounds.size());
        m_open.emplace(priority, State{logs, std::move(future), std::move(election)});
    }

    void expand(const State& state)
    {
        const EntryId needed = neededToWin(state.logs);
        std::set<std::pair<EntryId, EntryId>> tried; // Nodes with equal logs are interchangeable.
        Nodes leaders(state.future.rounds.empty() ? 0 : 1);
        if (!leaders.empty())
            leaders.front() = state.future.rounds.back().candidate; // It needs no new election.
        for (std::size_t i = 0; i < state.logs.size(); ++i) {
            if (state.logs[i] >= needed)
                leaders.push_back(i);
        }
        for (const std::size_t leader : leaders) {
            for (std::size_t follower = 0; follower < state.logs.size(); ++follower) {
                const auto log = m_tree.overwritten(state.logs[follower], state.logs[leader]);
                if (!log || !tried.emplace(state.logs[follower], *log).second)
                    continue;
                Future future = state.future;
                if (future.rounds.empty() || future.rounds.back().candidate != leader)
                    future.rounds.push_back(electionOf(leader, state.logs));
                Logs logs = state.logs;
                future.rounds.back().sent[follower] = logs[follower] = *log;
                add(logs, std::move(future));
            }
        }
    }

    const LogTree& m_tree;
    std::function<bool(EntryId)> m_isWanted;
    std::multimap<std::pair<std::size_t, std::size_t>, State> m_open;
    std::set<Logs> m_seen;
};

} // namespace

std::string_view toString(Fate fate)
{
    constexpr std::array<std::string_view, 4> names{"safe", "open", "doomed", "undecided"};
    return names.at(static_cast<std::size_t>(fate));
}

Text titleOf(Fate fate)
{
    switch (fate) {
    case Fate::Safe:
        return PositionTr::tr("Safe");
    case Fate::Open:
        return PositionTr::tr("Open", "the fate of an entry");
    case Fate::Doomed:
        return PositionTr::tr("Doomed");
    case Fate::Undecided:
        break;
    }
    return PositionTr::tr("Undecided");
}

Round electionOf(std::size_t candidate, const Logs& logs)
{
    Round round{0, candidate, {}, logs[candidate]};
    for (std::size_t voter = 0; voter < logs.size(); ++voter) {
        if (logs[voter] <= logs[candidate])
            round.voters.push_back(voter);
    }
    return round;
}

Prospects prospectsOf(const Position& position)
{
    Prospects prospects{{}, {{}}};
    for (const Node& node : position)
        prospects.starts.front().push_back(prospects.tree.add(node.log.value_or(Terms())));
    const auto leader = leaderOf(position);
    if (!leader || position[*leader].isDown || !position[*leader].term)
        return prospects;
    // A leader can append and replicate without winning another election.
    const std::uint64_t term = *position[*leader].term;
    EntryId& log = prospects.starts.emplace_back(prospects.starts.front())[*leader];
    if (log.term != term)
        prospects.tree.addTerm(term, log);
    log = {term, log.index + 1};
    prospects.senders.push_back({log, nodesWhere(position, [term](const Node& node) {
                                     return !node.isLeader && node.term <= term;
                                 })});
    return prospects;
}

Fates::Fates(Prospects prospects) : m_prospects(std::move(prospects))
{
    findBounds();
}

// Collects every log that each voter may get by a truncation, as if all of them could happen in one future. Longer logs
// need no look: they are more up-to-date than a collected one, and a truncation takes both to the same log.
void Fates::findBounds()
{
    const LogTree& tree = m_prospects.tree;
    std::vector<std::set<EntryId>> possible(m_prospects.starts.front().size());
    std::set<EntryId> existing;
    for (const Logs& start : m_prospects.starts) {
        existing.insert_range(start);
        for (std::size_t i = 0; i < start.size(); ++i)
            possible[i].insert(start[i]);
    }
    existing.insert_range(m_prospects.senders | std::views::transform(&Prospects::Sender::log));
    for (bool hasGrown = true; hasGrown;) {
        hasGrown = false;
        const auto send = [&](EntryId leader, std::set<EntryId>& follower) {
            for (const EntryId log : follower) {
                if (const auto truncated = tree.overwritten(log, leader))
                    hasGrown = follower.insert(*truncated).second || hasGrown;
            }
        };
        m_lowest.clear();
        for (const std::set<EntryId>& logs : possible)
            m_lowest.push_back(*logs.begin());
        m_weakestLeader = neededToWin(m_lowest);
        m_leaders.assign(existing.lower_bound(m_weakestLeader), existing.end());
        for (const EntryId leader : m_leaders) {
            for (std::set<EntryId>& follower : possible)
                send(leader, follower);
        }
        for (const Prospects::Sender& sender : m_prospects.senders) {
            for (const std::size_t receiver : sender.receivers)
                send(sender.log, possible[receiver]);
        }
    }
    m_leaders.push_back(m_weakestLeader);
}

Judgement Fates::judge(EntryId entry)
{
    const auto hasIt = [&](EntryId log) { return m_prospects.tree.has(log, entry); };
    if (std::ranges::all_of(m_leaders, hasIt))
        return {Fate::Safe};
    if (std::ranges::none_of(m_leaders, hasIt))
        return {Fate::Doomed};
    Judgement judgement{Fate::Open, futureWhere(entry, true), futureWhere(entry, false)};
    if (!judgement.keeps || !judgement.loses)
        judgement.fate = Fate::Undecided;
    return judgement;
}

std::optional<Future> Fates::futureWhere(EntryId entry, bool isKept)
{
    const auto isWanted = [&](EntryId log) { return m_prospects.tree.has(log, entry) == isKept; };
    std::vector<bool> key{isKept};
    for (const EntryId leader : m_leaders)
        key.push_back(isWanted(leader));
    // Neighboring entries share their futures, unless the last winner's log ends between them.
    const auto [place, isNew] = m_futures.try_emplace(key);
    std::optional<Future>& future = place->second;
    if (isNew || (future && !isWanted(future->rounds.back().log)))
        future = FutureSearch(m_prospects.tree, isWanted).from(m_prospects.starts);
    return future;
}

Text Fates::proofOf(Fate fate, const Namer& nameOfVoter) const
{
    TextList guards;
    for (std::size_t i = 0; i < m_lowest.size(); ++i) {
        if (m_lowest[i] >= m_weakestLeader)
            guards.push_back(nameOfVoter(i));
    }
    const Text bound = PositionTr::tr("Every majority includes one of these nodes: %1. They vote only for a "
                                      "log that ends in term %3 at index %2 or later, or in a later term. No "
                                      "leader can change that by overwriting their entries.")
                           .arg(Text::join(guards, ", "), m_weakestLeader.index, m_weakestLeader.term);
    return (fate == Fate::Safe
                ? PositionTr::tr("%1 Every such log has this entry, so every future leader has it.")
                : PositionTr::tr("%1 No such log has this entry, so no future leader has it."))
        .arg(bound);
}

Text Fates::undecidedWords()
{
    return PositionTr::tr(
               "Raftarium has no proof that the entry is safe or doomed. It tried up to %1 ways for leaders "
               "to overwrite entries, and did not find both a future that keeps it and one that loses it.")
        .arg(maxFutureStates);
}

Text Fates::storyOf(const Future& future, bool keeps, const Namer& nameOfVoter)
{
    const Text winner = nameOfVoter(future.rounds.back().candidate);
    Text story = future.rounds.size() == 1
        ? (keeps ? PositionTr::tr("%1 has the entry, and can win an election and commit it.")
                 : PositionTr::tr("%1 lacks the entry, and can win an election and overwrite it."))
        : (keeps ? PositionTr::tr("Then %1, which has the entry, can win and commit it.")
                 : PositionTr::tr("Then %1, which lacks the entry, can win and overwrite it."));
    story = story.arg(winner);
    for (auto round = future.rounds.rbegin() + 1; round != future.rounds.rend(); ++round) {
        TextList followers;
        for (const auto& [follower, log] : round->sent)
            followers.push_back(nameOfVoter(follower));
        story = PositionTr::tr("%1 can win an election, overwrite entries on %2, and crash. %3")
                    .arg(nameOfVoter(round->candidate), Text::list(followers), story);
    }
    return story;
}

} // namespace raft::position
