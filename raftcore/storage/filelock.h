// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/platform/lockfile.h"

#include <QString>

#include <memory>

namespace raft::storage {

// An exclusive lock that the kernel releases when its process ends. The contents of the lock file only name
// the holder for messages, so a file left by a crash, a copy or another host blocks nothing. (QLockFile
// believes such a file. It takes the same kernel lock, so older versions and this one exclude each other.)
class FileLock {
public:
    // Errors name `subject`, the file or directory that the lock protects.
    static Result<std::unique_ptr<FileLock>> acquire(const QString& path, const QString& subject);
    static bool isHeld(const QString& path); // It changes no file.

private:
    explicit FileLock(const QString& path);

    platform::LockFile m_file;
};

} // namespace raft::storage
