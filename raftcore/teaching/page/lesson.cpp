// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/lesson.h"

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "raftcore/analysis/narration/way.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/variantopening.h"
#include "raftcore/teaching/course/sha256.h"
#include "raftcore/teaching/page/breaking.h"
#include "raftcore/teaching/page/menus.h"
#include "raftcore/teaching/page/messagesheets.h"
#include "raftcore/teaching/page/sceneparts.h"
#include "raftcore/trace/history.h"

#include <algorithm>
#include <ranges>

namespace raft::page {

namespace {

class StoryWriter {
public:
    StoryWriter(const scenario::Scenario& lesson, const scenario::Texts& texts, const StagedLesson& staged)
        : m_lesson(lesson)
        , m_texts(texts)
        , m_staged(staged)
        , m_index(ui::indexOf(*staged.lab->trace()))
    { }

    [[nodiscard]] Value write(const std::string& variant, std::size_t opensAt) const
    {
        Values variants{Value::object({{"id", scenario::standard}, {"title", PageTr::tr("Standard")}})};
        for (const scenario::Variant& each : m_lesson.variants) {
            if (!m_lesson.stepThatPlays(each.name))
                variants.push_back(Value::object(
                    {{"id", each.name}, {"title", told(each.title)}, {"about", told(each.about)}}));
        }
        const std::optional<std::size_t> question = m_lesson.stepThatPlays(variant);
        const auto isTold = [](const scenario::Step& step) {
            return scenario::isTold(step, scenario::standard);
        };
        const auto returnsTo =
            std::ranges::count_if(std::span(m_lesson.steps).first(question ? *question + 1 : 0), isTold);
        Values captions;
        for (const scenario::Moment& moment : m_staged.moments)
            captions.push_back(captionOf(moment, variant));
        const bool showsValues = std::ranges::any_of(
            m_lesson.panels.value_or(std::vector<std::string>()),
            [](const std::string& panel) { return panel == "state" || panel == "clients"; });
        return Value::object(
            {{"title", told(m_lesson.title)},
             {"about", told(m_lesson.about)},
             {"moral", question ? "" : told(m_lesson.moral)},
             {"returnsTo", returnsTo},
             {"opensAt", opensAt},
             {"seed", m_lesson.isPractice ? Value(m_lesson.cluster.seed) : Value()},
             {"variant", variant},
             {"variants", variants},
             {"showsValues", showsValues},
             {"view", m_lesson.firstView().value_or("logs")},
             {"captions", captions},
             {"exercise", m_staged.assignment ? exerciseOf(*m_staged.assignment) : Value()}});
    }

    [[nodiscard]] std::string wordsOf(const scenario::GoalPart& part) const
    {
        return part.say.empty() ? part.that.json : told(part.say);
    }

private:
    using Names = std::map<std::string, std::string>;

    static Values namesOf(const std::vector<NodeId>& nodes)
    {
        return nodes | std::views::transform([](const NodeId& node) { return node.view(); })
            | std::ranges::to<Values>();
    }

    [[nodiscard]] std::string told(const std::string& text, const Names& names = {}) const
    {
        const std::string filled = scenario::filled(m_texts.of(text), names);
        return m_staged.assignment ? m_staged.assignment->filled(filled) : filled;
    }

    [[nodiscard]] Value questionOf(const scenario::Question& question, const Names& names) const
    {
        Values answers;
        for (std::size_t i = 0; i < question.answers.size(); ++i) {
            const auto key = i < question.keys.size() ? question.keys[i] : scenario::AnswerKey();
            const auto target =
                i < question.targets.size() ? question.targets[i].resolved(names) : scenario::AnswerTarget();
            answers.push_back(Value::object({{"text", told(question.answers[i], names)},
                                             {"why", told(key.why, names)},
                                             {"plays", key.plays},
                                             {"node", target.node.view()},
                                             {"index", target.index.value()},
                                             {"term", target.term.value()}}));
        }
        return Value::object({{"text", told(question.text, names)},
                              {"answers", answers},
                              {"right", Values(question.right.begin(), question.right.end())},
                              {"isMultiple", question.isMultiple},
                              {"why", told(question.why, names)},
                              {"review", question.review}});
    }

