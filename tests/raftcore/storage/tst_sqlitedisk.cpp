// SPDX-License-Identifier: MIT
#include "diskfixture.h"
#include "raftcore/storage/sqliteconnection.h"
#include "raftcore/storage/sqlitedisk.h"
#include "raftcore/storage/sqlitefile.h"
#include "tests/support/testclass.h"

#include <QDateTime>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThread>

#include <atomic>
#include <sqlite3.h>
#include <thread>

namespace tst_sqlitedisk {

using namespace raft;
using namespace raft::storage;
using raft::storage::test::Model;
using raft::storage::test::same;

namespace {

std::atomic<bool> isStalled, hasBegun, isSmall;

// Each commit waits inside SQLite for as long as `isStalled` is set. With `isSmall`, a database ends after 12 pages.
int addFaults(sqlite3* connection, char**, const sqlite3_api_routines*)
{
    const auto stall = [](void*) {
        hasBegun = isStalled.load();
        while (isStalled)
            QThread::msleep(1);
        hasBegun = false;
        return 0;
    };
    sqlite3_commit_hook(connection, stall, nullptr);
    if (isSmall)
        sqlite3_exec(connection, "PRAGMA max_page_count = 12", nullptr, nullptr, nullptr);
    return SQLITE_OK;
}

// A disk with what it reported.
struct Rig {
    explicit Rig(const QString& path)
        : disk(std::make_unique<SqliteDisk>(SqliteFileOptions{path, NodeId("S1"), "cluster-1"}))
    {
        disk->setHandlers(
            {[this](WriteToken token) { finished.push_back(token); },
             [this](WriteToken token, const std::string& error) { failed.emplace_back(token, error); }});
    }
    ~Rig() { isStalled = false; }
    WriteToken lastFinished() const { return finished.empty() ? WriteToken() : finished.back(); }

    std::unique_ptr<SqliteDisk> disk;
    std::vector<WriteToken> finished;
    std::vector<std::pair<WriteToken, std::string>> failed;
};

int transactionsOf(const QString& path)
{
    SqliteConnection reader(path);
    return reader.open(SqliteConnection::Access::ReadOnly) ? reader.value(QStringLiteral("SELECT writes FROM state"))->toInt() : -1;
}

} // namespace

class TestSqliteDisk : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { sqlite3_auto_extension(reinterpret_cast<void (*)()>(addFaults)); }
    void cleanupTestCase() { sqlite3_reset_auto_extension(); }
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }

    void aNewDiskIsEmptyAndHasAnIdOfItsOwn();
    void whatWasReportedIsFoundAfterARestart();
    void aConflictingSuffixIsReplacedInOneTransaction();
    void anyBytesSurvive();
#ifndef _WIN32 // It needs the program sqlite3.
    void theLogIsReadableWithSqlite3();
#endif
    void waitingWritesShareOneTransactionAndOneEvent();
    void abandonedWritesAreDroppedButOneInFlightIsReported();
    void aLateReportComesBeforeTheNextIncarnationOpens();
    void closingWritesEverything();
    void destructionFinishesOnlyTheWriteInFlight();
    void aHandlerMayDeleteTheDisk();
    void openLaterDoesNotBlockAndCanBeAbandoned();
    void aFullDiskFailsOnceAndTakesNothingMore();
    void aWriteThatWouldLeaveAGapIsRefused();
    void twoDisksCannotShareAFile();
    void wipingMakesAnotherDisk();
    void aDiskInPlaceOfALostOneRemembersThatUntilItIsTold();
    void anOutsideReaderDisturbsNothing();
    void aRestartThatCannotCheckpointWritesTheLogAgain();
    void theDiskFollowsItsOwnerToAnotherThread();
    void aLongLogIsCheckpointedAndReadBack();

private:
    QString path() const { return m_directory->filePath(QStringLiteral("S1.db")); }

    std::unique_ptr<QTemporaryDir> m_directory;
};

