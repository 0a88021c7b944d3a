// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QIODevice>

#include <functional>

namespace ui::exports {

// Lets Qt's writers fill a raft::files::OutputFile. An older file is replaced only if `fill` succeeds.
raft::Result<raft::Ok> saveThroughDevice(const QString& path,
                                         const std::function<raft::Result<raft::Ok>(QIODevice&)>& fill);

} // namespace ui::exports
