// SPDX-License-Identifier: MIT
#include "ui/alight/page.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/ruleset.h"

#include <QCoreApplication>

namespace ui::alight {

using raft::Rule;
namespace cite = raft::cite;

namespace {

struct Tr {
    Q_DECLARE_TR_FUNCTIONS(ui::alight)
};

// clang-format off
constexpr std::array<LineInfo, lineCount> lines{{
    {Line::Term, Group::State, QT_TRANSLATE_NOOP("ui::alight", "currentTerm: the latest term that the node has seen. It never decreases."), cite::paper("5.1")},
    {Line::Vote, Group::State, QT_TRANSLATE_NOOP("ui::alight", "votedFor: the candidate that got its vote in the current term, if any."), cite::paper("5.2")},
    {Line::Log, Group::State, QT_TRANSLATE_NOOP("ui::alight", "log: the entries, each with a command and the term in which the leader received it."), cite::paper("5.3")},
    {Line::Disk, Group::State, QT_TRANSLATE_NOOP("ui::alight", "Term, vote and log are durable before the node sends a reply that depends on them."), {}, cite::dissertation("3.8"), Rule::DurableVote, Rule::DurableEntries},
    {Line::Commit, Group::State, QT_TRANSLATE_NOOP("ui::alight", "commitIndex: the highest index known to be committed. It need not survive a restart."), cite::paper("5.3"), cite::dissertation("3.8")},
    {Line::Applied, Group::State, QT_TRANSLATE_NOOP("ui::alight", "lastApplied: the highest index applied to the state machine."), cite::paper("5.3")},
    {Line::Progress, Group::State, QT_TRANSLATE_NOOP("ui::alight", "nextIndex and matchIndex (leader only): for each follower, the next entry to send and the last one known to be replicated. Both are reset after an election."), cite::paper("5.3")},

    {Line::Apply, Group::Everybody, QT_TRANSLATE_NOOP("ui::alight", "Apply committed entries to the state machine, in log order."), cite::paper("5.3")},
    {Line::HigherTerm, Group::Everybody, QT_TRANSLATE_NOOP("ui::alight", "On seeing a higher term, adopt it and become a follower."), cite::paper("5.1"), {}, Rule::StepDownOnHigherTerm},
    {Line::StaleAnswer, Group::Everybody, QT_TRANSLATE_NOOP("ui::alight", "Ignore replies to requests that are out of date."), cite::paper("5.1"), {}, Rule::IgnoreStaleReplies},
    {Line::RandomTimeout, Group::Everybody, QT_TRANSLATE_NOOP("ui::alight", "Choose election timeouts at random, so that nodes rarely time out together."), cite::paper("5.2"), {}, Rule::RandomTimeouts},
    {Line::Restart, Group::Everybody, QT_TRANSLATE_NOOP("ui::alight", "Start as a follower, with the term, vote and log found on disk."), cite::paper("5.2"), cite::dissertation("3.8"), Rule::PersistVotes},

    {Line::Answer, Group::Followers, QT_TRANSLATE_NOOP("ui::alight", "Reply to requests from candidates and leaders."), cite::paper("5.1")},
    {Line::TimerWound, Group::Followers, QT_TRANSLATE_NOOP("ui::alight", "Reset the election timer on hearing from the current leader or granting a vote."), cite::paper("5.2"), {}, Rule::TimerOnlyForGoodReason},
    {Line::TimerRanOut, Group::Followers, QT_TRANSLATE_NOOP("ui::alight", "If the election timer expires, try to become leader."), cite::paper("5.2")},

    {Line::AskFirst, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "With PreVote, first ask whether a majority would vote for you."), {}, cite::dissertation("9.6"), Rule::PreVote},
    {Line::RaiseTerm, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "To start an election, increment the current term,"), cite::paper("5.2")},
    {Line::OwnVote, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "cast a vote for yourself,"), cite::paper("5.2")},
    {Line::OwnTimer, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "reset the election timer,"), cite::paper("5.2")},
    {Line::AskForVotes, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "and send RequestVote to all other voters, retrying until they reply."), cite::paper("5.2")},
    {Line::CountOnce, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "Count each vote once, even if the reply arrives twice."), cite::paper("5.2"), {}, Rule::CountVotersOnce},
    {Line::Win, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "With votes from a majority, become leader."), cite::paper("5.2"), {}, Rule::StrictMajority},
    {Line::Yield, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "On hearing from the leader of the current term, become a follower."), cite::paper("5.2")},
    {Line::GiveUp, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "If so many votes are denied that a majority is impossible, become a follower.")},
    {Line::TryAgain, Group::Candidates, QT_TRANSLATE_NOOP("ui::alight", "If the election timer expires without a winner, try again."), cite::paper("5.2")},

    {Line::Heartbeat, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Send heartbeats at once and then periodically, to prevent election timeouts."), cite::paper("5.2")},
    {Line::EmptyEntry, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Append a no-op entry at the start of the term. Committing it also commits all earlier entries."), cite::paper("8"), {}, Rule::NoOpAtTermStart},
    {Line::TakeCommand, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Append each client command to the local log."), cite::paper("5.3")},
    {Line::Replicate, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Send each follower the entries from its nextIndex onward."), cite::paper("5.3")},
    {Line::MoveUp, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "If the follower accepts them, advance its nextIndex and matchIndex."), cite::paper("5.3"), {}, Rule::AnswerWhatWasAsked},
    {Line::GoBack, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "If the follower rejects them, lower its nextIndex and retry. Also retry if it does not reply."), cite::paper("5.3"), {}, Rule::FastBacktracking},
    {Line::CommitOwn, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Commit an entry from the current term once a majority stores it. This also commits all earlier entries."), cite::paper("5.4.2"), cite::dissertation("10.2.1"), Rule::CommitOwnTermOnly, Rule::OwnDiskCounts},
    {Line::Reply, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Reply to the client after its command has been applied."), cite::paper("5.3")},
    {Line::QuorumLost, Group::Leaders, QT_TRANSLATE_NOOP("ui::alight", "Step down if a majority does not reply within an election timeout."), {}, cite::dissertation("6.2"), Rule::CheckQuorum},

    {Line::VoteOld, Group::Votes, QT_TRANSLATE_NOOP("ui::alight", "Deny the vote if the candidate's term is out of date."), cite::paper("5.1")},
    {Line::VoteSticky, Group::Votes, QT_TRANSLATE_NOOP("ui::alight", "Deny the vote within the minimum election timeout of hearing from a leader."), cite::paper("6"), cite::dissertation("4.2.3"), Rule::LeaderStickiness},
    {Line::VoteTaken, Group::Votes, QT_TRANSLATE_NOOP("ui::alight", "Deny the vote if it has already gone to another candidate in this term."), cite::paper("5.2"), {}, Rule::OneVoteATerm},
    {Line::VoteBehind, Group::Votes, QT_TRANSLATE_NOOP("ui::alight", "Deny the vote if the candidate's log is less up-to-date. The last term decides; if it is equal, the length decides."), cite::paper("5.4.1"), {}, Rule::ElectionRestriction},
    {Line::VoteGiven, Group::Votes, QT_TRANSLATE_NOOP("ui::alight", "Otherwise, grant the vote."), cite::paper("5.2")},
    {Line::PreVoteAnswer, Group::Votes, QT_TRANSLATE_NOOP("ui::alight", "Deny a pre-vote if a leader is active. A pre-vote changes no term, vote or timer."), {}, cite::dissertation("9.6"), Rule::PreVote},

    {Line::AppendOld, Group::Appends, QT_TRANSLATE_NOOP("ui::alight", "Reject the request if the leader's term is out of date."), cite::paper("5.1")},
    {Line::AppendMismatch, Group::Appends, QT_TRANSLATE_NOOP("ui::alight", "Reject the request if the log has no entry that matches prevLogIndex and prevLogTerm."), cite::paper("5.3"), {}, Rule::LogMatchingCheck},
    {Line::AppendConflict, Group::Appends, QT_TRANSLATE_NOOP("ui::alight", "If an entry conflicts with a new one (same index, different term), truncate the log from there."), cite::paper("5.3"), {}, Rule::TruncateOnConflictOnly},
    {Line::AppendNew, Group::Appends, QT_TRANSLATE_NOOP("ui::alight", "Append the entries that are not in the log yet."), cite::paper("5.3")},
    {Line::AppendCommit, Group::Appends, QT_TRANSLATE_NOOP("ui::alight", "Advance commitIndex to the leader's, but not past the last entry that this request covers."), cite::paper("5.3"), {}, Rule::CommitWithinMatch},

    {Line::Snapshot, Group::Snapshots, QT_TRANSLATE_NOOP("ui::alight", "When the log grows too large, take a snapshot of the state machine."), cite::paper("7")},
    {Line::Compact, Group::Snapshots, QT_TRANSLATE_NOOP("ui::alight", "Once the snapshot is durable, discard the entries that it covers."), cite::paper("7"), {}, Rule::SnapshotNeedsDisk},
    {Line::SendSnapshot, Group::Snapshots, QT_TRANSLATE_NOOP("ui::alight", "If a follower needs discarded entries, send it the snapshot in chunks."), cite::paper("7")},
    {Line::InstallSnapshot, Group::Snapshots, QT_TRANSLATE_NOOP("ui::alight", "After the last chunk, load the snapshot into the state machine and discard the entries that it replaces."), cite::paper("7")},
    {Line::DamagedSnapshot, Group::Snapshots, QT_TRANSLATE_NOOP("ui::alight", "Discard a snapshot that was corrupted in transit.")},

    {Line::NewestMembers, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "Always use the latest configuration in the log, whether or not it is committed."), cite::paper("6")},
    {Line::CatchUp, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "Let a new node catch up as a learner before it becomes a voter."), cite::paper("6"), cite::dissertation("4.2.1"), Rule::CatchUpFirst},
    {Line::Joint, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "To change several voters, enter joint consensus: decisions need majorities of both the old and the new voters."), cite::paper("6"), {}, Rule::JointConsensus},
    {Line::Single, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "Adding or removing one voter needs no joint consensus, because the majorities overlap."), {}, cite::dissertation("4.1")},
    {Line::LeaveJoint, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "Once the joint configuration is committed, append the new configuration."), cite::paper("6")},
    {Line::OneChange, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "Reject a membership change until the previous one is committed."), {}, cite::dissertation("4.1"), Rule::OneChangeAtATime},
    {Line::OwnTermFirst, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "Reject a membership change until an entry from the current term is committed."), {}, cite::erratum("4.1"), Rule::OwnTermBeforeChange},
    {Line::RemovedLeader, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "A removed leader steps down once the new configuration is committed."), cite::paper("6"), cite::dissertation("4.2.2"), Rule::RemovedLeaderStepsDown},
    {Line::Transfer, Group::Members, QT_TRANSLATE_NOOP("ui::alight", "To transfer leadership, bring the target up to date, then tell it to start an election."), {}, cite::dissertation("3.10"), Rule::CatchUpBeforeTransfer},

    {Line::Forward, Group::Reads, QT_TRANSLATE_NOOP("ui::alight", "Forward client requests to the leader. (In the paper, the node redirects the client instead.)"), {}, cite::dissertation("6.2")},
    {Line::ReadIndex, Group::Reads, QT_TRANSLATE_NOOP("ui::alight", "ReadIndex: before serving a read, the leader confirms with a majority that it is still the leader."), cite::paper("8"), cite::dissertation("6.4"), Rule::ConfirmReads, Rule::OwnTermBeforeReads},
    {Line::ReadLease, Group::Reads, QT_TRANSLATE_NOOP("ui::alight", "Lease read: the leader replies on its own while no other leader can have been elected."), cite::paper("8"), cite::dissertation("6.4.1"), Rule::LeaseWithinTimeout},
    {Line::ReadLog, Group::Reads, QT_TRANSLATE_NOOP("ui::alight", "Log read: the read is appended and committed like any other command."), {}, cite::dissertation("6.4")},
    {Line::ReadLocal, Group::Reads, QT_TRANSLATE_NOOP("ui::alight", "Local read: any node replies from its own state machine. The result may be stale."), {}, cite::dissertation("6.4")},
    {Line::Session, Group::Reads, QT_TRANSLATE_NOOP("ui::alight", "Recognize a retried command by its serial number, and do not execute it again."), cite::paper("8"), cite::dissertation("6.3"), Rule::Sessions},
}};
// clang-format on

