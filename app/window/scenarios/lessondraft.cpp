// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessondraft.h"

#include "app/window/document/clusterkeeper.h"
#include "raftcore/teaching/course/preparation.h"
#include "raftcore/teaching/course/solution.h"
#include "raftcore/teaching/course/submission.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace app {

using raft::cluster::Planned;
using raft::scenario::Scenario;
using raft::scenario::Step;
using raft::trace::TraceStore;

namespace {

// A step that waits for the place. Event numbers tell apart the places before and after a command at one instant.
Step waitingFor(Step step, const RunPlace& place, const TraceStore& run, bool usesEventNumbers)
{
    raft::Time time = place.at;
    std::string events;
    if (usesEventNumbers && place.isIn(run)) {
        if (raft::trace::Event next; run.read(place.event.n + 1, next))
            time = std::max(place.event.t, std::min(time, next.t - raft::Duration(1)));
        events = ", \"events\": " + std::to_string(place.event.n);
    }
    if (auto until = raft::scenario::conditionFromText("{\"time\": \"" + raft::trace::toText(time) + '"'
                                                       + events + '}'))
        step.until = std::move(*until);
    step.within = std::max(step.within, time + std::chrono::seconds(1));
    return step;
}

// Without what refers to the steps of the original lesson.
Step selfContained(const LessonDraft::Note& note)
{
    Step step = note.step;
    std::vector<std::string*> texts{&step.caption, &step.why};
    if (step.ask) {
        step.ask->in.clear();
        for (raft::scenario::AnswerTarget& target : step.ask->targets)
            target = target.resolved(note.names);
        texts.insert(texts.end(), {&step.ask->text, &step.ask->why});
        for (std::string& answer : step.ask->answers)
            texts.push_back(&answer);
        for (raft::scenario::AnswerKey& key : step.ask->keys) {
            key.check.reset();
            texts.push_back(&key.why);
        }
    }
    for (std::string* text : texts)
        *text = raft::scenario::filled(*text, note.names);
    return step;
}

// A scenario fails on a violation that it does not expect.
std::vector<raft::scenario::Expectation> violationsUpTo(const TraceStore& run, std::uint64_t n)
{
    std::set<raft::trace::Property> broken;
    run.forEach(1, n, [&broken](const raft::trace::Event& event) {
        if (const auto* violated = std::get_if<raft::trace::Violated>(&event.body))
            broken.insert(violated->property);
        return true;
    });
    return raft::scenario::fromRun({}, {}, {}, {}, {broken.begin(), broken.end()}).expect;
}

LessonDraft::Schedule withoutRefused(const LessonDraft::Schedule& given,
                                     const std::function<bool(const Planned&)>& isWanted)
{
    LessonDraft::Schedule kept;
    for (const Planned& planned : given) {
        if (!planned.refused && isWanted(planned))
            kept.push_back({planned.at, planned.command, planned.step, false, planned.events});
    }
    return kept;
}

} // namespace

RunPlace::RunPlace(const TraceStore& run, std::uint64_t n, raft::Time time) : at(time)
{
    (void)run.read(n, event); // Without an event, the time alone counts.
}

bool RunPlace::isIn(const TraceStore& run) const
{
    raft::trace::Event next;
    return run.contains(event) && (!run.read(event.n + 1, next) || next.t >= at);
}

std::uint64_t RunPlace::eventIn(const TraceStore& run) const
{
    return isIn(run) ? event.n : run.firstAtOrAfter(at + raft::Duration(1)) - 1;
}

