// SPDX-License-Identifier: MIT
#include "raftcore/node/newcluster.h"

#include "raftcore/node/addressbook.h"
#include "raftcore/node/committedlog.h"
#include "raftcore/node/roster.h"
#include "raftcore/node/snapshotcodec.h"

#include <QCoreApplication>

#include <algorithm>

namespace raft {

namespace {

// A file does not say which of its last entries were committed, and any of them may have been acknowledged.
void applyAll(const Log& log, Index from, StateMachine& machine, SessionTable& sessions,
              CommittedLog& committed)
{
    for (Index index = from; log.contains(index); index = index.next()) {
        const Entry& entry = *log.at(index);
        if (entry.type == EntryType::Session)
            sessions.apply(index, entry);
        else if (entry.type == EntryType::Command && entry.session.isZero())
            committed.execute(log, index, entry, machine);
        else if (entry.type == EntryType::Command
                 && sessions.meet(index, entry) == SessionTable::Standing::New)
            sessions.keep(index, entry, committed.execute(log, index, entry, machine).text);
        else if (entry.type == EntryType::Command)
            committed.skip(index);
    }
}

} // namespace

Result<NewCluster> makeNewCluster(const SnapshotPtr& snapshot, const Log& log, const std::string& notes,
                                  const NodeOptions& options, std::uint64_t random, Duration sinceEpoch)
{
    AddressBook machine(options.stateMachine);
    SessionTable sessions;
    CommittedLog committed(options.stateMachine ? CommittedLog::Mode::OwnMachine : CommittedLog::Mode::Store);
    committed.readNote(Roster::logNoteIn(notes));
    if (snapshot) {
        if (!committed.restore(snapshot) || !restoreState(snapshot->data, machine, sessions)
            || machine.hash() + sessions.hash() != snapshot->stateHash)
            return Error{QCoreApplication::translate("RaftNode", "its snapshot is of another state machine")
                             .toStdString()};
        committed.rescueFromOwnLog(log);
    }
    const Index last = log.lastIndex(), firstUnapplied = snapshot ? snapshot->index.next() : log.firstIndex();
    applyAll(log, firstUnapplied, machine, sessions, committed);
    machine.forgetAddresses();
    if (options.plainLog)
        committed.becomePlain(log, last);

    auto made = std::make_shared<Snapshot>();
    const Index firstMoved = committed.keptBytes() > 0 ? committed.firstIndex(log) : last.next();
    made->index = std::max(last.next() + distance(firstMoved, last.next()),
                           Index(static_cast<std::uint64_t>(std::max(sinceEpoch, Duration::zero()).count())));
    const std::uint64_t shift = distance(last, made->index);
    sessions.shiftReplies(firstMoved, shift);
    made->term = Term(1);
    made->configuration = Configuration::ofVoters({options.id});
    made->stateHash = machine.hash() + sessions.hash();
    made->data = encodeStateLater(machine, sessions, committed.encodeLater(log, last, shift))();
    made->crc = crc32(made->data);
    if (made->data.size() > Snapshot::maxBytes)
        return Error{QCoreApplication::translate("RaftNode", "its state is larger than 1 GiB").toStdString()};

    NewCluster cluster;
    cluster.indexShift = shift;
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
