// SPDX-License-Identifier: MIT
#include "raftcore/node/roster.h"

#include "raftcore/node/admin.h"

#include <QCoreApplication>

#include <algorithm>
#include <sstream>
#include <utility>

namespace raft {

namespace {

std::string namesOf(const std::vector<NodeId>& nodes)
{
    std::string names;
    for (const NodeId& node : nodes)
        names.append(names.empty() ? "" : " ").append(node.view());
    return names;
}

// A file without notes does not list its founders, but it may contradict those given.
bool couldBeFounders(const std::vector<NodeId>& founders, const Restored& restored)
{
    if (restored.snapshot)
        return !restored.snapshot->configurationIndex.isZero()
            || restored.snapshot->configuration.voters == founders;
    const auto isFounder = [&](const NodeId& id) { return std::ranges::count(founders, id) > 0; };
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

std::string Roster::firstNotes(const std::vector<NodeId>& founders)
{
    Roster roster;
    roster.m_founders = founders;
    return roster.notes();
}

// Three lines: "founders S1 S2", "disks S1 d41f first S2 07aa replaced", and "upgraded" or nothing.
std::string Roster::notes() const
{
    return "founders " + namesOf(m_founders) + "\ndisks " + wire::toString(records())
        + (m_isUpgraded ? "\nupgraded" : "");
}

Result<Roster> Roster::open(const std::string& notes, const Restored& restored,
                            const std::vector<NodeId>& founders, const NodeId& self, const std::string& disk)
{
    Roster roster;
    roster.m_self = self;
    roster.m_isUpgraded = notes.empty();
    std::istringstream lines(notes);
    for (std::string line; std::getline(lines, line);) {
        std::istringstream words(line);
        std::string kind, rest;
        words >> kind;
        roster.m_isUpgraded = roster.m_isUpgraded || kind == "upgraded";
        while (kind == "founders" && words >> rest)
            roster.m_founders.emplace_back(rest);
        if (kind == "disks" && std::getline(words, rest)) {
            for (const auto& record :
                 wire::diskRecordsFromString(rest).value_or(std::vector<wire::DiskRecord>()))
                roster.learn(record);
        }
    }
    const QString given = QString::fromStdString(namesOf(founders));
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
        return otherFounders(
            QCoreApplication::translate("RaftNode",
                                        "The node's file names the founders %1, but the options name %2.")
                .arg(QString::fromStdString(namesOf(roster.m_founders)), given));
    }
    roster.learn({self, disk, wire::DiskState::First});
    if (restored.hasForgotten)
        roster.markReplaced();
    return roster;
}

std::vector<wire::DiskRecord> Roster::records() const
{
    std::vector<wire::DiskRecord> all;
    all.reserve(m_disks.size());
    for (const auto& [node, record] : m_disks)
        all.push_back(record);
    return all;
}

namespace {

// A node that claims nothing could not be told to recover, so it is believed, as are nodes that say that they recovered.
bool contradicts(const wire::DiskRecord& claim, const wire::DiskRecord& known)
{
    return claim.state == wire::DiskState::First
        && (claim.disk != known.disk || known.state == wire::DiskState::Replaced);
}

} // namespace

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

void Roster::markReplaced()
{
    m_disks.at(m_self).state = wire::DiskState::Replaced;
    m_hasChanged = true;
}

bool Roster::takesFragments(const NodeId& member) const
{
    const auto known = m_disks.find(member);
    return known == m_disks.end() ? !m_isUpgraded : known->second.state != wire::DiskState::Unstated;
}

std::optional<std::string> Roster::takeNotes()
{
    return std::exchange(m_hasChanged, false) ? std::optional(notes()) : std::nullopt;
}

} // namespace raft
