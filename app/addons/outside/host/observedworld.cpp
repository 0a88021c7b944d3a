// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/observedworld.h"

#include "raftcore/node/replica/nodeevents.h"
#include "raftcore/trace/observe/messages.h"

#include <algorithm>

namespace raft::outside {

namespace {

constexpr Duration clientTimeout{5'000'000};
constexpr std::size_t maxRecent = 2'048;

bool isRequest(const Message& message)
{
    return holdsAny<RequestVote, AppendEntries, InstallSnapshot>(message);
}

} // namespace

ObservedWorld::ObservedWorld(const trace::Header& header, bool mayRestart, Later later)
    : m_deriver(header.configuration,
                [this](const NodeId& id, trace::EventBody body) {
                    if (const auto* role = std::get_if<RoleChanged>(&body))
                        m_core->at(id).observed = {role->to, role->term};
                    m_core->record(id, std::move(body));
                })
    , m_later(std::move(later))
    , m_mayRestart(mayRestart)
{ }

void ObservedWorld::attach(cluster::ClusterCore& core)
{
    m_core = &core;
    for (const NodeId& id : core.nodeIds())
        core.at(id).opening = true;
}

Time ObservedWorld::nextDeadline() const
{
    return m_requests.empty() ? Time::max() : m_requests.begin()->second.deadline;
}

void ObservedWorld::expireRequests()
{
    while (nextDeadline() <= m_core->now())
        answer(m_requests.begin()->first,
               RequestRejected{why::TimedOut{clientTimeout}, RequestRejected::Class::OutcomeUnknown});
}

void ObservedWorld::up(const NodeId& id)
{
    cluster::ServerNode& node = m_core->at(id);
    if (node.isUp())
        return;
    node.opening = false;
    node.observed = {Role::Follower, Term()};
    Fates none;
    m_core->m_network.setUp(id, true, none);
    m_core->m_network.setPaused(id, false);
    m_deriver.start(id);
}

void ObservedWorld::down(const NodeId& id, Why why)
{
    cluster::ServerNode& node = m_core->at(id);
    node.opening = false;
    if (!node.isUp())
        return;
    if (const auto pause = m_core->faults().ofNode<trace::fault::Pause>(id))
        m_core->endFault(*pause);
    m_endsByItself = true;
    m_core->stop(node, std::move(why));
    m_endsByItself = false;
}

void ObservedWorld::openDisk(const NodeId& node)
{
    if (m_mayRestart)
        m_later([node](Adapter& adapter) { adapter.start(node); });
    else
        m_core->at(node).opening = false; // Heal all asks for it
}

void ObservedWorld::abandonDisk(const NodeId& node)
{
    m_deriver.noteStopped(node);
    if (!m_endsByItself)
        m_later([node](Adapter& adapter) { adapter.kill(node); });
    for (const auto& [number, request] : std::map(m_requests)) {
        if (request.node == node)
            answer(number, RequestRejected{why::NodeStopped{}, RequestRejected::Class::OutcomeUnknown});
    }
}

void ObservedWorld::decide(Host::Verdict verdict, bool deliver)
{
    if (verdict)
        m_later([tell = std::move(verdict), deliver](Adapter&) { tell(deliver); });
}

PacketId ObservedWorld::send(const NodeId& from, const NodeId& to, Message message, Host::Verdict verdict,
                             bool settles)
{
    const cluster::ServerNode* sender = m_core->node(from);
    if (sender == nullptr || !sender->isUp() || from == to || m_core->node(to) == nullptr) {
        decide(std::move(verdict), false);
        return {};
    }
    const PacketId id{++m_packetCount, 0};
    const MessageKind kind = kindOf(message);
    const bool waits = verdict != nullptr;
    m_deriver.sending(from, to, message);
    m_core->record(from, trace::PacketSent{id, to, message});
    const Packet& packet =
        m_packets.emplace(id, Packet{from, to, std::move(message), std::move(verdict), settles})
            .first->second;
    if (!waits)
        return id;
    m_recent.emplace(id.number, Recent{packet});
    if (m_recent.size() > maxRecent)
        m_recent.erase(m_recent.begin());
    m_core->handle(cluster::Item(cluster::item::PacketAtNetwork{id, from, to, kind}));
    return id;
}

void ObservedWorld::copyPacket(PacketId id, PacketId copy)
{
    const auto recent = m_recent.find(id.number);
    m_packets.emplace(copy, recent != m_recent.end() ? recent->second.packet : m_packets.at(id));
}

std::optional<cluster::World::Recalled> ObservedWorld::recall(PacketId id)
{
    const auto recent = m_recent.find(id.number);
    if (recent == m_recent.end())
        return std::nullopt;
    const Packet& packet = recent->second.packet;
    return Recalled{packet.from, packet.to, packet.message};
}

void ObservedWorld::carryToNode(const NodeId& to, PacketId id)
{
    m_core->add(m_core->now(),
                cluster::item::PacketAtNode{id, to, m_packets.at(id).from, Incarnation(), Message()});
}

void ObservedWorld::deliverOutside(PacketId id)
{
    Packet& packet = m_packets.at(id);
    // Maelstrom never duplicates a message, so nodes need not recognize a client's request that arrives twice.
    if (id.copies > 0 && std::holds_alternative<Forward>(packet.message))
        return end(id, LossCause::Rule);
    const auto recent = packet.settles ? m_recent.find(id.number) : m_recent.end();
    const bool isRepeat = recent != m_recent.end() ? std::exchange(recent->second.isDecided, true)
                                                   : packet.settles && id.copies > 0;
    // One call has one reply.
    if (isRepeat && (recent == m_recent.end() || !isRequest(packet.message)))
        return end(id, LossCause::Rule);
    if (recent != m_recent.end() && !isRepeat)
        recent->second.bearer = id;
    decide(std::exchange(packet.verdict, nullptr), true);
    if (!packet.settles || isRepeat)
        end(id, std::nullopt);
}

void ObservedWorld::packetEnded(PacketId id)
{
    auto ended = m_packets.extract(id);
    if (!ended)
        return;
    const auto recent = ended.mapped().settles ? m_recent.find(id.number) : m_recent.end();
    const bool isOpen = !ended.mapped().settles
        || (id.copies == 0 && (recent == m_recent.end() || !std::exchange(recent->second.isDecided, true)));
    if (isOpen)
        decide(std::move(ended.mapped().verdict), false);
}

void ObservedWorld::settle(PacketId id, std::optional<LossCause> loss)
{
    const auto recent = m_recent.find(id.number);
    end(recent != m_recent.end() ? recent->second.bearer.value_or(id) : id, loss);
}

void ObservedWorld::end(PacketId id, std::optional<LossCause> loss)
{
    if (m_core->network().inFlight().contains(id))
        return m_core->losePacket(id, loss.value_or(LossCause::Loss));
    const auto ended = m_packets.extract(id);
    if (!ended)
        return;
    const Packet& packet = ended.mapped();
    if (loss)
        return m_core->record(packet.to, trace::PacketLost{id, *loss});
    m_core->record(packet.to, trace::PacketDelivered{id, packet.from});
    m_deriver.received(packet.to, packet.message);
}

void ObservedWorld::showCuts(const std::vector<trace::Fault>& cuts)
{
    std::vector<trace::Fault> added = cuts;
    for (const auto& [id, fault] : std::map(m_cuts)) {
        if (std::erase(added, fault) > 0)
            continue;
        m_cuts.erase(id);
        m_core->record(NodeId(), trace::FaultHealed{id});
    }
    for (const trace::Fault& fault : added) {
        const trace::FaultId id = trace::firstOutsideFault + m_cutCount++;
        m_cuts.emplace(id, fault);
        m_core->record(NodeId(), trace::FaultBegan{id, fault});
    }
}

void ObservedWorld::askOutside(const NodeId& node, const std::vector<ClientRequest>& requests)
{
    for (const ClientRequest& request : requests) {
        const auto* read = std::get_if<ReadRequest>(&request.body);
        const std::string text =
            read != nullptr ? read->query : std::get<AppendRequest>(request.body).entries.front();
        const std::uint64_t number = ++m_requestCount;
        m_requests.emplace(number, Request{node, request, m_core->now() + clientTimeout});
        if (read != nullptr && !text.starts_with("get "))
            answer(number, RequestRejected{why::BadRequest{"expected get KEY"}});
        else
            m_later([node, number, text](Adapter& adapter) { adapter.ask(node, number, text); });
    }
}

void ObservedWorld::answer(std::uint64_t request, const Answer& answer)
{
    const auto open = m_requests.find(request);
    if (open == m_requests.end())
        return;
    const auto* rejected = std::get_if<RequestRejected>(&answer);
    const auto* hint = rejected != nullptr ? std::get_if<why::NotLeader>(&rejected->reason) : nullptr;
    if (hint != nullptr && !hint->leader.isEmpty())
        return redirect(open->second, hint->leader, answer);
    const Request ended = std::move(m_requests.extract(open).mapped());
    m_core->at(ended.node).answer(ended.asked.client, ended.asked.serial, answer);
}

// This is recorded as what a clerk does: one node rejects the request, and the clerk repeats it at the next.
void ObservedWorld::redirect(Request& request, const NodeId& leader, const Answer& rejection)
{
    const ClientRequest& asked = request.asked;
    if (m_core->hasGivenUp(asked.client, asked.serial))
        return;
    m_core->record(std::exchange(request.node, leader), responseEvent(asked.client, asked.serial, rejection));
    m_core->recordRequest(leader, asked);
    auto& tries = m_core->client(asked.client).asked;
    if (const auto kept = tries.find(asked.serial); kept != tries.end())
        kept->second.node = leader;
}

} // namespace raft::outside
