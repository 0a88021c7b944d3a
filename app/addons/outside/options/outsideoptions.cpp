// SPDX-License-Identifier: MIT
#include "app/addons/outside/options/outsideoptions.h"

#include "app/addons/outside/host/dialect.h"
#include "app/support/commandline.h"
#include "app/support/tr.h"

#include <QRegularExpression>

namespace app {

namespace {

QString readBounded(const QCommandLineParser& parser, const QString& name, std::pair<int, int> range,
                    std::uint64_t& out)
{
    if (!parser.optionNames().contains(name))
        return {};
    bool isNumber = false;
    const int number = parser.value(name).toInt(&isNumber);
    if (!isNumber || number < range.first || number > range.second)
        return Tr::tr("--%1: expected a number from %2 to %3").arg(name).arg(range.first).arg(range.second);
    out = static_cast<std::uint64_t>(number);
    return {};
}

QString readFieldNames(const QCommandLineParser& parser, std::map<QString, QString>& fields)
{
    if (!parser.optionNames().contains(u"field"))
        return {};
    const QStringList names = raft::outside::Dialect::standardNames();
    for (const QString& pair : parser.values(QStringLiteral("field")).join(u',').split(u',')) {
        const QString theirs = pair.section(u'=', 0, 0).trimmed(),
                      standard = pair.section(u'=', 1).trimmed().remove(u'_');
        if (theirs.isEmpty() || !names.contains(standard, Qt::CaseInsensitive))
            return withSuggestion(
                Tr::tr("--field %1: expected your name, “=”, and one of %2.").arg(pair, names.join(u", ")),
                standard, names);
        fields[theirs] = standard;
    }
    return {};
}

QString misplacedOption(const QCommandLineParser& parser, raft::outside::Kind kind)
{
    const std::vector<Option> allowed = optionsOf({{}, {}, {}, {}, {outsideOptions(kind)}});
    for (const Option& option : optionsOf({{}, {}, {}, {}, {outsideOptions()}})) {
        if (parser.optionNames().contains(option.name)
            && !std::ranges::contains(allowed, option.name, &Option::name))
            return Tr::tr("--%1 does not apply to this kind of cluster").arg(option.name);
    }
    return {};
}

// With a configuration file, etcd ignores all flags, including those that keep it on loopback and in our directory.
QString etcdConfigFile(const raft::outside::Options& options)
{
    // "--config-file x.yml", "-config-file=x.yml" and "env ETCD_CONFIG_FILE=x.yml etcd", also inside "sh -c".
    static const QRegularExpression spelling(
        QStringLiteral(R"((?<![\w/.-])(?:--?config-file(?![\w-])|ETCD_CONFIG_FILE(?==)))"));
    const QRegularExpressionMatch found = spelling.match(options.command.join(u' '));
    if (options.kind != raft::outside::Kind::Etcd || !found.hasMatch())
        return {};
    return Tr::tr("%1 cannot be used, because etcd would ignore the loopback addresses and data directories "
                  "that Raftarium gives it. Pass the settings as flags.")
        .arg(found.captured());
}

} // namespace

OptionGroup outsideOptions(std::optional<raft::outside::Kind> only)
{
    using enum raft::outside::Kind;
    OptionGroup group{Tr::tr("Your Raft"), {}};
    if (only.value_or(Tap) == Tap) {
        group.common.push_back({QStringLiteral("virtual"),
                                {},
                                Tr::tr("Run the lab in virtual time. The same seed gives the same run.")});
        group.common.push_back(
            {QStringLiteral("play"), {}, Tr::tr("Run the lab's Raft without tests, for your faults.")});
        group.common.push_back(
            {QStringLiteral("until-failure"), {}, Tr::tr("Repeat the tests, and keep the run that fails.")});
        group.more.push_back({QStringLiteral("max-runs"), QStringLiteral("N"),
                              Tr::tr("The limit for --until-failure."), QStringLiteral("100")});
        group.more.push_back({QStringLiteral("snapshot-entries"), QStringLiteral("N"),
                              Tr::tr("With --play, call Snapshot() after every N entries.")});
    }
    if (only.value_or(Exec) == Exec) {
        group.common.push_back({QStringLiteral("disks"),
                                {},
                                Tr::tr("The nodes persist their state: allow kills. Each node finds a "
                                       "directory of its own in $RAFTARIUM_DATA.")});
        group.more.push_back({QStringLiteral("requests"), QStringLiteral("N"),
                              Tr::tr("Random client requests per second, or 0 for none."),
                              QStringLiteral("5")});
        group.more.push_back({QStringLiteral("first-node"), QStringLiteral("N"),
                              Tr::tr("Name the nodes from n1, or with 0 from n0, as Maelstrom does."),
                              QStringLiteral("1")});
    }
    if (only != Etcd)
        group.more.push_back({QStringLiteral("field"), QStringLiteral("YOURS=NAME"),
                              Tr::tr("Give the Figure 2 name of a field or message. Example: --field "
                                     "Epoch=term. May be repeated.")});
    return group;
}

OptionGroup examOptions()
{
    return {
        Tr::tr("Items"),
        {{QStringLiteral("only"), QStringLiteral("NAMES"),
          Tr::tr("Stage only the exam's items with these names or numbers, separated by commas.")},
         {QStringLiteral("part"),
          QStringLiteral("LETTER"),
          Tr::tr("Stage only what is due up to this part of the course's lab. A has elections, B the log, C "
                 "persistence and D snapshots."),
          {},
          QStringLiteral("A B C D").split(u' ')}},
        {{QStringLiteral("items"), QStringLiteral("PATH"),
          Tr::tr(
              "Stage this scenario, or all in this folder, in place of the exam's own. May be repeated.")}}};
}

void addOutsideUsage(Usage& window)
{
    OptionGroup outside{
        QCoreApplication::translate("app::start", "Your own Raft"),
        {{QStringLiteral("exam"),
          {},
          QCoreApplication::translate(
              "app::start", "Watch the exam of the lab in this directory, or of the program after --.")},
         {QStringLiteral("tap"),
          {},
          QCoreApplication::translate("app::start",
                                      "Watch the tests of an MIT 6.5840 lab. The command follows --.")},
         {QStringLiteral("exec"), QStringLiteral("FILE"),
          QCoreApplication::translate(
              "app::start",
              "Run nodes that speak Maelstrom's protocol, 3 by default. The program's arguments follow --.")},
         {QStringLiteral("etcd"),
          {},
          QCoreApplication::translate(
              "app::start",
              "Run real etcd members, 3 by default. Another etcd program and its options may follow --.")}}};
    const OptionGroup shared = outsideOptions();
    for (const std::vector<Option>* options : {&shared.common, &shared.more}) {
        for (const Option& option : *options)
            (option.name == u"play" || option.name == u"until-failure" ? outside.common : outside.more)
                .push_back(option);
    }
    outside.more.append_range(optionsOf({{}, {}, {}, {}, {examOptions()}}));
    window.groups.insert(window.groups.end() - 1, outside);
    window.arguments += QStringLiteral(" [-- PROGRAM...]");
    window.examples << QStringLiteral("raftarium --tap -- go test -run 3A");
}

raft::Result<std::vector<raft::exam::Item>> readExamItems(const QCommandLineParser& parser)
{
    auto items = raft::exam::loadItems(parser.values(QStringLiteral("items")));
    if (!items)
        return items;
    QStringList names =
        parser.values(QStringLiteral("only")).join(u',').remove(u' ').split(u',', Qt::SkipEmptyParts);
    if (names.isEmpty() && parser.isSet(QStringLiteral("only")))
        names << QString();
    items = raft::exam::onlyItems(std::move(*items), names);
    if (!items || !parser.isSet(QStringLiteral("part")))
        return items;
    return raft::exam::itemsUpToPart(std::move(*items), parser.value(QStringLiteral("part")));
}

raft::Result<raft::Ok> readOutsideOptions(const QCommandLineParser& parser, raft::outside::Options& options)
{
    constexpr std::uint64_t usualRuns = 100;
    const QStringList given = parser.optionNames();
    options.play = given.contains(u"play");
    options.isVirtual = given.contains(u"virtual");
    options.hasDisks = given.contains(u"disks");
    options.untilFailure = given.contains(u"until-failure") || given.contains(u"max-runs");
    options.attempts = options.untilFailure ? usualRuns : 1;
    for (const QString& problem :
         {misplacedOption(parser, options.kind), readFieldNames(parser, options.fields),
          etcdConfigFile(options),
          readBounded(parser, QStringLiteral("first-node"), {0, 1}, options.firstNode),
          readBounded(parser, QStringLiteral("max-runs"), {1, 1'000'000}, options.attempts),
          readBounded(parser, QStringLiteral("snapshot-entries"), {1, 1'000'000}, options.snapshotEntries),
          readBounded(parser, QStringLiteral("requests"), {0, 1'000}, options.requestsPerSecond)}) {
        if (!problem.isEmpty())
            return raft::Error{problem.toStdString()};
    }
    if (!options.play && options.snapshotEntries != 0)
        return raft::Error{Tr::tr("--snapshot-entries needs --play").toStdString()};
    if (options.play && options.untilFailure)
        return raft::Error{Tr::tr("--play and --until-failure cannot be used together").toStdString()};
    return raft::Ok{};
}

} // namespace app
