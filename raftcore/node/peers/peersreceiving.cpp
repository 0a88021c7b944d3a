// SPDX-License-Identifier: MIT
// A datagram must come from its sender's address, after that sender's greeting, and from a disk that is trusted.
#include "raftcore/node/peers/peers.h"
#include "raftcore/node/requests/forwardresults.h"
#include "raftcore/wire/packed.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// The first committed entry of this node that the leader's request contradicts. Raft does not look at committed entries
// again, and rightly so, unless a forced recovery has given them up. The node would then keep another state unnoticed.
std::optional<Index> contradictedCommit(const Raft& raft, const Message& message)
{
    if (termOf(message) < raft.currentTerm())
        return std::nullopt;
    // A snapshot has no terms, but none of its entries is of a later term than the last committed one.
    const auto contradicts = [&raft](Index index, Term term) {
        return index <= raft.commitIndex()
            && (raft.log().termAt(index).value_or(term) != term
                || term > raft.log().termAt(raft.commitIndex()));
    };
    if (const auto* chunk = std::get_if<InstallSnapshot>(&message))
        return contradicts(chunk->lastIncludedIndex, chunk->lastIncludedTerm)
            ? std::optional(chunk->lastIncludedIndex)
            : std::nullopt;
    const auto* request = std::get_if<AppendEntries>(&message);
    for (std::size_t k = 0; request != nullptr && k <= request->entries.size()
         && request->prevLogIndex + k <= raft.commitIndex();
         ++k) {
        if (contradicts(request->prevLogIndex + k,
                        k == 0 ? request->prevLogTerm : request->entries[k - 1]->term))
            return request->prevLogIndex + k;
    }
    return std::nullopt;
}

// A leader has every committed entry, and its greeting says where its latest terms end.
std::vector<std::pair<Index, Term>> entriesOfLeader(const wire::LogPoint& committed,
                                                    const std::optional<wire::History>& greeting)
{
    std::vector<std::pair<Index, Term>> entries{{committed.index, committed.term}};
    for (std::size_t k = 0; greeting && k < greeting->starts.size(); ++k) {
        if (const wire::TermStart& start = greeting->starts[k];
            start.first.index <= greeting->committed.index)
            entries.emplace_back(start.first.index.previous(), start.before);
    }
    return entries;
}

} // namespace

bool Peers::receive(Time now, std::string_view datagram, const UdpAddress& from)
{
    wire::DecodedAny decoded = m_codec.decodeAny(datagram);
    const auto* whole = std::get_if<wire::Datagram>(&decoded);
    const bool isRoutine =
        whole != nullptr ? std::holds_alternative<EntriesAccepted>(whole->body) : wire::isPacked(datagram);
    take(now, std::move(decoded), from);
    return isRoutine;
}

void Peers::take(Time now, wire::DecodedAny decoded, const UdpAddress& from)
{
    if (const auto* rejection = std::get_if<wire::Rejection>(&decoded))
        return m_node.log.rejected(now, from, *rejection);
    const auto* whole = std::get_if<wire::Datagram>(&decoded);
    auto* piece = whole != nullptr ? nullptr : &std::get<wire::LinkDatagram>(decoded);
    const wire::Envelope& envelope = whole != nullptr ? whole->envelope : piece->envelope;
    const auto* disks = piece != nullptr ? std::get_if<wire::Disks>(&piece->body) : nullptr;
    const bool isLeader = whole != nullptr && isFromLeader(whole->body);
    // Before 0.4.0, an envelope had no identity. Later releases differ only in the greeting, which must come first.
    if (envelope.identity.empty() || (disks != nullptr && disks->isOfEarlierRelease))
        return turnAwayEarlierRelease(now, envelope.src, from);
    if (disks != nullptr)
        checkSoleVoter(now, envelope, *disks);
    if (!admits(now, envelope, whole != nullptr ? &whole->body : nullptr, from))
        return turnAway(now, envelope, disks, isLeader, from);

    Link& link = linkTo(envelope.src, now);
    link.heardAt = now;
    link.sender.peerHeard();
    if ((disks != nullptr || link.start.sent(envelope)) && std::exchange(link.isReportedSilent, false))
        m_node.log.answersAgain(envelope.src);
    if (disks != nullptr)
        return takeDisks(now, link, envelope, *disks, from);
    if (!isOpen(link, envelope)) {
        greetAgain(now, link, envelope.src, true);
        if (isLeader)
            stopIfStray(now, link, envelope.src);
    } else if (!trusts(now, envelope)) {
        greetAgain(now, link, envelope.src, false);
    } else if (whole != nullptr) {
        deliver(now, *whole);
    } else if (auto* fragment = std::get_if<wire::Fragment>(&piece->body)) {
        takeFragment(now, link, envelope, std::move(*fragment));
    } else {
        link.sender.acknowledge(std::get<wire::FragmentReceived>(piece->body), clock());
    }
}

