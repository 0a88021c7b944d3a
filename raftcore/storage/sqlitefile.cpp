// SPDX-License-Identifier: MIT
#include "raftcore/storage/sqlitefile.h"

#include "raftcore/platform/paths.h"
#include "raftcore/storage/backup.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/storage/messages.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <cerrno>
#include <initializer_list>
#include <sqlite3.h>

namespace raft::storage {
namespace {

// Short enough that a checkpoint is cheap, long enough that it is rare. Once checkpointed, SQLite overwrites
// the write-ahead log in place, and an fsync that need not also record a new file length takes half the time.
constexpr std::size_t checkpointPages = 256;
constexpr std::size_t pageBytes = 4096;
constexpr std::size_t rowOverhead = 48;
constexpr std::size_t logBytes = 8U << 20U; // the write-ahead log shrinks back to this after a large snapshot

/// Removes those that are there, and goes on after a failure; the first one is the answer.
Result<Ok> removeFiles(std::initializer_list<QString> paths)
{
    auto removed = Result<Ok>(Ok{});
    for (const QString& path : paths) {
        if (!platform::removeFile(path.toStdString()) && errno != ENOENT && removed)
            removed = message::cannotWrite(path, message::systemReason(errno));
    }
    return removed;
}

// The lock and the write-ahead log go by the name, so each hard link has its own.
bool mayBeOpenUnderOtherName(const QString& database)
{
    std::error_code failure;
    const std::uintmax_t names = std::filesystem::hard_link_count(platform::toPath(database.toStdString()), failure);
    SqliteConnection connection(database);
    return !failure && names > 1 && connection.open(SqliteConnection::Access::Alone) && isMarkedOpen(connection);
}

Error brokenInvariant(const QString& path, const char* invariant)
{
    return message::cannotUse(path, QLatin1String("an assertion failed: ") + QLatin1String(invariant));
}

} // namespace

SqliteFile::SqliteFile(SqliteFileOptions options) : m_options(std::move(options)) { }

SqliteFile::~SqliteFile()
{
    close();
}

Result<Contents> SqliteFile::open()
{
    close();
    m_isDisplaced = false;
    if (const auto locked = lock(); !locked)
        return locked.error();
    const auto attempt = [this]() -> Result<Contents> {
        Contents contents;
        if (const auto made = makeIfMissing(); !made)
            return made.error();
        if (mayBeOpenUnderOtherName(m_options.path))
            return message::hasOtherName(m_options.path);
        auto found = inspectReadOnly();
        if (m_options.marksOpen && hasForeignWal(m_options.path, found, m_options.isRestored))
            return message::foreignWal(m_options.path, m_options.path + QStringLiteral("-wal"));
        if (!found)
            return found.error();
        if (m_witness->writesOf(found->meta.disk) && FileLock::isHeld(m_witness->path()))
            return message::inUse(m_options.path, {}, 0, {});
        // A node that recovers on a copy promises nothing about its past, whatever the former database's witness says.
        const bool isCopy = m_options.marksOpen && (found->meta.rejoining || m_options.isRestored);
        if (const auto whole = isCopy ? Ok{} : compareWithWitness(*found, contents.remarks); !whole)
            return whole.error();
        // Only the witness can tell whether the write-ahead log is whole.
        if (found->isMarkedOpen && !isCopy && !m_witness->writesOf(found->meta.disk)) {
            if (!m_options.rejoining || m_options.isAlone)
                return message::movedAlone(m_options.path, m_witness->path());
            found->meta.rejoining = true;
        }
        found->meta.rejoining = found->meta.rejoining || m_options.isRestored;
        m_state = found->state;
        contents.isNew = found->meta.incarnation == 0;
        if (const auto opened = openForWriting(found->version); !opened)
            return opened.error();
        if (const auto counted = countIncarnation(*found); !counted)
            return counted.error();
        m_witness->open(found->meta.disk);
        m_witness->write(m_state.writes);
        if (m_options.isPrivate)
            makeFilesPrivate();
        if (const auto marked = m_options.marksOpen ? markOpen() : Ok{}; !marked)
            return marked.error();
        m_meta = found->meta;
        contents.notes = std::move(found->notes);
        contents.diskId = found->meta.disk;
        contents.restored = Restored{Incarnation(found->meta.incarnation), m_state.currentTerm,
                                     m_state.votedFor, m_state.commitIndex, std::move(found->log),
                                     std::move(found->snapshot), m_meta.rejoining};
        return contents;
    };
    auto contents = attempt();
    if (!contents)
        close();
    return contents;
}

Result<Ok> SqliteFile::lock()
{
    const QFileInfo info(m_options.path);
    const QFileInfo directory(info.path());
    if (!directory.isDir())
        return message::noSuchDirectory(info.path());
    if (!directory.isWritable())
        return message::readOnlyDirectory(info.path());
    const QString real = info.exists() ? info.canonicalFilePath() : m_options.path; // SQLite follows a symbolic link.
    auto acquired = FileLock::acquire(real + QStringLiteral(".lock"), m_options.path);
    if (!acquired)
        return acquired.error();
    m_lock = std::move(*acquired);
    return Ok{};
}

Result<Ok> SqliteFile::makeIfMissing()
{
    const QFileInfo info(m_options.path);
    m_witness = std::make_unique<Witness>(m_options.path);
    if (info.exists()) {
        if (!info.isFile())
            return message::notADisk(m_options.path,
                                     QCoreApplication::translate("raft::storage", "it is not a file"));
        if (!info.isWritable())
            return message::readOnlyFile(m_options.path);
        return Ok{};
    }
    // A node that wrote and finds nothing has lost its disk; starting empty in silence would break its promises.
    Witness::Claim claim;
    if (m_witness->read(claim) != Witness::State::Missing)
        return message::databaseMissing(m_options.path, m_witness->path());
    const QString wal = m_options.path + QStringLiteral("-wal");
    if (QFileInfo(wal).size() > 0)
        return message::databaseMissing(m_options.path, wal);
    return make(m_options.rejoining);
}

Result<Ok> SqliteFile::make(bool rejoining)
{
    return makeDatabase(m_options.path, schema::Meta{m_options.node.toString(), m_options.clusterId, newRandomId().toStdString(), 0, rejoining},
                        [this](DatabaseWriter& writer, schema::State&) {
                            return m_options.notes.empty() ? Ok{} : writer.setNotes(m_options.notes);
                        }, m_options.isPrivate ? NewFile::Private : NewFile::Shared);
}

Result<Inspected> SqliteFile::inspectReadOnly() const
{
    SqliteConnection connection(m_options.path);
    if (const auto opened = connection.open(SqliteConnection::Access::ReadOnly); !opened)
        return opened.error();
    return inspect(connection, Identity{m_options.node.toString(), m_options.clusterId}, m_options.opening.get());
}

Result<Ok> SqliteFile::compareWithWitness(const Inspected& found, std::vector<std::string>& remarks) const
{
    Witness::Claim claim;
    switch (m_witness->read(claim)) {
    case Witness::State::Missing:
        return Ok{};
    case Witness::State::Unreadable:
        remarks.push_back(
            QCoreApplication::translate("raft::storage",
                                        "%1 was damaged and has been recreated. The database is intact.")
                .arg(message::forPerson(m_witness->path()))
                .toStdString());
        return Ok{};
    case Witness::State::Valid:
        break;
    }
    if (claim.diskId != found.meta.disk) {
        remarks.push_back(
            QCoreApplication::translate("raft::storage", "%1 belonged to another disk and has been recreated.")
                .arg(message::forPerson(m_witness->path()))
                .toStdString());
        return Ok{};
    }
    if (claim.writes > found.state.writes)
        return message::writesMissing(m_options.path, found.state.writes, claim.writes);
    return Ok{};
}

// Copies the write-ahead log into the database without waiting for readers. False if one of them held part of it back.
Result<bool> SqliteFile::checkpoint(const std::string& mode)
{
    Statement query(*m_connection, "PRAGMA wal_checkpoint(" + mode + ')');
    const bool hasRun = query.next();
    if (m_files)
        m_files->noteCheckpoint();
    if (!hasRun)
        return query.failure() ? Result<bool>(*query.failure()) : false;
    enum Column { IsBusy, PagesInLog, PagesCopied };
    return query.number(IsBusy) == 0 && query.number(PagesInLog) == query.number(PagesCopied);
}

// What was read may exist only in the kernel's cache: a process was killed before its fsync, or an fsync failed.
// A complete checkpoint writes all of it again and syncs it. If an outside reader prevents that, the write-ahead
// log itself is written again. SQLite's write lock keeps the log from changing meanwhile.
Result<Ok> SqliteFile::makeContentsDurable()
{
    const auto isComplete = checkpoint();
    if (!isComplete)
        return isComplete.error();
    if (*isComplete)
        return Ok{};
    if (const auto locked = m_connection->execute(QStringLiteral("BEGIN IMMEDIATE")); !locked)
        return locked.error();
    const auto rewritten = rewriteDurably(QFileInfo(m_options.path).canonicalFilePath() + QStringLiteral("-wal"));
    const auto unlocked = m_connection->execute(QStringLiteral("ROLLBACK"));
    return rewritten ? unlocked : rewritten;
}

void SqliteFile::makeFilesPrivate() const
{
    const QString database = QFileInfo(m_options.path).canonicalFilePath();
    for (const QString& file : {database, QString(database + QStringLiteral("-wal")), QString(database + QStringLiteral("-shm")),
                                QString(database + QStringLiteral(".lock")), m_witness->path()})
        makePrivate(file);
}

// The mark must be in the database itself, not only in its write-ahead log. A marked database needs its witness, also
// after a power failure.
Result<Ok> SqliteFile::markOpen()
{
    for (const QString& path : {m_witness->path(), QFileInfo(m_options.path).path()}) {
        if (const auto synced = syncPath(path); !synced)
            return synced.error();
    }
    const auto marked = m_connection->execute(QStringLiteral("INSERT OR REPLACE INTO meta VALUES ('open', '1')"));
    if (!marked)
        return marked.error();
    m_isMarked = true;
    const auto checkpointed = checkpoint();
    return checkpointed ? Result<Ok>(Ok{}) : checkpointed.error();
}

Result<Ok> SqliteFile::openForWriting(int format)
{
    m_connection = std::make_unique<SqliteConnection>(m_options.path);
    if (const auto opened = m_connection->open(SqliteConnection::Access::ReadWrite); !opened)
        return opened.error();
    const auto mode = m_connection->value(QStringLiteral("PRAGMA journal_mode = WAL"));
    if (!mode)
        return mode.error();
    if (mode->toString() != QLatin1String("wal"))
        return message::cannotUse(
            m_options.path,
            QCoreApplication::translate("raft::storage", "this file system does not support a write-ahead log"));
    const QStringList statements{
        QStringLiteral("PRAGMA synchronous = FULL"), QStringLiteral("PRAGMA wal_autocheckpoint = 0"),
        // On macOS, this keeps a checkpoint ahead of later writes. Apple's SQLite makes it a mere barrier, so transact()
        // flushes the drive's cache itself.
        QStringLiteral("PRAGMA checkpoint_fullfsync = ON"),
        m_options.overwritesDeleted ? QStringLiteral("PRAGMA secure_delete = ON") : QStringLiteral("PRAGMA secure_delete = FAST"),
        QStringLiteral("PRAGMA cache_size = -1024"), QStringLiteral("PRAGMA journal_size_limit = %1").arg(logBytes)};
    for (const QString& sql : statements) {
        if (const auto done = m_connection->execute(sql); !done)
            return done.error();
    }
    if (const auto durable = makeContentsDurable(); !durable)
        return durable.error();
    m_files = std::make_unique<OpenFiles>(m_options.path);
    m_pagesSinceCheckpoint = 0;
    m_writer = std::make_unique<DatabaseWriter>(*m_connection);
    m_slices = std::make_unique<SlicedWriter>(*m_connection, *m_writer, format > schema::formatWithoutLeftovers);
    return Ok{};
}

// A file of an older format is carried over in the same transaction: it is the old one or the new one, never a mixture.
Result<Ok> SqliteFile::countIncarnation(Inspected& found)
{
    ++found.meta.incarnation;
    if (const auto done = m_writer->begin(); !done)
        return done.error();
    auto done = found.version > schema::formatWithoutSnapshots ? Result<Ok>(Ok{}) : carryOver(found);
    if (done)
        done = m_writer->setMeta(found.meta);
    if (done) {
        ++m_state.writes;
        m_state.token = WriteToken();
        done = m_writer->setState(m_state);
    }
    if (done)
        done = m_writer->commit();
    if (!done)
        m_writer->rollBack();
    return done;
}

Result<Ok> SqliteFile::carryOver(const Inspected& found)
{
    if (const auto made = m_writer->makeTables(); !made)
        return made.error();
    for (Index index = found.log.firstIndex(); index <= found.log.lastIndex(); index = index.next()) {
        if (const auto done = m_writer->insert(index, *found.log.at(index)); !done)
            return done.error();
    }
    return Ok{};
}

Result<Ok> SqliteFile::transact(const std::function<Result<Ok>()>& change)
{
    if (!m_writer)
        return message::cannotUse(m_options.path,
                                  QCoreApplication::translate("raft::storage", "it is not open"));
    auto done = m_files->readIndex() ? m_writer->begin() : message::displaced(m_options.path);
    if (done)
        done = change();
    if (done)
        done = m_writer->commit();
    if (done && !m_files->flushLog())
        done = message::cannotUse(m_options.path, message::systemReason(errno));
    if (!done) {
        m_writer->rollBack();
        m_slices.reset();
        m_writer.reset(); // never retried: see Disk::Handlers::failed
    }
    const auto inPlace = checkPlace();
    return inPlace ? done : inPlace;
}

Result<Ok> SqliteFile::checkPlace()
{
    std::optional<QString> displaced = m_files->findOverwritten();
    if (displaced) { // The bytes are another's now, so close() must not write over them.
        sqlite3_db_config(m_connection->handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
        m_isMarked = false;
    } else {
        displaced = m_files->findUnlinked();
    }
    if (!displaced && m_witness->isUnlinked())
        displaced = m_witness->path();
    m_isDisplaced = displaced.has_value();
    return displaced ? Result<Ok>(message::displaced(*displaced)) : Ok{};
}

Result<bool> SqliteFile::scrub()
{
    sqlite3_busy_timeout(m_connection->handle(), 0); // Requests must not wait for a reader.
    auto isEmpty = checkpoint("TRUNCATE");
    sqlite3_busy_timeout(m_connection->handle(), SqliteConnection::patienceMs);
    return isEmpty;
}

Result<Ok> SqliteFile::setNotes(const std::string& notes)
{
    return transact([&] { return m_writer->setNotes(notes); });
}

void SqliteFile::stage(SnapshotPtr snapshot)
{
    if (m_slices)
        m_slices->stage(std::move(snapshot));
}

Result<Ok> SqliteFile::writeSlice()
{
    if (const auto done = transact([this] { return m_slices->writeSlice(m_state.firstIndex, m_bytesSinceSlice); }); !done)
        return done.error();
    m_pagesSinceCheckpoint = m_bytesSinceSlice = 0;
    const auto checkpointed = checkpoint();
    return checkpointed ? Result<Ok>(Ok{}) : checkpointed.error();
}

Result<Ok> SqliteFile::write(std::span<const Persist> batch)
{
    schema::State state = m_state;
    schema::Meta meta = m_meta;
    meta.rejoining = batch.empty() ? meta.rejoining : batch.back().hasForgotten;
    const auto done = transact([&] {
        const auto written = writeRows(batch, state);
        return written && meta != m_meta ? m_writer->setMeta(meta) : written;
    });
    if (!done)
        return done;
    m_state = state;
    m_meta = std::move(meta);
    m_witness->write(m_state.writes);
    return done;
}

Result<Ok> SqliteFile::writeRows(std::span<const Persist> batch, schema::State& state)
{
    std::size_t bytes = 0;
    const Snapshot* snapshot = nullptr; // only the newest of a batch is worth writing
    for (const Persist& persist : batch) {
        // A file that went back in time would pass every check at the next start, so it is not written.
        if (persist.currentTerm < state.currentTerm)
            return brokenInvariant(m_options.path, "a write must not lower the term");
        if (persist.snapshot && persist.snapshot->index < (snapshot != nullptr ? snapshot->index : state.snapshotIndex))
            return brokenInvariant(m_options.path, "a snapshot must not replace a newer one");
        if (const auto done = writeLog(persist, state, bytes); !done)
            return done.error();
        if (persist.snapshot)
            snapshot = persist.snapshot.get();
        state.currentTerm = persist.currentTerm;
        state.votedFor = persist.votedFor;
        state.commitIndex = persist.commitIndex;
        state.token = persist.token;
        state.lastTerm = persist.lastTerm;
    }
    if (snapshot != nullptr) {
        if (const auto done = m_slices->setSnapshot(*snapshot); !done)
            return done.error();
        state.snapshotIndex = snapshot->index;
        bytes += snapshot->data.size();
    }
    ++state.writes;
    m_bytesSinceSlice = bytes; // A slice follows each write, if there is one.
    m_pagesSinceCheckpoint += 2 + bytes / pageBytes;
    return m_writer->setState(state);
}

Result<Ok> SqliteFile::writeLog(const Persist& persist, schema::State& state, std::size_t& bytes)
{
    if (persist.truncateFrom && *persist.truncateFrom <= state.lastIndex) {
        if (const auto done = m_writer->truncateFrom(*persist.truncateFrom); !done)
            return done.error();
        state.lastIndex = std::max(*persist.truncateFrom, state.firstIndex).previous();
    }
    if (persist.firstIndex > state.firstIndex) {
        const auto done = m_options.compactsInSlices ? m_slices->dropBefore(persist.firstIndex) : m_writer->dropBefore(persist.firstIndex);
        if (!done)
            return done.error();
        state.firstIndex = persist.firstIndex;
        state.baseTerm = persist.baseTerm;
        state.lastIndex = std::max(state.lastIndex, persist.firstIndex.previous());
    }
    // A write that leaves a gap would be found at the next start; better not to make it.
    if (!persist.entries.empty() && persist.firstNew != state.lastIndex.next())
        return message::cannotUse(
            m_options.path,
            QCoreApplication::translate("raft::storage", "the log ends at index %1, so entry %2 cannot be appended")
                .arg(state.lastIndex.value())
                .arg(persist.firstNew.value()));
    for (const EntryPtr& entry : persist.entries) {
        state.lastIndex = state.lastIndex.next();
        bytes += entry->data.size() + entry->client.size() + rowOverhead;
    }
    if (const auto done = m_writer->insert(persist.firstNew, persist.entries); !done)
        return done.error();
    if (state.lastIndex != persist.lastIndex)
        return message::cannotUse(
            m_options.path,
            QCoreApplication::translate("raft::storage", "the log should end at index %1, but ends at %2")
                .arg(persist.lastIndex.value())
                .arg(state.lastIndex.value()));
    return Ok{};
}

Result<bool> SqliteFile::checkpointIfLong()
{
    if (!m_writer || m_pagesSinceCheckpoint < checkpointPages)
        return false;
    m_pagesSinceCheckpoint = 0;
    return checkpoint();
}

void SqliteFile::close()
{
    if (m_writer && !m_isDisplaced) // SQLite would copy a replaced write-ahead log into the database.
        (void)checkPlace();
    if (std::exchange(m_isMarked, false) && m_writer) // if this fails, the mark stays, which is the safe side
        (void)m_connection->execute(QStringLiteral("DELETE FROM meta WHERE key = 'open'"));
    m_slices.reset();
    m_writer.reset();
    m_files.reset();
    m_connection.reset();
    m_witness.reset();
    m_lock.reset();
}

Result<Ok> SqliteFile::erase()
{
    close();
    if (const auto locked = lock(); !locked)
        return locked.error();
    // The witness first: a crash in between leaves a whole disk, not one that seems to have lost something.
    auto erased =
        removeFiles({Witness(m_options.path).path(), m_options.path, m_options.path + QStringLiteral("-wal"),
                     m_options.path + QStringLiteral("-shm")});
    if (erased)
        erased = syncPath(QFileInfo(m_options.path).path());
    m_lock.reset();
    return erased;
}

Result<Ok> SqliteFile::eraseForRejoining()
{
    close();
    if (const auto locked = lock(); !locked)
        return locked.error();
    // A crash in between leaves the old disk, whole or seen to lack something, or the new one: never an empty one that
    // knows nothing of the loss.
    auto made =
        removeFiles({m_options.path + QStringLiteral("-wal"), m_options.path + QStringLiteral("-shm")});
    if (made)
        made = make(true); // takes the old one's place
    if (made)
        platform::removeFile(Witness(m_options.path).path().toStdString());
    m_lock.reset();
    return made;
}

Result<Ok> SqliteFile::continueIn(const QString& path)
{
    close();
    m_options.path = path;
    if (const auto locked = lock(); !locked)
        return locked.error();
    m_witness = std::make_unique<Witness>(path);
    auto found = inspectReadOnly();
    if (!found)
        return found.error();
    if (found->state != m_state)
        return message::damaged(
            path, QCoreApplication::translate("raft::storage", "the copy differs from the original"));
    if (const auto opened = openForWriting(found->version); !opened)
        return opened.error();
    m_witness->open(found->meta.disk);
    m_witness->write(m_state.writes);
    return Ok{};
}

} // namespace raft::storage
