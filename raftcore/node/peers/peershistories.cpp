// SPDX-License-Identifier: MIT
// Members of one cluster take each other's messages only within one epoch, and only if their logs fit together.
//
// A forced recovery begins a new epoch. A member enters it when a node of that epoch has found that the member's log
// is no more up to date than the forced one, which is Raft's own condition for a vote. Any other member stays outside.
// A member that enters has no vote until it has caught up.
//
// An epoch is final only with its first commit. Until then, a newer log supersedes it, and the members that hold none
// of its entries return to their former epoch. A commit needs a majority that holds one, so those that return cannot
// form a second majority beside it.
#include "raftcore/node/peers/peers.h"

#include <algorithm>
#include <utility>

namespace raft {

// This node's verdict on the peer's history.
bool Peers::fits(const NodeId& peer, const Link& link) const
{
    const LogHistory& own = m_roster.history();
    if (own.contradicts(*link.history))
        return false;
    if (link.history->epoch.number >= own.epoch().number || link.history->last <= own.epoch().forcedLog)
        return true;
    // A file of 0.4.0 or earlier has no epoch, even if its node was accepted in this one.
    return m_roster.knows(peer, link.start.disk);
}

// Whether neither log has gone on without the other's newest commit.
bool Peers::isProven(const Link& link) const
{
    const LogHistory& own = m_roster.history();
    // A node that has only entered an epoch, with a shorter log, knows nothing about the log that was forced.
    if (link.history->epoch.number > own.epoch().number && link.history->last < own.committed())
        return false;
    // The verdict may be on an earlier state of this log, or on the log of a file that this one has replaced.
    const bool isVouchedFor = link.verdict && link.verdict->fits && link.verdict->last >= own.committed()
        && link.verdict->last <= own.last();
    return own.continues(*link.history) && (isVouchedFor || own.isContinuedBy(*link.history));
}

// SameCluster with a peer of a later epoch means that this node may enter that epoch.
Roster::Kinship Peers::compareHistories(const NodeId& peer, const Link& link) const
{
    using enum Roster::Kinship;
    if (!link.history) // One of the two has no identity yet.
        return SameCluster;
    const LogHistory& own = m_roster.history();
    const bool isJudged = link.verdict && link.verdict->last == own.last();
    if (!fits(peer, link) || (isJudged && !link.verdict->fits))
        return OtherHistory;
    if (!isProven(link))
        return Unproven;
    const std::uint64_t theirs = link.history->epoch.number;
    return theirs == own.epoch().number || (theirs > own.epoch().number && isJudged) ? SameCluster
                                                                                     : Undecided;
}

Roster::Kinship Peers::meetHistory(Time now, Link& link, const NodeId& peer)
{
    LogHistory& own = m_roster.history();
    own.update(m_node.replica.raft());
    const Roster::Kinship kinship = compareHistories(peer, link);
    if (kinship != Roster::Kinship::SameCluster || !link.history)
        return kinship;
    if (link.history->epoch != own.epoch()) {
        if (superseder(link.history->epoch, now))
            return Roster::Kinship::Undecided;
        // This file may be an older copy, of a node that has voted and acknowledged entries in that epoch already.
        // A log with entries of the epoch is no such copy: its node has followed before it could learn the epoch.
        if (!m_node.replica.raft().hasForgotten() && own.last() <= link.history->epoch.forcedLog)
            beginRecovery(now);
        enterEpoch(now, link.history->epoch);
    }
    own.learn(*link.history);
    return kinship;
}

void Peers::beginEpoch(Time now)
{
    LogHistory& own = m_roster.history();
    own.update(m_node.replica.raft());
    std::uint64_t latest = 0;
    for (const auto& [member, log] : runningLogs(now))
        latest = std::max(latest, log.epoch.number);
    m_isForced = false;
    enterEpoch(now, {latest + 1, randomNumber(), own.last()});
    m_isForced = true;
    storeChanges(now);
}

void Peers::enterEpoch(Time now, const wire::Epoch& epoch)
{
    const bool isReturn = epoch.number < this->epoch();
    const bool isEmpty = m_roster.history().last().index.isZero();
    // A forced replica could win an election with an older log, and a recovery ends that. A new disk id would hide
    // that an empty file has replaced another.
    if (std::exchange(m_isForced, false) || (isReturn && isEmpty))
        m_node.replica.beginRecovery(now, m_node.host);
    m_roster.enterEpoch(epoch);
    // What the members remember of this file belongs to the former epoch. An empty log is on a new disk anyway.
    if (!isEmpty || isReturn)
        renameOwnDisk();
    m_node.keepAlive.clear();
    for (auto& [peer, link] : m_links) {
        link.kinship.reset();
        if (isReturn)
            link.verdict.reset();
    }
    m_disksDue = now;
}

// A peer whose log has fitted so far may contradict this node's newest term.
void Peers::reviewHistories(Time now)
{
    LogHistory& own = m_roster.history();
    own.update(m_node.replica.raft());
    m_isForced = m_isForced && !hasCommittedInEpoch(own.outline());
    if (own.canLeaveEpoch() && !hasLeader(now, m_node.options.electionTimeoutMax)) {
        if (const std::optional<NodeId> member = superseder(own.epoch(), now)) {
            m_node.log.forcingSuperseded(now, *member);
            enterEpoch(now, wire::Epoch(own.formerEpoch()));
        }
    }
    if (std::exchange(m_reviewedVersion, own.version()) == own.version())
        return;
    for (auto& [peer, link] : m_links) {
        if (link.kinship == Roster::Kinship::SameCluster && link.history && own.contradicts(*link.history)) {
            link.kinship = Roster::Kinship::Undecided; // until it has answered with its present log
            sendDisks(peer, now);
        }
    }
}

std::map<NodeId, wire::History> Peers::runningLogs(Time now) const
{
    std::map<NodeId, wire::History> logs{{m_node.options.id, m_roster.history().outline()}};
    for (const auto& [peer, link] : m_links) {
        if (link.last && isRunning(peer, now))
            logs.emplace(peer, link.history.value_or(wire::History{{}, *link.last, {}}));
    }
    return logs;
}

std::optional<NodeId> Peers::newestMember(Time now) const
{
    const std::map<NodeId, wire::History> logs = runningLogs(now);
    std::optional<NodeId> newest;
    for (const auto& candidate : logs) {
        if (std::ranges::none_of(logs,
                                 [&](const auto& each) { return isNewer(each.second, candidate.second); }))
            newest = candidate.first;
    }
    return newest;
}

std::optional<NodeId> Peers::newerMember(Time now) const
{
    const std::map<NodeId, wire::History> logs = runningLogs(now);
    std::optional<NodeId> newer;
    for (const auto& [member, log] : logs) {
        if (isNewer(log, logs.at(m_node.options.id)) && (!newer || isNewer(log, logs.at(*newer))))
            newer = member;
    }
    return newer;
}

std::vector<NodeId> Peers::unfitMembers(Time now) const
{
    const LogHistory& own = m_roster.history();
    std::vector<NodeId> unfit;
    for (const auto& [peer, link] : m_links) {
        if (!isRunning(peer, now) || isPresent(peer, now))
            continue;
        wire::History log = link.history.value_or(wire::History());
        log.epoch = own.epoch(); // A new epoch replaces both.
        if (!link.history || log.last > own.last() || own.contradicts(log) || !own.continues(log))
            unfit.push_back(peer);
    }
    return unfit;
}

int Peers::equalLogsBefore(Time now) const
{
    return static_cast<int>(std::ranges::count_if(runningLogs(now), [this](const auto& each) {
        return each.first < m_node.options.id && each.second.last == m_roster.history().last();
    }));
}

// The running member for which the epoch must be given up. Of two epochs with one number, all nodes keep the same.
std::optional<NodeId> Peers::superseder(const wire::Epoch& epoch, Time now) const
{
    const auto rankOf = [](const wire::Epoch& each) { return std::pair(each.forcedLog, each.name); };
    std::optional<NodeId> found;
    for (const auto& [member, log] : runningLogs(now)) {
        if (log.epoch == epoch && hasCommittedInEpoch(log))
            return std::nullopt;
        // A member without an identity shows no epoch.
        if (log.epoch == epoch || member == m_node.options.id || !m_links.at(member).history)
            continue;
        const bool isBetterRival = log.epoch.number == epoch.number
            && (hasCommittedInEpoch(log) || rankOf(log.epoch) > rankOf(epoch));
        if (isBetterRival || isNewer(log, {epoch, epoch.forcedLog, {}}))
            found = member;
    }
    return found;
}

// Whether the peer's greeting has shown the last term of the log that this request speaks for.
bool Peers::isOutlined(const Link& link, const Message& message)
{
    const auto* request = std::get_if<RequestVote>(&message);
    const Term term = request != nullptr ? request->lastLogTerm
        : isFromLeader(message)          ? termOf(message)
                                         : Term();
    return !link.history || term <= link.history->last.term;
}

} // namespace raft
