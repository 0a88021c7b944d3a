// SPDX-License-Identifier: MIT
#include "app/cli/experimentcommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/interrupt.h"
#include "app/cli/oddscommand.h"
#include "app/cli/runoptions.h"
#include "app/cli/tr.h"
#include "app/support/progress.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/odds/odds.h"
#include "raftcore/scenario/odds/sweep.h"
#include "raftcore/scenario/soak/experimentfile.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>

#include <algorithm>
#include <thread>

namespace cli {

using app::Usage;

using raft::Result;
namespace soak = raft::soak;

namespace {

struct ExperimentTr {
    Q_DECLARE_TR_FUNCTIONS(cli::experiment)
};

struct ExperimentArguments : ExperimentOptions {
    const soak::Experiment* experiment = nullptr; // null for a recording
    QString recording;
    std::vector<std::string> groups;
};

Result<ExperimentArguments> parseExperiment(app::CommandLine& parser, const QStringList& arguments)
{
    if (const auto read = parser.read(arguments); !read)
        return read.error();
    QString list;
    for (const soak::Experiment& each : soak::experiments())
        list += QStringLiteral("\n  %1: %2").arg(QString::fromUtf8(each.name), QString::fromUtf8(each.about));
    ExperimentArguments result;
    QStringList names = parser.positionalArguments();
    // The parser has no options whose value may be left out, so the fault after --sweep is among the names.
    if (const qsizetype sweep = arguments.indexOf(u"--sweep"); sweep >= 0 && names.size() == 2 && names.removeOne(arguments.value(sweep + 1)))
        result.sweptFault = arguments[sweep + 1];
    if (names.size() != 1)
        return error(ExperimentTr::tr("expected a recording, or one of these experiments:") + list);
    result.recording = names.constFirst();
    result.experiment = soak::findExperiment(names.constFirst().toStdString());
    const bool isRecording = result.experiment == nullptr && (names[0] == u"-" || names[0].contains(u'.') || QFileInfo::exists(names[0]));
    if (result.experiment == nullptr && !isRecording)
        return error(app::withSuggestion(ExperimentTr::tr("there is no experiment “%1”.").arg(names[0]), names[0], experimentUsage().choices)
                     + QLatin1Char(' ') + ExperimentTr::tr("Choose one of:") + list);
    result.force = isForced(parser);
    result.trials = isRecording ? raft::odds::usualTrials : result.experiment->trials;
    if (parser.isSet(QStringLiteral("sweep")))
        result.trials = raft::odds::usualSweepRuns;
    result.jobs = std::max(1U, std::thread::hardware_concurrency());
    result.csv = parser.value(QStringLiteral("csv"));
    OptionReader reader(parser);
    reader.read(QStringLiteral("trials"), result.trials, [](const QString& text) { return parseNumber(text, 1, raft::files::limit::experimentTrials); });
    reader.read(QStringLiteral("seed"), result.seed, [](const QString& text) { return parseNumber(text, 0, (std::uint64_t{1} << 53U) - 1); });
    reader.read(QStringLiteral("jobs"), result.jobs, [](const QString& text) { return parseNumber(text, 1, 256); });
    if (isRecording)
        return reader.problem() ? Result<ExperimentArguments>(*reader.problem()) : result;
    for (const char* option : {"at", "vary", "json", "sweep", "deadline"}) {
        if (parser.isSet(QLatin1String(option)))
            return error(ExperimentTr::tr("--%1 needs a recording in place of “%2”").arg(QLatin1String(option), names[0]));
    }
    const std::vector<std::string> known = result.experiment->groups();
    reader.read(QStringLiteral("only"), result.groups, [&](const QString& text) -> Result<std::vector<std::string>> {
        std::vector<std::string> groups = result.groups;
        if (!std::ranges::contains(known, text.toStdString()))
            return raft::Error{raft::withSuggestion(ExperimentTr::tr("“%1” is not a group of this experiment").arg(text).toStdString(), text.toStdString(), known)};
        groups.push_back(text.toStdString());
        return groups;
    });
    if (reader.problem())
        return *reader.problem();
    return result;
}

QString inTable(std::optional<double> value)
{
    return value ? QString::number(*value, 'f', 1) : QStringLiteral("–");
}

} // namespace

Usage experimentUsage()
{
    QStringList names;
    QString details = Tr::tr("For a recording, it repeats the incident behind an outage with other random numbers, and tells how long such an outage takes "
                             "and who wins. With --sweep, it tells how much of a fault the cluster can take. The same arguments give the same results.\nThere are also four examples.");
    for (const soak::Experiment& each : soak::experiments()) {
        names << QString::fromUtf8(each.name);
        details += u' ' + Tr::tr("“%1” measures %2.").arg(names.constLast(), QString::fromUtf8(each.about));
    }
    QStringList strengths;
    for (const raft::odds::StrengthInfo& each : raft::odds::allStrengths())
        strengths << QString::fromUtf8(each.name);
    const std::vector<app::Option> options{
        {QStringLiteral("sweep"), {}, Tr::tr("Vary the strength of the last fault that has one, or of the one named next, as in --sweep loss. The names are: %1.").arg(strengths.join(u", "))},
        deadlineOption(),
        {QStringLiteral("at"), QStringLiteral("TIME"), Tr::tr("Take the outage or the fault at this time. The default is the longest outage, or the last fault.")},
        {QStringLiteral("vary"), QStringLiteral("NAME=A,B"), Tr::tr("Compare the values of one setting: election-timeout=150-300ms,1-2s, rules=basic, or a rule, as in preVote=on,off.")},
        {QStringLiteral("trials"), QStringLiteral("N"), Tr::tr("The number of runs per group.")},
        {QStringLiteral("seed"), QStringLiteral("N"), Tr::tr("The seed for all random choices."),
         QStringLiteral("1")},
        {QStringLiteral("only"), QStringLiteral("GROUP"),
         Tr::tr("Run only this group of an example, such as 150-200. Can be repeated.")},
        jobsOption(),
        {QStringLiteral("csv"), QStringLiteral("FILE"),
         Tr::tr("Write all measurements to this file. “-” is standard output.")},
        {QStringLiteral("json"), {}, Tr::tr("Print one JSON object.")},
        forceOption()};
    return {QStringLiteral("raftarium-cli experiment"),
            QStringLiteral("FILE|NAME"),
            Tr::tr("Repeat an incident many times, or vary one setting."),
            details,
            {{Tr::tr("Options"), options}},
            {QStringLiteral("raftarium-cli experiment run.raftlog --vary preVote=on,off --trials 20"),
             QStringLiteral("raftarium-cli experiment run.raftlog --sweep loss --deadline 500ms --trials 1"),
             QStringLiteral("raftarium-cli experiment latency --trials 2 --csv latency.csv")},
            names};
}

int runExperiment(const QStringList& arguments)
{
    app::CommandLine line(experimentUsage());
    const auto parsed = parseExperiment(line, arguments);
    if (!parsed) {
        Terminal::problem(QString::fromStdString(parsed.error().message));
        return 2;
    }
    if (parsed->experiment == nullptr)
        return repeatIncident(parsed->recording, line, *parsed);
    CommandFiles files(parsed->force);
    if (!parsed->csv.isEmpty())
        files.addOutput(parsed->csv.toStdString());
    if (const int code = files.check(); code != 0)
        return code;
    watchForInterrupt();
    QElapsedTimer clock;
    clock.start();
    app::Progress progress(ExperimentTr::tr("Measuring"));
    const auto report = [&progress](double done) {
        progress.set(done);
        return !isInterrupted();
    };
    const std::vector<soak::Group> groups = soak::conduct(*parsed->experiment, parsed->groups, parsed->seed, parsed->trials,
                                                          parsed->jobs, report);
    if (groups.empty()) {
        Terminal::problem(ExperimentTr::tr("interrupted"));
        return 3;
    }
    Terminal terminal(Style::Plain, false);
    const soak::Experiment& experiment = *parsed->experiment;
    terminal.line(QStringLiteral("%1 %2 %3 %4 %5 %6").arg(QString::fromUtf8(experiment.group.data(), qsizetype(experiment.group.size())), -14)
                      .arg(ExperimentTr::tr("min"), 10).arg(ExperimentTr::tr("median"), 10).arg(ExperimentTr::tr("mean"), 10).arg(ExperimentTr::tr("max"), 10).arg(ExperimentTr::tr("missing"), 8));
    for (const soak::Group& group : groups) {
        const soak::Spread spread = soak::spreadOf(group);
        terminal.line(QStringLiteral("%1 %2 %3 %4 %5 %6").arg(QString::fromStdString(group.name), -14)
                          .arg(inTable(spread.least), 10).arg(inTable(spread.median), 10).arg(inTable(spread.mean), 10)
                          .arg(inTable(spread.most), 10).arg(spread.missing, 8));
    }
    terminal.line(ExperimentTr::tr("Measured %2 in %3 s; runs per group: %1").arg(parsed->trials)
                      .arg(QString::fromUtf8(experiment.value.data(), qsizetype(experiment.value.size())), QString::number(double(clock.elapsed()) / 1000, 'f', 1)));
    if (!parsed->csv.isEmpty()) {
        if (const auto written = raft::files::writeFile(parsed->csv.toStdString(), soak::toCsv(experiment, groups)); !written) {
            Terminal::problem(QString::fromStdString(written.error().message));
            return 3;
        }
        terminal.line(ExperimentTr::tr("Written to %1").arg(parsed->csv));
    }
    return 0;
}

} // namespace cli