void Peers::turnAwayEarlierRelease(Time now, const NodeId& sender, const UdpAddress& from)
{
    m_node.log.earlierRelease(now, sender, from);
    if (addresses().contains(sender))
        linkTo(sender, now).isReportedSilent = true; // That line would name other causes.
}

// ---------------------------------------------------------------- the address

bool Peers::hasLeader(Time now, Duration within) const
{
    return m_node.replica.raft().role() == Role::Leader
        || (m_leaderHeardAt && now - *m_leaderHeardAt < within);
}

// A node that missed a membership change must still follow, or vote for, a member that it has never heard of
// (dissertation §4.1), or knows at an earlier address. So while it hears no leader, it answers such a node at the
// address of its datagram. It also answers the greeting of an unknown member, whose forced recovery may wait for it.
bool Peers::admits(Time now, const wire::Envelope& envelope, const Message* body, const UdpAddress& from)
{
    constexpr std::size_t maxProvisional = 256; // as many as a cluster can have members
    const auto known = addresses().find(envelope.src);
    const bool isKnown = known != m_addresses.end();
    if (isKnown && known->second.isSame(from.host, from.port))
        return true;
    const bool isRequest =
        body != nullptr && (isFromLeader(*body) || std::holds_alternative<RequestVote>(*body));
    const Raft& raft = m_node.replica.raft();
    const bool isFirstGreeting =
        body == nullptr && !isKnown && (raft.log().lastIndex().isZero() || envelope.identity == identity());
    // After a restore, members of the old cluster may still call at a joiner's address. Those that it lists come first.
    const bool awaitsListed =
        m_node.options.joins && m_node.options.members.size() > 1 && identity().empty() && now < greetingTime;
    if (!(isRequest || isFirstGreeting) || awaitsListed || hasLeader(now, m_node.options.electionTimeoutMin)
        || m_roster.isForeign(envelope, raft) || m_provisional.size() >= maxProvisional
        || (isKnown && !showsMove(now, envelope, *body, from)))
        return false;
    const auto listed = isKnown ? std::optional(known->second) : std::nullopt;
    m_provisional.try_emplace(envelope.src, Provisional{from, listed}).first->second.address = from;
    m_areAddressesStale = true;
    if (isKnown)
        m_node.log.moved(now, envelope.src, from);
    return true;
}

// Fixed addresses keep a second process from voting under a member's id, so only these two cases count as a move. A
// leader was elected by a majority that knows it at its address. A candidate must have joined, and hold entries that
// this node lacks, as it does if this node has missed its addition.
//
// A copy of the cluster can claim both. So the member must also be silent at its old address, and must have greeted
// from the new one with this node's epoch and history.
bool Peers::showsMove(Time now, const wire::Envelope& envelope, const Message& body, const UdpAddress& from)
{
    const Raft& raft = m_node.replica.raft();
    const Link& link = linkTo(envelope.src, now);
    if (identity().empty() || envelope.identity != identity() || now - link.heardAt < greetingTime
        || !link.otherAddress || !link.otherAddress->isSame(from.host, from.port))
        return false;
    const auto* request = std::get_if<RequestVote>(&body);
    if (request == nullptr)
        return termOf(body) >= raft.currentTerm();
    return envelope.diskState == wire::DiskState::Replaced
        && std::pair(request->lastLogTerm, request->lastLogIndex)
        > std::pair(raft.log().lastTerm(), raft.log().lastIndex());
}

