// SPDX-License-Identifier: MIT
// Keeps what each node has observed. Every bound here follows from that node alone, so that the traffic of the others
// cannot show through.
#include "raftcore/trace/fold.h"

#include <algorithm>

namespace raft::trace {

namespace {

constexpr std::size_t packetsPerVoter = 4; // two round trips
constexpr std::size_t maxObservedClients = 4;

// A pre-vote and its grant bear the term that the candidate would have.
Term claimedTermOf(const Message& message)
{
    const MessageKind kind = kindOf(message);
    return kind == MessageKind::PreVote || kind == MessageKind::PreVoteAccepted ? Term() : termOf(message);
}

auto isOf(const std::string& client)
{
    return [&client](const ClientRequestView& asked) { return asked.request.client == client; };
}

} // namespace

const Observed::Peer* Observed::peer(const NodeId& id) const
{
    const auto found = std::ranges::find(peers, id, &Peer::id);
    return found != peers.end() ? &*found : nullptr;
}

void Fold::observePacket(NodeState& me, const PacketState& packet) const
{
    Observed& observed = me.observed;
    observed.packets.push_back({packet.id, packet.from, packet.to, packet.msg, m_state.t, std::nullopt,
                                PacketPlace::Link, false, 0});
    if (observed.packets.size() > packetsPerVoter * (me.configuration.voters.size() + 2))
        observed.packets.pop_front();
    if (packet.from == me.id)
        return;

    auto peer = std::ranges::find(observed.peers, packet.from, &Observed::Peer::id);
    if (peer == observed.peers.end())
        peer = observed.peers.insert(peer, {packet.from, Term(), nullptr, Time(), std::nullopt});
    peer->term = std::max(peer->term, claimedTermOf(*packet.msg));
    peer->msg = packet.msg;
    peer->at = m_state.t;
    const auto* yes = std::get_if<VoteAccepted>(packet.msg.get());
    const auto* no = std::get_if<VoteRejected>(packet.msg.get());
    if (yes != nullptr && voteAt(&me, packet.from, yes->term, yes->pre, true) != nullptr)
        peer->vote = true;
    else if (no != nullptr && !peer->vote && voteAt(&me, packet.from, no->term, no->pre, false) != nullptr)
        peer->vote = false;
}

void Fold::observeRequest(NodeState& me, const Requested& event) const
{
    std::vector<ClientRequestView>& requests = me.observed.requests;
    std::erase_if(requests, isOf(event.client));
    if (requests.size() == maxObservedClients)
        requests.erase(requests.begin());
    requests.push_back({event, me.id, 1, m_state.t, m_state.t, std::nullopt, m_event.n, 0});
}

void Fold::observeResponse(NodeState& me, const Responded& event) const
{
    const auto asked = std::ranges::find_if(me.observed.requests, isOf(event.client));
    if (asked == me.observed.requests.end() || asked->request.serial != event.serial)
        return;
    asked->response = event;
    asked->changedAt = m_state.t;
    asked->answerEvent = m_event.n;
}

} // namespace raft::trace