    [[nodiscard]] Value exerciseOf(const course::Assignment& assignment) const
    {
        const scenario::Exercise& exercise = assignment.exercise();
        Values goal;
        for (const scenario::GoalPart& part : exercise.goal) {
            const std::string words = wordsOf(part);
            goal.emplace_back(part.when == scenario::When::Once ? PageTr::tr("%1 (at some point)").arg(words)
                                  : part.when == scenario::When::Always
                                  ? PageTr::tr("%1 (the whole time)").arg(words)
                                  : Text(words));
        }
        Values hints;
        for (const std::string& hint : exercise.hints)
            hints.emplace_back(told(hint));
        Values questions;
        for (const scenario::Question* question : course::questionsOf(m_lesson))
            questions.push_back(questionOf(*question, assignment.nodesByName()));
        TextList allowed;
        Values commands;
        for (const std::string& word : exercise.allow) {
            const std::string kind = scenario::moveKindNamed(word);
            const cluster::Verb* verb = cluster::findVerb(kind);
            const Text title = verb != nullptr ? verb->title() : Text(word);
            if (std::ranges::contains(allowed, title))
                continue;
            allowed.push_back(title);
            commands.push_back(Value::object({{"kind", kind}, {"title", title}}));
        }
        const scenario::SuggestedEntry entry = scenario::suggestedEntry(m_lesson);
        return Value::object(
            {{"goal", goal},
             {"entry", entry.text},
             {"keepsEntry", entry.isInGoal},
             {"hints", hints},
             {"questions", questions},
             {"moves", exercise.moves},
             {"allowed", Text::join(allowed, ", ")},
             {"commands", commands},
             {"lines",
              exercise.isChallenge() ? linesOfDeviations(harm::deviationsFromBasic(m_lesson.cluster.rules))
                                     : Value()},
             {"allowsWhy", exercise.allowsWhy},
             {"varies", exercise.seedByStudent},
             {"event", assignment.startEvent},
             {"time", assignment.startTime}});
    }

    // Nothing has introduced what happens before the first caption, and a beginner has not met the steps' words yet.
    [[nodiscard]] Values wayTo(const scenario::Moment& moment) const
    {
        Values legs;
        if (&moment == &m_staged.moments.front())
            return legs;
        const scenario::Moment& before = *std::prev(&moment);
        const bool isGuided =
            std::ranges::any_of(m_staged.moments, [](const auto& each) { return each.show.has_value(); });
        for (const ui::WayLeg& leg :
             ui::wayBetween({before.n, before.at}, {moment.n, moment.at}, *m_staged.lab->trace(), m_index,
                            !isGuided && moment.seeAs.isEmpty()))
            legs.emplace_back(
                Values{leg.to.event, leg.to.time, leg.travel.count(), leg.rest.count(), leg.isTold ? 1 : 0});
        return legs;
    }

    // A page without an engine cannot ask for it.
    [[nodiscard]] Value stillAt(const scenario::Moment& moment) const
    {
        const trace::TraceStore& run = *m_staged.lab->trace();
        const trace::ClusterState known = ui::scene::stateKnownFrom(
            {moment.seeAs}, trace::History(m_staged.lab->trace()).stateAfter(moment.n), run.header(),
            moment.at);
        ui::scene::VoteTable votes;
        votes.moveTo(m_index, known);
        return stillOf(run, known, viewingOf(known, run.header(), moment.at), votes, votes.size());
    }

    // The page keeps an answer or a turn under this name. It is the same in each language, in each variant that
    // asks the same, and after an author has added other steps.
    [[nodiscard]] std::string keyOf(const scenario::Moment& moment, const scenario::Question* question) const
    {
        if (m_lesson.isPractice) // Its steps are drawn from the seed, and written in the reader's language.
            return std::to_string(m_lesson.cluster.seed) + '-' + std::to_string(moment.step);
        const scenario::Step& step = m_lesson.steps[moment.step];
        std::string words = step.caption + '\n' + step.tryIt;
        if (question != nullptr)
            words += question->text + Value(question->answers).json()
                + Value(Values(question->right.begin(), question->right.end())).json();
        return std::to_string(course::sha256(words).front());
    }

