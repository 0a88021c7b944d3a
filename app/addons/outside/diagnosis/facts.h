// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/inquiry.h"

// A guess is often wrong, while the recording has the fact that shows the mistake. So each kind of failure has facts
// that are told before any cause, and also if there is none.
namespace addon::diagnosis {

// They are empty for any other kind of failure, and as far as the run did not record them. Of a standstill, they are
// about the node that the tester names, or else about `node` first. Of a crash, they are about `node`, or about all
// nodes alike if that is empty.
std::vector<Claim> factsOf(const Inquiry& inquiry, const NodeId& node);

// The comments name each claim's events.
namespace says {

// The stack.
inline constexpr ClaimKind<NodeId, std::string, std::string> waitsAt{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 waits at %2 (%3)."), true};
inline constexpr ClaimKind<NodeId, std::string> runsAt{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 is computing at %2."), true};
inline constexpr ClaimKind<Count, std::string, std::string> goroutinesWait{
    RAFT_TRANSLATE_NOOP("ui::why", "Goroutines that wait at %2 (%3): %1."), true};
// The `ran`, and its stack.
inline constexpr ClaimKind<NodeId, std::string, std::string, Duration, std::string, std::string> waitsAfter{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 waits at %2 (%3). It last ran %5 %4 earlier, on these lines: %6."),
    true};
// The report that has the path, and the end.
inline constexpr ClaimKind<NodeId, std::string, std::string> lastRan{
    RAFT_TRANSLATE_NOOP("ui::why", "The last recorded step of %1 was in %2, on these lines: %3."), true};
// The handler's end, and the request's sending.
inline constexpr ClaimKind<NodeId, NodeId, std::string, std::string> handledOn{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 handled the request of %2 in %3, on these lines: %4."), true};
// The state, and the end.
inline constexpr ClaimKind<NodeId, std::string> hadVariables{
    RAFT_TRANSLATE_NOOP("ui::why", "At the end, %1 had %2.")};
// The call, and the end.
inline constexpr ClaimKind<std::string, Command, Duration> clerkWaits{
    RAFT_TRANSLATE_NOOP("ui::why", "A clerk has waited in its %1 of key %2 for %3.")};
// The return.
inline constexpr ClaimKind<Command, Command> getEnded{
    RAFT_TRANSLATE_NOOP("ui::why", "A clerk's Get(%1) returned %2.")};
inline constexpr ClaimKind<std::string, Command, Command> writeEnded{
    RAFT_TRANSLATE_NOOP("ui::why", "A clerk's %1(%2, %3) returned.")};
inline constexpr ClaimKind<Command, Command, Count, std::string> putEnded{
    RAFT_TRANSLATE_NOOP("ui::why", "A clerk's Put(%1, %2, %3) returned %4.")};

} // namespace says

} // namespace addon::diagnosis
