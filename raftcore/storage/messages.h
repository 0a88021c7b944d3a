// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QString>

class QFileDevice;

// What a person reads when a disk or a directory cannot be used: which file, why, and what to do.
namespace raft::storage::message {

Error notADisk(const QString& path, const QString& detail);
Error newerFormat(const QString& path, int found, int known);
Error wrongNode(const QString& path, const QString& found, const QString& expected);
Error wrongCluster(const QString& path, const QString& found, const QString& expected);
Error damaged(const QString& path, const QString& detail);
Error writesMissing(const QString& path, quint64 found, quint64 promised);
Error databaseMissing(const QString& path, const QString& left);
Error movedAlone(const QString& path, const QString& witness);
Error foreignWal(const QString& path, const QString& wal);
Error sourceRuns(const QString& path);
Error sourceIncomplete(const QString& path, const QString& wal, const QString& witness);
Error placeTaken(const QString& path);
Error cannotRestore(const QString& path, const QString& detail);
Error diskLost(const QString& path); // all of its files
Error displaced(const QString& path); // one of a running node's files
Error hasOtherName(const QString& path);
Error reservedName(const QString& path);
Error readOnlyFile(const QString& path);
Error readOnlyDirectory(const QString& path);
Error full(const QString& path, const QString& detail);
Error tooManyFiles(const QString& path);
Error busy(const QString& path);
Error cannotUse(const QString& path, const QString& detail);
Error inUse(const QString& path, const QString& program, qint64 pid, const QString& host);

Error noSuchDirectory(const QString& path);
Error cannotMakeDirectory(const QString& path);
Error notACluster(const QString& path);
Error notEmpty(const QString& path); // or is a file
Error damagedManifest(const QString& path, const QString& detail);
Error cannotWrite(const QString& path, const QString& detail);
Error cancelled(const QString& path); // saving to it
Error openingCancelled();

bool advisesEmptyDisk(const Error& error); // one way out that it names is to remove the node's files
Error withoutAdvice(Error error);          // without that advice
Error renamed(const Error& error, const QString& temporary, const QString& path); // names `path` in place of `temporary`

QString systemReason(int errorNumber); // translated
QString systemReason(const QFileDevice& file);
QString forPerson(const QString& path); // native separators, in quotation marks

} // namespace raft::storage::message
