// SPDX-License-Identifier: MIT
// Sending, and what is done regularly.
#include "raftcore/node/peers/peers.h"

#include "raftcore/network/coin.h"
#include "raftcore/wire/packed.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

bool isToLeader(const Message& message)
{
    return holdsAny<EntriesAccepted, EntriesRejected, SnapshotReceived>(message);
}

} // namespace

wire::CodecOptions codecOptionsOf(const NodeOptions& options)
{
    wire::CodecOptions codec;
    codec.cluster = options.cluster;
    codec.cookie = options.cookie;
    codec.self = options.id;
    if (!options.key.isEmpty())
        codec.key = options.key;
    const bool isLocal = std::ranges::all_of(
        options.members, [](const auto& member) { return member.second.host.isLoopback(); });
    codec.maxDatagram = isLocal ? wire::loopbackDatagram : wire::networkDatagram;
    if (options.datagramSize != 0)
        codec.maxDatagram = options.datagramSize;
    return codec;
}

Peers::Peers(const Parts& parts, Roster roster, Incarnation incarnation, std::uint64_t seed)
    : m_node(parts)
    , m_codec(codecOptionsOf(parts.options))
    , m_roster(std::move(roster))
    , m_incarnation(incarnation)
    , m_seed(seed)
{
    m_roster.marks().beginStart(incarnation, randomNumber());
    if (m_node.options.restoredFile)
        renameOwnDisk();
    if (m_node.recorder.isOn())
        m_packets =
            randomNumber() >> 5U; // tells this start's packets from another's, and leaves room to count
}

std::uint64_t Peers::randomNumber()
{
    return coinBelow(drawCoin(m_seed, CoinStream::DiskName, 0, ++m_draws), Term::limit);
}

FragmentSender Peers::newSender(bool packs)
{
    return {randomNumber(),
            packs ? wire::packedBudget(m_codec.options()) : wire::fragmentBudget(m_codec.options()), packs};
}

Peers::Link& Peers::linkTo(const NodeId& peer, Time now)
{
    if (const auto known = m_links.find(peer); known != m_links.end())
        return known->second;
    return m_links.emplace(peer, Link{newSender(false), now}).first->second;
}

const Addresses& Peers::addresses()
{
    if (!std::exchange(m_areAddressesStale, false))
        return m_addresses;
    ++m_addressesVersion;
    m_addresses = m_node.book.latest(m_node.replica.raft().log(), m_node.replica.appliedIndex());
    m_addresses.insert_range(m_node.options.members);
    for (const auto& [id, address] : m_node.options.movedMembers)
        m_addresses[id] = address;
    // A provisional address holds until the log says something new about that node.
    std::erase_if(m_provisional, [this](const auto& each) {
        const auto listed = m_addresses.find(each.first);
        const std::optional<UdpAddress>& before = each.second.replaces;
        return listed != m_addresses.end()
            && !(before && before->isSame(listed->second.host, listed->second.port));
    });
    for (const auto& [id, provisional] : m_provisional)
        m_addresses[id] = provisional.address;
    return m_addresses;
}

// ---------------------------------------------------------------- sending

wire::Envelope Peers::envelopeTo(const NodeId& peer, std::uint64_t packet) const
{
    const NodeOptions& options = m_node.options;
    const wire::DiskRecord& own = m_roster.own();
    return {options.id,      peer,      PacketId{packet, 0},
            options.cluster, own.disk,  m_incarnation,
            options.cookie,  own.state, identity().empty() ? std::string(wire::noIdentity) : identity()};
}

