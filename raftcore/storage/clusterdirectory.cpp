// SPDX-License-Identifier: MIT
#include "raftcore/storage/clusterdirectory.h"

#include "raftcore/platform/paths.h"
#include "raftcore/storage/databasereader.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/storage/manifest.h"
#include "raftcore/storage/messages.h"
#include "raftcore/storage/witness.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryFile>
#include <QUrl>

#include <algorithm>
#include <cerrno>
#include <filesystem>

namespace raft::storage {
namespace {

// Names of nodes may hold any printable character; names of files should not.
QString databaseName(NodeId node)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(QString::fromStdString(node.toString())))
        + QStringLiteral(".db");
}

Error whyNoDirectory(const QString& path, int cause)
{
    return cause == EDQUOT || cause == ENOSPC ? message::cannotWrite(path, message::systemReason(cause))
                                              : message::cannotMakeDirectory(path);
}

Result<Ok> makeDirectory(const QString& path)
{
    std::error_code error;
    std::filesystem::create_directories(platform::toPath(path.toStdString()), error);
    if (error)
        return whyNoDirectory(path, error.default_error_condition().value());
    if (!QFileInfo(path).isWritable())
        return message::readOnlyDirectory(path);
    return Ok{};
}

bool holdsAnything(const QString& path)
{
    return QFileInfo::exists(path)
        && (!QFileInfo(path).isDir()
            || !QDir(path).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot));
}

// A user's own cluster may have a name like a temporary one, so only this file lets a directory be removed.
QString temporaryMarkIn(const QString& path)
{
    return path + QStringLiteral("/temporary");
}

// Those that hold what a node has written.
QStringList filesOf(const QString& database)
{
    QStringList files{database, database + QStringLiteral("-wal"), Witness(database).path()};
    files.removeIf([](const QString& file) { return !QFileInfo::exists(file); });
    return files;
}

} // namespace

ClusterDirectory::ClusterDirectory(const QString& path, std::unique_ptr<QTemporaryDir> temporary)
    : m_temporaryDirectory(std::move(temporary))
    , m_volume(std::make_shared<Volume>(path))
    , m_temporary(m_temporaryDirectory != nullptr)
{ }

ClusterDirectory::~ClusterDirectory()
{
    m_locks.clear(); // before the temporary directory is removed
}

ClusterDirectory::Made ClusterDirectory::makeTemporary(std::vector<NodeId> nodes, QJsonObject settings)
{
    removeAbandoned();
    auto temporary = std::make_unique<QTemporaryDir>(QDir::tempPath() + QStringLiteral("/raftarium-XXXXXX"));
    if (!temporary->isValid())
        return whyNoDirectory(QDir::tempPath(), errno);
    const QString path = temporary->path();
    std::unique_ptr<ClusterDirectory> made(new ClusterDirectory(path, std::move(temporary)));
    if (const auto locked = made->lock(made->path()); !locked)
        return locked.error();
    made->m_manifest = Manifest{newRandomId().toStdString(), std::move(nodes), std::move(settings)};
    if (const auto written = writeManifest(made->path(), made->m_manifest); !written)
        return written.error();
    // It comes after the lock, so that another program cannot take a new directory for an abandoned one.
    if (!QFile(temporaryMarkIn(path)).open(QIODevice::WriteOnly))
        return whyNoDirectory(path, errno);
    return made;
}

void ClusterDirectory::removeAbandoned()
{
    QTemporaryFile own; // It tells this user's id.
    const QStringList names{QStringLiteral("raftarium-??????")};
    for (const QFileInfo& each : QDir::temp().entryInfoList(names, QDir::Dirs | QDir::NoSymLinks)) {
        const QString path = each.filePath();
        if (!QFile::exists(temporaryMarkIn(path)) || !own.open() || each.ownerId() != QFileInfo(own).ownerId())
            continue;
        // Without the mark and the manifest, no program opens the cluster once the lock is free again.
        auto lock = FileLock::acquire(path + QStringLiteral("/cluster.lock"), path);
        if (!lock || !QFile::remove(temporaryMarkIn(path)))
            continue;
        QFile::remove(manifestPath(path));
        lock->reset();
        QDir(path).removeRecursively();
    }
}

ClusterDirectory::Made ClusterDirectory::make(const QString& path, std::vector<NodeId> nodes,
                                              QJsonObject settings)
{
    if (holdsAnything(path))
        return message::notEmpty(path);
    if (const auto ready = makeDirectory(path); !ready)
        return ready.error();
    std::unique_ptr<ClusterDirectory> made(new ClusterDirectory(QDir(path).absolutePath(), nullptr));
    if (const auto locked = made->lock(made->path()); !locked)
        return locked.error();
    made->m_manifest = Manifest{newRandomId().toStdString(), std::move(nodes), std::move(settings)};
    if (const auto written = writeManifest(made->path(), made->m_manifest); !written)
        return written.error();
    return made;
}

