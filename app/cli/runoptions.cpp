// SPDX-License-Identifier: MIT
#include "app/cli/runoptions.h"

#include "app/cli/tr.h"
#include "app/cli/limits.h"
#include "raftcore/consensus/ruleset.h"

#include <QHash>

#include <algorithm>

namespace cli {

QCommandLineOption option(const QString& name, const char* description, const QString& value, const QString& byDefault)
{
    return QCommandLineOption(name, Tr::tr(description), value, byDefault);
}

OptionReader::OptionReader(const QCommandLineParser& parser) : m_parser(parser)
{
    // A script whose variable is empty must not run without what it asked for.
    for (const char* name : {"trace", "data", "key-file", "schedule", "save-schedule", "scenario", "csv"}) {
        const QString option = QLatin1String(name);
        if (!m_error && parser.optionNames().contains(option) && parser.value(option).isEmpty())
            m_error = error(Tr::tr("--%1: a name was expected, but the value is empty").arg(option));
    }
}

void OptionReader::read(std::vector<Timed>& schedule)
{
    QHash<QString, qsizetype> seen;
    const bool tunesSingleNodes = !m_parser.values(QStringLiteral("tune")).filter(QStringLiteral("node=")).isEmpty();
    for (const QString& name : m_parser.optionNames()) {
        for (const ScheduledOption& option : scheduledOptions()) {
            if (m_error || name != QLatin1String(option.name))
                continue;
            auto result = parseScheduled(option, m_parser.values(name).at(seen[name]++), tunesSingleNodes);
            if (!result)
                m_error = error(QStringLiteral("--%1: %2").arg(name, QString::fromStdString(result.error().message)));
            else
                schedule.insert(schedule.end(), result->begin(), result->end());
        }
    }
    std::stable_sort(schedule.begin(), schedule.end(), [](const Timed& a, const Timed& b) { return a.at < b.at; });
}

// A rule that is off anyway cannot be switched off: whoever asks for it expects something to change.
raft::Result<raft::RuleBook> withoutRule(raft::RuleBook rules, const QString& name)
{
    const auto rule = parseRule(name);
    if (!rule)
        return rule.error();
    if (!raft::RuleBook().isOn(*rule))
        return error(Tr::tr("the rule “%1” is off already: it is optional, and off by default").arg(name));
    rules.set(*rule, false);
    return rules;
}

void addRuleOptions(QCommandLineParser& parser)
{
    parser.addOptions({
        option(QStringLiteral("rules"), "The rule set: figure-2 (Figure 2 of the Raft paper) or production (adds PreVote, CheckQuorum and leader stickiness).",
               QStringLiteral("set"), QStringLiteral("production")),
        option(QStringLiteral("rule-off"), "Turn off a rule of Raft. Can be given more than once.", QStringLiteral("name")),
    });
}

void readRules(OptionReader& reader, raft::RuleBook& rules)
{
    reader.read(QStringLiteral("rules"), rules, [](const QString& name) -> raft::Result<raft::RuleBook> {
        const auto set = raft::ruleSetFromString(name.toStdString());
        if (!set)
            return error(Tr::tr("“%1” is not a rule set: expected figure-2 or production").arg(name));
        return raft::rulesOf(*set);
    });
    reader.read(QStringLiteral("rule-off"), rules, [&rules](const QString& name) { return withoutRule(rules, name); });
}

void addClusterOptions(QCommandLineParser& parser)
{
    const QString time = QStringLiteral("time");
    parser.addOptions({
        option(QStringLiteral("nodes"), "The number of nodes, 1 to 50.", QStringLiteral("n"), QStringLiteral("5")),
        option(QStringLiteral("for"), "Stop after this much cluster time, such as 10s. By default, live runs until Ctrl+C and the Lab runs for 60s.", time),
        option(QStringLiteral("delay"), "The one-way delay of every link.", time, QStringLiteral("0ms")),
        option(QStringLiteral("jitter"), "The delay varies by up to this much in either direction.", time, QStringLiteral("0ms")),
        option(QStringLiteral("disk-latency"), "The minimum time that a disk write takes.", time, QStringLiteral("0ms")),
        option(QStringLiteral("trace"), "Record the run to a .raftlog or .raftlog.gz file; - is standard output.", QStringLiteral("file")),
        QCommandLineOption(QStringLiteral("quiet"), Tr::tr("Print only the final summary.")),
    });
    addRuleOptions(parser);
    for (const Limit& limit : limits())
        parser.addOption(option(QLatin1String(limit.name), limit.description, QLatin1String(limit.value), QLatin1String(limit.byDefault)));
}

void addRunOptions(QCommandLineParser& parser)
{
    addClusterOptions(parser);
    parser.addOptions({
        option(QStringLiteral("seed"), "The seed for election timeouts and random network behavior.", QStringLiteral("n")),
        QCommandLineOption(QStringLiteral("json"), Tr::tr("Print one JSON line per event instead of sentences.")),
        QCommandLineOption(QStringLiteral("no-color"), Tr::tr("Do not use colors, even on a terminal.")),
        QCommandLineOption(QStringLiteral("verbose"), Tr::tr("Print every event, including packets, timers and repeats.")),
    });
    for (const ScheduledOption& scheduled : scheduledOptions())
        parser.addOption(option(QLatin1String(scheduled.name), scheduled.description, QLatin1String(scheduled.value)));
}

void readShow(const QCommandLineParser& parser, Show& show)
{
    if (parser.isSet(QStringLiteral("trace")))
        show.trace = parser.value(QStringLiteral("trace")).toStdString();
    show.verbose = parser.isSet(QStringLiteral("verbose"));
    show.quiet = parser.isSet(QStringLiteral("quiet"));
    if (parser.isSet(QStringLiteral("json")))
        show.style = Style::Json;
    else
        show.style = Terminal::wantsColours() && !parser.isSet(QStringLiteral("no-color")) ? Style::Coloured : Style::Plain;
}

void readSeed(OptionReader& reader, std::uint64_t& seed)
{
    reader.read(QStringLiteral("seed"), seed,
                [](const QString& text) { return parseNumber(text, 0, (std::uint64_t{1} << 53U) - 1); });
}

void readTuning(OptionReader& reader, raft::RaftTuning& tuning)
{
    raft::RaftTuning result = tuning;
    for (const Limit& limit : limits()) {
        reader.read(QLatin1String(limit.name), result, [&](const QString& text) -> raft::Result<raft::RaftTuning> {
            raft::RaftTuning changed = result;
            const auto set = limit.set(changed, text);
            return set ? raft::Result<raft::RaftTuning>(changed) : raft::Result<raft::RaftTuning>(set.error());
        });
    }
    tuning = result;
}

raft::Result<raft::Ok> checkTimers(const raft::RaftTuning& tuning)
{
    if (tuning.heartbeatInterval >= tuning.electionTimeoutMin || tuning.heartbeatInterval <= raft::Duration{})
        return error(Tr::tr("--heartbeat must be greater than 0 and less than the shortest --election timeout"));
    return raft::Ok{};
}

} // namespace cli
