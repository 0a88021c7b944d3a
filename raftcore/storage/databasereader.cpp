// SPDX-License-Identifier: MIT
#include "raftcore/storage/databasereader.h"

#include "raftcore/storage/checksum.h"
#include "raftcore/storage/messages.h"
#include "raftcore/storage/statement.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace raft::storage {
namespace {

// Through SQLite, never by reading the file itself: closing a file also gives up every lock that this process
// holds on it, those of another connection too.
Result<int> checkHeader(const SqliteConnection& connection)
{
    const QString& path = connection.path();
    if (QFileInfo(path).size() == 0) // which SQLite takes for a new database
        return message::damaged(path, QCoreApplication::translate("raft::storage", "it is empty"));
    const auto application = connection.value(QStringLiteral("PRAGMA application_id"));
    if (!application)
        return application.error();
    if (static_cast<std::uint32_t>(application->toInt()) != schema::applicationId)
        return message::notADisk(
            path,
            QCoreApplication::translate("raft::storage", "it is an SQLite database of another program"));
    const auto version = connection.value(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return version.error();
    if (version->toInt() > schema::formatVersion)
        return message::newerFormat(path, version->toInt(), schema::formatVersion);
    if (version->toInt() < schema::formatWithoutSnapshots)
        return message::damaged(
            path, QCoreApplication::translate("raft::storage", "it has no valid format number"));
    return version->toInt();
}

Result<Ok> checkPages(const SqliteConnection& connection)
{
    const auto verdict = connection.value(QStringLiteral("PRAGMA quick_check(1)"));
    if (!verdict)
        return verdict.error();
    const QString found = verdict->toString();
    if (found != QLatin1String("ok"))
        return message::damaged(connection.path(), found.simplified());
    return Ok{};
}

Result<int> formatOf(const SqliteConnection& connection)
{
    const auto version = connection.value(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return version.error();
    return version->toInt();
}

Error damagedMeta(const SqliteConnection& connection)
{
    return message::damaged(connection.path(),
                            QCoreApplication::translate("raft::storage", "the checksum of its table “meta” is wrong"));
}

Result<std::string> readNotes(const SqliteConnection& connection)
{
    Statement query(connection, "SELECT (SELECT CAST(value AS BLOB) FROM meta WHERE key = 'notes'), "
                                "(SELECT CAST(value AS INTEGER) FROM meta WHERE key = 'notesSum')");
    if (!query.next())
        return query.failure().value_or(damagedMeta(connection));
    std::string notes = query.text(0);
    if (Checksum::ofBytes(notes) != query.number(1)) // without notes, both are 0
        return damagedMeta(connection);
    return notes;
}

Result<Ok> checkTables(const SqliteConnection& connection, int version)
{
    Statement query(connection, "SELECT sql FROM sqlite_schema ORDER BY rowid");
    QStringList found;
    while (query.next())
        found += QString::fromStdString(query.text(0));
    if (query.failure())
        return *query.failure();
    if (found != schema::statements(version))
        return message::damaged(
            connection.path(),
            QCoreApplication::translate("raft::storage", "it does not have the expected tables"));
    return Ok{};
}

Result<Ok> checkIdentity(const QString& path, const schema::Meta& meta, const Identity& identity)
{
    const auto same = [](const std::string& found, const std::string& expected) {
        return expected.empty() || found == expected;
    };
    if (!same(meta.cluster, identity.cluster))
        return message::wrongCluster(path, QString::fromStdString(meta.cluster),
                                     QString::fromStdString(identity.cluster));
    if (!same(meta.node, identity.node))
        return message::wrongNode(path, QString::fromStdString(meta.node),
                                  QString::fromStdString(identity.node));
    return Ok{};
}

} // namespace

Result<schema::Meta> readMeta(const SqliteConnection& connection)
{
    Statement query(connection, "SELECT key, CAST(value AS BLOB) FROM meta");
    schema::Meta meta;
    std::uint64_t sum = std::uint64_t{1} << 32; // no checksum has this value
    while (query.next()) {
        const QString key = QString::fromStdString(query.text(0));
        const QByteArray value = QByteArray::fromStdString(query.text(1));
        if (key == QLatin1String("node"))
            meta.node = value.toStdString();
        else if (key == QLatin1String("cluster"))
            meta.cluster = value.toStdString();
        else if (key == QLatin1String("disk"))
            meta.disk = value.toStdString();
        else if (key == QLatin1String("incarnation"))
            meta.incarnation = value.toULongLong();
        else if (key == QLatin1String("rejoining"))
            meta.rejoining = true;
        else if (key == QLatin1String("sum"))
            sum = value.toULongLong();
    }
    if (query.failure())
        return *query.failure();
    if (sum != schema::checksum(meta))
        return damagedMeta(connection);
    return meta;
}

bool isMarkedOpen(const SqliteConnection& connection)
{
    return Statement(connection, "SELECT 1 FROM meta WHERE key = 'open'").next();
}

Result<schema::State> readState(const SqliteConnection& connection)
{
    const auto format = formatOf(connection);
    if (!format)
        return format.error();
    const bool isOld = *format == schema::formatWithoutSnapshots;
    Statement query(connection, QStringLiteral("SELECT currentTerm, CAST(votedFor AS BLOB), commitIndex, token, lastIndex, "
                                               "lastTerm, writes, %1, sum FROM state")
                                    .arg(isOld ? QStringLiteral("0, 1, 0") : QStringLiteral("snapshotIndex, firstIndex, baseTerm")).toStdString());
    const auto damaged = [&connection] {
        return message::damaged(
            connection.path(),
            QCoreApplication::translate("raft::storage", "the checksum of its table “state” is wrong"));
    };
    if (!query.next())
        return query.failure() ? *query.failure() : damaged();
    schema::State state;
    state.currentTerm = Term(query.number(0));
    if (!query.isNull(1)) {
        state.votedFor = NodeId::parse(query.text(1));
        if (!state.votedFor)
            return damaged();
    }
    state.commitIndex = Index(query.number(2));
    state.token = WriteToken(query.number(3));
    state.lastIndex = Index(query.number(4));
    state.lastTerm = Term(query.number(5));
    state.writes = query.number(6);
    state.snapshotIndex = Index(query.number(7));
    state.firstIndex = Index(query.number(8));
    state.baseTerm = Term(query.number(9));
    if (query.number(10) != schema::checksum(state) || query.next())
        return damaged();
    return state;
}

namespace {

// The rows of `snapshotData`, one behind the other.
Result<Ok> readSnapshotData(const SqliteConnection& connection, int format, std::string& data)
{
    const std::string_view counts = format > schema::formatWithoutLeftovers ? schema::isSnapshotPart : "1";
    Statement query(connection, "SELECT data FROM snapshotData WHERE " + std::string(counts) + " ORDER BY part");
    while (query.next())
        data += query.text(0);
    return query.failure() ? Result<Ok>(*query.failure()) : Result<Ok>(Ok{});
}

} // namespace

Result<SnapshotPtr> readSnapshot(const SqliteConnection& connection, const schema::State& state)
{
    const auto damaged = [&connection](const QString& what) { return message::damaged(connection.path(), what); };
    const auto format = formatOf(connection);
    if (!format)
        return format.error();
    const bool isOld = *format == schema::formatWithoutSnapshots;
    if (isOld)
        return SnapshotPtr();
    Statement query(connection, "SELECT idx, term, CAST(configuration AS BLOB), configurationIndex, hash, bytes, "
                                "crc, sum FROM snapshot");
    if (!query.next()) {
        if (query.failure())
            return *query.failure();
        if (!state.snapshotIndex.isZero())
            return damaged(QCoreApplication::translate("raft::storage", "its snapshot is missing"));
        return SnapshotPtr();
    }
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->index = Index(query.number(0));
    snapshot->term = Term(query.number(1));
    auto configuration = decodeConfiguration(query.text(2));
    snapshot->configurationIndex = Index(query.number(3));
    snapshot->stateHash = query.number(4);
    const std::uint64_t bytes = query.number(5);
    snapshot->crc = static_cast<std::uint32_t>(query.number(6));
    const std::uint64_t sum = query.number(7);
    if (query.next() || !configuration || snapshot->index != state.snapshotIndex || snapshot->index > state.lastIndex)
        return damaged(QCoreApplication::translate("raft::storage", "its snapshot does not match its state"));
    snapshot->configuration = std::move(*configuration);
    snapshot->data.reserve(std::min(bytes, Snapshot::maxReservedBytes));
    if (const auto read = readSnapshotData(connection, *format, snapshot->data); !read)
        return read.error();
    if (snapshot->data.size() != bytes || Checksum::ofBytes(snapshot->data) != snapshot->crc
        || schema::checksum(*snapshot) != sum)
        return damaged(QCoreApplication::translate("raft::storage", "the checksum of its snapshot is wrong"));
    return SnapshotPtr(std::move(snapshot));
}

Result<Ok> readLog(const SqliteConnection& connection, const schema::State& state, const TakeEntry& take)
{
    const auto format = formatOf(connection);
    if (!format)
        return format.error();
    const bool isOld = *format == schema::formatWithoutSnapshots;
    Statement query(connection, QStringLiteral("SELECT idx, term, CAST(type AS BLOB), CAST(client AS BLOB), serial, more, %1, "
                                               "CAST(data AS BLOB), sum FROM log %2 ORDER BY idx")
                                    .arg(isOld ? QStringLiteral("0, 0") : QStringLiteral("session, acknowledged"),
                                         *format > schema::formatWithoutLeftovers ? QStringLiteral("WHERE idx >= %1").arg(state.firstIndex.value()) : QString())
                                    .toStdString());
    const auto damaged = [&connection](const QString& what, Index index) {
        return message::damaged(connection.path(), what.arg(index.value()));
    };
    Index last = state.firstIndex.previous();
    Term lastTerm = state.baseTerm;
    while (query.next()) {
        const Index index(query.number(0));
        if (index != last.next())
            return damaged(QCoreApplication::translate("raft::storage", "entry %1 of its log is missing"),
                           last.next());
        auto entry = std::make_shared<Entry>();
        entry->term = Term(query.number(1));
        const auto type = entryTypeFromString(query.text(2));
        entry->type = type.value_or(EntryType::Command);
        entry->client = query.text(3);
        entry->serial = query.number(4);
        entry->more = static_cast<std::uint32_t>(query.number(5));
        entry->session = Index(query.number(6));
        entry->acknowledged = query.number(7);
        entry->data = query.text(8);
        if (!type || query.number(9) != schema::checksum(index, *entry))
            return damaged(
                QCoreApplication::translate("raft::storage", "the checksum of entry %1 of its log is wrong"),
                index);
        last = index;
        lastTerm = entry->term;
        if (const auto taken = take(index, std::move(entry)); !taken)
            return taken.error();
    }
    if (query.failure())
        return *query.failure();
    if (last != state.lastIndex || lastTerm != state.lastTerm)
        return damaged(QCoreApplication::translate("raft::storage", "its log should end with entry %1"),
                       state.lastIndex);
    return Ok{};
}

Result<Inspected> inspect(const SqliteConnection& connection, const Identity& identity, Opening* opening)
{
    const auto version = checkHeader(connection);
    if (!version)
        return version.error();
    if (const auto ok = checkPages(connection); !ok)
        return ok.error();
    if (const auto ok = checkTables(connection, *version); !ok)
        return ok.error();
    auto meta = readMeta(connection);
    if (!meta)
        return meta.error();
    if (const auto ok = checkIdentity(connection.path(), *meta, identity); !ok)
        return ok.error();
    auto state = readState(connection);
    if (!state)
        return state.error();
    auto snapshot = readSnapshot(connection, *state);
    if (!snapshot)
        return snapshot.error();
    auto notes = readNotes(connection);
    if (!notes)
        return notes.error();
    Log log(state->firstIndex.previous(), state->baseTerm);
    Inspected found{std::move(*meta), std::move(*state), std::move(log), std::move(*snapshot), *version, std::move(*notes)};
    found.isMarkedOpen = isMarkedOpen(connection);
    Opening unwatched;
    Opening& watched = opening != nullptr ? *opening : unwatched;
    watched.entries += found.state.lastIndex.next().value() - found.state.firstIndex.value();
    const auto read = readLog(connection, found.state, [&](Index, EntryPtr entry) -> Result<Ok> {
        found.log.append(std::move(entry));
        ++watched.read;
        return watched.isCancelled ? Result<Ok>(message::openingCancelled()) : Ok{};
    });
    if (!read)
        return read.error();
    return found;
}

} // namespace raft::storage
