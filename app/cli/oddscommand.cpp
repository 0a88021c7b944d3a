// SPDX-License-Identifier: MIT
#include "app/cli/oddscommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/interrupt.h"
#include "app/cli/runoptions.h"
#include "app/cli/sweepcommand.h"
#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "app/support/units.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/odds/oddswords.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace cli {

namespace odds = raft::odds;

namespace {

struct OddsArguments {
    std::optional<raft::Time> at;
    std::vector<odds::Value> values;
    std::optional<odds::Strength> strength;
    raft::Duration deadline{};
};

raft::Result<OddsArguments> parseOdds(const app::CommandLine& line, const QString& sweptFault)
{
    if (line.isSet(QStringLiteral("only")))
        return error(Tr::tr("--only is for the examples; choose the values for a recording with --vary"));
    if (line.values(QStringLiteral("vary")).size() > 1)
        return error(Tr::tr("--vary: only one setting can be varied at a time"));
    if (line.isSet(QStringLiteral("deadline")) && !line.isSet(QStringLiteral("sweep")))
        return error(
            Tr::tr("--deadline needs --sweep, because the length of an outage does not depend on it"));
    OddsArguments parsed;
    if (!sweptFault.isEmpty()) {
        const auto strength = odds::strengthFromText(sweptFault.toStdString());
        if (!strength)
            return raft::Error{"--sweep: " + strength.error().message};
        parsed.strength = *strength;
    }
    OptionReader reader(line);
    reader.read(QStringLiteral("at"), parsed.at,
                [](const QString& text) { return app::parseDuration(text); });
    parsed.deadline = readDeadline(reader);
    reader.read(QStringLiteral("vary"), parsed.values, [](const QString& text) {
        return odds::valuesFromText(text.section(u'=', 0, 0).toStdString(),
                                    text.section(u'=', 1).toStdString());
    });
    if (const auto& problem = reader.problem())
        return *problem;
    return parsed;
}

raft::Result<const raft::index::Outage*> outageToRepeat(const raft::index::RunIndex& run,
                                                        std::optional<raft::Time> at)
{
    const raft::index::Outages& all = run.timeline().outages();
    if (all.empty())
        return error(run.knowsOutages() ? Tr::tr("this run has no outage to repeat")
                                        : Tr::tr("the outages of this run are unknown"));
    if (!at)
        return &*std::ranges::max_element(
            all, {}, [&](const raft::index::Outage& each) { return each.length(run.lastTime()); });
    return &*std::ranges::min_element(all, {}, [time = *at](const raft::index::Outage& each) {
        return std::max({raft::Duration(), each.from - time,
                         each.until ? time - *each.until + raft::Duration(1) : raft::Duration()});
    });
}

QJsonValue microsecondsOrNull(std::optional<raft::Duration> length)
{
    return length ? QJsonValue(static_cast<qint64>(length->count())) : QJsonValue();
}

QJsonObject groupJson(const odds::Incident& incident, const odds::Group& group)
{
    QJsonObject winners, reasons;
    for (const auto& [node, possible] : incident.obstacles) {
        winners[QString(ui::text::of(node))] = static_cast<qint64>(group.winsOf(node));
        if (const raft::Text obstacle = group.obstacleOf(node, incident); !obstacle.isEmpty())
            reasons[QString(ui::text::of(node))] = QString(obstacle);
    }
    return {{QStringLiteral("value"), QString::fromStdString(group.value.name())},
            {QStringLiteral("trials"), static_cast<qint64>(group.trials.size())},
            {QStringLiteral("unfinished"), static_cast<qint64>(group.unfinished())},
            {QStringLiteral("splitVotes"), static_cast<qint64>(group.count(&odds::Trial::hasSplitVote))},
            {QStringLiteral("disturbed"), static_cast<qint64>(group.count(&odds::Trial::wasDisturbed))},
            {QStringLiteral("winners"), winners},
            {QStringLiteral("cannotWin"), reasons},
            {QStringLiteral("p50Us"), microsecondsOrNull(group.percentile(50))},
            {QStringLiteral("p99Us"), microsecondsOrNull(group.percentile(99))},
            {QStringLiteral("priceUsPerMinute"), microsecondsOrNull(group.quietLossPerMinute())},
            {QStringLiteral("text"), QString(verdictWords(incident, group))}};
}

QJsonObject oddsJson(const odds::Incident& incident, const std::vector<odds::Group>& groups)
{
    QJsonArray listed;
    for (const odds::Group& group : groups)
        listed.append(groupJson(incident, group));
    const QJsonObject own{
        {QStringLiteral("fromUs"), microsecondsOrNull(incident.outage.from)},
        {QStringLiteral("untilUs"), microsecondsOrNull(incident.outage.from + incident.length)},
        {QStringLiteral("ended"), incident.outage.until.has_value()},
        {QStringLiteral("text"), QString(incident.story)}};
    return {{QStringLiteral("outage"), own},
            {QStringLiteral("repeated"), QString(setupWords(incident))},
            {QStringLiteral("groups"), listed}};
}

QString tableRow(const raft::TextList& cells)
{
    constexpr int valueWidth = 22, figureWidth = 12;
    QString row = QString(cells.front()).leftJustified(valueWidth);
    for (const raft::Text& cell : std::span(cells).subspan(1))
        row += u' ' + QString(cell).rightJustified(figureWidth);
    return row;
}

void printOdds(const odds::Incident& incident, const std::vector<odds::Group>& groups)
{
    Terminal terminal(Style::Plain, false);
    terminal.line(ownOutageWords(incident));
    terminal.line(setupWords(incident));
    for (const odds::Group& group : groups) {
        terminal.line({});
        terminal.line(verdictWords(incident, group));
        for (const raft::Text& detail : detailWords(incident, group))
            terminal.line(detail);
    }
    if (groups.front().value == odds::Value())
        return;
    terminal.line({});
    terminal.line(tableRow(columnTitles(groups.front().value)));
    for (const odds::Group& group : groups)
        terminal.line(tableRow(rowOf(incident, group)));
    terminal.line(odds::priceWords());
}

int measureOdds(odds::Experiment& experiment, const ExperimentOptions& options, bool isJson)
{
    watchForInterrupt();
    if (app::Progress progress(Tr::tr("Repeating"));
        !experiment.run(options.jobs, isInterrupted, [&progress](double done) { progress.set(done); }))
        return failWith(error(Tr::tr("interrupted")), 3);
    const std::vector<odds::Group> groups = experiment.groups();
    if (isJson)
        app::console::printJson(
            QJsonDocument(oddsJson(experiment.incident(), groups)).toJson().toStdString());
    else
        printOdds(experiment.incident(), groups);
    if (options.csv.isEmpty())
        return 0;
    const auto written = raft::files::writeFile(options.csv.toStdString(), toCsv(groups));
    return written ? 0 : failWith(written.error(), 3);
}

raft::Result<odds::SweepSetup> setupToSweep(raft::trace::History& history, const raft::index::RunIndex& run,
                                            const OddsArguments& asked)
{
    const auto setups = odds::sweepSetupsOf(history, run, asked.at);
    if (!setups)
        return setups.error();
    const auto found = std::ranges::find_if(*setups, [&asked](const odds::SweepSetup& each) {
        return asked.strength ? each.strength == *asked.strength : each.isOfRun;
    });
    if (found == setups->end()) {
        raft::TextList names;
        for (const odds::StrengthInfo& info : odds::allStrengths()) {
            if (std::ranges::contains(*setups, info.strength, &odds::SweepSetup::strength))
                names.emplace_back(info.name);
        }
        const QString problem = asked.strength
            ? Tr::tr("--sweep: this run has no such fault. Choose one of: %1.")
            : Tr::tr("this run has no fault with a strength. Name one after --sweep: %1.");
        return error(problem.arg(QString(raft::Text::join(names, ", "))));
    }
    if (const auto sound = checkValues(found->cluster, asked.values); !sound)
        return raft::Error{"--vary: " + sound.error().message};
    return *found;
}

} // namespace

