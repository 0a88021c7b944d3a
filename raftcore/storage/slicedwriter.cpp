// SPDX-License-Identifier: MIT
#include "raftcore/storage/slicedwriter.h"

#include <algorithm>
#include <chrono>

namespace raft::storage {

SlicedWriter::SlicedWriter(const SqliteConnection& connection, DatabaseWriter& writer, bool hasLeftovers)
    : m_connection(connection)
    , m_writer(writer)
    , m_hasLeftovers(hasLeftovers)
    , m_isSwept(!hasLeftovers)
{ }

void SlicedWriter::stage(SnapshotPtr snapshot)
{
    m_staged = std::move(snapshot);
    m_stagedBytes = 0;
}

// A request can wait for two slices, and each is written and synced twice, so slices are small. But a snapshot must
// reach the disk faster than the log grows.
Result<Ok> SlicedWriter::writeSlice(Index firstIndex, std::size_t entryBytes)
{
    constexpr std::size_t minSliceBytes = 256U << 10U;
    const std::size_t bytes = std::clamp(2 * entryBytes, minSliceBytes, schema::snapshotPart);
    return m_isSwept ? stagePart(bytes) : sweep(firstIndex); // sweeping first frees pages for the new parts
}

Result<std::uint64_t> SlicedWriter::number(const std::string& query) const
{
    Statement statement(m_connection, query);
    const std::uint64_t found = statement.next() ? statement.number(0) : 0;
    if (statement.failure())
        return *statement.failure();
    return found;
}

Result<Ok> SlicedWriter::allowLeftovers()
{
    if (std::exchange(m_hasLeftovers, true))
        return Ok{};
    const auto first = number("SELECT min(part) FROM snapshotData");
    const auto end = number("SELECT max(part) + 1 FROM snapshotData");
    if (!first || !end)
        return (first ? end : first).error();
    if (auto done = setParts(*first, *end); !done)
        return done;
    return m_writer.setFormat(schema::formatVersion);
}

Result<Ok> SlicedWriter::setParts(std::uint64_t first, std::uint64_t end)
{
    return Statement(m_connection, "INSERT OR REPLACE INTO meta VALUES ('firstPart', ?), ('endPart', ?)")
        .run({first, end});
}

Result<Ok> SlicedWriter::stagePart(std::size_t bytes)
{
    if (m_stagedBytes == 0) {
        if (auto done = allowLeftovers(); !done)
            return done;
        const auto end = number("SELECT max(part) + 1 FROM snapshotData");
        if (!end)
            return end.error();
        m_stagedFirst = m_stagedEnd = *end;
    }
    const std::string_view data = std::string_view(m_staged->data).substr(m_stagedBytes, bytes);
    m_stagedBytes += data.size();
    return m_writer.insertPart(m_stagedEnd++, data);
}

Result<Ok> SlicedWriter::setSnapshot(const Snapshot& snapshot)
{
    const bool isStaged = m_staged.get() == &snapshot && m_stagedBytes > 0 && !isStaging();
    stage(nullptr); // any other staged snapshot is older than this one
    m_isSwept = !m_hasLeftovers;
    if (auto done = isStaged ? m_writer.setSnapshotRow(snapshot) : m_writer.setSnapshot(snapshot); !done)
        return done;
    if (isStaged)
        return setParts(m_stagedFirst, m_stagedEnd);
    const std::size_t parts = (snapshot.data.size() + schema::snapshotPart - 1) / schema::snapshotPart;
    return m_hasLeftovers ? setParts(0, parts) : Ok{};
}

Result<Ok> SlicedWriter::dropBefore(Index first)
{
    const auto isDone = dropSomeBefore(first);
    if (!isDone)
        return isDone.error();
    if (*isDone)
        return Ok{};
    m_isSwept = false;
    return allowLeftovers();
}

// Deleting takes as long as reading, and entries differ in size by a factor of a million. So the clock decides.
Result<bool> SlicedWriter::dropSomeBefore(Index first)
{
    using namespace std::chrono;
    const auto oldest = number("SELECT min(idx) FROM log");
    if (!oldest)
        return oldest.error();
    const auto end = steady_clock::now() + 2ms;
    Index next = *oldest == 0 ? first : Index(*oldest);
    for (std::uint64_t rows = 16; next < first && (rows == 16 || steady_clock::now() < end); rows += 16) {
        next = std::min(first, next + rows);
        if (const auto done = m_writer.dropBefore(next); !done)
            return done.error();
    }
    return next >= first;
}

Result<Ok> SlicedWriter::sweep(Index firstIndex)
{
    const auto isLogSwept = dropSomeBefore(firstIndex);
    if (!isLogSwept)
        return isLogSwept.error();
    if (!*isLogSwept)
        return Ok{};
    // Staged parts have the highest numbers.
    std::string leftovers = "SELECT part FROM snapshotData WHERE NOT " + std::string(schema::isSnapshotPart);
    if (m_stagedBytes > 0)
        leftovers += " AND part < " + std::to_string(m_stagedFirst);
    const auto count = number("SELECT count(*) FROM (" + leftovers + ')');
    if (!count)
        return count.error();
    if (*count > 0)
        return Statement(m_connection, "DELETE FROM snapshotData WHERE part IN (" + leftovers + " LIMIT 1)")
            .run();
    m_isSwept = true;
    if (m_stagedBytes > 0)
        return Ok{};
    m_hasLeftovers = false;
    if (auto done = Statement(m_connection, "DELETE FROM meta WHERE key IN ('firstPart', 'endPart')").run();
        !done)
        return done;
    return m_writer.setFormat(schema::formatWithoutLeftovers);
}

} // namespace raft::storage