constexpr bool isInOrder()
{
    for (std::size_t i = 0; i < lineCount; ++i) {
        if (static_cast<std::size_t>(lines[i].line) != i)
            return false;
    }
    return true;
}
static_assert(isInOrder());

} // namespace

const std::array<LineInfo, lineCount>& page()
{
    return lines;
}

const LineInfo& info(Line line)
{
    return lines[static_cast<std::size_t>(line)];
}

QString words(Line line)
{
    return Tr::tr(info(line).words);
}

QString section(Line line)
{
    const LineInfo& found = info(line);
    const QString cited = text::citations(std::array{found.paper, found.dissertation});
    return cited.isEmpty() ? Tr::tr("not in the paper") : cited;
}

QString heading(Group group)
{
    switch (group) {
    case Group::State: return Tr::tr("STATE");
    case Group::Everybody: return Tr::tr("ALL NODES");
    case Group::Followers: return Tr::tr("FOLLOWERS");
    case Group::Candidates: return Tr::tr("CANDIDATES");
    case Group::Leaders: return Tr::tr("LEADERS");
    case Group::Votes: return Tr::tr("RECEIVING RequestVote");
    case Group::Appends: return Tr::tr("RECEIVING AppendEntries");
    case Group::Snapshots: return Tr::tr("SNAPSHOTS");
    case Group::Members: return Tr::tr("MEMBERSHIP AND LEADERSHIP");
    case Group::Reads: return Tr::tr("CLIENTS AND READS");
    }
    return {};
}

namespace {

bool isAlternativeTo(Line line, Rule rule)
{
    if (rule >= Rule::Votes1)
        return line == (rule >= Rule::Copies1 ? Line::CommitOwn : Line::Win);
    if (rule == Rule::AcceptOldTerm)
        return line == Line::AppendOld;
    static const raft::RuleBook basic = raft::rulesOf(raft::RuleSet::Basic);
    const Rule ofLine = isChange(rule) ? raft::ruleChangedBy(rule) : rule;
    return (info(line).rule == ofLine || info(line).second == ofLine) && basic.isOn(ofLine);
}

} // namespace

std::vector<Rule> alternativesTo(Line line, std::size_t voters)
{
    std::vector<Rule> all;
    for (const raft::RuleInfo& each : raft::allRulesAndChanges()) {
        if (isAlternativeTo(line, each.rule) && isWorthOffering(each.rule, voters))
            all.push_back(each.rule);
    }
    return all;
}

std::vector<Rule> deviationsAt(Line line, const raft::RuleBook& rules)
{
    std::vector<Rule> all = deviationsOf(rules);
    std::erase_if(all, [line](Rule rule) { return !isAlternativeTo(line, rule); });
    return all;
}

} // namespace ui::alight
