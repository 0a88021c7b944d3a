// SPDX-License-Identifier: MIT
#include "ui/narration/rules.h"

#include "ui/narration/citationtext.h"
#include "ui/narration/text.h"

#include <QCoreApplication>

#include <array>

namespace ui::rules {

using raft::Harm;
using raft::Rule;

namespace {

struct Tr {
    Q_DECLARE_TR_FUNCTIONS(ui::rules)
};

// In English; translated when shown.
struct Words {
    Rule rule;
    const char* title;
    const char* what;
    const char* without;
};

constexpr std::array words{
    Words{Rule::PreVote, QT_TRANSLATE_NOOP("ui::rules", "PreVote"),
          QT_TRANSLATE_NOOP("ui::rules", "A node increments its term only after a majority says that it would vote for the node."),
          QT_TRANSLATE_NOOP("ui::rules", "An isolated node returns with a higher term and deposes a healthy leader.")},
    Words{Rule::CheckQuorum, QT_TRANSLATE_NOOP("ui::rules", "CheckQuorum"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader steps down if it does not hear from a majority within an election timeout."),
          QT_TRANSLATE_NOOP("ui::rules", "A leader that can send but not receive prevents elections, yet cannot commit.")},
    Words{Rule::LeaderStickiness, QT_TRANSLATE_NOOP("ui::rules", "Leader stickiness"),
          QT_TRANSLATE_NOOP("ui::rules", "For the minimum election timeout after hearing from a leader, a node neither votes for a candidate nor adopts its term."),
          QT_TRANSLATE_NOOP("ui::rules", "A removed node that does not know it was removed can depose one leader after another.")},
    Words{Rule::StepDownOnHigherTerm, QT_TRANSLATE_NOOP("ui::rules", "Step down on higher term"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader or candidate that sees a higher term becomes a follower."),
          QT_TRANSLATE_NOOP("ui::rules", "A deposed leader keeps acting as leader and never catches up.")},
    Words{Rule::RandomTimeouts, QT_TRANSLATE_NOOP("ui::rules", "Randomized timeouts"),
          QT_TRANSLATE_NOOP("ui::rules", "Election timeouts are chosen at random from a fixed range."),
          QT_TRANSLATE_NOOP("ui::rules", "Nodes time out together, and split votes can repeat forever.")},
    Words{Rule::OneVoteATerm, QT_TRANSLATE_NOOP("ui::rules", "One vote per term"),
          QT_TRANSLATE_NOOP("ui::rules", "A node votes for at most one candidate per term."),
          QT_TRANSLATE_NOOP("ui::rules", "Two leaders can be elected in the same term.")},
    Words{Rule::DurableVote, QT_TRANSLATE_NOOP("ui::rules", "Persist votes"),
          QT_TRANSLATE_NOOP("ui::rules", "A node makes its term and vote durable before it replies."),
          QT_TRANSLATE_NOOP("ui::rules", "A node that restarts can forget its vote and vote twice in the same term.")},
    Words{Rule::ElectionRestriction, QT_TRANSLATE_NOOP("ui::rules", "Election restriction"),
          QT_TRANSLATE_NOOP("ui::rules", "A node votes only for a candidate whose log is at least as up-to-date as its own."),
          QT_TRANSLATE_NOOP("ui::rules", "A node that lacks committed entries can become leader and overwrite them.")},
    Words{Rule::CountVotersOnce, QT_TRANSLATE_NOOP("ui::rules", "Count each voter once"),
          QT_TRANSLATE_NOOP("ui::rules", "A candidate counts each vote once, even if the reply arrives twice."),
          QT_TRANSLATE_NOOP("ui::rules", "Duplicated replies can elect a leader without a majority.")},
    Words{Rule::StrictMajority, QT_TRANSLATE_NOOP("ui::rules", "Strict majority"),
          QT_TRANSLATE_NOOP("ui::rules", "A majority is more than half of all voters. Exactly half is not enough."),
          QT_TRANSLATE_NOOP("ui::rules", "With an even number of voters, both halves of a partition can elect a leader and commit.")},
    Words{Rule::TimerOnlyForGoodReason, QT_TRANSLATE_NOOP("ui::rules", "Restricted timer resets"),
          QT_TRANSLATE_NOOP("ui::rules", "A node resets its election timer when it hears from the current leader, grants a vote, or starts an election or pre-vote. Denying a vote does not reset it."),
          QT_TRANSLATE_NOOP("ui::rules", "A candidate that cannot win keeps resetting the other nodes' timers, so no leader is elected.")},
    Words{Rule::NoOpAtTermStart, QT_TRANSLATE_NOOP("ui::rules", "No-op entry"),
          QT_TRANSLATE_NOOP("ui::rules", "A new leader appends a no-op entry at the start of its term."),
          QT_TRANSLATE_NOOP("ui::rules", "Entries from earlier terms stay uncommitted until a client appends a new entry.")},
    Words{Rule::FastBacktracking, QT_TRANSLATE_NOOP("ui::rules", "Fast backtracking"),
          QT_TRANSLATE_NOOP("ui::rules", "A follower that rejects AppendEntries reports the conflicting term, so the leader can skip that whole term."),
          QT_TRANSLATE_NOOP("ui::rules", "The leader backs up one entry per message, so repairing a log takes longer.")},
    Words{Rule::SaveCommitIndex, QT_TRANSLATE_NOOP("ui::rules", "Persist commit index"),
          QT_TRANSLATE_NOOP("ui::rules", "A node saves its commit index to disk. In the paper, the commit index is volatile."),
          QT_TRANSLATE_NOOP("ui::rules", "A restarted node has to learn the commit index again. This is safe, but takes a moment.")},
    Words{Rule::LogMatchingCheck, QT_TRANSLATE_NOOP("ui::rules", "Consistency check"),
          QT_TRANSLATE_NOOP("ui::rules", "A follower accepts entries only if its log contains the preceding entry, with the same index and term."),
          QT_TRANSLATE_NOOP("ui::rules", "Logs can diverge unnoticed, and nodes can commit different entries at the same index.")},
    Words{Rule::TruncateOnConflictOnly, QT_TRANSLATE_NOOP("ui::rules", "Truncate only on conflict"),
          QT_TRANSLATE_NOOP("ui::rules", "A follower truncates its log only at an entry that conflicts with the leader's."),
          QT_TRANSLATE_NOOP("ui::rules", "A delayed AppendEntries can delete acknowledged entries, even committed ones.")},
    Words{Rule::CommitWithinMatch, QT_TRANSLATE_NOOP("ui::rules", "Commit only matched entries"),
          QT_TRANSLATE_NOOP("ui::rules", "A follower commits only entries that AppendEntries has shown to match the leader's log."),
          QT_TRANSLATE_NOOP("ui::rules", "A follower can commit and apply entries that the leader does not have.")},
    Words{Rule::AnswerWhatWasAsked, QT_TRANSLATE_NOOP("ui::rules", "Acknowledge only matched entries"),
          QT_TRANSLATE_NOOP("ui::rules", "A follower acknowledges up to the last entry in the request, not the end of its own log."),
          QT_TRANSLATE_NOOP("ui::rules", "The leader can count replicas that do not exist and commit without a majority.")},
    Words{Rule::DurableEntries, QT_TRANSLATE_NOOP("ui::rules", "Persist entries"),
          QT_TRANSLATE_NOOP("ui::rules", "A follower makes entries durable before it acknowledges them."),
          QT_TRANSLATE_NOOP("ui::rules", "A crash can erase committed entries, and the next leader may not have them.")},
    Words{Rule::OwnDiskCounts, QT_TRANSLATE_NOOP("ui::rules", "Leader counts itself after fsync"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader counts itself toward a majority only once the entry is durable on its own disk."),
          QT_TRANSLATE_NOOP("ui::rules", "An entry can be committed while it is durable on only a minority, so a crash can lose it.")},
    Words{Rule::CommitOwnTermOnly, QT_TRANSLATE_NOOP("ui::rules", "Commit only current-term entries"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader counts replicas only for entries from its current term. Earlier entries are committed along with them."),
          QT_TRANSLATE_NOOP("ui::rules", "An entry from an earlier term can be committed and then overwritten, as in Figure 8 of the paper.")},
    Words{Rule::IgnoreStaleReplies, QT_TRANSLATE_NOOP("ui::rules", "Ignore stale replies"),
          QT_TRANSLATE_NOOP("ui::rules", "A node ignores replies from earlier terms."),
          QT_TRANSLATE_NOOP("ui::rules", "An old vote or acknowledgment can count toward a majority in a later term.")},
    Words{Rule::JointConsensus, QT_TRANSLATE_NOOP("ui::rules", "Joint consensus"),
          QT_TRANSLATE_NOOP("ui::rules", "Changing several voters at once needs majorities of both the old and the new voters."),
          QT_TRANSLATE_NOOP("ui::rules", "The old and the new voters can form separate majorities and elect two leaders in the same term.")},
    Words{Rule::OneChangeAtATime, QT_TRANSLATE_NOOP("ui::rules", "One change at a time"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader rejects a membership change until the previous one is committed."),
          QT_TRANSLATE_NOOP("ui::rules", "Two changes in a row can create majorities that do not overlap.")},
    Words{Rule::OwnTermBeforeChange, QT_TRANSLATE_NOOP("ui::rules", "Commit before membership change"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader changes the membership only after committing an entry from its current term."),
          QT_TRANSLATE_NOOP("ui::rules", "Two successive leaders can each start a single-server change, with majorities that do not overlap.")},
    Words{Rule::CatchUpFirst, QT_TRANSLATE_NOOP("ui::rules", "Catch up new nodes"),
          QT_TRANSLATE_NOOP("ui::rules", "A new node catches up as a learner before it becomes a voter."),
          QT_TRANSLATE_NOOP("ui::rules", "If the majority depends on the new node, nothing is committed until it has caught up.")},
    Words{Rule::RemovedLeaderStepsDown, QT_TRANSLATE_NOOP("ui::rules", "Removed leader steps down"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader that is not a voter in the new configuration steps down once that configuration is committed."),
          QT_TRANSLATE_NOOP("ui::rules", "A node keeps leading a cluster that it no longer belongs to.")},
    Words{Rule::CatchUpBeforeTransfer, QT_TRANSLATE_NOOP("ui::rules", "Catch up before transfer"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader sends the target all missing entries before telling it to start an election."),
          QT_TRANSLATE_NOOP("ui::rules", "The target can lose its election, which leaves the cluster without a leader for longer.")},
    Words{Rule::ConfirmReads, QT_TRANSLATE_NOOP("ui::rules", "Confirm leadership for reads"),
          QT_TRANSLATE_NOOP("ui::rules", "A leader serves a read only after a majority confirms that it is still the leader."),
          QT_TRANSLATE_NOOP("ui::rules", "A leader that does not know it was deposed can serve stale reads.")},
    Words{Rule::OwnTermBeforeReads, QT_TRANSLATE_NOOP("ui::rules", "Commit before reads"),
          QT_TRANSLATE_NOOP("ui::rules", "A new leader serves reads only after committing an entry from its current term."),
          QT_TRANSLATE_NOOP("ui::rules", "A new leader may not know the latest commit index, and can serve stale reads.")},
    Words{Rule::LeaseWithinTimeout, QT_TRANSLATE_NOOP("ui::rules", "Lease within election timeout"),
          QT_TRANSLATE_NOOP("ui::rules", "A lease expires before another leader can be elected, provided that clock drift is bounded."),
          QT_TRANSLATE_NOOP("ui::rules", "The old leader can serve stale reads while a new leader accepts writes.")},
    Words{Rule::Sessions, QT_TRANSLATE_NOOP("ui::rules", "Client sessions"),
          QT_TRANSLATE_NOOP("ui::rules", "A retried command gets the reply saved in its session and is not executed again."),
          QT_TRANSLATE_NOOP("ui::rules", "If a reply is lost and the client retries, the command is executed twice.")},
    Words{Rule::SnapshotNeedsDisk, QT_TRANSLATE_NOOP("ui::rules", "Persist snapshots"),
          QT_TRANSLATE_NOOP("ui::rules", "A node compacts its log only after the snapshot is durable."),
          QT_TRANSLATE_NOOP("ui::rules", "A crash can lose both the snapshot and the entries that it replaces.")},
};

QString say(Rule rule, const char* Words::*part)
{
    for (const Words& of : words) {
        if (of.rule == rule)
            return QCoreApplication::translate("ui::rules", of.*part);
    }
    return {};
}

const raft::RuleInfo* infoOf(Rule rule)
{
    for (const raft::RuleInfo& info : raft::allRules()) {
        if (info.rule == rule)
            return &info;
    }
    return nullptr;
}

} // namespace

QString title(Rule rule) { return say(rule, &Words::title); }
QString what(Rule rule) { return say(rule, &Words::what); }
QString without(Rule rule) { return say(rule, &Words::without); }

QString titles(const std::vector<std::string>& names)
{
    QStringList all;
    for (const std::string& name : names) {
        const auto rule = raft::ruleFromString(name);
        all << (rule ? title(*rule) : text::plain(name));
    }
    return all.join(QStringLiteral(", "));
}

std::vector<raft::Citation> citations(Rule rule)
{
    std::vector<raft::Citation> all;
    const raft::RuleInfo* info = infoOf(rule);
    if (!info)
        return all;
    for (const QString& name : QString::fromStdString(std::string(info->section)).split(QStringLiteral(", "))) {
        if (const auto cited = raft::Citation::fromString(name.toStdString()))
            all.push_back(*cited);
    }
    return all;
}

QString section(Rule rule)
{
    return text::citations(citations(rule));
}

QString harm(Harm harm)
{
    switch (harm) {
    case Harm::Safety: return Tr::tr("unsafe");
    case Harm::Liveness: return Tr::tr("stuck");
    case Harm::Disturbance: return Tr::tr("degraded");
    }
    return {};
}

QString harmMeaning(Harm harm)
{
    switch (harm) {
    case Harm::Safety: return Tr::tr("Without this rule, the cluster can lose data or return wrong results.");
    case Harm::Liveness: return Tr::tr("Without this rule, the cluster can stop making progress.");
    case Harm::Disturbance: return Tr::tr("Without this rule, the cluster stays correct but is slower or less stable.");
    }
    return {};
}

} // namespace ui::rules
