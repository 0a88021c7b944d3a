// SPDX-License-Identifier: MIT
// The causes that the probes show. They are only likely, because a field is recognized by its name.
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/statechecks.h"

#include <algorithm>

namespace ui::why::observed {

namespace {

using Codes = std::vector<std::string_view>;

struct StateRule {
    Cause cause; // Its `answers` are the complaints that a breach explains, however long ago it was.
    StateCheck check;
    Codes leadsTo; // violations
};

// Damage to a log shows whenever the entry is needed. Anything else explains a standstill only while it goes on.
constexpr Complaints ofLostEntry = wrongCommand | Complaints{Complaint::Panic, Complaint::OutOfOrder};
constexpr Complaints ofSecondLeader{Complaint::WrongLeader};
constexpr Complaints onlyWhileItLasts{};

const std::vector<StateRule>& stateRules()
{
    using raft::Rule;
    using raft::cite::paper;
    static const Codes secondVote{"granted-two-votes", "candidate-granted-vote", "two-leaders"};
    static const Codes forgetting{"forgot-term",
                                  "forgot-vote",
                                  "forgot-entries",
                                  "granted-two-votes",
                                  "granted-to-stale-log",
                                  "led-without-committed-entry",
                                  "applied-different-commands",
                                  "applied-out-of-order"};
    static const Codes wrongLeader{"granted-to-stale-log", "led-without-committed-entry",
                                   "applied-different-commands"};
    static const Codes wrongEntry{"accepted-despite-mismatch", "applied-different-commands",
                                  "led-without-committed-entry", "two-commands"};
    static const Codes wrongSnapshot{"applied-out-of-order", "applied-different-commands"};
    static const std::vector<StateRule> rules{
        {{"state-not-persisted", Step::Storage, anyFailure, {}}, checkChangesArePersisted, forgetting},
        {{"state-lost-in-restart",
          Step::Storage,
          anyFailure,
          {},
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "persist() does not save this variable, or Make does not restore it (Figure 2, State)."),
          paper("5.2"),
          Rule::DurableVote,
          "04-leader-crash-and-return"},
         checkStateIsRestored,
         forgetting},
        {{"wrong-snapshot-saved",
          Step::Storage,
          anyFailure,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the snapshot that is saved does not belong to the log that is saved with it "
                              "(Figure 13, rule 5)."),
          paper("7"),
          Rule::SnapshotNeedsDisk,
          "26-snapshots"},
         checkSavedBytes,
         wrongSnapshot},
        {{"wrong-snapshot-sent",
          Step::Storage,
          anyFailure,
          {},
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the leader sends other bytes than Snapshot() got for lastIncludedIndex (Figure 13)."),
          paper("7"),
          {},
          "26-snapshots"},
         checkSentBytes,
         wrongSnapshot},
        {{"wrong-snapshot-applied",
          Step::Storage,
          anyFailure,
          {},
          RAFT_TRANSLATE_NOOP(
              "ui::why",
              "the snapshot that goes to applyCh does not belong to its SnapshotIndex (Figure 13, rule 8)."),
          paper("7"),
          {},
          "26-snapshots"},
         checkAppliedBytes,
         wrongSnapshot},
        {{"snapshot-moves-back",
          Step::Storage,
          ofLostEntry | Complaints{Complaint::BadSnapshot},
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a snapshot replaces a newer one. Ignore one that ends before the node's own "
                              "(Figure 13, rule 5)."),
          paper("7"),
          {},
          "26-snapshots"},
         checkSnapshotAdvances,
         wrongSnapshot},
        {{"snapshot-not-installed", Step::Replication, onlyWhileItLasts, {}}, checkSnapshotIsInstalled, {}},

