// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/items.h"

#include "app/addons/outside/exam/tr.h"
#include "app/addons/outside/host/lexicon.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/json.h"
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
            if (std::ranges::contains(items, name, &Item::name))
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

std::uint64_t snapshotIntervalOf(const scenario::Scenario& item)
{
    const std::uint64_t entries = item.cluster.snapshotEntries;
    return entries == RaftTuning().snapshotEntries ? 0 : entries;
}

bool beginsWithElection(const scenario::Scenario& item)
{
    if (item.steps.empty())
        return false;
    const scenario::Step& first = item.steps.front();
    if (!first.until || first.until->event != "role")
        return false;
    const scenario::Condition& until = *first.until;
    const bool isAnyLeader = until.nodes.empty() && until.distinct.empty()
        && until.number == scenario::Number{1, scenario::Number::Is::AtLeast}
        && trace::serialized(*until.members) == R"({"to":"leader"})";
    return isAnyLeader && scenario::isIn(first.in, scenario::standard)
        && first.within == scenario::Step().within;
}

bool asksAbout(const scenario::Step& step, bool (*isMeant)(const scenario::Condition&))
{
    bool asks = false;
    const auto look = [&](const scenario::Condition& part) { asks = asks || isMeant(part); };
    if (step.until)
        visitConditions(*step.until, look);
    for (const scenario::Expectation& each : step.expect)
        visitConditions(each.that, look);
    return asks;
}

bool asksAbout(const scenario::Scenario& item, bool (*isMeant)(const scenario::Condition&))
{
    scenario::Step end;
    end.expect = item.expect;
    return asksAbout(end, isMeant) || std::ranges::any_of(item.steps, [&](const scenario::Step& step) {
               return asksAbout(step, isMeant);
           });
}

Part partOf(const scenario::Scenario& item)
{
    Part part = snapshotIntervalOf(item) != 0 ? Part::D : Part::A;
    for (const scenario::Step& step : item.steps) {
        for (const cluster::Command& command : step.commands) {
            const std::optional<trace::Fault> fault = cluster::faultBegunBy(command);
            if (fault && std::holds_alternative<trace::fault::Down>(*fault))
                part = std::max(part, Part::C);
            else if (holdsAny<cluster::command::AppendCommand, cluster::command::AppendStream>(command))
                part = std::max(part, Part::B);
        }
    }
    return part;
}

Result<std::vector<Item>> itemsUpToPart(std::vector<Item> items, const QString& name)
{
    const QString letter = (name.startsWith(u'2') || name.startsWith(u'3') ? name.mid(1) : name).toUpper();
    if (letter.size() != 1 || letter[0] < u'A' || letter[0] > u'D')
        return Error{ExamText::tr("--part: expected A, B, C or D").toStdString()};
    const auto last = static_cast<Part>(letter[0].toLatin1());
    std::erase_if(items, [last](const Item& item) { return partOf(item.scenario) > last; });
    if (items.empty())
        return Error{ExamText::tr("none of these items is due in part %1").arg(letter).toStdString()};
    return items;
}

outside::Options optionsFor(const Item& item, outside::Options program)
{
    program.title = QString::fromStdString(item.name);
    program.nodes = item.scenario.cluster.nodes;
    program.delay = item.scenario.cluster.delay;
    program.jitter = item.scenario.cluster.jitter;
    program.snapshotEntries = snapshotIntervalOf(item.scenario);
    return program;
}

std::optional<AttemptReport> whyNotFor(const Item& item, const outside::Options& program)
{
    const auto unsupported = [](const QString& reason) { return AttemptReport{Ending::Unsupported, reason}; };
    const scenario::Scenario& scenario = item.scenario;
    const bool isExec = program.kind == outside::Kind::Exec;
    if (!scenario.cluster.disks.empty() || !scenario.cluster.schedule.empty() || scenario.exercise)
        return unsupported(
            ExamText::tr("It uses “disks”, “schedule” or “exercise”, which need Raftarium's own nodes."));
    if (isExec && snapshotIntervalOf(scenario) != 0)
        return unsupported(ExamText::tr("Maelstrom's protocol cannot ask a node to take a snapshot."));
    if (asksAbout(scenario, [](const scenario::Condition& part) {
            return !part.values.empty() || part.durable || part.voters;
        }))
        return unsupported(ExamText::tr(
            "It asks about “values”, “durable” or “voters”, which only Raftarium's own nodes show."));
    if (isExec
        && asksAbout(scenario, [](const scenario::Condition& part) { return part.applied.has_value(); }))
        return unsupported(ExamText::tr("Maelstrom's protocol does not show what a follower applies."));
    const auto needsCommit = [](const scenario::Condition& part) {
        return part.commit || part.kind == scenario::Condition::Kind::Committed || part.event == "commit";
    };
    if (program.lexicon && program.lexicon->lacksCommit
        && (asksAbout(scenario, needsCommit) || toJson(scenario).contains("\"leader_commit\"")))
        return AttemptReport{Ending::Unreadable,
                             ExamText::tr("It needs leaderCommit, which Raftarium cannot find.")};
    outside::Options withDisks = program;
    withDisks.hasDisks = true;
    for (const scenario::Step& step : scenario.steps) {
        for (const cluster::Command& command : step.commands) {
            const bool matters = !step.mayBeRefused && scenario::isIn(step.in, scenario::standard);
            if (const QString reason = outside::Program::unsupported(program, command);
                matters && !reason.isEmpty())
                return outside::Program::unsupported(withDisks, command).isEmpty()
                    ? AttemptReport{Ending::NoDisks, reason}
                    : unsupported(reason);
        }
    }
    return std::nullopt;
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
        const std::vector<scenario::Step>& steps = performance.scenario.steps;
        if (!performance.proof
            && (std::holds_alternative<trace::Violated>(event.body)
                || witness::of(event, witness::panic) != nullptr))
            performance.proof = event;
        const trace::Witnessed* step = witness::of(event, witness::step);
        if (step != nullptr && step->count == steps.size() && !steps.empty()) { // the health check has begun
            report.moments.push_back({steps.size() - 1, event.n, event.t, step->text, {}, {}});
        } else if (step != nullptr && step->count < steps.size()) {
            const scenario::Step& told = steps[step->count];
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
