// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/text.h"

#include <string>
#include <vector>

// The rules of the rule book in the reader's language.
namespace ui::rules {

Text title(raft::Rule rule);   // "One vote a term"
Text titles(const std::vector<std::string>& names); // of rules as files name them: "One vote a term, Pre-vote"
Text what(raft::Rule rule);    // what the rule says: one sentence
Text without(raft::Rule rule); // what goes wrong when it is off: one sentence
bool isAnyOfSafety(const std::vector<std::string>& names); // of these rules
raft::Citation firstCitation(raft::Rule rule); // empty for a rule that is in neither text
Text section(raft::Rule rule); // "§5.2, dissertation §3.8"
Text harm(raft::Harm harm);    // how a cluster is without it: "unsafe", "stuck", "disturbed"
Text harmMeaning(raft::Harm harm);

} // namespace ui::rules