void Peers::send(Time now, const NodeId& to, Message message)
{
    const auto peer = addresses().find(to);
    if (peer == m_addresses.end())
        return;
    Link& link = linkTo(to, now);
    if (link.history && link.greetedTerm != m_node.replica.raft().log().lastTerm())
        sendDisks(to, now);
    FragmentSender& fragments = link.sender;
    if (fragments.holds(message))
        return;
    bool isStreamed = isForStream(message);
    if (auto* request = std::get_if<AppendEntries>(&message); request != nullptr && !isStreamed)
        fragments.limitHeartbeat(*request);
    else if (request != nullptr
             && !m_node.keepAlive.hasDatagramFor(to)) // A new leader may stall before its first heartbeat.
        send(now, to,
             AppendEntries{request->term,
                           request->leaderId,
                           request->prevLogIndex,
                           request->prevLogTerm,
                           {},
                           Index(),
                           request->round});
    const PacketId id{++m_packets, 0};
    if (m_node.recorder.isOn()) {
        m_node.recorder.record(trace::PacketSent{id, to, message});
        m_node.recorder.flush();
    }
    if (!isStreamed || !fragments.packs()) {
        if (!m_codec.encodeAny(envelopeTo(to, id.number), message, m_datagram))
            return;
        isStreamed = isStreamed || m_datagram.size() > m_codec.options().maxDatagram;
    }
    if (!isStreamed) {
        m_node.io.send(m_datagram, peer->second);
        if (isFromLeader(message) || isToLeader(message))
            m_node.keepAlive.sent(to, peer->second, m_datagram);
        return;
    }
    if (fragments.packs()) {
        m_datagram.clear();
        if (!wire::appendLine(m_datagram, id, message))
            return;
    }
    const Time time = clock();
    fragments.push(message, m_datagram, time);
    if (time - m_transmittedAt > maxGathering)
        transmit();
}

void Peers::transmit()
{
    const Time time = m_transmittedAt = clock();
    for (auto& each : m_links) {
        each.second.sender.transmit(time,
                                    [&](wire::Fragment piece) { sendLink(each.first, std::move(piece)); });
        if (const auto reply = each.second.receiver.dueReply(time))
            sendLink(each.first, *reply);
    }
}

std::optional<Time> Peers::transmitAt() const
{
    std::optional<Time> next;
    for (const auto& [peer, link] : m_links) {
        for (const std::optional<Time>& deadline : {link.sender.deadline(), link.receiver.deadline()})
            next = deadline && (!next || *deadline < *next) ? deadline : next;
    }
    return next;
}

std::size_t Peers::windowTo(const NodeId& peer) const
{
    const auto link = m_links.find(peer);
    return link != m_links.end() ? link->second.sender.windowBytes() : 0;
}

// Link messages are not recorded, so they take no packet number.
bool Peers::sendLink(const NodeId& to, const wire::LinkMessage& message)
{
    if (!m_codec.encodeAny(envelopeTo(to, 0), message, m_datagram))
        return false;
    if (const auto peer = addresses().find(to); peer != m_addresses.end())
        m_node.io.send(m_datagram, peer->second);
    return true;
}

void Peers::sendDisks(const NodeId& to, Time now, bool asks)
{
    Link& link = linkTo(to, now);
    link.greetedAt = now;
    const bool hasReadTheirs = link.kinship == Roster::Kinship::SameCluster;
    wire::Disks disks;
    disks.clock = static_cast<std::uint64_t>(std::max(clock(), Time(1)).count());
    disks.asks = asks || !hasReadTheirs;
    disks.refuses = link.kinship == Roster::Kinship::OtherCluster;
    if (m_roster.clusterFounders().size() <= wire::Disks::maxFounders)
        disks.founders = m_roster.clusterFounders();
    // Before this node has checked the member's sighting, a new mark would overwrite the evidence against its file.
    disks.mark = hasReadTheirs ? m_storedMark : std::nullopt;
    disks.seen = m_roster.marks().sightingOf(to);
    m_roster.history().update(m_node.replica.raft());
    disks.history = m_roster.history().outline();
    link.greetedTerm = disks.history->last.term;
    if (link.history && (!fits(to, link) || m_roster.history().continues(*link.history)))
        disks.verdict = {link.history->last, fits(to, link)};
    disks.declines = m_declines;
    disks.packs = true;
    disks.isNew = isNew();
    disks.machine = machine();
    disks.provesAfter = m_roster.history().provesAfter();
    if (hasReadTheirs && link.provesAfter)
        disks.past = m_roster.history().pastUpTo(*link.provesAfter);
    std::vector<wire::TermStart>& starts = disks.history->starts;
    const std::vector<wire::DiskRecord> records = m_roster.records();
    std::size_t perDatagram = wire::Disks::maxRecords;
    for (auto first = records.begin(); first != records.end() && perDatagram > 0;) {
        const auto end = std::ranges::next(first, static_cast<std::ptrdiff_t>(perDatagram), records.end());
        disks.records.assign(first, end);
        if (sendLink(to, disks))
            first = end;
        else if (disks.past.size() > 1 || (perDatagram == 1 && !disks.past.empty()))
            disks.past.erase(disks.past.begin(), disks.past.end() - std::ssize(disks.past) / 2);
        else if (perDatagram == 1 && !starts.empty())
            starts.erase(starts.begin());
        else if (perDatagram == 1 && !disks.founders.empty())
            disks.founders.clear();
        else
            perDatagram /= 2; // The names are long, and the datagrams small.
    }
}

