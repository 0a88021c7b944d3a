// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/leader.h"

#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/unseating.h"
#include "raftcore/trace/leadership.h"
#include "raftcore/trace/faultof.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::Reign, raft::index::Ruling;

bool isTransferring(const NodeState& leader)
{
    return leader.transfer && leader.transfer->isUnderWay();
}

bool hearsLeader(const ClusterState& state, const NodeState& node)
{
    const NodeState* leader = state.node(node.leader.value_or(NodeId()));
    if (node.role == Role::Leader)
        return true;
    if (!leads(leader) || leader->currentTerm != node.currentTerm)
        return false;
    const raft::index::Judge judge(state);
    // Entries reset its timer just as heartbeats do.
    const auto isRecentAppend = [&](const EndedPacket& each) {
        return !each.lost && each.packet.from == leader->id && each.packet.to == node.id && each.packet.msg
            && kindOf(*each.packet.msg) == MessageKind::AppendEntries && state.t - each.endedAt < state.tuningOf(node.id).electionTimeoutMin;
    };
    return judge.hears(node.id, *leader).counts()
        || (!leader->paused && judge.reaches(leader->id, node.id) && std::ranges::any_of(state.ended, isRecentAppend));
}

bool mayStillCommit(const Draft& draft, const NodeState& leader, Index index)
{
    const auto counts = [&](const NodeId& id) {
        const NodeState* voter = draft.state.node(id);
        return draft.judge.hasAcknowledged(id, leader, index)
            || (voter != nullptr && voter->currentTerm <= leader.currentTerm);
    };
    return leads(&leader) && leader.log.termAt(index) == leader.currentTerm
        && draft.judge.count(leader.id, leader.configuration, counts).isEnough();
}

const NodeState* leaderOrWhyNot(Draft& draft)
{
    const NodeState* leader = leaderInForce(draft.state);
    if (leader == nullptr) {
        draft.say(says::leaderless());
        answerNoLeader(draft);
    }
    return leader;
}

void tellFailedPreVote(Draft& draft, const NodeState& leader, std::uint64_t since)
{
    const Evidence& evidence = draft.evidence;
    const auto asksFirst = [](const Event& event) {
        return std::get<RoleChanged>(event.body).to == Role::PreCandidate;
    };
    const auto asked = evidence.event(evidence.last(evidence.all<RoleChanged>(), "pre-vote", asksFirst));
    if (asked && asked->n > since && draft.state.highestTerm == leader.currentTerm
        && evidence.last(evidence.all<TermChanged>(asked->node)) < asked->n
        && evidence.playhead - asked->t > usualVoteTime(evidence))
        draft.say(says::preVoteFailed(asked->node, {asked->n}));
}

void answerLeads(Draft& draft, const NodeState& leader)
{
    const Evidence& evidence = draft.evidence;
    const Reign* own = lastLeadership(evidence, draft.state.n, leader.id);
    if (own == nullptr || !leads(&leader))
        return;
    const auto campaign = lastCampaign(evidence, leader.id, own->elected);
    draft.say(campaign && evidence.run.knows(Known::Messages)
                  ? says::won(leader.id, own->term, {own->elected}, votesOf(evidence, *campaign))
                  : says::happenedAt({own->elected}, {own->elected}));
    const bool hasStayed = evidence.as<RoleChanged>(own->elected).value_or(RoleChanged()).from == Role::Leader;
    if (!evidence.run.knows(Known::Rules) || hasStayed)
        return;
    if (campaign)
        tellVoteForStaleLog(draft, *campaign);
    if (!draft.judge.canCommit(leader).isPossible()) // That matters more than how it came into office.
        return answerCannotCommit(draft, leader);

    const auto isDeaf = [&](const NodeId& id) {
        return draft.judge.hears(id, leader).obstacle == raft::index::Obstacle::RequestsStopped;
    };
    const Reign* previous = lastLeadership(evidence, own->elected - 1);
    const bool wasBlocked = tellTooFewRan(draft, previous, own->elected);
    if (previous != nullptr && previous->term < own->term) {
        // Its own victory is the verdict, so of a stale leader only the challenge remains to be told.
        const bool isNextTerm = previous->term.next() == own->term;
        if (isNextTerm || endOf(evidence, *previous) == 0)
            tellChallenge(draft, *previous);
        if (endOf(evidence, *previous) != 0)
            tellEndOfLeadership(draft, *previous);
        if (!isNextTerm && !wasBlocked)
            draft.say(says::termsWithoutWinner(previous->term, own->term));
        if (!wasBlocked)
            blameLackOfLeader(draft, previous, own->elected, own->from);
        blameEndOfLeadership(draft, *previous);
    }
    tellStartOfElection(draft, evidence.all<TermChanged>(leader.id).before(own->elected));
    tellFailedPreVote(draft, leader, own->elected);
    if (previous == nullptr || std::ranges::any_of(votersOf(leader.configuration), isDeaf))
        tellWhoHears(draft, leader);
}

