// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

// The values of Witnessed::what. docs/reference/trace-format.md says which members each one has.
namespace raft::trace::witness {

// What a node and its tester say to each other.
constexpr std::string_view start = "start", refusal = "refusal", leads = "leads", follows = "follows";
constexpr std::string_view apply = "apply", applySnapshot = "apply-snapshot", snapshot = "snapshot";
// The `detail` of an apply: what CommandValid said, or that the message is not of the course's type.
constexpr std::string_view valid = "valid", invalid = "invalid", otherType = "other-type";
constexpr std::string_view noSnapshots = "no-snapshots"; // The lab's year has no way to ask its Raft for one.
constexpr std::string_view persist = "persist", restore = "restore";
// One place in a node's code at which goroutines are blocked, with or without a lock.
constexpr std::string_view holds = "holds", waits = "waits", leaks = "leaks";
// How the test went.
constexpr std::string_view passed = "passed", failed = "failed", panic = "panic", race = "race";
constexpr std::string_view stall = "stall";
constexpr std::string_view ownError = "own-error"; // An error of ours ended the run, so it has no verdict.
// The scenario of an exam's item, and each of its captions.
constexpr std::string_view item = "item", step = "step";

// The event's body if it is of this sort.
inline const Witnessed* of(const Event& event, std::string_view what)
{
    const auto* seen = std::get_if<Witnessed>(&event.body);
    return seen != nullptr && seen->what == what ? seen : nullptr;
}

} // namespace raft::trace::witness
