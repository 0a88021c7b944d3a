// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/wire/budget.h"
#include "raftcore/wire/link.h"
#include "raftcore/wire/seal.h"

// The binary datagrams of a packed stream. JSON, base64 and HMAC-SHA256 would take half of a small datagram, and most of
// the time that a node needs for it.
namespace raft::wire {

bool isPacked(std::string_view datagram);
bool isPacked(const LinkMessage& message);
std::size_t packedBudget(const Framing& options); // the most bytes that one piece carries
std::string packedKeyOf(const Key& key);

} // namespace raft::wire
