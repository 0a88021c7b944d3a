// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/outsidecommand.h"

#include "app/addons/outside/cli/outsiderun.h"
#include "app/addons/outside/host/child.h"
#include "app/addons/outside/host/program.h"
#include "app/addons/outside/options/outsideoptions.h"
#include "app/cli/commandfiles.h"
#include "app/cli/tr.h"
#include "raftcore/cluster/clustercore.h"

#include <thread>

namespace cli {

using app::Usage;

namespace {

using OutsideKind = raft::outside::Kind;

QString whyUnsupported(OutsideKind kind, const raft::cluster::Verb& verb)
{
    raft::outside::Options widest;
    widest.kind = kind;
    widest.play = widest.isVirtual = widest.hasDisks = true;
    return raft::outside::Program::unsupported(widest, verb.blank());
}

QStringList supportedOptions(OutsideKind kind)
{
    QStringList names;
    for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
        if (whyUnsupported(kind, verb).isEmpty())
            names << QString::fromLatin1(verb.option.name);
    }
    return names;
}

std::vector<app::OptionGroup> outsideGroups(OutsideKind kind)
{
    app::OptionGroup own = app::outsideOptions(kind);
    own.title = Tr::tr("Cluster");
    own.common.push_back({QStringLiteral("nodes"), QStringLiteral("N"),
                          kind == OutsideKind::Tap ? Tr::tr("The number of nodes for --play.")
                                                   : Tr::tr("The number of nodes."),
                          QStringLiteral("3")});
    own.common.push_back({QStringLiteral("for"), QStringLiteral("TIME"), Tr::tr("Stop after this time.")});
    if (kind == OutsideKind::Tap) {
        own.common.push_back({QStringLiteral("runs"), QStringLiteral("N"),
                              Tr::tr("Run the tests this often, and group the failures by diagnosis.")});
        own.common.push_back(jobsOption());
    }
    own.more.push_back({QStringLiteral("chaos"), QStringLiteral("SEED"),
                        Tr::tr("Inject random faults, drawn from this seed.")});
    own.more.push_back(
        {QStringLiteral("delay"), QStringLiteral("TIME"), Tr::tr("Add this delay to every message.")});
    own.more.push_back(
        {QStringLiteral("jitter"), QStringLiteral("TIME"), Tr::tr("Vary that delay by up to this much.")});
    own.more.push_back(
        {QStringLiteral("seed"), QStringLiteral("N"),
         kind == OutsideKind::Tap
             ? Tr::tr("The seed for random loss and jitter, or with --virtual for the whole run.")
             : Tr::tr("The seed for random loss and jitter.")});
    std::vector<app::OptionGroup> groups = scheduleGroups(
        QStringLiteral("append kill-leader-at isolate loss heal-at").split(u' '), supportedOptions(kind));
    groups.insert(groups.begin(), own);
    groups.push_back(outputGroup());
    if (kind == OutsideKind::Tap)
        std::ranges::find(groups.back().common, QStringLiteral("json"), &app::Option::name)->help =
            Tr::tr("Print one line of JSON per event, or with --runs or --virtual one for all failures.");
    return groups;
}

QString withOutsideCodes(const QString& details)
{
    return details + u'\n'
        + Tr::tr("Exit code: 0 = nothing failed, 1 = a property was violated or a test failed, 2 = invalid "
                 "arguments, 3 = the program could not run, or one of its nodes failed.");
}

raft::Result<raft::Ok> readRepeats(const app::CommandLine& line, OutsideArguments& parsed)
{
    OptionReader reader(line);
    parsed.jobs = std::max(1U, std::thread::hardware_concurrency());
    reader.read(QStringLiteral("runs"), parsed.runs,
                [](const QString& text) { return parseNumber(text, 1, 1'000'000); });
    reader.read(QStringLiteral("jobs"), parsed.jobs,
                [](const QString& text) { return parseNumber(text, 1, 256); });
    if (reader.problem())
        return *reader.problem();
    const bool isVirtual = parsed.program.isVirtual && parsed.runsTests();
    if (parsed.runs == 0 && !isVirtual && line.isSet(QStringLiteral("jobs")))
        return error(Tr::tr("--jobs needs --runs or --virtual"));
    if (isVirtual && (parsed.runFor || parsed.hasFaults()))
        return error(
            Tr::tr("with --virtual, --for and faults need --play, because the tests inject their own"));
    if (parsed.runs > 0
        && (parsed.program.play || parsed.program.untilFailure || parsed.show.trace || parsed.runFor
            || parsed.chaosSeed || !parsed.schedule.empty()))
        return error(Tr::tr("--runs cannot be used with --play, --until-failure, --trace, --for or faults"));
    return raft::Ok{};
}

raft::Result<OutsideArguments> parseOutside(OutsideKind kind, const app::Usage& usage,
                                            const QStringList& arguments)
{
    app::CommandLine line(usage);
    if (const auto read = line.read(arguments); !read) {
        for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
            const QString name = QString::fromLatin1(verb.option.name);
            if (line.unknownOptionNames().contains(name))
                return error(QStringLiteral("--%1: %2").arg(name, whyUnsupported(kind, verb)));
        }
        if (line.words().isEmpty() || arguments.contains(u"--"))
            return read.error();
        return error(QString::fromStdString(read.error().message) + u'\n'
                     + Tr::tr("If this option belongs to your program, put -- before the program's name."));
    }
    OutsideArguments parsed;
    raft::outside::Options& options = parsed.program;
    options.kind = kind;
    options.command = line.words();
    if (const auto read = app::readOutsideOptions(line, options); !read)
        return read.error();
    if (kind == OutsideKind::Exec && options.command.isEmpty())
        return error(Tr::tr("name the program to run, as in: raftarium-cli exec ./node"));
    if (parsed.runsTests() && line.isSet(QStringLiteral("nodes")))
        return error(Tr::tr("--nodes needs --play, because each test chooses its own number of nodes"));
    OptionReader reader(line);
    reader.read(QStringLiteral("nodes"), options.nodes,
                [](const QString& text) { return parseNumber(text, 1, raft::cluster::mostNodes); });
    reader.read(QStringLiteral("for"), parsed.runFor, app::parseDuration);
    if (options.play && options.isVirtual)
        options.delay = app::visibleDelay;
    reader.read(QStringLiteral("delay"), options.delay, app::parseDuration);
    reader.read(QStringLiteral("jitter"), options.jitter, app::parseDuration);
    reader.read(QStringLiteral("chaos"), parsed.chaosSeed,
                [](const QString& text) { return parseNumber(text, 0, raft::Term::limit - 1); });
    readSeed(reader, options.seed);
    reader.read(parsed.schedule);
    if (reader.problem())
        return *reader.problem();
    readShow(line, parsed.show);
    if (const auto repeats = kind == OutsideKind::Tap ? readRepeats(line, parsed) : raft::Ok{}; !repeats)
        return repeats.error();
    const raft::trace::ClusterState blank{raft::trace::Header()};
    for (const Timed& timed : parsed.schedule) {
        if (const QString reason = raft::outside::Program::unsupported(options, timed.make(blank));
            !reason.isEmpty())
            return error(reason);
    }
    return parsed;
}

