// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/finder.h"

#include "raftcore/analysis/narration/rules.h"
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

// The limits are amounts of work and not times, so that every machine gives the same verdict. docs/reference/break-it.md has
// what they cost.
constexpr std::uint64_t maxWork = 4'500'000;
constexpr std::uint64_t maxWorkWithArgument = 1'500'000; // The search then only backs up what we know.
constexpr std::uint64_t workForShorterRun = 400'000;     // after the first harm
constexpr std::uint64_t workBeforeWidening = 100'000;    // Most runs are found by then.

// The moves that a deviation needs get most of the work, and so does the smallest cluster, whose runs are the easiest
// to follow.
constexpr std::uint64_t favoredShare = 8;

RuleBook playedRules(const std::vector<Rule>& deviations)
{
    RuleBook rules = rulesOf(RuleSet::Basic);
    for (const Rule rule : deviations)
        deviate(rules, rule);
    // Under Basic, a heartbeat carries the entries that repair a log, before a follower could commit the wrong ones.
    rules.set(Rule::Pipelining,
              !rules.isOn(Rule::CommitWithinMatch) && !std::ranges::contains(deviations, Rule::Pipelining));
    return rules;
}

std::vector<std::size_t> sizesToSearch(std::size_t nodes, std::size_t quorum)
{
    if (nodes != 0)
        return {nodes};
    std::vector<std::size_t> sizes{std::max(fewestChosenNodes, quorum)};
    while (sizes.back() < maxChosenNodes)
        sizes.push_back(sizes.back() + 1);
    return sizes;
}

// The size at which the search soon finds the harm of this deviation alone; 0 if there is none.
std::size_t sizeOfHarm(Rule deviation)
{
    if (deviation == Rule::CountVotersOnce) // Among three, a single vote is enough anyway.
        return maxChosenNodes;
    for (std::size_t size = fewestChosenNodes; movesThatReach(deviation) && size <= maxChosenNodes; ++size) {
        if (argumentsFor(playedRules({deviation}), size).empty())
            return size;
    }
    return 0;
}

std::vector<Rule> deviationsFrom(RuleSet set, const RuleBook& rules)
{
    std::vector<Rule> deviations = deviationsOf(rules);
    std::erase_if(deviations,
                  [usual = rulesOf(set)](Rule rule) { return usual.isOn(rule) == isChange(rule); });
    return deviations;
}

} // namespace

std::vector<Rule> deviationsFromBasic(const RuleBook& rules)
{
    return deviationsFrom(RuleSet::Basic, rules);
}

std::vector<Rule> deviationsFromSet(const RuleBook& rules)
{
    return deviationsFrom(nearestRuleSet(rules), rules);
}

std::size_t nodesToSearch(const RuleBook& rules, std::size_t voters)
{
    const bool hasQuorum = rules.votesToWin() != 0 || rules.copiesToCommit() != 0;
    return hasQuorum && voters <= maxNodes ? voters : 0;
}

Result<HarmFinder> HarmFinder::create(const std::vector<Rule>& deviations, std::size_t nodes)
{
    if (const auto pair = contradictionIn(deviations))
        return Error{HarmTr::tr("“%1” and “%2” change the same line; choose one")
                         .arg(ui::rules::title(pair->first), ui::rules::title(pair->second))};
    const RuleBook rules = playedRules(deviations);
    const std::size_t quorum = std::max(rules.votesToWin(), rules.copiesToCommit());
    if (nodes > maxNodes || quorum > maxNodes)
        return Error{HarmTr::tr("the search takes at most %1 nodes").arg(maxNodes)};
    if (nodes != 0 && quorum > nodes)
        return Error{HarmTr::tr("a quorum of %1 needs at least as many nodes").arg(quorum)};

    HarmFinder finder;
    finder.m_findings = {deviations, sizesToSearch(nodes, quorum), {rules}};
    const auto isBeyondMoves = [](Rule rule) { return !movesThatReach(rule); };
    if (nodes != 1 && !deviations.empty() && std::ranges::all_of(deviations, isBeyondMoves))
        return finder;
    const MoreMoves needed = movesFor(rules);
    std::vector<MoreMoves> choices{{}, {.disks = true}, {.lateMessages = true}};
    if (needed.disks && needed.lateMessages)
        choices.push_back(needed);
    finder.m_maxWork = maxWorkWithArgument;
    for (const std::size_t size : finder.m_findings.sizes) {
        Model& model = *finder.m_models.emplace_back(std::make_unique<Model>(size, rules));
        for (const MoreMoves more : choices) {
            const std::uint64_t share =
                (more == needed ? favoredShare : 1) * (finder.m_models.size() == 1 ? favoredShare : 1);
            finder.m_lanes.push_back({&model, more, share, Search(model, model.start(), more)});
        }
        if (argumentsFor(rules, size).empty())
            finder.m_maxWork = maxWork;
    }
    if (finder.m_maxWork == maxWork)
        finder.addDonors();
    return finder;
}

