// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/ruleset.h"
#include "raftcore/trace/clusterstate.h"

#include <QStringList>

// How the window names and judges a choice of rules.
namespace ui::rulesets {

QString description(raft::RuleSet set);

// The rule set that every node follows, if there is one.
std::optional<raft::RuleSet> inUse(const raft::trace::ClusterState& state);

// "Basic", or "Basic (changed)" if the rules only come nearest to that set.
QString titleOf(raft::RuleSet set, bool isChanged);

// False for optimizations and for additions to Figure 2: turning those off deserves no warning.
bool isNeeded(raft::Rule rule);

// The ids of the needed rules that are off, and of the lines that are changed, on any node.
std::vector<std::string> neededRulesOff(const raft::trace::ClusterState& state);

// What a node does differently from the cluster: "PreVote off, own timers". Empty if nothing.
QString ownSettings(const raft::trace::NodeState& node);

// The harmless changes of the rule set, then a line about nodes with their own settings, if there are any.
QStringList badges(const raft::trace::ClusterState& state);

} // namespace ui::rulesets
