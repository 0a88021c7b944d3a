// SPDX-License-Identifier: MIT
#include "raftcore/node/operations/newcluster.h"

#include "raftcore/node/peers/addressbook.h"
#include "raftcore/node/peers/roster.h"
#include "raftcore/node/replica/committedlog.h"
#include "raftcore/node/replica/snapshotcodec.h"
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

Error otherMachine()
{
    return {QCoreApplication::translate("RaftNode",
                                        "it is of another state machine; restore it with its cluster's "
                                        "stateMachine, or with none if that had none")
                .toStdString()};
}

Error takesNoMachine()
{
    return {QCoreApplication::translate("RaftNode",
                                        "it is of a plain log, which takes no state machine; restore it "
                                        "without the option stateMachine")
                .toStdString()};
}

// The node may have been killed before it could note the identity that its log has.
Roster rosterOf(const std::string& notes, const Log& log)
{
    Roster roster = Roster::inNotes(notes);
    for (Index index = log.firstIndex(); roster.identity().empty() && log.contains(index);
         index = index.next())
        roster.applied(*log.at(index));
    return roster;
}

} // namespace

Result<NewCluster> makeNewCluster(const SnapshotPtr& snapshot, const Log& log, const std::string& notes,
                                  const NodeOptions& options, std::uint64_t random, Duration sinceEpoch)
{
    using enum CommittedLog::Mode;
    const Roster source = rosterOf(notes, log);
    const bool isOwn = options.stateMachine != nullptr;
    if (!isOwn && source.hasOwnMachine() == true)
        return otherMachine();
    // A store that is given a state machine keeps the entries that it has.
    CommittedLog committed(isOwn && source.hasOwnMachine() != false ? OwnMachine : Store);
    if (source.isPlainByDefault())
        committed.becomePlain();
    committed.readNote(source.logNote());
    const bool isReadable = !snapshot || committed.restore(snapshot);
    if (isOwn && committed.mode() == Plain)
        return takesNoMachine();
    AddressBook machine(options.stateMachine);
    SessionTable sessions;
    if (snapshot) {
        if (!isReadable || !restoreState(snapshot->data, machine, sessions)
            || machine.hash() + sessions.hash() != snapshot->stateHash)
            return otherMachine();
        committed.rescueFromOwnLog(log);
    }
    const Index last = log.lastIndex(), firstUnapplied = snapshot ? snapshot->index.next() : log.firstIndex();
    applyAll(log, firstUnapplied, machine, sessions, committed);
    if (isOwn && (committed.mode() == Plain || committed.seen().agreedPlainLogOrder))
        return takesNoMachine();
    machine.forgetAddresses();
    if (const auto keys = options.plainLog ? machine.contents() : std::vector<StateChange>(); !keys.empty())
        return Error{
            QCoreApplication::translate("RaftNode",
                                        "its store has keys, such as %1, which a plain log "
                                        "would discard; restore it without plainLog, and delete them first")
                .arg(QString::fromStdString(wire::printable(keys.front().key)))
                .toStdString()};
    if (options.plainLog)
        committed.becomePlain();

    auto made = std::make_shared<Snapshot>();
    const Index firstMoved = committed.keptBytes() > 0 ? committed.firstIndex(log) : last.next();
    made->index = std::max(last.next() + distance(firstMoved, last.next()),
                           Index(static_cast<std::uint64_t>(std::max(sinceEpoch, Duration::zero()).count())));
    const std::uint64_t shift = distance(last, made->index);
    made->term = Term(1);
    made->configuration = Configuration::ofVoters({options.id});
    made->stateHash = machine.hash();
    made->data = encodeStateLater(machine, SessionTable(), committed.encodeLater(log, last, shift))();
    made->crc = crc32(made->data);

    NewCluster cluster;
    cluster.indexShift = shift;
    cluster.identity = Roster::restoredIdentity(random, made->index);
    cluster.notes = Roster::firstNotes({options.id}, cluster.identity, isOwn);
    cluster.restored.currentTerm = made->term;
    cluster.restored.log = Log(made->index, made->term);
    cluster.restored.snapshot = std::move(made);
    return cluster;
}

std::optional<Configuration> newestConfiguration(const SnapshotPtr& snapshot, const Log& log)
{
    for (Index index = log.lastIndex(); log.contains(index); index = index.previous()) {
        if (log.at(index)->type == EntryType::Configuration)
            return decodeConfiguration(log.at(index)->data);
    }
    return snapshot ? std::optional(snapshot->configuration) : std::nullopt;
}

bool hasLeftCluster(const SnapshotPtr& snapshot, const Log& log, const NodeId& node)
{
    std::optional<Configuration> newest = newestConfiguration(snapshot, log);
    if (!newest)
        return false;
    newest->outgoing.clear(); // The change may have been finished without this node.
    return !newest->isMember(node);
}

} // namespace raft
