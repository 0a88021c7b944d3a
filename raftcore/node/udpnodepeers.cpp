// SPDX-License-Identifier: MIT
// What lies between an embedded node's replica and its socket: whom it listens to, fragments, and the members' disks.
#include "raftcore/node/udpnode.h"

#include <QRandomGenerator>

#include <algorithm>

namespace raft {

namespace {

constexpr Duration disksInterval{1'000'000};

bool isFromLeader(const Message& message)
{
    return std::holds_alternative<AppendEntries>(message) || std::holds_alternative<InstallSnapshot>(message);
}

bool isToLeader(const Message& message)
{
    return std::holds_alternative<EntriesAccepted>(message)
        || std::holds_alternative<EntriesRejected>(message)
        || std::holds_alternative<SnapshotReceived>(message);
}

} // namespace

UdpNode::Link& UdpNode::linkTo(const NodeId& peer)
{
    if (const auto known = m_links.find(peer); known != m_links.end())
        return known->second;
    const std::uint64_t stream = QRandomGenerator::system()->generate64() % Term::limit;
    return m_links.emplace(peer, Link{{stream, wire::fragmentBudget(m_codec.options())}}).first->second;
}

// ---------------------------------------------------------------- sending

wire::Envelope UdpNode::envelopeTo(const NodeId& peer, std::uint64_t packet) const
{
    return {m_options.id, peer,          PacketId{packet, 0}, m_options.cluster,
            m_diskId,     m_incarnation, m_options.cookie,    m_roster->own().state};
}

void UdpNode::send(const NodeId& to, Message message)
{
    const auto peer = addresses().find(to);
    if (peer == m_addresses.end())
        return;
    // A node of 0.2.0 would give its client an empty result. An unknown outcome is at least true.
    if (auto* result = std::get_if<ForwardResult>(&message);
        result != nullptr && result->reason == resultTooLarge && !m_roster->takesFragments(to)) {
        result->ok = false;
        result->unknown = true;
        putReason(*result, why::BadRequest{"the result is too large for this node's release"});
    }
    FragmentSender& fragments = linkTo(to).sender;
    if (fragments.holds(message))
        return;
    const bool mustWait = fragments.keepOrder(message);
    const wire::Envelope envelope = envelopeTo(to, ++m_packets);
    if (m_recorder.isOn()) {
        m_recorder.record(trace::PacketSent{envelope.id, to, message});
        m_recorder.flush();
    }
    if (!m_codec.encodeAny(envelope, message, m_datagram))
        return;
    if (mustWait || m_datagram.size() > m_codec.options().maxDatagram)
        return fragments.push(message, std::exchange(m_datagram, {}), now());
    m_port.send(m_datagram, peer->second); // what the kernel does not take is lost, like any datagram
    if (isFromLeader(message) || isToLeader(message))
        m_keepAlive->sent(to, peer->second, m_datagram);
}

// Link messages are not recorded, so they take no packet number.
void UdpNode::sendLink(const NodeId& to, const wire::LinkMessage& message)
{
    const auto peer = addresses().find(to);
    if (peer != m_addresses.end() && m_codec.encodeAny(envelopeTo(to, 0), message, m_datagram))
        m_port.send(m_datagram, peer->second);
}

void UdpNode::sendDisks(const NodeId& to)
{
    const std::vector<wire::DiskRecord> records = m_roster->records();
    for (auto first = records.begin(); first != records.end();) {
        const auto end = std::ranges::next(first, wire::Disks::maxRecords, records.end());
        sendLink(to, wire::Disks{{first, end}});
        first = end;
    }
}

// After each input.
void UdpNode::serveLinks(Time time)
{
    if (const std::optional<std::string> notes = m_roster->takeNotes()) {
        m_disk->setNotes(*notes);
        m_disksDue = std::min(m_disksDue, time + m_options.heartbeatInterval);
    }
    const Configuration& members = m_replica->raft().configuration();
    const auto allTakeFragments = [this](const std::vector<NodeId>& nodes) {
        return std::ranges::all_of(nodes, [this](const NodeId& id) { return m_roster->takesFragments(id); });
    };
    m_replica->allowLargeBatches(allTakeFragments(members.voters) && allTakeFragments(members.outgoing)
                                 && allTakeFragments(members.learners));
    if (m_disksDue <= time) {
        m_disksDue = time + disksInterval;
        for (const auto& [id, address] : addresses()) {
            if (id != m_options.id && (members.isMember(id) || members.voters.empty()))
                sendDisks(id);
        }
    }
    for (auto& link : m_links)
        link.second.sender.transmit(time, [&](const wire::Fragment& piece) { sendLink(link.first, piece); });
}

// ---------------------------------------------------------------- receiving

void UdpNode::take(std::string_view datagram, const QHostAddress& host, quint16 port)
{
    wire::DecodedAny decoded = m_codec.decodeAny(datagram);
    const auto* whole = std::get_if<wire::Datagram>(&decoded);
    auto* link = std::get_if<wire::LinkDatagram>(&decoded);
    if ((whole == nullptr && link == nullptr) || !isAlive())
        return;
    const wire::Envelope& envelope = whole != nullptr ? whole->envelope : link->envelope;
    const Time time = m_takenAt = wakeUp();
    if (admits(envelope, whole != nullptr ? &whole->body : nullptr, {host, port}, time)) {
        const bool isTrusted = trusts(envelope, time);
        if (whole != nullptr && isTrusted) {
            takeMessage(*whole);
        } else if (link != nullptr) {
            std::visit(Overloaded{[&](const wire::Disks& disks) { takeDisks(disks, isTrusted); },
                                  [&](wire::Fragment& fragment) {
                                      if (isTrusted)
                                          takeFragment(envelope.src, std::move(fragment));
                                  },
                                  [&](const wire::FragmentReceived& reply) {
                                      linkTo(envelope.src).sender.acknowledge(reply, time);
                                  }},
                       link->body);
        }
    } else {
        m_codec.count(wire::Cause::WrongAddress);
    }
    settle();
}

// A node that missed a membership change must still follow, or vote for, a member that it has never heard of
// (dissertation §4.1). So while it hears no leader, it answers an unknown node at the address of its datagram.
bool UdpNode::admits(const wire::Envelope& envelope, const Message* body, const UdpAddress& from, Time time)
{
    constexpr std::size_t maxStrangers = 256;
    if (const auto known = addresses().find(envelope.src); known != m_addresses.end())
        return known->second.isSame(from.host, from.port);
    const bool hasLeader =
        m_replica->raft().role() == Role::Leader || time - m_leaderHeard < m_options.electionTimeoutMin;
    const bool isRequest =
        body != nullptr && (isFromLeader(*body) || std::holds_alternative<RequestVote>(*body));
    if (hasLeader || !isRequest || m_strangers.size() >= maxStrangers)
        return false;
    m_strangers.emplace(envelope.src, from);
    m_addressesChanged = true;
    return true;
}

// A node that has just started, or has another disk than we know, learns at once what we know.
bool UdpNode::trusts(const wire::Envelope& envelope, Time time)
{
    const bool isTrusted = m_roster->trusts({envelope.src, envelope.disk, envelope.diskState});
    Link& link = linkTo(envelope.src);
    const bool hasStarted = link.start.second != envelope.incarnation || link.start.first != envelope.disk;
    const bool isWarned = link.warnedAt && time - *link.warnedAt < m_options.heartbeatInterval;
    if (hasStarted || (!isTrusted && !isWarned)) {
        link.start = {envelope.disk, envelope.incarnation};
        link.warnedAt = time;
        sendDisks(envelope.src);
    }
    return isTrusted;
}

void UdpNode::takeMessage(const wire::Datagram& datagram)
{
    const Time time = wakeUp();
    const wire::Envelope& envelope = datagram.envelope;
    if (isFromLeader(datagram.body))
        m_leaderHeard = time;
    m_recorder.record(trace::PacketDelivered{envelope.id, envelope.src});
    m_replica->receive(time, envelope.src, envelope.incarnation, datagram.body, *this, envelope.disk);
    m_addressesChanged = m_addressesChanged || std::holds_alternative<InstallSnapshot>(datagram.body);
}

void UdpNode::takeFragment(const NodeId& from, wire::Fragment fragment)
{
    std::vector<std::string> messages;
    if (const auto reply = linkTo(from).receiver.take(std::move(fragment), messages))
        sendLink(from, *reply);
    for (const std::string& message : messages) {
        const wire::DecodedAny decoded = m_codec.decodeAny(message);
        const auto* whole = std::get_if<wire::Datagram>(&decoded);
        if (whole != nullptr && whole->envelope.src == from && isAlive())
            takeMessage(*whole);
    }
}

// Even a sender that we do not trust is believed about our own disk, or two such nodes would ignore each other forever.
void UdpNode::takeDisks(const wire::Disks& disks, bool isTrusted)
{
    for (const wire::DiskRecord& record : disks.records) {
        if (m_roster->showsOwnLoss(record)) {
            m_keepAlive->clear();
            m_replica->beginRecovery(wakeUp(), *this);
            m_roster->markReplaced(); // the disk gets this only after the write that begins the recovery
        } else if (isTrusted && addresses().contains(record.node)) {
            m_roster->learn(record);
        }
    }
}

} // namespace raft
