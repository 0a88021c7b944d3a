// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/variation.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/trace/durationtext.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace raft::odds {

namespace {

QString withoutSpelling(std::string_view name)
{
    return QString::fromUtf8(name).trimmed().toLower().remove(u'-').remove(u'_');
}

// "150ms-300ms", "1-2 s" or "150–300". The first end may share the unit of the second, which is ms by default.
Result<Value> timeoutFromText(const QString& text)
{
    static const QRegularExpression range(
        QStringLiteral(R"(^(?:([\d.]+)\s*(\p{L}*)\s*[-–]\s*)?([\d.]+)\s*(\p{L}*)$)"));
    const QRegularExpressionMatch match = range.match(text.toLower());
    const QString unit = match.capturedLength(4) > 0 ? match.captured(4) : QStringLiteral("ms");
    const auto read = [&](int at) {
        return trace::durationFromText(
            QString(match.captured(at) + (match.capturedLength(at + 1) > 0 ? match.captured(at + 1) : unit))
                .toStdString());
    };
    const std::optional<Duration> most = read(3);
    const std::optional<Duration> least = match.capturedLength(1) > 0 ? read(1) : most;
    if (!least || !most || *least > *most)
        return Error{
            Tr::tr("%1 is not a range of timeouts. Write the shortest and the longest, such as 150-300ms.")
                .arg(ui::text::data(text.toStdString()))};
    if (*most > longestTimeout)
        return Error{
            Tr::tr("An election timeout can be at most %1 here.").arg(ui::text::duration(longestTimeout))};
    return Value{.timeout = std::pair(*least, *most)};
}

Result<Value> switchFromText(Rule rule, const QString& text)
{
    const QString word = text.toLower();
    if (word != u"on" && word != u"off")
        return Error{Tr::tr("A rule is “on” or “off”, and not %1.").arg(ui::text::data(text.toStdString()))};
    return Value{.rule = std::pair(rule, word == u"on")};
}

Result<Value> ruleSetFromText(const QString& text)
{
    if (const std::optional<RuleSet> set = ruleSetFromString(text.toStdString()))
        return Value{.ruleSet = set};
    TextList names;
    for (const RuleSet each : allRuleSets)
        names.emplace_back(toString(each));
    return Error{Tr::tr("%1 is not a rule set. Choose one of: %2.")
                     .arg(ui::text::data(text.toStdString()), Text::join(names, ", "))};
}

void overrule(cluster::Command& given, const Value& value)
{
    if (auto* tune = std::get_if<cluster::command::Tune>(&given); tune != nullptr && value.timeout)
        std::tie(tune->tuning.electionTimeoutMin, tune->tuning.electionTimeoutMax) = *value.timeout;
    if (auto* set = std::get_if<cluster::command::SetRule>(&given))
        set->on = value.wants(set->rule).value_or(set->on);
}

std::vector<const cluster::Command*> commandsOf(const Incident& incident)
{
    std::vector<const cluster::Command*> all;
    all.reserve(incident.nodeSettings.size() + incident.steps.size());
    for (const cluster::Command& each : incident.nodeSettings)
        all.push_back(&each);
    all.append_range(incident.steps | std::views::transform([](const Step& step) { return &step.command; }));
    return all;
}

bool sets(const cluster::command::Tune& tune, std::string_view field)
{
    return tune.only.empty() || std::ranges::contains(tune.only, field);
}

// If the command gives the varied setting another value, this is its node, which is empty for all nodes.
std::optional<NodeId> nodeWithOtherValue(const cluster::Command& given, const Value& value)
{
    if (const auto* tune = std::get_if<cluster::command::Tune>(&given); tune != nullptr && value.timeout) {
        if ((sets(*tune, "electionTimeoutMinUs") && tune->tuning.electionTimeoutMin != value.timeout->first)
            || (sets(*tune, "electionTimeoutMaxUs")
                && tune->tuning.electionTimeoutMax != value.timeout->second))
            return tune->node;
    }
    const auto* set = std::get_if<cluster::command::SetRule>(&given);
    if (set != nullptr && value.wants(set->rule) == !set->on)
        return set->node;
    return std::nullopt;
}

bool holdsIn(const Value& value, const RaftTuning& tuning, const RuleBook& rules)
{
    if (value.timeout)
        return *value.timeout == std::pair(tuning.electionTimeoutMin, tuning.electionTimeoutMax);
    if (value.ruleSet)
        return rules == rulesOf(*value.ruleSet);
    return !value.rule || rules.isOn(value.rule->first) == value.rule->second;
}

// A node refuses a timeout that is not longer than its own heartbeat interval.
Duration longestHeartbeat(const Incident& incident)
{
    Duration longest = incident.tuning.heartbeatInterval;
    for (const cluster::Command* each : commandsOf(incident)) {
        if (const auto* tune = std::get_if<cluster::command::Tune>(each);
            tune != nullptr && sets(*tune, "heartbeatUs"))
            longest = std::max(longest, tune->tuning.heartbeatInterval);
    }
    return longest;
}

bool isSlowerThanHeartbeat(const Incident& incident, const Value& value)
{
    return !value.timeout || value.timeout->first > longestHeartbeat(incident);
}

} // namespace

