// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/finder.h"

#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/harm/stall.h"
#include "raftcore/scenario/harm/verdict.h"
#include "raftcore/scenario/harm/widen.h"

#include <algorithm>

namespace raft::harm {

namespace {

constexpr std::size_t fewestChosenNodes = 3;
constexpr std::size_t maxChosenNodes = 5;

// The limits are amounts of work and not times, so that every machine gives the same verdict. docs/break-it.md has
// what they cost.
constexpr std::uint64_t maxWork = 4'500'000;
constexpr std::uint64_t maxWorkWithArgument = 1'500'000; // The search then only backs up what we know.
constexpr std::uint64_t workForShorterRun = 400'000;     // after the first harm

// The moves that a deviation needs get most of the work, and so does the smallest cluster, whose runs are the easiest
// to follow.
constexpr std::uint64_t favoredShare = 8;

RuleBook playedRules(const std::vector<Rule>& deviations)
{
    RuleBook rules = rulesOf(RuleSet::Basic);
    for (const Rule rule : deviations)
        deviate(rules, rule);
    // Under Basic, a heartbeat carries the entries that repair a log, before a follower could commit the wrong ones.
    rules.set(Rule::Pipelining, !rules.isOn(Rule::CommitWithinMatch));
    return rules;
}

std::vector<std::size_t> sizesToSearch(const RuleBook& rules, std::size_t nodes, std::size_t quorum)
{
    if (nodes > fewestChosenNodes && quorum == 0 && argumentsFor(rules, nodes).empty())
        return {fewestChosenNodes, nodes};
    if (nodes != 0)
        return {nodes};
    std::vector<std::size_t> sizes{std::max(fewestChosenNodes, quorum)};
    while (sizes.back() < maxChosenNodes)
        sizes.push_back(sizes.back() + 1);
    return sizes;
}

} // namespace

std::vector<Rule> deviationsFromBasic(const RuleBook& rules)
{
    std::vector<Rule> deviations = deviationsOf(rules);
    std::erase_if(deviations, [basic = rulesOf(RuleSet::Basic)](Rule rule) {
        return basic.isOn(rule) == isChange(rule);
    });
    return deviations;
}

std::size_t nodesToSearch(const RuleBook& rules, std::size_t voters)
{
    const bool hasQuorum = rules.votesToWin() != 0 || rules.copiesToCommit() != 0;
    return hasQuorum && voters <= maxNodes ? voters : 0;
}

Result<HarmFinder> HarmFinder::create(const RuleBook& rules, std::size_t nodes)
{
    const std::size_t quorum = std::max(rules.votesToWin(), rules.copiesToCommit());
    if (nodes > maxNodes || quorum > maxNodes)
        return Error{HarmTr::tr("the search takes at most %1 nodes").arg(maxNodes)};
    if (nodes != 0 && quorum > nodes)
        return Error{HarmTr::tr("a quorum of %1 needs at least as many nodes").arg(quorum)};
    const std::vector<std::size_t> sizes = sizesToSearch(rules, nodes, quorum);

    HarmFinder finder;
    const std::vector<Rule> deviations = deviationsFromBasic(rules);
    finder.m_rules = playedRules(deviations);
    const auto isBeyondMoves = [](Rule rule) { return !movesThatReach(rule); };
    if (!deviations.empty() && std::ranges::all_of(deviations, isBeyondMoves))
        return finder;
    const MoreMoves needed = movesFor(finder.m_rules);
    std::vector<MoreMoves> choices{{}, {.disks = true}, {.lateMessages = true}};
    if (needed.disks && needed.lateMessages)
        choices.push_back(needed);
    finder.m_maxWork = maxWorkWithArgument;
    for (const std::size_t size : sizes) {
        Game& game = *finder.m_games.emplace_back(std::make_unique<Game>(size, finder.m_rules));
        for (const MoreMoves more : choices) {
            const std::uint64_t share =
                (more == needed ? favoredShare : 1) * (size == sizes.front() ? favoredShare : 1);
            finder.m_lanes.push_back({&game, more, share, Search(game.model(), game.model().start(), more)});
        }
        if (argumentsFor(finder.m_rules, size).empty())
            finder.m_maxWork = maxWork;
    }
    finder.m_chosen = nodes != 0 ? finder.m_games.back().get() : nullptr;
    return finder;
}

const HarmFinder::Lane* HarmFinder::shortestHarm() const
{
    const Lane* best = nullptr;
    for (const Lane& lane : m_lanes) {
        if (lane.harm && (best == nullptr || lane.moves() < best->moves()))
            best = &lane;
    }
    return best;
}

// The lane that is furthest behind its share. After the first harm, a lane goes on only while it could find a shorter run.
HarmFinder::Lane* HarmFinder::nextLane()
{
    const Lane* best = shortestHarm();
    Lane* next = nullptr;
    for (Lane& lane : m_lanes) {
        if (lane.search.isOver() || (best != nullptr && lane.search.depth() + 1 >= best->moves()))
            continue;
        if (next == nullptr || lane.search.work() * next->share < next->search.work() * lane.share)
            next = &lane;
    }
    std::size_t states = 0;
    for (const auto& game : m_games)
        states += game->model().nodeStates();
    return m_work < m_maxWork && states < maxNodeStates ? next : nullptr;
}

void HarmFinder::noteHarm(Lane& lane)
{
    lane.harm = lane.search.harm();
    if (lane.harm && m_chosen != nullptr && lane.game != m_chosen)
        lane.harm = widened(*lane.harm, lane.game->model(), m_chosen->model());
    if (lane.harm)
        m_maxWork = std::min(m_maxWork, m_work + workForShorterRun);
}

bool HarmFinder::advance(std::uint64_t work)
{
    for (const std::uint64_t begin = m_work; m_work - begin < work;) {
        Lane* lane = nextLane();
        if (lane == nullptr)
            return false;
        const std::uint64_t before = lane->search.work();
        lane->search.expand();
        m_work += lane->search.work() - before;
        noteHarm(*lane);
    }
    return true;
}

double HarmFinder::progress() const
{
    return m_work < m_maxWork ? static_cast<double>(m_work) / static_cast<double>(m_maxWork) : 1;
}

Findings HarmFinder::takeFindings()
{
    Findings findings{m_rules};
    const auto isAskedFor = [this](const Game* game) { return m_chosen == nullptr || game == m_chosen; };
    for (const Lane& lane : m_lanes) {
        if (isAskedFor(lane.game))
            findings.looked.push_back({lane.game->model().size(), lane.more, lane.search.depth()});
        else if (lane.search.harm())
            findings.harmsFewerNodes = true;
    }
    const auto record = [&findings](Game& game, const Path& path) {
        game.play(path);
        findings.nodes = game.model().size();
        for (const Game::Turn& turn : game.turns())
            findings.moves.push_back(turn.move);
    };
    if (const Lane* best = shortestHarm()) {
        findings.harmsFewerNodes = !isAskedFor(best->game);
        record(m_chosen != nullptr ? *m_chosen : *best->game, best->harm.value_or(Path()));
        return findings;
    }
    for (const auto& game : m_games) {
        if (std::optional<Stall> stall = isAskedFor(game.get()) ? findStall(game->model()) : std::nullopt) {
            const Move first = game->unpacked(stall->attempts.front());
            findings.stalled = first.reaches;
            findings.stalled.insert(findings.stalled.begin(), first.node);
            stall->before.insert(stall->before.end(), stall->attempts.begin(), stall->attempts.end());
            record(*game, stall->before);
            break;
        }
    }
    return findings;
}

} // namespace raft::harm
