// SPDX-License-Identifier: MIT
#include "raftcore/why/observed/ledger.h"

#include "raftcore/trace/observe/messages.h"

#include <algorithm>

namespace ui::why {

void Ledger::readUpTo(const raft::trace::TraceStore& store, std::uint64_t last)
{
    if (last < size)
        *this = {};
    if (!m_monitor)
        m_monitor = std::make_unique<raft::check::ObservedMonitor>(store.header());
    std::vector<raft::trace::EventBody> found;
    store.forEach(size + 1, last, [&](const raft::trace::Event& event) {
        if (!violation)
            m_monitor->observe(event, found);
        if (!violation && (!found.empty() || std::holds_alternative<raft::trace::Violated>(event.body)))
            violation = {event.n, event.t, {}, found.empty() ? event.body : found.front()};
        read(event);
        return true;
    });
    size = last;
}

void Ledger::read(const raft::trace::Event& event)
{
    namespace trace = raft::trace;
    constexpr std::size_t maxOpen = 1'000;
    const Mark now{event.n, event.t};
    if (const auto* packet = std::get_if<trace::PacketSent>(&event.body)) {
        lastWords[event.node] = now;
        if (firstUnreadable == 0 && trace::unrecognizedText(packet->msg) != nullptr)
            firstUnreadable = event.n;
        request(event.node, *packet, now);
        reply(event.node, *packet, now);
    } else if (const auto* arrival = std::get_if<trace::PacketDelivered>(&event.body)) {
        const auto flight = m_flights.extract(arrival->id);
        if (!flight)
            return;
        const auto [number, isReply] = flight.mapped();
        Rpc& rpc = rpcs[number];
        (isReply ? rpc.returned : rpc.delivered) = now;
        if (std::deque<std::size_t>& open = m_open[{rpc.from, rpc.to}]; !isReply) {
            open.push_front(number);
            open.resize(std::min(open.size(), maxOpen));
        }
    } else if (const auto* copy = std::get_if<trace::PacketDuplicated>(&event.body);
               copy != nullptr && copy->from && copy->msg) {
        request(*copy->from, {copy->copy, event.node, *copy->msg}, now);
    } else if (const auto* loss = std::get_if<trace::PacketLost>(&event.body)) {
        m_flights.erase(loss->id);
    } else if (const auto* seen = std::get_if<trace::Witnessed>(&event.body)) {
        sightings.push_back({*seen, event.node, now});
    } else if (std::holds_alternative<trace::Started>(event.body)) {
        changes.push_back(starts[event.node] = now);
    } else if (std::holds_alternative<trace::Stopped>(event.body)
               || std::holds_alternative<trace::FaultBegan>(event.body)
               || std::holds_alternative<trace::FaultHealed>(event.body)) {
        changes.push_back(now);
    }
}

void Ledger::request(const raft::NodeId& from, const raft::trace::PacketSent& packet, Mark now)
{
    Rpc rpc{Rpc::Kind::Append, from, packet.to, termOf(packet.msg)};
    if (const auto* vote = std::get_if<raft::RequestVote>(&packet.msg)) {
        rpc.kind = vote->pre ? Rpc::Kind::PreVote : Rpc::Kind::Vote;
        rpc.previous = rpc.last = {vote->lastLogTerm, vote->lastLogIndex};
    } else if (const auto* snapshot = std::get_if<raft::InstallSnapshot>(&packet.msg)) {
        rpc.kind = Rpc::Kind::Snapshot;
        rpc.last = {snapshot->lastIncludedTerm, snapshot->lastIncludedIndex};
        rpc.round = snapshot->round;
    } else if (const auto* append = std::get_if<raft::AppendEntries>(&packet.msg)) {
        const raft::Entries& sent = append->entries;
        rpc.previous = rpc.last = {append->prevLogTerm, append->prevLogIndex};
        rpc.commit = append->leaderCommit;
        rpc.round = append->round;
        const auto positionOf = [&](std::size_t k) {
            return LogPosition{sent[k]->term, rpc.previous.index + (k + 1)};
        };
        if (!sent.empty())
            rpc.last = positionOf(sent.size() - 1);
        // Leaders repeat long lists, and only their ends are new.
        for (std::size_t k = 0; k < sent.size() && entries.try_emplace(positionOf(k), sent[k]).second; ++k) {
        }
        for (std::size_t k = sent.size(); k > 0 && entries.try_emplace(positionOf(k - 1), sent[k - 1]).second;
             --k) { }
    } else {
        return;
    }
    rpc.sent = now;
    m_flights[packet.id] = {rpcs.size(), false};
    rpcs.push_back(rpc);
}

// A reply that names no request belongs to the newest one that it fits.
void Ledger::reply(const raft::NodeId& from, const raft::trace::PacketSent& packet, Mark now)
{
    const raft::Message& message = packet.msg;
    const auto* accepted = std::get_if<raft::EntriesAccepted>(&message);
    const auto* rejected = std::get_if<raft::EntriesRejected>(&message);
    const bool isGrant = std::holds_alternative<raft::VoteAccepted>(message);
    const bool isBallot = isGrant || std::holds_alternative<raft::VoteRejected>(message);
    if (!isBallot && accepted == nullptr && rejected == nullptr)
        return;
    const std::uint64_t round = accepted != nullptr ? accepted->round
        : rejected != nullptr                       ? rejected->round
                                                    : 0;
    const bool isYes = isGrant || accepted != nullptr;
    std::deque<std::size_t>& open = m_open[{packet.to, from}];
    const auto found = std::ranges::find_if(open, [&](std::size_t number) {
        const Rpc& rpc = rpcs[number];
        return rpc.isBallot() == isBallot && (round == 0 || rpc.round == round)
            && (!isYes || rpc.term == termOf(message));
    });
    if (found == open.end())
        return;
    Rpc& rpc = rpcs[*found];
    rpc.answered = now;
    rpc.isAccepted = isYes;
    rpc.replyTerm = termOf(message);
    m_flights[packet.id] = {*found, true};
    open.erase(found);
}

} // namespace ui::why