raft::Result<std::unique_ptr<raft::cluster::Lab>> LessonDraft::open(Scenario opened,
                                                                    const raft::scenario::Progress& progress)
{
    *this = {};
    lesson = std::move(opened);
    auto played = raft::scenario::run(lesson, std::string(raft::scenario::standard), progress);
    if (!played)
        return played.error();
    for (const raft::scenario::Moment& moment : played->report.moments) {
        Note note{{*played->lab->trace(), moment.n, moment.at}, {}, moment.names, moment.step};
        note.step.caption = moment.caption;
        note.step.why = moment.why;
        note.step.show = moment.show;
        note.step.view = moment.view;
        note.step.stage = moment.stage;
        note.step.highlight = moment.highlight;
        note.step.entry = moment.focus.index.value();
        if (moment.focus.hasLink())
            note.step.message = {moment.focus.from, moment.focus.to};
        note.step.seeAs = moment.seeAs;
        note.step.majorities = moment.majorities;
        note.step.sheet = lesson.steps[moment.step].sheet;
        if (const auto* question =
                raft::scenario::questionOf(lesson.steps[moment.step], raft::scenario::standard))
            note.step.ask = *question;
        add(std::move(note));
        m_told.push_back(moment.step);
    }
    std::unique_ptr<raft::cluster::Lab> original = std::move(played->lab);
    Schedule failedSolution;
    if (lesson.exercise) {
        const auto assignment = raft::course::assign(lesson);
        if (!assignment)
            return assignment.error();
        const auto solved = raft::course::solve(*assignment);
        original =
            solved ? raft::course::replay(*assignment, *solved).lab : raft::course::startLab(*assignment);
        exercise = *lesson.exercise;
        if (!solved)
            failedSolution = exercise.solutionSchedule;
        m_names = assignment->names;
        start.emplace(*original->trace(), assignment->startEvent, assignment->startTime);
        for (raft::scenario::Question& question : std::exchange(exercise.questions, {})) {
            notes.push_back({*start});
            notes.back().step.ask = std::move(question);
        }
    }
    original->dropPlan();
    raft::cluster::LabOptions options = original->options();
    options.schedule = original->schedule();
    options.schedule.append_range(failedSolution);
    for (Planned& planned : options.schedule)
        planned.byHand = true;
    auto lab = std::make_unique<raft::cluster::Lab>(options, monitors());
    lab->runUntil(failedSolution.empty() ? original->now() : failedSolution.back().at,
                  [&progress] { return progress && !progress(1); });
    m_outline = outline(options, lab->schedule());
    m_setupOutline = outline(options, setup(lab->schedule()));
    return lab;
}

void LessonDraft::recognizeGeneratedCaptions(const TraceStore& run)
{
    const LessonDraft generated = describing(run);
    for (Note& note : notes) {
        for (const Note& each : generated.notes) {
            if (each.place.at == note.place.at && each.step.caption == note.step.caption && !note.step.ask
                && note.step.why.empty())
                note.subject = each.subject;
        }
    }
}

LessonDraft LessonDraft::describing(const TraceStore& run, const IsByUser& isByUser)
{
    constexpr std::size_t maxCaptions = raft::scenario::mostSteps / 2; // The author needs room too.
    LessonDraft draft;
    for (const RunCaption& caption : captionsOf(run, isByUser) | std::views::take(maxCaptions)) {
        Note& note = draft.notes.emplace_back(RunPlace(run, caption.after, {}));
        note.place.at = note.place.event.t;
        note.step.caption = caption.words.toStdString();
        (void)run.read(caption.subject, note.subject.emplace());
    }
    return draft;
}

void LessonDraft::add(Note note)
{
    const auto later =
        std::ranges::find_if(notes, [&note](const Note& each) { return note.place < each.place; });
    notes.insert(later, std::move(note));
}

void LessonDraft::startAt(const RunPlace& place)
{
    start = place;
    m_outline.clear();
    m_setupOutline.clear();
}

bool LessonDraft::isExerciseQuestion(const Note& note) const
{
    return start && note.step.ask && (isPastStart(note) || (!note.origin && note.step.caption.empty()));
}

bool LessonDraft::isSetup(const Planned& planned) const
{
    return !start || std::pair(planned.at, planned.events) < std::pair(start->at, start->event.n);
}

LessonDraft::Schedule LessonDraft::setup(const Schedule& given) const
{
    return withoutRefused(given, [this](const Planned& planned) { return isSetup(planned); });
}

LessonDraft::Schedule LessonDraft::solution(const Schedule& given) const
{
    return withoutRefused(given, [this](const Planned& planned) { return !isSetup(planned); });
}

// Everything that decides the run, as comparable text.
std::string LessonDraft::outline(const raft::cluster::LabOptions& options, const Schedule& given) const
{
    Scenario bare;
    bare.cluster = options;
    bare.cluster.schedule = withoutRefused(given, [](const Planned&) { return true; });
    if (start)
        bare.title = raft::trace::toText(start->at) + std::to_string(start->event.n)
            + (exercise.seedByStudent ? " by student" : "");
    return raft::scenario::toJson(bare);
}

bool LessonDraft::keepsSteps(const raft::cluster::LabOptions& options, const Schedule& given) const
{
    const auto needsStep = [this](const Note& note) {
        return !note.origin && !isExerciseQuestion(note) && !isPastStart(note);
    };
    // A draft of an earlier release has no outline of its setup.
    return std::ranges::none_of(notes, needsStep)
        && (outline(options, setup(given)) == m_setupOutline || outline(options, given) == m_outline);
}