int runOutside(OutsideKind kind, const app::Usage& usage, const QStringList& arguments)
{
    auto parsed = parseOutside(kind, usage, arguments);
    if (!parsed) {
        Terminal::problem(QString::fromStdString(parsed.error().message));
        return 2;
    }
    if (const auto possible = raft::outside::checkCanRunPrograms(); !possible) {
        Terminal::problem(QString::fromStdString(possible.error().message));
        return 3;
    }
    CommandFiles files(parsed->show.force);
    files.addProgram(parsed->program.command);
    files.addOutput(parsed->show.trace);
    if (const int code = files.check(parsed->show.style == Style::Json); code != 0)
        return code;
    if (parsed->program.isVirtual && parsed->runsTests()) {
        if (const std::optional<int> code = runInVirtualTime(*parsed))
            return *code;
        parsed->program.isVirtual = false;
        parsed->hasFallenBack = true;
    }
    return parsed->runs > 0 ? repeatOutside(*parsed) : followOutside(*parsed);
}

} // namespace

Usage tapUsage()
{
    return {
        QStringLiteral("raftarium-cli tap"),
        QStringLiteral("[-- COMMAND...]"),
        Tr::tr("Run the tests of your MIT 6.5840 (6.824) lab, and explain their failures."),
        withOutsideCodes(Tr::tr("Run it in your lab's raft directory. The default command is “go test”. Your "
                                "files are not changed.\nEach test is a run of its own, with nodes S0, S1 "
                                "and so on. --trace keeps the first run that fails, or else the last one.")),
        outsideGroups(OutsideKind::Tap),
        {QStringLiteral("raftarium-cli tap -- go test -run 3A"),
         QStringLiteral("raftarium-cli tap --virtual --runs 500 -- go test -run 3C"),
         QStringLiteral("raftarium-cli tap --play --append 2/s --kill-leader-at 3s --for 6s")}};
}

Usage execUsage()
{
    return {QStringLiteral("raftarium-cli exec"),
            QStringLiteral("[--] PROGRAM..."),
            Tr::tr("Run and check nodes that speak Maelstrom's protocol."),
            withOutsideCodes(Tr::tr("Starts the program once for each node (n1, n2 and so on), sends it "
                                    "lin-kv requests, and checks its messages and linearizability.")),
            outsideGroups(OutsideKind::Exec),
            {QStringLiteral("raftarium-cli exec ./node --nodes 5 --for 10s"),
             QStringLiteral("raftarium-cli exec --isolate leader@3s --for 10s -- python3 node.py"),
             QStringLiteral("raftarium-cli exec ./node --disks --chaos 1 --for 30s --trace run.raftlog")}};
}

Usage etcdUsage()
{
    return {
        QStringLiteral("raftarium-cli etcd"),
        QStringLiteral("[-- PROGRAM...]"),
        Tr::tr("Run and check a real etcd cluster."),
        withOutsideCodes(Tr::tr("Starts etcd members on loopback, behind a proxy that reads their messages "
                                "and injects faults. The default program is the etcd on the PATH.")),
        outsideGroups(OutsideKind::Etcd),
        {QStringLiteral("raftarium-cli etcd --nodes 3 --for 5s"),
         QStringLiteral("raftarium-cli etcd --append 5/s --kill-leader-at 4s --for 10s"),
         QStringLiteral("raftarium-cli etcd --isolate leader@4s --for 10s --trace run.raftlog")}};
}

int runTap(const QStringList& arguments)
{
    return runOutside(OutsideKind::Tap, tapUsage(), arguments);
}

int runExec(const QStringList& arguments)
{
    return runOutside(OutsideKind::Exec, execUsage(), arguments);
}

int runEtcd(const QStringList& arguments)
{
    return runOutside(OutsideKind::Etcd, etcdUsage(), arguments);
}

} // namespace cli
