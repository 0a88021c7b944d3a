// SPDX-License-Identifier: MIT
// Members of one cluster take each other's messages only within one epoch, and only if their logs fit together.
//
// A forced recovery begins a new epoch. A member enters it when a node of that epoch has found that the member's log
// is no more up to date than the forced one, which is Raft's own condition for a vote. Any other member stays outside.
#include "raftcore/node/peers.h"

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
    // An earlier release keeps no epoch. The peer may have run one since it was accepted, or have got its whole log from
    // a leader that runs one.
    const auto runsEarlierRelease = [](const auto& each) {
        return each.second.kinship == Roster::Kinship::SameCluster && !each.second.last;
    };
    return m_roster.knows(peer, link.start.disk)
        || (!link.knewFormerDisk && std::ranges::any_of(m_links, runsEarlierRelease));
}

// SameCluster with a peer of a later epoch means that this node may enter that epoch.
Roster::Kinship Peers::compareHistories(const NodeId& peer, const Link& link) const
{
    using enum Roster::Kinship;
    // A member of 0.4.0 shows no history. It was left out if it is older than the disk id that this node took for the
    // epoch, and no node has accepted it since.
    if (!link.history)
        return epoch() > 0 && link.knewFormerDisk && !m_roster.knows(peer, link.start.disk) ? OtherHistory
                                                                                            : SameCluster;
    const LogHistory& own = m_roster.history();
    const bool isJudged = link.verdict && link.verdict->last == own.last();
    if (!fits(peer, link) || (isJudged && !link.verdict->fits))
        return OtherHistory;
    if (const std::uint64_t theirs = link.history->epoch.number; theirs != own.epoch().number)
        return theirs > own.epoch().number && isJudged ? SameCluster : Undecided;
    // This node must not believe what such a peer says of its disk, before that peer has compared the two logs.
    const bool wasAccepted = link.verdict && link.verdict->fits && link.verdict->last.term == own.last().term;
    return link.kinship != SameCluster && own.isFarBehind(*link.history) && !wasAccepted ? Undecided
                                                                                         : SameCluster;
}

Roster::Kinship Peers::meetHistory(Time now, Link& link, const NodeId& peer)
{
    LogHistory& own = m_roster.history();
    own.update(m_node.replica.raft());
    const Roster::Kinship kinship = compareHistories(peer, link);
    if (kinship != Roster::Kinship::SameCluster || !link.history)
        return kinship;
    if (link.history->epoch != own.epoch())
        enterEpoch(now, link.history->epoch);
    own.learn(*link.history);
    return kinship;
}

void Peers::beginEpoch(Time now)
{
    LogHistory& own = m_roster.history();
    own.update(m_node.replica.raft());
    enterEpoch(now, {own.epoch().number + 1, randomNumber(), own.last()});
    storeChanges(now);
}

void Peers::enterEpoch(Time now, const wire::Epoch& epoch)
{
    // A member of an earlier release cannot ask to enter, so it is included if it is there.
    m_roster.enterEpoch(epoch,
                        [&](const NodeId& id) { return isPresent(id, now) && !m_links.at(id).history; });
    // What the members remember of this file belongs to the former epoch. An empty log is on a new disk anyway.
    if (!m_roster.history().last().index.isZero())
        renameOwnDisk();
    m_node.keepAlive.clear();
    for (auto& [peer, link] : m_links) {
        if (link.history || !isPresent(peer, now))
            link.kinship.reset();
    }
    m_disksDue = now;
}

// A peer whose log has fitted so far may contradict this node's newest term.
void Peers::reviewHistories(Time now)
{
    LogHistory& own = m_roster.history();
    own.update(m_node.replica.raft());
    if (std::exchange(m_reviewedVersion, own.version()) == own.version())
        return;
    for (auto& [peer, link] : m_links) {
        if (link.kinship == Roster::Kinship::SameCluster && link.history && own.contradicts(*link.history)) {
            link.kinship = Roster::Kinship::Undecided; // until it has answered with its present log
            sendDisks(peer, now);
        }
    }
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
