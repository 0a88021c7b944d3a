// SPDX-License-Identifier: MIT
#include "raftcore/trace/datacenters.h"

#include "raftcore/text/ascii.h"

#include <algorithm>
#include <ranges>

namespace raft::trace {

namespace {

bool isSameName(const NodeId& one, const NodeId& other)
{
    return std::ranges::equal(one.view(), other.view(),
                              [](char a, char b) { return toAsciiLower(a) == toAsciiLower(b); });
}

void removeEmptyOnes(DataCenters& centers)
{
    std::erase_if(centers.all, [](const DataCenter& each) { return each.nodes.empty(); });
    const auto isGone = [&](const NodeId& name) { return centers.named(name) == nullptr; };
    std::erase_if(centers.delays, [&](const DataCenterDelay& each) {
        return centers.isEmpty() || std::ranges::any_of(each.between, isGone);
    });
}

} // namespace

bool DataCenter::has(const NodeId& node) const
{
    return std::ranges::contains(nodes, node);
}

std::vector<NodeId> DataCenters::names() const
{
    return all | std::views::transform(&DataCenter::name) | std::ranges::to<std::vector>();
}

const DataCenter* DataCenters::named(const NodeId& name) const
{
    const auto found =
        std::ranges::find_if(all, [&](const DataCenter& each) { return isSameName(each.name, name); });
    return found != all.end() ? &*found : nullptr;
}

const DataCenter* DataCenters::of(const NodeId& node) const
{
    const auto found = std::ranges::find_if(all, [&](const DataCenter& each) { return each.has(node); });
    return found != all.end() ? &*found : nullptr;
}

std::vector<NodeId> DataCenters::nodesOf(const NodeId& name) const
{
    const DataCenter* center = named(name);
    return center != nullptr ? center->nodes : std::vector{name};
}

std::vector<NodeId> DataCenters::inShort(const std::vector<NodeId>& nodes) const
{
    const DataCenter* center = nodes.size() > 1 ? of(nodes.front()) : nullptr;
    return center != nullptr && std::ranges::is_permutation(center->nodes, nodes) ? std::vector{center->name}
                                                                                  : nodes;
}

std::optional<Duration> DataCenters::delayBetween(const DataCenter& one, const DataCenter& other) const
{
    if (one.name == other.name)
        return std::nullopt;
    const std::array pair{one.name, other.name};
    std::optional<Duration> common, own;
    for (const DataCenterDelay& each : delays) {
        if (each.between.empty())
            common = each.delay;
        else if (std::ranges::is_permutation(each.between, pair))
            own = each.delay;
    }
    return own ? own : common;
}

std::optional<Duration> DataCenters::delayOfLink(const NodeId& from, const NodeId& to) const
{
    const DataCenter* one = of(from);
    const DataCenter* other = of(to);
    return one != nullptr && other != nullptr ? delayBetween(*one, *other) : std::nullopt;
}

Duration DataCenters::longestDelay(Duration usual) const
{
    Duration longest = usual;
    for (const DataCenter& one : all) {
        for (const DataCenter& other : all)
            longest = std::max(longest, delayBetween(one, other).value_or(usual));
    }
    return longest;
}

void DataCenters::move(const NodeId& node, const NodeId& name)
{
    for (DataCenter& each : all) {
        std::erase(each.nodes, node);
        if (isSameName(each.name, name)) {
            each.nodes.push_back(node);
            std::ranges::sort(each.nodes);
        }
    }
    removeEmptyOnes(*this);
}

void DataCenters::keepOnly(const std::vector<NodeId>& nodes)
{
    for (DataCenter& each : all)
        std::erase_if(each.nodes, [&](const NodeId& node) { return !std::ranges::contains(nodes, node); });
    removeEmptyOnes(*this);
}

} // namespace raft::trace
