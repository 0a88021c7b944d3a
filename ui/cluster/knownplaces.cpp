// SPDX-License-Identifier: MIT
#include "ui/cluster/knownplaces.h"

#include "raftcore/analysis/narration/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>

#include <algorithm>

namespace ui::picture {

using raft::NodeId;

namespace {

constexpr std::size_t mostKept = 20;

QString settingPlaces()
{
    return QStringLiteral("picture/places");
}

QJsonArray written(const KnownPlaces::Nodes& nodes)
{
    QJsonArray names;
    for (const NodeId& node : nodes)
        names.append(QString(text::id(node)));
    return names;
}

KnownPlaces::Nodes nodesIn(const QJsonValue& names)
{
    KnownPlaces::Nodes nodes;
    for (const QJsonValue& name : names.toArray()) {
        if (const auto node = NodeId::parse(name.toString().toStdString()))
            nodes.push_back(*node);
    }
    return nodes;
}

} // namespace

void KnownPlaces::keep(const Nodes& nodes, const Layout& layout)
{
    const Groups groups = groupsOf(nodes);
    std::erase_if(m_all, [&nodes](const Known& known) { return known.nodes == nodes; });
    if (nodes.empty() || (groups.empty() && layout.moved.empty()))
        return;
    m_all.insert(m_all.begin(), {nodes, groups, layout.moved});
    if (m_all.size() > mostKept)
        m_all.pop_back();
}

void KnownPlaces::takeUp(const Nodes& nodes, Layout& layout) const
{
    const auto found = std::find_if(m_all.begin(), m_all.end(), [&nodes](const Known& known) { return known.nodes == nodes; });
    layout.moved.clear();
    if (found != m_all.end()) {
        for (const auto& [node, share] : found->moved)
            layout.move(node, share); // which keeps it inside of the picture
    }
}

KnownPlaces::Groups KnownPlaces::groupsOf(const Nodes& nodes) const
{
    const auto found = std::ranges::find(m_all, nodes, &Known::nodes);
    return found != m_all.end() ? found->groups : Groups();
}

void KnownPlaces::forgetGroups(const Nodes& nodes)
{
    if (const auto found = std::ranges::find(m_all, nodes, &Known::nodes); found != m_all.end())
        found->groups.clear();
}

void KnownPlaces::load(const QSettings& settings)
{
    m_all.clear();
    for (const QJsonValue& each : QJsonDocument::fromJson(settings.value(settingPlaces()).toByteArray()).array()) {
        Known known{nodesIn(each[QLatin1String("nodes")]), {}, {}};
        for (const QJsonValue& datacentre : each[QLatin1String("datacentres")].toArray())
            known.groups.push_back({datacentre[QLatin1String("name")].toString(), nodesIn(datacentre[QLatin1String("nodes")])});
        const QJsonObject moved = each[QLatin1String("moved")].toObject();
        for (auto place = moved.begin(); place != moved.end(); ++place) {
            if (const auto node = NodeId::parse(place.key().toStdString()))
                known.moved.emplace_back(*node, QPointF(place.value()[0].toDouble(0.5), place.value()[1].toDouble(0.5)));
        }
        if (!known.nodes.empty() && m_all.size() < mostKept)
            m_all.push_back(std::move(known));
    }
}

void KnownPlaces::save(QSettings& settings) const
{
    QJsonArray all;
    for (const Known& known : m_all) {
        QJsonArray datacentres;
        for (const auto& [name, nodes] : known.groups)
            datacentres.append(QJsonObject{{QStringLiteral("name"), name}, {QStringLiteral("nodes"), written(nodes)}});
        QJsonObject moved;
        for (const auto& [node, share] : known.moved)
            moved.insert(text::id(node), QJsonArray{share.x(), share.y()});
        all.append(QJsonObject{{QStringLiteral("nodes"), written(known.nodes)}, {QStringLiteral("datacentres"), datacentres}, {QStringLiteral("moved"), moved}});
    }
    settings.setValue(settingPlaces(), QJsonDocument(all).toJson(QJsonDocument::Compact));
}

} // namespace ui::picture
