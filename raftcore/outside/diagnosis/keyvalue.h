// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/diagnosis/complaint.h"

namespace ui::why::observed {

// The tester's message. If it compares two long values, they are cut to the part around their first difference.
std::string abridgedMessage(const Complaint& complaint);

// The evidence about a key-value service. The comments name each claim's events.
namespace says {

// The Get's return, and the Append's call.
inline constexpr ClaimKind<Command, Command> readRepeats{
    "read-repeats",
    RAFT_TRANSLATE_NOOP("ui::why", "A Get of key %1 returned %2 more often than it was appended.")};
// The verdict.
inline constexpr ClaimKind<Command> testerGotRepeat{
    "tester-got-repeat", RAFT_TRANSLATE_NOOP("ui::why", "The tester found %1 more than once in one value.")};
// The Get's return, and the write's call.
inline constexpr ClaimKind<Command, Command> readMisses{
    "read-misses",
    RAFT_TRANSLATE_NOOP(
        "ui::why",
        "A Get of key %1 does not show the write of %2, which had returned before the Get began.")};
// The Get's return.
inline constexpr ClaimKind<Command> readIsForeign{
    "read-is-foreign",
    RAFT_TRANSLATE_NOOP("ui::why",
                        "A Get of key %1 returned something that the writes to this key do not explain.")};
// The write's return.
inline constexpr ClaimKind<Command, Command> writeReturned{
    "write-returned",
    RAFT_TRANSLATE_NOOP("ui::why", "The write of %2 to key %1 returned, although no node had applied it.")};
// The Put's return.
inline constexpr ClaimKind<Command, Count> putDenied{
    "put-denied",
    RAFT_TRANSLATE_NOOP(
        "ui::why",
        "Every Put of key %1 with version %2 returned ErrVersion, but the key got past that version.")};
// The two applies, or the two requests that carried the entries.
inline constexpr ClaimKind<Index, Index, std::string> twiceInLog{
    "twice-in-log",
    RAFT_TRANSLATE_NOOP("ui::why", "The same request is in the log at indexes %1 and %2: %3")};
// Its first apply.
inline constexpr ClaimKind<Index> onceInLog{
    "once-in-log", RAFT_TRANSLATE_NOOP("ui::why", "That write is in the log only once, at index %1.")};
// Its first apply.
inline constexpr ClaimKind<Command, Index, std::string> writeInLog{
    "write-in-log", RAFT_TRANSLATE_NOOP("ui::why", "The write of %1 is in the log at index %2: %3")};
// The snapshot's apply, or the restart.
inline constexpr ClaimKind<NodeId, Index> resumedFromSnapshot{
    "resumed-from-snapshot", RAFT_TRANSLATE_NOOP("ui::why", "%1 went on from a snapshot up to index %2.")};
// The apply, and the answer.
inline constexpr ClaimKind<NodeId, Index> hadReceived{
    "had-received", RAFT_TRANSLATE_NOOP("ui::why", "%1 had received that write on applyCh, at index %2.")};
// The answer.
inline constexpr ClaimKind<NodeId, std::string, std::string> answeredClerk{
    "answered-clerk", RAFT_TRANSLATE_NOOP("ui::why", "%1 answered %2 with %3.")};
// The apply, the Start(), and the answer.
inline constexpr ClaimKind<NodeId, Index, std::string> receivedOther{
    "received-other",
    RAFT_TRANSLATE_NOOP(
        "ui::why",
        "Start() had put that request at index %2, but %1 received another command for that index: %3")};
// The Start(), and the answer.
inline constexpr ClaimKind<NodeId, Index> startedOnly{
    "started-only",
    RAFT_TRANSLATE_NOOP(
        "ui::why", "Start() had put that request at index %2, which %1 had not yet received on applyCh.")};
// The write's first apply, and the answer.
inline constexpr ClaimKind<NodeId, Index> lackedWrite{
    "lacked-write",
    RAFT_TRANSLATE_NOOP("ui::why",
                        "That write is at index %2, which %1 had not received on applyCh since it started.")};
// The verdict.
inline constexpr ClaimKind<> raftWasCorrect{
    "raft-was-correct",
    RAFT_TRANSLATE_NOOP(
        "ui::why",
        "Raft itself behaved correctly, as far as this run shows: it violated no safety property.")};

} // namespace says

} // namespace ui::why::observed
