// SPDX-License-Identifier: MIT
#include "raftcore/scenario/practice.h"

#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/report.h"
#include "raftcore/network/coin.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/scenario/positionlesson.h"

#include <algorithm>
#include <set>
#include <utility>

namespace raft::scenario {

using position::Demonstration;
using position::EntryId;
using position::Fate;
using position::Nodes;
using position::Position;
using position::PositionTr;
using position::Terms;

namespace {

// As in Figure 8, and small enough to work out in one's head.
constexpr std::size_t practiceNodes = 5;
constexpr std::uint64_t practiceTerms = 4;
constexpr std::size_t longestPracticeLog = 5;

struct Puzzle {
    position::Report report;
    EntryId entry;
    std::size_t changedNode = 0; // The first question is about another log for this node.
    position::Report changed;
};

class PuzzleDrawer {
public:
    explicit PuzzleDrawer(std::uint64_t seed) : m_seed(seed) { }

    // The answers are chosen first, so that each is equally likely.
    Puzzle draw()
    {
        const auto fate = static_cast<Fate>(below(3));
        const bool isChangePossible = below(2) == 0;
        for (;;) {
            Puzzle puzzle{position::reportOn(randomPosition()), {}, below(practiceNodes), {}};
            const auto entry =
                std::ranges::find_if(puzzle.report.entries, [&](const position::EntryFate& each) {
                    return each.judgement.fate == fate && misleads(puzzle.report, each);
                });
            if (puzzle.report.occurrence.isPossible != true || entry == puzzle.report.entries.end()
                || puzzle.report.electable().size() == practiceNodes)
                continue;
            puzzle.entry = entry->entry;
            Position changed = puzzle.report.position;
            Terms& log = *changed[puzzle.changedNode].log;
            log.resize(log.size() - below(std::min<std::size_t>(log.size(), 2)));
            log.push_back(log.back() + below(practiceTerms + 2 - log.back()));
            puzzle.changed = position::reportOn(changed);
            const auto isNew = [&](const position::Node& node) { return node.log != log; };
            if (puzzle.changed.occurrence.isPossible == isChangePossible
                && std::ranges::all_of(puzzle.report.position, isNew))
                return puzzle;
        }
    }

    std::size_t below(std::uint64_t limit)
    {
        return static_cast<std::size_t>(coinBelow(drawCoin(m_seed, CoinStream::Trial, 0, ++m_drawn), limit));
    }

private:
    // Each term continues one of the earlier logs.
    Position randomPosition()
    {
        std::vector<Terms> logs{{1}, {1, 1}};
        for (std::uint64_t term = 2; term <= practiceTerms; ++term) {
            Terms log = logs[below(logs.size())];
            for (std::size_t count = 1 + below(3); count > 0 && log.size() < longestPracticeLog; --count) {
                log.push_back(term);
                logs.push_back(log);
            }
        }
        Position position(practiceNodes);
        for (position::Node& node : position)
            node.log = logs[below(logs.size())];
        return position;
    }

    // Counting copies gives the wrong idea of the entry: it is open on a majority, doomed on two nodes, or safe
    // although another entry competes for its index.
    static bool misleads(const position::Report& report, const position::EntryFate& told)
    {
        const EntryId entry = told.entry;
        std::size_t copies = 0;
        std::size_t rivals = 0;
        for (const position::Node& node : report.position) {
            if (node.log->size() >= entry.index)
                ++((*node.log)[static_cast<std::size_t>(entry.index - 1)] == entry.term ? copies : rivals);
        }
        const Fate fate = told.judgement.fate;
        return rivals > 0
            && (fate == Fate::Open ? 2 * copies > practiceNodes : fate == Fate::Safe || copies > 1);
    }

    std::uint64_t m_seed, m_drawn = 0;
};

// The right set of winners, and those that common mistakes give.
std::set<Nodes> guessesOfWinners(const position::Report& report)
{
    const auto winnersBy = [&](const auto& rank, std::size_t needed) {
        Nodes winners;
        for (std::size_t i = 0; i < practiceNodes; ++i) {
            const auto votes = std::ranges::count_if(report.position, [&](const position::Node& voter) {
                return rank(*voter.log) <= rank(*report.position[i].log);
            });
            if (std::cmp_greater_equal(votes, needed))
                winners.push_back(i);
        }
        return winners;
    };
    const std::size_t majority = majorityOf(practiceNodes);
    constexpr std::size_t offered = 4;
    std::set<Nodes> guesses{report.electable()};
    for (const Nodes& guess : {winnersBy([](const Terms& log) { return log.size(); }, majority),
                               winnersBy(position::lastOf, practiceNodes),
                               winnersBy([](const Terms& log) { return log.back(); }, majority),
                               winnersBy(position::lastOf, majority - 1), winnersBy(position::lastOf, 1)}) {
        if (guesses.size() < offered)
            guesses.insert(guess);
    }
    return guesses;
}

class PracticeWriter {
public:
    PracticeWriter(Scenario& lesson, Puzzle puzzle) : m_lesson(lesson), m_puzzle(std::move(puzzle)) { }

    void write()
    {
        Scenario start = lessonAt(logs());
        start.cluster.seed = m_lesson.cluster.seed;
        m_lesson.cluster = start.cluster;
        m_lesson.variants.clear();
        m_lesson.steps.clear();
        Step step = start.steps.back();
        step.in = {std::string(standard)};
        for (const Question& question : {askOccurrence(), askWinners(), askFate()}) {
            step.ask = question;
            m_lesson.steps.push_back(step);
            step.until = *conditionFromText(R"({"after":"1ms"})");
        }
        m_lesson.steps.insert(m_lesson.steps.end(), m_refutations.begin(), m_refutations.end());
    }

private:
    [[nodiscard]] const Position& logs() const { return m_puzzle.report.position; }

