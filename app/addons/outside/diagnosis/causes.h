// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/why/answer.h"
#include "raftcore/trace/observe/probed.h"

#include <algorithm>
#include <array>

// The table of causes. A row has everything that is known about a cause before a run is read.
namespace addon::diagnosis {

namespace probed = raft::trace::probed;
using probed::Variable;

// What a mistake spoils. The trail of a failure names the parts that it leads through.
enum class Part : std::uint8_t {
    Running,  // a node is blocked or has crashed
    Storage,  // what survives a restart
    Snapshot, // a snapshot's bytes
    Service,  // what lies above or below Raft: the key-value service, and the fields of messages
    Ballot,   // which log is more up to date
    Vote,     // one vote in a term
    Role,     // who may lead a term
    StepDown, // adopting a higher term
    Election, // getting a leader at all
    Log,
    Progress, // nextIndex and matchIndex
    Heartbeat,
    Commit,
    Apply,
    Pace
};

// Where to look in the code for a mistake that only the messages show.
enum class Origin : std::uint8_t {
    Message,  // in the handler that answered the cited request, or where its sender dealt with the reply
    Reply,    // only in the latter
    Majority, // only where it dealt with the cited reply that completed a majority
    Hint,     // as Reply, and also in the handler that rejected the request
    Writer,   // where the variable last changed
    Lowering, // where a nextIndex last fell, which may be far from the call that got the reply
    Restart,  // in Make, unless the variable has changed since
    Nowhere
};

// No member has a default, so a row must decide each.
struct Cause {
    constexpr Cause(std::string_view name, Part spoils, Origin madeAt, std::optional<Variable> written,
                    raft::Citation cites, std::optional<raft::Rule> breaks, std::string_view taughtIn,
                    const char* words)
        : code(name)
        , part(spoils)
        , origin(madeAt)
        , variable(written)
        , citation(cites)
        , rule(breaks)
        , lesson(taughtIn)
        , text(words)
    { }

