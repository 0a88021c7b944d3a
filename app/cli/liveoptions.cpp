// SPDX-License-Identifier: MIT
#include "app/cli/liveoptions.h"

#include "app/cli/tr.h"
#include "app/cli/help.h"
#include "app/cli/limits.h"
#include "app/cli/values.h"
#include "app/support/keyfile.h"
#include "app/support/units.h"

#include <QCommandLineParser>

namespace cli {

using raft::Error;
using raft::Result;

namespace {

void addOptions(QCommandLineParser& parser)
{
    parser.setApplicationDescription(Tr::tr("Runs a real Raft cluster over UDP, narrates it, and checks its safety.\nExit code: 0 = every property held, 1 = a property was violated, 2 = invalid arguments, 3 = the cluster could not run."));
    addHelpOption(parser);
    parser.addOptions({
        option(QStringLiteral("rate"), "The speed, in cluster seconds per real second: 0.001 to 10.", QStringLiteral("r"), QStringLiteral("1")),
        option(QStringLiteral("chaos"), "Inject random faults, drawn from this seed.", QStringLiteral("seed")),
        option(QStringLiteral("data"), "Keep the disks in this directory. An existing cluster there is reopened.", QStringLiteral("dir")),
        QCommandLineOption(QStringLiteral("memory"), Tr::tr("Keep the disks in memory: nothing is durable.")),
        option(QStringLiteral("listen"), "Bind to this address instead of loopback; needs --key-file.", QStringLiteral("address")),
        option(QStringLiteral("key-file"), "A file with the key that authenticates every datagram (at least 16 bytes).", QStringLiteral("file")),
    });
    addRunOptions(parser);
}

void readCluster(OptionReader& reader, raft::cluster::LiveOptions& cluster)
{
    reader.read(QStringLiteral("rate"), cluster.rate, [](const QString& text) -> Result<double> {
        bool ok = false;
        const double rate = text.toDouble(&ok);
        if (!ok || !(rate >= 0.001 && rate <= 10))
            return error(Tr::tr("“%1” is not a rate from 0.001 to 10").arg(text));
        return rate;
    });
    readRun(reader, cluster);
    readSeed(reader, cluster.seed);
    reader.read(QStringLiteral("key-file"), cluster.key, app::readKeyFile);
    reader.read(QStringLiteral("listen"), cluster.listen, [](const QString& text) -> Result<QHostAddress> {
        const QHostAddress address(text);
        if (address.isNull())
            return error(Tr::tr("“%1” is not an IPv4 or IPv6 address").arg(text));
        return address;
    });
}

} // namespace

Result<LiveArguments> parseLiveArguments(const QStringList& arguments)
{
    QCommandLineParser parser;
    addOptions(parser);
    if (!parser.parse(arguments))
        return error(parser.errorText());
    showHelpIfAsked(parser, QStringLiteral("live"));
    if (!parser.positionalArguments().isEmpty())
        return error(Tr::tr("unexpected argument “%1”; see raftarium-cli live --help").arg(parser.positionalArguments().constFirst()));

    LiveArguments result;
    result.cluster.rate = 1;
    result.cluster.delay = result.cluster.jitter = result.cluster.diskLatency = raft::Duration{};
    result.cluster.firstElectionAfter = raft::Duration{2'000};
    OptionReader reader(parser);
    readCluster(reader, result.cluster);
    if (parser.isSet(QStringLiteral("nodes")))
        result.nodes = result.cluster.nodes;
    for (const Limit& limit : limits()) {
        if (const QString name = QLatin1String(limit.name); parser.isSet(name))
            result.limits.emplace_back(name, parser.value(name));
    }
    reader.read(result.schedule);
    reader.read(QStringLiteral("for"), result.runFor, app::parseDuration);
    reader.read(QStringLiteral("chaos"), result.chaosSeed, [](const QString& t) { return parseNumber(t, 0, ~std::uint64_t{0} >> 11U); });
    if (reader.problem())
        return *reader.problem();
    if (const auto fair = checkTimers(result.cluster); !fair)
        return fair.error();
    result.cluster.directory = parser.value(QStringLiteral("data"));
    result.cluster.durable = !parser.isSet(QStringLiteral("memory"));
    if (!result.cluster.durable && !result.cluster.directory.isEmpty())
        return error(Tr::tr("--memory and --data cannot be used together"));
    result.keyFile = parser.value(QStringLiteral("key-file"));
    readShow(parser, result.show);
    return result;
}

QStringList askedInVain(const LiveArguments& arguments, const raft::cluster::LiveOptions& taken)
{
    QStringList lines;
    const QString& directory = arguments.cluster.directory;
    if (arguments.nodes && *arguments.nodes != taken.nodes)
        lines << Tr::tr("--nodes %1: ignored, because the cluster in %2 has its own nodes (%3)").arg(*arguments.nodes).arg(directory).arg(taken.nodes);
    const raft::RaftTuning& kept = taken;
    QStringList options;
    for (const auto& [name, value] : arguments.limits) {
        for (const Limit& limit : limits()) {
            raft::RaftTuning asked = kept;
            if (name == QLatin1String(limit.name) && limit.set(asked, value) && asked != kept)
                options << QStringLiteral("--%1 %2").arg(name, value);
        }
    }
    QStringList off;
    for (const raft::Rule rule : taken.rules.off()) {
        if (arguments.cluster.rules.isOn(rule))
            off << QString::fromStdString(std::string(raft::toString(rule)));
    }
    if (!off.isEmpty())
        lines << Tr::tr("the cluster in %1 was saved with these rules off, and keeps them off: %2; use --rule %3=on@0s to turn one on")
                     .arg(directory, off.join(QStringLiteral(", ")), off.constFirst());
    if (!options.isEmpty())
        lines << Tr::tr("%1: ignored, because the cluster in %2 keeps its own timers and limits; use --tune to change them")
                     .arg(options.join(QLatin1Char(' ')), directory);
    return lines;
}

} // namespace cli
