// SPDX-License-Identifier: MIT
#include "ui/dialogs/clusterlayouts.h"

#include "raftcore/cluster/datacentercheck.h"

namespace ui {

using raft::NodeId;
using raft::cluster::ClusterOptions;
using raft::trace::DataCenters;

void ClusterLayout::applyTo(ClusterOptions& options) const
{
    options.electionTimeoutMin = electionTimeout;
    options.electionTimeoutMax = 2 * electionTimeout;
    options.heartbeatInterval = heartbeat;
    options.delay = delay;
    options.jitter = jitter;
    options.diskLatency = diskLatency;
    options.dataCenters = sharedOut(places, raft::cluster::numberedNodes(options.nodes));
}

bool ClusterLayout::describes(const ClusterOptions& options) const
{
    return options.delay == delay
        && options.dataCenters == sharedOut(places, raft::cluster::numberedNodes(options.nodes));
}

const std::vector<ClusterLayout>& clusterLayouts()
{
    using namespace std::chrono_literals;
    constexpr NodeId america("america"), europe("europe"), asia("asia");
    // clang-format off
    static const std::vector<ClusterLayout> all{
        {QT_TRANSLATE_NOOP("ui::NewClusterDialog", "Teaching: slow enough to watch"), 150ms, 50ms, 12ms, 3ms, 5ms},
        {QT_TRANSLATE_NOOP("ui::NewClusterDialog", "Fast local network"), 150ms, 50ms, 1ms, 0ms, 0ms},
        {QT_TRANSLATE_NOOP("ui::NewClusterDialog", "Three zones of a region"), 150ms, 50ms, 250us, 100us, 1ms,
         {{{NodeId("zone-a")}, {NodeId("zone-b")}, {NodeId("zone-c")}}, {{1ms}}}},
        {QT_TRANSLATE_NOOP("ui::NewClusterDialog", "Two sites"), 400ms, 100ms, 1ms, 500us, 1ms,
         {{{NodeId("east")}, {NodeId("west")}}, {{35ms}}}, 0.1},
        {QT_TRANSLATE_NOOP("ui::NewClusterDialog", "Three continents"), 1s, 250ms, 1ms, 500us, 1ms,
         {{{america}, {europe}, {asia}}, {{40ms, {america, europe}}, {80ms, {america, asia}}, {110ms, {europe, asia}}}}, 0.25}};
    // clang-format on
    return all;
}

DataCenters sharedOut(DataCenters places, const std::vector<NodeId>& nodes)
{
    auto next = nodes.begin();
    for (std::ptrdiff_t left = std::ssize(places.all); raft::trace::DataCenter& center : places.all) {
        const std::ptrdiff_t count = (nodes.end() - next + left - 1) / left;
        center.nodes.assign(next, next + count);
        next += count;
        --left;
    }
    places.keepOnly(nodes);
    return places;
}

DataCenters dataCentersOf(const NamedGroups& groups, const std::vector<NodeId>& nodes)
{
    DataCenters centers;
    for (const auto& [typed, members] : groups) {
        const std::string words = typed.trimmed().toStdString();
        const std::string name = typed.simplified().replace(u' ', u'-').toStdString();
        const bool isName =
            raft::cluster::isDataCenterName(name, nodes) && centers.named(NodeId(name)) == nullptr;
        if (!members.empty())
            centers.all.push_back(
                {isName ? NodeId(name) : NodeId(), members, isName ? std::string() : words});
    }
    int number = 0;
    for (raft::trace::DataCenter& center : centers.all) {
        while (center.name.isEmpty()) {
            const NodeId name(QStringLiteral("dc%1").arg(++number).toStdString());
            if (centers.named(name) == nullptr && raft::cluster::isDataCenterName(name.view(), nodes))
                center.name = name;
        }
    }
    centers.keepOnly(nodes);
    return centers;
}

} // namespace ui
