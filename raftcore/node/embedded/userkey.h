// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QByteArray>

namespace raft {

// The key of all nodes that this user runs without NodeOptions::key. The first call makes it, and stores it in a private
// file in the user's data folder.
Result<QByteArray> userKey();

} // namespace raft
