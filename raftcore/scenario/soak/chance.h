// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/soak/run.h"

namespace raft::soak {

// What chance does to packets: it loses, copies, damages or delays one in so many. None: the operation leaves nothing to it.
std::optional<trace::PacketDeed> chanceOf(const Operation& operation);

// What chance did to packets in the first phase of a run, written out: an operation for each packet, without a coin.
std::vector<Operation> packetsHit(const Case& of, trace::PacketDeed deed, const Goal* goal = nullptr);

// The election timeouts that were drawn in the first phase of a run, written out: each is pinned before it is drawn.
std::vector<Operation> timeoutsDrawn(const Case& of, const Goal* goal = nullptr);

} // namespace raft::soak
