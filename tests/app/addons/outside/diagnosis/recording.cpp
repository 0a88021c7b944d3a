// SPDX-License-Identifier: MIT
#include "tests/app/addons/outside/diagnosis/verifiers.h"

namespace pinned {

std::uint64_t Packet::round() const
{
    return std::visit(
        [](const auto& each) -> std::uint64_t {
            if constexpr (requires { each.round; })
                return each.round;
            return 0;
        },
        message);
}

std::pair<Term, Index> Packet::last() const
{
    if (const auto* ballot = as<RequestVote>())
        return {ballot->lastLogTerm, ballot->lastLogIndex};
    if (const auto* snapshot = as<InstallSnapshot>())
        return {snapshot->lastIncludedTerm, snapshot->lastIncludedIndex};
    const auto* append = as<AppendEntries>();
    if (append == nullptr)
        return {};
    return {append->entries.empty() ? append->prevLogTerm : append->entries.back()->term,
            append->prevLogIndex + append->entries.size()};
}

const Entry* Packet::entry(Index index) const
{
    const auto* append = as<AppendEntries>();
    if (append == nullptr || index <= append->prevLogIndex || index > last().second)
        return nullptr;
    return append->entries[index.value() - append->prevLogIndex.value() - 1].get();
}

Recording::Recording(const trace::TraceStore& store)
    : nodes(store.header().nodes)
    , events(1)
    , end(store.size() + 1)
{
    std::map<PacketId, std::size_t> flights;
    store.forEach(1, store.size(), [&](const trace::Event& event) {
        events.push_back(event);
        if (const auto* sent = std::get_if<trace::PacketSent>(&event.body)) {
            const std::size_t number = flights[sent->id] = m_packets[event.n] = packets.size();
            const Packet& added = packets.emplace_back(Packet{event.node, sent->to, sent->msg, event.n});
            if (added.isOfLeader())
                m_requests.try_emplace({added.from, added.to, added.round()}, number);
            else if (added.round() != 0)
                m_replies.try_emplace({added.to, added.from, added.round()}, number);
        } else if (const auto* arrival = std::get_if<trace::PacketDelivered>(&event.body);
                   arrival != nullptr && flights.contains(arrival->id)) {
            packets[m_packets[event.n] = flights[arrival->id]].delivered = event.n;
        }
        return true;
    });
}

const trace::Event& Recording::at(std::uint64_t n) const
{
    return events.at(n);
}

const trace::Witnessed* Recording::seen(std::uint64_t n, std::string_view what, const NodeId& node) const
{
    const auto* found = std::get_if<trace::Witnessed>(&at(n).body);
    return found != nullptr && found->what == what && (node.isEmpty() || at(n).node == node) ? found
                                                                                             : nullptr;
}

namespace {

const Packet& packetIn(const std::vector<Packet>& packets, const auto& numbers, const auto& key)
{
    static const Packet missing{{}, {}, Forward()};
    const auto found = numbers.find(key);
    return found == numbers.end() ? missing : packets[found->second];
}

} // namespace

const Packet& Recording::packet(std::uint64_t n) const
{
    return packetIn(packets, m_packets, n);
}

const Packet& Recording::requestOf(const Packet& reply) const
{
    return packetIn(packets, m_requests, std::tuple(reply.to, reply.from, reply.round()));
}

const Packet& Recording::replyTo(const Packet& request) const
{
    return packetIn(packets, m_replies, std::tuple(request.from, request.to, request.round()));
}

std::uint64_t Recording::startBefore(const NodeId& node, std::uint64_t n) const
{
    while (n > 0 && (at(n).node != node || !std::holds_alternative<trace::Started>(at(n).body)))
        --n;
    return n;
}

Count Recording::count(std::uint64_t from, std::uint64_t to, const PacketTest& fits) const
{
    return static_cast<Count>(std::ranges::count_if(
        packets, [&](const Packet& each) { return each.sent > from && each.sent < to && fits(each); }));
}

bool Recording::noneSeen(std::uint64_t from, std::uint64_t to, std::string_view what, const NodeId& node,
                         const std::function<bool(const trace::Witnessed&)>& fits) const
{
    for (std::uint64_t n = from + 1; n < to; ++n) {
        if (const trace::Witnessed* each = seen(n, what, node); each != nullptr && fits(*each))
            return false;
    }
    return true;
}

} // namespace pinned
