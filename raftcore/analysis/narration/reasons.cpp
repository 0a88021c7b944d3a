// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/reasons.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/rejectiontext.h"
#include "raftcore/analysis/narration/text.h"

#include <utility>

namespace ui::reasons {

using namespace raft;
using alight::Line;

namespace {

Text withoutFullStop(const Text& sentence)
{
    constexpr std::string_view wideStop = "。";
    std::string_view words = sentence;
    while (words.ends_with('.') || words.ends_with(wideStop))
        words.remove_suffix(words.ends_with('.') ? 1 : wideStop.size());
    return Text(words);
}

// One row for each reason. There is deliberately no catch-all, so a reason without a row does not compile.
class Table {
    RAFT_TR_CONTEXT(ui::reasons)

public:
    Table(const trace::EventBody* event, bool wantsText) : m_event(event), m_wantsText(wantsText) { }

    bool isPreVote() const
    {
        const auto* vote = in<VoteDecided>();
        const auto* change = in<RoleChanged>();
        return (vote != nullptr && vote->pre) || (change != nullptr && change->to == Role::PreCandidate);
    }

    // Terms and elections

    Info operator()(const why::HigherTerm& w) const
    {
        return {say(RAFT_TR_NOOP("a message from %1 has term %2, higher than its own term %3"), w.from,
                    w.messageTerm, w.ownTerm),
                cite::paper("5.1"), Rule::StepDownOnHigherTerm,
                lineIf(in<TermChanged>() != nullptr, Line::HigherTerm),
                say(RAFT_TR_NOOP("A leader that sees a higher term steps down at once. Terms are how a node "
                                 "learns that it is out of date."))};
    }
    Info operator()(const why::StaleTerm& w) const
    {
        const Text clause =
            say(RAFT_TR_NOOP("the message is from term %1, but the receiver is already in term %2"),
                w.messageTerm, w.ownTerm);
        if (isIgnoredReply())
            return {clause, cite::paper("5.1"), Rule::IgnoreStaleReplies, Line::StaleAnswer};
        return {
            clause,
            cite::paper("5.1"),
            {},
            in<VoteDecided>() != nullptr ? Line::VoteOld : Line::AppendOld,
            say(RAFT_TR_NOOP(
                "A request from an earlier term is rejected. The reply tells the sender the current term."))};
    }
    Info operator()(const why::ElectionTimeout& w) const
    {
        // The node records how long its timer ran, by a clock that may drift. The silence may be longer.
        const Text clause = w.leader.isEmpty()
            ? say(RAFT_TR_NOOP("its election timer ran for %1 by its own clock without word from a leader"),
                  w.waited)
            : say(RAFT_TR_NOOP("its election timer ran for %2 by its own clock without word from %1"),
                  w.leader, w.waited);
        const auto* change = in<RoleChanged>();
        Line line = Line::RaiseTerm;
        if (change != nullptr)
            line = change->from == Role::Candidate ? Line::TryAgain : Line::TimerRanOut;
        if (isPreVote())
            return {
                clause, cite::dissertation("9.6"), Rule::PreVote, line,
                say(RAFT_TR_NOOP(
                    "With PreVote, a node keeps its term until a majority says that it would vote for it."))};
        return {clause, cite::paper("5.2"), Rule::RandomTimeouts, line,
                say(RAFT_TR_NOOP("When its election timer expires, a node increments its term, votes for "
                                 "itself and requests votes from the others."))};
    }
    Info operator()(const why::ElectionWon& w) const
    {
        if (w.votes < w.needed)
            return {say(
                RAFT_TR_NOOP("it wins without a majority (got %1, normally needs %2) because other voters "
                             "lost their disks"),
                w.votes, w.needed)};
        return {say(RAFT_TR_NOOP("it has enough votes (got %1, needed %2)"), w.votes, w.needed),
                cite::paper("5.2"), Rule::StrictMajority, Line::Win};
    }
    Info operator()(const why::ElectionLost& w) const
    {
        return {
            say(RAFT_TR_NOOP("%1 of %2 voters denied its request, so it cannot win"), w.refused, w.voters),
            {},
            {},
            Line::GiveUp};
    }
    Info operator()(const why::LeaderFound& w) const
    {
        return {say(RAFT_TR_NOOP("%1 is already the leader of term %2"), w.leader, w.term),
                cite::paper("5.2"),
                {},
                Line::Yield};
    }
    Info operator()(const why::OwnCandidacy&) const
    {
        return {say(RAFT_TR_NOOP("a candidate votes for itself")),
                cite::paper("5.2"),
                {},
                isPreVote() ? Line::AskFirst : Line::OwnVote};
    }
    Info operator()(const why::LogUpToDate& w) const
    {
        if (w.candidateIndex.isZero() && w.ownIndex.isZero())
            return {say(RAFT_TR_NOOP("both logs are empty")), cite::paper("5.2"), Rule::ElectionRestriction};
        const bool isStale = std::pair(w.candidateTerm, w.candidateIndex) < std::pair(w.ownTerm, w.ownIndex);
        const char* clause = isStale
            ? RAFT_TR_NOOP(
                  "the candidate's log (last term %1, index %2) is less up-to-date than its own (last "
                  "term %3, index %4), but the election restriction is off or changed")
            : RAFT_TR_NOOP(
                  "the candidate's log (last term %1, index %2) is at least as up-to-date as its own "
                  "(last term %3, index %4)");
        return {say(clause, w.candidateTerm, w.candidateIndex, w.ownTerm, w.ownIndex), cite::paper("5.4.1"),
                Rule::ElectionRestriction};
    }
    Info operator()(const why::LogBehind& w) const
    {
        // Another program's log may give only the terms, or only the indexes.
        if (w.ownIndex.isZero() && w.candidateTerm < w.ownTerm)
            return {say(RAFT_TR_NOOP("the candidate's last entry is older than its own (term %1, not %2)"),
                        w.candidateTerm, w.ownTerm),
                    cite::paper("5.4.1"), Rule::ElectionRestriction};
        if (w.ownTerm.isZero() && w.candidateIndex < w.ownIndex)
            return {say(RAFT_TR_NOOP("the candidate's log is shorter than its own (last index %1, not %2)"),
                        w.candidateIndex, w.ownIndex),
                    cite::paper("5.4.1"), Rule::ElectionRestriction};
        if (std::pair(w.candidateTerm, w.candidateIndex) >= std::pair(w.ownTerm, w.ownIndex))
            return {
                say(RAFT_TR_NOOP(
                        "the candidate's log (last term %1, index %2) is at least as up-to-date as its own "
                        "(last term %3, index %4), but a changed line asks for something else"),
                    w.candidateTerm, w.candidateIndex, w.ownTerm, w.ownIndex),
                cite::paper("5.4.1"), Rule::ElectionRestriction, lineIf(!isPreVote(), Line::VoteBehind)};
        return {
            say(RAFT_TR_NOOP("the candidate's log (last term %1, index %2) is less up-to-date than its own "
                             "(last term %3, index %4)"),
                w.candidateTerm, w.candidateIndex, w.ownTerm, w.ownIndex),
            cite::paper("5.4.1"), Rule::ElectionRestriction, lineIf(!isPreVote(), Line::VoteBehind),
            say(RAFT_TR_NOOP(
                "The log with the higher last term is more up-to-date; if the terms are equal, the "
                "longer one is. This check ensures that a new leader has every committed entry."))};
    }
    Info operator()(const why::VoteRepeated&) const
    {
        return {say(RAFT_TR_NOOP("it has already voted for this candidate in this term")), cite::paper("5.2"),
                Rule::OneVoteATerm};
    }
    Info operator()(const why::AlreadyVoted& w) const
    {
        return {
            say(RAFT_TR_NOOP("it has already voted for %1 in this term"), w.votedFor), cite::paper("5.2"),
            Rule::OneVoteATerm, Line::VoteTaken,
            say(RAFT_TR_NOOP("A node has one vote per term, so two candidates cannot both get a majority."))};
    }
    Info operator()(const why::AlreadyCounted& w) const
    {
        return {say(RAFT_TR_NOOP("it has already counted the reply from %1"), w.voter), cite::paper("5.2"),
                Rule::CountVotersOnce, Line::CountOnce};
    }
    Info operator()(const why::NotVoter& w) const
    {
        return {say(RAFT_TR_NOOP("%1 is not a voter"), w.sender)};
    }
    Info operator()(const why::WrongRole& w) const
    {
        return {say(RAFT_TR_NOOP("a %1 has no use for this message"), w.role),
                {},
                {},
                lineIf(isIgnoredReply(), Line::StaleAnswer)};
    }
    Info operator()(const why::SameTermLeader& w) const
    {
        return {say(RAFT_TR_NOOP("%1 also claims to be the leader of term %2, which Raft never allows"),
                    w.from, w.term),
                cite::paper("5.2")};
    }
    Info operator()(const why::Overtaken& w) const
    {
        return {say(RAFT_TR_NOOP("the term changed from %1 to %2 while the reply waited for the disk"),
                    w.replyTerm, w.ownTerm)};
    }
    Info operator()(const why::PreVoteOff&) const
    {
        return {say(RAFT_TR_NOOP("PreVote is off on this node")), cite::dissertation("9.6"), Rule::PreVote};
    }
    Info operator()(const why::PreVoteWon& w) const
    {
        if (w.votes < w.needed)
            return {
                say(RAFT_TR_NOOP("it proceeds without a majority of pre-votes (got %1, normally needs %2) "
                                 "because other voters lost their disks"),
                    w.votes, w.needed),
                {},
                {},
                lineIf(in<TermChanged>() != nullptr, Line::RaiseTerm)};
        return {say(RAFT_TR_NOOP("it has enough pre-votes (got %1, needed %2)"), w.votes, w.needed),
                cite::dissertation("9.6"), Rule::PreVote,
                lineIf(in<TermChanged>() != nullptr, Line::RaiseTerm),
                say(RAFT_TR_NOOP("Only now does the node increment its term and request real votes. A node "
                                 "that cannot win never disrupts the cluster."))};
    }
    Info operator()(const why::TermNotAhead& w) const
    {
        return {say(RAFT_TR_NOOP("the pre-vote is for term %1, but the voter is already in term %2"),
                    w.candidateTerm, w.ownTerm),
                cite::dissertation("9.6"), Rule::PreVote};
    }
    Info operator()(const why::LeaderAlive& w) const
    {
        const Text clause = w.leader.isEmpty() ? say(RAFT_TR_NOOP("it still has a leader"))
            : w.heardAgo == Duration::zero()
            ? say(RAFT_TR_NOOP("%1 is the leader"), w.leader)
            : say(RAFT_TR_NOOP(
                      "it heard from leader %1 only %2 ago, within the minimum election timeout of %3"),
                  w.leader, w.heardAgo, w.window);
        if (const auto* vote = in<VoteDecided>(); vote != nullptr && vote->pre)
            return {clause, cite::dissertation("9.6"), Rule::PreVote, Line::PreVoteAnswer,
                    say(RAFT_TR_NOOP(
                        "Nodes deny pre-votes while they hear from a leader. A node therefore cannot "
                        "start an election while a majority hears the leader."))};
        return {clause, cite::dissertation("4.2.3"), Rule::LeaderStickiness, Line::VoteSticky,
                say(RAFT_TR_NOOP(
                    "Nodes ignore a candidate's higher term and deny their votes while they hear from "
                    "a leader. A vote request therefore cannot depose a healthy leader."))};
    }
    Info operator()(const why::QuorumLost& w) const
    {
        return {
            say(RAFT_TR_NOOP("it heard from too few voters in the last %1 (%2 including itself, needed %3)"),
                w.window, w.heard, w.needed),
            cite::dissertation("6.2"), Rule::CheckQuorum, Line::QuorumLost,
            say(RAFT_TR_NOOP("Without a majority, a leader cannot commit. It steps down so that its "
                             "clients look for another leader instead of waiting."))};
    }

