// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/judge.h"

#include "raftcore/consensus/quorumrule.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

namespace {

// Of a node's faults of one kind, the newest counts.
template <class... Kind>
const Fault* newestFaultOn(const LinkFaults& faults, const NodeId& node)
{
    const auto found = std::find_if(faults.all().rbegin(), faults.all().rend(), [&](const Fault* what) {
        return (std::holds_alternative<Kind>(*what) || ...) && targetOf(*what) == node;
    });
    return found != faults.all().rend() ? *found : nullptr;
}

NodeObstacle worstOf(std::initializer_list<NodeObstacle> all)
{
    return std::ranges::max(all, {}, &NodeObstacle::obstacle);
}

NodeObstacle obstacleIf(bool applies, const NodeId& node, Obstacle obstacle)
{
    return {node, applies ? obstacle : Obstacle::None};
}

NodeObstacle obstacleOfTerm(const NodeId& id, const Judge::Node& node, Term term)
{
    const bool keepsRole = (node.role == Role::Leader || node.role == Role::Candidate)
        && !node.rules.isOn(Rule::StepDownOnHigherTerm);
    return worstOf({obstacleIf(node.term > term, id, Obstacle::LaterTerm),
                    obstacleIf(node.term < term && keepsRole, id, Obstacle::IgnoresTerms)});
}

NodeObstacle obstacleOfOffice(const NodeId& id, const Judge::Node& node, const NodeId& leader, Term term)
{
    const bool keepsOffice = node.term == term || node.rules.isOn(Rule::LeaderStays);
    return obstacleIf(id != leader && node.role == Role::Leader && keepsOffice, id, Obstacle::AlsoLeads);
}

NodeObstacle obstacleOfLink(const LinkEffect& link, const NodeId& node, Obstacle ifStopped)
{
    if (link.stoppedBy != nullptr)
        return {node, ifStopped, link.stoppedBy};
    const auto lossy =
        std::ranges::find_if(link.causes, [](const Fault* what) { return dropsPackets(*what); });
    if (link.arriving < 1)
        return {node, Obstacle::Lossy, lossy != link.causes.end() ? *lossy : link.causes.back()};
    return {node};
}

// Another program violates properties through its own bugs, and may do anything with what it has committed.
bool isBrokenOnPurpose(const ClusterState& state)
{
    return std::ranges::any_of(state.violations, [&](const Violated& each) {
        return each.assumption || !state.rulesEverOff.empty();
    });
}

// Raft::skips() makes such a voter acknowledge its last guarded entry, and never more. That lets the leader
// commit once, if its entry at that index is from its own term.
Obstacle obstacleOfCommits(const NodeState* voter, Index kept, const NodeState* leader)
{
    if (voter == nullptr || leader == nullptr || kept < leader->log.baseIndex())
        return Obstacle::None;
    if (leader->log.termAt(kept) == voter->log.termAt(kept))
        return Obstacle::None;
    const bool isOwnEntry =
        kept == leader->log.lastIndex().next() || leader->log.termAt(kept) == leader->currentTerm;
    return isOwnEntry && leader->commitIndex < kept ? Obstacle::KeepsCommits : Obstacle::OtherCommits;
}

bool needsSnapshot(const NodeId& follower, const NodeState* leader)
{
    return leader != nullptr && !leader->log.baseIndex().isZero()
        && std::ranges::any_of(leader->progress, [&](const ProgressView& each) {
               return each.state == ProgressState::Snapshot && each.peer == follower;
           });
}

// A voter that is being removed may still start elections (dissertation §4.2.2), and its timer shows that. A leader
// that removes itself has no timer, but gets one if it steps down before that is committed.
bool mayStartElection(const NodeState& node)
{
    return node.configuration.isVoter(node.id) || node.electionTimer
        || (node.role == Role::Leader && node.configurationIndex > node.commitIndex);
}

VoterCount countVoters(const Configuration& configuration, Needed needed, const Judge::Counts& counts)
{
    using enum VoterCount::Half;
    if (configuration.voters.empty()) // Another program's log may not reveal its voters.
        return {};
    const auto of = [&](const std::vector<NodeId>& voters, VoterCount::Half half) {
        return VoterCount{static_cast<std::size_t>(std::ranges::count_if(voters, counts)), voters.size(),
                          needed(voters.size()), half};
    };
    if (!configuration.isJoint())
        return of(configuration.voters, Only);
    return std::ranges::min({of(configuration.voters, New), of(configuration.outgoing, Old)}, {},
                            &VoterCount::surplus);
}

} // namespace