ClusterDirectory::Made ClusterDirectory::open(const QString& path)
{
    if (!QFileInfo(path).isDir())
        return message::noSuchDirectory(path);
    if (!holdsCluster(path))
        return message::notACluster(path);
    std::unique_ptr<ClusterDirectory> opened(new ClusterDirectory(QDir(path).absolutePath(), nullptr));
    if (const auto locked = opened->lock(opened->path()); !locked)
        return locked.error();
    auto manifest = readManifest(path);
    if (!manifest)
        return manifest.error();
    opened->m_manifest = std::move(*manifest);
    QFile::remove(temporaryMarkIn(path)); // A user who opens a killed program's directory wants to keep it.
    return opened;
}

ClusterDirectory::Made ClusterDirectory::openOrMake(const QString& path, std::vector<NodeId> nodes,
                                                    QJsonObject settings)
{
    return holdsCluster(path) ? open(path) : make(path, std::move(nodes), std::move(settings));
}

bool ClusterDirectory::holdsCluster(const QString& path)
{
    return QFileInfo::exists(manifestPath(path));
}

Result<Ok> ClusterDirectory::lock(const QString& path)
{
    if (!QFileInfo(path).isWritable())
        return message::readOnlyDirectory(path);
    auto acquired = FileLock::acquire(path + QStringLiteral("/cluster.lock"), path);
    if (!acquired)
        return acquired.error();
    m_locks.push_back(std::move(*acquired));
    m_reservation = reserveFiles(path);
    return Ok{};
}

files::Reservation ClusterDirectory::reserveFiles(const QString& path)
{
    return files::Reservation::forDirectory(path.toStdString(), [](std::string_view name) {
        const auto endings = {".db", ".db-wal", ".db-shm", ".witness", ".lock"};
        return name == "cluster.json" || std::any_of(endings.begin(), endings.end(), [name](const char* ending) { return name.ends_with(ending); });
    });
}

Result<Ok> ClusterDirectory::update(std::vector<NodeId> nodes, QJsonObject settings)
{
    return change(Manifest{m_manifest.clusterId, std::move(nodes), std::move(settings), m_manifest.disks});
}

Result<Ok> ClusterDirectory::noteDisks()
{
    Manifest manifest = m_manifest;
    for (const NodeId& node : manifest.nodes) {
        if (!std::ranges::contains(manifest.disks, node) && QFileInfo::exists(databasePath(node)))
            manifest.disks.push_back(node);
    }
    return manifest == m_manifest ? Result<Ok>(Ok{}) : change(std::move(manifest));
}

bool ClusterDirectory::hasLostDisk(NodeId node) const
{
    const QStringList left = filesOf(databasePath(node));
    return std::ranges::contains(m_manifest.disks, node) && !left.contains(databasePath(node))
        && std::all_of(left.begin(), left.end(), [](const QString& file) { return QFileInfo(file).size() == 0; });
}

Result<Ok> ClusterDirectory::change(Manifest manifest)
{
    const std::lock_guard changing(m_changing); // the cluster may be being saved
    const auto written = writeManifest(path(), manifest);
    if (written)
        m_manifest = std::move(manifest);
    return written;
}

QString ClusterDirectory::databasePath(NodeId node) const
{
    return path() + u'/' + databaseName(node);
}

std::unique_ptr<SqliteDisk> ClusterDirectory::makeDisk(NodeId node, std::shared_ptr<Opening> opening) const
{
    return std::make_unique<SqliteDisk>(
        SqliteFileOptions{databasePath(node), node, m_manifest.clusterId, false, std::move(opening)}, m_volume);
}

