// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/wire/link.h"

namespace raft::wire {

// Appends the datagram's text up to, but without, its last brace: what a seal is then put under. False when a
// number is not below 2^53 or a name is not one: such a message cannot be written.
bool appendUnsealed(std::string& out, const Envelope& envelope, const Message& body);
bool appendUnsealed(std::string& out, const Envelope& envelope, const LinkMessage& body);
// The same for a line of a packed stream, which has the envelope and the seal of its pieces.
bool appendLine(std::string& out, PacketId id, const Message& body);

// The bytes that this entry takes in a message, its comma included: never less, and at most one more. Fits
// RaftOptions::encodedSize.
std::size_t encodedSize(const Entry& entry);
std::size_t encodedSize(const ForwardedEntry& entry);
// The bytes of a state machine's answer in a ForwardResult, beyond those that its budget has counted.
std::size_t encodedResultSize(std::string_view result);

} // namespace raft::wire
