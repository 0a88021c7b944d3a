// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "raftcore/consensus/result.h"
#include "raftcore/network/packetrule.h"

namespace raft::trace {
class ClusterState;
}

namespace raft::cluster {

// A selector names nodes by what they are when a command is given, in any letter case:
//   leader, candidate, follower-2   one node that is up and has this role
//   followers                       every node except the leader, but see SelectorContext
//   minority, majority              the sides of the latest partition
//   random-2                        this many nodes, drawn from the seed
//   all, up, others                 "others" are the nodes that the command does not name otherwise
// A node that has such a name takes precedence. The name of a data center also stands for nodes, but only its cluster knows it.
bool isSelector(const NodeId& name);
bool isRoleSelector(const NodeId& name); // "leader", "candidate" or "follower-2", in lower case

// The node or selector that `name` stands for if letter case is ignored; `name` itself if none or several do.
NodeId exactName(const NodeId& name, const std::vector<NodeId>& nodes);
Command withExactNames(Command given, const std::vector<NodeId>& nodes);
Command withExactNames(Command given, const std::vector<NodeId>& nodes, const trace::DataCenters& centers);

struct SelectorContext {
    std::vector<NodeId> nodes;
    Parties parties;
    std::uint64_t seed = 0;
    Time now{};
    std::vector<NodeId> up{}, followers{}, candidates{};
    // In a scenario's steps and conditions, "followers" leaves out candidates, learners and nodes that are down.
    bool isScenario = false;
    trace::DataCenters dataCenters{};

    void addRunning(const NodeId& node, Role role);
};
SelectorContext selectorContextOf(const trace::ClusterState& state); // without a seed

// The nodes that a selector stands for, which may be none. Any other name stands for itself. `named` are the nodes
// that "others" leaves out.
std::vector<NodeId> nodesMatching(const NodeId& name, const std::vector<NodeId>& named, const SelectorContext& context);

// Puts nodes in the place of selectors. A command for one node is repeated for each node that its selector matches.
// Random nodes are drawn from those that the command does not name otherwise, where there are enough of them.
Result<std::vector<Command>> withNodesChosen(Command given, const SelectorContext& context);
Result<trace::Fault> withNodesChosen(trace::Fault fault, const std::vector<NodeId>& nodes, const Parties& parties,
                                     std::uint64_t seed, Time now); // for a fault of links

} // namespace raft::cluster
