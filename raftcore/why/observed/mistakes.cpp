// SPDX-License-Identifier: MIT
// Every code of a finding, with its section of the paper, its rule and its lesson. No lesson is about Go.
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>

namespace ui::why {

namespace {

struct Mistake {
    std::string_view code;
    raft::Citation citation;
    std::optional<raft::Rule> rule;
    std::string_view lesson;
    const char* cause; // continues "Likely cause: "; null if it is proven, and has a sentence of its own
};

const std::vector<Mistake>& mistakes()
{
    using raft::Rule;
    using raft::cite::paper;
    static const std::vector<Mistake> all{
        // Proven
        {"panic", {}, {}, "", nullptr},
        {"data-race", {}, {}, "", nullptr},
        {"granted-two-votes", paper("5.2"), Rule::OneVoteATerm, "12-lost-vote", nullptr},
        {"candidate-granted-vote", paper("5.2"), Rule::OneVoteATerm, "12-lost-vote", nullptr},
        {"granted-to-stale-log", paper("5.4.1"), Rule::ElectionRestriction, "11-election-restriction",
         nullptr},
        {"led-without-majority", paper("5.2"), Rule::StrictMajority, "15-late-vote", nullptr},
        {"two-leaders", paper("5.2"), Rule::OneVoteATerm, "12-lost-vote", nullptr},
        {"accepted-stale-term", paper("5.1"), Rule::StepDownOnHigherTerm, "17-old-leader-commits", nullptr},
        {"replied-with-lower-term", paper("5.1"), Rule::StepDownOnHigherTerm, "05-stale-leader", nullptr},
        {"led-despite-higher-term", paper("5.1"), Rule::StepDownOnHigherTerm, "05-stale-leader", nullptr},
        {"accepted-despite-mismatch", paper("5.3"), Rule::LogMatchingCheck, "16-heartbeat-check", nullptr},
        {"committed-without-majority", paper("5.3"), Rule::AnswerWhatWasAsked, "15-what-was-asked", nullptr},
        {"committed-earlier-term", paper("5.4.2"), Rule::CommitOwnTermOnly, "09-figure-8", nullptr},
        {"led-without-committed-entry", paper("5.4.1"), Rule::ElectionRestriction, "11-election-restriction",
         nullptr},
        {"forgot-term", paper("5.2"), Rule::DurableVote, "12-lost-vote", nullptr},
        {"forgot-vote", paper("5.2"), Rule::DurableVote, "12-lost-vote", nullptr},
        {"forgot-entries", paper("5.3"), Rule::DurableEntries, "13-lost-tail", nullptr},
        {"truncated-on-stale-request", paper("5.3"), Rule::TruncateOnConflictOnly,
         "14-reordered-append-entries", nullptr},
        {"two-commands", paper("5.3"), Rule::LogMatchingCheck, "07-figure-7", nullptr},
        {"applied-different-commands", paper("5.4.3"), Rule::CommitWithinMatch, "03-replicate-commit-apply",
         nullptr},
        {"applied-out-of-order", paper("5.3"), {}, "03-replicate-commit-apply", nullptr},
        {"answer-from-nowhere", paper("8"), {}, "24-stale-read", nullptr},
        {"no-order-explains", paper("8"), {}, "24-stale-read", nullptr},
        // Locks
        {"lock-taken-twice",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "a function that locks is called with the lock held. Go's mutexes are not reentrant.")},
        {"lock-held-during-apply",
         {},
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the lock is held while sending on applyCh, and the receiver calls back into "
                             "Raft. Unlock before you send.")},
        {"lock-held-during-rpc",
         {},
         {},
         "27-slow-and-fast",
         RAFT_TRANSLATE_NOOP(
             "ui::why", "the lock is held during an RPC, which can take seconds. Unlock before you call.")},
        {"lock-held-while-waiting",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the lock is held while waiting for a goroutine that may need it. Unlock before you wait.")},
        {"lock-order",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP("ui::why", "two locks are taken in different orders.")},
        {"endless-loop",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP("ui::why", "a loop does not end while it holds the lock.")},
        {"lock-never-released",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP("ui::why", "a path leaves a function or a loop without unlocking.")},
        {"handler-blocked",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP("ui::why", "a handler waits for a goroutine that has ended or is busy.")},
        {"stopped-answering",
         {},
         {},
         "",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "a deadlock. Look for a lock that is held during an RPC or while sending on applyCh.")},
        {"slow-machine",
         paper("5.6"),
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP(
             "ui::why", "the machine was too busy for the test's deadlines. Run fewer programs at once.")},
        {"time-limit",
         {},
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the limit of go test -timeout is too short. It counts all tests together.")},
        // Elections
        {"no-election",
         paper("5.2"),
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the election timer never fires, or is not restarted (Figure 2, Followers and Candidates).")},
        {"vote-not-cleared", paper("5.2"), Rule::OneVoteATerm, "01-clean-election",
         RAFT_TRANSLATE_NOOP("ui::why", "votedFor is not cleared in a new term (Figure 2, State).")},
        {"denies-up-to-date-log", paper("5.4.1"), Rule::ElectionRestriction, "11-election-restriction",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "logs are compared wrongly. The last term decides first, and an equal log is up "
                             "to date (Figure 2, RequestVote).")},
        {"denies-every-vote", paper("5.4.1"), Rule::ElectionRestriction, "01-clean-election",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a candidate with an equal log is refused, votedFor does not begin as “nobody”, "
                             "or the grant is not set in the reply (Figure 2, RequestVote).")},
        {"lastlogindex-beyond-log", paper("5.4.1"), Rule::ElectionRestriction, "11-election-restriction",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the voter reads its log at the candidate's index. It must compare the two last "
                             "entries (Figure 2, RequestVote).")},
        {"wrong-last-log", paper("5.4.1"), Rule::ElectionRestriction, "11-election-restriction",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "lastLogIndex or lastLogTerm is not that of the candidate's last entry (Figure "
                             "2, RequestVote).")},
        {"timeouts-not-random", paper("5.2"), Rule::RandomTimeouts, "02-split-vote",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "election timeouts are not drawn anew, or their range is too narrow.")},
        {"timer-reset-by-denied-request", paper("5.2"), Rule::TimerOnlyForGoodReason, "02-timer-resets",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "a denied request resets the election timer. Only a granted vote may (Figure 2, Followers).")},
        {"silent-winner",
         paper("5.2"),
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the winner does not become leader, or does not send heartbeats at once (Figure "
                             "2, Candidates and Leaders).")},
        {"waits-for-all-votes", paper("5.2"), Rule::StrictMajority, "04-leader-crash-and-return",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the candidate waits for more replies than a majority (Figure 2, Candidates).")},
        {"votes-requested-in-turn",
         paper("5.2"),
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP(
             "ui::why", "votes are requested one after the other, so an unreachable node delays the rest.")},
        {"election-timeout-too-short",
         paper("5.6"),
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the election timeout is too short, or the timer is not reset when an election "
                             "starts (Figure 2, Candidates).")},
        {"election-timeout-too-long",
         paper("5.6"),
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP("ui::why", "the election timeout is too long for the test.")},
        {"term-not-adopted", paper("5.1"), Rule::StepDownOnHigherTerm, "05-stale-leader",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a higher term in a request or reply is not adopted (Figure 2, All Servers).")},
        {"leader-ignores-higher-term", paper("5.1"), Rule::StepDownOnHigherTerm, "05-stale-leader",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the leader does not step down when a reply has a higher term (Figure 2, All Servers).")},
        {"stale-votes", paper("5.2"), Rule::IgnoreStaleReplies, "15-late-vote",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "votes of an earlier term are counted. Check the term and the role again after "
                             "each reply (Figure 2, Candidates).")},
        {"term-raised-on-winning",
         paper("5.2"),
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the winner increments its term again. A node does that only when it starts an "
                             "election (Figure 2, Candidates).")},
        {"former-leader-sends", paper("5.2"), Rule::StepDownOnHigherTerm, "05-stale-leader",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a former leader builds a request from its new term. Check the role and read "
                             "the term under the same lock.")},
        {"claims-unwon-term", paper("5.2"), Rule::IgnoreStaleReplies, "15-late-vote",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a node adopts a term and stays leader, or miscounts its votes (Figure 2, All "
                             "Servers and Candidates).")},
        {"wrong-term-reported",
         {},
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP("ui::why", "Start() or GetState() does not return currentTerm.")},
        {"denies-leadership",
         paper("5.2"),
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP(
             "ui::why", "GetState() or Start() reads the role wrongly, or a former leader keeps sending.")},
        {"heartbeat-does-not-reset-timer", paper("5.2"), Rule::TimerOnlyForGoodReason, "02-timer-resets",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "AppendEntries from the leader does not reset the election timer (Figure 2, Followers).")},
        {"candidate-ignores-leader",
         paper("5.2"),
         {},
         "02-split-vote",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a candidate does not become a follower when the leader of its term sends "
                             "AppendEntries (Figure 2, Candidates).")},
        {"slow-heartbeats",
         paper("5.6"),
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "heartbeats are further apart than the election timeout (Figure 2, Leaders).")},
        {"leader-fell-silent",
         paper("5.2"),
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP("ui::why", "the leader's heartbeat loop ends or blocks (Figure 2, Leaders).")},
        {"leader-waits-for-reply",
         paper("5.2"),
         {},
         "27-slow-and-fast",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader waits for a reply before it sends again, and a lost request takes "
                             "seconds to fail.")},
        {"leader-starts-election",
         paper("5.2"),
         {},
         "01-clean-election",
         RAFT_TRANSLATE_NOOP("ui::why", "the election timer also fires on the leader.")},
        {"too-many-heartbeats",
         paper("5.6"),
         {},
         "28-timing",
         RAFT_TRANSLATE_NOOP("ui::why", "heartbeats are sent too often, or a loop has no pause.")},
        // Replication
        {"nextindex-not-lowered", paper("5.3"), Rule::LogMatchingCheck, "07-figure-7",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "nextIndex is not decremented after a rejection (Figure 2, Leaders).")},
        {"nextindex-below-one",
         paper("5.3"),
         {},
         "07-figure-7",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "nextIndex falls below 1. Lower it only for a rejection that answers the "
                             "current request, and not for a failed call.")},
        {"nextindex-stuck", paper("5.3"), Rule::FastBacktracking, "08-faster-backtracking",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the follower's hint, or the leader's use of it, leads back to an index that was rejected.")},
        {"backtracking-too-slow", paper("5.3"), Rule::FastBacktracking, "08-faster-backtracking",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "nextIndex falls too slowly. Skip a whole term with each rejection, and retry at once.")},
        {"entries-do-not-fit", paper("5.3"), Rule::LogMatchingCheck, "07-figure-7",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the entries of a request do not begin right after prevLogIndex. Take both from "
                             "nextIndex (Figure 2, AppendEntries).")},
        {"entry-without-term",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "Start() does not give the new entry currentTerm (Figure 2, Leaders).")},
        {"wrong-prevlogterm", paper("5.3"), Rule::LogMatchingCheck, "07-figure-7",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "prevLogTerm is not the term of the entry at prevLogIndex (Figure 2, AppendEntries).")},
        {"prevlogindex-beyond-log", paper("5.3"), Rule::LogMatchingCheck, "07-figure-7",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower reads its log at prevLogIndex without checking that it is long "
                             "enough (Figure 2, AppendEntries rule 2).")},
        {"rejects-matching-request", paper("5.3"), Rule::LogMatchingCheck, "07-figure-7",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the consistency check is wrong, the follower did not store what it "
                             "acknowledged, or it does not set success (Figure 2, AppendEntries).")},
        {"nextindex-not-advanced", paper("5.3"), Rule::AnswerWhatWasAsked, "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why", "nextIndex is not advanced after a success (Figure 2, Leaders).")},
        {"entry-never-sent",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader does not send the entries from nextIndex on, or nextIndex is too "
                             "high (Figure 2, Leaders).")},
        {"entries-sent-twice", paper("5.3"), Rule::Pipelining, "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why", "entries are sent again while their first request is under way.")},
        {"replication-too-slow", paper("5.3"), Rule::Pipelining, "27-slow-and-fast",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader sends too few entries at a time, or only with its heartbeats.")},
        {"commit-not-advanced",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader does not update matchIndex, or does not advance commitIndex from it "
                             "(Figure 2, Leaders).")},
        {"commit-needs-too-many", paper("5.3"), Rule::StrictMajority, "06-quorum-lost",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the leader needs more than a majority to commit. It must count itself (Figure 2, Leaders).")},
        {"leadercommit-not-sent",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP(
             "ui::why", "leaderCommit is not set to the leader's commitIndex (Figure 2, AppendEntries).")},
        // Applying
        {"applier-stuck",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "nothing applies committed entries, or the applier is not woken (Figure 2, All Servers).")},
        {"leader-does-not-apply",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the leader does not wake its applier when it advances commitIndex (Figure 2, All Servers).")},
        {"follower-does-not-apply", paper("5.3"), Rule::CommitWithinMatch, "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower ignores leaderCommit, or does not wake its applier (Figure 2, "
                             "AppendEntries rule 5).")},
        {"command-not-valid",
         {},
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why", "CommandValid is not set in the ApplyMsg.")},
        {"start-index-off",
         {},
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "Start() returns a wrong index. The tester expects the first command at index "
                             "1, and no entries but its own.")},
        {"apply-index-off",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the applier takes a wrong entry, or reports a wrong CommandIndex (Figure 2, All Servers).")},
        {"several-appliers",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "several goroutines send on applyCh, or lastApplied is updated wrongly (Figure "
                             "2, All Servers).")},
        {"applies-before-commit",
         paper("5.3"),
         {},
         "03-replicate-commit-apply",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "Start() applies or commits the entry at once. It must wait for a majority "
                             "(Figure 2, Leaders).")},
        {"commit-beyond-log", paper("5.3"), Rule::CommitWithinMatch, "16-commit-within-match",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "commitIndex passes the end of the log: it is not limited to the last new "
                             "entry, or accepted entries were not stored (Figure 2, AppendEntries).")},
        {"applies-without-majority", paper("5.3"), Rule::AnswerWhatWasAsked, "15-what-was-asked",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader miscounts replicas, or sets matchIndex beyond what a reply "
                             "confirmed (Figure 2, Leaders).")},
        {"conflict-not-deleted", paper("5.3"), Rule::TruncateOnConflictOnly, "07-figure-7",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the follower keeps entries that conflict with new ones (Figure 2, AppendEntries rule 3).")},
        {"entries-misplaced", paper("5.3"), Rule::TruncateOnConflictOnly, "14-reordered-append-entries",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower appends entries that it already has, or not right after "
                             "prevLogIndex (Figure 2, AppendEntries rule 4).")},
        {"commits-before-check", paper("5.3"), Rule::CommitWithinMatch, "16-commit-within-match",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower uses leaderCommit before it has checked and updated its log "
                             "(Figure 2, AppendEntries).")},
        {"commits-beyond-match", paper("5.3"), Rule::CommitWithinMatch, "16-commit-within-match",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower commits beyond the last new entry of the request (Figure 2, "
                             "AppendEntries rule 5).")},
        {"prevlogterm-not-compared", paper("5.3"), Rule::LogMatchingCheck, "16-heartbeat-check",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower does not compare prevLogTerm, or not in heartbeats (Figure 2, "
                             "AppendEntries rule 2).")},
        // Restarts and snapshots
        {"state-not-persisted", paper("5.2"), Rule::DurableVote, "12-lost-vote",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "currentTerm, votedFor or the log changes without being persisted (Figure 2, State).")},
        {"state-not-restored", paper("5.2"), Rule::DurableVote, "04-leader-crash-and-return",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the persisted state is not decoded, or is overwritten afterward (Figure 2, State).")},
        {"lastapplied-not-restored",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "lastApplied or commitIndex does not begin at the snapshot's index after a restart.")},
        {"snapshot-overtakes-entries",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a snapshot and entries reach applyCh out of order, or lastApplied is not set "
                             "to the snapshot's index.")},
        {"old-snapshot-applied",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "a snapshot is installed although it is older than the applied entries (Figure 13).")},
        {"snapshot-not-applied",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "an installed snapshot is not sent on applyCh before the entries after it (Figure 13).")},
        {"snapshot-not-sent",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the leader does not send InstallSnapshot when it has discarded the entries "
                             "that a follower needs.")},
        {"snapshot-not-installed",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower does not adopt the snapshot's last index and term (Figure 13).")},
        {"nextindex-stuck-after-snapshot",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why", "nextIndex is not moved past the snapshot after InstallSnapshot.")},
        {"rejects-before-snapshot",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower rejects requests that begin inside its snapshot, and does not "
                             "lead the leader past it.")},
        {"snapshot-does-not-trim",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "Snapshot() does not discard the entries that it covers, or does not persist the shorter log.")},
        {"snapshot-off-by-one",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "after a snapshot, indexes are mapped to the wrong places of the log, or its "
                             "last term is lost.")},
        {"index-inside-snapshot",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why",
                             "an entry is read that a snapshot has discarded. Compare each index with that "
                             "of the snapshot first.")},
        {"snapshot-dropped", paper("7"), Rule::SnapshotNeedsDisk, "26-snapshots",
         RAFT_TRANSLATE_NOOP("ui::why", "persist() saves no snapshot, which deletes the saved one.")},
        {"wrong-snapshot",
         paper("7"),
         {},
         "26-snapshots",
         RAFT_TRANSLATE_NOOP(
             "ui::why", "the bytes of a snapshot are missing, or do not belong to its index (Figure 13).")},
    };
    return all;
}

} // namespace

void describe(Finding& finding)
{
    const auto found = std::ranges::find(mistakes(), finding.code, &Mistake::code);
    if (found == mistakes().end())
        return;
    finding.citation = found->citation;
    finding.rule = found->rule;
    finding.lesson = found->lesson;
    if (found->cause != nullptr)
        finding.text = Tr::tr(found->cause);
}

} // namespace ui::why