std::vector<NodeId> Ruling::votersWith(Obstacle obstacle) const
{
    std::vector<NodeId> found;
    for (const NodeObstacle& voter : voters) {
        if (voter.obstacle == obstacle)
            found.push_back(voter.node);
    }
    return found;
}

Judge::Judge(Nodes nodes, LinkFaults faults) : m_nodes(std::move(nodes)), m_faults(std::move(faults)) { }

Judge::Judge(const ClusterState& state, Duration usualVote)
    : m_nodes(
          [&state, usualVote, common = state.rules(), isBroken = isBrokenOnPurpose(state)](const NodeId& id) {
              const NodeState* node = state.node(id);
              if (node == nullptr)
                  return Node();
              const RaftTuning& tuning = node->ownTuning ? *node->ownTuning : state.tuning;
              return Node{node->currentTerm,
                          node->up,
                          node->paused,
                          node->hasLostDisk(),
                          node->ownRules.empty() ? common : state.rulesOf(id),
                          node->role,
                          isBroken ? node : nullptr,
                          node->role == Role::Leader ? node : nullptr,
                          {node->log.lastTerm(), node->log.lastIndex()},
                          node->votedFor,
                          state.electionsByHand ? Duration::max() : tuning.electionTimeoutMin - usualVote,
                          isBroken ? state.lastGuardedBy(*node) : Index()};
          })
    , m_faults(state, state.t)
    , m_dataCenters(&state.dataCenters)
{ }

Judge Judge::among(std::vector<NodeId> nodes) const
{
    Judge fewer = *this;
    fewer.m_nodes = [all = m_nodes, nodes = std::move(nodes)](const NodeId& id) {
        return std::ranges::contains(nodes, id) ? all(id) : Node();
    };
    return fewer;
}

// ------------------------------------------------------------ one node

NodeObstacle Judge::ownObstacle(const NodeId& id, bool waitsForDisk) const
{
    const Node node = m_nodes(id);
    if (!node.up || node.paused)
        return {id, node.up ? Obstacle::Paused : Obstacle::Down};
    if (node.hasLostDisk)
        return {id, Obstacle::LostDisk};
    if (const Fault* stall = waitsForDisk ? newestFaultOn<fault::StallDisk>(m_faults, id) : nullptr)
        return {id, Obstacle::StalledDisk, stall};
    const Fault* failure = newestFaultOn<fault::FullDisk, fault::BrokenDisk>(m_faults, id);
    return {id, failure != nullptr ? Obstacle::FailingDisk : Obstacle::None, failure};
}

NodeObstacle Judge::exchange(const NodeId& asker, const NodeId& voter, MessageKind request,
                             std::optional<MessageKind> reply) const
{
    if (asker == voter)
        return {voter};
    const NodeObstacle there =
        obstacleOfLink(m_faults.effectOn(asker, voter, request), voter, Obstacle::RequestsStopped);
    if (!reply || !there.counts())
        return there;
    return worstOf(
        {there, obstacleOfLink(m_faults.effectOn(voter, asker, *reply), voter, Obstacle::RepliesStopped)});
}

NodeObstacle Judge::hears(const NodeId& node, const NodeState& leader) const
{
    if (const NodeObstacle own = ownObstacle(node, false); own.obstacle >= Obstacle::Paused)
        return own;
    const Configuration& members = leader.configuration;
    const bool isAddressed = members.voters.empty() || members.isMember(node)
        || std::ranges::contains(leader.progress, node, &ProgressView::peer);
    return worstOf({obstacleIf(leader.paused, leader.id, Obstacle::Paused),
                    obstacleIf(!isAddressed, node, Obstacle::NotMember),
                    exchange(leader.id, node, MessageKind::Heartbeat, std::nullopt),
                    obstacleOfOffice(node, m_nodes(node), leader.id, leader.currentTerm),
                    obstacleOfTerm(node, m_nodes(node), leader.currentTerm)});
}

