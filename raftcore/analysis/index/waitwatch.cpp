// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/waitwatch.h"

#include <algorithm>
#include <array>

namespace raft::index {

using namespace trace;
using How = LeaderLoss::How;

namespace {

std::optional<How> resignationFor(const Why& reason)
{
    if (std::holds_alternative<why::HigherTerm>(reason))
        return std::nullopt;
    return std::holds_alternative<why::NotMember>(reason) ? How::Removed : How::SteppedDown;
}

} // namespace

void WaitWatch::forgetLinks()
{
    m_judge.reset();
    m_quorum.reset();
    m_reaches.clear();
    m_reachesMajority.clear();
    m_canLead.clear();
}

void WaitWatch::take(const Event& event)
{
    const EventClass type{event.body.index()};
    if (type.is<Started, Stopped, Paused, Resumed, ConfigurationTaken, FaultBegan, FaultHealed,
                RuleSwitched>())
        forgetLinks();
    if (type.is<EntryAppended, SnapshotNoted, TermChanged, RoleChanged>())
        m_canLead.clear();
    if (type.is<TermChanged, RoleChanged>())
        m_quorum.reset();
    if (type.is<Stopped, RoleChanged>()) {
        m_transfers.erase(event.node);
        m_campaigns.erase(event.node);
    }
    if (event.node.isEmpty())
        return;
    if (const auto* role = std::get_if<RoleChanged>(&event.body)) {
        takeRole(event.node, *role, event.t);
    } else if (const auto* vote = std::get_if<VoteDecided>(&event.body)) {
        takeVote(event.node, *vote, event.t);
    } else if (const auto* transfer = std::get_if<TransferChanged>(&event.body)) {
        if (transfer->what == TransferChanged::What::Begun)
            m_transfers[event.node] = transfer->to;
        else if (transfer->what == TransferChanged::What::GivenUp)
            m_transfers.erase(event.node);
    }
}

void WaitWatch::takeRole(const NodeId& id, const RoleChanged& role, Time now)
{
    if (role.from == Role::Learner || role.to == Role::Learner)
        forgetLinks();
    if (role.to == Role::Leader) {
        m_inherited[role.term] = node(id).endOfLog;
        m_resigned.erase(id);
    } else if (role.from == Role::Leader) {
        m_resigned[id] = resignationFor(role.why);
    }
    if (role.to == Role::Candidate)
        m_campaigns[id] = {role.term, false};
    else if (role.to == Role::PreCandidate)
        m_campaigns[id] = {role.term.next(), true};
    if (m_campaigns.contains(id))
        m_timeouts[id] = now;
}

void WaitWatch::takeVote(const NodeId& voter, const VoteDecided& vote, Time now)
{
    if (vote.candidate == voter
        && m_campaigns.contains(voter)) { // A candidate that times out keeps its role.
        m_campaigns[voter] = {vote.term, vote.pre};
        m_timeouts[voter] = now;
    }
    const bool isForLeader =
        std::holds_alternative<why::LeaderAlive>(vote.why) || std::holds_alternative<why::Started>(vote.why);
    if (m_election && vote.pre && !vote.granted && isForLeader && vote.term == m_election->term)
        m_election->peer = voter;
}

const Judge& WaitWatch::judge()
{
    return m_judge ? *m_judge : m_judge.emplace(m_cluster.judge());
}

bool WaitWatch::reaches(const NodeId& node, const NodeId& member)
{
    const auto [ruling, isNew] = m_reaches.try_emplace({node, member});
    if (isNew)
        ruling->second = this->node(node).configuration->isMember(member) && judge().reaches(node, member);
    return ruling->second;
}

bool WaitWatch::takesPartInElections(const NodeId& node)
{
    const auto reachesMajority = [this](const NodeId& id) {
        const auto [ruling, isNew] = m_reachesMajority.try_emplace(id);
        if (isNew) {
            const auto isReached = [&](const NodeId& voter) { return judge().reaches(id, voter); };
            ruling->second = judge().acknowledges(id, id).isInTouch()
                && judge().count(id, *this->node(id).configuration, isReached).isEnough();
        }
        return ruling->second;
    };
    const auto connects = [&](const NodeId& id) { return reachesMajority(id) && reaches(id, node); };
    return reachesMajority(node) || std::ranges::any_of(m_timeline->nodes(), connects, &NodeLife::id)
        || std::ranges::none_of(m_timeline->nodes(), reachesMajority, &NodeLife::id);
}

// ------------------------------------------------------------ under a leader that can commit

bool WaitWatch::isSlowLink(const NodeId& leader, const NodeId& peer)
{
    return peer != leader
        && (judge().links().effectOn(leader, peer, MessageKind::AppendEntries).state != LinkState::Working
            || judge().links().effectOn(peer, leader, MessageKind::EntriesAccepted).state
                != LinkState::Working);
}

const WaitWatch::Quorum& WaitWatch::quorumOf(const NodeId& leader)
{
    if (m_quorum && m_quorum->leader == leader)
        return *m_quorum;
    Quorum& quorum = m_quorum.emplace(Quorum{leader});
    const Configuration& members = *node(leader).configuration;
    const auto isSlowedBy = [this]<class Kind>(const NodeId& id) {
        return std::ranges::any_of(judge().links().all(), [&](const Fault* what) {
            return std::holds_alternative<Kind>(*what) && targetOf(*what) == id;
        });
    };
    for (const NodeObstacle& voter : judge().canCommit(leader, members).voters) {
        if (!voter.counts() && voter.obstacle != Obstacle::FailingDisk)
            continue;
        quorum.voters.push_back(voter.node);
        if (isSlowedBy.operator()<fault::SlowDisk>(voter.node))
            quorum.slowDisks.push_back(voter.node);
        if (isSlowLink(leader, voter.node))
            quorum.slowLinks.push_back(voter.node);
        if (isSlowedBy.operator()<fault::SlowNode>(voter.node))
            quorum.slowNodes.push_back(voter.node);
    }

    // What is slow matters only if the leader cannot do without it. If it can do without each kind, all count together.
    std::vector<NodeId> all;
    std::vector<std::vector<NodeId>*> harmless;
    const auto doesWithout = [&](const std::vector<NodeId>& slow) {
        return judge()
            .count(leader, members,
                   [&](const NodeId& id) {
                       return std::ranges::contains(quorum.voters, id) && !std::ranges::contains(slow, id);
                   })
            .isEnough();
    };
    const std::array kinds{&quorum.slowDisks, &quorum.slowLinks, &quorum.slowNodes};
    for (std::vector<NodeId>* slow : kinds) {
        all.append_range(*slow);
        if (doesWithout(*slow))
            harmless.push_back(slow);
    }
    if (harmless.size() < kinds.size() || doesWithout(all))
        std::ranges::for_each(harmless, [](std::vector<NodeId>* slow) { slow->clear(); });
    if (isSlowedBy.operator()<fault::SlowNode>(leader)
        && !std::ranges::contains(quorum.slowNodes, leader)) // Everything passes through it.
        quorum.slowNodes.push_back(leader);
    return quorum;
}

// By Log Matching, a log that has an entry of a term also has all that the leader of that term had before.
bool WaitWatch::contains(EndOfLog log, EndOfLog entry) const
{
    while (log.first > entry.first) {
        const auto earlier = m_inherited.find(log.first);
        if (earlier == m_inherited.end() || earlier->second.first >= log.first)
            return entry.second.isZero();
        log = earlier->second;
    }
    return log >= entry;
}

Wait WaitWatch::waitUnder(const NodeId& leader, const NodeId& writer)
{
    m_election.reset();
    const Node own = node(leader);
    Wait wait{.kind = Wait::Kind::Commit, .term = own.term, .node = leader, .timedOut = m_timeouts[leader]};
    if (const auto transfer = m_transfers.find(leader); transfer != m_transfers.end()) {
        wait.kind = Wait::Kind::Transfer;
        wait.peer = transfer->second;
        return wait;
    }
    if (!own.oldestUncommitted) {
        wait.peer = writer;
        wait.slowNodes = quorumOf(leader).slowNodes;
        return wait;
    }

    // A follower is ready if it has everything before the entry that waits.
    const Quorum& quorum = quorumOf(leader);
    const Index before = own.oldestUncommitted->index.previous();
    const EndOfLog inherited = m_inherited[own.term];
    const EndOfLog previous = before > inherited.second ? EndOfLog(own.term, before) : inherited;
    std::vector<NodeId> ready;
    std::optional<std::pair<Term, Index>> nearest;
    NodeId behind;
    for (const NodeId& voter : quorum.voters) {
        const std::pair<Term, Index> end = node(voter).endOfLog;
        if (contains(end, previous)) {
            ready.push_back(voter);
        } else if (end > nearest) {
            nearest = end;
            behind = voter;
        }
    }
    const auto isReady = [&ready](const NodeId& voter) { return std::ranges::contains(ready, voter); };
    if (nearest && !judge().count(leader, *own.configuration, isReady).isEnough()) {
        wait.kind = Wait::Kind::Repair;
        wait.peer = behind;
        return wait;
    }
    wait.disks = quorum.slowDisks;
    wait.links = quorum.slowLinks;
    wait.slowNodes = quorum.slowNodes;
    return wait;
}

// ------------------------------------------------------------ without one

bool WaitWatch::canLead(const NodeId& id)
{
    const auto [ruling, isNew] = m_canLead.try_emplace(id);
    if (isNew) {
        const Configuration& members = *node(id).configuration;
        ruling->second = members.isVoter(id) && judge().canWin(id, members).isPossible()
            && judge().canCommitOnceElected(id, members).isPossible();
    }
    return ruling->second;
}

// The pre-vote of a node that cannot win changes nothing, but its candidacy uses up a term.
Wait WaitWatch::latestCampaign(Term after)
{
    Wait latest{.kind = Wait::Kind::Election, .term = after};
    for (const auto& [id, campaign] : m_campaigns) {
        if (campaign.term > latest.term && judge().acknowledges(id, id).isInTouch()
            && (campaign.isPreVote ? canLead(id) : takesPartInElections(id)))
            latest = {.kind = latest.kind, .term = campaign.term, .node = id, .timedOut = m_timeouts[id]};
    }
    return latest;
}

// A leader that cannot commit, but whose heartbeats reach every node that could replace it.
NodeId WaitWatch::stuckLeader()
{
    const std::optional<NodeId>& leader = m_timeline->leadership().claims().back().leader;
    if (!leader || !judge().acknowledges(*leader, *leader).isInTouch())
        return {};
    const bool holdsAll = std::ranges::all_of(m_timeline->nodes(), [&](const NodeLife& life) {
        return life.id == *leader || !canLead(life.id)
            || (node(life.id).term <= node(*leader).term
                && judge().links().effectOn(*leader, life.id, MessageKind::Heartbeat).stoppedBy == nullptr);
    });
    return holdsAll ? *leader : NodeId();
}

Wait WaitWatch::waitWithoutLeader()
{
    const Term won = m_timeline->leadership().reigns().back().term;
    if (m_election && m_election->term <= won)
        m_election.reset();
    if (std::ranges::none_of(m_timeline->nodes(),
                             [this](const NodeLife& life) { return canLead(life.id); })) {
        m_election.reset();
        return {.hasOwnQuorums = node(m_timeline->leadership().reigns().back().leader).hasOwnQuorums};
    }
    if (Wait campaign = latestCampaign(m_election ? m_election->term : won); !campaign.node.isEmpty())
        m_election = std::move(campaign);
    return m_election ? *m_election : Wait{.kind = Wait::Kind::Timeout, .term = won, .node = stuckLeader()};
}

LeaderLoss WaitWatch::lossOf(const NodeId& leader, Term term)
{
    LeaderLoss loss{.leader = leader, .term = term};
    const Node own = node(leader);
    const Ruling ruling = judge().canCommit(leader, *own.configuration);
    const auto isEnough = [&](const Judge::Counts& counts) {
        return judge().count(leader, *own.configuration, counts).isEnough();
    };
    const auto wouldAcknowledge = [&](const NodeId& id) {
        const NodeObstacle voter = judge().acknowledges(id, leader);
        return voter.counts() || voter.obstacle == Obstacle::LaterTerm;
    };
    const auto isLinked = [&](const NodeId& id) {
        return id == leader
            || (judge().links().effectOn(leader, id, MessageKind::AppendEntries).stoppedBy == nullptr
                && judge().links().effectOn(id, leader, MessageKind::EntriesAccepted).stoppedBy == nullptr);
    };
    if (ruling.own.obstacle >= Obstacle::Paused) {
        loss.how = ruling.own.obstacle == Obstacle::Down ? How::Crashed : How::Paused;
    } else if (const auto transfer = m_transfers.find(leader); transfer != m_transfers.end()) {
        loss.how = How::HandedOver;
        loss.by = transfer->second;
    } else if (const std::optional<How> resigned = m_resigned[leader]) {
        loss.how = *resigned;
    } else if (own.term > term || isEnough(wouldAcknowledge)) {
        loss.how = How::Deposed;
        loss.higherTerm = own.term;
        for (const NodeId& voter :
             own.term > term ? std::vector<NodeId>() : ruling.votersWith(Obstacle::LaterTerm))
            loss.higherTerm = std::max(loss.higherTerm, node(voter).term);
        const auto& elections = m_timeline->leadership().elections();
        if (const auto began = elections.find(loss.higherTerm);
            began != elections.end() && !began->second.ballots.empty())
            loss.by = began->second.ballots.front().candidate;
    } else {
        loss.how = isEnough(isLinked) ? How::LostVoters : How::CutOff;
    }
    return loss;
}

} // namespace raft::index
