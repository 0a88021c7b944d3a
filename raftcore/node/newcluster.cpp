// SPDX-License-Identifier: MIT
#include "raftcore/node/newcluster.h"

#include "raftcore/node/addressbook.h"
#include "raftcore/node/committedlog.h"
#include "raftcore/node/roster.h"
#include "raftcore/node/snapshotcodec.h"
#include "raftcore/wire/rejection.h"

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

Error discardsEntries()
{
    return {QCoreApplication::translate(
                "RaftNode",
                "it is of a plain log, or has kept entries, so it takes no state machine; "
                "restore it without the option stateMachine")
                .toStdString()};
}

// A store may be given a state machine once it keeps no entries.
bool keepsEntries(const SnapshotPtr& snapshot, const Log& log, const std::string& notes)
{
    const std::optional<bool> hasOwnMachine = Roster::hasOwnMachineIn(notes);
    CommittedLog committed(CommittedLog::Mode::Store);
    if (hasOwnMachine == true || (snapshot && !committed.restore(snapshot)))
        return false;
    // Without the note, only a snapshot shows that the source was a store.
    const bool isStore = hasOwnMachine == false || committed.keptBytes() > 0;
    if (committed.mode() == CommittedLog::Mode::Plain)
        return true;
    AddressBook store(nullptr);
    SessionTable sessions;
    if (snapshot && !restoreState(snapshot->data, store, sessions))
        return false;
    applyAll(log, snapshot ? snapshot->index.next() : log.firstIndex(), store, sessions, committed);
    if (committed.mode() == CommittedLog::Mode::Plain && committed.seen().agreedPlainLogOrder)
        return true;
    return isStore && committed.keptBytes() > 0;
}

} // namespace

Result<NewCluster> makeNewCluster(const SnapshotPtr& snapshot, const Log& log, const std::string& notes,
                                  const NodeOptions& options, std::uint64_t random, Duration sinceEpoch)
{
    if (options.stateMachine && keepsEntries(snapshot, log, notes))
        return discardsEntries();
    AddressBook machine(options.stateMachine);
    SessionTable sessions;
    CommittedLog committed(options.stateMachine ? CommittedLog::Mode::OwnMachine : CommittedLog::Mode::Store);
    committed.readNote(Roster::logNoteIn(notes));
    if (snapshot) {
        // The store may be able to read the snapshot of a machine, but that stands for entries which a store would keep.
        const bool lacksMachine = !options.stateMachine && Roster::hasOwnMachineIn(notes) == true;
        if (lacksMachine || !committed.restore(snapshot) || !restoreState(snapshot->data, machine, sessions)
            || machine.hash() + sessions.hash() != snapshot->stateHash)
            return Error{
                QCoreApplication::translate("RaftNode",
                                            "its snapshot is of another state machine; restore it with its "
                                            "cluster's stateMachine, or with none if that had none")
                    .toStdString()};
        committed.rescueFromOwnLog(log);
    }
    const Index last = log.lastIndex(), firstUnapplied = snapshot ? snapshot->index.next() : log.firstIndex();
    applyAll(log, firstUnapplied, machine, sessions, committed);
    machine.forgetAddresses();
    if (const auto keys = options.plainLog ? machine.contents() : std::vector<StateChange>(); !keys.empty())
        return Error{
            QCoreApplication::translate("RaftNode",
                                        "its store has keys, such as %1, which a plain log "
                                        "would discard; restore it without plainLog, and delete them first")
                .arg(QString::fromStdString(wire::printable(keys.front().key)))
                .toStdString()};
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
    // As in a running cluster, the choice of a machine is fixed once it matters.
    const bool isOwn = options.stateMachine != nullptr;
    const bool isFixed = isOwn ? Roster::hasOwnMachineIn(notes) == true || committed.seen().otherValues
                               : committed.keptBytes() > 0;
    cluster.notes =
        Roster::firstNotes({options.id}, cluster.identity, isFixed ? std::optional(isOwn) : std::nullopt);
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