void Peers::turnAway(Time now, const wire::Envelope& envelope, const wire::Disks* disks, bool isLeader,
                     const UdpAddress& from)
{
    if (m_roster.isForeign(envelope, m_node.replica.raft())) {
        m_node.log.otherCluster(now, envelope.src, from);
        // A sole founder that has lost its file leads a new cluster at once. It stops if its old one still works.
        if (disks != nullptr && m_roster.wasFoundedHere(*disks))
            m_formerMembers.insert(envelope.src);
        const bool isAlone = m_node.replica.raft().configuration().members().size() == 1;
        if (isLeader && isAlone && m_formerMembers.contains(envelope.src))
            return m_node.host.failed(OperatorLog::strayFile(envelope.src));
        // A leader that wants to add this node must learn why it cannot. The answer to a greeting asks for none, so it
        // ends there.
        if ((isLeader && isAlone) || (disks != nullptr && disks->asks))
            refuse(envelope.src, from, isLeader && isAlone);
        return;
    }
    // A node that waits to join learns from the answer which cluster it waits for.
    if (disks != nullptr && disks->founders.empty() && disks->history && disks->history->last.index.isZero()
        && envelope.identity == wire::noIdentity && !identity().empty())
        refuse(envelope.src, from, false);
    const auto known = addresses().find(envelope.src);
    if (known == m_addresses.end())
        return m_node.log.noMember(now, envelope.src, from);
    m_node.log.wrongAddress(now, envelope.src, from, known->second);
    if (disks != nullptr) {
        const LogHistory& own = m_roster.history();
        const bool fits =
            disks->history && disks->history->epoch == own.epoch() && !own.contradicts(*disks->history);
        linkTo(envelope.src, now).otherAddress = fits ? std::optional(from) : std::nullopt;
    }
}

void Peers::refuse(const NodeId& peer, const UdpAddress& address, bool asks)
{
    wire::Disks refusal;
    refusal.refuses = refusal.packs = true;
    refusal.asks = asks;
    if (m_codec.encodeAny(envelopeTo(peer, 0), refusal, m_datagram))
        m_node.io.send(m_datagram, address);
}

// ---------------------------------------------------------------- the greeting

void Peers::meetStart(Time now, Link& link, const wire::Envelope& envelope, bool packs)
{
    link.start = {envelope.disk, envelope.incarnation};
    link.metAt = now;
    link.kinship.reset();
    link.clockLead.reset();
    link.peerClock = 0;
    link.history.reset();
    link.verdict.reset();
    link.provesAfter.reset();
    link.machine.reset();
    link.sender = newSender(packs);
}

bool Peers::isOpen(const Link& link, const wire::Envelope& envelope)
{
    return m_roster.sharesIdentity(envelope, m_node.replica.raft().log()) && link.start.sent(envelope)
        && link.kinship == Roster::Kinship::SameCluster;
}

bool Peers::trusts(Time now, const wire::Envelope& envelope)
{
    const bool isTrusted = m_roster.trusts({envelope.src, envelope.disk, envelope.diskState});
    if (!isTrusted)
        m_node.log.lostDisk(now, envelope.src);
    return isTrusted;
}

// Two nodes that reject each other would otherwise exchange greetings as fast as they can.
void Peers::greetAgain(Time now, const Link& link, const NodeId& peer, bool asks)
{
    if (!link.greetedAt || now - *link.greetedAt >= m_node.options.heartbeatInterval / 2)
        sendDisks(peer, now, asks);
}

// A leader of another cluster counts this node as a member, and this node's own cluster has had time to elect one.
// A node that hears a majority of its own never stops. A sole voter that recovers is no majority.
void Peers::stopIfStray(Time now, const Link& link, const NodeId& leader)
{
    const Duration patience = 3 * m_node.options.electionTimeoutMax;
    const bool hasMajority = isSoleVoter() ? !m_node.replica.raft().hasForgotten() : hearsMajority(now);
    if (now < patience || hasLeader(now, patience) || hasMajority)
        return;
    const bool isStray =
        link.kinship == Roster::Kinship::OtherCluster || link.kinship == Roster::Kinship::OtherHistory;
    if (isStray && !holdsData(m_node.replica.raft().log()))
        m_node.host.failed(OperatorLog::strayWithoutData(leader));
    else if (link.kinship == Roster::Kinship::OtherCluster)
        m_node.host.failed(OperatorLog::strayFile(leader));
    else if (link.kinship == Roster::Kinship::OtherFounders)
        m_node.host.failed(OperatorLog::strayFounders(leader));
    else if (link.kinship == Roster::Kinship::OtherHistory)
        m_node.host.failed(OperatorLog::strayHistory(leader, link.history->epoch.number > epoch()));
}

