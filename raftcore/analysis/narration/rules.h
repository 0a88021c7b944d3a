// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/text.h"

#include <string>
#include <vector>

namespace raft::trace {
class ClusterState;
} // namespace raft::trace

// The rules of the rule book in the reader's language.
namespace ui::rules {

Text title(raft::Rule rule);   // "One vote a term"
Text titles(const std::vector<std::string>& names); // of rules as files name them: "One vote a term, Pre-vote"
Text what(raft::Rule rule);    // what the rule says: one sentence
Text without(raft::Rule rule); // what goes wrong when it is off: one sentence
// A deviation as two lines: what Raft says, and what the nodes do instead. It is a change, or a rule that is off.
Text titleOfChange(raft::Rule change);
Text original(raft::Rule deviation);
Text instead(raft::Rule deviation);
struct ChangeableLine {
    Text title;
    std::vector<raft::Rule> changes; // that are on, or make sense for the cluster's size
};
std::vector<ChangeableLine> changeableLines(const raft::trace::ClusterState& state);
// Whether a changed line has ever put a number in the place of "a majority" in this run.
bool hasOwnQuorums(const raft::trace::ClusterState& state);
Text wordsOfChanging(raft::Rule change, bool on, const raft::NodeId& only); // after "you"
// "Rules off: …", "Changed: …", or both. Of a long list it names only the first, and those of safety come first.
Text deviations(std::vector<std::string> names, std::size_t maxNamed);
// The cluster's rules, with every rule off and every line changed that is so on any node.
raft::RuleBook ofAnyNode(const raft::trace::ClusterState& state);
bool isAnyOfSafety(const std::vector<std::string>& names); // of these rules and changed lines
raft::Citation firstCitation(raft::Rule rule); // empty for a rule that is in neither text
Text section(raft::Rule rule); // "§5.2, dissertation §3.8"
Text harm(raft::Harm harm);    // how a cluster is without it: "unsafe", "stuck", "disturbed"
Text harmMeaning(raft::Harm harm);

} // namespace ui::rules
