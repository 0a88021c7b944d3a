// SPDX-License-Identifier: MIT
#include "raftcore/storage/backup.h"

#include "raftcore/storage/databasereader.h"
#include "raftcore/storage/databasewriter.h"
#include "raftcore/storage/messages.h"

#include <QFileInfo>

#include <cerrno>

namespace raft::storage {

namespace {

// One read transaction sees the file as of one write, and does not delay the later ones.
Result<Inspected> inspectInUse(const QString& database)
{
    SqliteConnection connection(database);
    if (const auto opened = connection.open(SqliteConnection::Access::ReadOnly); !opened)
        return opened.error();
    if (const auto begun = connection.execute(QStringLiteral("BEGIN")); !begun)
        return begun.error();
    return inspect(connection, {});
}

} // namespace

Result<Index> backUp(const QString& database, const QString& to)
{
    const QFileInfo target(to);
    if (target.exists() || target.isSymLink())
        return message::cannotWrite(to, message::systemReason(EEXIST));
    if (target.fileName().isEmpty() || !QFileInfo(target.path()).isDir())
        return message::cannotWrite(to, message::systemReason(ENOENT));
    auto found = inspectInUse(database);
    if (!found)
        return found.error();
    found->meta.rejoining = true;
    const Log& log = found->log;
    const auto made = makeDatabase(to, found->meta, [&](DatabaseWriter& writer, schema::State& state) {
        state = found->state;
        auto done = writer.insert(log.firstIndex(), log.slice(log.firstIndex(), log.lastIndex()));
        if (done && found->snapshot)
            done = writer.setSnapshot(*found->snapshot);
        return done && !found->notes.empty() ? writer.setNotes(found->notes) : done;
    });
    if (!made)
        return made.error();
    return log.lastIndex();
}

} // namespace raft::storage
