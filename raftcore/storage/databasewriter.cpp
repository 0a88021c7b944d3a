// SPDX-License-Identifier: MIT
#include "raftcore/storage/databasewriter.h"

#include "raftcore/storage/checksum.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/storage/messages.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace raft::storage {

namespace {

constexpr std::size_t logColumns = 10;
constexpr std::size_t manyRows = 8; // one statement for several rows saves SQLite from opening the table for each

std::string insertionOf(std::size_t rows)
{
    std::string sql = "INSERT OR FAIL INTO log (idx, term, type, client, serial, more, session, acknowledged, data, sum) VALUES ";
    for (std::size_t row = 0; row < rows; ++row)
        sql.append(row > 0 ? ", " : "").append("(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
    return sql; // OR FAIL needs no statement journal; after a failure, the caller rolls everything back
}

std::array<Statement::Value, logColumns> logRow(Index index, const Entry& entry)
{
    return {index.value(), entry.term.value(), toString(entry.type), entry.client, entry.serial, entry.more,
            entry.session.value(), entry.acknowledged, entry.data, schema::checksum(index, entry)};
}

} // namespace

DatabaseWriter::DatabaseWriter(const SqliteConnection& connection)
    : m_connection(connection)
    , m_begin(connection, "BEGIN IMMEDIATE")
    , m_commit(connection, "COMMIT")
    , m_truncate(connection, "DELETE FROM log WHERE idx >= ?")
    , m_drop(connection, "DELETE FROM log WHERE idx < ?")
    , m_insert(connection, insertionOf(1))
    , m_insertMany(connection, insertionOf(manyRows))
    , m_setState(connection, "INSERT OR REPLACE INTO state (id, currentTerm, votedFor, commitIndex, token, lastIndex, lastTerm, "
                             "writes, snapshotIndex, firstIndex, baseTerm, sum) VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")
{
}

Result<Ok> DatabaseWriter::begin()
{
    return m_begin.run();
}

Result<Ok> DatabaseWriter::commit()
{
    return m_commit.run();
}

void DatabaseWriter::rollBack()
{
    (void)Statement(m_connection, "ROLLBACK").run(); // SQLite may have rolled back by itself; either way nothing of it remains
}

Result<Ok> DatabaseWriter::truncateFrom(Index from)
{
    return m_truncate.run({from.value()});
}

Result<Ok> DatabaseWriter::dropBefore(Index first)
{
    return m_drop.run({first.value()});
}

Result<Ok> DatabaseWriter::insert(Index index, const Entry& entry)
{
    return m_insert.runWith(logRow(index, entry));
}

Result<Ok> DatabaseWriter::insert(Index first, std::span<const EntryPtr> entries)
{
    std::array<Statement::Value, manyRows * logColumns> values;
    while (!entries.empty()) {
        const std::size_t rows = entries.size() >= manyRows ? manyRows : 1;
        for (std::size_t row = 0; row < rows; ++row, first = first.next())
            std::ranges::copy(logRow(first, *entries[row]), &values[row * logColumns]);
        if (const auto done = (rows == 1 ? m_insert : m_insertMany).runWith({values.data(), rows * logColumns}); !done)
            return done.error();
        entries = entries.subspan(rows);
    }
    return Ok{};
}

Result<Ok> DatabaseWriter::setState(const schema::State& state)
{
    return m_setState.run({state.currentTerm.value(), state.votedFor ? state.votedFor->view() : Statement::Value(),
                           state.commitIndex.value(), state.token.value(), state.lastIndex.value(), state.lastTerm.value(),
                           state.writes, state.snapshotIndex.value(), state.firstIndex.value(), state.baseTerm.value(),
                           schema::checksum(state)});
}

// In parts, so that SQLite never makes one row of all of it. The pages of the old one are used again.
Result<Ok> DatabaseWriter::setSnapshot(const Snapshot& snapshot)
{
    if (const auto done = m_connection.execute(QStringLiteral("DELETE FROM snapshotData")); !done)
        return done.error();
    for (std::size_t begin = 0, part = 0; begin < snapshot.data.size(); begin += schema::snapshotPart, ++part) {
        if (const auto done = insertPart(part, std::string_view(snapshot.data).substr(begin, schema::snapshotPart)); !done)
            return done.error();
    }
    return setSnapshotRow(snapshot);
}

Result<Ok> DatabaseWriter::insertPart(std::uint64_t part, std::string_view data)
{
    return Statement(m_connection, "INSERT INTO snapshotData (part, data) VALUES (?, ?)").run({part, Statement::Blob{data}});
}

Result<Ok> DatabaseWriter::setFormat(int format)
{
    return m_connection.execute(QStringLiteral("PRAGMA user_version = %1").arg(format));
}

Result<Ok> DatabaseWriter::setNotes(const std::string& notes)
{
    return Statement(m_connection, "INSERT OR REPLACE INTO meta (key, value) VALUES ('notes', ?), ('notesSum', ?)")
        .run({notes, Checksum::ofBytes(notes)});
}

Result<Ok> DatabaseWriter::setSnapshotRow(const Snapshot& snapshot)
{
    return Statement(m_connection, "INSERT OR REPLACE INTO snapshot (id, idx, term, configuration, configurationIndex, hash, bytes, crc, sum) "
                                   "VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)")
        .run({snapshot.index.value(), snapshot.term.value(), encodeConfiguration(snapshot.configuration),
              snapshot.configurationIndex.value(), snapshot.stateHash, snapshot.data.size(), snapshot.crc, schema::checksum(snapshot)});
}

Result<Ok> DatabaseWriter::makeTables()
{
    QStringList statements{QStringLiteral("DROP TABLE IF EXISTS log"), QStringLiteral("DROP TABLE IF EXISTS state")};
    for (const QString& sql : schema::statements()) {
        if (!sql.startsWith(QLatin1String("CREATE TABLE meta")))
            statements += sql;
    }
    statements += QStringLiteral("PRAGMA user_version = %1").arg(schema::formatWithoutLeftovers);
    for (const QString& sql : std::as_const(statements)) {
        if (const auto done = m_connection.execute(sql); !done)
            return done.error();
    }
    return Ok{};
}

Result<Ok> DatabaseWriter::setMeta(const schema::Meta& meta)
{
    const std::pair<QString, QString> rows[] = {
        {QStringLiteral("program"), QStringLiteral("Raftarium " RAFTARIUM_VERSION)},
        {QStringLiteral("format"), QString::number(schema::formatWithoutLeftovers)},
        {QStringLiteral("cluster"), QString::fromStdString(meta.cluster)},
        {QStringLiteral("node"), QString::fromStdString(meta.node)},
        {QStringLiteral("disk"), QString::fromStdString(meta.disk)},
        {QStringLiteral("incarnation"), QString::number(meta.incarnation)},
        {QStringLiteral("sum"), QString::number(schema::checksum(meta))},
    };
    Statement insertRow(m_connection, "INSERT OR REPLACE INTO meta (key, value) VALUES (?, ?)");
    for (const auto& [key, value] : rows) {
        if (const auto done = insertRow.run({key.toStdString(), value.toStdString()}); !done)
            return done.error();
    }
    return m_connection.execute(meta.rejoining ? QStringLiteral("INSERT OR REPLACE INTO meta (key, value) VALUES ('rejoining', '1')")
                                               : QStringLiteral("DELETE FROM meta WHERE key = 'rejoining'"));
}

namespace {

Result<Ok> fillNewDatabase(const SqliteConnection& connection, const schema::Meta& meta,
                           const FillDatabase& fill)
{
    // Not synced one by one: the whole file is, before it gets its name.
    QStringList statements{QStringLiteral("PRAGMA synchronous = OFF"),
                           QStringLiteral("PRAGMA journal_mode = OFF"),
                           QStringLiteral("PRAGMA application_id = %1").arg(schema::applicationId),
                           QStringLiteral("PRAGMA user_version = %1").arg(schema::formatWithoutLeftovers)};
    statements += schema::statements();
    for (const QString& sql : std::as_const(statements)) {
        if (const auto done = connection.execute(sql); !done)
            return done.error();
    }
    DatabaseWriter writer(connection);
    if (const auto done = writer.begin(); !done)
        return done.error();
    if (const auto done = writer.setMeta(meta); !done)
        return done.error();
    schema::State state;
    if (fill) {
        if (const auto done = fill(writer, state); !done)
            return done.error();
    }
    if (const auto done = writer.setState(state); !done)
        return done.error();
    return writer.commit();
}

Result<Ok> makeUnnamed(const QString& path, const schema::Meta& meta, const FillDatabase& fill, bool isOfNode)
{
    SqliteConnection connection(path, isOfNode);
    if (const auto opened = connection.open(SqliteConnection::Access::ReadWrite); !opened)
        return opened.error();
    if (const auto filled = fillNewDatabase(connection, meta, fill); !filled || !isOfNode)
        return filled;
    return connection.execute(QStringLiteral("PRAGMA journal_mode = WAL")); // kept in the header from here on
}

// A node would take a file such as "S2.db-journal" for its own, and delete it or refuse to start.
bool isReserved(const QString& path)
{
    static const QRegularExpression ending(QStringLiteral(R"((-journal|-wal|-shm|\.lock|\.witness)$)"),
                                           QRegularExpression::CaseInsensitiveOption);
    const QString database = QString(path).remove(ending);
    return database != path && (database.endsWith(u".db") || path.endsWith(u".witness") || QFileInfo(database).isFile());
}

} // namespace

Result<Ok> makeDatabase(const QString& path, const schema::Meta& meta, const FillDatabase& fill, NewFile kind)
{
    if (isReserved(path))
        return message::reservedName(path);
    const QString unnamed = temporaryNameFor(path);
    auto made = kind == NewFile::Shared ? Ok{} : createPrivate(unnamed);
    if (made)
        made = makeUnnamed(unnamed, meta, fill, kind != NewFile::Copy);
    if (made)
        made = moveDurably(unnamed, path, kind != NewFile::Copy);
    if (made)
        return made;
    QFile::remove(unnamed);
    return message::renamed(made.error(), unnamed, path);
}

} // namespace raft::storage
