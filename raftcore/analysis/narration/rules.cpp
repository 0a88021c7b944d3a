// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/rules.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/changedlines.h"

#include <algorithm>
#include <array>

namespace ui::rules {

using raft::Harm;
using raft::Rule;

namespace {

struct Tr {
    RAFT_TR_CONTEXT(ui::rules)
};

// In English; translated when shown.
struct Words {
    Rule rule;
    const char* title;
    const char* what;
    const char* without;
};

constexpr std::array words{
    Words{Rule::PreVote, RAFT_TRANSLATE_NOOP("ui::rules", "PreVote"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node increments its term only after a majority says that it would vote for the node. A node that hears from a leader says no."),
          RAFT_TRANSLATE_NOOP("ui::rules", "An isolated node returns with a higher term and deposes a healthy leader.")},
    Words{Rule::CheckQuorum, RAFT_TRANSLATE_NOOP("ui::rules", "CheckQuorum"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader steps down if it does not hear from a majority within an election timeout."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader that can send but not receive prevents elections, yet cannot commit.")},
    Words{Rule::LeaderStickiness, RAFT_TRANSLATE_NOOP("ui::rules", "Leader stickiness"),
          RAFT_TRANSLATE_NOOP("ui::rules", "For the minimum election timeout after hearing from a leader, a node neither votes for a candidate nor adopts its term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A removed node that does not know it was removed can depose one leader after another.")},
    Words{Rule::StepDownOnHigherTerm, RAFT_TRANSLATE_NOOP("ui::rules", "Step down on higher term"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader or candidate that sees a higher term becomes a follower."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A deposed leader ignores the higher term and never catches up. Adopting the term without stepping down would violate Election Safety.")},
    Words{Rule::RandomTimeouts, RAFT_TRANSLATE_NOOP("ui::rules", "Randomized timeouts"),
          RAFT_TRANSLATE_NOOP("ui::rules", "Election timeouts are chosen at random from a fixed range."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Nodes time out together, and split votes can repeat forever.")},
    Words{Rule::OneVoteATerm, RAFT_TRANSLATE_NOOP("ui::rules", "One vote per term"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node votes for at most one candidate per term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Two leaders can be elected in the same term.")},
    Words{Rule::PersistVotes, RAFT_TRANSLATE_NOOP("ui::rules", "Persist votes"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node writes its vote to disk, and reads it back when it restarts."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node that restarts has forgotten its vote, and can vote again in the same term.")},
    Words{Rule::DurableVote, RAFT_TRANSLATE_NOOP("ui::rules", "Vote after fsync"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node makes its term and vote durable before it replies."),
          RAFT_TRANSLATE_NOOP("ui::rules", "The reply leaves before the write ends. A node that crashes in between can vote twice in the same term.")},
    Words{Rule::ElectionRestriction, RAFT_TRANSLATE_NOOP("ui::rules", "Election restriction"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node votes only for a candidate whose log is at least as up-to-date as its own."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node that lacks committed entries can become leader and overwrite them.")},
    Words{Rule::CountVotersOnce, RAFT_TRANSLATE_NOOP("ui::rules", "Count each voter once"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A candidate counts each vote once, even if the reply arrives twice."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Duplicated replies can elect a leader without a majority.")},
    Words{Rule::StrictMajority, RAFT_TRANSLATE_NOOP("ui::rules", "Strict majority"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A majority is more than half of all voters. Exactly half is not enough."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Half of the voters, rounded down, are enough. Both sides of a partition can then elect a leader and commit.")},
    Words{Rule::TimerOnlyForGoodReason, RAFT_TRANSLATE_NOOP("ui::rules", "Restricted timer resets"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node resets its election timer when it hears from the current leader, grants a vote, or starts an election or pre-vote. Denying a vote does not reset it."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A candidate that cannot win keeps resetting the other nodes' timers, so no leader is elected.")},
    Words{Rule::NoOpAtTermStart, RAFT_TRANSLATE_NOOP("ui::rules", "No-op entry"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A new leader appends a no-op entry at the start of its term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Entries from earlier terms stay uncommitted until a client appends a new entry.")},
    Words{Rule::FastBacktracking, RAFT_TRANSLATE_NOOP("ui::rules", "Fast backtracking"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower that rejects AppendEntries reports the conflicting term, so the leader can skip that whole term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "The leader backs up one entry per message, so repairing a log takes longer.")},
    Words{Rule::SaveCommitIndex, RAFT_TRANSLATE_NOOP("ui::rules", "Persist commit index"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node saves its commit index to disk. In the paper, the commit index is volatile."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A restarted node has to learn the commit index again. This is safe, but takes a moment.")},
    Words{Rule::LogMatchingCheck, RAFT_TRANSLATE_NOOP("ui::rules", "Consistency check"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower accepts entries only if its log contains the preceding entry, with the same index and term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Logs can diverge unnoticed, and nodes can commit different entries at the same index.")},
    Words{Rule::TruncateOnConflictOnly, RAFT_TRANSLATE_NOOP("ui::rules", "Truncate only on conflict"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower truncates its log only at an entry that conflicts with the leader's."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A delayed AppendEntries can delete acknowledged entries, even committed ones.")},
    Words{Rule::CommitWithinMatch, RAFT_TRANSLATE_NOOP("ui::rules", "Commit only matched entries"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower commits only entries that AppendEntries has shown to match the leader's log."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower can commit and apply entries that the leader does not have.")},
    Words{Rule::AnswerWhatWasAsked, RAFT_TRANSLATE_NOOP("ui::rules", "Acknowledge only matched entries"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower acknowledges up to the last entry in the request, not the end of its own log."),
          RAFT_TRANSLATE_NOOP("ui::rules", "The leader can count replicas that do not exist and commit without a majority.")},
    Words{Rule::DurableEntries, RAFT_TRANSLATE_NOOP("ui::rules", "Persist entries"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower makes entries durable before it acknowledges them."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A crash can erase committed entries, and the next leader may not have them.")},
    Words{Rule::OwnDiskCounts, RAFT_TRANSLATE_NOOP("ui::rules", "Leader counts itself after fsync"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader counts itself toward a majority only once the entry is durable on its own disk."),
          RAFT_TRANSLATE_NOOP("ui::rules", "An entry can be committed while it is durable on only a minority, so a crash can lose it.")},
    Words{Rule::CommitOwnTermOnly, RAFT_TRANSLATE_NOOP("ui::rules", "Commit only current-term entries"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader counts replicas only for entries from its current term. Earlier entries are committed along with them."),
          RAFT_TRANSLATE_NOOP("ui::rules", "An entry from an earlier term can be committed and then overwritten, as in Figure 8 of the paper.")},
    Words{Rule::IgnoreStaleReplies, RAFT_TRANSLATE_NOOP("ui::rules", "Ignore stale replies"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node ignores replies from earlier terms."),
          RAFT_TRANSLATE_NOOP("ui::rules", "An old vote or acknowledgment can count toward a majority in a later term.")},
    Words{Rule::JointConsensus, RAFT_TRANSLATE_NOOP("ui::rules", "Joint consensus"),
          RAFT_TRANSLATE_NOOP("ui::rules", "Changing several voters at once needs majorities of both the old and the new voters."),
          RAFT_TRANSLATE_NOOP("ui::rules", "The old and the new voters can form separate majorities and commit different entries at one index.")},
    Words{Rule::OneChangeAtATime, RAFT_TRANSLATE_NOOP("ui::rules", "One change at a time"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader rejects a membership change until the previous one is committed."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Two changes in a row can create majorities that do not overlap.")},
    Words{Rule::OwnTermBeforeChange, RAFT_TRANSLATE_NOOP("ui::rules", "Commit before membership change"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader changes the membership only after committing an entry from its current term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Two successive leaders can each start a single-server change, with majorities that do not overlap.")},
    Words{Rule::CatchUpFirst, RAFT_TRANSLATE_NOOP("ui::rules", "Catch up new nodes"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A new node catches up as a learner before it becomes a voter."),
          RAFT_TRANSLATE_NOOP("ui::rules", "If the majority depends on the new node, nothing is committed until it has caught up.")},
    Words{Rule::RemovedLeaderStepsDown, RAFT_TRANSLATE_NOOP("ui::rules", "Removed leader steps down"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader that is not a voter in the new configuration steps down once that configuration is committed."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node keeps leading a cluster that it no longer belongs to.")},
    Words{Rule::CatchUpBeforeTransfer, RAFT_TRANSLATE_NOOP("ui::rules", "Catch up before transfer"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader sends the target all missing entries before telling it to start an election."),
          RAFT_TRANSLATE_NOOP("ui::rules", "The target can lose its election, which leaves the cluster without a leader for longer.")},
    Words{Rule::ConfirmReads, RAFT_TRANSLATE_NOOP("ui::rules", "Confirm leadership for reads"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader serves a read only after a majority confirms that it is still the leader."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader that does not know it was deposed can serve stale reads.")},
    Words{Rule::OwnTermBeforeReads, RAFT_TRANSLATE_NOOP("ui::rules", "Commit before reads"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A new leader serves reads only after committing an entry from its current term."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A new leader may not know the latest commit index, and can serve stale reads.")},
    Words{Rule::LeaseWithinTimeout, RAFT_TRANSLATE_NOOP("ui::rules", "Lease within election timeout"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A lease expires before another leader can be elected, provided that clock drift is bounded."),
          RAFT_TRANSLATE_NOOP("ui::rules", "The old leader can serve stale reads while a new leader accepts writes.")},
    Words{Rule::Sessions, RAFT_TRANSLATE_NOOP("ui::rules", "Client sessions"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A retried command gets the reply saved in its session and is not executed again."),
          RAFT_TRANSLATE_NOOP("ui::rules", "If a reply is lost and the client retries, the command is executed twice.")},
    Words{Rule::SnapshotNeedsDisk, RAFT_TRANSLATE_NOOP("ui::rules", "Persist snapshots"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A node compacts its log only after the snapshot is durable."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A crash can lose both the snapshot and the entries that it replaces.")},
    Words{Rule::Pipelining, RAFT_TRANSLATE_NOOP("ui::rules", "Pipelining"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A leader advances nextIndex when it sends entries, without waiting for the reply."),
          RAFT_TRANSLATE_NOOP("ui::rules", "Every AppendEntries repeats the unacknowledged entries, and a long backlog takes one round trip per message.")},
    Words{Rule::Shortcuts, RAFT_TRANSLATE_NOOP("ui::rules", "Shortcuts"),
          RAFT_TRANSLATE_NOOP("ui::rules", "A follower answers heartbeats without waiting for its disk and skips entries that it has committed. A leader caps leaderCommit, and a candidate gives up once it has lost."),
          RAFT_TRANSLATE_NOOP("ui::rules", "A slow disk delays the replies to heartbeats, so CheckQuorum can depose a healthy leader.")},
};

Text say(Rule rule, const char* Words::*part)
{
    for (const Words& of : words) {
        if (of.rule == rule)
            return raft::translate("ui::rules", of.*part);
    }
    return {};
}

std::vector<raft::Citation> citations(Rule rule)
{
    std::vector<raft::Citation> all;
    const std::string_view sections = infoOf(rule).section;
    for (std::size_t start = 0; start < sections.size();) {
        const std::string_view name = sections.substr(start, sections.find(", ", start) - start);
        if (const auto cited = raft::Citation::fromString(name))
            all.push_back(*cited);
        start += name.size() + 2;
    }
    return all;
}

} // namespace

Text title(Rule rule) { return isChange(rule) ? titleOfChange(rule) : say(rule, &Words::title); }
Text what(Rule rule) { return isChange(rule) ? instead(rule) : say(rule, &Words::what); }
Text without(Rule rule) { return isChange(rule) ? instead(rule) : say(rule, &Words::without); }

Text titles(const std::vector<std::string>& names)
{
    TextList all;
    for (const std::string& name : names) {
        const auto rule = raft::ruleFromString(name);
        all.push_back((rule ? title(*rule) : text::plain(name)));
    }
    return Text::join(all, ", ");
}

bool isAnyOfSafety(const std::vector<std::string>& names)
{
    return std::ranges::any_of(raft::allRulesAndChanges(), [&](const raft::RuleInfo& info) { return info.harm == Harm::Safety && std::ranges::contains(names, info.name); });
}

raft::Citation firstCitation(Rule rule)
{
    const std::vector<raft::Citation> cited = citations(rule);
    return cited.empty() ? raft::Citation() : cited.front();
}

Text section(Rule rule)
{
    const std::vector<raft::Citation> cited = citations(rule);
    return cited.empty() ? Text(infoOf(rule).section) : text::citations(cited); // Some rules come from a program.
}

Text harm(Harm harm)
{
    switch (harm) {
    case Harm::Safety: return Tr::tr("unsafe");
    case Harm::Liveness: return Tr::tr("stuck");
    case Harm::Disturbance: return Tr::tr("degraded");
    }
    return {};
}

Text harmMeaning(Harm harm)
{
    switch (harm) {
    case Harm::Safety: return Tr::tr("Without this rule, the cluster can lose data or return wrong results.");
    case Harm::Liveness: return Tr::tr("Without this rule, the cluster can stop making progress.");
    case Harm::Disturbance: return Tr::tr("Without this rule, the cluster stays correct but is slower or less stable.");
    }
    return {};
}

} // namespace ui::rules
