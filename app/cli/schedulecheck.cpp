// SPDX-License-Identifier: MIT
#include "app/cli/schedulecheck.h"

#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/cli/values.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/cluster/packets/linkfaultcheck.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/cluster/servername.h"
#include "raftcore/scenario/director.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace cli {

using raft::NodeId;
using raft::Result;
using raft::cluster::Command;

namespace {

// All that there will ever be.
std::vector<NodeId> withAdded(const std::vector<NodeId>& founders, const std::vector<Command>& commands)
{
    std::set<NodeId> nodes(founders.begin(), founders.end());
    for (const Command& command : commands) {
        if (const auto* add = std::get_if<raft::cluster::command::AddNode>(&command))
            nodes.insert(raft::cluster::nameOfNew(add->node, nodes));
    }
    return {nodes.begin(), nodes.end()};
}

// Without the nodes that it names by what they are, which nobody knows before it begins.
raft::trace::Fault withoutSelectors(raft::trace::Fault fault, const std::set<NodeId>& dataCenters)
{
    const auto isGroup = [&](const NodeId& name) { return raft::cluster::isSelector(name) || dataCenters.contains(name); };
    visitSealed([&](auto& of) {
        if constexpr (requires { of.from; of.to; }) {
            const auto isAny = [&](const std::vector<NodeId>& nodes) { return std::any_of(nodes.begin(), nodes.end(), isGroup); };
            if (isAny(of.from) || isAny(of.to)) {
                of.from.clear();
                of.to.clear();
            }
        } else if constexpr (requires { of.groups; }) {
            for (std::vector<NodeId>& group : of.groups)
                std::erase_if(group, &raft::cluster::isSelector);
        }
    }, fault);
    return fault;
}

Result<raft::Ok> checkNodeName(const NodeId& id, const std::vector<NodeId>& known, const std::set<NodeId>& dataCenters)
{
    if (std::ranges::contains(known, id))
        return raft::Ok{};
    std::vector<std::string> names{"leader", "candidate", "follower-1", "followers", "minority", "majority", "random-1", "others"};
    std::ranges::transform(dataCenters, std::back_inserter(names), &NodeId::toString);
    if (!raft::cluster::isSelector(id))
        return raft::Error{raft::withSuggestion(raft::cluster::text::unknownNode(id).message, id.view(), names)};
    const QString name = QString::fromStdString(id.toString());
    if (name.startsWith(u"follower-") && name.section(u'-', 1).toULongLong() > known.size())
        return error(Tr::tr("“%1” can never match a node in a cluster of %2.").arg(name).arg(known.size()));
    return raft::Ok{};
}

} // namespace

Result<raft::Ok> checkCommands(const std::vector<Timed>& schedule, const std::vector<NodeId>& nodes, const raft::trace::DataCenters& centers,
                               const std::vector<raft::cluster::Planned>& planned)
{
    const auto plannedCommands = planned | std::views::transform(&raft::cluster::Planned::command)
        | std::ranges::to<std::vector<Command>>();
    raft::trace::Header header;
    header.nodes = withAdded(nodes, plannedCommands);
    const raft::trace::ClusterState state(header);
    std::vector<Command> commands;
    for (const Timed& timed : schedule)
        commands.push_back(timed.make(state));
    for (const Command& command : commands) {
        const auto* add = std::get_if<raft::cluster::command::AddNode>(&command);
        if (add != nullptr && raft::cluster::isSelector(raft::cluster::exactName(add->node, {})))
            return error(Tr::tr("“%1” is a selector, so it cannot be the name of a new node. Choose a name such as S%2.")
                             .arg(QString::fromStdString(add->node.toString()))
                             .arg(nodes.size() + 1));
    }
    std::vector<Command> all = commands;
    all.append_range(plannedCommands);
    std::vector<NodeId> known = withAdded(nodes, all);
    all.emplace_back(raft::cluster::command::SetDataCenters{centers});
    std::set<NodeId> centerNames;
    for (const Command& command : all) {
        if (const auto* set = std::get_if<raft::cluster::command::SetDataCenters>(&command))
            std::ranges::copy(set->centers.names(), std::inserter(centerNames, centerNames.end()));
    }
    known.append_range(centerNames);
    for (std::size_t k = 0; k < commands.size(); ++k) {
        commands[k] = raft::cluster::withExactNames(commands[k], known);
        const auto* inflict = std::get_if<raft::cluster::command::Inflict>(&commands[k]);
        const bool isOfLinks = inflict != nullptr && !raft::trace::targetOf(inflict->fault);
        for (const NodeId& id : raft::scenario::nodesIn(commands[k])) {
            if (const auto possible = checkNodeName(id, known, centerNames); !possible)
                return possible.error();
        }
        if (!isOfLinks)
            continue;
        if (const auto fair = raft::cluster::checkLinkFault(withoutSelectors(inflict->fault, centerNames), known, schedule[k].at); !fair)
            return fair.error();
    }
    return raft::Ok{};
}

void warnOfLateCommands(const std::vector<Timed>& schedule, std::optional<raft::Duration> runFor)
{
    const auto late = std::ranges::count_if(schedule, [&](const Timed& timed) { return runFor && timed.at > *runFor; });
    if (late > 0)
        Terminal::problem(Tr::tr("%n commands will be skipped, because the run ends at %1", nullptr, static_cast<int>(late))
                              .arg(ui::text::duration(*runFor)));
}

} // namespace cli
