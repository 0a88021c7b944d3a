// SPDX-License-Identifier: MIT
#include "raftcore/storage/witness.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/storage/checksum.h"
#include "raftcore/storage/databasereader.h"

#include <QFileInfo>
#include <QList>

namespace raft::storage {
namespace {

QString withoutExtension(const QString& path)
{
    const QFileInfo info(path);
    return info.path() + u'/' + info.completeBaseName();
}

// Whether `witness` is that of `database`. A lock of SQLite would end if we opened that file ourselves.
bool isWitnessOf(const Witness& witness, const QString& database)
{
    SqliteConnection connection(database);
    if (!QFileInfo(database).isFile() || !connection.open(SqliteConnection::Access::Alone))
        return false;
    const auto meta = readMeta(connection);
    return meta && witness.writesOf(meta->disk);
}

} // namespace

// Only the extension "db" is left out, so that "log.1" and "log.2" have a witness each. Releases up to 0.9.0 left out any
// extension. Such a witness counts until open() renames it.
//
// "raft" and "raft.db" would share "raft.witness". It stays with the one that has it, and the other gets a longer name.
Witness::Witness(const QString& databasePath)
{
    const QString stem = withoutExtension(databasePath), ending = QStringLiteral(".witness");
    const bool isDb = databasePath.endsWith(u".db");
    const QString twin = isDb ? stem : databasePath + QStringLiteral(".db");
    const QString longerPath = databasePath + QStringLiteral("-own") + ending;
    m_ownPath = (isDb ? stem : databasePath) + ending;
    m_file.setFileName(m_ownPath);
    if (QFile::exists(longerPath) || isWitnessOf(*this, twin))
        m_ownPath = longerPath;
    const bool hasFormerName = !QFile::exists(path()) && m_ownPath != longerPath && QFile::exists(stem + ending)
        && !QFile::exists(stem + QStringLiteral(".db"));
    m_file.setFileName(hasFormerName ? stem + ending : m_ownPath);
}

// One line of fixed length, well within a sector, so that it is overwritten in place and never torn.
QByteArray Witness::text(const std::string& diskId, std::uint64_t writes)
{
    const std::uint32_t sum = Checksum().add(diskId).add(writes).value();
    return "durable disk " + QByteArray::fromStdString(diskId) + " writes "
        + QByteArray::number(static_cast<qulonglong>(writes)).rightJustified(16, '0') + " sum "
        + QByteArray::number(sum, 16).rightJustified(8, '0') + '\n';
}

Witness::State Witness::read(Claim& claim) const
{
    QFile file(m_file.fileName());
    if (!file.exists() || file.size() == 0)
        return State::Missing;
    if (!file.open(QIODevice::ReadOnly))
        return State::Unreadable;
    const QByteArray found = file.read(256);
    const QList<QByteArray> words = found.simplified().split(' ');
    if (words.size() != 7)
        return State::Unreadable;
    claim.diskId = words[2].toStdString();
    claim.writes = words[4].toULongLong();
    return text(claim.diskId, claim.writes) == found ? State::Valid : State::Unreadable;
}

std::optional<std::uint64_t> Witness::writesOf(const std::string& diskId) const
{
    Claim claim;
    return read(claim) == State::Valid && claim.diskId == diskId ? std::optional(claim.writes) : std::nullopt;
}

void Witness::open(const std::string& diskId)
{
    m_diskId = diskId;
    m_file.close();
    if (path() != m_ownPath && writesOf(diskId))
        QFile::rename(path(), m_ownPath);
    m_file.setFileName(m_ownPath);
    [[maybe_unused]] const bool opened = m_file.open(QIODevice::ReadWrite | QIODevice::Unbuffered);
    m_lock.emplace(path().toStdString()).lock();
}

void Witness::write(std::uint64_t writes)
{
    if (m_file.isOpen() && m_file.seek(0))
        m_file.write(text(m_diskId, writes));
}

bool Witness::isUnlinked() const
{
    return m_file.isOpen() && !platform::isAtPath(m_file.handle(), path().toStdString());
}

} // namespace raft::storage