void TestSqliteDisk::aNewDiskIsEmptyAndHasAnIdOfItsOwn()
{
    Rig rig(path());
    const auto contents = rig.disk->open();
    QVERIFY2(contents, contents ? "" : contents.error().message.c_str());
    QVERIFY(contents->isNew);
    QCOMPARE(contents->restored.incarnation, Incarnation(1));
    QVERIFY(contents->restored.log.isEmpty());
    QCOMPARE(contents->restored.currentTerm, Term(0));
    QVERIFY(!contents->restored.votedFor);
    QCOMPARE(contents->diskId.size(), std::size_t{16});
    Rig other(m_directory->filePath(QStringLiteral("S2.db")));
    const auto second = other.disk->open();
    QVERIFY(second);
    QVERIFY(second->diskId != contents->diskId);
}

void TestSqliteDisk::whatWasReportedIsFoundAfterARestart()
{
    Model model;
    std::string id;
    {
        Rig rig(path());
        const auto contents = rig.disk->open();
        QVERIFY(contents);
        id = contents->diskId;
        rig.disk->write(model.write(Term(2), {"set x 3", "set y 4"}));
        QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    }
    Rig rig(path());
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QVERIFY(!contents->isNew);
    QVERIFY(contents->remarks.empty());
    QCOMPARE(contents->diskId, id);
    QCOMPARE(contents->restored.incarnation, Incarnation(2));
    QVERIFY(same(contents->restored, model.state));
    rig.disk->abandon();
    const auto again = rig.disk->open();
    QVERIFY(again);
    QCOMPARE(again->restored.incarnation, Incarnation(3));
}

