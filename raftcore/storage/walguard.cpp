// SPDX-License-Identifier: MIT
#include "raftcore/storage/walguard.h"

#include "raftcore/platform/descriptors.h"

#include <QFileInfo>

namespace raft::storage {

WalGuard::WalGuard(const QString& database)
    : m_database(database)
    , m_index(QFileInfo(database).canonicalFilePath() + QStringLiteral("-shm"))
{
    // These places are a part of SQLite's file format. Its source calls them SHARED_FIRST, SHARED_SIZE and UNIX_SHM_DMS.
    constexpr std::int64_t sharedFirst = 0x4000'0002, sharedSize = 510, indexInUse = 128;
    if (m_database.open(QIODevice::ReadOnly))
        platform::holdSharedLock(m_database.handle(), sharedFirst, sharedSize);
    if (m_index.open(QIODevice::ReadOnly))
        platform::holdSharedLock(m_index.handle(), indexInUse, 1);
}

} // namespace raft::storage
