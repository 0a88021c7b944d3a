// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QString>

#include <optional>

namespace raft::storage {

// A new or renamed file survives a power cut only when its contents and the directory that names it are synced.
Result<Ok> syncPath(const QString& path); // a file or a directory
// Syncs both file and directory. Unless it `replaces`, it fails if `to` exists.
Result<Ok> moveDurably(const QString& from, const QString& to, bool replaces = true);
QString newRandomId();                     // 16 hex digits from the system's generator
QString temporaryNameFor(const QString& path); // in the same directory; it is random, so it is nobody else's

// A private file can be read and written by its owner alone.
Result<Ok> createPrivate(const QString& path); // an empty one; it fails if the name is taken
void makePrivate(const QString& path);         // if it exists, and its file system has permissions

// Returns why it has failed, if it has. QFile::copy() alone reports success when the end of the copy finds no room.
std::optional<QString> tryToCopy(const QString& from, const QString& to);

// Writes a file's own bytes over it and syncs it. After a failed fsync, a second fsync alone would write nothing.
Result<Ok> rewriteDurably(const QString& path);

} // namespace raft::storage