std::optional<bool> Value::wants(Rule which) const
{
    if (ruleSet)
        return rulesOf(*ruleSet).isOn(which);
    return rule && rule->first == which ? std::optional(rule->second) : std::nullopt;
}

std::string Value::name() const
{
    if (ruleSet)
        return std::string(toString(*ruleSet));
    if (timeout)
        return trace::toText(timeout->first) + '-' + trace::toText(timeout->second);
    if (rule)
        return rule->second ? "on" : "off";
    return "recorded";
}

std::string Value::inMilliseconds() const
{
    const auto number = [](Duration end) {
        return QString::number(std::chrono::duration<double, std::milli>(end).count(), 'g', 8).toStdString();
    };
    return timeout ? number(timeout->first) + "–" + number(timeout->second) : std::string();
}

Text Value::words() const
{
    if (ruleSet)
        return ui::scene::titleOf(*ruleSet);
    if (timeout)
        return Tr::tr("%1 ms", "a range").arg(inMilliseconds());
    if (rule)
        return rule->second ? Tr::tr("on", "a rule") : Tr::tr("off", "a rule");
    return {};
}

bool Value::isCommonIn(const Incident& incident) const
{
    return holdsIn(*this, incident.tuning, incident.rules);
}

bool Value::isOwnIn(const Incident& incident) const
{
    return holdsIn(*this, incident.options, incident.options.rules)
        && std::ranges::none_of(commandsOf(incident), [this](const cluster::Command* each) {
               return nodeWithOtherValue(*each, *this).has_value();
           });
}

std::set<NodeId> Value::overriddenNodes(const Incident& incident) const
{
    // A node's settings hold all of its timers, also those that it shares with the cluster.
    Value common = *this;
    if (timeout)
        common.timeout = std::pair(incident.options.electionTimeoutMin, incident.options.electionTimeoutMax);
    std::set<NodeId> nodes;
    for (const cluster::Command* each : commandsOf(incident)) {
        const std::optional<NodeId> node = nodeWithOtherValue(*each, *this);
        if (node && !node->isEmpty() && nodeWithOtherValue(*each, common))
            nodes.insert(*node);
    }
    return nodes;
}

std::optional<cluster::Command> Value::command() const
{
    if (rule)
        return cluster::Command(cluster::command::SetRule{rule->first, rule->second});
    if (!timeout)
        return std::nullopt;
    cluster::Command tune = cluster::command::Tune{{}, {}, {"electionTimeoutMinUs", "electionTimeoutMaxUs"}};
    overrule(tune, *this);
    return tune;
}