int failWith(const raft::Error& problem, int code)
{
    Terminal::problem(QString::fromStdString(problem.message));
    return code;
}

int repeatIncident(const QString& path, const app::CommandLine& line, const ExperimentOptions& options)
{
    const auto parsed = parseOdds(line, options.sweptFault);
    if (!parsed)
        return failWith(parsed.error(), 2);
    const bool isJson = line.isSet(QStringLiteral("json"));
    CommandFiles files(options.force);
    files.addInput(path.toStdString());
    if (!options.csv.isEmpty())
        files.addOutput(options.csv.toStdString());
    if (const int code = files.check(isJson); code != 0)
        return code;
    const auto recording = raft::scenario::loadRun(path, app::Progress(Tr::tr("Reading events")).callback());
    if (!recording)
        return failWith(recording.error(), 3);
    if (!recording->remark.empty())
        Terminal::problem(QString::fromStdString(recording->remark));
    const raft::index::RunIndex run = ui::indexOf(*recording->store);
    if (parsed->at > run.lastTime() + std::chrono::milliseconds(1)) // Times are printed to the millisecond.
        return failWith(
            error(Tr::tr("--at: the recording ends at %1").arg(QString(ui::text::clock(run.lastTime())))), 2);
    raft::trace::History history(recording->store);
    if (line.isSet(QStringLiteral("sweep"))) {
        auto setup = setupToSweep(history, run, *parsed);
        if (!setup)
            return failWith(setup.error(), 2);
        odds::Sweep sweep(std::move(*setup),
                          {parsed->values, parsed->deadline, options.trials, options.seed});
        return runSweep(sweep, options, isJson);
    }
    const auto outage = outageToRepeat(run, parsed->at);
    if (!outage)
        return failWith(outage.error(), 2);
    auto incident = odds::incidentOf(history, run, **outage);
    if (!incident)
        return failWith(incident.error(), 2);
    if (const auto sound = checkValues(*incident, parsed->values); !sound)
        return failWith({"--vary: " + sound.error().message}, 2);
    odds::Experiment experiment(std::move(*incident), parsed->values, options.trials, options.seed);
    return measureOdds(experiment, options, isJson);
}

} // namespace cli