    std::string_view code; // part of the JSON format
    Part part;
    Origin origin;
    std::optional<Variable> variable; // that is written wrongly, or not at all
    raft::Citation citation;
    std::optional<raft::Rule> rule;
    std::string_view lesson; // No lesson is about Go.
    const char* text; // It continues a label such as "Likely cause: ". A violation or a crash has its own.
};

namespace table {

using raft::Rule;
using raft::cite::paper;

inline constexpr auto causes = std::to_array<Cause>({
    Cause("panic", Part::Running, Origin::Nowhere, {}, {}, {}, {}, nullptr),
    Cause("data-race", Part::Running, Origin::Nowhere, {}, {}, {}, {}, nullptr),
    Cause(
        "restart-blocked", Part::Running, Origin::Nowhere, {}, {}, {}, {},
        RAFT_TRANSLATE_NOOP(
            "ui::why",
            "Make does not return. Nobody reads applyCh until it has, so send and wait only in goroutines.")),
    Cause("lock-taken-twice", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "a function that locks is called with the lock held. Go's mutexes are not reentrant.")),
    Cause("lock-held-during-apply", Part::Running, Origin::Nowhere, {}, {}, {}, "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the lock is held while sending on applyCh, and the receiver calls back into "
                              "Raft. Unlock before you send.")),
    Cause("lock-held-during-rpc", Part::Running, Origin::Nowhere, {}, {}, {}, "27-slow-and-fast",
          RAFT_TRANSLATE_NOOP(
              "ui::why", "the lock is held during an RPC, which can take seconds. Unlock before you call.")),
    Cause("lock-held-while-waiting", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the lock is held while waiting for a goroutine that may need it. Unlock before you wait.")),
    Cause("lock-order", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP("ui::why", "two locks are taken in different orders.")),
    Cause("endless-loop", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP("ui::why", "a loop does not end while it holds the lock.")),
    Cause("lock-never-released", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP("ui::why", "a path leaves a function or a loop without unlocking.")),
    Cause("handler-blocked", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP("ui::why", "a handler waits for a goroutine that has ended or is busy.")),
    Cause("stopped-answering", Part::Running, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "a deadlock. Look for a lock that is held during an RPC or while sending on applyCh.")),
    Cause("slow-machine", Part::Running, Origin::Nowhere, {}, paper("5.6"), {}, "28-timing",
          RAFT_TRANSLATE_NOOP(
              "ui::why", "the machine was too busy for the test's deadlines. Run fewer programs at once.")),
    Cause("forgot-term", Part::Storage, Origin::Restart, {}, paper("5.2"), Rule::PersistVotes, "12-lost-vote",
          nullptr),
    Cause("forgot-vote", Part::Storage, Origin::Restart, {}, paper("5.2"), Rule::PersistVotes, "12-lost-vote",
          nullptr),
    Cause("forgot-entries", Part::Storage, Origin::Restart, {}, paper("5.3"), Rule::DurableEntries,
          "13-lost-tail", nullptr),
    Cause("state-not-persisted", Part::Storage, Origin::Restart, {}, paper("5.2"), Rule::PersistVotes,
          "12-lost-vote",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "currentTerm, votedFor or the log changes without being persisted (Figure 2, State).")),
    Cause("state-lost-in-restart", Part::Storage, Origin::Message, {}, paper("5.2"), Rule::PersistVotes,
          "04-leader-crash-and-return",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "persist() does not save this variable, or Make does not restore it (Figure 2, State).")),
    Cause("wrong-snapshot-saved", Part::Snapshot, Origin::Message, {}, paper("7"), Rule::SnapshotNeedsDisk,
          "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the snapshot that is saved does not belong to the log that is saved with it "
                              "(Figure 13, rule 5).")),
    Cause("snapshot-not-restored", Part::Snapshot, Origin::Restart, {}, paper("7"), Rule::SnapshotNeedsDisk,
          "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the snapshot is not restored at the restart, so the next persist() saves none "
                              "and deletes it. Keep what ReadSnapshot() returns in Make.")),
    Cause(
        "snapshot-dropped", Part::Snapshot, Origin::Nowhere, {}, paper("7"), Rule::SnapshotNeedsDisk,
        "26-snapshots",
        RAFT_TRANSLATE_NOOP("ui::why", "persist() saves the state without the snapshot that belongs to it.")),
    Cause("wrong-snapshot-sent", Part::Snapshot, Origin::Message, {}, paper("7"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the leader sends other bytes than Snapshot() got for lastIncludedIndex (Figure 13).")),
    Cause("wrong-snapshot-applied", Part::Snapshot, Origin::Message, {}, paper("7"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the snapshot that goes to applyCh does not belong to its SnapshotIndex (Figure 13, rule 8).")),
    Cause(
        "snapshot-does-not-trim", Part::Snapshot, Origin::Writer, Variable::Log, paper("7"), {},
        "26-snapshots",
        RAFT_TRANSLATE_NOOP(
            "ui::why",
            "Snapshot() does not discard the entries that it covers, or does not persist the shorter log.")),
    Cause("request-applied-twice", Part::Service, Origin::Nowhere, {}, paper("8"), Rule::Sessions,
          "23-duplicate-command",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the service applies a request that a clerk sent again. Filter duplicates by "
                              "the clerk's number for the request, when they come out of the log.")),
    Cause("duplicates-not-in-snapshot", Part::Service, Origin::Nowhere, {}, paper("8"), Rule::Sessions,
          "23-duplicate-command",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the service applies a request twice after a snapshot. The table that filters "
                              "duplicates is either not saved in the snapshot or not restored from it.")),
    Cause("entry-applied-twice", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the service applies an entry that its state already has. Apply each index "
                              "once, and give Snapshot() the last index that the snapshot contains.")),
    Cause("reply-for-other-command", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "05-stale-leader",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the server waits only for the index from Start(). A new leader can put "
                              "another command there, so check that it is still the same request.")),
    Cause("reply-before-apply", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "05-stale-leader",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the server reports success before the request has come out of the log. "
                              "Start() does not promise that it will be committed.")),
    Cause("stale-read", Part::Service, Origin::Nowhere, {}, paper("8"), Rule::ConfirmReads, "24-stale-read",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "a stale read. The server answers a Get from its own state, which can be old even if it thinks "
              "that it leads. Put each Get in the log, and answer when it is applied.")),
    Cause("write-dropped", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "23-duplicate-command",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the service loses a write. Check that each entry has the operation that the clerk asked for, "
              "and that no new request is taken for a duplicate, as it is if the clerk reuses a number.")),
    Cause("resent-put-denied", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "23-duplicate-command",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the clerk returns ErrVersion for a Put that it sent again, although the first "
                              "copy took effect. Return ErrMaybe after any resend.")),
    Cause("wrong-term-reported", Part::Service, Origin::Writer, Variable::Role, {}, {}, "01-clean-election",
          RAFT_TRANSLATE_NOOP("ui::why", "Start() or GetState() does not return currentTerm.")),
    Cause("field-not-sent", Part::Service, Origin::Nowhere, {}, {}, {}, {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a field that the paper requires is not sent. Go's RPC sends only the fields "
                              "whose names begin with a capital letter.")),
    Cause("entry-without-term", Part::Service, Origin::Writer, Variable::Log, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "Start() does not give the new entry currentTerm (Figure 2, Leaders).")),
    Cause("answer-from-nowhere", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "24-stale-read",
          nullptr),
    Cause("no-order-explains", Part::Service, Origin::Nowhere, {}, paper("8"), {}, "24-stale-read", nullptr),
    Cause("granted-to-stale-log", Part::Ballot, Origin::Message, {}, paper("5.4.1"),
          Rule::ElectionRestriction, "11-election-restriction", nullptr),
    Cause("led-without-committed-entry", Part::Ballot, Origin::Writer, Variable::Role, paper("5.4.1"),
          Rule::ElectionRestriction, "11-election-restriction", nullptr),
    Cause("wrong-last-log", Part::Ballot, Origin::Writer, Variable::Term, paper("5.4.1"),
          Rule::ElectionRestriction, "11-election-restriction",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "lastLogIndex or lastLogTerm is not that of the candidate's last entry (Figure "
                              "2, RequestVote).")),
    Cause("votes-for-older-log", Part::Ballot, Origin::Message, {}, paper("5.4.1"), Rule::ElectionRestriction,
          "11-election-restriction",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the voter does not compare the candidate's last entry with its own: first the "
                              "term, then the index (Figure 2, RequestVote).")),
    Cause("lastlogindex-beyond-log", Part::Ballot, Origin::Writer, Variable::Term, paper("5.4.1"),
          Rule::ElectionRestriction, "11-election-restriction",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the voter reads its log at the candidate's index. It must compare the two "
                              "last entries (Figure 2, RequestVote).")),
    Cause("granted-two-votes", Part::Vote, Origin::Message, {}, paper("5.2"), Rule::OneVoteATerm,
          "12-lost-vote", nullptr),
    Cause("candidate-granted-vote", Part::Vote, Origin::Message, {}, paper("5.2"), Rule::OneVoteATerm,
          "12-lost-vote", nullptr),
    Cause("vote-not-recorded", Part::Vote, Origin::Message, {}, paper("5.2"), Rule::OneVoteATerm,
          "12-lost-vote",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a vote is granted without setting votedFor (Figure 2, RequestVote).")),
    Cause("vote-cleared-in-term", Part::Vote, Origin::Message, {}, paper("5.2"), Rule::OneVoteATerm,
          "12-lost-vote",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "votedFor is cleared although the term stays the same. Only a new term frees "
                              "the vote (Figure 2, State).")),
    Cause("two-leaders", Part::Role, Origin::Writer, Variable::Role, paper("5.2"), Rule::OneVoteATerm,
          "12-lost-vote", nullptr),
    Cause("led-without-majority", Part::Role, Origin::Writer, Variable::Role, paper("5.2"),
          Rule::StrictMajority, "15-late-vote", nullptr),
    Cause("stale-votes", Part::Role, Origin::Writer, Variable::Role, paper("5.2"), Rule::IgnoreStaleReplies,
          "15-late-vote",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "votes of an earlier term are counted. Check the term and the role again after "
                              "each reply (Figure 2, Candidates).")),
    Cause("term-raised-on-winning", Part::Role, Origin::Writer, Variable::Term, paper("5.2"), {},
          "01-clean-election",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the winner increments its term again. A node does that only when it starts an "
                              "election (Figure 2, Candidates).")),
    Cause("former-leader-sends", Part::Role, Origin::Writer, Variable::Role, paper("5.2"),
          Rule::StepDownOnHigherTerm, "05-stale-leader",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a former leader builds a request from its new term. Check the role and read "
                              "the term under the same lock.")),
    Cause("claims-unwon-term", Part::Role, Origin::Writer, Variable::Role, paper("5.2"),
          Rule::IgnoreStaleReplies, "15-late-vote",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a node adopts a term and stays leader, or miscounts its votes (Figure 2, All "
                              "Servers and Candidates).")),
    Cause("accepted-stale-term", Part::StepDown, Origin::Message, {}, paper("5.1"),
          Rule::StepDownOnHigherTerm, "17-old-leader-commits", nullptr),
    Cause("replied-with-lower-term", Part::StepDown, Origin::Message, Variable::Term, paper("5.1"),
          Rule::StepDownOnHigherTerm, "05-stale-leader", nullptr),
    Cause("led-despite-higher-term", Part::StepDown, Origin::Reply, Variable::Term, paper("5.1"),
          Rule::StepDownOnHigherTerm, "05-stale-leader", nullptr),
    Cause("term-not-adopted", Part::StepDown, Origin::Message, Variable::Term, paper("5.1"),
          Rule::StepDownOnHigherTerm, "05-stale-leader",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a higher term in a request or reply is not adopted (Figure 2, All Servers).")),
    Cause("leader-ignores-higher-term", Part::StepDown, Origin::Reply, Variable::Term, paper("5.1"),
          Rule::StepDownOnHigherTerm, "05-stale-leader",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the leader does not step down when a reply has a higher term (Figure 2, All Servers).")),
    Cause("candidate-ignores-leader", Part::StepDown, Origin::Message, Variable::Role, paper("5.2"), {},
          "02-split-vote",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a candidate does not become a follower when the leader of its term sends "
                              "AppendEntries (Figure 2, Candidates).")),
    Cause("waits-for-all-votes", Part::Election, Origin::Reply, Variable::Role, paper("5.2"),
          Rule::StrictMajority, "04-leader-crash-and-return",
          RAFT_TRANSLATE_NOOP(
              "ui::why", "the candidate waits for more replies than a majority (Figure 2, Candidates).")),
    Cause("silent-winner", Part::Election, Origin::Reply, Variable::Role, paper("5.2"), {},
          "01-clean-election",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the winner does not become leader, or does not send heartbeats at once "
                              "(Figure 2, Candidates and Leaders).")),
    Cause("denies-every-vote", Part::Election, Origin::Message, {}, paper("5.4.1"), Rule::ElectionRestriction,
          "01-clean-election",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a candidate with an equal log is refused, votedFor does not begin as "
                              "“nobody”, or the grant is not set in the reply (Figure 2, RequestVote).")),
    Cause("denies-up-to-date-log", Part::Election, Origin::Message, {}, paper("5.4.1"),
          Rule::ElectionRestriction, "11-election-restriction",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "logs are compared wrongly. The last term decides first, and an equal log is "
                              "up to date (Figure 2, RequestVote).")),
    Cause("vote-not-cleared", Part::Election, Origin::Message, {}, paper("5.2"), Rule::OneVoteATerm,
          "01-clean-election",
          RAFT_TRANSLATE_NOOP("ui::why", "votedFor is not cleared in a new term (Figure 2, State).")),
    Cause("timer-reset-by-denied-request", Part::Election, Origin::Message, {}, paper("5.2"),
          Rule::TimerOnlyForGoodReason, "02-timer-resets",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "a denied request resets the election timer. Only a granted vote may (Figure 2, Followers).")),
    Cause("votes-requested-in-turn", Part::Election, Origin::Writer, Variable::Term, paper("5.2"), {},
          "01-clean-election",
          RAFT_TRANSLATE_NOOP(
              "ui::why", "votes are requested one after the other, so an unreachable node delays the rest.")),
    Cause("election-timeout-too-short", Part::Election, Origin::Writer, Variable::Term, paper("5.6"), {},
          "28-timing",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the election timeout is too short, or the timer is not reset when an election "
                              "starts (Figure 2, Candidates).")),
    Cause("timeouts-not-random", Part::Election, Origin::Writer, Variable::Term, paper("5.2"),
          Rule::RandomTimeouts, "02-split-vote",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "election timeouts are not drawn anew, or their range is too narrow.")),
    Cause("no-election", Part::Election, Origin::Restart, Variable::Term, paper("5.2"), {},
          "01-clean-election",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the election timer never fires, or is not restarted (Figure 2, Followers and Candidates).")),
    Cause("election-timeout-too-long", Part::Election, Origin::Writer, Variable::Term, paper("5.6"), {},
          "28-timing", RAFT_TRANSLATE_NOOP("ui::why", "the election timeout is too long for the test.")),
    Cause("denies-leadership", Part::Election, Origin::Writer, Variable::Role, paper("5.2"), {},
          "01-clean-election",
          RAFT_TRANSLATE_NOOP(
              "ui::why", "GetState() or Start() reads the role wrongly, or a former leader keeps sending.")),
    Cause("accepted-despite-mismatch", Part::Log, Origin::Message, {}, paper("5.3"), Rule::LogMatchingCheck,
          "16-heartbeat-check", nullptr),
    Cause("truncated-on-stale-request", Part::Log, Origin::Writer, Variable::Log, paper("5.3"),
          Rule::TruncateOnConflictOnly, "14-reordered-append-entries", nullptr),
    Cause("two-commands", Part::Log, Origin::Writer, Variable::Log, paper("5.3"), Rule::LogMatchingCheck,
          "07-figure-7", nullptr),
    Cause("entries-do-not-fit", Part::Log, Origin::Message, {}, paper("5.3"), Rule::LogMatchingCheck,
          "07-figure-7",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the entries of a request do not fit its prevLogIndex or its term. Take them from nextIndex "
              "on, and copy them while you hold the lock (Figure 2, AppendEntries).")),
    Cause("prevlogterm-not-compared", Part::Log, Origin::Message, {}, paper("5.3"), Rule::LogMatchingCheck,
          "16-heartbeat-check",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower does not compare prevLogTerm with the term of its entry at "
                              "prevLogIndex. It must do so for a heartbeat too (Figure 2, AppendEntries "
                              "rule 2).")),
    Cause("conflict-not-deleted", Part::Log, Origin::Message, Variable::Log, paper("5.3"),
          Rule::TruncateOnConflictOnly, "07-figure-7",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower keeps an entry that conflicts with a new one. Check the last "
                              "entry of its log too (Figure 2, AppendEntries rule 3).")),
    Cause("entries-misplaced", Part::Log, Origin::Message, Variable::Log, paper("5.3"),
          Rule::TruncateOnConflictOnly, "14-reordered-append-entries",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower does not append exactly the entries that it lacks, each at its "
                              "index after prevLogIndex (Figure 2, AppendEntries rule 4).")),
    Cause("truncates-without-conflict", Part::Log, Origin::Message, {}, paper("5.3"),
          Rule::TruncateOnConflictOnly, "14-reordered-append-entries",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower deletes entries that do not conflict with the request (Figure 2, "
                              "AppendEntries rule 3; Figure 13, rule 6).")),
    Cause("snapshot-not-installed", Part::Log, Origin::Message, Variable::Snapshot, paper("7"), {},
          "26-snapshots",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the follower does not install the snapshot correctly. It must adopt its last index and term, "
              "and keep later entries only if it had that entry (Figure 13, rules 6 and 7).")),
    Cause("snapshot-moves-back", Part::Log, Origin::Message, {}, paper("7"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a snapshot replaces a newer one. Ignore one that ends before the node's own "
                              "(Figure 13, rule 5).")),
    Cause("snapshot-off-by-one", Part::Log, Origin::Writer, Variable::Snapshot, paper("7"), {},
          "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "after a snapshot, indexes are mapped to the wrong places of the log, or its "
                              "last term is lost.")),
    Cause("stale-snapshot-not-ignored", Part::Log, Origin::Message, {}, paper("7"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "InstallSnapshot does not ignore a snapshot that is no newer than the node's "
                              "own. A request can come late, or twice (Figure 13).")),
    Cause("prevlogindex-beyond-log", Part::Log, Origin::Writer, Variable::Next, paper("5.3"),
          Rule::LogMatchingCheck, "07-figure-7",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower reads its log at prevLogIndex without checking that it is long "
                              "enough (Figure 2, AppendEntries rule 2).")),
    Cause("index-inside-snapshot", Part::Log, Origin::Writer, Variable::Snapshot, paper("7"), {},
          "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "an entry is read that a snapshot has discarded. Compare each index with that "
                              "of the snapshot first.")),
    Cause("rejects-before-snapshot", Part::Log, Origin::Message, {}, paper("7"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower rejects requests that begin inside its snapshot, and does not "
                              "lead the leader past it.")),
    Cause("rejects-matching-request", Part::Log, Origin::Message, {}, paper("5.3"), Rule::LogMatchingCheck,
          "07-figure-7",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the consistency check is wrong, the follower did not store what it "
                              "acknowledged, or it does not set success (Figure 2, AppendEntries).")),
    Cause("matchindex-too-high", Part::Progress, Origin::Message, {}, paper("5.3"), Rule::AnswerWhatWasAsked,
          "15-what-was-asked",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "matchIndex does not come from the request that was answered. It is "
                              "prevLogIndex plus the number of its entries (Figure 2, Leaders).")),
    Cause("matchindex-not-raised", Part::Progress, Origin::Message, {}, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "matchIndex is not updated after a successful reply (Figure 2, Leaders).")),
    Cause("nextindex-below-one", Part::Progress, Origin::Writer, Variable::Next, paper("5.3"), {},
          "07-figure-7",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "nextIndex falls below 1. Lower it only if the logs do not match, and not for a failed call, a "
              "higher term or a late reply. A conflict hint can be 0 or unset.")),
    Cause("nextindex-beyond-log", Part::Progress, Origin::Message, {}, paper("5.3"), Rule::AnswerWhatWasAsked,
          "15-what-was-asked",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "nextIndex passes the end of the leader's log. Set it from the request that "
                              "was answered, and ignore replies to requests of an earlier term.")),
    Cause("nextindex-stuck-after-snapshot", Part::Progress, Origin::Reply, Variable::Next, paper("7"), {},
          "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why", "nextIndex is not moved past the snapshot after InstallSnapshot.")),
    Cause("wrong-prevlogterm", Part::Progress, Origin::Message, {}, paper("5.3"), Rule::LogMatchingCheck,
          "07-figure-7",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "prevLogTerm is not the term of the entry at prevLogIndex (Figure 2, AppendEntries).")),
    Cause("snapshot-not-sent", Part::Progress, Origin::Reply, Variable::Next, paper("7"), {}, "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader does not send InstallSnapshot when it has discarded the entries "
                              "that a follower needs.")),
    Cause("nextindex-not-lowered", Part::Progress, Origin::Reply, Variable::Next, paper("5.3"),
          Rule::LogMatchingCheck, "07-figure-7",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "nextIndex is not decremented after a rejection (Figure 2, Leaders). If the "
                              "follower sends a conflict hint, check that too.")),
    Cause("nextindex-stuck", Part::Progress, Origin::Hint, Variable::Next, paper("5.3"),
          Rule::FastBacktracking, "08-faster-backtracking",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the follower's conflict hint, or the leader's use of it, leads back to an index that was "
              "rejected. After a rejection, nextIndex must be no higher than the rejected prevLogIndex.")),
    Cause("backtracking-too-slow", Part::Progress, Origin::Lowering, Variable::Next, paper("5.3"),
          Rule::FastBacktracking, "08-faster-backtracking",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "nextIndex falls too slowly. Skip a whole term with each rejection, and retry at once.")),
    Cause("nextindex-not-advanced", Part::Progress, Origin::Reply, Variable::Next, paper("5.3"),
          Rule::AnswerWhatWasAsked, "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why", "nextIndex is not advanced after a success (Figure 2, Leaders).")),
    Cause("entry-never-sent", Part::Progress, Origin::Message, {}, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader does not send the entries from nextIndex on, or nextIndex is too "
                              "high (Figure 2, Leaders).")),
    Cause("leader-starts-election", Part::Heartbeat, Origin::Writer, Variable::Term, paper("5.2"), {},
          "01-clean-election",
          RAFT_TRANSLATE_NOOP("ui::why", "the election timer also fires on the leader.")),
    Cause("heartbeat-does-not-reset-timer", Part::Heartbeat, Origin::Message, {}, paper("5.2"),
          Rule::TimerOnlyForGoodReason, "02-timer-resets",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a request from the leader does not reset the election timer. It must do so "
                              "even if the logs do not match, and for a snapshot (Figure 2, Followers).")),
    Cause(
        "leader-waits-for-reply", Part::Heartbeat, Origin::Message, {}, paper("5.2"), {}, "27-slow-and-fast",
        RAFT_TRANSLATE_NOOP(
            "ui::why",
            "the leader waits for a reply before it sends again, and a lost request takes seconds to fail.")),
    Cause("leader-fell-silent", Part::Heartbeat, Origin::Writer, Variable::Role, paper("5.2"), {},
          "28-timing",
          RAFT_TRANSLATE_NOOP("ui::why", "the leader's heartbeat loop ends or blocks (Figure 2, Leaders).")),
    Cause("slow-heartbeats", Part::Heartbeat, Origin::Message, {}, paper("5.6"), {}, "28-timing",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "heartbeats are further apart than the election timeout (Figure 2, Leaders).")),
    Cause("too-many-heartbeats", Part::Heartbeat, Origin::Message, {}, paper("5.6"), {}, "28-timing",
          RAFT_TRANSLATE_NOOP("ui::why", "heartbeats are sent too often, or a loop has no pause.")),
    Cause("committed-without-majority", Part::Commit, Origin::Writer, Variable::Commit, paper("5.3"),
          Rule::AnswerWhatWasAsked, "15-what-was-asked", nullptr),
    Cause("committed-earlier-term", Part::Commit, Origin::Writer, Variable::Commit, paper("5.4.2"),
          Rule::CommitOwnTermOnly, "09-figure-8", nullptr),
    Cause("committed-beyond-leadercommit", Part::Commit, Origin::Writer, Variable::Commit, paper("5.3"),
          Rule::CommitWithinMatch, "16-commit-within-match",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower commits beyond leaderCommit. Take the smaller of leaderCommit "
                              "and the index of the last new entry (Figure 2, AppendEntries rule 5).")),
    Cause("applies-without-majority", Part::Commit, Origin::Writer, Variable::Commit, paper("5.3"),
          Rule::AnswerWhatWasAsked, "15-what-was-asked",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader miscounts replicas, or sets matchIndex beyond what a reply "
                              "confirmed (Figure 2, Leaders).")),
    Cause("commits-earlier-term", Part::Commit, Origin::Writer, Variable::Commit, paper("5.4.2"),
          Rule::CommitOwnTermOnly, "09-figure-8",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader commits an entry of an earlier term by counting replicas. Commit N "
                              "only if log[N].term is the current term (Figure 2, Leaders).")),
    Cause("commits-beyond-match", Part::Commit, Origin::Writer, Variable::Commit, paper("5.3"),
          Rule::CommitWithinMatch, "16-commit-within-match",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower commits beyond the last new entry of the request (Figure 2, "
                              "AppendEntries rule 5).")),
    Cause("commit-beyond-log", Part::Commit, Origin::Writer, Variable::Commit, paper("5.3"),
          Rule::CommitWithinMatch, "16-commit-within-match",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "commitIndex passes the end of the log: it is not limited to the last new "
                              "entry, or accepted entries were not stored (Figure 2, AppendEntries).")),
    Cause("leadercommit-not-sent", Part::Commit, Origin::Message, {}, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP(
              "ui::why", "leaderCommit is not set to the leader's commitIndex (Figure 2, AppendEntries).")),
    Cause("commit-needs-too-many", Part::Commit, Origin::Majority, Variable::Commit, paper("5.3"),
          Rule::StrictMajority, "06-quorum-lost",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the leader needs more than a majority to commit. It must count itself (Figure 2, Leaders).")),
    Cause("commit-not-advanced", Part::Commit, Origin::Majority, Variable::Commit, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader does not update matchIndex, or does not advance commitIndex from "
                              "it (Figure 2, Leaders).")),
    Cause("applied-different-commands", Part::Commit, Origin::Writer, Variable::Commit, paper("5.4.3"),
          Rule::CommitWithinMatch, "03-replicate-commit-apply", nullptr),
    Cause("applied-out-of-order", Part::Apply, Origin::Writer, Variable::Applied, paper("5.3"), {},
          "03-replicate-commit-apply", nullptr),
    Cause("command-not-valid", Part::Apply, Origin::Writer, Variable::Applied, {}, {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why", "CommandValid is not set in the ApplyMsg.")),
    Cause("start-index-off", Part::Apply, Origin::Writer, Variable::Log, {}, {}, "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "Start() returns a wrong index. The tester expects the first command at index "
                              "1, and no entries but its own.")),
    Cause("apply-index-off", Part::Apply, Origin::Writer, Variable::Applied, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the applier takes a wrong entry, or reports a wrong CommandIndex (Figure 2, All Servers).")),
    Cause(
        "lastapplied-not-restored", Part::Apply, Origin::Restart, {}, paper("7"), {}, "26-snapshots",
        RAFT_TRANSLATE_NOOP(
            "ui::why", "lastApplied or commitIndex does not begin at the snapshot's index after a restart.")),
    Cause("applier-stuck", Part::Apply, Origin::Writer, Variable::Commit, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "no node applies what is committed. Check that the applier runs, is woken, and "
                              "sends each entry on applyCh (Figure 2, All Servers).")),
    Cause("follower-does-not-apply", Part::Apply, Origin::Message, Variable::Commit, paper("5.3"),
          Rule::CommitWithinMatch, "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the follower does not apply what is committed. Check that it follows leaderCommit, and that "
              "its applier is woken and sends each entry (Figure 2, AppendEntries rule 5).")),
    Cause("leader-does-not-apply", Part::Apply, Origin::Writer, Variable::Commit, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader does not apply what it has committed. Check that its applier is "
                              "woken and sends each entry (Figure 2, All Servers).")),
    Cause(
        "old-snapshot-applied", Part::Apply, Origin::Writer, Variable::Applied, paper("7"), {},
        "26-snapshots",
        RAFT_TRANSLATE_NOOP(
            "ui::why", "a snapshot is installed although it is older than the applied entries (Figure 13).")),
    Cause("snapshot-overtakes-entries", Part::Apply, Origin::Writer, Variable::Applied, paper("7"), {},
          "26-snapshots",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a snapshot and entries reach applyCh out of order, or lastApplied is not set "
                              "to the snapshot's index.")),
    Cause("snapshot-not-applied", Part::Apply, Origin::Writer, Variable::Snapshot, paper("7"), {},
          "26-snapshots",
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "an installed snapshot is not sent on applyCh before the entries after it (Figure 13).")),
    Cause("several-appliers", Part::Apply, Origin::Writer, Variable::Applied, paper("5.3"), {},
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "several goroutines send on applyCh, or lastApplied is updated wrongly (Figure "
                              "2, All Servers).")),
    Cause("entries-sent-twice", Part::Pace, Origin::Reply, Variable::Next, paper("5.3"), Rule::Pipelining,
          "03-replicate-commit-apply",
          RAFT_TRANSLATE_NOOP("ui::why", "entries are sent again while their first request is under way.")),
    Cause("replication-too-slow", Part::Pace, Origin::Message, {}, paper("5.3"), Rule::Pipelining,
          "27-slow-and-fast",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the leader sends too few entries at a time, or only with its heartbeats.")),
    Cause("time-limit", Part::Pace, Origin::Nowhere, {}, {}, {}, "28-timing",
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the limit of go test -timeout is too short. It counts all tests together.")),
});

} // namespace table

// Names a row. A code that the table lacks does not compile.
class Code {
public:
    consteval Code(const char* code) : m_row(&table::causes.at(placeOf(code))) { }
    explicit constexpr Code(const Cause& row) : m_row(&row) { }

    // For the codes of the safety monitor, which are read from events.
    static std::optional<Code> find(std::string_view code)
    {
        const std::size_t place = placeOf(code);
        return place < table::causes.size() ? std::optional(Code(table::causes.at(place))) : std::nullopt;
    }

    constexpr const Cause* operator->() const { return m_row; }
    friend bool operator==(const Code&, const Code&) = default;

private:
    static constexpr std::size_t placeOf(std::string_view code)
    {
        std::size_t place = 0;
        while (place < table::causes.size() && table::causes.at(place).code != code)
            ++place;
        return place;
    }

    const Cause* m_row;
};

} // namespace addon::diagnosis