void HarmFinder::addDonors()
{
    std::vector<Rule> all = m_findings.deviations;
    if (std::ranges::any_of(all, isQuorumChange)) {
        // All quorums that do not overlap fail in one of these two ways.
        all.push_back(Rule::Copies1);
        all.push_back(Rule::Votes1);
    }
    for (const Rule rule : all) {
        const RuleBook alone = playedRules({rule});
        const std::size_t size = sizeOfHarm(rule);
        if (size == 0 || (alone == m_findings.run.rules && std::ranges::contains(m_findings.sizes, size)))
            continue;
        auto game = std::make_unique<Game>(size, alone);
        Search search = game->searchFromHere();
        m_donors.push_back({std::move(game), std::move(search)});
    }
}

std::uint64_t HarmFinder::advanceDonor()
{
    auto& [game, search] = m_donors.back();
    if (const std::uint64_t before = search.work(); !search.isOver() && before < maxWork) {
        search.expand();
        return search.work() - before;
    }
    game->play(search.harm().value_or(Path()));
    const RuleBook& alone = game->raftAt(0).rules();
    if (std::ranges::contains(m_findings.deviations, deviationsFromBasic(alone).front()))
        m_findings.alone = {alone, game->model().size(), game->moves()};
    for (const std::size_t size : m_findings.sizes)
        noteHarm(size, widened(*game, size, m_findings.run.rules), true);
    m_donors.pop_back();
    return workOfOneSlice;
}

// The lane that is furthest behind its share. After the first harm, a lane goes on only while it could find a shorter run.
HarmFinder::Lane* HarmFinder::nextLane()
{
    const std::size_t shortest = m_findings.run.moves.size();
    Lane* next = nullptr;
    for (Lane& lane : m_lanes) {
        if (lane.search.isOver() || (shortest != 0 && lane.search.depth() + 1 >= shortest))
            continue;
        if (next == nullptr || lane.search.work() * next->share < next->search.work() * lane.share)
            next = &lane;
    }
    std::size_t states = 0;
    for (const auto& model : m_models)
        states += model->nodeStates();
    return m_work < m_maxWork && states < maxNodeStates ? next : nullptr;
}

void HarmFinder::noteHarm(std::size_t nodes, std::vector<Move> moves, bool isWidened)
{
    FoundRun& run = m_findings.run;
    if (moves.empty() || (!run.moves.empty() && run.moves.size() <= moves.size()))
        return;
    run.nodes = nodes;
    run.moves = std::move(moves);
    m_findings.isWidened = isWidened;
    m_maxWork = std::min(m_maxWork, m_work + workForShorterRun);
}

bool HarmFinder::advance(std::uint64_t work)
{
    for (std::uint64_t done = 0; done < work;) {
        Lane* lane = nextLane();
        if (!m_donors.empty() && m_findings.run.moves.empty()
            && (lane == nullptr || m_work >= workBeforeWidening)) {
            done += advanceDonor();
            continue;
        }
        if (lane == nullptr)
            return false;
        const std::uint64_t before = lane->search.work();
        lane->search.expand();
        m_work += lane->search.work() - before;
        done += lane->search.work() - before;
        if (const std::optional<Path>& path = lane->search.harm())
            noteHarm(lane->model->size(), movesOfPath(*path, *lane->model), false);
    }
    return true;
}

double HarmFinder::progress() const
{
    return m_work < m_maxWork ? static_cast<double>(m_work) / static_cast<double>(m_maxWork) : 1;
}

Findings HarmFinder::takeFindings()
{
    for (const Lane& lane : m_lanes)
        m_findings.looked.push_back({lane.model->size(), lane.more, lane.search.depth()});
    for (const auto& model : m_models) {
        if (std::optional<Stall> stall = m_findings.run.moves.empty() ? findStall(*model) : std::nullopt) {
            Path path = stall->before;
            path.append_range(stall->attempts);
            m_findings.run.nodes = model->size();
            m_findings.run.moves = movesOfPath(path, *model);
            const Move& first = m_findings.run.moves.at(stall->before.size());
            m_findings.stalled = first.reaches;
            m_findings.stalled.insert(m_findings.stalled.begin(), first.node);
        }
    }
    return std::move(m_findings);
}

} // namespace raft::harm
