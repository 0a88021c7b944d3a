// SPDX-License-Identifier: MIT
#include "raftcore/scenario/practice.h"

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/quiz.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/report.h"
#include "raftcore/network/coin.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/scenario/planwriter.h"
#include "raftcore/scenario/positionlesson.h"

#include <algorithm>
#include <ranges>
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
    // The former first question is about these logs, in which one node has another last entry.
    Position changed{};
    std::size_t changedNode = 0;
};

constexpr std::string_view formerVariantPrefix = "run-";
constexpr std::size_t offeredWinners = 4;

class PuzzleDrawer {
public:
    explicit PuzzleDrawer(std::uint64_t seed) : m_seed(seed) { }

    // The answers are chosen first, so that each is equally likely.
    Puzzle draw()
    {
        const auto fate = static_cast<Fate>(below(3));
        const bool isChangePossible = below(2) == 0;
        for (;;) {
            Puzzle puzzle{position::reportOn(randomPosition()), {}};
            puzzle.changedNode = below(practiceNodes);
            const auto entry =
                std::ranges::find_if(puzzle.report.entries, [&](const position::EntryFate& each) {
                    return each.judgement.fate == fate && misleads(puzzle.report, each);
                });
            if (puzzle.report.occurrence.isPossible != true || entry == puzzle.report.entries.end()
                || puzzle.report.electable().size() == practiceNodes)
                continue;
            puzzle.entry = entry->entry;
            if (changeLog(puzzle, isChangePossible))
                return puzzle;
        }
    }

    std::size_t below(std::uint64_t limit)
    {
        return static_cast<std::size_t>(coinBelow(drawCoin(m_seed, CoinStream::Trial, 0, ++m_drawn), limit));
    }

private:
    // Returns whether the changed logs can occur, or cannot, as wanted. Links and saved runs name their logs by the seed
    // alone, so no draw may be left out.
    bool changeLog(Puzzle& puzzle, bool isPossible)
    {
        const Position& position = puzzle.report.position;
        Position& changed = puzzle.changed = position;
        Terms& log = *changed[puzzle.changedNode].log;
        log.resize(log.size() - below(std::min<std::size_t>(log.size(), 2)));
        log.push_back(log.back() + below(practiceTerms + 2 - log.back()));
        return !std::ranges::contains(position, log, &position::Node::log)
            && (position::objectionTo(changed) ? !isPossible
                                               : isPossible && position::findHistory(changed).plan);
    }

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

// The right set of winners, and others of the same size: the longest logs, and random nodes.
std::set<Nodes> guessesOfWinners(const position::Report& report, PuzzleDrawer& drawer)
{
    const Nodes winners = report.electable();
    std::set<Nodes> guesses{winners};
    Nodes nodes = std::views::iota(0UZ, practiceNodes) | std::ranges::to<std::vector>();
    std::ranges::stable_sort(nodes, std::greater(),
                             [&](std::size_t node) { return report.position[node].log->size(); });
    while (guesses.size() < offeredWinners) {
        Nodes guess(nodes.begin(), nodes.begin() + std::ssize(winners));
        std::ranges::sort(guess);
        guesses.insert(guess);
        for (std::size_t i = 1; i < nodes.size(); ++i)
            std::swap(nodes[i], nodes[drawer.below(i + 1)]);
    }
    return guesses;
}

// The right set of winners, and those that common mistakes give.
std::set<Nodes> formerGuessesOfWinners(const position::Report& report)
{
    const auto winnersBy = [&](const auto& rank, std::size_t needed) {
        return position::nodesWhere(report.position, [&](const position::Node& candidate) {
            const auto grants = [&](const position::Node& voter) {
                return rank(*voter.log) <= rank(*candidate.log);
            };
            return std::cmp_greater_equal(std::ranges::count_if(report.position, grants), needed);
        });
    };
    const std::size_t majority = majorityOf(practiceNodes);
    std::set<Nodes> guesses{report.electable()};
    for (const Nodes& guess : {winnersBy([](const Terms& log) { return log.size(); }, majority),
                               winnersBy(position::lastOf, practiceNodes),
                               winnersBy([](const Terms& log) { return log.back(); }, majority),
                               winnersBy(position::lastOf, majority - 1), winnersBy(position::lastOf, 1)}) {
        if (guesses.size() < offeredWinners)
            guesses.insert(guess);
    }
    return guesses;
}

class PracticeWriter {
public:
    PracticeWriter(Scenario& lesson, std::uint64_t seed)
        : m_lesson(lesson)
        , m_drawer(seed)
        , m_puzzle(m_drawer.draw())
    { }

