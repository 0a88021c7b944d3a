// SPDX-License-Identifier: MIT
#include "app/cli/subcommands.h"

#include "app/cli/breakcommand.h"
#include "app/cli/experimentcommand.h"
#include "app/cli/exportcommand.h"
#include "app/cli/extensions.h"
#include "app/cli/help/helpcommand.h"
#include "app/cli/labcommand.h"
#include "app/cli/livecommand.h"
#include "app/cli/mergecommand.h"
#include "app/cli/positioncommand.h"
#include "app/cli/publishcommands.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/soakcommand.h"
#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/cli/tracecommand.h"
#include "app/cli/whycommand.h"
#include "app/support/commandline.h"
#include "app/support/console.h"

namespace cli {

namespace {

constexpr Subcommand ownCommands[] = {
    {u"live", liveUsage, runLive},
    {u"lab", labUsage, runLab},
    {u"why", whyUsage, runWhy},
    {u"position", positionUsage, runPosition},
    {u"break", breakUsage, runBreak},
    {u"soak", soakUsage, runSoak},
    {u"search", searchUsage, runSearch},
    {u"experiment", experimentUsage, runExperiment},
    {u"scenario list", scenarioListUsage, runScenarioList},
    {u"scenario run", scenarioRunUsage, runScenarioRun},
    {u"scenario check", scenarioCheckUsage, runScenarioCheck},
    {u"scenario export", scenarioExportUsage, runScenarioExport},
    {u"scenario handout", scenarioHandoutUsage, runScenarioHandout},
    {u"trace check", traceCheckUsage, runTraceCheck},
    {u"trace stats", traceStatsUsage, runTraceStats},
    {u"trace compare", traceCompareUsage, runTraceCompare},
    {u"trace replay", traceReplayUsage, runTraceReplay},
    {u"trace merge", traceMergeUsage, runTraceMerge},
    {u"trace export", traceExportUsage, runExport},
};

std::vector<Subcommand> subcommands()
{
    std::vector<Subcommand> all(std::begin(ownCommands), std::end(ownCommands));
    all.append_range(extensions().commands);
    all.push_back({u"help", helpUsage, runHelp});
    return all;
}

// Options may come before the subcommand, as in "scenario --variant standard run 8".
QString subcommandIn(const QStringList& arguments)
{
    if (!arguments.value(1).startsWith(u'-'))
        return arguments.value(1);
    for (const Subcommand& each : subcommands()) {
        app::CommandLine line(each.usage());
        (void)line.parse(arguments); // the command itself reports errors
        if (QString word = line.positionalArguments().value(0);
            each.name == QString(arguments[0] + u' ' + word))
            return word;
    }
    return {};
}

int unknownCommand(const QString& family, const QString& word)
{
    QStringList names = subcommandsOf(family);
    if (family.isEmpty()) {
        names << QStringLiteral("--version");
        for (const Subcommand& each : subcommands())
            names << each.name.toString();
    }
    const QString program = QStringLiteral("raftarium-cli %1").arg(family).trimmed();
    Terminal::problem(app::withSuggestion(
        Tr::tr("there is no command “%1”; %2 --help lists them").arg(word, program), word, names));
    return 2;
}

} // namespace

std::vector<app::Usage> allUsages()
{
    std::vector<app::Usage> usages;
    for (const Subcommand& each : subcommands())
        usages.push_back(each.usage());
    return usages;
}

QString commandOf(const app::Usage& usage)
{
    return usage.name.section(u' ', 1);
}

QStringList subcommandsOf(const QString& family)
{
    QStringList words;
    for (const Subcommand& each : subcommands()) {
        const QStringList parts = each.name.toString().split(u' ');
        if (family.isEmpty())
            words << parts[0];
        else if (parts[0] == family)
            words << parts.mid(1);
    }
    words.removeDuplicates();
    return words;
}

int runCommand(const QStringList& arguments)
{
    const QString first = arguments.value(0);
    if (first == u"--version" || first == u"-v") {
        print(QStringLiteral("raftarium-cli %1\n").arg(QCoreApplication::applicationVersion()));
        return 0;
    }
    const QString family = subcommandsOf(first).isEmpty() ? QString() : first;
    const QString word = family.isEmpty() ? first : subcommandIn(arguments);
    for (const Subcommand& each : subcommands()) {
        if (!word.contains(u' ') && each.name == QString(family + u' ' + word).trimmed())
            return each.run(arguments);
    }
    const bool asksForHelp =
        arguments.contains(u"--help") || arguments.contains(u"-h") || arguments.contains(u"--help-all");
    if (asksForHelp && (word.isEmpty() || word.startsWith(u'-'))) {
        print(overview(family));
        return 0;
    }
    if (!word.isEmpty())
        return unknownCommand(family, word);
    app::console::printError(overview(family));
    return 2;
}

} // namespace cli