        {{"vote-not-cleared", Step::Election, onlyWhileItLasts, {}}, checkVoteIsCleared, {}},
        {{"term-not-adopted", Step::Election, onlyWhileItLasts, {}},
         checkTermIsAdopted,
         {"replied-with-lower-term"}},
        {{"leader-ignores-higher-term", Step::Election, onlyWhileItLasts, {}},
         checkReplyTermIsAdopted,
         {"led-despite-higher-term"}},
        {{"denies-up-to-date-log", Step::Election, onlyWhileItLasts, {}}, checkDenials, {}},
        {{"wrong-last-log", Step::Election, ofLostEntry, {}}, checkCandidatesLog, wrongLeader},
        {{"candidate-ignores-leader", Step::Election, ofSecondLeader, {}},
         checkCandidateStepsDown,
         {"two-leaders", "led-without-majority"}},
        {{"vote-not-recorded",
          Step::Election,
          ofSecondLeader,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "a vote is granted without setting votedFor (Figure 2, RequestVote)."),
          paper("5.2"),
          Rule::OneVoteATerm,
          "12-lost-vote"},
         checkVoteIsRecorded,
         secondVote},
        {{"vote-cleared-in-term",
          Step::Election,
          ofSecondLeader,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "votedFor is cleared although the term stays the same. Only a new term frees "
                              "the vote (Figure 2, State)."),
          paper("5.2"),
          Rule::OneVoteATerm,
          "12-lost-vote"},
         checkVoteIsKept,
         secondVote},
        {{"votes-for-older-log",
          Step::Election,
          ofLostEntry,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the voter does not compare the candidate's last entry with its own: first the "
                              "term, then the index (Figure 2, RequestVote)."),
          paper("5.4.1"),
          Rule::ElectionRestriction,
          "11-election-restriction"},
         checkGrants,
         wrongLeader},

        {{"prevlogterm-not-compared",
          Step::Replication,
          ofLostEntry,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower does not compare prevLogTerm with the term of its entry at "
                              "prevLogIndex (Figure 2, AppendEntries rule 2)."),
          paper("5.3"),
          Rule::LogMatchingCheck,
          "16-heartbeat-check"},
         checkPreviousEntry,
         wrongEntry},
        {{"conflict-not-deleted", Step::Replication, ofLostEntry, {}}, checkConflictsAreDeleted, wrongEntry},
        {{"entries-misplaced", Step::Replication, ofLostEntry, {}}, checkEntriesAreStored, wrongEntry},
        {{"truncates-without-conflict",
          Step::Replication,
          ofLostEntry,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "the follower deletes entries that do not conflict with the request (Figure 2, "
                              "AppendEntries rule 3; Figure 13, rule 6)."),
          paper("5.3"),
          Rule::TruncateOnConflictOnly,
          "14-reordered-append-entries"},
         checkTruncations,
         {"truncated-on-stale-request", "granted-to-stale-log", "led-without-committed-entry",
          "applied-different-commands"}},
        {{"matchindex-too-high",
          Step::Replication,
          ofLostEntry,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "matchIndex does not come from the request that was answered. It is "
                              "prevLogIndex plus the number of its entries (Figure 2, Leaders)."),
          paper("5.3"),
          Rule::AnswerWhatWasAsked,
          "15-what-was-asked"},
         checkMatchIsTrue,
         {"committed-without-majority", "led-without-committed-entry", "applied-different-commands"}},
        {{"matchindex-not-raised",
          Step::Replication,
          onlyWhileItLasts,
          {},
          RAFT_TRANSLATE_NOOP("ui::why",
                              "matchIndex is not updated after a successful reply (Figure 2, Leaders)."),
          paper("5.3"),
          {},
          "03-replicate-commit-apply"},
         checkMatchIsRaised,
         {}},
        {{"commits-beyond-match", Step::Commit, ofLostEntry, {}},
         checkCommitsMatch,
         {"applied-different-commands"}},
    };
    return rules;
}

// The latest breach up to an event. One at these nodes goes before any other.
const StateBreach* latestBreach(const StateBreaches& breaches, Mark until, const Nodes& nodes)
{
    const StateBreach* latest = nullptr;
    for (const StateBreach& breach : breaches) {
        if (breach.at <= until
            && (latest == nullptr || isAmong(nodes, breach.node) || !isAmong(nodes, latest->node)))
            latest = &breach;
    }
    return latest;
}

