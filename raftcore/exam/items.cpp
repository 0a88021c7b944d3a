// SPDX-License-Identifier: MIT
#include "raftcore/exam/items.h"

#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/exam/examiner.h"
#include "raftcore/exam/tr.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/observe/witness.h"

#include <QDir>

#include <algorithm>

namespace raft::exam {

Result<std::vector<Item>> loadItems(const QStringList& paths)
{
    constexpr std::size_t maxItems = 1'000;
    scenario::shipped(); // registers the resources
    std::vector<Item> items;
    for (const QString& path : paths.isEmpty() ? QStringList{QStringLiteral(":/exam")} : paths) {
        const QFileInfoList files = QFileInfo(path).isDir()
            ? QDir(path).entryInfoList({QStringLiteral("*.json")}, QDir::Files, QDir::Name)
            : QFileInfoList{QFileInfo(path)};
        if (files.isEmpty())
            return Error{ExamText::tr("%1 has no scenario files").arg(path).toStdString()};
        if (items.size() + static_cast<std::size_t>(files.size()) > maxItems)
            return Error{ExamText::tr("an exam has at most %1 items").arg(maxItems).toStdString()};
        for (const QFileInfo& file : files) {
            Result<scenario::Scenario> read = scenario::find(file.filePath().toStdString());
            if (!read)
                return read.error();
            const std::string name = file.completeBaseName().toStdString();
            if (std::ranges::find(items, name, &Item::name) != items.end())
                return Error{
                    ExamText::tr("two items are named “%1”").arg(file.completeBaseName()).toStdString()};
            items.push_back({name, std::move(*read)});
        }
    }
    return items;
}

Result<std::vector<Item>> onlyItems(std::vector<Item> items, const QStringList& names)
{
    // "05-heartbeat-between-votes" is also "5", "05" and "heartbeat-between-votes".
    const auto isCalled = [](const Item& item, const QString& name) {
        const QString own = QString::fromStdString(item.name);
        const int number = own.section(u'-', 0, 0).toInt();
        return own.compare(name, Qt::CaseInsensitive) == 0
            || (number > 0
                && (number == name.toInt() || own.section(u'-', 1).compare(name, Qt::CaseInsensitive) == 0));
    };
    std::vector<std::string> known;
    for (const Item& item : items)
        known.insert(known.end(), {item.name, item.name.substr(item.name.find('-') + 1)});
    for (const QString& name : names) {
        if (std::ranges::none_of(items, [&](const Item& item) { return isCalled(item, name); }))
            return Error{withSuggestion(
                ExamText::tr("there is no item “%1”; --list shows them").arg(name).toStdString(),
                name.toStdString(), known)};
    }
    std::erase_if(items, [&](const Item& item) {
        return !names.isEmpty()
            && std::ranges::none_of(names, [&](const QString& name) { return isCalled(item, name); });
    });
    return items;
}

QString whyNotFor(const Item& item, const outside::Options& program)
{
    const scenario::Scenario& scenario = item.scenario;
    const bool isExec = program.kind == outside::Kind::Exec;
    if (!scenario.cluster.disks.empty() || !scenario.cluster.schedule.empty() || scenario.exercise)
        return ExamText::tr("It uses “disks”, “schedule” or “exercise”, which need Raftarium's own nodes.");
    if (isExec && snapshotIntervalOf(scenario) != 0)
        return ExamText::tr("Maelstrom's protocol cannot ask a node to take a snapshot.");
    if (asksAbout(scenario, [](const scenario::Condition& part) {
            return !part.values.empty() || part.durable || part.voters;
        }))
        return ExamText::tr(
            "It asks about “values”, “durable” or “voters”, which only Raftarium's own nodes show.");
    if (isExec
        && asksAbout(scenario, [](const scenario::Condition& part) { return part.applied.has_value(); }))
        return ExamText::tr("Maelstrom's protocol does not show what a follower applies.");
    for (const scenario::Step& step : scenario.steps) {
        for (const cluster::Command& command : step.commands) {
            const bool matters = !step.mayBeRefused && scenario::isIn(step.in, scenario::standard);
            if (QString reason = outside::Program::unsupported(program, command);
                matters && !reason.isEmpty())
                return reason;
        }
    }
    return {};
}

std::string_view toString(Grade grade)
{
    return grade == Grade::Passed ? "passed" : grade == Grade::Failed ? "failed" : "not-staged";
}

ItemResult takeInLab(Item item, const std::vector<Rule>& off)
{
    // As with other programs, timers may spoil the staging of one run.
    constexpr std::uint64_t maxAttempts = 8;
    for (const Rule rule : off)
        item.scenario.cluster.rules.set(rule, false);
    ItemResult result;
    for (; result.grade == Grade::NotStaged && result.attempts < maxAttempts; ++item.scenario.cluster.seed) {
        const Result<scenario::Run> run = scenario::run(item.scenario);
        if (!run)
            return {Grade::NotStaged, QString::fromStdString(run.error().message)};
        const scenario::Report& report = run->report;
        const scenario::Failure* first = report.passed() ? nullptr : &report.failures.front();
        const bool isStaged = first == nullptr || !first->isOfStaging || !report.violations.empty();
        result = {!isStaged              ? Grade::NotStaged
                      : first == nullptr ? Grade::Passed
                                         : Grade::Failed,
                  first == nullptr
                      ? QString()
                      : QString::fromStdString(report.violations.empty() ? reasonFor(*first)
                                                                         : report.failures.back().message),
                  run->lab->trace(), result.attempts + 1};
    }
    return result;
}

std::optional<Performance> performanceIn(const trace::TraceStore& recording)
{
    namespace witness = trace::witness;
    trace::Event first;
    const trace::Witnessed* item = recording.read(1, first) ? witness::of(first, witness::item) : nullptr;
    if (item == nullptr)
        return std::nullopt;
    Result<scenario::Scenario> read = scenario::fromJson(item->detail);
    if (!read)
        return std::nullopt;
    Performance performance{std::move(*read), {}};
    scenario::Report& report = performance.report;
    if (const std::string shipped = ":/exam/" + item->text + ".json";
        QFile::exists(QString::fromStdString(shipped)))
        performance.scenario.path = shipped; // its translations lie beside it
    bool hasEnded = false;
    recording.forEach(2, recording.size(), [&](const trace::Event& event) {
        if (const trace::Witnessed* step = witness::of(event, witness::step);
            step != nullptr && step->count < performance.scenario.steps.size()) {
            const scenario::Step& told = performance.scenario.steps[step->count];
            scenario::Moment& moment = report.moments.emplace_back(
                scenario::Moment{step->count, event.n, event.t, told.caption, told.why, {}});
            for (const QString& pair : QString::fromStdString(step->detail).split(u' '))
                moment.names[pair.section(u'=', 0, 0).toStdString()] = pair.section(u'=', 1).toStdString();
        } else if (const trace::Witnessed* failed = witness::of(event, witness::failed)) {
            report.failures.push_back({0, failed->text});
        }
        report.events = event.n;
        report.end = event.t;
        hasEnded = !report.passed() || witness::of(event, witness::passed) != nullptr;
        return !hasEnded;
    });
    return hasEnded ? std::optional(std::move(performance)) : std::nullopt;
}

} // namespace raft::exam