// ---------------------------------------------------------------- the notes

void Peers::storeNotes()
{
    m_hasNewMarks = false;
    m_storedCommit = m_roster.history().committed();
    m_storingMarks.emplace_back(m_roster.marks().own());
    m_node.io.writeNotes(m_roster.notes());
}

void Peers::storeChanges(Time now)
{
    if (!m_roster.takeChange())
        return;
    storeNotes();
    m_disksDue = std::min(m_disksDue, now + m_node.options.heartbeatInterval);
}

void Peers::storeCommit()
{
    if (m_storedCommit != m_roster.history().committed())
        storeNotes();
}

void Peers::notesStored()
{
    if (m_storingMarks.empty())
        return m_node.host.failed(
            "an assertion failed in the node: the disk stored notes that it was not given");
    if (m_storingMarks.front() != m_storedMark)
        m_disksDue = Time(); // the members hear of it at once
    m_storedMark = m_storingMarks.front();
    m_storingMarks.pop_front();
}

// ---------------------------------------------------------------- what is done regularly

void Peers::serve(Time now)
{
    const Raft& raft = m_node.replica.raft();
    if (raft.role() == Role::Leader)
        m_leaderHeardAt = now;
    reviewHistories(now);
    storeChanges(now);
    if (!m_roster.clusterFounders().empty() && !std::exchange(m_hasFounders, true))
        m_node.replica.takeFounders(now, Configuration::ofVoters(m_roster.clusterFounders()), m_node.host);
    const Configuration& members = raft.configuration();
    if (m_tickDue <= now)
        tick(now);
    if (m_disksDue <= now) {
        m_disksDue = now + disksInterval;
        // A member with a new file may not know that this node is a member too, and then greets it only if asked.
        const bool isLeaderless = !hasLeader(now, disksInterval);
        for (const auto& [id, address] : addresses()) {
            if (id != m_node.options.id && (members.isMember(id) || members.voters.empty()))
                sendDisks(id, now, isLeaderless);
        }
    }
    transmit();
}

// Marks are stored only here, so that they cost one write a second, and none in an idle cluster.
void Peers::tick(Time now)
{
    m_tickDue = now + disksInterval;
    const bool hasWritten = std::exchange(m_hasWritten, false);
    if (hasWritten)
        m_roster.marks().advance();
    if (hasWritten || m_hasNewMarks)
        storeNotes();
    storeCommit();
    if (const std::vector<NodeId> awaited = awaitedFounders(); !awaited.empty() && now >= disksInterval)
        m_node.log.foundingWaits(now, awaited);
    if (now >= startTime && !m_wasForcedAtStart)
        m_roster.setForcedAtStart(std::nullopt);
    const Raft& raft = m_node.replica.raft();
    for (const NodeId& member : raft.configuration().members())
        watchSilence(member, now);
    // A proof may take a few greetings, so only a lack that lasts is worth a line.
    for (auto& [peer, link] : m_links) {
        const bool isUnproven = kinshipSince(peer, now - greetingTime) == Roster::Kinship::Unproven;
        if (std::exchange(link.wasUnproven, isUnproven) && isUnproven)
            m_node.log.unproven(now, peer, hasLeader(now, m_node.options.electionTimeoutMax));
    }
    // A sole founder may have let its former leader in just before it founded another cluster. Only turnAway() stops it.
    const bool leadsAlone = raft.role() == Role::Leader && isSoleVoter();
    const auto isGone = [&](const auto& each) {
        const Link& link = linkTo(each.first, now);
        return now - link.heardAt > maxSilence
            || (leadsAlone && link.kinship == Roster::Kinship::OtherCluster);
    };
    m_areAddressesStale = std::erase_if(m_provisional, isGone) > 0 || m_areAddressesStale;
    const Duration patience = std::max(maxSilence, 10 * m_node.options.electionTimeoutMax);
    if (now - m_leaderHeardAt.value_or(Time()) > patience)
        adviseWithoutLeader(now);
}

