// SPDX-License-Identifier: MIT
#include "raftcore/storage/backup.h"

#include "raftcore/storage/databasewriter.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/storage/filelock.h"
#include "raftcore/storage/messages.h"
#include "raftcore/storage/witness.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QTemporaryDir>

#include <cerrno>

namespace raft::storage {

namespace {

bool isTaken(const QString& path)
{
    const QFileInfo info(path);
    return info.exists() || info.isSymLink();
}

// SQLite follows a symbolic link, and keeps the write-ahead log beside the real file.
QString walOf(const QString& database)
{
    const QFileInfo info(database);
    return (info.isSymLink() ? info.canonicalFilePath() : database) + QStringLiteral("-wal");
}

Result<Inspected> inspectAs(const QString& database, SqliteConnection::Access access)
{
    SqliteConnection connection(database);
    if (const auto opened = connection.open(access); !opened)
        return opened.error();
    return inspect(connection, {});
}

// Even a reader writes to the index of a write-ahead log, so SQLite gets copies of the files.
Result<Inspected> inspectUntouched(const QString& database, const QString& besideFile)
{
    if (QFileInfo(walOf(database)).size() == 0)
        return inspectAs(database, SqliteConnection::Access::Alone);
    const QTemporaryDir scratch(temporaryNameFor(besideFile));
    if (!scratch.isValid())
        return message::cannotWrite(besideFile, scratch.errorString());
    const QString copy = scratch.filePath(QStringLiteral("copy"));
    for (const auto& [from, to] : {std::pair(database, copy), std::pair(walOf(database), walOf(copy))}) {
        if (const auto failure = tryToCopy(from, to))
            return message::cannotRestore(from, *failure);
    }
    auto found = inspectAs(copy, SqliteConnection::Access::ReadOnly);
    if (found)
        return found;
    return message::renamed(found.error(), copy, database);
}

// A node that recovers marks its database as a backup is marked. But no node has run on a backup, so it has no
// write-ahead log, unless 0.5.0 has made it.
bool isBackup(const QString& database, const Inspected& found)
{
    if (!found.meta.rejoining || found.isMarkedOpen)
        return false;
    constexpr qint64 writeVersionAt = 18; // in SQLite's header; it is 2 with a write-ahead log
    QFile file(database);
    if (file.open(QIODevice::ReadOnly) && file.seek(writeVersionAt) && file.read(1) != "\2")
        return true;
    SqliteConnection connection(database);
    return connection.open(SqliteConnection::Access::Alone)
        && Statement(connection, "SELECT 1 FROM meta WHERE key = 'program' AND value = 'Raftarium 0.5.0'")
               .next();
}

// Only the witness can tell whether a write-ahead log is whole.
bool hasAllWrites(const QString& database, const Inspected& found)
{
    if (const std::optional<std::uint64_t> writes = Witness(database).writesOf(found.meta.disk))
        return *writes <= found.state.writes;
    return !found.isMarkedOpen && QFileInfo(walOf(database)).size() == 0;
}

Result<Ok> checkSource(const QString& from)
{
    const QFileInfo source(from);
    if (!source.exists())
        return message::cannotRestore(from, message::systemReason(ENOENT));
    if (!source.isFile())
        return message::cannotRestore(from, QCoreApplication::translate("raft::storage", "it is not a file"));
    const QString ending = QStringLiteral(".lock");
    if (FileLock::isHeld(from + ending) || FileLock::isHeld(source.canonicalFilePath() + ending))
        return message::sourceRuns(from);
    QFile file(from);
    if (!file.open(QIODevice::ReadOnly))
        return message::cannotRestore(from, message::systemReason(file));
    if (constexpr QByteArrayView magic = "SQLite format 3"; file.read(magic.size()) != magic)
        return message::cannotRestore(
            from,
            QCoreApplication::translate("raft::storage", "it is not a database, and may be compressed"));
    return Ok{};
}

Result<Inspected> readSource(const QString& from, const QString& to)
{
    if (const auto checked = checkSource(from); !checked)
        return checked.error();
    auto found = inspectUntouched(from, to);
    if (hasForeignWal(from, found, false))
        return message::foreignWal(from, walOf(from));
    if (!found)
        return message::withoutAdvice(found.error());
    if (found->isMarkedOpen && FileLock::isHeld(Witness(from).path()))
        return message::sourceRuns(from);
    return found;
}

Result<Ok> writeCopy(const QString& to, const Inspected& contents)
{
    const Log& log = contents.log;
    const auto fill = [&](DatabaseWriter& writer, schema::State& state) {
        state = contents.state;
        auto done = writer.insert(log.firstIndex(), log.slice(log.firstIndex(), log.lastIndex()));
        if (done && contents.snapshot)
            done = writer.setSnapshot(*contents.snapshot);
        return done && !contents.notes.empty() ? writer.setNotes(contents.notes) : done;
    };
    return makeDatabase(to, contents.meta, fill, NewFile::Copy);
}

} // namespace

schema::State stateOf(const Restored& restored)
{
    schema::State state;
    state.currentTerm = restored.currentTerm;
    state.votedFor = restored.votedFor;
    state.snapshotIndex = restored.snapshot ? restored.snapshot->index : Index();
    state.firstIndex = restored.log.firstIndex();
    state.baseTerm = restored.log.baseTerm();
    state.lastIndex = restored.log.lastIndex();
    state.lastTerm = restored.log.lastTerm();
    return state;
}

Result<Ok> backUp(const QString& to, const Identity& owner, const Contents& contents)
{
    const QFileInfo target(to);
    if (isTaken(to))
        return message::cannotWrite(to, message::systemReason(EEXIST));
    if (target.fileName().isEmpty() || !QFileInfo(target.path()).isDir())
        return message::cannotWrite(to, message::systemReason(ENOENT));
    const Restored& restored = contents.restored;
    return writeCopy(
        to,
        {.meta = {owner.node, owner.cluster, contents.diskId, restored.incarnation.value(), true},
         .state = stateOf(restored),
         .log = restored.log,
         .snapshot = restored.snapshot,
         .notes = contents.notes});
}

// Since 0.4.0, a node marks its database as open before it writes an entry, and moves that mark out of the write-ahead
// log. So no entry is in the write-ahead log of an unmarked database, unless an outside reader has held the mark back.
// Only a copy is judged, because its node recovers, and so breaks no promise if the verdict is wrong.
bool hasForeignWal(const QString& database, const Result<Inspected>& together, bool isRestored)
{
    SqliteConnection connection(database);
    if (QFileInfo(walOf(database)).size() == 0 || !connection.open(SqliteConnection::Access::Alone))
        return false;
    const auto meta = readMeta(connection);
    const auto state = readState(connection);
    if (!meta || !state || !(meta->rejoining || isRestored) || meta->incarnation == 0
        || Statement(connection,
                     "SELECT 1 FROM meta WHERE key = 'open' OR (key = 'program' AND value GLOB 'Raftarium "
                     "0.[0-3].*')")
               .next())
        return false;
    return !together || together->state.lastIndex != state->lastIndex
        || together->state.lastTerm != state->lastTerm;
}

Result<Ok> restore(const QString& from, const QString& to, bool acceptsLoss, const Convert& convert)
{
    const QString directory = QFileInfo(to).path();
    if (!QFileInfo(directory).isDir())
        return message::noSuchDirectory(directory);
    for (const QString& file : {to, QString(to + QStringLiteral("-wal")),
                                QString(to + QStringLiteral("-shm")), Witness(to).path()}) {
        if (isTaken(file))
            return message::placeTaken(file);
    }
    const auto lock =
        FileLock::acquire(to + QStringLiteral(".lock"), to); // No node may start there meanwhile.
    if (!lock)
        return lock.error();
    const auto found = readSource(from, to);
    if (!found)
        return found.error();
    const bool mustBeWhole = !acceptsLoss && !isBackup(from, *found);
    if (mustBeWhole && !hasAllWrites(from, *found))
        return message::sourceIncomplete(from, walOf(from), Witness(from).path());
    if (found->log.lastIndex().isZero())
        return message::cannotRestore(from, QCoreApplication::translate("raft::storage", "it holds no data"));
    const auto converted = convert(*found, mustBeWhole);
    if (!converted)
        return message::cannotRestore(from, QString::fromStdString(converted.error().message));
    return writeCopy(to, *converted);
}

} // namespace raft::storage