void Peers::takeDisks(Time now, Link& link, const wire::Envelope& envelope, const wire::Disks& disks,
                      const UdpAddress& from)
{
    using enum Roster::Kinship;
    if (!link.start.sent(envelope))
        meetStart(now, link, envelope, disks.packs);
    Roster::Kinship kinship = m_roster.meet(envelope, disks, m_node.replica.raft());
    if (kinship == SameAfterDiscard) {
        m_node.keepAlive.clear();
        m_node.replica.discardLog(now, envelope.src,
                                  m_node.host); // before the notes with the identity are written
        for (auto& [peer, each] : m_links)
            each.kinship.reset();
        kinship = SameCluster;
        recoverIfUnknown(now, envelope.src, disks);
    }
    if (kinship == SameCluster && disks.refuses && disks.records.empty()) // It is no greeting.
        return;
    const bool hadHistory = link.history.has_value();
    const std::optional<Term> provedAfter = link.provesAfter;
    if (disks.clock >= link.peerClock) { // Greetings overtake each other.
        link.peerClock = disks.clock;
        link.history = envelope.identity == identity() ? disks.history : std::nullopt;
        link.verdict = disks.verdict;
        link.last = disks.history ? std::optional(disks.history->last) : std::nullopt;
        link.declines = disks.declines;
        link.isNew = disks.isNew;
        link.machine = disks.machine;
        link.provesAfter = disks.provesAfter;
    }
    if (kinship == SameCluster)
        kinship = meetHistory(now, link, envelope.src);
    const bool isNews =
        std::exchange(link.kinship, kinship) != kinship || hadHistory != link.history.has_value();
    link.judgedAt = now;
    if (disks.clock != 0)
        link.clockLead = Time(static_cast<Time::rep>(disks.clock)) - clock();
    if (kinship == OtherCluster)
        m_node.log.otherCluster(now, envelope.src, from);
    else if (kinship == OtherFounders)
        m_node.log.otherFounders(now, envelope.src, from);
    else if (kinship == OtherHistory)
        m_node.log.otherHistory(now, envelope.src, from);

    // Even a member that is not trusted is believed about this node's disk, or two such nodes would ignore each other
    // for ever.
    if (kinship == SameCluster)
        checkOwnDisk(now, envelope.src, disks);
    const bool isTrusted = kinship == SameCluster && trusts(now, envelope);
    // A late greeting may still list the disks that a forced recovery has left out.
    const bool isOfEpoch = (disks.history ? disks.history->epoch.number : 0) == epoch();
    for (const wire::DiskRecord& record : disks.records) {
        if (isTrusted && isOfEpoch && addresses().contains(record.node))
            m_roster.learn(record);
    }
    if (isTrusted && envelope.identity == identity())
        m_roster.learnFounders(disks.founders);
    if (isTrusted && disks.mark) {
        const std::optional<wire::Sighting> before = m_roster.marks().sightingOf(envelope.src);
        if (m_roster.marks().see(envelope.src, envelope.disk, *disks.mark)) {
            m_hasNewMarks = true;
            if (!before
                || before->mark.start != disks.mark->start) // Backups are usually made between two starts.
                storeNotes();
        }
    }
    // The two go on exchanging greetings for as long as one of them learns old terms from the other.
    LogHistory& history = m_roster.history();
    const bool hasLearned = isTrusted && history.learn(disks.past);
    const bool canTeach = isTrusted && link.provesAfter && link.provesAfter != provedAfter
        && !history.pastUpTo(*link.provesAfter).empty();
    if (isNews || hasLearned || canTeach)
        sendDisks(envelope.src, now);
    else if (disks.asks || (kinship == SameCluster && !isTrusted))
        greetAgain(now, link, envelope.src, false);
}

// The only voter of a file elects itself, so it needs no greeting before it leads. If that file is a copy from
// before the cluster grew, the node does not even know the members that could tell it so. It therefore takes this one
// fact from any node of its cluster, whatever that node's address and log.
void Peers::checkSoleVoter(Time now, const wire::Envelope& envelope, const wire::Disks& disks)
{
    if (!isSoleVoter() || identity().empty() || envelope.identity != identity() || !disks.seen
        || !m_roster.marks().isOutdated(m_roster.own().disk, *disks.seen))
        return;
    m_node.log.ownDiskOutdated(envelope.src);
    beginRecovery(now);
}

