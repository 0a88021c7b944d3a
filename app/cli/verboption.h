// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/consensus/result.h"

// The command-line option of a fault or command: --NAME VALUES[,setting=value]@TIME[,setting=value].
namespace cli {

app::Option optionFor(const raft::cluster::Verb& verb);

struct VerbValue {
    raft::cluster::Command command;
    raft::Time at{};
    QString head{}; // the positional values, as written
};
raft::Result<VerbValue> parseVerbValue(const raft::cluster::Verb& verb, const QString& text);

} // namespace cli
