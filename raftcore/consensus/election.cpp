// SPDX-License-Identifier: MIT
#include "raftcore/consensus/raft.h"

#include "raftcore/consensus/assertions.h"
#include "raftcore/consensus/quorumrule.h"

#include <algorithm>

namespace raft {

// Only voters campaign. One that the latest configuration has dropped may be needed all the same, as long as that
// configuration is not committed: its log may be the only one that can win (dissertation §4.2.2).
bool Raft::mayCampaign() const
{
    if (m_hasForgotten || m_currentTerm.next().value() >= Term::limit)
        return false;
    if (configuration().isVoter(m_options.id) || m_isForced)
        return true;
    const std::size_t count = m_configurations.size();
    return count > 1 && configurationIndex() > m_commitIndex
        && m_configurations[count - 2].configuration.isVoter(m_options.id);
}

// How many of n voters make a quorum: for commitment, check-quorum and reads alike.
Needed Raft::needed() const
{
    return neededToCommit(m_options.rules);
}

Needed Raft::votesNeeded() const
{
    return neededToWin(m_options.rules);
}

// §5.2: increment currentTerm, vote for self, reset the election timer, ask all others.
void Raft::campaign(Step& step, const Why& why, bool transfer)
{
    RAFT_ASSERT(mayCampaign());
    RAFT_ASSERT(!std::holds_alternative<Leader>(m_role));
    stopAsking(step);
    step.out.emplace_back(TermChanged{m_currentTerm, m_currentTerm.next(), why});
    m_currentTerm = m_currentTerm.next();
    m_votedFor = m_options.id;
    m_termOrVoteChanged = true;
    m_mustDraw = true;
    m_heard.reset();
    Candidate candidate;
    candidate.transfer = transfer;
    changeRole(step, Role::Candidate, why, std::move(candidate));
    step.out.emplace_back(VoteDecided{m_options.id, m_currentTerm, true, false, why::OwnCandidacy{}});
    armElectionTimer(step);
}

// The heartbeat timer of a candidacy, by which those are asked again who have not answered.
void Raft::stopAsking(Step& step)
{
    const auto* candidate = std::get_if<Candidate>(&m_role);
    if (std::holds_alternative<PreCandidate>(m_role) || (candidate != nullptr && candidate->asked))
        step.out.emplace_back(SetTimer{Timer::Heartbeat, std::nullopt});
}

// The own vote is durable: it counts, and the others may be asked.
void Raft::beginAsking(Step& step)
{
    auto& candidate = std::get<Candidate>(m_role);
    candidate.asked = true;
    candidate.answers.emplace_back(m_options.id, true);
    // A node that is no voter any more may depend on a single one that is.
    const std::vector<NodeId> members = configuration().members();
    if (std::any_of(members.begin(), members.end(),
                    [&](const NodeId& id) { return id != m_options.id && configuration().isVoter(id); })) {
        askForVotes(step);
        armHeartbeatTimer(step);
    }
    tally(step);
}

void Raft::askForVotes(Step& step)
{
    const auto& candidate = std::get<Candidate>(m_role);
    for (const NodeId& peer : stillToAsk(candidate)) {
        step.out.emplace_back(Send{peer, RequestVote{m_currentTerm, m_options.id, m_log.lastIndex(),
                                                     m_log.lastTerm(), false, candidate.transfer}});
    }
}

// §5.2, §5.4.1: one vote a term, first come first served, and only for a log at least as up to date.
void Raft::requestVote(Step& step, const NodeId& from, const RequestVote& request)
{
    // Dissertation §4.2.3: who has just answered a leader gives nobody else its vote, in a term that it has learnt from an
    // answer either: a lease may rest on that.
    if (!request.transfer && !m_votedFor) {
        if (std::optional<Why> reason = reasonToStick(step, from)) {
            step.out.emplace_back(VoteDecided{from, request.term, false, false, std::move(*reason)});
            // A refusal holds for the whole term. While nobody leads it, the candidate may have the vote a little later.
            if (leader())
                reply(step, from, VoteRejected{m_currentTerm, *leader(), false});
            return;
        }
    }
    bool granted = false;
    Why why = reasonForVote(request, granted);
    step.out.emplace_back(VoteDecided{from, request.term, granted, false, std::move(why)});
    if (!granted) {
        reply(step, from, voteDenial(false));
        return;
    }
    RAFT_ASSERT(request.term == m_currentTerm);
    RAFT_ASSERT(!m_hasForgotten);
    if (m_votedFor != from) {
        m_votedFor = from;
        m_termOrVoteChanged = true;
    }
    if (!std::holds_alternative<Leader>(m_role) || !m_options.rules.isOn(Rule::LeaderStays))
        armElectionTimer(step);
    reply(step, from, VoteAccepted{m_currentTerm, false});
}

Why Raft::reasonForVote(const RequestVote& request, bool& granted) const
{
    granted = false;
    if (m_hasForgotten)
        return why::DiskReplaced{};
    if (m_votedFor && *m_votedFor != request.candidateId && m_options.rules.isOn(Rule::OneVoteATerm))
        return why::AlreadyVoted{*m_votedFor};
    Why why = reasonByLog(request, granted);
    if (granted && m_votedFor == request.candidateId)
        return why::VoteRepeated{}; // the answer may have been lost
    return why;
}

// §5.4.1: the later last term wins, then the longer log.
Why Raft::reasonByLog(const RequestVote& request, bool& granted) const
{
    const Term ownTerm = m_log.lastTerm();
    const Index ownIndex = m_log.lastIndex();
    granted = getsVote({request.lastLogTerm, request.lastLogIndex}, {ownTerm, ownIndex}, m_options.rules);
    if (granted)
        return why::LogUpToDate{request.lastLogTerm, request.lastLogIndex, ownTerm, ownIndex};
    return why::LogBehind{request.lastLogTerm, request.lastLogIndex, ownTerm, ownIndex};
}

void Raft::voteAnswered(Step& step, const NodeId& from, const RaftMessage& message, bool granted)
{
    auto* candidate = std::get_if<Candidate>(&m_role);
    if (candidate == nullptr)
        ignore(step, from, message, why::WrongRole{role()});
    else if (!candidate->asked)
        ignore(step, from, message, why::StaleReply{}); // nobody was asked in this term yet
    else if (countAnswer(step, *candidate, from, message, granted))
        tally(step);
}

// Only voters are counted, and each of them once: datagrams are doubled.
bool Raft::countAnswer(Step& step, Ballot& ballot, const NodeId& from, const RaftMessage& message, bool granted)
{
    if (!isAsked(ballot, from)) {
        ignore(step, from, message, why::NotVoter{from});
        return false;
    }
    if (granted && !m_options.rules.isOn(Rule::Shortcuts)) // A denial may have answered the request of an earlier term.
        std::erase(ballot.answers, std::pair(from, false));
    if (ballot.answerOf(from)) {
        if (m_options.rules.isOn(Rule::CountVotersOnce)) {
            ignore(step, from, message, why::AlreadyCounted{from});
            return false;
        }
        // As if another voter had said it: the next one that has not answered.
        for (const NodeId& voter : configuration().voters) {
            if (!ballot.answerOf(voter)) {
                ballot.answers.emplace_back(voter, granted);
                return true;
            }
        }
        return false;
    }
    ballot.answers.emplace_back(from, granted);
    if (const auto* denial = std::get_if<VoteRejected>(&message))
        noteAbstention(ballot, from, *denial);
    return true;
}

std::vector<NodeId> Raft::stillToAsk(const Ballot& ballot) const
{
    std::vector<NodeId> peers = recoveryConfiguration().members();
    std::erase_if(peers, [&](const NodeId& peer) { return !isAsked(ballot, peer) || ballot.answerOf(peer); });
    return peers;
}

why::ElectionLost Raft::reasonOfLoss(const Ballot& ballot) const
{
    const auto answerOf = [&](const NodeId& voter) { return ballot.answerOf(voter); };
    const std::vector<NodeId> voters = decidingVoters(configuration(), answerOf, votesNeeded());
    const auto refused = std::count_if(voters.begin(), voters.end(), [&](const NodeId& voter) { return !answerOf(voter).value_or(true); });
    return {static_cast<std::size_t>(refused), voters.size()};
}

void Raft::tally(Step& step)
{
    const auto& candidate = std::get<Candidate>(m_role);
    switch (stateOf(candidate)) {
    case QuorumState::Pending:
        return;
    case QuorumState::Won:
        becomeLeader(step);
        return;
    case QuorumState::Lost:
        // In Figure 2 it remains a candidate until it times out or hears from a leader.
        // The same term goes on, and with it the vote: clearing it would allow a second one.
        if (m_options.rules.isOn(Rule::Shortcuts))
            becomeFollower(step, std::nullopt, reasonOfLoss(candidate));
        return;
    }
}

void Raft::becomeLeader(Step& step)
{
    RAFT_ASSERT(m_votedFor == m_options.id);
    RAFT_ASSERT(m_durability.isDurable(promisedTermAndVote()));
    const why::ElectionWon why{votesGranted(), votesNeeded()(configuration().voters.size())};
    lead(step, why, m_isForced || !std::get<Candidate>(m_role).abstentions.empty(), {});
}

void Raft::assumeLeadership(Time now, const std::map<NodeId, Index>& nextIndex, Effects& out)
{
    if (m_votedFor != m_options.id || m_currentTerm.isZero() || role() != Role::Follower)
        return;
    Step step = beginStep(now, out);
    lead(step, why::Started{}, false, nextIndex);
    finishStep(step);
}

void Raft::lead(Step& step, const Why& why, bool readmitsEarly, const std::map<NodeId, Index>& nextIndex)
{
    // Figure 2: nextIndex starts after the own last entry, matchIndex at 0.
    Leader leader;
    leader.readmitsEarly = readmitsEarly;
    for (const NodeId& peer : configuration().members()) {
        if (peer == m_options.id)
            continue;
        Progress& progress = leader.progress.emplace_back();
        progress.peer = peer;
        progress.next = m_log.lastIndex().next();
        if (const auto given = nextIndex.find(peer); given != nextIndex.end() && !given->second.isZero())
            progress.next = std::min(progress.next, given->second);
    }
    changeRole(step, Role::Leader, why, std::move(leader));
    step.out.emplace_back(SetTimer{Timer::Election, std::nullopt});
    auto& self = std::get<Leader>(m_role);
    for (const Progress& progress : self.progress)
        noteProgress(step, progress);
    // §8: a blank entry at the start of the term lets everything before it commit.
    if (m_options.rules.isOn(Rule::NoOpAtTermStart))
        appendNoOp(step);
    // §5.2: word of the new leader goes out at once, with the entry or without.
    beginRound(step);
    for (Progress& progress : self.progress) {
        if (progress.next <= m_log.lastIndex())
            replicateTo(step, progress);
        else
            sendHeartbeat(step, progress);
    }
    armHeartbeatTimer(step);
    armQuorumTimer(step);
    continueChange(step); // a joint configuration that it found committed in its log is to be left
}

void Raft::appendNoOp(Step& step)
{
    auto noOp = std::make_shared<Entry>();
    noOp->term = m_currentTerm;
    noOp->type = EntryType::NoOp;
    noOp->data = m_noOpData;
    std::get<Leader>(m_role).uncommittedBytes += encodedSize(*noOp);
    appendToLog(step, std::move(noOp));
    persist(step);
}

// Figure 2 has no no-op entry, but what it does not cover needs an entry of the leader's term: reads, membership
// changes, and the answer to a client of an earlier leader. With shortcuts on and the no-op off they wait for a client,
// which shows what the no-op is for.
bool Raft::appendsNoOpOnDemand() const
{
    return !m_options.rules.isOn(Rule::NoOpAtTermStart) && !m_options.rules.isOn(Rule::Shortcuts);
}

void Raft::demandNoOp(Time now, Effects& out)
{
    if (role() != Role::Leader || isStopped())
        return;
    Step step = beginStep(now, out);
    demandNoOp(step);
    finishStep(step);
}

void Raft::demandNoOp(Step& step)
{
    if (!appendsNoOpOnDemand() || m_log.lastTerm() == m_currentTerm || std::get<Leader>(m_role).transfer)
        return;
    appendNoOp(step);
    replicate(step);
}

} // namespace raft