void Peers::checkOwnDisk(Time now, const NodeId& witness, const wire::Disks& disks)
{
    const bool isOutdated = disks.seen && m_roster.marks().isOutdated(m_roster.own().disk, *disks.seen);
    if (isOutdated)
        m_node.log.ownDiskOutdated(witness);
    else if (std::ranges::any_of(disks.records,
                                 [this](const auto& record) { return m_roster.showsOwnLoss(record); }))
        m_node.log.ownDiskLost(witness);
    else
        return;
    beginRecovery(now);
}

// This node has met a running cluster with an empty log. Its file is no replacement only if it took part in the founding.
void Peers::recoverIfUnknown(Time now, const NodeId& member, const wire::Disks& disks)
{
    if (m_node.replica.raft().hasForgotten() || std::ranges::contains(disks.records, m_roster.own()))
        return;
    m_node.log.ownDiskLost(member);
    beginRecovery(now);
}

void Peers::beginRecovery(Time now)
{
    m_node.keepAlive.clear();
    m_node.replica.beginRecovery(now, m_node.host);
    renameOwnDisk(); // The disk gets this only after the write that begins the recovery.
}

// A new id makes void what the members remember of the old one: its marks, its start count and its requests.
void Peers::renameOwnDisk()
{
    m_roster.replaceOwnDisk(randomId(randomNumber()));
    std::ranges::fill(m_storingMarks, std::nullopt);
    m_storedMark.reset();
}

// ---------------------------------------------------------------- messages

void Peers::takeFragment(Time now, Link& link, const wire::Envelope& envelope, wire::Fragment fragment)
{
    const bool isPacked = fragment.isPacked;
    std::vector<std::string> messages;
    if (const auto reply = link.receiver.take(std::move(fragment), clock(), messages))
        sendLink(envelope.src, *reply);
    const auto deliverWhole = [&](const auto& decoded) {
        const auto* whole = std::get_if<wire::Datagram>(&decoded);
        if (whole != nullptr && whole->envelope.src == envelope.src && !m_node.failure)
            deliver(now, *whole);
    };
    for (const std::string& message : messages) {
        if (isPacked)
            deliverWhole(m_codec.decodeLine(message, envelope));
        else
            deliverWhole(m_codec.decodeAny(message));
    }
}

void Peers::deliver(Time now, const wire::Datagram& datagram)
{
    const wire::Envelope& envelope = datagram.envelope;
    const Link& link = linkTo(envelope.src, now);
    if (!awaitedFounders().empty())
        return;
    if (!isOutlined(link, datagram.body))
        return greetAgain(now, link, envelope.src, true);
    if (const std::optional<Index> lost = contradictedCommit(m_node.replica.raft(), datagram.body))
        return m_node.host.failed(OperatorLog::strayEntries(envelope.src, *lost));
    storeChanges(
        now); // The file must name the cluster and the sender before it holds their entries or a vote.
    if (isFromLeader(datagram.body) && termOf(datagram.body) >= m_node.replica.raft().currentTerm())
        m_leaderHeardAt = now;
    if (m_node.recorder.isOn())
        m_node.recorder.record(trace::PacketDelivered{envelope.id, envelope.src});
    // After a forced recovery, a follower may have committed more than its leader holds. Raft would ignore its replies for good, and
    // never send it the entries from which it learns that.
    std::optional<Message> changed;
    if (const auto* reply = std::get_if<EntriesAccepted>(&datagram.body);
        reply != nullptr && reply->matchIndex > m_node.replica.raft().log().lastIndex())
        std::get<EntriesAccepted>(changed.emplace(*reply)).matchIndex = reply->prevLogIndex;
    // The replica computes a result that has not come with the reply.
    if (const auto* reply = std::get_if<ForwardResult>(&datagram.body); reply != nullptr && reply->ok
        && m_prefersOwnResults && link.machine && link.machine->isOwn != machine().isOwn)
        std::get<ForwardResult>(changed.emplace(*reply)).reason = resultTooLarge;
    if (std::holds_alternative<InstallSnapshot>(datagram.body))
        m_node.replica.setLeaderEntries(
            entriesOfLeader(m_roster.history().outline().committed, link.history));
    m_node.replica.receive(now, envelope.src, envelope.incarnation, changed ? *changed : datagram.body,
                           m_node.host, envelope.disk);
    if (!std::holds_alternative<InstallSnapshot>(datagram.body))
        return;
    m_areAddressesStale = true;
    m_roster.history().update(m_node.replica.raft());
    if (link.history)
        m_roster.history().learn(*link.history);
}

} // namespace raft
