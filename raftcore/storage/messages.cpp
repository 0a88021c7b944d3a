// SPDX-License-Identifier: MIT
#include "raftcore/storage/messages.h"

#include "raftcore/files/errortext.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QSysInfo>

namespace raft::storage::message {
namespace {

Error error(const QString& text)
{
    return Error{text.toStdString()};
}

// How to go on without this disk, and at what price (a server that forgets its vote may vote twice in a term).
QString startEmpty()
{
    return QCoreApplication::translate(
        "raft::storage",
        "Nothing was changed. Do not restore an older copy: the node would forget votes and entries unnoticed. "
        "Move all files of this node elsewhere. It then starts with an empty disk and has to recover.");
}

} // namespace

bool advisesEmptyDisk(const Error& error)
{
    return error.message.ends_with(startEmpty().toStdString());
}

Error withoutAdvice(Error error)
{
    if (advisesEmptyDisk(error))
        error.message.resize(error.message.size() - startEmpty().toStdString().size());
    return Error{QString::fromStdString(error.message).trimmed().toStdString()};
}

Error renamed(const Error& cause, const QString& temporary, const QString& path)
{
    return error(QString::fromStdString(cause.message).replace(forPerson(temporary), forPerson(path)));
}

QString systemReason(int errorNumber)
{
    return QString::fromStdString(files::systemReason(errorNumber));
}

// Qt keeps only the text of the error, which is mostly the C library's.
QString systemReason(const QFileDevice& file)
{
    constexpr int lastErrorNumber = 133;
    for (int number = 1; number <= lastErrorNumber; ++number) {
        if (file.errorString().endsWith(qt_error_string(number)))
            return systemReason(number);
    }
    return file.errorString();
}

QString forPerson(const QString& path)
{
    return QCoreApplication::translate("raft::storage", "“%1”").arg(QDir::toNativeSeparators(path));
}

Error notADisk(const QString& path, const QString& detail)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 is not the disk of a Raftarium node: %2. The file was not changed. Move it "
                     "elsewhere or choose another directory.")
                     .arg(forPerson(path), detail));
}

Error newerFormat(const QString& path, int found, int known)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 was written by a newer version of Raftarium. It has format %2, and this "
                     "version reads formats up to %3. The file was not changed. Open it with the newer "
                     "version.")
                     .arg(forPerson(path), QString::number(found), QString::number(known)));
}

Error wrongNode(const QString& path, const QString& found, const QString& expected)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 is the disk of node %2, but node %3 tried to use it. The file was not "
                     "changed. Correct the node's id, or the file's name.")
                     .arg(forPerson(path), found, expected));
}

Error wrongCluster(const QString& path, const QString& found, const QString& expected)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "%1 belongs to another cluster (%2 instead of %3). The file was not changed. Move "
                                    "it back to its own directory.")
            .arg(forPerson(path), found, expected));
}

Error damaged(const QString& path, const QString& detail)
{
    return error(QCoreApplication::translate("raft::storage", "%1 is damaged: %2. %3")
                     .arg(forPerson(path), detail, startEmpty()));
}

Error writesMissing(const QString& path, quint64 found, quint64 promised)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "%1 has lost writes that were durable: it has %2 of at least %3. Its write-ahead "
                                    "log (-wal) is damaged or missing, or an older copy was restored. %4")
            .arg(forPerson(path), QString::number(found), QString::number(promised), startEmpty()));
}

Error databaseMissing(const QString& path, const QString& left)
{
    return error(QCoreApplication::translate("raft::storage", "%1 is missing, but %2 shows that the node has written to it. %3")
                     .arg(forPerson(path), forPerson(left), startEmpty()));
}

Error movedAlone(const QString& path, const QString& witness)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 may lack its newest writes: it was not closed, and %3 is missing or "
                                             "damaged. If you moved it, move %2 and %3 too. %4")
                     .arg(forPerson(path), forPerson(path + QStringLiteral("-wal")), forPerson(witness), startEmpty()));
}

Error foreignWal(const QString& path, const QString& wal)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 is a copy, but %2 belongs to the database that was there before, and would "
                                             "change it. Nothing was changed. Move %2 elsewhere.")
                     .arg(forPerson(path), forPerson(wal)));
}

Error sourceRuns(const QString& path)
{
    return error(QCoreApplication::translate("raft::storage", "%1 is the database of a running node. Stop that node, or restore a backup of it.")
                     .arg(forPerson(path)));
}

Error sourceIncomplete(const QString& path, const QString& wal, const QString& witness)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 may lack its newest writes, because %2 or %3 is missing or damaged. If you have "
                                             "those files, put them there. To restore without them, add the option lostFile.")
                     .arg(forPerson(path), forPerson(wal), forPerson(witness)));
}