    [[nodiscard]] Value turnAt(const scenario::Moment& moment) const
    {
        const std::string task = told(m_lesson.steps[moment.step].tryIt, moment.names);
        if (task.empty())
            return {};
        return wayOfTurn(moment.commands, task, trace::History(m_staged.lab->trace()).stateAfter(moment.n));
    }

    [[nodiscard]] Value captionOf(const scenario::Moment& moment, std::string_view variant) const
    {
        const scenario::Step& step = m_lesson.steps[moment.step];
        Values majorities;
        for (const std::vector<NodeId>& nodes : moment.majorities)
            majorities.emplace_back(namesOf(nodes));
        Values sheet;
        for (std::vector<std::string> lines : step.sheet) {
            for (std::string& line : lines)
                line = told(line, moment.names);
            sheet.emplace_back(lines);
        }
        const scenario::Question* question =
            m_staged.assignment ? nullptr : scenario::questionOf(step, variant);
        return Value::object(
            {{"event", moment.n},
             {"time", moment.at},
             {"way", wayTo(moment)},
             {"text", told(step.caption, moment.names)},
             {"why", told(step.why, moment.names)},
             {"action", told(step.tryIt, moment.names)},
             {"turn", turnAt(moment)},
             {"key", keyOf(moment, question)},
             {"highlight", namesOf(moment.focus.nodes)},
             {"entry", moment.focus.index.value()},
             {"majorities", majorities},
             {"sheet", sheet},
             {"seeAs", moment.seeAs.view()},
             {"still", moment.seeAs.isEmpty() ? Value() : stillAt(moment)},
             {"view", moment.view},
             {"stage", moment.stage},
             {"messages",
              moment.stage == "messages"
                  ? recordedSheetAt(*m_staged.lab->trace(), m_index, moment.n, moment.at)
                  : Value()},
             {"show", moment.show ? Value(*moment.show) : Value()},
             {"question", question != nullptr ? questionOf(*question, moment.names) : Value()}});
    }

    const scenario::Scenario& m_lesson;
    const scenario::Texts& m_texts;
    const StagedLesson& m_staged;
    index::RunIndex m_index;
};

} // namespace

Stops StagedLesson::stops() const
{
    Stops events{{assignment ? assignment->startEvent : 0, {}}};
    for (std::int64_t number = 0; const scenario::Moment& moment : moments)
        events.emplace(moment.n, std::pair(++number, moment.focus));
    return events;
}

Result<StagedLesson> stage(const scenario::Scenario& lesson, const scenario::Texts& texts,
                           const std::string& variant, const Student& student)
{
    const ui::text::ScopedNames names(lesson.names);
    StagedLesson staged;
    std::size_t opensAt = 0; // The page counts captions from 1, and 0 is the title.
    if (lesson.exercise) {
        Result<course::Assignment> assignment = course::assign(lesson, student.id, student.normalized);
        if (!assignment)
            return assignment.error();
        staged = {course::startLab(*assignment), assignment->moments,
                  std::make_unique<course::Assignment>(*assignment)};
    } else {
        Result<scenario::Run> run = scenario::run(lesson, variant);
        if (!run)
            return run.error();
        // A run that an older release saved may end differently today. It still opens, as it does in the window.
        const bool hasSchedule = !lesson.cluster.schedule.empty();
        for (const scenario::Failure& failure : run->report.failures) {
            if (failure.isOfStaging || !hasSchedule)
                return Error{failure.message};
        }
        if (variant != scenario::standard)
            opensAt = 1 + scenario::openingCaption(lesson, run->report, run->lab->trace());
        staged = {std::move(run->lab), std::move(run->report.moments)};
    }
    if (staged.lab->trace()->size() > mostPageEvents)
        return Error{PageTr::tr("the lesson is too long for a web page; shorten it, or record it "
                                "and export a range of the recording")};
    staged.names = lesson.names;
    const StoryWriter writer(lesson, texts, staged);
    staged.story = writer.write(variant, opensAt);
    if (lesson.exercise) {
        for (const scenario::GoalPart& part : lesson.exercise->goal)
            staged.goal.push_back(writer.wordsOf(part));
    }
    return staged;
}

} // namespace raft::page
