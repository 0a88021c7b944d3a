// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/servicewatch.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

ServiceWatch::ServiceWatch(const Header& header, const Timeline& timeline, OutageRecord& record,
                           WaitWatch::Cluster cluster)
    : m_timeline(&timeline)
    , m_waits(timeline, std::move(cluster))
    , m_tracker(timeline, record)
    , m_seesWrites(header.knows(Known::Rules) && header.knows(Known::Commits))
    , m_limit(header.electionTimeoutMax)
{ }

void ServiceWatch::take(const Event& event, Milestone milestone)
{
    if (const auto* stopped = std::get_if<Stopped>(&event.body))
        m_isClosing = std::holds_alternative<why::Shutdown>(stopped->why);
    else if (EventClass{event.body.index()}.is<Started, FaultBegan, RoleChanged>())
        m_isClosing = false;
    m_waits.take(event);
    takeChange(event);
    takeElection(event, milestone);
    if (m_seesWrites)
        takeWrite(event, milestone);
    update();
}

void ServiceWatch::update()
{
    if (m_timeline->leadership().reigns().empty() || m_isClosing)
        return;
    OutageTracker::Service service{.limit = m_limit};
    const LeaderSpan& committer = m_timeline->servers().back();
    NodeId writer;
    m_oldestUncommitted.reset();
    if (const std::optional<NodeId>& leader = committer.leader) {
        m_oldestUncommitted = m_waits.node(*leader).oldestUncommitted;
        writer = m_oldestUncommitted ? NodeId() : writerAt(*leader);
        service.canCommit = !m_waits.isHandingOver(*leader);
        service.hasWaitingWrite = m_seesWrites && (m_oldestUncommitted || !writer.isEmpty());
        if (const auto own = m_ownLimits.find(*leader); own != m_ownLimits.end())
            service.limit = own->second;
        m_serving = committer;
    }
    m_tracker.update(service);
    if (!service.isBlocked())
        return;
    m_tracker.waitFor(committer.leader ? m_waits.waitUnder(*committer.leader, writer)
                                       : m_waits.waitWithoutLeader());
    if (!service.canCommit && m_serving.leader && m_tracker.awaitsLoss(m_serving.term))
        m_tracker.lostLeader(m_waits.lossOf(*m_serving.leader, m_serving.term));
}

void ServiceWatch::takeChange(const Event& event)
{
    using Kind = Trigger::Kind;
    if (std::holds_alternative<FaultBegan>(event.body))
        m_tracker.changed(Kind::Fault);
    else if (std::holds_alternative<FaultHealed>(event.body))
        m_tracker.changed(Kind::Heal);
    else if (std::holds_alternative<RuleSwitched>(event.body))
        m_tracker.changed(Kind::Settings);
    const auto* admin = std::get_if<AdminGiven>(&event.body);
    if (admin == nullptr)
        return;
    if (admin->what == "node-timeouts" && admin->tuning)
        m_ownLimits[event.node] = admin->tuning->electionTimeoutMax;
    else if (admin->what == "node-timeouts")
        m_ownLimits.erase(event.node);
    else if (admin->tuning)
        m_limit = admin->tuning->electionTimeoutMax;

    if (admin->tuning || admin->dataCenters)
        m_tracker.changed(Kind::Settings);
    else if (admin->what == "transfer")
        m_tracker.changed(Kind::Transfer);
    else if (admin->what == "campaign")
        m_tracker.changed(Kind::Timeout);
    else if (admin->what == "change-members")
        m_tracker.changed(Kind::Members);
}

void ServiceWatch::takeElection(const Event& event, Milestone milestone)
{
    const auto* role = std::get_if<RoleChanged>(&event.body);
    if (role != nullptr && milestone == Milestone::Leader) {
        m_tracker.elected(event.node, role->term);
        return;
    }
    const bool isCandidacy = milestone == Milestone::Election;
    const bool isPreVote = role != nullptr && role->to == Role::PreCandidate;
    if ((!isCandidacy && !isPreVote) || !m_timeline->find(event.node)
        || !m_waits.takesPartInElections(event.node))
        return;
    const Term term = role != nullptr ? role->term : m_timeline->elections().back().term;
    if (role == nullptr
        || (role->from != Role::PreCandidate && !std::holds_alternative<why::TransferAsked>(role->why)))
        m_tracker.timedOut(event.node, term);
    if (isCandidacy)
        m_tracker.campaigned(term);
}

void ServiceWatch::takeWrite(const Event& event, Milestone milestone)
{
    if (const auto* request = std::get_if<Requested>(&event.body)) {
        if (request->op == ClientOp::Append)
            m_requests[event.node].emplace(request->client, request->serial);
    } else if (const auto* response = std::get_if<Responded>(&event.body)) {
        for (auto& [node, requests] : m_requests) // A retry may have gone to another node.
            requests.erase({response->client, response->serial});
    } else if (EventClass{event.body.index()}.is<Started, Stopped>()) {
        m_requests.erase(event.node);
    } else if (const auto* commit = std::get_if<CommitAdvanced>(&event.body)) {
        // After a loss of data, a leader commits new entries below the highest commit index. But it serves no
        // write by committing again what an earlier leader has committed.
        const bool isOfLeader = m_oldestUncommitted && commit->to >= m_oldestUncommitted->index
            && m_timeline->servers().back().leader == event.node;
        if (milestone == Milestone::Commit || isOfLeader) {
            m_requests.clear();
            m_tracker.committed(m_oldestUncommitted ? event.t - m_oldestUncommitted->at : Duration());
        }
    }
}

NodeId ServiceWatch::writerAt(const NodeId& leader)
{
    const auto found = std::ranges::find_if(m_requests, [&](const auto& ofNode) {
        return !ofNode.second.empty() && m_waits.reaches(leader, ofNode.first);
    });
    return found != m_requests.end() ? found->first : NodeId();
}

} // namespace raft::index