NodeObstacle Judge::acknowledges(const NodeId& node, const NodeId& leader) const
{
    const Node voter = m_nodes(node);
    const Node asker = m_nodes(leader);
    return worstOf(
        {ownObstacle(node, voter.rules.isOn(node == leader ? Rule::OwnDiskCounts : Rule::DurableEntries)),
         exchange(leader, node, MessageKind::AppendEntries, MessageKind::EntriesAccepted),
         needsSnapshot(node, asker.asLeader) && voter.endOfLog.second < asker.asLeader->log.baseIndex()
             ? exchange(leader, node, MessageKind::InstallSnapshot, std::nullopt)
             : NodeObstacle{node},
         obstacleOfOffice(node, voter, leader, asker.term),
         obstacleOfTerm(node, voter, asker.term),
         {node, obstacleOfCommits(voter.afterViolation, voter.lastGuarded, asker.afterViolation)}});
}

// How much longer than usual a node may take to store a vote and get a message across. A queue can grow to any length.
Duration Judge::addedDelay(const NodeId& from, const NodeId& to, MessageKind kind) const
{
    constexpr Duration unbounded = std::chrono::hours(1);
    const LinkEffect link = m_faults.effectOn(from, to, kind);
    if (link.rate != nullptr || newestFaultOn<fault::SlowNode>(m_faults, from) != nullptr)
        return unbounded;
    Duration sum =
        m_dataCenters != nullptr ? m_dataCenters->delayOfLink(from, to).value_or(Duration()) : Duration();
    if (link.delay != nullptr)
        sum = std::max(sum, link.delay->delay) + link.delay->jitter;
    if (const Fault* slow = newestFaultOn<fault::SlowDisk>(m_faults, from))
        sum += std::get<fault::SlowDisk>(*slow).latency;
    if (link.offset != nullptr)
        sum += link.offset->delay;
    if (link.reorder != nullptr)
        sum += link.reorder->atMost;
    for (const LinkEffect::ActingRule& each : link.slowingRules)
        sum += each.rule->delay;
    return sum;
}

NodeObstacle Judge::votesFor(const NodeId& voter, const NodeId& candidate) const
{
    const Node asked = m_nodes(voter);
    const NodeObstacle own = ownObstacle(voter, asked.rules.isOn(Rule::DurableVote));
    if (own.obstacle >= Obstacle::Paused || voter == candidate)
        return own;
    const NodeObstacle link = exchange(candidate, voter, MessageKind::RequestVote, MessageKind::VoteAccepted);
    if (!link.counts())
        return link;
    const Node asker = m_nodes(candidate);
    const bool isAhead = !getsVote(asker.endOfLog, asked.endOfLog, asked.rules);
    const Duration delay = addedDelay(candidate, voter, MessageKind::RequestVote)
        + addedDelay(voter, candidate, MessageKind::VoteAccepted);
    return worstOf({own, link,
                    asker.rules.isOn(Rule::PreVote)
                        ? exchange(candidate, voter, MessageKind::PreVote, MessageKind::PreVoteAccepted)
                        : own,
                    obstacleOfTerm(voter, asked, asked.term.next()),
                    obstacleIf(isAhead, voter, Obstacle::BetterLog),
                    obstacleIf(delay > asker.timeForVotes, voter, Obstacle::Slow)});
}

bool Judge::reaches(const NodeId& node, const NodeId& voter) const
{
    return node == voter || acknowledges(voter, node).isInTouch();
}

Index confirmedIndexOf(const NodeId& voter, const NodeState& leader, const RuleBook& rules)
{
    if (voter == leader.id)
        return rules.isOn(Rule::OwnDiskCounts) ? leader.durableIndex : leader.log.lastIndex();
    const auto known = std::ranges::find(leader.progress, voter, &ProgressView::peer);
    return known != leader.progress.end() ? known->match : Index();
}

bool Judge::hasAcknowledged(const NodeId& voter, const NodeState& leader, Index entry) const
{
    return confirmedIndexOf(voter, leader, m_nodes(leader.id).rules) >= entry && !m_nodes(voter).hasLostDisk;
}