Result<Ok> ClusterDirectory::saveTo(const QString& path, SaveMode mode, const Progress& progress,
                                    const Cancelled& cancelled)
{
    const QString target = QDir(path).absolutePath();
    if (holdsAnything(target))
        return message::notEmpty(target);
    const QString unfinished = target + QStringLiteral(".unfinished-") + newRandomId(); // a name that nobody else has given
    if (const auto ready = makeDirectory(unfinished); !ready)
        return ready.error();
    auto closure = std::make_unique<Volume::Closure>(*m_volume);
    const Manifest copied = [this] {
        const std::lock_guard changing(m_changing);
        return m_manifest;
    }();
    auto saved = copyDisks(copied.nodes, target, unfinished, mode, closure, progress, cancelled);
    const std::lock_guard changing(m_changing); // what changes from now on changes where the cluster goes on
    if (saved)
        saved = writeManifest(unfinished, mode == SaveMode::GoOnThere ? m_manifest : copied);
    if (saved) {
        QDir().rmdir(target); // an empty one may be there
        saved = moveDurably(unfinished, target);
    }
    if (saved && mode == SaveMode::GoOnThere) {
        saved = lock(target);
        if (saved) {
            closure->moveTo(target);
            m_temporary = false;
        }
    }
    if (!saved)
        QDir(unfinished).removeRecursively();
    return saved;
}

namespace {

// A node's database, held as it is now by a read transaction: SQLite keeps the older pages for us.
struct Source {
    NodeId node;
    std::unique_ptr<SqliteConnection> connection;
    schema::State state;
};

Result<Source> hold(NodeId node, const QString& path)
{
    Source source{node, std::make_unique<SqliteConnection>(path), {}};
    if (const auto opened = source.connection->open(SqliteConnection::Access::ReadOnly); !opened)
        return opened.error();
    if (const auto begun = source.connection->execute(QStringLiteral("BEGIN")); !begun)
        return begun.error();
    auto state = readState(*source.connection); // the first read takes the snapshot
    if (!state)
        return state.error();
    source.state = std::move(*state);
    return source;
}

// While no node runs on it. What is damaged is copied as it is: its node is refused there as here.
Result<Ok> copyFiles(const QString& database, const QString& to)
{
    for (const QString& path : filesOf(database)) {
        const QString copy = to + u'/' + QFileInfo(path).fileName();
        if (const auto failure = tryToCopy(path, copy))
            return message::cannotWrite(copy, *failure);
    }
    return Ok{};
}

Result<Ok> syncFiles(const QString& directory)
{
    auto synced = Result<Ok>(Ok{});
    for (const QFileInfo& file : QDir(directory).entryInfoList(QDir::Files)) {
        if (synced)
            synced = syncPath(file.filePath());
    }
    return synced;
}

} // namespace

Result<Ok> ClusterDirectory::copyDisks(const std::vector<NodeId>& nodes, const QString& target, const QString& to, SaveMode mode,
                                       std::unique_ptr<Volume::Closure>& closure, const Progress& progress,
                                       const Cancelled& cancelled) const
{
    std::vector<Source> sources;
    std::uint64_t total = 0, done = 0;
    for (const NodeId& node : nodes) {
        if (const auto idle = FileLock::acquire(databasePath(node) + QStringLiteral(".lock"), databasePath(node))) {
            if (const auto files = copyFiles(databasePath(node), to); !files)
                return files.error();
            continue;
        }
        if (!QFileInfo::exists(databasePath(node)))
            continue; // removed under a node that runs: lost there too
        auto source = hold(node, databasePath(node));
        if (!source)
            return source.error();
        total += distance(source->state.firstIndex, source->state.lastIndex.next());
        sources.push_back(std::move(*source));
    }
    if (mode == SaveMode::KeepAsCopy)
        closure.reset(); // all snapshots are of one instant; the disks may go on
    if (const auto synced = syncFiles(to); !synced)
        return synced.error();
    constexpr std::uint64_t step = 512;
    for (const Source& source : sources) {
        const auto meta = readMeta(*source.connection);
        if (!meta)
            return meta.error();
        const auto copied = makeDatabase(to + u'/' + databaseName(source.node), *meta,
                                         [&](DatabaseWriter& writer, schema::State& state) -> Result<Ok> {
                                             state = source.state;
                                             const auto snapshot = readSnapshot(*source.connection, state);
                                             if (!snapshot)
                                                 return snapshot.error();
                                             if (*snapshot) {
                                                 const auto set = writer.setSnapshot(**snapshot);
                                                 if (!set)
                                                     return set.error();
                                             }
                                             return readLog(*source.connection, state,
                                                            [&](Index index, EntryPtr entry) -> Result<Ok> {
                                                                if (done++ % step == 0) {
                                                                    if (cancelled && cancelled())
                                                                        return message::cancelled(target);
                                                                    if (progress)
                                                                        progress(done - 1, total);
                                                                }
                                                                return writer.insert(index, *entry);
                                                            });
                                         });
        if (!copied)
            return copied.error();
    }
    if (cancelled && cancelled())
        return message::cancelled(target);
    if (progress)
        progress(total, total);
    return Ok{};
}

} // namespace raft::storage