    // Replication and snapshots

    Info operator()(const why::Conflict& w) const
    {
        return {w.ownTerm == w.leaderTerm
                    ? say(RAFT_TR_NOOP("the message from %1 ends before index %2"), w.leader, w.index)
                    : say(RAFT_TR_NOOP("its entry %1 has term %2, but leader %3 has term %4 at that index"),
                          w.index, w.ownTerm, w.leader, w.leaderTerm),
                cite::paper("5.3"), Rule::TruncateOnConflictOnly, Line::AppendConflict};
    }
    Info operator()(const why::LogTooShort& w) const
    {
        return {say(RAFT_TR_NOOP("it has no entry %1, because its log ends at index %2"), w.prevLogIndex,
                    w.ownIndex),
                cite::paper("5.3"), Rule::LogMatchingCheck, Line::AppendMismatch};
    }
    Info operator()(const why::TermMismatch& w) const
    {
        return {say(RAFT_TR_NOOP("its entry %1 has term %2, but the leader's has term %3"), w.prevLogIndex,
                    w.ownTerm, w.prevLogTerm),
                cite::paper("5.3"), Rule::LogMatchingCheck, Line::AppendMismatch};
    }
    Info operator()(const why::BadEntries& w) const
    {
        return {say(RAFT_TR_NOOP("no leader could have sent an entry with term %1 at index %2"), w.term,
                    w.index)};
    }
    Info operator()(const why::QuorumReached& w) const
    {
        return {
            say(RAFT_TR_NOOP("entry %1 is stored on %2 (replicas: %3, needed: %4)"), w.index, w.nodes, w.have,
                w.needed),
            cite::paper("5.4.2"), Rule::CommitOwnTermOnly, Line::CommitOwn,
            say(RAFT_TR_NOOP(
                "An entry from the leader's current term is committed once a majority stores it, and so are "
                "all earlier entries. Followers learn this from the next AppendEntries."))};
    }
    Info operator()(const why::LeaderCommit& w) const
    {
        return {say(RAFT_TR_NOOP("%1 has committed up to index %2, and their logs match up to index %3"),
                    w.leader, w.leaderCommit, w.matched),
                cite::paper("5.3"), Rule::CommitWithinMatch, Line::AppendCommit};
    }
    Info operator()(const why::RecoveredCommit& w) const
    {
        return {
            say(RAFT_TR_NOOP("commit index %1 was saved on its disk"), w.index), {}, Rule::SaveCommitIndex};
    }
    Info operator()(const why::StaleReply& w) const
    {
        return {w.index == w.expected
                    ? say(RAFT_TR_NOOP("the message is out of date"))
                    : say(RAFT_TR_NOOP("the message is out of date (it refers to index %1, not %2)"), w.index,
                          w.expected),
                {},
                {},
                lineIf(isIgnoredReply(), Line::StaleAnswer)};
    }
    Info operator()(const why::LogSize& w) const
    {
        return {say(RAFT_TR_NOOP("the log has reached its snapshot threshold (entries: %1, bytes: %2)"),
                    w.entries, w.bytes),
                cite::paper("7")};
    }
    Info operator()(const why::FollowerBehind& w) const
    {
        return {say(RAFT_TR_NOOP("%1 needs entry %2, but the leader's log now starts at index %3"), w.peer,
                    w.next, w.firstIndex),
                cite::paper("7")};
    }
    Info operator()(const why::SnapshotDamaged& w) const
    {
        return {say(RAFT_TR_NOOP("the snapshot up to index %1 is corrupt"), w.index),
                {},
                {},
                Line::DamagedSnapshot};
    }
    Info operator()(const why::NothingToSnapshot& w) const
    {
        return {say(RAFT_TR_NOOP("it has applied nothing since the snapshot at index %1"), w.index)};
    }

