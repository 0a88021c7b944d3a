// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/roster.h"

#include "raftcore/node/admin.h"

#include <QCoreApplication>

#include <algorithm>
#include <ranges>
#include <sstream>
#include <utility>

namespace raft {

std::string randomId(std::uint64_t random)
{
    return QByteArray::number(static_cast<qulonglong>(random), 16).rightJustified(16, '0').toStdString();
}

namespace {

constexpr std::string_view proposalLead = "identity ";
constexpr char upgradeSign = 'u'; // begins the identity of a cluster that is older than its identity
// Begins the identity of a cluster that was founded without data. It makes the identity too long for 0.9.0, whose nodes
// would take a plain log for a store, and so stay out.
constexpr std::string_view newSign = "new";
constexpr char restoreSign = 'r'; // begins the identity of a cluster that a restore has made
constexpr std::string_view forcedNote = "\nforced "; // It is the last line.
constexpr int indexBase = 36;                        // in the identity of a restored cluster

// Empty if the sender knows none.
std::string_view identityOf(const wire::Envelope& envelope)
{
    return envelope.identity != wire::noIdentity ? std::string_view(envelope.identity) : std::string_view();
}

std::string_view proposedBy(const Entry& entry)
{
    const bool isProposal = entry.type == EntryType::NoOp && entry.data.starts_with(proposalLead);
    return isProposal ? std::string_view(entry.data).substr(proposalLead.size()) : std::string_view();
}

bool anyEntry(const Log& log, const std::function<bool(const Entry&)>& matches)
{
    for (Index index = log.firstIndex(); log.contains(index); index = index.next()) {
        if (matches(*log.at(index)))
            return true;
    }
    return false;
}

// A leader takes no request before its identity is committed. So the logs of a new cluster hold nothing of value
// until then, and such a node can still become part of another cluster.
bool isBlank(const Raft& raft)
{
    return raft.commitIndex().isZero() && !holdsData(raft.log());
}

// No other node can have given an identity to a cluster in which this one is the only voter. An empty log shows no
// such thing: the node may be the only founder of a cluster that has grown.
bool isAlone(const Raft& raft)
{
    return raft.configuration().voters == std::vector{raft.id()} && !raft.configuration().isJoint()
        && !raft.log().lastIndex().isZero();
}

// A file without notes does not list its founders, but it may contradict those given.
bool couldBeFounders(const std::vector<NodeId>& founders, const Restored& restored)
{
    if (restored.snapshot)
        return !restored.snapshot->configurationIndex.isZero()
            || restored.snapshot->configuration.voters == founders;
    const auto isFounder = [&](const NodeId& id) { return std::ranges::contains(founders, id); };
    bool areAllFounders = !restored.votedFor || isFounder(*restored.votedFor);
    for (Index index = restored.log.firstIndex(); restored.log.contains(index); index = index.next()) {
        const Entry& entry = *restored.log.at(index);
        if (entry.type == EntryType::Configuration)
            return true; // the log says who the members are
        // An entry's client is named after the node that took the request, as in "S2-Zm9vYmFyYmE".
        constexpr std::size_t suffix = 12;
        const std::size_t idSize = entry.client.size() - std::min(entry.client.size(), suffix);
        if (idSize > 0 && entry.client[idSize] == '-' && !isAdminEntry(entry))
            areAllFounders = areAllFounders && isFounder(NodeId(entry.client.substr(0, idSize)));
    }
    return areAllFounders;
}

Error otherFounders(const QString& problem)
{
    return Error{
        QCoreApplication::translate("RaftNode",
                                    "%1 Start the node with its original options. To change the members, "
                                    "add or remove them in the running cluster.")
            .arg(problem)
            .toStdString()};
}

} // namespace

bool holdsData(const Log& log)
{
    return !log.baseIndex().isZero()
        || anyEntry(log, [](const Entry& entry) { return entry.type != EntryType::NoOp; });
}

std::string Roster::firstNotes(const std::vector<NodeId>& founders, const std::string& identity,
                               std::optional<bool> hasOwnMachine)
{
    Roster roster;
    roster.m_hasOwnMachine = hasOwnMachine;
    roster.m_founders = founders;
    roster.m_identity = identity;
    return roster.notes();
}

std::string Roster::notesForBackup(const std::string& notes)
{
    return notes.substr(0, notes.find(forcedNote));
}

// One fact a line: "founders S1 S2", "disks S1 d41f first S2 07aa replaced", and then those that apply.
std::string Roster::notes() const
{
    return "founders " + wire::toString(m_founders) + "\ndisks " + wire::toString(records())
        + (m_isUpgraded ? "\nupgraded" : "") + (m_identity.empty() ? "" : "\nidentity " + m_identity)
        + (m_joinedFounders.empty() ? "" : "\njoined " + wire::toString(m_joinedFounders)) + m_marks.notes()
        + m_history.notes() + (m_logNote.empty() ? "" : "\nlog " + m_logNote)
        + (!m_hasOwnMachine       ? ""
               : *m_hasOwnMachine ? "\nmachine own"
                                  : "\nmachine store")
        + (m_forcedAtStart ? std::string(forcedNote) + wire::toString(wire::History{{}, *m_forcedAtStart, {}})
                           : "");
}

void Roster::readNotes(const std::string& notes)
{
    m_isUpgraded = notes.empty();
    std::istringstream lines(notes);
    for (std::string line; std::getline(lines, line);) {
        std::istringstream words(line);
        std::string kind, rest;
        words >> kind;
        m_isUpgraded = m_isUpgraded || kind == "upgraded";
        std::getline(words >> std::ws, rest);
        if (kind == "founders" || kind == "joined")
            (kind == "founders" ? m_founders : m_joinedFounders) =
                wire::nodesFromString(rest).value_or(std::vector<NodeId>());
        if (kind == "identity")
            m_identity = rest;
        if (kind == "log")
            m_logNote = rest;
        if (kind == "machine")
            m_hasOwnMachine = rest == "own";
        if (const auto forced = kind == "forced" ? wire::historyFromString(rest) : std::nullopt)
            m_forcedAtStart = forced->last;
        m_marks.readNote(kind, rest);
        m_history.readNote(kind, rest);
        if (const auto records = kind == "disks" ? wire::diskRecordsFromString(rest) : std::nullopt) {
            for (const wire::DiskRecord& record : *records)
                learn(record);
        }
    }
}

Result<Roster> Roster::open(const std::string& notes, const Restored& restored,
                            const std::vector<NodeId>& founders, const NodeId& self, const std::string& disk)
{
    Roster roster = inNotes(notes);
    roster.m_self = self;
    const QString given = QString::fromStdString(wire::toString(founders));
    if (notes.empty()) {
        if (!founders.empty() && !couldBeFounders(founders, restored)) {
            return otherFounders(
                QCoreApplication::translate("RaftNode",
                                            "The node's file is from a cluster with other founders than %1.")
                    .arg(given));
        }
        roster.m_founders = founders;
    } else if (!founders.empty() && roster.m_founders.empty()) {
        return otherFounders(QCoreApplication::translate(
            "RaftNode", "The node's file was made to join a cluster, but the options make it a founder."));
    } else if (!founders.empty() && founders != roster.m_founders) {
        if (roster.wasRestored()) {
            return Error{QCoreApplication::translate(
                             "RaftNode",
                             "The node's file is of a restored cluster, whose only founder is %1. List no "
                             "other member in its options, and add the others once it runs.")
                             .arg(QString::fromStdString(wire::toString(roster.m_founders)))
                             .toStdString()};
        }
        return otherFounders(
            QCoreApplication::translate("RaftNode",
                                        "The node's file names the founders %1, but the options name %2.")
                .arg(QString::fromStdString(wire::toString(roster.m_founders)), given));
    }
    roster.learn({self, disk, wire::DiskState::First});
    if (restored.hasForgotten)
        roster.replaceOwnDisk(roster.own().disk);
    return roster;
}

void Roster::learnFounders(const std::vector<NodeId>& founders)
{
    if (!clusterFounders().empty() || founders.empty())
        return;
    m_joinedFounders = founders;
    m_hasChanged = true;
}

std::vector<wire::DiskRecord> Roster::records() const
{
    return m_disks | std::views::values | std::ranges::to<std::vector<wire::DiskRecord>>();
}

Roster Roster::inNotes(const std::string& notes)
{
    Roster roster;
    roster.readNotes(notes);
    return roster;
}

void Roster::fixMachine(bool isOwn)
{
    m_hasChanged = std::exchange(m_hasOwnMachine, isOwn) != isOwn || m_hasChanged;
}

void Roster::setLogNote(const std::string& note)
{
    m_hasChanged = std::exchange(m_logNote, note) != note || m_hasChanged;
}

void Roster::setForcedAtStart(const std::optional<wire::LogPoint>& last)
{
    m_hasChanged = std::exchange(m_forcedAtStart, last) != last || m_hasChanged;
}

// ---------------------------------------------------------------- the identity

std::string Roster::newIdentity(std::uint64_t random)
{
    return std::string(newSign) + randomId(random);
}

bool Roster::isPlainByDefault() const
{
    return m_identity.starts_with(newSign);
}

// For example, "r9c15eafc293c96eb-hpq3v0k2xs".
std::string Roster::restoredIdentity(std::uint64_t random, Index restoredAt)
{
    return restoreSign + randomId(random) + '-'
        + QByteArray::number(static_cast<qulonglong>(restoredAt.value()), indexBase).toStdString();
}

Index Roster::restoredAt() const
{
    return Index(QByteArray::fromStdString(m_identity).split('-').value(1).toULongLong(nullptr, indexBase));
}

bool Roster::wasRestored() const
{
    return m_identity.starts_with(restoreSign);
}

std::string Roster::proposal(std::string_view identity, const Log& log)
{
    if (!holdsData(log))
        return std::string(proposalLead).append(identity);
    identity.remove_prefix(identity.starts_with(newSign) ? newSign.size() : 0);
    return std::string(proposalLead).append(1, upgradeSign).append(identity);
}

void Roster::applied(const Entry& noOp)
{
    if (const std::string_view proposed = proposedBy(noOp); m_identity.empty() && wire::isIdentity(proposed))
        adopt(std::string(proposed));
}

void Roster::adopt(std::string identity)
{
    m_identity = std::move(identity);
    m_hasChanged = true;
}

bool Roster::sharesIdentity(const wire::Envelope& envelope, const Log& log)
{
    const std::string_view theirs = identityOf(envelope);
    if (m_identity.empty() && !theirs.empty()
        && anyEntry(log, [theirs](const Entry& entry) { return proposedBy(entry) == theirs; }))
        adopt(std::string(theirs));
    return theirs.empty() || theirs == m_identity;
}

bool Roster::isForeign(const wire::Envelope& envelope, const Raft& raft) const
{
    const std::string_view theirs = identityOf(envelope);
    return !theirs.empty() && theirs != m_identity && (!m_identity.empty() || isAlone(raft));
}

bool Roster::wasFoundedHere(const wire::Disks& disks) const
{
    return !wasRestored() && m_founders == std::vector{m_self} && disks.founders == m_founders
        && std::ranges::any_of(disks.records, [this](const auto& record) { return showsOwnLoss(record); });
}

// A file of 0.3.0 or earlier has dropped the proposal with its log, so a cluster can get a second identity when it is
// upgraded. Unlike the nodes of two clusters, its members know each other's disks, or that of a member of 0.2.0.
bool Roster::isNamedTwice(const wire::Envelope& envelope, const wire::Disks& disks) const
{
    return std::ranges::any_of(disks.records, [&](const wire::DiskRecord& record) {
        if (!knows(record.node, record.disk))
            return false;
        if (record.node == m_self)
            return knows(envelope.src, envelope.disk);
        return record.state == wire::DiskState::Unstated
            || m_disks.at(record.node).state == wire::DiskState::Unstated;
    });
}

Roster::Kinship Roster::meet(const wire::Envelope& envelope, const wire::Disks& disks, const Raft& raft)
{
    const std::string_view theirs = identityOf(envelope);
    if (sharesIdentity(envelope, raft.log()) && !theirs.empty())
        return Kinship::SameCluster;
    const auto anyRecord = [&disks](const auto& matches) {
        return std::ranges::any_of(disks.records, matches);
    };
    const bool isKnown = knows(envelope.src, envelope.disk);
    if (!theirs.empty() && !m_identity.empty()) {
        if (!isNamedTwice(envelope, disks))
            return Kinship::OtherCluster;
        if (m_identity < theirs) // Both take the smaller one.
            return Kinship::Undecided;
        adopt(std::string(theirs));
        return Kinship::SameCluster;
    }
    if (disks.refuses && theirs.empty() && !m_identity.empty())
        return Kinship::OtherCluster;
    const bool hasMet =
        isKnown || anyRecord([this](const auto& record) { return knows(record.node, record.disk); });
    // Other founders would give a new node other majorities. A member that has always had them stays a member.
    const bool foundersDiffer =
        !disks.founders.empty() && !clusterFounders().empty() && disks.founders != clusterFounders();
    if (foundersDiffer && (!hasMet || raft.log().lastIndex().isZero()))
        return Kinship::OtherFounders;
    if (!theirs.empty())
        return join(envelope, disks, raft, hasMet);
    // An upgraded member of 0.2.0 must first see the record that shows it as one; see join().
    if (isKnown && !m_identity.empty() && m_disks.at(envelope.src).state == wire::DiskState::Unstated)
        return Kinship::Undecided;
    if (m_identity.empty() || isKnown)
        return Kinship::SameCluster;
    // An unknown file without an identity is new, or older than the cluster. Then it knows another disk of this node.
    if (anyRecord([this](const auto& record) { return showsOwnLoss(record); }))
        return Kinship::OtherCluster;
    return Kinship::Undecided;
}

// This node has no identity, and its log lacks the sender's.
Roster::Kinship Roster::join(const wire::Envelope& envelope, const wire::Disks& disks, const Raft& raft,
                             bool hasMet)
{
    const bool wasBlank = isBlank(raft);
    // A file of 0.2.0 knew no disks, so those that it has met since prove nothing. It can belong only to a cluster that
    // is older than its identity, or that has a member of 0.2.0.
    const bool hasOldMembers = envelope.identity.front() == upgradeSign
        || std::ranges::contains(disks.records, wire::DiskState::Unstated, &wire::DiskRecord::state);
    const bool belongs = m_isUpgraded ? hasOldMembers && !raft.configuration().voters.empty() : hasMet;
    if (!wasBlank && (isAlone(raft) || !belongs))
        return Kinship::OtherCluster;
    adopt(envelope.identity);
    if (!wasBlank)
        return Kinship::SameCluster;
    // The nodes that it has met so far may be about to found another cluster.
    forgetOthers();
    return Kinship::SameAfterDiscard;
}

// ---------------------------------------------------------------- the disks

namespace {

// A node that says that it has recovered is believed.
bool contradicts(const wire::DiskRecord& claim, const wire::DiskRecord& known)
{
    return claim.state == wire::DiskState::First
        && (claim.disk != known.disk || known.state == wire::DiskState::Replaced);
}

} // namespace

bool Roster::knows(const NodeId& member, const std::string& disk) const
{
    const auto known = m_disks.find(member);
    return known != m_disks.end() && known->second.disk == disk;
}

bool Roster::trusts(const wire::DiskRecord& claim)
{
    learn(claim);
    wire::DiskRecord& known = m_disks.at(claim.node);
    if (contradicts(claim, known))
        return false;
    if (known != claim) {
        known = claim;
        m_hasChanged = true;
    }
    return true;
}

void Roster::learn(const wire::DiskRecord& record)
{
    m_hasChanged = m_disks.try_emplace(record.node, record).second || m_hasChanged;
}

bool Roster::showsOwnLoss(const wire::DiskRecord& record) const
{
    return record.node == m_self && contradicts(own(), record);
}

void Roster::replaceOwnDisk(std::string disk)
{
    m_disks.at(m_self) = {m_self, std::move(disk), wire::DiskState::Replaced};
    m_hasChanged = true;
}

void Roster::enterEpoch(const wire::Epoch& epoch)
{
    m_history.enter(epoch);
    forgetOthers();
}

void Roster::forgetOthers()
{
    std::erase_if(m_disks, [this](const auto& record) { return record.first != m_self; });
    m_marks.forgetOthers();
}

bool Roster::takeChange()
{
    const bool hasNewHistory = m_history.takeChange();
    return std::exchange(m_hasChanged, false) || hasNewHistory;
}

} // namespace raft
