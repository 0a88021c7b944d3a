// SPDX-License-Identifier: MIT
#include "raftcore/node/operations/machinechoice.h"

namespace raft {

namespace {

bool isOfPlainLog(const SnapshotPtr& snapshot)
{
    CommittedLog log(CommittedLog::Mode::Store);
    return snapshot && log.restore(snapshot) && log.mode() == CommittedLog::Mode::Plain;
}

} // namespace

std::optional<std::string> MachineChoice::conflictWith(const NodeOptions& options, const Roster& roster,
                                                       const SnapshotPtr& snapshot)
{
    const bool isOwn = options.stateMachine != nullptr;
    const bool isFixedOtherwise = roster.hasOwnMachine() == !isOwn;
    const bool mayReplaceStore = isOwn && !roster.isPlainByDefault();
    if ((isFixedOtherwise && !mayReplaceStore) || (isOwn && isOfPlainLog(snapshot)))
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
    return m_peers.roster().isPlainByDefault() || m_peers.roster().hasOwnMachine().has_value()
        || m_hasMetOther || log.keptBytes() > 0 || log.seen().otherValues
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
    return m_peers.findRunning(now, [this](wire::Machine machine) { return machine.isOwn != own().isOwn; });
}

void MachineChoice::review(Time now)
{
    const CommittedLog& log = m_replica.committed();
    const Roster& roster = m_peers.roster();
    const wire::Machine same{own().isOwn, true}, other{!own().isOwn, true};
    const auto isOther = [other](wire::Machine machine) { return machine == other; };
    const bool hearsOther = m_peers.findRunning(now, isOther).has_value();
    m_hasMetOther = m_hasMetOther || hearsOther;
    const bool mayReplaceStore = own().isOwn && !roster.isPlainByDefault() && !log.seen().plainLogOrder;
    // Both choices can be fixed if a voter has changed its options just before it would have stored its own.
    const bool isOdd = own().isFixed
        ? hearsOther && isMajority(isOther)
        : (hearsOther && !mayReplaceStore) || (own().isOwn && log.seen().agreedPlainLogOrder);
    const bool isPlainByEntry = log.mode() == CommittedLog::Mode::Plain && !roster.isPlainByDefault();
    if (isOdd && !isPlainByEntry)
        return m_host.failed(OperatorLog::oddMachine(own().isOwn, m_options.plainLog));
    m_peers.preferOwnResults(own().isFixed || (oddMember(now) && hasMajority()));
    if (own().isFixed)
        return;
    const bool wasStore = own().isOwn && roster.hasOwnMachine() == false;
    const bool awaitsStores = hearsOther || (wasStore && !Peers::hasHeardAllRunning(now));
    if (isPlainByEntry || (matters() && hasMajority() && !awaitsStores)
        || m_peers.findRunning(now, [same](wire::Machine machine) { return machine == same; })) {
        m_peers.fixMachine(now);
    } else if (const std::optional<NodeId> member = matters() ? oddMember(now) : std::nullopt) {
        m_log.machinesDiffer(now, *member, own().isOwn);
    }
}

bool MachineChoice::allowsSnapshots() const
{
    return own().isFixed || !matters();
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
    // What the snapshot of another store lacks, an earlier release has discarded. No member may have it, so refusing would
    // stop this one for good.
    const bool mustBeWhole =
        log.mode() == CommittedLog::Mode::Plain || (isOdd && (own().isFixed || log.keptBytes() > 0));
    if (mustBeWhole && log.wouldLoseBy(snapshot, m_replica.appliedIndex())) {
        m_log.snapshotLacksEntries(now, sender);
        return false;
    }
    if (isOdd && hasMajority() && !canRead(*snapshot)) {
        m_hasMetOther = true; // This node then fixes its choice.
        return false;
    }
    return true;
}

} // namespace raft