Error placeTaken(const QString& path)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 exists, and a restore replaces no file. Choose another directory, or move all "
                                             "files of that node to a safe place.")
                     .arg(forPerson(path)));
}

Error cannotRestore(const QString& path, const QString& detail)
{
    return error(QCoreApplication::translate("raft::storage", "%1 cannot be restored: %2.").arg(forPerson(path), detail));
}

Error diskLost(const QString& path)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 is missing: the node has lost its disk. It starts with an empty one and has "
                     "to recover.")
                     .arg(forPerson(path)));
}

Error displaced(const QString& path)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 was deleted, moved or replaced while the node ran, so a restart may not find "
                                             "the node's entries.")
                     .arg(forPerson(path)));
}

Error hasOtherName(const QString& path)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 was not closed, and a hard link gives it another name, under which a node "
                                             "may have it open. Nothing was changed. Keep only the name that the node has used last.")
                     .arg(forPerson(path)));
}

Error reservedName(const QString& path)
{
    return cannotWrite(path, QCoreApplication::translate("raft::storage", "a database needs this name for a file of its own"));
}

Error readOnlyFile(const QString& path)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "%1 is read-only, and a node must write to its disk before it replies. Make the "
                                    "file writable.")
            .arg(forPerson(path)));
}

Error readOnlyDirectory(const QString& path)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "The directory %1 is read-only, and a node must write to its disk before it "
                                    "replies. Make the directory writable or choose another one.")
            .arg(forPerson(path)));
}

Error full(const QString& path, const QString& detail)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "There is no room left for %1 (%2). Free some space and restart the node. No "
                                    "acknowledged write was lost.")
            .arg(forPerson(path), detail));
}

Error tooManyFiles(const QString& path)
{
    return error(QCoreApplication::translate("raft::storage",
                                             "%1 cannot be opened: Too many open files. Raise the limit with "
                                             "ulimit -n, or run fewer nodes. No acknowledged write was lost.")
                     .arg(forPerson(path)));
}

Error busy(const QString& path)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "Another program is writing to %1. Close that program and restart the node. "
                                    "Programs that only read the file do no harm.")
            .arg(forPerson(path)));
}

Error cannotUse(const QString& path, const QString& detail)
{
    return error(
        QCoreApplication::translate("raft::storage",
                                    "%1 cannot be used: %2. Check the file system and restart the node.")
            .arg(forPerson(path), detail));
}

Error inUse(const QString& path, const QString& program, qint64 pid, const QString& host)
{
    if (pid <= 0)
        return error(QCoreApplication::translate("raft::storage", "%1 is already open in another program.").arg(forPerson(path)));
    if (pid == QCoreApplication::applicationPid() && host == QSysInfo::machineHostName())
        return error(QCoreApplication::translate("raft::storage", "%1 is already open in this program.")
                         .arg(forPerson(path)));
    return error(
        QCoreApplication::translate("raft::storage",
                                    "%1 is already open in another program: %2, process %3 on %4. Close it "
                                    "there first, or choose another directory.")
            .arg(forPerson(path), program, QString::number(pid), host));
}

Error noSuchDirectory(const QString& path)
{
    return error(
        QCoreApplication::translate("raft::storage", "There is no directory %1.").arg(forPerson(path)));
}

Error cannotMakeDirectory(const QString& path)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "The directory %1 cannot be created. Check that its parent directory exists and "
                     "is writable.")
                     .arg(forPerson(path)));
}

Error notACluster(const QString& path)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 is not a cluster directory: it has no cluster.json. Choose the directory of a "
                     "saved cluster.")
                     .arg(forPerson(path)));
}

Error notEmpty(const QString& path)
{
    if (QFileInfo::exists(path) && !QFileInfo(path).isDir())
        return error(QCoreApplication::translate(
                         "raft::storage",
                         "%1 is a file, but a cluster needs a directory. Choose an empty directory or a "
                         "new name.")
                         .arg(forPerson(path)));
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 contains other files and is not a cluster directory. Choose an empty "
                     "directory or a new name.")
                     .arg(forPerson(path)));
}

Error damagedManifest(const QString& path, const QString& detail)
{
    return error(QCoreApplication::translate(
                     "raft::storage",
                     "%1 does not describe a cluster: %2. Nothing was changed. Restore the file from a "
                     "backup or choose another directory.")
                     .arg(forPerson(path), detail));
}

Error cannotWrite(const QString& path, const QString& detail)
{
    return error(QCoreApplication::translate("raft::storage", "%1 cannot be written: %2.")
                     .arg(forPerson(path), detail));
}

Error cancelled(const QString& path)
{
    return error(
        QCoreApplication::translate("raft::storage", "Saving to %1 was canceled. No files were left behind.")
            .arg(forPerson(path)));
}

Error openingCancelled()
{
    return error(QCoreApplication::translate("raft::storage", "Opening the cluster was canceled."));
}

} // namespace raft::storage::message
