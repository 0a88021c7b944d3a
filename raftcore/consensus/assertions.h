// SPDX-License-Identifier: MIT
#pragma once

// States one of Raft's local invariants in a member function of Raft. It is checked in every build.
//
// Unlike assert(), it does not end the program, because a lesson that turns a rule off must run on. The
// node remembers the first failure (Raft::brokenInvariant), and an embedded node stops before the step has
// any effect (RaftOptions::stopsWhenBroken).
//
// With the default rules, the condition must hold whatever other nodes send. Otherwise a forged datagram
// could stop a node.
#define RAFT_ASSERT(condition) ((condition) ? void() : noteBroken(#condition))
