// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/replymatcher.h"

#include <algorithm>

namespace raft::check {

namespace {

// This bounds the memory for a node that has stopped answering.
constexpr std::size_t maxRemembered = 4'096;

} // namespace

std::uint64_t ReplyMatcher::observe(const trace::Event& event)
{
    if (const auto* packet = std::get_if<trace::PacketSent>(&event.body)) {
        sent(packet->id, event.node, packet->msg);
        return answer(event.node, *packet);
    }
    if (const auto* arrival = std::get_if<trace::PacketDelivered>(&event.body)) {
        if (const auto flight = m_flights.extract(arrival->id)) {
            std::deque<Request>& open = m_open[event.node];
            open.emplace_back(flight.mapped()).delivered = event.n;
            if (open.size() > maxRemembered)
                open.pop_front();
        }
    } else if (const auto* loss = std::get_if<trace::PacketLost>(&event.body)) {
        m_flights.erase(loss->id);
    } else if (const auto* copy = std::get_if<trace::PacketDuplicated>(&event.body)) {
        if (const auto original = m_recent.find(copy->id.number); original != m_recent.end())
            m_flights.emplace(copy->copy, original->second);
        else if (copy->from && copy->msg)
            sent(copy->copy, *copy->from, *copy->msg);
    } else if (std::holds_alternative<trace::Started>(event.body)) {
        m_open.erase(event.node);
    }
    return 0;
}

void ReplyMatcher::sent(PacketId id, const NodeId& from, const Message& message)
{
    Request request{from, std::holds_alternative<RequestVote>(message), termOf(message)};
    if (const auto* append = std::get_if<AppendEntries>(&message))
        request.round = append->round;
    else if (const auto* snapshot = std::get_if<InstallSnapshot>(&message))
        request.round = snapshot->round;
    else if (!request.isBallot)
        return;
    m_flights.insert_or_assign(id, request);
    m_recent.insert_or_assign(m_recent.end(), id.number, request);
    if (m_recent.size() > maxRemembered)
        m_recent.erase(m_recent.begin());
}

std::uint64_t ReplyMatcher::answer(const NodeId& from, const trace::PacketSent& reply)
{
    const auto* accepted = std::get_if<EntriesAccepted>(&reply.msg);
    const auto* rejected = std::get_if<EntriesRejected>(&reply.msg);
    const bool isGrant = std::holds_alternative<VoteAccepted>(reply.msg);
    const bool isBallot = isGrant || std::holds_alternative<VoteRejected>(reply.msg);
    if (!isBallot && accepted == nullptr && rejected == nullptr)
        return 0;
    const std::uint64_t round = accepted != nullptr ? accepted->round
        : rejected != nullptr                       ? rejected->round
                                                    : 0;
    const bool hasRequestTerm = round == 0 && (isGrant || accepted != nullptr);
    const auto fits = [&](const Request& request) {
        return request.from == reply.to && request.isBallot == isBallot
            && (round == 0 || request.round == round)
            && (!hasRequestTerm || request.term == termOf(reply.msg));
    };
    std::deque<Request>& open = m_open[from];
    auto found = std::ranges::find_if(open, fits);
    if (found == open.end())
        return 0;
    if (round == 0)
        found = std::prev(std::find_if(open.rbegin(), open.rend(), fits).base());
    const std::uint64_t delivered = found->delivered;
    open.erase(found);
    return delivered;
}

} // namespace raft::check