void TestSqliteDisk::aConflictingSuffixIsReplacedInOneTransaction()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    rig.disk->write(model.write(Term(1), {"a", "b", "c", "d"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    const int before = transactionsOf(path());
    rig.disk->write(model.write(Term(2), {"e"}, Index(2)));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(2));
    QCOMPARE(transactionsOf(path()), before + 1);
    rig.disk->abandon();
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QCOMPARE(contents->restored.log.lastIndex(), Index(3));
    QVERIFY(same(contents->restored, model.state));
}

void TestSqliteDisk::anyBytesSurvive()
{
    std::string every;
    for (int i = 0; i < 256; ++i)
        every += static_cast<char>(i);
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    model.state.commitIndex = Index(7);
    Persist persist = model.write(Term(9),
                                  {"", every, "grüße 选举", std::string("a\0b", 3), "\xEF\xBB\xBFx",
                                   "\xFF\xFE", "123", "1e5", std::string(100'000, 'x')});
    auto odd =
        std::make_shared<Entry>(Entry{Term(9), EntryType::Configuration, every, ~std::uint64_t{0}, 3, Index(), 0, "{}"});
    persist.entries.push_back(odd);
    model.state.log.append(odd);
    persist.lastIndex = persist.lastIndex.next();
    rig.disk->write(persist);
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    rig.disk->abandon();
    const auto contents = rig.disk->open();
    QVERIFY2(contents, contents ? "" : contents.error().message.c_str());
    QVERIFY(same(contents->restored, model.state));
}

#ifndef _WIN32
void TestSqliteDisk::theLogIsReadableWithSqlite3()
{
    const QString program = QStandardPaths::findExecutable(QStringLiteral("sqlite3"));
    QVERIFY2(!program.isEmpty(), "sqlite3 is not installed");
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    rig.disk->write(model.write(Term(3), {"set x 3", "grüße"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    QProcess shell; // while the node runs
    shell.start(program,
                {path(), QStringLiteral("select idx, term, type, client, serial, more, data from log")});
    QVERIFY(shell.waitForFinished());
    QCOMPARE(QString::fromUtf8(shell.readAllStandardOutput()),
             QStringLiteral("1|3|command|c3|100|0|set x 3\n2|3|command|c3|101|0|grüße\n"));
    QCOMPARE(shell.readAllStandardError(), QByteArray());
}
#endif

void TestSqliteDisk::waitingWritesShareOneTransactionAndOneEvent()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    isStalled = true;
    rig.disk->write(model.write(Term(1), {"first"}));
    for (int i = 0; i < 50; ++i)
        rig.disk->write(model.write(Term(1), {"more"}));
    isStalled = false;
    QTRY_COMPARE(rig.lastFinished(), WriteToken(51));
    const int transactions = transactionsOf(path()) - 1; // The first has counted the start.
    QVERIFY2(transactions == 1 || transactions == 2, std::to_string(transactions).c_str());
    QVERIFY(rig.finished.size() <= 2);
}

void TestSqliteDisk::abandonedWritesAreDroppedButOneInFlightIsReported()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    rig.disk->write(model.write(Term(1), {"durable"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    isStalled = true;
    rig.disk->write(model.write(Term(1), {"in flight"}));
    const Restored expected = model.state;
    QTRY_VERIFY(hasBegun); // the thread has taken it
    rig.disk->write(model.write(Term(1), {"dropped"}));
    rig.disk->abandon();
    isStalled = false;
    QTRY_COMPARE(rig.lastFinished(), WriteToken(2));
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QVERIFY(same(contents->restored, expected));
    QCOMPARE(rig.lastFinished(), WriteToken(2));
    QVERIFY(rig.failed.empty());
}

void TestSqliteDisk::aLateReportComesBeforeTheNextIncarnationOpens()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    isStalled = true;
    rig.disk->write(model.write(Term(1), {"late"}));
    QTRY_VERIFY(hasBegun);
    rig.disk->abandon();
    isStalled = false;
    const auto contents = rig.disk->open(); // no event was handled in between
    QVERIFY(contents);
    QCOMPARE(rig.finished, std::vector<WriteToken>{WriteToken(1)});
    QVERIFY(same(contents->restored, model.state));
    QCoreApplication::sendPostedEvents();
    QCOMPARE(rig.finished.size(), std::size_t{1});
}

void TestSqliteDisk::closingWritesEverything()
{
    Model model;
    {
        Rig rig(path());
        QVERIFY(rig.disk->open());
        for (int i = 0; i < 200; ++i)
            rig.disk->write(model.write(Term(1), {"entry " + std::to_string(i)}));
        rig.disk->close();
        rig.disk->write(Persist{}); // too late
    }
    Rig rig(path());
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QVERIFY(same(contents->restored, model.state));
}

void TestSqliteDisk::destructionFinishesOnlyTheWriteInFlight()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    isStalled = true;
    rig.disk->write(model.write(Term(1), {"in flight"}));
    QTRY_VERIFY(hasBegun);
    Persist waiting = model.write(Term(1), {"dropped"});
    const EntryPtr entry = waiting.entries.front();
    rig.disk->write(std::move(waiting));
    std::thread release([&entry, holders = entry.use_count()] {
        while (entry.use_count() == holders) // until the disk has dropped it
            QThread::msleep(1);
        isStalled = false;
    });
    rig.disk.reset();
    release.join();
    QVERIFY(rig.finished.empty());
    Rig next(path());
    const auto contents = next.disk->open();
    QVERIFY(contents);
    QCOMPARE(contents->restored.log.lastIndex(), Index(1)); // what had begun was carried out
    const SqliteDisk neverOpened(SqliteFileOptions{path(), NodeId("S1"), {}});
}

void TestSqliteDisk::aHandlerMayDeleteTheDisk()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    bool heard = false;
    rig.disk->setHandlers({[&rig, &heard](WriteToken) {
                               heard = true;
                               rig.disk.reset();
                           },
                           {}});
    rig.disk->write(model.write(Term(1), {"x"}));
    QTRY_VERIFY(heard);
    QVERIFY(!rig.disk);
}

void TestSqliteDisk::openLaterDoesNotBlockAndCanBeAbandoned()
{
    Rig rig(path());
    std::vector<Incarnation> opened;
    const auto take = [&opened](Result<Contents> contents) {
        QVERIFY(contents);
        opened.push_back(contents->restored.incarnation);
    };
    rig.disk->openLater(take);
    QVERIFY(opened.empty());
    QTRY_COMPARE(opened.size(), std::size_t{1});
    QCOMPARE(opened.front(), Incarnation(1));
    rig.disk->abandon();
    rig.disk->openLater(take);
    rig.disk->abandon();
    rig.disk->openLater(take);
    QTRY_COMPARE(opened.size(), std::size_t{2}); // the abandoned one is never answered
    QVERIFY(opened.back() > Incarnation(1));
}

void TestSqliteDisk::aFullDiskFailsOnceAndTakesNothingMore()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    isSmall = true;
    const bool isOpen = static_cast<bool>(rig.disk->open());
    isSmall = false;
    QVERIFY(isOpen);
    rig.disk->write(model.write(Term(1), {"fits"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    const Restored expected = model.state;
    rig.disk->write(model.write(Term(1), {std::string(200'000, 'x')}));
    QTRY_COMPARE(rig.failed.size(), std::size_t{1});
    QCOMPARE(rig.failed[0].first, WriteToken(2));
    QVERIFY2(QString::fromStdString(rig.failed[0].second).contains(QStringLiteral("no room")),
             rig.failed[0].second.c_str());
    QVERIFY(QString::fromStdString(rig.failed[0].second).contains(QStringLiteral("S1.db")));
    rig.disk->write(model.write(Term(1), {"refused"}));
    rig.disk->close();
    rig.disk.reset();
    QCOMPARE(rig.failed.size(), std::size_t{1});
    Rig next(path());
    const auto contents = next.disk->open();
    QVERIFY(contents);
    QVERIFY(same(contents->restored, expected));
}

void TestSqliteDisk::aWriteThatWouldLeaveAGapIsRefused()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    Persist persist = model.write(Term(1), {"a"});
    persist.firstNew = Index(5);
    rig.disk->write(persist);
    QTRY_COMPARE(rig.failed.size(), std::size_t{1});
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QVERIFY(contents->restored.log.isEmpty());
}

void TestSqliteDisk::twoDisksCannotShareAFile()
{
    Rig rig(path());
    QVERIFY(rig.disk->open());
    Rig other(path());
    const auto refused = other.disk->open();
    QVERIFY(!refused);
    QVERIFY(QString::fromStdString(refused.error().message).contains(QStringLiteral("already open")));
    rig.disk.reset();
    QVERIFY(other.disk->open());
}

void TestSqliteDisk::wipingMakesAnotherDisk()
{
    Model model;
    Rig rig(path());
    const auto first = rig.disk->open();
    QVERIFY(first);
    rig.disk->write(model.write(Term(4), {"gone"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    rig.disk->wipe(false);
    const auto second = rig.disk->open();
    QVERIFY2(second, second ? "" : second.error().message.c_str());
    QVERIFY(second->isNew);
    QVERIFY(second->diskId != first->diskId);
    QCOMPARE(second->restored.incarnation, Incarnation(1));
    QCOMPARE(second->restored.currentTerm, Term(0));
    QVERIFY(second->restored.log.isEmpty());
}

// A node that forgot its votes must not get its vote back by a restart, or by that of the whole program.
void TestSqliteDisk::aDiskInPlaceOfALostOneRemembersThatUntilItIsTold()
{
    {
        Rig rig(path());
        QVERIFY(rig.disk->open());
        rig.disk->wipe(true);
        rig.disk->close();
    }
    for (const std::uint64_t start : {1U, 2U}) {
        Rig rig(path());
        const auto found = rig.disk->open();
        QVERIFY2(found, found ? "" : found.error().message.c_str());
        QVERIFY(found->restored.hasForgotten);
        QCOMPARE(found->isNew, start == 1);
        Persist write = Model().write(Term(4), {});
        write.hasForgotten = start == 1;
        rig.disk->write(write);
        QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    }
    Rig rig(path());
    const auto found = rig.disk->open();
    QVERIFY(found && !found->restored.hasForgotten);
}

void TestSqliteDisk::anOutsideReaderDisturbsNothing()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    rig.disk->write(model.write(Term(1), {"a"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(1));
    {
        SqliteConnection reader(path());
        QVERIFY(reader.open(SqliteConnection::Access::ReadWrite) && reader.execute(QStringLiteral("BEGIN")));
        const QString count = QStringLiteral("SELECT count(*) FROM log");
        QVERIFY(reader.value(count));
        for (int i = 0; i < 300; ++i) // past a checkpoint, which cannot finish while somebody reads
            rig.disk->write(model.write(Term(1), {std::string(4000, 'b')}));
        QTRY_COMPARE(rig.lastFinished(), WriteToken(301));
        QVERIFY(rig.failed.empty());
        QCOMPARE(reader.value(count)->toInt(), 1);
    }
    rig.disk->abandon();
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QVERIFY(same(contents->restored, model.state));
}

void TestSqliteDisk::aRestartThatCannotCheckpointWritesTheLogAgain()
{
    Model model;
    SqliteFile file({path(), NodeId("S1"), "cluster-1"});
    QVERIFY(file.open());
    SqliteConnection reader(path());
    QVERIFY(reader.open(SqliteConnection::Access::ReadOnly) && reader.execute(QStringLiteral("BEGIN")));
    QCOMPARE(reader.value(QStringLiteral("SELECT count(*) FROM log"))->toInt(), 0);
    QVERIFY(file.write(std::vector{model.write(Term(1), {std::string(2'000'000, 'a')})}));
    const auto isCheckpointed = file.checkpointIfLong();
    QVERIFY(isCheckpointed && !*isCheckpointed);

    // continueIn() opens the file as a restart does, but adds no transaction that would touch the log.
    QFile log(path() + QStringLiteral("-wal"));
    const QDateTime past = QDateTime::fromSecsSinceEpoch(1'000'000);
    QVERIFY(log.open(QIODevice::ReadOnly) && log.setFileTime(past, QFile::FileModificationTime));
    const QByteArray before = log.readAll();
    QVERIFY(file.continueIn(path()));
    QVERIFY(QFileInfo(log.fileName()).lastModified() > past);
    QVERIFY(log.seek(0) && log.readAll() == before);
    const auto contents = file.open();
    QVERIFY(contents && same(contents->restored, model.state));
    QCOMPARE(reader.value(QStringLiteral("SELECT count(*) FROM log"))->toInt(), 0);
}

void TestSqliteDisk::theDiskFollowsItsOwnerToAnotherThread()
{
    Rig rig(path());
    QThread thread;
    thread.start();
    QObject owner;
    rig.disk->setParent(&owner);
    owner.moveToThread(&thread);
    std::atomic<QThread*> where = nullptr;
    SqliteDisk* disk = rig.disk.release();
    disk->setHandlers({[&where](WriteToken) { where = QThread::currentThread(); }, {}});
    QMetaObject::invokeMethod(&owner, [disk] {
        if (disk->open()) {
            Model model;
            disk->write(model.write(Term(1), {"x"}));
        }
    });
    QTRY_COMPARE(where.load(), &thread);
    QMetaObject::invokeMethod(&owner, [disk, &thread] {
        delete disk;
        thread.quit();
    });
    QVERIFY(thread.wait());
}

void TestSqliteDisk::aLongLogIsCheckpointedAndReadBack()
{
    Model model;
    Rig rig(path());
    QVERIFY(rig.disk->open());
    for (int i = 0; i < 700; ++i) {
        std::vector<std::string> data;
        for (int k = 0; k < 25; ++k)
            data.push_back("set key" + std::to_string(k) + " " + std::to_string(i));
        rig.disk->write(model.write(Term(1), std::move(data)));
    }
    QTRY_COMPARE_WITH_TIMEOUT(rig.lastFinished(), WriteToken(700), 60000); // 700 syncs take their time on a busy machine
    rig.disk->write(model.write(Term(2), {"last"}));
    QTRY_COMPARE(rig.lastFinished(), WriteToken(701));
    QVERIFY(QFileInfo(path()).size() > 200'000); // Only a checkpoint writes to the database itself.
    rig.disk->abandon();
    const auto contents = rig.disk->open();
    QVERIFY(contents);
    QVERIFY(same(contents->restored, model.state));
}

RAFTARIUM_TEST(TestSqliteDisk, QCoreApplication)

} // namespace tst_sqlitedisk

#include "tst_sqlitedisk.moc"