void Peers::adviseWithoutLeader(Time now)
{
    const Raft& raft = m_node.replica.raft();
    const NodeId& self = m_node.options.id;
    const UdpAddress &known = addresses().at(self), &own = m_node.options.members.at(self);
    if (!known.isSame(own.host, own.port))
        m_node.log.ownAddressDiffers(now, known, own);
    // A joiner that lists only itself is a former founder, so no leader is about to add it.
    if (m_node.options.joins && m_node.options.members.size() == 1 && m_links.empty()
        && raft.log().lastIndex().isZero())
        m_node.log.noDataHeard(now);
    const Configuration& members = raft.configuration();
    const auto isStranger = [&](const NodeId& id) {
        using enum Roster::Kinship;
        const std::optional<Roster::Kinship> kinship = kinshipSince(id, now - maxSilence);
        if (kinship != OtherHistory)
            return kinship == OtherCluster || kinship == Unproven;
        // An epoch without a commit has no data of its own.
        return hasCommittedInEpoch(*m_links.at(id).history)
            && hasCommittedInEpoch(m_roster.history().outline());
    };
    std::vector<NodeId> strangers = members.members();
    std::erase_if(strangers, std::not_fn(isStranger));
    if (!strangers.empty())
        m_node.log.strangersRun(now, strangers);
    // While most voters are away, or are of another cluster, a restore would be the wrong advice.
    const auto runs = [&](const NodeId& id) { return isRunning(id, now); };
    if (!members.isVoter(self) || quorumState(members, runs) != QuorumState::Won
        || (!raft.hasForgotten() && hearsMajority(now)))
        return;
    std::vector<NodeId> absent = members.members();
    std::erase_if(absent, [&](const NodeId& id) { return runs(id) || isStranger(id); });
    const std::map<NodeId, wire::History> logs = runningLogs(now);
    const auto hidesLog = [&](const auto& each) { return runs(each.first) && !logs.contains(each.first); };
    // The logs of two clusters, or of two histories, cannot be compared.
    const std::optional<NodeId> newest =
        !strangers.empty() || std::ranges::any_of(m_links, hidesLog) ? std::nullopt : newestMember(now);
    if (newest && logs.at(*newest).last.index.isZero())
        m_node.log.noDataHeard(now);
    else if (members.voters.size() == 1 && newest == self)
        m_node.log.soleVoterRecovers(now);
    else if (strangers.empty() || !absent.empty())
        m_node.log.recoveryWaits(now, absent, newest);
}

bool Peers::isRunning(const NodeId& member, Time now) const
{
    return isPresent(member, now) || (wasHeardSince(member, now - maxSilence) && m_links.at(member).history);
}

bool Peers::isPresent(const NodeId& member, Time now) const
{
    return member == m_node.options.id
        || (wasHeardSince(member, now - maxSilence)
            && m_links.at(member).kinship == Roster::Kinship::SameCluster);
}

bool Peers::isSoleVoter() const
{
    const Configuration& members = m_node.replica.raft().configuration();
    return members.voters == std::vector{m_node.options.id} && !members.isJoint();
}

// A node that was told that it has lost its file knows of an earlier cluster.
bool Peers::isNew() const
{
    const NodeOptions& options = m_node.options;
    const Raft& raft = m_node.replica.raft();
    const bool wasTold = raft.hasForgotten() && (options.lostFile || options.restoredFile || options.joins);
    return identity().empty() && !wasTold && !holdsData(raft.log());
}

// A founder with an empty log cannot tell its first start from one after a lost disk. A majority of such founders could
// begin a second cluster, so each takes part only when all the others have said that they know of none either.
std::vector<NodeId> Peers::awaitedFounders() const
{
    if (!m_node.replica.raft().log().lastIndex().isZero() || !isNew() || epoch() > 0)
        return {};
    std::vector<NodeId> awaited = m_roster.founders();
    std::erase_if(awaited, [this](const NodeId& id) {
        const auto link = m_links.find(id);
        return id == m_node.options.id
            || (link != m_links.end() && link->second.isNew
                && link->second.kinship == Roster::Kinship::SameCluster);
    });
    return awaited;
}

bool Peers::hearsMajority(Time now) const
{
    const auto isThere = [&](const NodeId& id) { return isPresent(id, now); };
    const Configuration& members = m_node.replica.raft().configuration();
    return !members.voters.empty() && quorumState(members, isThere) == QuorumState::Won;
}

bool Peers::canBeElected(Time now) const
{
    const std::vector<NodeId> unfit = unfitMembers(now);
    const auto mayAnswer = [&](const NodeId& id) {
        return isRunning(id, now) && !std::ranges::contains(unfit, id);
    };
    return quorumState(m_node.replica.raft().configuration(), mayAnswer) == QuorumState::Won;
}

