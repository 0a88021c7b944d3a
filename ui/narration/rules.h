// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "ui/narration/citation.h"

#include <QString>

#include <string>
#include <vector>

// The rules of the rule book in the reader's language.
namespace ui::rules {

QString title(raft::Rule rule);   // "One vote a term"
QString titles(const std::vector<std::string>& names); // of rules as files name them: "One vote a term, Pre-vote"
QString what(raft::Rule rule);    // what the rule says: one sentence
QString without(raft::Rule rule); // what goes wrong when it is off: one sentence
std::vector<raft::Citation> citations(raft::Rule rule); // at least one, the paper first
QString section(raft::Rule rule); // "§5.2, dissertation §3.8"
QString harm(raft::Harm harm);    // how a cluster is without it: "unsafe", "stuck", "disturbed"
QString harmMeaning(raft::Harm harm);

} // namespace ui::rules
