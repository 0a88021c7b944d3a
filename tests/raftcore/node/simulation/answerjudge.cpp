// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/answerjudge.h"

#include <algorithm>

namespace raft::simulation {

namespace {

// These limits leave time for a dozen resends, so at least one gets through the loss.
constexpr std::size_t minLaterAppends = 4;
constexpr Duration minContact = 1s;

} // namespace

AnswerJudge::AnswerJudge(World& world, std::function<void(const std::string&)> fail)
    : m_world(world)
    , m_fail(std::move(fail))
{ }

World::Answered AnswerJudge::watch(Host& host, const AppendRequest& append, World::Answered answered)
{
    const auto open = m_open.insert(m_open.end(), {&host, m_world.now(), !append.session.isZero()});
    return [this, open, answered = std::move(answered)](const Answer& answer) {
        if (const auto* accepted = std::get_if<RequestAccepted>(&answer))
            noteAccepted(*open, *accepted);
        else if (const auto& rejected = std::get<RequestRejected>(answer);
                 rejected.kind == RequestRejected::Class::OutcomeUnknown)
            judge(*open, rejected.reason);
        m_open.erase(open);
        answered(answer);
    };
}

void AnswerJudge::noteAccepted(const Open& later, const RequestAccepted& accepted)
{
    const NodeStatus status = later.host->status();
    for (Open& earlier : m_open) {
        if (earlier.host != later.host || earlier.askedAt >= later.askedAt)
            continue;
        if (std::exchange(earlier.term, status.term) != status.term)
            earlier.accepted.clear();
        // A node that lags behind has reached its leader, but cannot know yet what an earlier leader has done.
        constexpr std::uint64_t maxLag = 20;
        if (status.appliedIndex + maxLag < accepted.lastIndex)
            continue;
        earlier.accepted.push_back(m_world.now());
        if (earlier.accepted.size() >= minLaterAppends
            && m_world.now() - earlier.accepted.front() >= minContact)
            earlier.wasOvertaken = true;
    }
}

void AnswerJudge::judge(const Open& append, const Why& reason) const
{
    const Host& host = *append.host;
    if (std::holds_alternative<why::NodeStopped>(reason))
        return;
    // In a session, these speak of the client's own earlier attempts.
    const bool isOfRetry = append.isInSession
        && (std::holds_alternative<why::BadRequest>(reason) || std::holds_alternative<why::LogMoved>(reason));
    const bool hasTimedOut = std::holds_alternative<why::TimedOut>(reason);
    if (hasTimedOut ? append.wasOvertaken : !isOfRetry) {
        m_fail(host.id().toString() + " leaves the outcome of its append of "
               + std::to_string(append.askedAt.count() / 1'000)
               + " ms unknown: " + std::string(codeOf(reason)));
    }
}

} // namespace raft::simulation