    // Membership and leadership transfer

    Info operator()(const why::TransferAsked& w) const
    {
        return {say(RAFT_TR_NOOP("%1, the leader of term %2, asked it to take over"), w.leader, w.term),
                cite::dissertation("3.10"),
                {},
                lineIf(in<TermChanged>() != nullptr, Line::RaiseTerm),
                say(RAFT_TR_NOOP("A leadership transfer is fast because the target does not wait for its "
                                 "election timer, and the others vote even though they have a leader."))};
    }
    Info operator()(const why::Transferring& w) const
    {
        return {say(RAFT_TR_NOOP("a leadership transfer to %1 is in progress"), w.to),
                cite::dissertation("3.10")};
    }
    Info operator()(const why::NotCaughtUp& w) const
    {
        if (in<MembersChanging>() != nullptr)
            return {say(RAFT_TR_NOOP("%1 is still recovering from a lost disk"), w.peer)};
        return {say(RAFT_TR_NOOP("%1 has the log up to index %2, but the leader's log ends at index %3"),
                    w.peer, w.match, w.last),
                cite::dissertation("3.10"), Rule::CatchUpBeforeTransfer};
    }
    Info operator()(const why::LeaderUnknown& w) const
    {
        return {say(RAFT_TR_NOOP("it does not know %1 as its leader"), w.from), cite::dissertation("3.10")};
    }
    Info operator()(const why::RestOnItsWay& w) const
    {
        return {
            say(RAFT_TR_NOOP("%1 has the log up to index %2, and the entries up to index %3 are in flight"),
                w.peer, w.match, w.last),
            cite::dissertation("3.10"), Rule::CatchUpBeforeTransfer};
    }
    Info operator()(const why::TransferEnded& w) const
    {
        return {say(RAFT_TR_NOOP("a message from %1 shows that term %2 has begun"), w.leader, w.term),
                cite::dissertation("3.10")};
    }
    Info operator()(const why::Asked&) const { return {say(RAFT_TR_NOOP("it was told to do so"))}; }
    Info operator()(const why::Aborted&) const { return {say(RAFT_TR_NOOP("the request was canceled"))}; }
    Info operator()(const why::ChangePending& w) const
    {
        return {w.index <= w.commitIndex
                    ? say(RAFT_TR_NOOP("the previous membership change is still in progress"))
                    : say(RAFT_TR_NOOP("the membership change at index %1 is not known to be committed (the "
                                       "commit index is %2)"),
                          w.index, w.commitIndex),
                cite::dissertation("4.1"), Rule::OneChangeAtATime, Line::OneChange};
    }
    Info operator()(const why::NoCommitInTerm& w) const
    {
        return {say(RAFT_TR_NOOP("it has not yet committed an entry from term %1 (the commit index is %2)"),
                    w.term, w.commitIndex),
                cite::erratum("4.1"), Rule::OwnTermBeforeChange, Line::OwnTermFirst};
    }
    Info operator()(const why::BadMembers& w) const { return {text::rejection(w.detail)}; }
    Info operator()(const why::CatchUpFailed& w) const
    {
        return {say(RAFT_TR_NOOP("%1 did not catch up in time (round %2 took %3)"), w.peer, w.rounds, w.took),
                cite::dissertation("4.2.1"), Rule::CatchUpFirst};
    }
    Info operator()(const why::CaughtUp& w) const
    {
        if (w.rounds == 0)
            return {say(RAFT_TR_NOOP("%1 has the whole log"), w.peer), cite::dissertation("3.10"),
                    Rule::CatchUpBeforeTransfer};
        return {say(RAFT_TR_NOOP("round %1 of replication to %2 took %3, less than an election timeout"),
                    w.rounds, w.peer, w.took),
                cite::dissertation("4.2.1"), Rule::CatchUpFirst};
    }
    Info operator()(const why::ConfigurationChanged& w) const
    {
        return {w.index.isZero() ? say(RAFT_TR_NOOP("the initial configuration applies"))
                                 : say(RAFT_TR_NOOP("the configuration at index %1 applies"), w.index),
                cite::paper("6")};
    }
    Info operator()(const why::NotMember& w) const
    {
        return {
            say(RAFT_TR_NOOP("it is not a voter in the configuration committed at index %1"), w.index),
            cite::paper("6"), Rule::RemovedLeaderStepsDown, Line::RemovedLeader,
            say(RAFT_TR_NOOP("A removed leader keeps leading until the new configuration is committed."))};
    }

