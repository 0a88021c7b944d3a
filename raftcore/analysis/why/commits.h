// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

// When an entry was committed for the first time, and what became of it.
namespace ui::why {

// The first event at which any node committed the entry that this node has at that index, or 0 if there is none.
std::uint64_t firstCommitOf(const Evidence& evidence, const EntryRef& ref);
// The first and the last event at which this node itself did. They differ if it has restarted since.
std::uint64_t firstCommitOn(const Evidence& evidence, const EntryRef& ref);
std::uint64_t lastCommitOn(const Evidence& evidence, const EntryRef& ref);
// Whether a leader committed with less than a majority, which it does only if that rule is off.
bool lackedMajority(const Evidence& evidence, const raft::trace::Event& commit);
// Who committed another entry at the same index, and when. Empty if no node did.
Text rivalCommitWords(const Evidence& evidence, const EntryRef& ref);
// "S3 committed entry 2 at 1.004 s, after a majority acknowledged it.", and when the client got its reply. Empty
// unless a leader committed the entry at event n.
Text commitAndReplyWords(const Evidence& evidence, raft::Index index, std::uint64_t n);
// Begins the answer with a committed entry that another one has replaced, if the run has one. Returns that violation.
const raft::trace::Violated* tellReplacedCommit(const Evidence& evidence, Answer& answer);

} // namespace ui::why
