// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/faultwords.h"

#include "raftcore/analysis/why/evidence.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

NodeId isolatedBy(const fault::Partition& partition)
{
    const auto& groups = partition.groups;
    const auto lone = std::ranges::find(groups, 1U, &std::vector<NodeId>::size);
    return groups.size() == 2 && lone != groups.end() ? lone->front() : NodeId();
}

Text partitionClause(const fault::Partition& partition)
{
    const auto& groups = partition.groups;
    std::vector<NodeId> listed;
    for (const std::vector<NodeId>& group : groups)
        listed.append_range(group);
    std::ranges::sort(listed);
    const int count = static_cast<int>(groups.size());
    if (std::ranges::adjacent_find(listed) != listed.end())
        return Tr::tr("a partition splits the cluster into %n overlapping groups", nullptr, count);
    if (const NodeId lone = isolatedBy(partition); !lone.isEmpty())
        return Tr::tr("%1 is cut off from the rest").arg(text::of(lone));
    if (count > 2)
        return Tr::tr("a partition splits the cluster into %n groups", nullptr, count);
    return count == 2
        ? Tr::tr("a partition separates %1 from %2").arg(nodesInRows(groups[0]), nodesInRows(groups[1]))
        : Tr::tr("a partition splits the cluster");
}

Text cutClause(const fault::Cut& cut)
{
    if (cut.from.empty() && cut.to.empty())
        return Tr::tr("all links are cut");
    if (cut.from.empty() || cut.to.empty())
        return cut.to.empty() ? Tr::tr("the links from %1 are cut").arg(nodesInRows(cut.from))
                              : Tr::tr("the links to %1 are cut").arg(nodesInRows(cut.to));
    if (cut.from == cut.to)
        return Tr::tr("the links between %1 are cut", "S1 and S2").arg(nodesInRows(cut.from));
    return (cut.from.size() + cut.to.size() == 2 ? Tr::tr("the link from %1 to %2 is cut")
                                                 : Tr::tr("the links from %1 to %2 are cut"))
        .arg(nodesInRows(cut.from), nodesInRows(cut.to));
}

// The name of a node's fault has %1 for the nodes.
Text kindName(const Fault& what)
{
    const auto is = [&what]<class... Kind>() { return (std::holds_alternative<Kind>(what) || ...); };
    if (is.operator()<fault::Down>())
        return Tr::tr("the crash of %1", "without …");
    if (is.operator()<fault::CrashAt>())
        return Tr::tr("the crash point on %1", "without …");
    if (is.operator()<fault::Pause>())
        return Tr::tr("the pause of %1", "without …");
    if (is.operator()<fault::SlowNode>())
        return Tr::tr("the slowdown of %1", "without …");
    if (is.operator()<fault::Drift>())
        return Tr::tr("the clock drift on %1", "without …");
    if (is.operator()<fault::Skew>())
        return Tr::tr("the clock skew on %1", "without …");
    if (is.operator()<fault::HoldTimer>())
        return Tr::tr("the held election timer on %1", "without …");
    if (is.operator()<fault::Wipe>())
        return Tr::tr("the disk wipe on %1", "without …");
    if (is.operator()<fault::FullDisk>())
        return Tr::tr("the full disk on %1", "without …");
    if (is.operator()<fault::SlowDisk>())
        return Tr::tr("the disk delay on %1", "without …");
    if (is.operator()<fault::StallDisk>())
        return Tr::tr("the disk stall on %1", "without …");
    if (targetOf(what))
        return Tr::tr("the disk fault on %1", "without …");
    if (const auto* partition = std::get_if<fault::Partition>(&what)) {
        const NodeId lone = isolatedBy(*partition);
        return lone.isEmpty() ? Tr::tr("the partition", "without …")
                              : Tr::tr("the isolation of %1", "without …").arg(text::of(lone));
    }
    if (is.operator()<fault::Cut>())
        return Tr::tr("the cut", "without …");
    if (is.operator()<fault::Hold>())
        return Tr::tr("the hold on packets", "without …");
    if (is.operator()<fault::Burst>())
        return Tr::tr("the burst loss", "without …");
    if (is.operator()<fault::Loss>())
        return Tr::tr("the packet loss", "without …");
    if (is.operator()<fault::Delay, fault::Offset>())
        return Tr::tr("the delay", "without …");
    if (is.operator()<fault::Duplicate>())
        return Tr::tr("the duplication of packets", "without …");
    if (is.operator()<fault::Reorder>())
        return Tr::tr("the reordering of packets", "without …");
    if (is.operator()<fault::Rate>())
        return Tr::tr("the rate limit", "without …");
    if (is.operator()<fault::Corrupt>())
        return Tr::tr("the corruption of packets", "without …");
    return is.operator()<fault::PacketRule>() ? Tr::tr("the packet rule", "without …")
                                              : Tr::tr("the network fault", "without …");
}