    AnswerKey refutedBy(Scenario run, const Text& why)
    {
        const std::string name = "run-" + std::to_string(m_lesson.variants.size() + 1);
        for (std::size_t i = 0; i < practiceNodes; ++i)
            run.cluster.disks.try_emplace(
                position::idOf(i)); // A variant keeps the disks that it does not name.
        m_lesson.variants.push_back({name, run.title, {}, run.cluster, toJson(run.cluster)});
        std::ranges::find_if(run.steps, [](const Step& step) { return !step.caption.empty(); })->why =
            PositionTr::tr("Your answer was not right. %1").arg(why);
        run.steps.back().expect = run.expect;
        for (Step& step : run.steps) {
            step.in = {name};
            m_refutations.push_back(std::move(step));
        }
        return {why, std::nullopt, name};
    }

    Question askOccurrence()
    {
        const position::Occurrence& occurrence = m_puzzle.changed.occurrence;
        const Text name = position::nameOf(m_puzzle.changedNode);
        TextList terms;
        for (const std::uint64_t term : *m_puzzle.changed.position[m_puzzle.changedNode].log)
            terms.emplace_back(std::to_string(term));
        const Text log = Text::join(terms, ",\xC2\xA0"); // A line does not break there.
        Question question{{},
                          PositionTr::tr("Suppose that the entries of %1 had the terms %2 instead. Can these "
                                         "logs occur, with any current terms?")
                              .arg(name, log),
                          {PositionTr::tr("Yes"), PositionTr::tr("No")},
                          *occurrence.isPossible ? 0U : 1U,
                          occurrence.reason,
                          {{}, {}}};
        if (*occurrence.isPossible)
            question.keys[1] = refutedBy(*lessonOf({m_puzzle.changed.position}),
                                         PositionTr::tr("This run gives %1 the terms %2.").arg(name, log));
        else
            question.keys[0].why = occurrence.reason;
        return question;
    }

    [[nodiscard]] Text candidacyWords(std::size_t node) const
    {
        return std::ranges::find(m_puzzle.report.candidacies, node, &position::Candidacy::node)->sentence;
    }

    Question askWinners()
    {
        const Nodes winners = m_puzzle.report.electable();
        Question question{{}, position::questionOfElection(), {}, 0, m_puzzle.report.order};
        for (const Nodes& guess : guessesOfWinners(m_puzzle.report)) {
            Nodes misjudged;
            std::ranges::set_symmetric_difference(guess, winners, std::back_inserter(misjudged));
            if (misjudged.empty())
                question.right = question.answers.size();
            question.answers.push_back(position::namesOf(guess));
            question.keys.push_back(misjudged.empty() ? AnswerKey()
                                                      : refutedBy(lessonOfElection(logs(), misjudged.front()),
                                                                  candidacyWords(misjudged.front())));
        }
        return question;
    }

    Question askFate()
    {
        const EntryId entry = m_puzzle.entry;
        const position::EntryFate& told = *m_puzzle.report.find(entry);
        const Fate fate = told.judgement.fate;
        Question question{
            {},
            position::questionOfFate(entry),
            {PositionTr::tr("Safe: no future loses it"), PositionTr::tr("Open: it can be kept or lost"),
             PositionTr::tr("Doomed: no future keeps it")},
            static_cast<std::size_t>(fate),
            fate == Fate::Open ? PositionTr::tr("%1 %2", "two sentences").arg(told.keeps, told.loses)
                               : told.argument,
            {{}, {}, {}}};
        if (fate != Fate::Safe)
            question.keys[0] = refutedBy(*lessonOf({logs(), Demonstration::Kind::Loses, entry}),
                                         PositionTr::tr("This run loses the entry."));
        if (fate != Fate::Doomed)
            question.keys[2] = refutedBy(*lessonOf({logs(), Demonstration::Kind::Keeps, entry}),
                                         PositionTr::tr("This run commits the entry."));
        if (fate == Fate::Open)
            return question;
        // No run can show that a future is impossible, but the best node on the other side loses its election.
        const position::LogTree tree = position::prospectsOf(logs()).tree;
        const auto best =
            std::ranges::find_if(m_puzzle.report.candidacies, [&](const position::Candidacy& each) {
                return tree.has(position::lastOf(*logs()[each.node].log), entry) == (fate == Fate::Doomed);
            });
        question.keys[1] = refutedBy(
            lessonOfElection(logs(), best->node),
            (fate == Fate::Safe
                 ? PositionTr::tr("Of the nodes that lack the entry, %1 has the most up-to-date log.")
                 : PositionTr::tr("Of the nodes that have the entry, %1 has the most up-to-date log."))
                .arg(position::nameOf(best->node)));
        return question;
    }

    Scenario& m_lesson;
    Puzzle m_puzzle;
    std::vector<Step> m_refutations;
};

} // namespace

Scenario drawPractice(Scenario lesson, std::uint64_t seed)
{
    lesson.isPractice = true;
    lesson.cluster.seed = seed;
    PracticeWriter(lesson, PuzzleDrawer(seed).draw()).write();
    return lesson;
}

} // namespace raft::scenario