    void write()
    {
        Scenario start = lessonAt(logs());
        start.cluster.seed = m_lesson.cluster.seed;
        m_lesson.cluster = start.cluster;
        m_lesson.variants.clear();
        m_lesson.steps.clear();
        Step step = start.steps.back();
        step.in = {std::string(standard)};
        for (const Question& question :
             {isFormer() ? askFormerOccurrence() : askElection(), askWinners(), askFate()}) {
            step.ask = question;
            m_lesson.steps.push_back(step);
            step.until = *conditionFromText(R"({"after":"1ms"})");
        }
        if (!isFormer())
            addRepair();
        m_lesson.steps.append_range(m_refutations);
    }

private:
    [[nodiscard]] const Position& logs() const { return m_puzzle.report.position; }
    [[nodiscard]] bool isFormer() const { return m_lesson.hasFormerQuestions; }

    AnswerKey refutedBy(Scenario run, const Text& why)
    {
        const std::string name = std::string(isFormer() ? formerVariantPrefix : "refutation-")
            + std::to_string(m_lesson.variants.size() + 1);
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

    Question askFormerOccurrence()
    {
        const position::Occurrence occurrence = position::reportOn(m_puzzle.changed).occurrence;
        const Text name = position::nameOf(m_puzzle.changedNode);
        TextList terms;
        for (const std::uint64_t term : *m_puzzle.changed[m_puzzle.changedNode].log)
            terms.emplace_back(std::to_string(term));
        const Text log = Text::join(terms, ",\xC2\xA0"); // A line does not break there.
        Question question{{},
                          PositionTr::tr("Suppose that the entries of %1 had the terms %2 instead. Can these "
                                         "logs occur, with any current terms?")
                              .arg(name, log),
                          {PositionTr::tr("Yes"), PositionTr::tr("No")},
                          {occurrence.plan ? 0U : 1U},
                          occurrence.reason,
                          {{}, {}}};
        if (occurrence.plan)
            question.keys[1] = refutedBy(*lessonOf({m_puzzle.changed}),
                                         PositionTr::tr("This run gives %1 the terms %2.").arg(name, log));
        return question;
    }

    // Every argument about whether logs can occur begins with this.
    [[nodiscard]] Question askElection() const
    {
        const std::size_t node = m_puzzle.report.candidacies.front().node;
        const Terms& log = *logs()[node].log;
        const auto before = static_cast<std::size_t>(std::ranges::find(log, log.back()) - log.begin());
        Question question{
            {},
            PositionTr::tr("How many entries did the leader of term %1 have when it was elected?")
                .arg(log.back()),
            {},
            {before},
            PositionTr::tr("The entries of term %1 begin at index %2, as %3 shows, and a leader only appends "
                           "to its log (§5.3).")
                .arg(log.back(), before + 1, position::nameOf(node))};
        for (std::size_t count = 0; count <= longestPracticeLog; ++count) {
            question.answers.push_back(std::to_string(count));
            question.keys.push_back(
                {count == before
                     ? Text()
                     : PositionTr::tr("Its first own entry would then have index %1.").arg(count + 1),
                 {}});
        }
        return question;
    }

    // One question about each kind of decision that the nodes take in this run.
    std::vector<ui::quiz::StepQuestion> chooseQuestions(const std::shared_ptr<trace::TraceStore>& run,
                                                        const index::RunIndex& index)
    {
        using ui::quiz::Kind;
        trace::History history(run);
        ui::quiz::Quiz quiz;
        std::map<Kind::Decision, std::map<Kind, ui::quiz::StepQuestion>> found;
        for (std::uint64_t n = 0; const auto* question = quiz.ask(n, run->size(), history, index);
             n = question->event)
            found[question->kind.decision].emplace(question->kind, *question);
        std::vector<ui::quiz::StepQuestion> chosen;
        chosen.reserve(found.size());
        for (const auto& [decision, byKind] : found)
            chosen.push_back(
                std::next(byKind.begin(), static_cast<std::ptrdiff_t>(m_drawer.below(byKind.size())))
                    ->second);
        return chosen;
    }

    // The weakest node that can win gets both kinds of votes, and has the most to repair.
    void addRepair()
    {
        using namespace std::chrono_literals;
        constexpr Time electionAt = 10ms, writeAt = 190ms, end = 225ms; // The longest repair fits in between.
        const auto& ranked = m_puzzle.report.candidacies;
        const std::size_t leader = ranked[m_puzzle.report.electable().size() - 1].node;
        const NodeId id = position::idOf(leader);
        std::map<std::pair<Time, std::uint64_t>, Step> steps; // by the time and the event that each waits for
        steps[{electionAt, 0}].commands = {cluster::command::TimeOutNode{id}};
        steps[{writeAt, 0}].commands = {cluster::command::AppendCommand{id, "you", {"set x 1"}, {}, {}}};
        steps[{end, 0}].caption =
            PositionTr::tr("%1 has won, repaired the other logs, and committed a new entry.")
                .arg(position::nameOf(leader));

        cluster::Lab lab(m_lesson.cluster);
        for (const auto& [at, step] : steps) {
            lab.runUntil(at.first);
            for (const cluster::Command& command : step.commands)
                (void)lab.give(command);
        }
        const index::RunIndex index = ui::indexOf(*lab.trace());
        for (const ui::quiz::StepQuestion& question : chooseQuestions(lab.trace(), index)) {
            Step& step = steps[{index.events().timeOf(question.event) - 1us, question.event - 1}];
            step.caption = question.situation;
            step.why = question.facts;
            step.highlight = {question.node};
            step.ask = {{}, question.text, {}, {question.right}, question.checks};
            step.ask->answers.append_range(question.answers | std::views::transform(&ui::quiz::Answer::text));
            step.ask->keys.assign(question.answers.size(), {question.checks + "\n", {}});
            step.ask->keys[question.right] = {};
        }
        for (auto& [at, step] : steps) {
            step.in = {std::string(standard)};
            step.until = atTime(at.first, at.second);
            m_lesson.steps.push_back(std::move(step));
        }
    }

    [[nodiscard]] Text candidacyWords(std::size_t node) const
    {
        return std::ranges::find(m_puzzle.report.candidacies, node, &position::Candidacy::node)->sentence;
    }

    Question askWinners()
    {
        const Nodes winners = m_puzzle.report.electable();
        Question question{{}, position::questionOfElection(), {}, {}, m_puzzle.report.order};
        for (const Nodes& guess : isFormer() ? formerGuessesOfWinners(m_puzzle.report)
                                             : guessesOfWinners(m_puzzle.report, m_drawer)) {
            Nodes misjudged;
            std::ranges::set_symmetric_difference(guess, winners, std::back_inserter(misjudged));
            if (misjudged.empty())
                question.right = {question.answers.size()};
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
        Question question{{},
                          position::questionOfFate(entry),
                          {PositionTr::tr("Safe: no future loses it"),
                           PositionTr::tr("Open: it can be kept or lost"),
                           PositionTr::tr("Doomed: no future keeps it")},
                          {static_cast<std::size_t>(fate)},
                          fate == Fate::Open ? ui::text::twoSentences(told.keeps, told.loses) : told.argument,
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
    PuzzleDrawer m_drawer;
    Puzzle m_puzzle;
    std::vector<Step> m_refutations;
};

Scenario drawn(Scenario lesson, std::uint64_t seed, bool hasFormerQuestions)
{
    lesson.isPractice = true;
    lesson.hasFormerQuestions = hasFormerQuestions;
    lesson.cluster.seed = seed;
    PracticeWriter(lesson, seed).write();
    return lesson;
}

} // namespace

Scenario drawPractice(Scenario lesson, std::uint64_t seed)
{
    return drawn(std::move(lesson), seed, false);
}

Scenario drawFormerPractice(Scenario lesson, std::uint64_t seed)
{
    return drawn(std::move(lesson), seed, true);
}

bool isVariantOfFormerPractice(std::string_view variant)
{
    return variant.starts_with(formerVariantPrefix);
}

} // namespace raft::scenario
