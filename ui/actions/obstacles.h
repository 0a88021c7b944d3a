// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"

#include <QString>

// Why a control is disabled, in the user's language; nothing if it is enabled.
namespace ui {

class Session;

std::optional<QString> missingCluster(const Session& session);
// There is no cluster, the cluster cannot execute such a command, or an exercise forbids it.
std::optional<QString> missingSupport(const Session& session, const raft::cluster::Command& given);

} // namespace ui
