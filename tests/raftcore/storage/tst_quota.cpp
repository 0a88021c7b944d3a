// SPDX-License-Identifier: MIT
#include <QTest>

#include "diskfixture.h"
#include "raftcore/storage/sqlitefile.h"
#include "tests/support/testclass.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>

#include <cerrno>
#include <sqlite3.h>

namespace tst_quota {

using namespace raft;
using namespace raft::storage;

namespace {

int injectedError = 0;

ssize_t failToWrite(int /*descriptor*/, const void* /*bytes*/, size_t /*count*/, off_t /*offset*/)
{
    errno = injectedError;
    return -1;
}

// Every write of SQLite fails with this error for as long as the result exists.
auto failWrites(int error)
{
    injectedError = error;
    sqlite3_vfs* system = sqlite3_vfs_find(nullptr);
    for (const char* name : {"pwrite", "pwrite64"})
        system->xSetSystemCall(system, name, reinterpret_cast<sqlite3_syscall_ptr>(failToWrite));
    return qScopeGuard([system] { system->xSetSystemCall(system, nullptr, nullptr); });
}

template <class T>
QString problemOf(const Result<T>& result)
{
    return result ? QString() : QString::fromStdString(result.error().message);
}

} // namespace

class QuotaTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFailedWriteNamesItsCause()
    {
        for (const auto& [error, words] : {std::pair(EDQUOT, "no room left .*Disk quota exceeded"),
                                           {EFBIG, "no room left .*File too large"},
                                           {EIO, "cannot be used: Input/output error"}}) {
            const QRegularExpression expected(words);
            const QTemporaryDir folder;
            test::Model model;
            SqliteFile used({folder.filePath("S1.db"), NodeId("S1"), "c-1"});
            QVERIFY(used.open());
            const auto failing = failWrites(error);
            const std::array writes{model.write(Term(1), {"a"})};
            const QString ofWrite = problemOf(used.write(writes));
            QVERIFY2(ofWrite.contains(expected), qPrintable(ofWrite));
            SqliteFile fresh({folder.filePath("S2.db"), NodeId("S2"), "c-1"});
            const QString ofCreation = problemOf(fresh.open());
            QVERIFY2(ofCreation.contains(expected), qPrintable(ofCreation));
        }
    }
};

RAFTARIUM_TEST(QuotaTest, QCoreApplication)

} // namespace tst_quota

#include "tst_quota.moc"
