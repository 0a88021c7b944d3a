// SPDX-License-Identifier: MIT
#include "raftcore/consensus/raft.h"

#include <algorithm>

namespace raft {

// The election timer ran out. Dissertation §9.6: a node raises its term, which deposes any leader, only when a
// majority says beforehand that it would vote for it.
void Raft::askBeforehand(Step& step)
{
    if (std::holds_alternative<Leader>(m_role) || !mayCampaign())
        return;
    const Duration waited = std::max(Duration(0), step.now - m_electionArmedAt);
    const why::ElectionTimeout why{waited, leader().value_or(NodeId())};
    if (!m_options.rules.isOn(Rule::PreVote))
        return campaign(step, why, false);
    stopAsking(step);
    m_mustDraw = true;
    m_heard.reset();
    changeRole(step, Role::PreCandidate, why, PreCandidate{});
    step.out.emplace_back(VoteDecided{m_options.id, m_currentTerm.next(), true, true, why::OwnCandidacy{}});
    std::get<PreCandidate>(m_role).answers.emplace_back(m_options.id, true);
    armElectionTimer(step);
    sendPreVotes(step);
    armHeartbeatTimer(step);
    tallyPreVotes(step);
}

void Raft::sendPreVotes(Step& step)
{
    const auto& candidate = std::get<PreCandidate>(m_role);
    for (const NodeId& peer : stillToAsk(candidate)) {
        step.out.emplace_back(Send{peer, RequestVote{m_currentTerm.next(), m_options.id, m_log.lastIndex(),
                                                     m_log.lastTerm(), true, false}});
    }
}

// Changes nothing here: no term, no vote, no timer. A grant bears the asked term, a refusal the own one, from
// which a candidate of an older term learns.
void Raft::preVote(Step& step, const NodeId& from, const RequestVote& request)
{
    // A server that was down while it was removed would ask for ever. Its leader tells it what those are told who leave. Not
    // when its term is ahead: then its answer would depose whoever tells it.
    if (std::holds_alternative<Leader>(m_role) && !configuration().isMember(from) && configurationIndex() <= m_commitIndex
        && request.term <= m_currentTerm.next() && progressOf(from) == nullptr)
        trackLeaver(from);
    bool granted = false;
    Why why;
    if (m_hasForgotten)
        why = why::DiskReplaced{};
    else if (std::optional<Why> reason = reasonToDenyPreVote(step, from))
        why = std::move(*reason);
    else if (request.term <= m_currentTerm)
        why = why::TermNotAhead{request.term, m_currentTerm};
    else
        why = reasonByLog(request, granted);
    step.out.emplace_back(VoteDecided{from, request.term, granted, true, std::move(why)});
    if (granted)
        step.out.emplace_back(Send{from, VoteAccepted{request.term, true}});
    else
        reply(step, from, voteDenial(true));
}

void Raft::preVoteAnswered(Step& step, const NodeId& from, const RaftMessage& message, bool granted)
{
    auto* candidate = std::get_if<PreCandidate>(&m_role);
    if (candidate == nullptr)
        ignore(step, from, message, why::WrongRole{role()});
    else if (granted && termOf(message) != m_currentTerm.next())
        ignore(step, from, message, why::StaleReply{}); // of an earlier campaign
    else if (countAnswer(step, *candidate, from, message, granted))
        tallyPreVotes(step);
}

void Raft::tallyPreVotes(Step& step)
{
    const auto& candidate = std::get<PreCandidate>(m_role);
    switch (stateOf(candidate)) {
    case QuorumState::Pending:
        return;
    case QuorumState::Won:
        campaign(step, why::PreVoteWon{votesGranted(), votesNeeded()(configuration().voters.size())}, false);
        return;
    case QuorumState::Lost:
        becomeFollower(step, std::nullopt, reasonOfLoss(candidate));
        return;
    }
}

bool Raft::areVotersSticky() const { return m_options.rules.isOn(Rule::LeaderStickiness); }

// Dissertation §4.2.3: a leader that is heard is not to be disturbed by anybody else's candidacy. Who has just come up
// may have answered one right before it went down, and a lease may rest on that (§6.4.1).
std::optional<Why> Raft::reasonToStick(const Step& step, const NodeId& candidate) const
{
    if (!areVotersSticky())
        return std::nullopt;
    if (std::optional<Why> reason = activeLeader(step, candidate))
        return reason;
    if (m_heard && m_heard->leader.isEmpty() && step.now - m_heard->at < m_options.electionTimeoutMin)
        return why::Started{};
    return std::nullopt;
}

// Dissertation §9.6: a node denies a pre-vote while it hears a leader. A pre-vote also predicts the real vote, so a
// sticky node denies it just after a start too.
std::optional<Why> Raft::reasonToDenyPreVote(const Step& step, const NodeId& candidate) const
{
    if (areVotersSticky())
        return reasonToStick(step, candidate);
    return m_options.has(OldBehavior::LenientPreVotes) ? std::nullopt : activeLeader(step, candidate);
}

// A leader is active if it is this node, or if this node has heard it within the minimum election timeout. The candidate
// does not count, because its request shows that it has stepped down.
std::optional<Why> Raft::activeLeader(const Step& step, const NodeId& candidate) const
{
    const Duration window = m_options.electionTimeoutMin;
    if (std::holds_alternative<Leader>(m_role))
        return why::LeaderAlive{m_options.id, Duration(0), window};
    if (!m_heard || m_heard->leader.isEmpty() || m_heard->leader == candidate)
        return std::nullopt;
    const Duration ago = step.now - m_heard->at;
    if (ago >= window)
        return std::nullopt;
    return why::LeaderAlive{m_heard->leader, ago, window};
}

} // namespace raft
