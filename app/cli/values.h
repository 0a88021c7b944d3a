// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/consensus/rulebook.h"
#include "raftcore/consensus/types.h"

#include <QString>
#include <QStringList>

#include <vector>

// What stands behind options on the command line. The errors say what is wrong and what was expected.
namespace cli {

raft::Error error(const QString& text);

raft::Result<std::uint64_t> parseNumber(const QString& text, std::uint64_t least, std::uint64_t most);
raft::Result<raft::NodeId> parseNode(const QString& text);
// "S1,S2,S3"; nobody twice.
raft::Result<std::vector<raft::NodeId>> parseNodes(const QString& text);
QStringList ruleNames();
raft::Result<raft::Rule> parseRule(const QString& name);
QStringList changeNames(); // of quorums only one example each
raft::Result<raft::RuleBook> withChange(raft::RuleBook rules, const QString& name);

} // namespace cli
