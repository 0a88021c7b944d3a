// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/message.h"

// How another program's messages are written in a trace:
// * Index 1 is the first entry. A heartbeat without a consistency check has prevLogIndex 0, and its reply has
//   matchIndex 0.
// * A reply that accepts has the term of its request. A reply that rejects has the term that it states, or 0.
// * Where the protocol pairs replies with requests, both have the same `round`. Otherwise it is 0. Two requests have
//   the same round only if the second repeats the first, and its receiver can tell.
// * A rejection with a conflictIndex had contradictory flags. It may also have accepted the entries up to that index.
// * EntriesAccepted acknowledges a snapshot. SnapshotReceived is a reply that does not say whether it was installed.
// * Client traffic is a Forward with a `request` other than 0, or a ForwardResult.
namespace raft::trace {

constexpr std::string_view observedDisk = "unknown"; // Started::disk of such a node
constexpr std::uint64_t firstOutsideFault =
    1'000'000'000; // faults from here on were injected by the program's test

// False if the terms of a request's entries fall, or exceed its own. No leader's log is like that.
inline bool hasOrderedTerms(const AppendEntries& request)
{
    Term last = request.prevLogTerm;
    for (const EntryPtr& entry : request.entries) {
        if (entry->term < last || entry->term > request.term)
            return false;
        last = entry->term;
    }
    return true;
}

// A message that could mean anything. After one, the checks that need every message are no longer made.
inline Message unrecognizedMessage(std::string text)
{
    Forward message;
    message.op = ForwardOp::Read;
    message.query = std::move(text);
    return message;
}

inline const std::string* unrecognizedText(const Message& message)
{
    const auto* forward = std::get_if<Forward>(&message);
    const bool isUnrecognized = forward != nullptr && forward->op == ForwardOp::Read && forward->request == 0
        && forward->term.isZero();
    return isUnrecognized ? &forward->query : nullptr;
}

inline bool isResent(const Message& message)
{
    const auto* forward = std::get_if<Forward>(&message);
    return forward != nullptr && forward->isResent;
}

inline bool asksForResend(const Message& message)
{
    const auto* result = std::get_if<ForwardResult>(&message);
    return result != nullptr && result->reason == ForwardResult::notReceived;
}

} // namespace raft::trace
