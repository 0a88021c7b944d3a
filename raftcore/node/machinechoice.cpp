// SPDX-License-Identifier: MIT
#include "raftcore/node/machinechoice.h"

namespace raft {

namespace {

bool isOfPlainLog(const SnapshotPtr& snapshot)
{
    CommittedLog log(CommittedLog::Mode::Store);
    return snapshot && log.restore(snapshot) && log.mode() == CommittedLog::Mode::Plain;
}

} // namespace

std::optional<std::string> MachineChoice::conflictWith(const NodeOptions& options, const std::string& notes,
                                                       const SnapshotPtr& snapshot)
{
    const bool isOwn = options.stateMachine != nullptr;
    if (Roster::hasOwnMachineIn(notes) == !isOwn || (isOwn && isOfPlainLog(snapshot)))
        return OperatorLog::oddMachine(isOwn, options.plainLog);
    return std::nullopt;
}

MachineChoice::MachineChoice(const NodeOptions& options, const Replica& replica, ReplicaHost& host,
                             Peers& peers, OperatorLog& log)
    : m_options(options)
    , m_replica(replica)
    , m_host(host)
    , m_peers(peers)
    , m_log(log)
{ }

// Whether members with the two choices would keep different things.
bool MachineChoice::matters() const
{
    const CommittedLog& log = m_replica.committed();
    return m_hasMetOtherState || log.keptBytes() > 0 || log.seen().otherValues
        || (own().isOwn && log.seen().plainLogOrder);
}

bool MachineChoice::isMajority(const std::function<bool(wire::Machine)>& matches) const
{
    const auto says = [&](const NodeId& voter) {
        const std::optional<wire::Machine> machine = m_peers.machineOf(voter);
        return machine && matches(*machine);
    };
    const Configuration& members = m_replica.raft().configuration();
    return !members.voters.empty() && quorumState(members, says) == QuorumState::Won;
}

bool MachineChoice::hasMajority() const
{
    return isMajority([this](wire::Machine machine) { return machine.isOwn == own().isOwn; });
}

std::optional<NodeId> MachineChoice::oddMember(Time now) const
{
    return m_peers.findRunning(now,
                               [this](auto machine) { return machine && machine->isOwn != own().isOwn; });
}

bool MachineChoice::hearsEarlierRelease(Time now) const
{
    return m_peers.findRunning(now, [](auto machine) { return !machine; }).has_value();
}

void MachineChoice::review(Time now)
{
    const CommittedLog& log = m_replica.committed();
    const bool isPlain = log.mode() == CommittedLog::Mode::Plain;
    const wire::Machine same{own().isOwn, true}, other{!own().isOwn, true};
    const auto isOther = [other](auto machine) { return machine == other; };
    const bool hearsOther = m_peers.findRunning(now, isOther).has_value();
    // Both choices can be fixed if a voter has changed its options just before it would have stored its own.
    const bool isOdd = own().isFixed ? hearsOther && isMajority(isOther)
                                     : hearsOther || (own().isOwn && log.seen().agreedPlainLogOrder);
    if (isOdd && !isPlain)
        return m_host.failed(OperatorLog::oddMachine(own().isOwn, m_options.plainLog));
    m_peers.preferOwnResults(own().isFixed || (oddMember(now) && hasMajority()));
    if (own().isFixed)
        return;
    if (isPlain || (matters() && hasMajority())
        || m_peers.findRunning(now, [same](auto machine) { return machine == same; })) {
        m_peers.fixMachine(now);
    } else if (const std::optional<NodeId> member = matters() ? oddMember(now) : std::nullopt) {
        m_log.machinesDiffer(now, *member, own().isOwn);
    }
}

// Beside members of an earlier release, the choice may never become fixed. So only a sign of a conflict counts there.
bool MachineChoice::allowsSnapshots(Time now) const
{
    if (own().isFixed || !matters())
        return true;
    const bool mayBePlainLog = own().isOwn && m_replica.committed().seen().plainLogOrder;
    return hearsEarlierRelease(now) && !oddMember(now) && !mayBePlainLog;
}

bool MachineChoice::canRead(const Snapshot& snapshot) const
{
    AddressBook machine(m_options.stateMachine);
    SessionTable sessions;
    return restoreState(snapshot.data, machine, sessions)
        && machine.hash() + sessions.hash() == snapshot.stateHash;
}

bool MachineChoice::acceptsSnapshot(Time now, const NodeId& sender, const SnapshotPtr& snapshot)
{
    if (own().isOwn && isOfPlainLog(snapshot)) {
        m_host.failed(OperatorLog::oddMachine(true, false));
        return false;
    }
    const CommittedLog& log = m_replica.committed();
    const std::optional<wire::Machine> theirs = m_peers.machineOf(sender);
    const bool isOdd = theirs && theirs->isOwn != own().isOwn;
    // What a store lacks, a release before 0.8.0 has compacted. No member may have it, so refusing would stop this one
    // for good. A sender of 0.8.0 does not say whether it is a store.
    const bool isLossOld =
        log.mode() == CommittedLog::Mode::Store && (theirs || !m_peers.keepsEntries(sender));
    const bool costsEntries = (isOdd && !own().isOwn && log.keptBytes() > 0)
        || (!isLossOld && log.wouldLoseBy(snapshot, m_replica.raft().log(), m_replica.appliedIndex()));
    if (costsEntries) {
        m_log.snapshotLacksEntries(now, sender);
        return false;
    }
    if (isOdd && hasMajority() && !canRead(*snapshot)) {
        m_hasMetOtherState = true; // The sender stops as soon as it hears of that.
        return false;
    }
    return true;
}

} // namespace raft