Text onItsLinks(const Text& name, const Fault& what)
{
    return visitSealed(
        [&name](const auto& kind) {
            if constexpr (requires { kind.from.empty(); }) {
                // A long list would only repeat the nodes that the sentence is about.
                constexpr std::size_t maxListed = 2;
                const bool hasFrom = !kind.from.empty() && kind.from.size() <= maxListed;
                const bool hasTo = !kind.to.empty() && kind.to.size() <= maxListed;
                if (hasFrom && kind.from == kind.to)
                    return Tr::tr("%1 between %2", "a fault, S1 and S2").arg(name, nodesInRows(kind.from));
                if (hasFrom && hasTo)
                    return Tr::tr("%1 from %2 to %3", "a fault, nodes, nodes")
                        .arg(name, nodesInRows(kind.from), nodesInRows(kind.to));
                if (hasFrom || hasTo)
                    return hasFrom ? Tr::tr("%1 on the links from %2").arg(name, nodesInRows(kind.from))
                                   : Tr::tr("%1 on the links to %2").arg(name, nodesInRows(kind.to));
            }
            return name;
        },
        what);
}

// Several cuts are usually the two directions of one link.
Text cutsName(const std::vector<Fault>& faults)
{
    std::vector<fault::Cut> cuts;
    for (const Fault& what : faults) {
        if (const auto* cut = std::get_if<fault::Cut>(&what);
            cut != nullptr && !std::ranges::contains(cuts, *cut))
            cuts.push_back(*cut);
    }
    const fault::Cut& first = cuts.front();
    if (cuts.size() == 2 && cuts.back() == fault::Cut{first.to, first.from} && first.from.size() == 1
        && first.to.size() == 1)
        return Tr::tr("the cut between %1 and %2", "without …")
            .arg(nodesInRows(first.from), nodesInRows(first.to));
    return Tr::tr("the %1 cuts", "without …; two or more").arg(cuts.size());
}

} // namespace

Text faultClause(const Fault& fault)
{
    if (const auto* partition = std::get_if<fault::Partition>(&fault))
        return partitionClause(*partition);
    if (const auto* cut = std::get_if<fault::Cut>(&fault))
        return cutClause(*cut);
    return Narrator::fault(fault);
}

Text repeatedFaultName(const std::vector<Fault>& asked, Time from)
{
    const Text name = targetOf(asked.front()) == NodeId("leader")
        ? kindName(asked.front()).arg(Tr::tr("the leader", "the crash of …, the disk stall on …"))
        : faultNames(asked);
    return Tr::tr("%1 (repeated from %2 on)", "a fault after “without”, a time").arg(name, text::clock(from));
}

Text faultNames(const std::vector<Fault>& faults)
{
    TextList names;
    for (const Fault& what : faults) {
        const Text kind = kindName(what);
        std::vector<NodeId> nodes;
        bool hasOtherLinks = false;
        for (const Fault& other : faults) {
            if (kindName(other) != kind)
                continue;
            if (const auto node = targetOf(other); node && !std::ranges::contains(nodes, *node))
                nodes.push_back(*node);
            hasOtherLinks = hasOtherLinks || onItsLinks(kind, other) != onItsLinks(kind, what);
        }
        std::ranges::sort(nodes);
        const Text name = !nodes.empty()               ? kind.arg(nodesInRows(nodes))
            : !hasOtherLinks                           ? onItsLinks(kind, what)
            : std::holds_alternative<fault::Cut>(what) ? cutsName(faults)
                                                       : kind;
        if (!std::ranges::contains(names, name))
            names.push_back(name);
    }
    return Text::list(names);
}

} // namespace ui::why
