// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

class QMenu;

namespace ui {

class Session;

// Adds the faults that act on both directions between two nodes or data centers, and heals for those that are active.
void addLinkFaults(QMenu& menu, Session& session, const raft::NodeId& one, const raft::NodeId& other);

} // namespace ui
