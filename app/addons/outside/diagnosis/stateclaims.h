// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/why/finding.h"

// The sentences of evidence that rest on the probes. Each comment lists the events that the claim cites.
namespace addon::diagnosis::reads {

// Places. Each cites the report that has the path: `handled`, `replied`, `made` or `state`.
inline constexpr ClaimKind<std::string, std::string, std::string, std::string> returnedWithout{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) returned at line %3 without changing %4."), true};
inline constexpr ClaimKind<std::string, std::string, std::string> ranWithout{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) did not change %3."), true};
inline constexpr ClaimKind<std::string, std::string, std::string> returnedAt{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) returned at line %3."), true};
inline constexpr ClaimKind<std::string, std::string, NodeId> answered{
    RAFT_TRANSLATE_NOOP("ui::why", "%3 handled that request in %1 (%2)."), true};
inline constexpr ClaimKind<std::string, std::string, NodeId> tookReply{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) dealt with the reply of %3."), true};
inline constexpr ClaimKind<std::string, std::string, NodeId> restarted{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) started %3."), true};
inline constexpr ClaimKind<std::string, std::string, std::string, NodeId, std::string> changedAt{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) changed %3 of %4, at %5."), true};
inline constexpr ClaimKind<std::string, std::string, std::string, NodeId> changed{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 (%2) changed %3 of %4."), true};
// These cite `snapshot-bytes`.
inline constexpr ClaimKind<std::string, std::string> passedBytes{
    RAFT_TRANSLATE_NOOP("ui::why", "That snapshot came from %1 (%2)."), true};

// Handlers. Each cites the handler's end, the request's sending, and the states before and after it.
inline constexpr ClaimKind<NodeId, Term, std::string, Term> keptTerm{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 saw term %2 in a request (%3) and stayed in term %4.")};
inline constexpr ClaimKind<NodeId, NodeId, Term> keptRole{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 accepted %2 as the leader of term %3, and did not become a follower.")};
inline constexpr ClaimKind<NodeId, NodeId, Term> grantedUnrecorded{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 granted %2 its vote in term %3, but its votedFor was not %2 afterward.")};
inline constexpr ClaimKind<NodeId, NodeId, Term, NodeId> keptVote{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 denied %2 its vote as it entered term %3, and kept its earlier vote for %4.")};
inline constexpr ClaimKind<NodeId, NodeId> deniedFreeVote{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 denied %2 its vote, although its votedFor was empty.")};
inline constexpr ClaimKind<NodeId, NodeId> granted{RAFT_TRANSLATE_NOOP("ui::why", "%1 voted for %2.")};
inline constexpr ClaimKind<NodeId, Index, Term> acceptedWithoutPrevious{RAFT_TRANSLATE_NOOP(
    "ui::why",
    "%1 accepted prevLogIndex %2 with prevLogTerm %3, although its log had no entry of that term there.")};
inline constexpr ClaimKind<NodeId, Index, Term, Term> keptConflict{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 accepted entry %2 of term %3, but kept an entry of term %4 at that index.")};
inline constexpr ClaimKind<NodeId, Index, Term> didNotStore{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 accepted entry %2 of term %3, but its log did not have it at that index afterward.")};
inline constexpr ClaimKind<NodeId, Index, Index, Index> grewTooFar{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 got entries up to index %2, but its log grew from index %3 to %4.")};
inline constexpr ClaimKind<NodeId, Index, Index, Index> shortenedLog{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "%1 already had everything up to index %2, where a request ended. It cut its log "
                        "from index %3 back to %4.")};
inline constexpr ClaimKind<NodeId, Index, Index, Index> commitAfter{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "%1 handled a request with leaderCommit %2 that ended at index %3. Its commitIndex "
                        "was %4 afterward.")};
inline constexpr ClaimKind<NodeId, Index, Term, NodeId, Term> committedOwnEntry{
    // and the leader's state
    RAFT_TRANSLATE_NOOP(
        "ui::why", "%1 committed its entry %2 of term %3, where the leader %4 has an entry of term %5.")};

// These cite a reply's arrival, its request's sending, and a later state.
inline constexpr ClaimKind<NodeId, Term, NodeId, Term> ledOn{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 saw term %2 in a reply from %3, and went on leading term %4.")};
inline constexpr ClaimKind<NodeId, Index, NodeId, Index> keptMatch{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 acknowledged index %2, but the matchIndex of the leader %3 for it stayed at %4.")};

// This cites a request's sending and a state.
inline constexpr ClaimKind<NodeId, Index, Term> lacksSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "%1 was sent a snapshot up to index %2 in term %3, and still had no such entry or "
                        "snapshot at the end.")};

// These cite a state.
inline constexpr ClaimKind<NodeId, Index, Term, Nodes> committedWithFew{RAFT_TRANSLATE_NOOP(
    "ui::why", "The leader %1 committed entry %2 of term %3, which only these nodes had: %4.")};
inline constexpr ClaimKind<NodeId, Term, Index, Term> committedOldEntry{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1, the leader of term %2, committed up to entry %3, which is of term %4.")};
inline constexpr ClaimKind<NodeId, std::string, std::string> matchWas{
    RAFT_TRANSLATE_NOOP("ui::why", "At that time, %2 of %1 was [%3] (by node, counting entries from 1).")};
inline constexpr ClaimKind<NodeId, Index, Term> logEndedAt{
    RAFT_TRANSLATE_NOOP("ui::why", "The log of %1 ended at index %2 (term %3).")};
inline constexpr ClaimKind<NodeId, NodeId> nextBelowOne{
    RAFT_TRANSLATE_NOOP("ui::why", "The nextIndex of %1 for %2 was below 1.")};
inline constexpr ClaimKind<NodeId, std::string, Index, Index> beyondLog{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had %2 at %3, but its log ended at index %4.")};
inline constexpr ClaimKind<NodeId, std::string, Index, Index> insideSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had %2 at %3, but its snapshot ended at index %4.")};

// These cite two states, the later one first.
inline constexpr ClaimKind<NodeId, std::string, Count, Count> lowered{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 lowered %2 from %3 to %4.")};
inline constexpr ClaimKind<NodeId, Index> grewAsFollower{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 did not lead, but its log grew to index %2 in Start().")};
inline constexpr ClaimKind<NodeId, Index, Index, Index> logMoved{RAFT_TRANSLATE_NOOP(
    "ui::why", "When %1 stored a snapshot up to index %2, the end of its log moved from index %3 to %4.")};
inline constexpr ClaimKind<NodeId, NodeId, Term> droppedVote{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had voted for %2 in term %3, and cleared its vote within that term.")};
inline constexpr ClaimKind<NodeId, NodeId, Index> matchedTooFar{
    // the leader's and the follower's
    RAFT_TRANSLATE_NOOP(
        "ui::why",
        "%1 set its matchIndex for %2 to %3, although %2 did not have the leader's log up to there.")};
inline constexpr ClaimKind<NodeId, Term, NodeId, Term> gotOldReply{
    // the reply's arrival, the request, and the leader's state
    RAFT_TRANSLATE_NOOP("ui::why", "In term %2, %1 got the reply of %3 to a request from term %4.")};
inline constexpr ClaimKind<NodeId, Index, Index> snapshotWentBack{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 replaced its snapshot up to index %2 with one up to index %3.")};
inline constexpr ClaimKind<NodeId, Term, Term> lostTerm{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 was in term %2 before its crash, and in term %3 after the restart.")};
inline constexpr ClaimKind<NodeId, NodeId, Term> lostVote{RAFT_TRANSLATE_NOOP(
    "ui::why",
    "%1 had voted for %2 in term %3 before its crash, and no longer had that vote after the restart.")};
inline constexpr ClaimKind<NodeId, Index, Index> lostSnapshot{RAFT_TRANSLATE_NOOP(
    "ui::why", "The snapshot of %1 ended at index %2 before its crash, and at index %3 after the restart.")};
inline constexpr ClaimKind<NodeId, Index, Index> lostLog{RAFT_TRANSLATE_NOOP(
    "ui::why", "The log of %1 ended at index %2 before its crash, and at index %3 after the restart.")};
inline constexpr ClaimKind<NodeId, std::string> neverPersisted{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 persisted nothing between its last change of %2 and the crash.")};

// These cite two `snapshot-bytes`: the wrong bytes, and those that Snapshot() got. The last also cites a state.
inline constexpr ClaimKind<NodeId, Index, Index> shiftedBytes{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 passed on a snapshot for index %2. Snapshot() had got that data for index %3.")};
inline constexpr ClaimKind<NodeId, Bytes, Index, Bytes> sentOtherBytes{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 sent a snapshot of %2 for index %3. Snapshot() had got other data for that index (%4).")};
inline constexpr ClaimKind<NodeId, Bytes, Index, Bytes> appliedOtherBytes{RAFT_TRANSLATE_NOOP(
    "ui::why",
    "%1 applied a snapshot of %2 for index %3. Snapshot() had got other data for that index (%4).")};
inline constexpr ClaimKind<NodeId, Bytes, Index, Bytes> savedOtherBytes{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "%1 crashed with a snapshot of %2 in its persister. Its log began after index %3, "
                        "for which Snapshot() had got other data (%4).")};

} // namespace addon::diagnosis::reads