// ------------------------------------------------------------ majorities

VoterCount Judge::count(const NodeId& node, const Configuration& configuration, const Counts& counts) const
{
    const Node counter = m_nodes(node);
    return countVoters(configuration,
                       (counter.role == Role::Leader ? neededToCommit : neededToWin)(counter.rules), counts);
}

Ruling Judge::decide(const NodeObstacle& own, const Configuration& configuration, Needed needed,
                     const std::function<NodeObstacle(const NodeId&)>& obstacleOf)
{
    Ruling ruling{Ruling::No, own};
    for (const NodeId& member : configuration.members()) {
        if (configuration.isVoter(member))
            ruling.voters.push_back(obstacleOf(member));
    }
    const auto countIf = [&](const auto& test) {
        return countVoters(configuration, needed, [&](const NodeId& id) {
            return test(*std::ranges::find(ruling.voters, id, &NodeObstacle::node));
        });
    };
    const auto isSure = [](const NodeObstacle& voter) { return voter.obstacle <= Obstacle::KeepsCommits; };
    const auto mayRecover = [](const NodeObstacle& voter) {
        return voter.counts() || voter.obstacle == Obstacle::LostDisk
            || voter.obstacle == Obstacle::OtherCommits;
    };
    ruling.count = countIf(std::mem_fn(&NodeObstacle::counts));
    if (own.counts() && ruling.count.isEnough())
        ruling.verdict = countIf(isSure).isEnough() ? Ruling::Yes : Ruling::ByChance;
    else if (own.counts() && countIf(mayRecover).isEnough())
        ruling.verdict = Ruling::NotJudged;
    return ruling;
}

bool Judge::reachesMajority(const NodeState& node) const
{
    const bool isNewcomer = node.configuration.voters.empty() && node.role != Role::Leader;
    return node.up && !node.paused && !isNewcomer
        && count(node.id, node.configuration, [&](const NodeId& voter) {
               return reaches(node.id, voter);
           }).isEnough();
}

Configuration Judge::configurationNeeded(const NodeState& leader) const
{
    Configuration needed = leader.configuration;
    const auto answers = [&](const NodeId& voter) { return acknowledges(voter, leader.id).counts(); };
    const auto willHold = [&](const NodeId& voter) {
        const Index known = confirmedIndexOf(voter, leader, m_nodes(leader.id).rules);
        return answers(voter)
            || (known >= leader.configurationIndex && leader.log.termAt(known) == leader.currentTerm);
    };
    if (needed.isJoint() && !count(leader.id, needed, answers).isEnough()
        && count(leader.id, needed, willHold).isEnough())
        needed.outgoing.clear();
    return needed;
}

Ruling Judge::canCommit(const NodeId& leader, const Configuration& configuration) const
{
    // The followers can be a majority without the leader's own disk.
    return decide(ownObstacle(leader, false), configuration, neededToCommit(m_nodes(leader).rules),
                  [&](const NodeId& voter) { return acknowledges(voter, leader); });
}

Ruling Judge::canCommit(const NodeState& node) const
{
    return node.role == Role::Leader ? canCommit(node.id, configurationNeeded(node))
                                     : Ruling{Ruling::No, {node.id}};
}

std::optional<Time> Judge::stepsDownBy(const NodeState& leader, const ClusterState& state) const
{
    const bool isOnTime = !leader.paused
        && newestFaultOn<fault::SlowNode, fault::Drift, fault::Skew>(m_faults, leader.id) == nullptr;
    if (!isOnTime || !leader.quorumTimer || !m_nodes(leader.id).rules.isOn(Rule::CheckQuorum))
        return std::nullopt;
    const auto mayArrive = [&](const NodeId& from, const NodeId& to, bool isSending) {
        const auto isOnLink = [&](const auto& each) {
            return each.second.from == from && each.second.to == to;
        };
        return (isSending && m_faults.effectOn(from, to).stoppedBy == nullptr)
            || std::ranges::any_of(state.inFlight, isOnLink);
    };
    const auto mayReply = [&](const NodeId& id) {
        const NodeState* voter = state.node(id);
        const bool isReplying = voter != nullptr && voter->up && !voter->paused
            && (mayArrive(leader.id, id, true) || !voter->disk.pending.empty());
        return id == leader.id || mayArrive(id, leader.id, isReplying);
    };
    if (count(leader.id, configurationNeeded(leader), mayReply).isEnough())
        return std::nullopt;
    // Replies that have already arrived may get it through its next check, but not through the one after that.
    return leader.quorumTimer->deadline + state.tuningOf(leader.id).electionTimeoutMin;
}