void answerCannotCommit(Draft& draft, const NodeState& leader)
{
    const Ruling ruling = draft.judge.canCommit(leader);
    if (ruling.isPossible() && isTransferring(leader)) {
        draft.say(says::transferring(leader.id, leader.transfer->to));
        return tellObstacles(draft, leader.id, {draft.judge.acknowledges(leader.transfer->to, leader.id)});
    }
    tellLostDisks(draft);
    tellWhetherItCommits(draft, leader);
    if (const Reign* own = lastLeadership(draft.evidence, draft.state.n, leader.id);
        own && lastLeadership(draft.evidence, draft.state.n)->term > own->term)
        tellEndOfLeadership(draft, *own);
    if (ruling.own.counts())
        tellObstacles(draft, leader.id, ruling.voters);
    if (ruling.isPossible())
        return;
    tellSuccession(draft, leader);
    suggestElections(draft);
    draft.advise({Symptom::Kind::CannotCommit}); // Another leader will do.
    // Followers that still get its heartbeats elect no other leader, unless CheckQuorum makes it step down.
    const bool blocksPreVotes = isOn(draft.state, Rule::PreVote, {}) && ruling.count.have > 1
        && !ruling.votersWith(raft::index::Obstacle::RequestsStopped).empty();
    if ((blocksPreVotes || !ruling.votersWith(raft::index::Obstacle::RepliesStopped).empty())
        && !isOn(draft.state, Rule::CheckQuorum, leader.id)) {
        tellWhoHears(draft, leader);
        draft.blameWait({Symptom::Kind::CannotCommit}, draft.evidence.last(draft.evidence.all<FaultBegan>()),
                        leader.id, {Rule::CheckQuorum});
    }
    draft.blameNow({Symptom::Kind::CannotCommit, leader.id}, leader.id);
}

void answerTwoLeaders(Draft& draft, const NodeState& old)
{
    const ClusterState& state = draft.state;
    const NodeState* newest = state.leader();
    const Reign* leadership =
        newest != nullptr ? lastLeadership(draft.evidence, state.n, newest->id) : nullptr;
    if (leadership == nullptr || newest->currentTerm <= old.currentTerm || !leads(&old))
        return answerLeads(draft, old);
    draft.say(
        says::superseded(old.id, old.currentTerm, newest->id, newest->currentTerm, {leadership->elected}));
    const auto lacksVoters = [&](const NodeState& leader) {
        const Ruling ruling = draft.judge.canCommit(leader);
        return ruling.verdict == Ruling::No && !ruling.count.isEnough();
    };
    if (mayStillCommit(draft, old, old.commitIndex.next()))
        draft.say(says::mayStillCommit(old.id, old.commitIndex.next()));
    if (lacksVoters(old) && lacksVoters(*newest)) {
        draft.say(says::noneCanCommit({old.id, newest->id}));
        draft.advise({Symptom::Kind::CannotCommit});
    } else {
        tellWhetherItCommits(draft, old);
        if (!draft.judge.canCommit(*newest).isPossible())
            tellWhetherItCommits(draft, *newest);
    }
    tellSuccession(draft, old);
    if (state.violationCount == 0 && !draft.judge.canCommit(old).isPossible())
        draft.say(says::differentTerms());
    if (!old.paused && !newest->paused)
        tellObstacles(draft, newest->id, {draft.judge.hears(old.id, *newest)}, says::heartbeatsStopped);
    draft.blameNow({Symptom::Kind::Stale, old.id}, old.id, {Rule::CheckQuorum});
    if (const Reign* own = lastLeadership(draft.evidence, state.n, old.id))
        blameEndOfLeadership(draft, *own);
}

void answerNoLeaderHere(Draft& draft, const NodeState& node)
{
    const NodeState* leader = leaderInForce(draft.state);
    if (leader == nullptr)
        return answerNoLeader(draft);
    const raft::index::NodeObstacle hearing = draft.judge.hears(node.id, *leader);
    if (!hearing.counts() && node.leader == leader->id && hearsLeader(draft.state, node)) {
        draft.say(says::followsByEntries(node.id, leader->id, node.log.lastIndex(), leader->log.lastIndex()));
        return tellObstacles(draft, leader->id, {hearing}, says::heartbeatsStopped);
    }
    if (hearing.counts())
        draft.say(says::notFollowing(node.id, leader->id));
    if (const std::uint64_t latest =
            draft.evidence.last(draft.evidence.all<Started, PacketDelivered>(node.id));
        hearing.counts() && draft.evidence.as<Started>(latest))
        draft.say(says::happenedAt({latest}, {latest}));
    tellObstacles(draft, leader->id, {hearing}, says::heartbeatsStopped);
    if (const auto campaign =
            isCampaigning(node) ? lastCampaign(draft.evidence, node.id, draft.state.n) : std::nullopt) {
        tellCount(draft, *campaign);
        tellMissingVotes(draft, *campaign);
    } else if (node.electionTimer && node.electionTimer->deadline > draft.evidence.playhead
               && !draft.state.electionsByHand && !faultOf<fault::HoldTimer>(draft.state, node.id)) {
        draft.say(says::timerExpires(node.id, node.electionTimer->deadline - draft.evidence.playhead));
    }
    // Mending the link helps even if the node then deposes this leader.
    if (blockOf(draft.state, leader->id, node.id) != nullptr)
        draft.advise({.kind = Symptom::Kind::Blocked, .node = leader->id, .peer = node.id});
    draft.blameNow({.kind = Symptom::Kind::Unheard, .node = node.id, .peer = leader->id}, leader->id);
}

} // namespace ui::why
