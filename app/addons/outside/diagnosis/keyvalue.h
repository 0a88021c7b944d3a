// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/keyvaluehistory.h"

namespace addon::diagnosis {

// The tester's message. If it compares two long values, they are cut to the part around their first difference.
std::string abridgedMessage(const Complaint& complaint);

Command keyOf(const ClerkCall& call);
Claim toldAnswer(const Sighting& answer);
Claim toldWrongRead(const WrongRead& wrong);

// The evidence about a key-value service. The comments name each claim's events.
namespace says {

// The Get's return, and the Append's call.
inline constexpr ClaimKind<Command, Command> readRepeats{
    RAFT_TRANSLATE_NOOP("ui::why", "A Get of key %1 returned %2 more often than it was appended.")};
// The Get's return, and the write's call.
inline constexpr ClaimKind<Command, Command> readMisses{RAFT_TRANSLATE_NOOP(
    "ui::why", "A Get of key %1 does not show the write of %2, which had returned before the Get began.")};
// The Get's return.
inline constexpr ClaimKind<Command> readIsForeign{RAFT_TRANSLATE_NOOP(
    "ui::why", "A Get of key %1 returned something that the writes to this key do not explain.")};
// The write's return.
inline constexpr ClaimKind<Command, Command> writeReturned{
    RAFT_TRANSLATE_NOOP("ui::why", "The write of %2 to key %1 returned, although no node had applied it.")};
// The Put's return.
inline constexpr ClaimKind<Command, Count> putDenied{RAFT_TRANSLATE_NOOP(
    "ui::why",
    "Every Put of key %1 with version %2 returned ErrVersion, but the key got past that version.")};
// The two applies, or the two requests that carried the entries.
inline constexpr ClaimKind<Index, Index, std::string> twiceInLog{
    RAFT_TRANSLATE_NOOP("ui::why", "The same request is in the log at indexes %1 and %2: %3")};
// Its first apply.
inline constexpr ClaimKind<Index> onceInLog{
    RAFT_TRANSLATE_NOOP("ui::why", "That write is in the log only once, at index %1.")};
// Its first apply.
inline constexpr ClaimKind<Command, Index, std::string> writeInLog{
    RAFT_TRANSLATE_NOOP("ui::why", "The write of %1 is in the log at index %2: %3")};
// The snapshot's apply, or the restart.
inline constexpr ClaimKind<NodeId, Index> resumedFromSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 went on from a snapshot up to index %2.")};
// The apply, and the answer.
inline constexpr ClaimKind<NodeId, Index> hadReceived{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had received that write on applyCh, at index %2.")};
// The answer.
inline constexpr ClaimKind<NodeId, std::string, std::string> answeredClerk{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 answered %2 with %3.")};
// The apply, the Start(), and the answer.
inline constexpr ClaimKind<NodeId, Index, std::string> receivedOther{RAFT_TRANSLATE_NOOP(
    "ui::why",
    "Start() had put that request at index %2, but %1 received another command for that index: %3")};
// The Start(), and the answer.
inline constexpr ClaimKind<NodeId, Index> startedOnly{RAFT_TRANSLATE_NOOP(
    "ui::why", "Start() had put that request at index %2, which %1 had not yet received on applyCh.")};
// The write's first apply, and the answer.
inline constexpr ClaimKind<NodeId, Index> lackedWrite{RAFT_TRANSLATE_NOOP(
    "ui::why", "That write is at index %2, which %1 had not received on applyCh since it started.")};

} // namespace says

} // namespace addon::diagnosis
