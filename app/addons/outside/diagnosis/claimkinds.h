// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/why/finding.h"

// The sentences of evidence about messages and about what the tester saw. A comment lists the events that a claim
// cites, unless it cites just the one that it tells. A request is cited by the event that sends it, and so is a reply.
// "From, to" are the two events that bound the time that the sentence is about.
namespace addon::diagnosis::says {

// ------------------------------------------------------------ blocking

inline constexpr ClaimKind<NodeId, NodeId, Duration> unanswered{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 has left a request from %2 unanswered for %3.")}; // request, to
inline constexpr ClaimKind<NodeId, std::string> relocks{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 waits at %2 for a lock that the same goroutine holds."), true};
inline constexpr ClaimKind<NodeId, std::string> holdsAndSends{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2 while it sends on a channel."), true};
inline constexpr ClaimKind<NodeId, std::string> holdsAndCalls{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2 while it waits for a reply."), true};
inline constexpr ClaimKind<NodeId, std::string> holdsAndWaits{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2 while it waits for a channel or a timer."), true};
inline constexpr ClaimKind<NodeId, std::string> holdsAndLocks{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds one lock at %2 while it waits for another."), true};
inline constexpr ClaimKind<NodeId, std::string> holdsAndRuns{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 holds its lock at %2, and is not waiting for anything."), true};
inline constexpr ClaimKind<NodeId, std::string> waitsForLock{
    RAFT_TRANSLATE_NOOP("ui::why", "A goroutine of %1 waits for a lock at %2."), true};
inline constexpr ClaimKind<NodeId, std::string> waitsToSend{
    RAFT_TRANSLATE_NOOP("ui::why", "A goroutine of %1 waits to send on a channel at %2."), true};
inline constexpr ClaimKind<NodeId, std::string> isInMake{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 is still in Make, at %2."), true};
inline constexpr ClaimKind<Nodes, Duration> leftDown{RAFT_TRANSLATE_NOOP(
    "ui::why", "For the last %2, the tester asked no node anything, and did not restart %1.")}; // from, to
inline constexpr ClaimKind<std::string> mayKeepLock{
    RAFT_TRANSLATE_NOOP("ui::why", "A function or a loop can be left without unlocking at %1."), true};

// ------------------------------------------------------------ the step that was missing

inline constexpr ClaimKind<Nodes, Duration> noLeader{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 could reach each other, but heard from no leader for %2.")}; // from, to
inline constexpr ClaimKind<Count, Duration> leadersElected{
    RAFT_TRANSLATE_NOOP("ui::why", "Leaders were elected %1 times in the last %2.")}; // from, to
inline constexpr ClaimKind<Nodes, Index, Duration> neverAcknowledged{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 did not acknowledge entry %2 in the last %3.")}; // from, to
inline constexpr ClaimKind<NodeId, Index, Term> neverAnnounced{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 never announced the commit of entry %2 in term %3.")};
inline constexpr ClaimKind<Nodes, Command, Index> neverApplied{
    RAFT_TRANSLATE_NOOP("ui::why", "The tester never got %2 at index %3 from %1.")};
inline constexpr ClaimKind<Nodes, Duration> connected{
    RAFT_TRANSLATE_NOOP("ui::why", "For the last %2, these nodes could reach each other: %1.")}; // from, to

// ------------------------------------------------------------ elections

inline constexpr ClaimKind<Nodes, Duration> noElection{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 started no election for %2.")}; // from, to
inline constexpr ClaimKind<NodeId, Term> askedForVotes{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 started an election for term %2.")};
inline constexpr ClaimKind<NodeId, Term> neverAskedForVotes{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had not asked for votes in term %2.")}; // to
inline constexpr ClaimKind<NodeId, Index, Term> statedLog{
    RAFT_TRANSLATE_NOOP("ui::why", "The RequestVote of %1 says that its log ends at index %2 (term %3).")};
// A recording has index 0 and term 0 for any position whose term is 0 or less, whatever numbers were sent.
inline constexpr ClaimKind<NodeId> statedNoLog{
    RAFT_TRANSLATE_NOOP("ui::why", "The RequestVote of %1 names no last entry, as if its log were empty.")};
inline constexpr ClaimKind<NodeId, NodeId, Term, Duration> askedLate{RAFT_TRANSLATE_NOOP(
    "ui::why", "In term %3, %1 did not ask %2 for its vote within %4.")}; // first request, to
inline constexpr ClaimKind<Count, Duration> elections{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 elections began within %2.")}; // the first request of each
inline constexpr ClaimKind<Count, Duration> ties{RAFT_TRANSLATE_NOOP(
    "ui::why", "In %1 terms, two candidates started within %2 of each other.")}; // the first request of each
inline constexpr ClaimKind<NodeId, NodeId, Term> deniedVote{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 denied %2 its vote in term %3.")}; // reply, request
inline constexpr ClaimKind<NodeId, Count> deniedVotes{
    RAFT_TRANSLATE_NOOP("ui::why", "In that time, %1 denied its vote %2 times.")}; // each reply
inline constexpr ClaimKind<NodeId, Term> hadNotVoted{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had not voted in term %2.")};                                     // to
inline constexpr ClaimKind<NodeId> hadNeverVoted{RAFT_TRANSLATE_NOOP("ui::why", "%1 had never voted.")}; // to
inline constexpr ClaimKind<NodeId, Index, Term> hadNoNewerLog{RAFT_TRANSLATE_NOOP(
    "ui::why", "The log of %1 was no more up to date than one that ends at index %2 (term %3).")}; // to
inline constexpr ClaimKind<NodeId, Term> gotVote{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had got a vote in term %2.")};
inline constexpr ClaimKind<NodeId, Term, Count> gotVotes{
    RAFT_TRANSLATE_NOOP("ui::why", "The votes for %1 in term %2, with its own, came to %3.")};
inline constexpr ClaimKind<NodeId, Term, Duration> wonInSilence{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 had a majority of the votes in term %2, and sent no AppendEntries for %3.")}; // from, to
inline constexpr ClaimKind<NodeId, NodeId> awaitedReply{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 was still without a reply to a request to %2.")}; // request, to
inline constexpr ClaimKind<NodeId, Term> heardOfTerm{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had heard of term %2.")}; // the delivery

// ------------------------------------------------------------ leaders

inline constexpr ClaimKind<NodeId, Term> led{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 sent a request as the leader of term %2.")};
inline constexpr ClaimKind<NodeId, NodeId, Duration> sentNothing{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 sent %2 nothing for %3.")}; // from, to
inline constexpr ClaimKind<NodeId, Duration, NodeId> timedOutEarly{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "%1 started an election only %2 after a request of the leader %3 had "
                        "reached it.")}; // its request, the delivery
inline constexpr ClaimKind<NodeId, Term> claimedToLead{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 told the tester that it leads term %2.")};
inline constexpr ClaimKind<NodeId> claimedToFollow{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 told the tester that it does not lead.")};
inline constexpr ClaimKind<NodeId, Term> reportedTerm{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 told the tester that its term is %2.")};

// ------------------------------------------------------------ replication

inline constexpr ClaimKind<NodeId, Index, Term> sentPrevious{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 sent prevLogIndex %2 with prevLogTerm %3.")};
inline constexpr ClaimKind<NodeId> sentNoPrevious{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 sent a request that names no previous entry.")};
inline constexpr ClaimKind<Index, Term> noSuchEntry{
    RAFT_TRANSLATE_NOOP("ui::why", "No node ever started or sent an entry with index %1 and term %2.")};
inline constexpr ClaimKind<NodeId, Command, Index> sentCommand{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 sent %2 for index %3.")};
inline constexpr ClaimKind<NodeId, Term> sentDisordered{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 sent a request of term %2 with entries whose terms fall, or exceed that term.")};
inline constexpr ClaimKind<NodeId, std::string> sentUnreadable{RAFT_TRANSLATE_NOOP("ui::why", "%1 sent %2")};
inline constexpr ClaimKind<std::string> lacksField{
    RAFT_TRANSLATE_NOOP("ui::why", "That message has no field %1.")};
inline constexpr ClaimKind<NodeId, Index> rejected{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 rejected prevLogIndex %2.")}; // reply
inline constexpr ClaimKind<NodeId, Index, Term> acknowledged{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 had acknowledged entry %2 (term %3).")}; // reply
inline constexpr ClaimKind<NodeId, Index, Index> acceptedUpTo{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 accepted a request with leaderCommit %2 that ended at index %3.")}; // reply
inline constexpr ClaimKind<NodeId, Count> retriedInVain{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "After a rejection by %1, leaders sent it %2 more requests with a prevLogIndex that "
                        "was no lower, and never a lower one in that term.")}; // each request
inline constexpr ClaimKind<NodeId, Count, Duration, Index, Index> loweredSlowly{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 rejected %2 requests in %3, and prevLogIndex fell only from %4 to %5.")}; // each reply
inline constexpr ClaimKind<NodeId, NodeId, Index, Duration> neverSentEntry{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 did not send %2 entry %3 in the last %4.")}; // from, to
inline constexpr ClaimKind<Count> resent{RAFT_TRANSLATE_NOOP(
    "ui::why", "%1 requests repeated entries that their receiver had acknowledged.")}; // each request
inline constexpr ClaimKind<NodeId, NodeId, Index, Count> sentRepeatedly{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 sent %2 entry %3 in %4 requests.")}; // each request
inline constexpr ClaimKind<Count, Duration> requests{
    RAFT_TRANSLATE_NOOP("ui::why", "The nodes sent %1 requests in the last %2.")}; // from, to
inline constexpr ClaimKind<NodeId, Index, Duration> waitedToSend{RAFT_TRANSLATE_NOOP(
    "ui::why", "After Start(), %1 waited %3 before it sent entry %2.")}; // Start(), request
inline constexpr ClaimKind<NodeId, Index> handling{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 was handling a request with prevLogIndex %2.")}; // the delivery
inline constexpr ClaimKind<NodeId, Index> handlingBallot{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 was handling a request with lastLogIndex %2.")}; // the delivery
inline constexpr ClaimKind<NodeId, Index> handlingSnapshot{RAFT_TRANSLATE_NOOP(
    "ui::why", "When the program ended, %1 was handling a snapshot up to index %2.")}; // the delivery
inline constexpr ClaimKind<NodeId, Index> logEndedBy{
    RAFT_TRANSLATE_NOOP("ui::why", "The log of %1 ended at index %2 or before.")}; // to

// ------------------------------------------------------------ committing and applying

inline constexpr ClaimKind<Index, Nodes> heldBy{RAFT_TRANSLATE_NOOP(
    "ui::why", "With the leader, these nodes had acknowledged entry %1: %2.")}; // a request of the leader, to
inline constexpr ClaimKind<NodeId, Index> announcedCommit{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 sent leaderCommit %2.")};
inline constexpr ClaimKind<NodeId, Index, Duration> stillAnnounced{
    RAFT_TRANSLATE_NOOP("ui::why", "%3 later, %1 still sent leaderCommit %2.")}; // request, from
inline constexpr ClaimKind<NodeId, Command, Index> started{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 took %2 in Start(), and returned index %3.")};
inline constexpr ClaimKind<NodeId, Command, Index> applied{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 applied %2 at index %3.")};
inline constexpr ClaimKind<NodeId, Index> appliedInvalid{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 sent entry %2 on applyCh with CommandValid false.")};
inline constexpr ClaimKind<NodeId, Index> appliedAtMost{
    RAFT_TRANSLATE_NOOP("ui::why", "Since its start, %1 had applied no entry after index %2.")}; // to

// ------------------------------------------------------------ restarts and snapshots

inline constexpr ClaimKind<NodeId> restarted{RAFT_TRANSLATE_NOOP("ui::why", "%1 restarted.")};
inline constexpr ClaimKind<NodeId, Bytes> readSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 restarted with a snapshot of %2.")};
inline constexpr ClaimKind<NodeId, Count> savedLog{
    RAFT_TRANSLATE_NOOP("ui::why", "The longest list that %1 saved had length %2.")};
inline constexpr ClaimKind<NodeId, Bytes> savedState{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 saved a Raft state of %2.")};
inline constexpr ClaimKind<NodeId> savedNoSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 saved its state without a snapshot.")};
inline constexpr ClaimKind<NodeId, Bytes, Index> tookSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "Snapshot() gave %1 a snapshot of %2 up to index %3.")};
inline constexpr ClaimKind<NodeId, Bytes, Index> appliedSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "%1 sent a snapshot of %2 with index %3 on applyCh.")};
inline constexpr ClaimKind<NodeId, NodeId, Index> sentSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "The leader %1 sent %2 a snapshot up to index %3.")};
inline constexpr ClaimKind<NodeId, NodeId, Index, Count> resentSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "The leader %1 sent %2 the snapshot up to index %3 in %4 requests, which were all "
                        "accepted.")}; // each request
inline constexpr ClaimKind<NodeId, Duration> sentNoSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why", "No leader sent %1 a snapshot in the last %2.")}; // from, to
inline constexpr ClaimKind<NodeId, Count> rejectedAfterSnapshot{
    RAFT_TRANSLATE_NOOP("ui::why",
                        "%2 times, %1 accepted a snapshot and then rejected the request that begins at its "
                        "last index.")}; // each rejection

// ------------------------------------------------------------ time

inline constexpr ClaimKind<Duration> stalled{RAFT_TRANSLATE_NOOP(
    "ui::why", "Shortly before its end, the test did not get to run for %1.")}; // each stall
inline constexpr ClaimKind<Duration> ranFor{RAFT_TRANSLATE_NOOP("ui::why", "This test had run for %1.")};

} // namespace addon::diagnosis::says