bool LessonDraft::keepsSolution(const raft::cluster::LabOptions& options, const Schedule& given) const
{
    return keepsSteps(options, given) && outline(options, given) == m_outline;
}

bool LessonDraft::losesScript(const raft::cluster::LabOptions& options, const Schedule& given) const
{
    const auto isScripted = [this](const Step& step) {
        if (exercise.seedByStudent && raft::course::isRecordedPreparation(step))
            return false;
        return !step.commands.empty() || !step.expect.empty()
            || (step.until && step.until->kind != raft::scenario::Condition::Kind::Time);
    };
    const bool isRecordedAgain = exercise.solution.empty()
        || (exercise.seedByStudent && raft::course::isRecordedSolution(exercise.solution));
    const bool hasScript = !lesson.variants.empty() || std::ranges::any_of(lesson.steps, isScripted);
    return (hasScript && !keepsSteps(options, given)) || (!isRecordedAgain && !keepsSolution(options, given));
}

void LessonDraft::updateTexts(Scenario& out) const
{
    for (const std::size_t index : m_told) {
        Step& step = out.steps[index];
        const auto note = std::ranges::find(notes, std::optional(index), &Note::origin);
        const Step edited = note != notes.end() ? note->step : Step();
        step.caption = edited.caption;
        step.why = edited.why;
        if (edited.ask || raft::scenario::questionOf(step, raft::scenario::standard))
            step.ask = edited.ask;
        if (step.caption.empty())
            step.tryIt.clear();
    }
}

void LessonDraft::replaceSteps(Scenario& out, const TraceStore& run) const
{
    std::vector<Note> told;
    for (const Note& note : notes) {
        if (!note.isOutdatedIn(run) && !isPastStart(note) && !isExerciseQuestion(note))
            told.push_back({.place = note.place, .step = selfContained(note), .subject = note.subject});
    }
    // A lesson ends at the author's last caption, unless commands follow, whose effects should be seen too. After a
    // generated caption, it plays the rest of the run.
    Schedule& commands = out.cluster.schedule;
    const bool endsAtNote = !start && !told.empty()
        && ((!told.back().subject && (commands.empty() || commands.back().at < told.back().place.at))
            || told.back().place.event.n >= run.size());
    if (!endsAtNote)
        told.push_back({start.value_or(RunPlace(run, run.size(), run.lastTime()))});
    if (start)
        told.back().step.as.assign(m_names.begin(), m_names.end());
    out.expect = violationsUpTo(run, start ? 0 : told.back().place.eventIn(run));
    out.variants.clear();
    out.steps.clear();
    if (!start || !exercise.seedByStudent) {
        for (const Note& note : told)
            out.steps.push_back(waitingFor(note.step, note.place, run, !start || &note != &told.back()));
        return;
    }
    std::vector<raft::course::Stop> stops;
    stops.reserve(told.size() + commands.size());
    for (const Note& note : told)
        stops.push_back({note.place.at, note.place.eventIn(run), note.step});
    for (const Planned& planned : std::exchange(commands, {})) {
        stops.push_back({planned.at, planned.events});
        stops.back().step.commands = {planned.command};
    }
    std::ranges::stable_sort(stops, {},
                             [](const raft::course::Stop& stop) { return std::pair(stop.at, stop.event); });
    out.steps = raft::course::preparationBySituations(std::move(stops), exercise.goal, run);
}

Scenario LessonDraft::build(const raft::cluster::LabOptions& options, const Schedule& given,
                            const TraceStore& run) const
{
    Scenario out = lesson;
    raft::scenario::Exercise task = exercise;
    for (const Note& note : notes) {
        if (isExerciseQuestion(note))
            task.questions.push_back(*selfContained(note).ask);
    }
    if (keepsSteps(options, given)) {
        updateTexts(out);
    } else {
        out.cluster = options;
        out.cluster.schedule = setup(given);
        replaceSteps(out, run);
    }
    if (!keepsSolution(options, given)) {
        task.solution.clear();
        task.solutionSchedule = solution(given);
    }
    if (start && task.seedByStudent && task.solution.empty() && !solution(given).empty()) {
        task.solution =
            raft::course::solutionByRoles(solution(given), task.goal, run, start->eventIn(run), start->at);
        task.solutionSchedule.clear();
    }
    out.exercise = start ? std::optional(std::move(task)) : std::nullopt;
    return out;
}

} // namespace app
