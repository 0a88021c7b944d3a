// SPDX-License-Identifier: MIT
// Who is meant by "leader", "others" and the names that a scenario gave.
#include "raftcore/cluster/commands/nodefields.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/director.h"

#include <algorithm>

namespace raft::scenario {

using files::ErrorText;
using trace::ClusterState;
using trace::NodeState;

namespace {

std::vector<NodeId> nodesMatching(const NodeId& selector, const ClusterState& state, const std::vector<NodeId>& but = {})
{
    cluster::SelectorContext context = cluster::selectorContextOf(state);
    context.isScenario = true;
    return cluster::nodesMatching(selector, but, context);
}

// Corrects the letter case of a node, a selector or a name that a step defined.
NodeId exactSpelling(const NodeId& who, const ClusterState& state, const Names& names)
{
    if (names.contains(who) || state.node(who) != nullptr || isRole(who) || isGroup(who))
        return who;
    std::vector<NodeId> known = state.dataCenters.names();
    known.append_range(state.nodeIds());
    for (const auto& each : names) {
        if (state.node(each.first) == nullptr)
            known.push_back(each.first);
    }
    return cluster::exactName(who, known);
}

struct Replace {
    const ClusterState& state;
    const Names& names;
    std::vector<NodeId> named; // by the command, without groups
    std::optional<NodeId> missing;
    bool leavesAllSelectors = false;

    bool isLeftToCluster(const NodeId& id) const
    {
        return !names.contains(id) && cluster::isSelector(id) && (leavesAllSelectors || (!isRole(id) && !isGroup(id)));
    }
    void one(NodeId& id)
    {
        id = exactSpelling(id, state, names);
        if (id.isEmpty() || isLeftToCluster(id))
            return;
        if (const auto found = resolve(id, state, names))
            id = *found;
        else
            missing = id;
    }
    void several(std::vector<NodeId>& ids)
    {
        for (NodeId id : std::exchange(ids, {})) {
            one(id);
            for (const NodeId& node : isGroup(id) && !leavesAllSelectors ? resolveAll({id}, state, names, named) : std::vector{id}) {
                if (!std::ranges::contains(ids, node))
                    ids.push_back(node);
            }
        }
    }
    void groups(std::vector<std::vector<NodeId>>& groups)
    {
        // Where the cluster picks one side of a partition, only the cluster knows who the "others" are.
        leavesAllSelectors = leavesAllSelectors || std::any_of(named.begin(), named.end(), cluster::isSelector);
        for (auto& group : groups)
            several(group);
    }
};

} // namespace

bool isRole(const NodeId& who)
{
    return cluster::isRoleSelector(who);
}

bool isGroup(const NodeId& who)
{
    const std::string_view text = who.view();
    return text == "all" || text == "up" || text == "followers" || text == "others";
}

bool isSide(const NodeId& who)
{
    return who.view() == "minority" || who.view() == "majority";
}

std::optional<NodeId> resolve(const NodeId& who, const ClusterState& state, const Names& names)
{
    const NodeId id = exactSpelling(who, state, names);
    if (const auto named = names.find(id); named != names.end())
        return named->second;
    if (!isRole(id))
        return id;
    const std::vector<NodeId> found = nodesMatching(id, state);
    return found.empty() ? std::nullopt : std::optional(found.front());
}

std::vector<NodeId> resolveAll(const std::vector<NodeId>& who, const ClusterState& state, const Names& names,
                               const std::vector<NodeId>& but)
{
    std::vector<NodeId> all;
    const auto add = [&all](const NodeId& id) {
        if (!std::ranges::contains(all, id))
            all.push_back(id);
    };
    for (const NodeId& written : who) {
        const NodeId each = exactSpelling(written, state, names);
        if (isGroup(each) || ((isSide(each) || state.dataCenters.named(each) != nullptr) && !names.contains(each))) {
            for (const NodeId& node : nodesMatching(each, state, but))
                add(node);
        } else if (const auto found = resolve(each, state, names)) {
            add(*found);
        }
    }
    return all;
}

std::vector<NodeId> nodesIn(const cluster::Command& command)
{
    return cluster::nodesNamedIn(command);
}

Result<cluster::Command> withNodes(cluster::Command command, const ClusterState& state, const Names& names)
{
    if (const auto* add = std::get_if<cluster::command::AddNode>(&command); add != nullptr && !names.contains(add->node))
        return command; // a new node keeps its spelling
    const auto* inflict = std::get_if<cluster::command::Inflict>(&command);
    const bool repeats = inflict != nullptr && inflict->every > Duration::zero(); // each round selects its nodes again
    Replace replace{state, names, {}, {}, repeats};
    for (const NodeId& id : nodesIn(command)) {
        if (const auto found = isGroup(exactSpelling(id, state, names)) ? std::nullopt : resolve(id, state, names))
            std::ranges::copy(state.dataCenters.nodesOf(*found), std::back_inserter(replace.named));
    }
    cluster::visitNodes(command, replace);
    if (replace.missing)
        return Error{ErrorText::tr("no node matches “%1” at this point").arg(replace.missing->view())};
    return command;
}

} // namespace raft::scenario