Result<std::vector<Value>> valuesFromText(std::string_view setting, std::string_view list)
{
    std::optional<Rule> rule;
    std::vector<std::string> known{std::string(timeoutSetting), std::string(ruleSetSetting)};
    for (const RuleInfo& info : allRules()) {
        known.emplace_back(info.name);
        if (withoutSpelling(info.name) == withoutSpelling(setting))
            rule = info.rule;
    }
    const bool isRuleSet = withoutSpelling(setting) == withoutSpelling(ruleSetSetting);
    if (!rule && !isRuleSet && withoutSpelling(setting) != withoutSpelling(timeoutSetting)
        && withoutSpelling(setting) != u"timeout")
        return Error{withSuggestion(
            Tr::tr("%1 is neither %2 nor a rule").arg(ui::text::data(setting), timeoutSetting).toStdString(),
            std::string(setting), known)};
    std::vector<Value> values;
    static const QRegularExpression separator(QStringLiteral(R"(\s*[,;，]\s*)"));
    for (const QString& part : QString::fromUtf8(list).trimmed().split(separator, Qt::SkipEmptyParts)) {
        Result<Value> value = isRuleSet ? ruleSetFromText(part) : timeoutFromText(part);
        if (rule)
            value = switchFromText(*rule, part);
        if (!value)
            return value.error();
        if (!std::ranges::contains(values, *value))
            values.push_back(*value);
    }
    if (values.empty() || values.size() > maxValues)
        return Error{Tr::tr("Give 1 to %1 values, with commas between them.").arg(maxValues)};
    return values;
}

Result<Ok> checkValues(const Incident& incident, const std::vector<Value>& values)
{
    for (const Value& value : values) {
        if (!isSlowerThanHeartbeat(incident, value))
            return Error{Tr::tr("The timeout %1 must be longer than the heartbeat interval of %2.")
                             .arg(value.words(), ui::text::duration(longestHeartbeat(incident)))};
    }
    return Ok{};
}

std::vector<Value> usualTimeouts(const Incident& incident)
{
    std::vector<Value> values;
    for (const auto& [least, most] : {std::pair(1, 1), {2, 2}, {2, 4}, {4, 4}, {8, 8}}) {
        const std::pair range(incident.tuning.electionTimeoutMin * least / 2,
                              incident.tuning.electionTimeoutMax * most / 2);
        if (const Value value{range};
            isSlowerThanHeartbeat(incident, value) && range.second <= longestTimeout)
            values.push_back(value);
    }
    return values;
}

Incident withValue(Incident incident, const Value& value)
{
    if (value.isOwnIn(incident))
        return incident;
    // A node that is cut off owes its term to the user's settings. With PreVote, for example, it would not have risen.
    const Term leaders = incident.options.disks[incident.options.leader.node].currentTerm;
    for (const NodeId& id : incident.cutOff) {
        if (Restored& disk = incident.options.disks.at(id); disk.currentTerm > leaders) {
            disk.currentTerm = leaders;
            disk.votedFor = incident.options.leader.node;
        }
    }
    if (value.timeout) {
        std::tie(incident.tuning.electionTimeoutMin, incident.tuning.electionTimeoutMax) = *value.timeout;
        cluster::LabOptions& options = incident.options;
        std::tie(options.electionTimeoutMin, options.electionTimeoutMax) = *value.timeout;
        if (options.heartbeatInterval
            >= options.electionTimeoutMin) // The user shortened it before the outage.
            options.heartbeatInterval = incident.tuning.heartbeatInterval;
    }
    if (value.ruleSet)
        incident.options.rules = rulesOf(*value.ruleSet);
    if (value.rule)
        incident.options.rules.set(value.rule->first, value.rule->second);
    for (cluster::Command& each : incident.nodeSettings)
        overrule(each, value);
    for (Step& step : incident.steps)
        overrule(step.command, value);
    return incident;
}

} // namespace raft::odds
