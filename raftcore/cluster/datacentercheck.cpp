// SPDX-License-Identifier: MIT
#include "raftcore/cluster/datacentercheck.h"

#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/network/linkconditions.h"
#include "raftcore/text/ascii.h"
#include "raftcore/text/text.h"

#include <algorithm>
#include <set>

namespace raft::cluster {

namespace {

Result<Ok> checkDelay(trace::DataCenterDelay& pair, const trace::DataCenters& centers)
{
    if (pair.delay < Duration::zero() || pair.delay > LinkConditions::longestDelay)
        return Error{translate("Cluster", "A delay must be between 0 and one hour.")};
    if (centers.isEmpty())
        return Error{translate("Cluster", "There is a delay between data centers, but no data center.")};
    for (NodeId& name : pair.between) {
        const trace::DataCenter* center = centers.named(name);
        if (center == nullptr)
            return Error{
                translate("Cluster", "There is no data center %1 in this cluster.").arg(name.view())};
        name = center->name;
    }
    if (!pair.between.empty() && (pair.between.size() != 2 || pair.between[0] == pair.between[1]))
        return Error{translate("Cluster", "A delay must be between two different data centers.")};
    return Ok{};
}

} // namespace

bool isDataCenterName(std::string_view name, const std::vector<NodeId>& nodes)
{
    const std::string lower = toAsciiLower(name);
    if (!NodeId::parse(lower) || lower.front() < 'a'
        || lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") != std::string::npos)
        return false;
    const bool isNumberedNode = lower.size() > 1 && lower.front() == 's'
        && lower.find_first_not_of("0123456789", 1) == std::string::npos;
    return !isNumberedNode && !isSelector(NodeId(lower))
        && !std::ranges::contains(nodes, exactName(NodeId(lower), nodes));
}

Error badDataCenterName(std::string_view name)
{
    return Error{translate("Cluster",
                           "“%1” cannot be the name of a data center. Use up to 15 letters, digits and "
                           "hyphens, such as us-east, that name no node or role.")
                     .arg(name)};
}

Result<trace::DataCenters> checkDataCenters(trace::DataCenters centers, const std::vector<NodeId>& nodes)
{
    constexpr std::size_t most = trace::DataCenters::maxCount;
    if (centers.all.size() > most || centers.delays.size() > most * most)
        return Error{
            translate("Cluster", "A cluster can have at most %1 data centers, with one delay for each pair.")
                .arg(most)};
    std::set<NodeId> placed;
    for (trace::DataCenter& center : centers.all) {
        if (!isDataCenterName(center.name.view(), nodes))
            return badDataCenterName(center.name.view());
        if (centers.named(center.name) != &center)
            return Error{translate("Cluster", "Two data centers have the name %1.").arg(center.name.view())};
        if (center.nodes.empty())
            return Error{translate("Cluster", "The data center %1 has no node.").arg(center.name.view())};
        for (NodeId& node : center.nodes) {
            node = exactName(node, nodes);
            if (!std::ranges::contains(nodes, node))
                return text::unknownNode(node);
            if (!placed.insert(node).second)
                return Error{
                    translate("Cluster", "%1 is listed twice. A node can be in only one data center.")
                        .arg(node.view())};
        }
    }
    for (trace::DataCenterDelay& pair : centers.delays) {
        if (const Result<Ok> sound = checkDelay(pair, centers); !sound)
            return sound.error();
    }
    return centers;
}

} // namespace raft::cluster