Ruling Judge::canWin(const NodeState& node) const
{
    Ruling ruling = canWin(node.id, node.configuration);
    if (!mayStartElection(node)) {
        ruling.own = worstOf({ruling.own, {node.id, Obstacle::NotMember}});
        ruling.verdict = Ruling::No;
    }
    return ruling;
}

Ruling Judge::canWin(const NodeId& node, const Configuration& configuration) const
{
    return decide(votesFor(node, node), configuration, neededToWin(m_nodes(node).rules),
                  [&](const NodeId& voter) { return votesFor(voter, node); });
}

// The winner's term is newer than any that a voter has now.
Ruling Judge::canCommitOnceElected(const NodeId& node, const Configuration& configuration) const
{
    Term highest = m_nodes(node).term;
    for (const NodeId& member : configuration.members())
        highest = std::max(highest, m_nodes(member).term);
    Judge later = *this;
    later.m_nodes = [&](const NodeId& asked) {
        Node found = m_nodes(asked);
        found.term = asked == node ? highest.next() : found.term;
        return found;
    };
    return later.canCommit(node, configuration);
}

bool Judge::canWinItsElection(const NodeState& node) const
{
    if ((node.role != Role::Candidate && node.role != Role::PreCandidate)
        || !ownObstacle(node.id, false).counts())
        return false;
    const auto mayVote = [&](const NodeId& id) {
        const auto vote = std::ranges::find(node.votes, id, &VoteView::voter);
        if (vote != node.votes.end() && vote->standing != VoteStanding::Unknown)
            return vote->standing == VoteStanding::Granted || vote->standing == VoteStanding::GrantedInFlight;
        const Node voter = m_nodes(id);
        const bool isFree = node.role == Role::PreCandidate || voter.votedFor.value_or(node.id) == node.id
            || !voter.rules.isOn(Rule::OneVoteATerm) || voter.rules.isOn(Rule::AppendClearsVote);
        return votesFor(id, node.id).counts()
            && (voter.term < node.currentTerm || (voter.term == node.currentTerm && isFree));
    };
    return count(node.id, node.configuration, mayVote).isEnough();
}

Ruling::Verdict Judge::survivesLossOf(const std::vector<NodeId>& lost, const ClusterState& state) const
{
    std::vector<NodeId> left;
    for (const NodeState& node : state.nodes) {
        if (node.up && !std::ranges::contains(lost, node.id))
            left.push_back(node.id);
    }
    const Judge rest = among(left);
    Ruling::Verdict best = Ruling::No;
    for (const NodeId& id : left)
        best = std::min(best, rest.canCommit(*state.node(id)).verdict);
    const auto isLeft = [&](const NodeId& id) { return std::ranges::contains(left, id); };
    for (const NodeId& id : left) {
        const NodeState& node = *state.node(id);
        if (best == Ruling::Yes || !count(id, node.configuration, isLeft).isEnough())
            continue;
        Ruling::Verdict verdict = rest.canWin(node).verdict;
        if (verdict < best)
            verdict = std::max(verdict, rest.canCommitOnceElected(id, node.configuration).verdict);
        // A leader that cannot commit keeps its followers from an election, unless CheckQuorum ends that.
        const auto holdsItBack = [&](const NodeId& other) {
            const NodeState& leader = *state.node(other);
            return leader.role == Role::Leader && rest.hears(id, leader).counts()
                && !(m_nodes(other).rules.isOn(Rule::CheckQuorum) && !rest.reachesMajority(leader));
        };
        best = std::min(
            best, std::ranges::any_of(left, holdsItBack) ? std::max(verdict, Ruling::ByChance) : verdict);
    }
    return best;
}

} // namespace raft::index