bool Peers::hearsAllVoters(Time now) const
{
    const Configuration& members = m_node.replica.raft().configuration();
    return std::ranges::all_of(members.members(),
                               [&](const NodeId& id) { return !members.isVoter(id) || isRunning(id, now); });
}

// Once the log has grown, the failure for which the flag was given is over.
bool Peers::noteForcing(Time now)
{
    if (now >= startTime)
        return false;
    m_wasForcedAtStart = true;
    const wire::LogPoint last = m_roster.history().last();
    const wire::LogPoint first = std::min(last, m_roster.forcedAtStart().value_or(last));
    m_roster.setForcedAtStart(first);
    return first < last;
}

void Peers::watchSilence(const NodeId& member, Time now)
{
    const auto address = addresses().find(member);
    const bool isMember = m_node.replica.raft().configuration().isMember(m_node.options.id);
    if (!isMember || member == m_node.options.id || address == m_addresses.end())
        return;
    Link& link = linkTo(member, now);
    if (now - link.heardAt >= maxSilence && !std::exchange(link.isReportedSilent, true))
        m_node.log.silent(member, address->second);
}

Time Peers::deadline() const
{
    return std::min(m_tickDue, m_disksDue);
}

// ---------------------------------------------------------------- for a leader that gives way

void Peers::setDeclining(bool declines)
{
    if (std::exchange(m_declines, declines) != declines)
        m_disksDue = Time();
}

bool Peers::declines(const NodeId& member) const
{
    const auto link = m_links.find(member);
    return link != m_links.end() && link->second.declines;
}

// ---------------------------------------------------------------- for MachineChoice

void Peers::fixMachine(Time now)
{
    m_roster.fixMachine(machine().isOwn);
    storeChanges(now);
    m_disksDue = Time();
}

std::optional<wire::Machine> Peers::machineOf(const NodeId& node) const
{
    if (node == m_node.options.id)
        return machine();
    const auto link = m_links.find(node);
    if (link == m_links.end())
        return std::nullopt;
    // A node with a new file may stop for its options before it has shown that it has taken the identity.
    const std::optional<Roster::Kinship> kinship = link->second.kinship;
    const bool mayBeOfCluster =
        kinship == Roster::Kinship::SameCluster || kinship == Roster::Kinship::Undecided;
    return mayBeOfCluster ? link->second.machine : std::nullopt;
}

std::optional<NodeId> Peers::findRunning(Time now, const std::function<bool(wire::Machine)>& matches) const
{
    for (const auto& [peer, link] : m_links) {
        if (link.machine && matches(*link.machine) && isPresent(peer, now))
            return peer;
    }
    return std::nullopt;
}

Term Peers::termAt(Index index)
{
    m_roster.history().update(m_node.replica.raft());
    return m_roster.history().termAt(index);
}

// ---------------------------------------------------------------- for the administrator

std::vector<std::string> Peers::unloggedMoves() const
{
    std::vector<std::string> entries;
    if (m_node.options.movedMembers.empty())
        return entries;
    const Addresses logged = m_node.book.latest(m_node.replica.raft().log(), m_node.replica.appliedIndex());
    for (const auto& [id, address] : m_node.options.movedMembers) {
        const auto old = logged.find(id);
        if (old != logged.end() && !old->second.isSame(address.host, address.port))
            entries.push_back(AddressBook::entryFor(id, address));
    }
    return entries;
}

void Peers::greet(const NodeId& peer, Time now)
{
    greetAgain(now, linkTo(peer, now), peer, true);
}

bool Peers::wasHeardSince(const NodeId& peer, Time time) const
{
    const auto link = m_links.find(peer);
    return link != m_links.end() && !link->second.start.disk.empty() && link->second.heardAt >= time;
}

std::optional<Roster::Kinship> Peers::kinshipSince(const NodeId& peer, Time time) const
{
    const auto link = m_links.find(peer);
    return link != m_links.end() && link->second.judgedAt >= time ? link->second.kinship : std::nullopt;
}

std::optional<Time> Peers::clockOf(const NodeId& member) const
{
    if (member == m_node.options.id)
        return clock();
    const auto link = m_links.find(member);
    if (link == m_links.end() || !link->second.clockLead)
        return std::nullopt;
    return clock() + *link->second.clockLead;
}

} // namespace raft
