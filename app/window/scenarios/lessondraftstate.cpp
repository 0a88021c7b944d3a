// SPDX-License-Identifier: MIT
// A draft as JSON. Its texts and conditions are written as two scenarios, one for the lesson and its notes and one for
// the exercise. Each gets a placeholder wherever a scenario needs something that a draft may still lack.
#include "app/window/common/tr.h"
#include "app/window/scenarios/lessonactivity.h"
#include "app/window/scenarios/lessondraft.h"

#include <QJsonArray>

#include <algorithm>

namespace app {

namespace {

QJsonObject jsonOfPlace(const RunPlace& place, const raft::trace::TraceStore& run)
{
    return {{QStringLiteral("event"), static_cast<qint64>(place.eventIn(run))},
            {QStringLiteral("atUs"), qint64{place.at.count()}}};
}

RunPlace placeOfJson(const QJsonValue& json, const raft::trace::TraceStore& run)
{
    return {run, static_cast<std::uint64_t>(json[u"event"].toInteger()),
            raft::Time(json[u"atUs"].toInteger())};
}

} // namespace

QJsonObject LessonDraft::state(const raft::trace::TraceStore& run) const
{
    raft::scenario::Scenario texts = lesson, task;
    texts.title = task.title = "draft";
    texts.exercise.reset();
    QJsonArray places, told;
    for (const Note& note : notes) {
        texts.steps.push_back(note.step);
        QJsonObject about = jsonOfPlace(note.place, run), names;
        for (const auto& [name, node] : note.names)
            names.insert(QString::fromStdString(name), QString::fromStdString(node));
        about.insert(u"names", names);
        if (note.origin)
            about.insert(u"origin", static_cast<qint64>(*note.origin));
        if (note.subject) // No run has an event 0.
            about.insert(u"subject", note.isOutdatedIn(run) ? 0 : static_cast<qint64>(note.subject->n));
        places << about;
    }
    texts.steps.emplace_back();
    for (const std::size_t step : m_told)
        told << static_cast<qint64>(step);
    task.cluster.nodes = raft::cluster::mostNodes; // The goal may name any node.
    task.steps.emplace_back().as.assign(m_names.begin(), m_names.end());
    task.exercise = exercise;
    task.exercise->goal.push_back({*raft::scenario::conditionFromText(R"({"leaders": 1})"), {}});
    return {{QStringLiteral("title"), QString::fromStdString(lesson.title)},
            {QStringLiteral("file"), referenceTo(lesson.path)},
            {QStringLiteral("texts"), QString::fromStdString(toJson(texts))},
            {QStringLiteral("task"), QString::fromStdString(toJson(task))},
            {QStringLiteral("notes"), places},
            {QStringLiteral("start"), start ? jsonOfPlace(*start, run) : QJsonValue()},
            {QStringLiteral("told"), told},
            {QStringLiteral("outline"), QString::fromStdString(m_outline)},
            {QStringLiteral("setupOutline"), QString::fromStdString(m_setupOutline)}};
}

raft::Result<raft::Ok> LessonDraft::restore(const QJsonObject& state, const raft::trace::TraceStore& run)
{
    const auto texts = raft::scenario::fromJson(state[u"texts"].toString().toStdString());
    const auto task = texts ? raft::scenario::fromJson(state[u"task"].toString().toStdString()) : texts;
    if (!task)
        return task.error();
    const QJsonArray places = state[u"notes"].toArray(), told = state[u"told"].toArray();
    const qint64 steps = std::ssize(texts->steps) - places.size() - 1;
    const auto isStep = [steps](const QJsonValue& step) {
        return step.toInteger() >= 0 && step.toInteger() < steps;
    };
    if (steps < 0 || !task->exercise || task->steps.empty() || !std::all_of(told.begin(), told.end(), isStep))
        return raft::Error{Tr::tr("the draft is damaged").toStdString()};
    lesson = *texts;
    lesson.title = state[u"title"].toString().toStdString();
    lesson.path = fileReferredToBy(state[u"file"]).value_or(raft::scenario::Scenario()).path;
    lesson.steps.resize(static_cast<std::size_t>(steps));
    for (const QJsonValue about : places) {
        Note note{placeOfJson(about, run), texts->steps[lesson.steps.size() + notes.size()]};
        for (const QString& name : about[u"names"].toObject().keys())
            note.names[name.toStdString()] = about[u"names"][name].toString().toStdString();
        if (about[u"origin"].isDouble())
            note.origin = static_cast<std::size_t>(about[u"origin"].toInteger());
        if (about[u"subject"].isDouble())
            (void)run.read(static_cast<std::uint64_t>(about[u"subject"].toInteger()), note.subject.emplace());
        notes.push_back(std::move(note));
    }
    for (const QJsonValue step : told)
        m_told.push_back(static_cast<std::size_t>(step.toInteger()));
    if (state[u"start"].isObject())
        start = placeOfJson(state[u"start"], run);
    exercise = *task->exercise;
    exercise.goal.pop_back();
    m_names = {task->steps.front().as.begin(), task->steps.front().as.end()};
    m_outline = state[u"outline"].toString().toStdString();
    m_setupOutline = state[u"setupOutline"].toString().toStdString();
    return raft::Ok{};
}

} // namespace app
