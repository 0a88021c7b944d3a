// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"

// Which packets a fault affects. Why and the Inspector share these answers.
namespace ui {

// The packet uses one of the fault's links, goes to its node, or matched its rule when it was sent.
bool appliesTo(const raft::index::RunIndex& run, const raft::trace::Fault& fault,
               const raft::index::Packet& packet);

// The fault applies to this lost packet, and loses packets in the way that it was lost.
bool explainsLoss(const raft::index::RunIndex& run, const raft::trace::Fault& fault,
                  const raft::index::Packet& packet);

} // namespace ui
