// SPDX-License-Identifier: MIT
#include "raftcore/cluster/live/livesettings.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/trace/datacenterjson.h"
#include "raftcore/trace/jsonlines.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace raft::cluster {

namespace {

const QString nodeSettingsKey = QStringLiteral("nodeSettings");
const QString rulesKey = QStringLiteral("rules");
const QString foundersKey = QStringLiteral("founders");
const QString electionsByHandKey = QStringLiteral("electionsByHand");
const QString noAbstentionsKey = QStringLiteral("noAbstentions");

} // namespace

void keepSettings(const RaftTuning& tuning, const RuleBook& rules, QJsonObject& settings)
{
    const auto put = [&settings, &tuning](const auto& field) {
        if constexpr (std::is_same_v<std::decay_t<decltype(tuning.*field.member)>, Duration>)
            settings[QString::fromUtf8(field.name)] = qint64((tuning.*field.member).count());
        else
            settings[QString::fromUtf8(field.name)] = static_cast<qint64>(tuning.*field.member);
    };
    std::apply([&put](const auto&... field) { (put(field), ...); }, RaftTuning::fields());
    QJsonObject unusual;
    for (const RuleInfo& info : allRulesAndChanges()) {
        if (rules.isOn(info.rule) != info.onByDefault)
            unusual[QString::fromUtf8(info.name)] = rules.isOn(info.rule);
    }
    if (unusual.isEmpty())
        settings.remove(rulesKey);
    else
        settings[rulesKey] = unusual;
}

void keepNoAbstentions(QJsonObject& settings)
{
    settings[noAbstentionsKey] = true;
}

void keepElectionsByHand(bool on, QJsonObject& settings)
{
    if (on)
        settings[electionsByHandKey] = true;
    else
        settings.remove(electionsByHandKey);
}

void keepDataCenters(const trace::DataCenters& centers, QJsonObject& settings)
{
    const QJsonDocument written = QJsonDocument::fromJson(QByteArray::fromStdString(toJson(command::SetDataCenters{centers})));
    forEachField(centers, [&](std::string_view name, const auto& list) {
        settings.insert(QString::fromUtf8(name), list.empty() ? QJsonValue(QJsonValue::Undefined) : written[QString::fromUtf8(name)]);
    });
}

trace::DataCenters dataCentersOf(const QJsonObject& settings)
{
    trace::DataCenters centers;
    const auto lines = trace::JsonLines::parse(QJsonDocument(settings).toJson().toStdString());
    return lines && readDataCenters(*lines, lines->root(), centers) ? centers : trace::DataCenters();
}

QJsonObject settingsOf(const RaftTuning& tuning, const RuleBook& rules, const std::vector<NodeId>& founders)
{
    QJsonObject settings;
    keepSettings(tuning, rules, settings);
    QJsonArray names;
    for (const NodeId& id : founders)
        names.append(QString::fromStdString(id.toString()));
    settings[foundersKey] = names;
    return settings;
}

void keepNodeSettings(const ClusterCore& core, QJsonObject& settings)
{
    QJsonObject nodes;
    for (const NodeId& id : core.nodeIds()) {
        const ServerNode& node = *core.node(id);
        QJsonObject own, rules;
        if (node.ownTuning)
            keepSettings(*node.ownTuning, RuleBook(), own);
        for (const auto& [rule, on] : node.ownRules)
            rules[QString::fromUtf8(toString(rule))] = on;
        if (!rules.isEmpty())
            own[rulesKey] = rules;
        if (!own.isEmpty())
            nodes[QString::fromUtf8(id.view())] = own;
    }
    if (nodes.isEmpty())
        settings.remove(nodeSettingsKey);
    else
        settings[nodeSettingsKey] = nodes;
}

std::vector<Command> nodeSettingCommands(const QJsonObject& settings, const ClusterOptions& options)
{
    std::vector<Command> commands;
    const QJsonObject nodes = settings.value(nodeSettingsKey).toObject();
    for (auto kept = nodes.begin(); kept != nodes.end(); ++kept) {
        const std::optional<NodeId> id = NodeId::parse(kept.key().toStdString());
        if (!id)
            continue;
        ClusterOptions own = options;
        takeSettings(kept.value().toObject(), own);
        if (const RaftTuning& tuning = own; tuning != static_cast<const RaftTuning&>(options))
            commands.emplace_back(command::Tune{tuning, *id});
        for (const RuleInfo& info : allRulesAndChanges()) {
            if (own.rules.isOn(info.rule) != options.rules.isOn(info.rule))
                commands.emplace_back(command::SetRule{info.rule, own.rules.isOn(info.rule), *id});
        }
    }
    return commands;
}

void takeSettings(const QJsonObject& settings, ClusterOptions& options)
{
    ClusterOptions found = options;
    const auto take = [&settings, &found](const auto& field) {
        auto& value = found.*field.member;
        using Value = std::decay_t<decltype(value)>;
        if (const qint64 kept = settings.value(QString::fromUtf8(field.name)).toInteger(-1); kept >= 0) {
            if constexpr (std::is_same_v<Value, Duration>)
                value = Duration(kept);
            else
                value = static_cast<Value>(kept);
        }
    };
    std::apply([&take](const auto&... field) { (take(field), ...); }, RaftTuning::fields());
    const QJsonObject rules = settings.value(rulesKey).toObject(); // older directories have none
    for (const RuleInfo& info : allRulesAndChanges()) {
        if (const QJsonValue kept = rules.value(QString::fromUtf8(info.name)); kept.isBool())
            found.rules.set(info.rule, kept.toBool());
    }
    if (areFair(found))
        options = found;
    options.noAbstentions = settings.value(noAbstentionsKey).toBool();
    options.electionsByHand = settings.value(electionsByHandKey).toBool(options.electionsByHand);
}

// Older directories name none: then all nodes are founders.
std::vector<NodeId> foundersOf(const QJsonObject& settings, const std::vector<NodeId>& nodes)
{
    std::vector<NodeId> founders;
    for (const QJsonValue& name : settings.value(foundersKey).toArray()) {
        if (const auto id = NodeId::parse(name.toString().toStdString()); id && !id->isEmpty())
            founders.push_back(*id);
    }
    return founders.empty() ? nodes : founders;
}

} // namespace raft::cluster