    // Clients

    Info operator()(const why::NoLeader& w) const
    {
        return {say(RAFT_TR_NOOP("no leader was found within %1"), w.waited)};
    }
    Info operator()(const why::NotLeader& w) const
    {
        return {w.leader.isEmpty() ? say(RAFT_TR_NOOP("it is not the leader and does not know who is"))
                                   : say(RAFT_TR_NOOP("it is not the leader; %1 is"), w.leader)};
    }
    Info operator()(const why::LogMoved& w) const
    {
        return {
            say(RAFT_TR_NOOP("the log ends at index %1 (term %2), not at the expected index %3 (term %4)"),
                w.lastIndex, w.lastTerm, w.expectedIndex, w.expectedTerm)};
    }
    Info operator()(const why::TooLarge& w) const
    {
        return {
            say(RAFT_TR_NOOP("the request needs %1 bytes, but only %2 fit in a packet"), w.bytes, w.limit)};
    }
    Info operator()(const why::Overloaded& w) const
    {
        return {say(RAFT_TR_NOOP("%1 bytes are still uncommitted, and %2 more would exceed the limit of %3"),
                    w.waitingBytes, w.bytes, w.limit)};
    }
    Info operator()(const why::TooManyWaiting& w) const
    {
        return {say(RAFT_TR_NOOP("too many requests are waiting (%1; the limit is %2)"), w.waiting, w.limit)};
    }
    Info operator()(const why::TimedOut& w) const
    {
        if (in<TransferChanged>() != nullptr)
            return {say(RAFT_TR_NOOP("the transfer timed out after %1"), w.waited),
                    cite::dissertation("3.10")};
        return {
            w.waited == Duration::zero()
                ? say(RAFT_TR_NOOP("a snapshot hides whether the request took effect"))
                : say(RAFT_TR_NOOP("the request timed out after %1 and may still take effect"), w.waited)};
    }
    Info operator()(const why::Overwritten& w) const
    {
        return {
            say(RAFT_TR_NOOP("a different entry, from term %1, was committed at index %2"), w.term, w.index),
            cite::paper("5.3")};
    }
    Info operator()(const why::OutOfOrder&) const
    {
        return {say(RAFT_TR_NOOP("a later append at the same node took effect first"))};
    }
    Info operator()(const why::NodeDown&) const { return {say(RAFT_TR_NOOP("the node is down"))}; }
    Info operator()(const why::NodeStopped&) const
    {
        return {say(RAFT_TR_NOOP("the node stopped before it could reply"))};
    }
    Info operator()(const why::NotCommitted& w) const
    {
        return {say(RAFT_TR_NOOP("index %1 is beyond the commit index, %2"), w.to, w.commitIndex)};
    }
    Info operator()(const why::BadRequest& w) const { return {text::rejection(w.detail)}; }
    Info operator()(const why::SessionUnknown& w) const
    {
        return {say(RAFT_TR_NOOP("session %1 has expired or never existed, so this attempt had no effect"),
                    w.session),
                cite::dissertation("6.3"), Rule::Sessions};
    }
    Info operator()(const why::LeaseExpired& w) const
    {
        return {say(RAFT_TR_NOOP("its lease expired %1 ago, so there may be a new leader"), w.since),
                cite::dissertation("6.4.1"), Rule::LeaseWithinTimeout};
    }
    Info operator()(const why::LeaderChanged& w) const
    {
        return {
            say(RAFT_TR_NOOP(
                    "the leader stepped down before enough voters confirmed the read (the term is now %1)"),
                w.term),
            cite::paper("8"), Rule::ConfirmReads};
    }
    Info operator()(const why::Retried& w) const
    {
        return {say(RAFT_TR_NOOP("the outcome was unknown, so the client retries with the same serial number "
                                 "(attempt %1)"),
                    w.attempt),
                cite::paper("8")};
    }

