// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/why/observed/claim.h"

// The sentences of evidence about messages and about what the tester saw. A comment lists the events that a claim
// cites, unless it cites just the one that it tells. A request is cited by the event that sends it, and so is a reply.
// "From, to" are the two events that bound the time that the sentence is about.
namespace ui::why::observed::says {

// ------------------------------------------------------------ blocking

inline constexpr ClaimKind<NodeId, NodeId, Duration> unanswered{
    "unanswered",
    RAFT_TRANSLATE_NOOP("ui::why", "%1 has left a request from %2 unanswered for %3.")}; // request, to
inline constexpr ClaimKind<NodeId, std::string> relocks{
    "relocks", RAFT_TRANSLATE_NOOP("ui::why", "%1 waits at %2 for a lock that the same goroutine holds.")};
inline constexpr ClaimKind<NodeId, std::string> holdsAndSends{
    "holds-and-sends",
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2 while it sends on a channel.")};
inline constexpr ClaimKind<NodeId, std::string> holdsAndCalls{
    "holds-and-calls", RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2 while it waits for a reply.")};
inline constexpr ClaimKind<NodeId, std::string> holdsAndWaits{
    "holds-and-waits",
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2 while it waits for a channel or a timer.")};
inline constexpr ClaimKind<NodeId, std::string> holdsAndLocks{
    "holds-and-locks", RAFT_TRANSLATE_NOOP("ui::why", "%1 holds one lock at %2 while it waits for another.")};
inline constexpr ClaimKind<NodeId, std::string> holdsAndRuns{
    "holds-and-runs",
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2, and is not waiting for anything.")};
inline constexpr ClaimKind<NodeId, std::string> waitsForLock{
    "waits-for-lock", RAFT_TRANSLATE_NOOP("ui::why", "A goroutine of %1 waits for a lock at %2.")};
inline constexpr ClaimKind<NodeId, std::string> waitsToSend{
    "waits-to-send", RAFT_TRANSLATE_NOOP("ui::why", "A goroutine of %1 waits to send on a channel at %2.")};
inline constexpr ClaimKind<std::string> mayKeepLock{
    "may-keep-lock", RAFT_TRANSLATE_NOOP("ui::why", "A function can return without unlocking at %1.")};

} // namespace ui::why::observed::says
