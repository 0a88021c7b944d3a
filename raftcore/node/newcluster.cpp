// SPDX-License-Identifier: MIT
#include "raftcore/node/newcluster.h"

#include "raftcore/node/addressbook.h"
#include "raftcore/node/roster.h"
#include "raftcore/node/snapshotcodec.h"

#include <QCoreApplication>

#include <algorithm>

namespace raft {

namespace {

// A file does not say which of its last entries were committed, and any of them may have been acknowledged.
void applyAll(const Log& log, Index from, StateMachine& machine, SessionTable& sessions)
{
    for (Index index = from; log.contains(index); index = index.next()) {
        const Entry& entry = *log.at(index);
        if (entry.type == EntryType::Session)
            sessions.apply(index, entry);
        else if (entry.type == EntryType::Command && entry.session.isZero())
            machine.applyAt(index, entry);
        else if (entry.type == EntryType::Command
                 && sessions.meet(index, entry) == SessionTable::Standing::New)
            sessions.keep(index, entry, machine.applyAt(index, entry).text);
    }
}

} // namespace

Result<NewCluster> makeNewCluster(const SnapshotPtr& snapshot, const Log& log, const NodeOptions& options,
                                  std::uint64_t random, Duration sinceEpoch)
{
    AddressBook machine(options.stateMachine);
    SessionTable sessions;
    if (snapshot
        && (!restoreState(snapshot->data, machine, sessions)
            || machine.hash() + sessions.hash() != snapshot->stateHash))
        return Error{QCoreApplication::translate("RaftNode", "its snapshot is of another state machine")
                         .toStdString()};
    applyAll(log, snapshot ? snapshot->index.next() : log.firstIndex(), machine, sessions);
    machine.forgetAddresses();

    auto made = std::make_shared<Snapshot>();
    made->index = std::max(log.lastIndex().next(),
                           Index(static_cast<std::uint64_t>(std::max(sinceEpoch, Duration::zero()).count())));
    made->term = Term(1);
    made->configuration = Configuration::ofVoters({options.id});
    made->stateHash = machine.hash() + sessions.hash();
    made->data = encodeState(machine, sessions);
    made->crc = crc32(made->data);
    if (made->data.size() > Snapshot::maxBytes)
        return Error{QCoreApplication::translate("RaftNode", "its state is larger than 1 GiB").toStdString()};

    NewCluster cluster;
    cluster.identity = Roster::restoredIdentity(random);
    cluster.notes = Roster::firstNotes({options.id}, cluster.identity);
    cluster.restored.currentTerm = made->term;
    cluster.restored.log = Log(made->index, made->term);
    cluster.restored.snapshot = std::move(made);
    return cluster;
}

bool hasLeftCluster(const SnapshotPtr& snapshot, const Log& log, const NodeId& node)
{
    std::optional<Configuration> newest;
    for (Index index = log.lastIndex(); !newest && log.contains(index); index = index.previous()) {
        if (log.at(index)->type == EntryType::Configuration)
            newest = decodeConfiguration(log.at(index)->data);
    }
    if (!newest && snapshot)
        newest = snapshot->configuration;
    if (!newest) // The founders are still the members.
        return false;
    newest->outgoing.clear(); // The change may have been finished without this node.
    return !newest->isMember(node);
}

} // namespace raft