    // Processes, disks and forged messages

    Info operator()(const why::Unknown&) const { return {say(RAFT_TR_NOOP("the reason was not recorded"))}; }
    Info operator()(const why::Started&) const
    {
        if (const auto* change = in<RoleChanged>(); change != nullptr && change->to == Role::Leader)
            return {say(RAFT_TR_NOOP("it won this term before the run began"))};
        if (in<VoteDecided>() == nullptr)
            return {say(RAFT_TR_NOOP("it has just started"))};
        return {say(RAFT_TR_NOOP(
                    "it has just restarted, and may have heard from a leader right before it went down")),
                cite::dissertation("4.2.3"), Rule::LeaderStickiness, Line::VoteSticky};
    }
    Info operator()(const why::Killed&) const { return {say(RAFT_TR_NOOP("it was killed"))}; }
    Info operator()(const why::Shutdown&) const { return {say(RAFT_TR_NOOP("the cluster was closed"))}; }
    Info operator()(const why::CrashedAt& w) const
    {
        return {say(RAFT_TR_NOOP("it reached its crash point (%1)"), Narrator::crashPoint(w.point))};
    }
    Info operator()(const why::DiskFailed& w) const
    {
        return {say(RAFT_TR_NOOP("its disk failed: %1"), withoutFullStop(text::plain(w.error, 1'000)))};
    }
    Info operator()(const why::DiskReplaced& w) const
    {
        return {
            w.index.isZero()
                ? say(RAFT_TR_NOOP("it lost its disk, and cannot vote until it has recovered"))
                : say(RAFT_TR_NOOP("it has recovered the log up to index %1, and can vote again"), w.index)};
    }
    Info operator()(const why::ForgedTerm& w) const
    {
        return {say(RAFT_TR_NOOP("term %1 is implausibly high (a node in term %2 accepts terms up to %3)"),
                    w.messageTerm, w.ownTerm, w.highest)};
    }
    Info operator()(const why::ForgedSender& w) const
    {
        // Recordings of releases up to 0.3.0 give this reason for a genuine TimeoutNow.
        if (const auto* ignored = in<MessageIgnored>();
            ignored != nullptr && ignored->message == MessageKind::TimeoutNow && ignored->from == w.claimed)
            return (*this)(why::LeaderUnknown{w.claimed});
        return {say(RAFT_TR_NOOP("the message falsely claims to come from %1"), w.claimed)};
    }

private:
    template <class Body>
    const Body* in() const
    {
        return m_event != nullptr ? std::get_if<Body>(m_event) : nullptr;
    }

    bool isIgnoredReply() const
    {
        const auto* ignored = in<MessageIgnored>();
        return ignored != nullptr && ignored->message != MessageKind::AppendEntries
            && ignored->message != MessageKind::Heartbeat && ignored->message != MessageKind::InstallSnapshot
            && ignored->message != MessageKind::TimeoutNow;
    }

    static std::optional<Line> lineIf(bool applies, Line line)
    {
        return applies ? std::optional(line) : std::nullopt;
    }

    static Text word(const Text& words) { return words; }
    static Text word(Duration duration) { return text::duration(duration); }
    static Text word(Role role) { return Narrator::role(role); }
    static Text word(const std::vector<NodeId>& nodes) { return text::nodesInShort(nodes); }
    static Text word(const auto& value) { return text::of(value); }

    Text say(const char* source) const { return m_wantsText ? tr(source) : Text(); }
    template <class... Values>
    Text say(const char* source, const Values&... values) const
    {
        return m_wantsText ? tr(source).arg(word(values)...) : Text();
    }

    const trace::EventBody* m_event;
    bool m_wantsText;
};

} // namespace

const Why* whyOf(const trace::EventBody& body)
{
    if (const auto* reply = std::get_if<trace::Responded>(&body))
        return reply->why ? &*reply->why : nullptr;
    return visitSealed(
        [](const auto& event) -> const Why* {
            if constexpr (requires { static_cast<const Why*>(&event.why); })
                return &event.why;
            else
                return nullptr;
        },
        body);
}

Info of(const trace::EventBody& body)
{
    const Why* reason = whyOf(body);
    if (reason == nullptr)
        return {};
    const Table table(&body, true);
    Info info = visitSealed(table, *reason);
    if (table.isPreVote())
        info.citation = cite::dissertation("9.6");
    return info;
}

Info of(const Why& reason)
{
    return visitSealed(Table(nullptr, true), reason);
}

std::optional<Line> lineOf(const trace::EventBody& body)
{
    const Why* reason = whyOf(body);
    return reason != nullptr ? visitSealed(Table(&body, false), *reason).line : std::nullopt;
}

} // namespace ui::reasons
