// SPDX-License-Identifier: MIT
#include "app/cli/runoptions.h"

#include "app/cli/commandfiles.h"
#include "app/cli/tr.h"
#include "app/cli/limits.h"
#include "app/cli/verboption.h"
#include "app/support/datacenteroptions.h"
#include "raftcore/consensus/ruleset.h"

#include <QHash>

#include <algorithm>

namespace cli {

using app::Option;
using app::OptionGroup;

using raft::cluster::Verb;

OptionReader::OptionReader(const QCommandLineParser& parser) : m_parser(parser) { }

void OptionReader::read(std::vector<Timed>& schedule)
{
    QHash<QString, qsizetype> seen;
    const bool tunesSingleNodes = m_parser.optionNames().contains(u"tune") && !m_parser.values(QStringLiteral("tune")).filter(QStringLiteral("node=")).isEmpty();
    for (const QString& name : m_parser.optionNames()) {
        for (const Verb& verb : raft::cluster::verbsAndVariants()) {
            if (m_error || name != QLatin1String(verb.option.name))
                continue;
            auto result = parseScheduled(verb, m_parser.values(name).at(seen[name]++), tunesSingleNodes);
            if (!result)
                m_error = error(QStringLiteral("--%1: %2").arg(name, QString::fromStdString(result.error().message)));
            else
                schedule.append_range(*result);
        }
    }
    std::stable_sort(schedule.begin(), schedule.end(), [](const Timed& a, const Timed& b) { return a.at < b.at; });
}

void OptionReader::read(raft::trace::DataCenters& centers, std::size_t nodes)
{
    if (const auto given = app::readDataCenters(m_parser, nodes))
        centers = *given;
    else if (!m_error)
        m_error = given.error();
}

// A rule that is off anyway cannot be switched off: whoever asks for it expects something to change.
raft::Result<raft::RuleBook> withoutRule(raft::RuleBook rules, const QString& name)
{
    const auto rule = parseRule(name);
    if (!rule)
        return rule.error();
    if (isChange(*rule))
        return error(Tr::tr("“%1” is a changed line, not a rule; use --change").arg(name));
    if (!raft::RuleBook().isOn(*rule))
        return error(Tr::tr("the rule “%1” is off already: it is optional, and off by default").arg(name));
    rules.set(*rule, false);
    return rules;
}

void readDeviations(OptionReader& reader, raft::RuleBook& rules)
{
    reader.read(QStringLiteral("rule-off"), rules, [&rules](const QString& name) { return withoutRule(rules, name); });
    reader.read(QStringLiteral("change"), rules, [&rules](const QString& name) { return withChange(rules, name); });
}

void readRules(OptionReader& reader, raft::RuleBook& rules)
{
    reader.read(QStringLiteral("rules"), rules, [](const QString& name) -> raft::Result<raft::RuleBook> {
        const auto set = raft::ruleSetFromString(name.toStdString());
        if (!set)
            return error(app::withSuggestion(Tr::tr("“%1” is not a rule set: expected basic, figure-2 or production").arg(name), name,
                                             {QStringLiteral("basic"), QStringLiteral("figure-2"), QStringLiteral("production")}));
        return raft::rulesOf(*set);
    });
    readDeviations(reader, rules);
}

app::Option ruleOffOption()
{
    return {QStringLiteral("rule-off|off"), QStringLiteral("RULE"),
            Tr::tr("Turn off a rule of Raft; see “help rules”. Can be repeated."), {}, ruleNames()};
}

app::Option changeOption()
{
    return {QStringLiteral("change"), QStringLiteral("NAME[=N]"),
            Tr::tr("Change a line of Raft, as in voteByIndex or votes=2; see “help rules”. Can be repeated."), {}, changeNames()};
}

OptionGroup clusterGroup(std::vector<app::Option> common, std::vector<app::Option> more)
{
    common.insert(common.begin(), {QStringLiteral("nodes"), QStringLiteral("N"), Tr::tr("The number of nodes, 1 to 50."), QStringLiteral("5")});
    common.push_back(ruleOffOption());
    more.push_back(changeOption());
    more.push_back({QStringLiteral("rules"), QStringLiteral("SET"),
                    Tr::tr("The rule set: basic (exactly Figure 2 of the Raft paper), figure-2 (adds a no-op entry and optimizations) "
                           "or production (also PreVote, CheckQuorum and leader stickiness)."),
                    QStringLiteral("production"), {QStringLiteral("basic"), QStringLiteral("figure-2"), QStringLiteral("production")}});
    std::ranges::copy(app::dataCenterOptions(), std::back_inserter(more));
    return {Tr::tr("Cluster"), std::move(common), std::move(more)};
}

OptionGroup tuningGroup()
{
    const QString time = QStringLiteral("TIME"), none = QStringLiteral("0ms");
    std::vector<app::Option> options{
        {QStringLiteral("delay"), time, Tr::tr("The one-way delay of every link."), none},
        {QStringLiteral("jitter"), time, Tr::tr("The delay varies by up to this much in either direction."), none},
        {QStringLiteral("disk-latency"), time, Tr::tr("The minimum time that a disk write takes."), none}};
    for (const Limit& limit : limits())
        options.push_back({QLatin1String(limit.name), QString::fromLatin1(limit.value).toUpper(), QString::fromUtf8(limit.description), QLatin1String(limit.byDefault)});
    return {Tr::tr("Delays, timers and limits"), {}, options, QStringLiteral("tuning")};
}

OptionGroup outputGroup()
{
    return {Tr::tr("Output"),
            {{QStringLiteral("trace"), QStringLiteral("FILE"), Tr::tr("Record the run to a .raftlog or .raftlog.gz file. “-” is standard output.")},
             {QStringLiteral("quiet"), {}, Tr::tr("Print only the final summary.")},
             {QStringLiteral("json"), {}, Tr::tr("Print one line of JSON per event.")}},
            {{QStringLiteral("verbose"), {},
              Tr::tr("Print every event, including packets and timers. By default, a repeating event is printed once, and a count follows when the series ends.")},
             {QStringLiteral("no-color"), {}, Tr::tr("Do not use colors. The NO_COLOR environment variable has the same effect.")},
             forceOption()}};
}

std::vector<app::OptionGroup> scheduleGroups(const QStringList& common, const QStringList& only)
{
    app::OptionGroup faults{Tr::tr("Faults"), {}, {}, QStringLiteral("faults")};
    app::OptionGroup others{Tr::tr("Clients and administration"), {}, {}, QStringLiteral("clients")};
    for (const Verb& verb : raft::cluster::verbsAndVariants()) {
        const QString name = QString::fromLatin1(verb.option.name);
        if (name.isEmpty() || (!only.isEmpty() && !only.contains(name)))
            continue;
        app::OptionGroup& group = verb.group < Verb::Group::Clients ? faults : others;
        (common.contains(name) ? group.common : group.more).push_back(optionFor(verb));
    }
    std::vector groups{others, faults};
    std::erase_if(groups, [](const app::OptionGroup& group) { return group.common.empty() && group.more.empty(); });
    return groups;
}

std::vector<app::OptionGroup> singleRunGroups(const app::OptionGroup& cluster)
{
    auto groups = scheduleGroups(QStringLiteral("append write kill kill-leader-at isolate partition loss heal-at").split(u' '));
    groups.insert(groups.begin(), cluster);
    groups.insert(groups.end(), {tuningGroup(), outputGroup()});
    groups.back().more.push_back(deadlineOption());
    return groups;
}

Option jobsOption()
{
    return {QStringLiteral("jobs"), QStringLiteral("N"), Tr::tr("The number of parallel runs. The default is one per core.")};
}

void readShow(const QCommandLineParser& parser, Show& show)
{
    if (parser.isSet(QStringLiteral("trace")))
        show.trace = parser.value(QStringLiteral("trace")).toStdString();
    show.force = isForced(parser);
    show.verbose = parser.isSet(QStringLiteral("verbose"));
    show.quiet = parser.isSet(QStringLiteral("quiet"));
    if (parser.isSet(QStringLiteral("json")))
        show.style = Style::Json;
    else
        show.style = Terminal::wantsColours() && !parser.isSet(QStringLiteral("no-color")) ? Style::Coloured : Style::Plain;
}

Option deadlineOption()
{
    return {QStringLiteral("deadline"), QStringLiteral("TIME"), Tr::tr("Count an answer as late after this time. The default is the request timeout.")};
}

raft::Duration readDeadline(OptionReader& reader)
{
    raft::Duration deadline{};
    reader.read(QStringLiteral("deadline"), deadline, [](const QString& text) -> raft::Result<raft::Duration> {
        const auto time = app::parseDuration(text);
        if (time && *time <= raft::Duration())
            return error(Tr::tr("the deadline must be longer than zero"));
        return time;
    });
    return deadline;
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