bool answersComplaint(const Inquiry& inquiry, std::string_view code)
{
    return std::ranges::any_of(causes(), [&](const Cause& row) {
        return row.code == code && row.answers.has(inquiry.complaint.kind);
    });
}

Detected detectBreach(const Inquiry& inquiry, const StateRule& rule)
{
    const auto& violations = inquiry.ledger.violations;
    const auto violation = std::ranges::find_if(violations, [&](const Violation& each) {
        return std::ranges::count(rule.leadsTo, each.why.code) > 0;
    });
    if (inquiry.all(witness::fields).empty()
        || (inquiry.complaint.kind == Complaint::Passed && violation == violations.end()))
        return std::nullopt;
    const StateHistory& history = StateHistory::of(inquiry);
    const StateBreaches breaches = rule.check(inquiry, history);
    const NodeId& named = inquiry.complaint.node;
    const bool isAtNamed = std::ranges::count(breaches, named, &StateBreach::node) > 0;
    const StateBreach* latest =
        latestBreach(breaches, inquiry.end, isAtNamed ? Nodes{named} : inquiry.awaited);
    if (latest == nullptr)
        return std::nullopt;
    // Wrong data stays wrong, so it may be what the tester waited for in vain even if the breach was not repeated.
    const bool isLasting = inquiry.lasts(latest->at)
        || (rule.cause.answers.has(Complaint::DifferentCommands) && latest->at >= inquiry.wait);
    const bool goesOn = inquiry.hasFailed() && standstill.has(inquiry.complaint.kind)
        && inquiry.isAwaited(latest->node) && isLasting;
    const StateBreach* cause =
        violation != violations.end() ? latestBreach(breaches, violation->at, violation->nodes) : nullptr;
    const bool isOfViolation = cause != nullptr && violation == violations.begin()
        && (!goesOn || (violation->at >= inquiry.wait && answersComplaint(inquiry, violation->why.code)));
    if (!isOfViolation && !goesOn && !(inquiry.hasFailed() && rule.cause.answers.has(inquiry.complaint.kind)))
        return std::nullopt;
    // A panic is the work of a breach only if that has left the log of its node too short.
    const bool isOfPanic =
        inquiry.complaint.kind == Complaint::Panic && cause == nullptr && rule.cause.step != Step::Storage;
    const NodeId panicked =
        isOfPanic && rule.cause.step == Step::Replication ? nodeWithShortLog(inquiry) : NodeId();
    if (!panicked.isEmpty())
        latest = latestBreach(breaches, inquiry.end, {panicked});
    const StateBreach& breach = isOfViolation || (cause != nullptr && !goesOn) ? *cause : *latest;
    Detection detection{breach.node, breach.evidence};
    detection.place = tellPlace(history, breach.where, detection.evidence);
    if (isOfViolation || (cause == &breach && !goesOn && rule.cause.step != Step::Storage))
        detection.explains = violation->at.n;
    else if (isOfPanic && breach.node == panicked)
        detection.explains = inquiry.latest(witness::panic)->at.n;
    else
        detection.isUnrelated = isOfPanic;
    return detection;
}

} // namespace

Causes stateCauses()
{
    Causes rows;
    for (const StateRule& rule : stateRules()) {
        Cause& row = rows.emplace_back(rule.cause);
        row.answers = anyVerdict | Complaints{Complaint::NoVerdict};
        row.detect = [&rule](const Inquiry& inquiry) { return detectBreach(inquiry, rule); };
    }
    return rows;
}

std::vector<std::string_view> breachedCodes(const Inquiry& inquiry)
{
    Codes codes;
    for (const StateRule& rule : stateRules()) {
        if (!rule.check(inquiry, StateHistory::of(inquiry)).empty())
            codes.push_back(rule.cause.code);
    }
    return codes;
}

} // namespace ui::why::observed
