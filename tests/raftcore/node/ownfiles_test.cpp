// SPDX-License-Identifier: MIT
// What scripts and names can do to a node's real files, and what those files and its backups hold.
#include "tests/raftcore/node/members.h"

#include "raftcore/storage/sqliteconnection.h"
#include "tests/support/testclass.h"

#include <QProcess>

namespace ownfiles_test {

using namespace raft;
using namespace raft::test;

// It takes any bytes for its state.
class Lenient final : public StateMachine {
public:
    ApplyResult apply(const Entry&) override { return {}; }
    std::string snapshot() const override { return {}; }
    bool restore(std::string_view) override { return true; }
};

class OwnFilesTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_place;
    NodeOptions m_options;
    std::mutex m_mutex;
    std::string m_lines; // under the mutex

    QString pathOf(const QString& name) const { return m_place->filePath(name); }
    NodeOptions on(const QString& name) const
    {
        NodeOptions options = m_options;
        options.file = pathOf(name);
        return options;
    }
    bool shell(const QString& script) const
    {
        return QProcess::execute("sh", {"-ec", "cd \"$0\"; " + script, m_place->path()}) == 0;
    }
    bool hasLogged(std::string_view part)
    {
        const std::scoped_lock lock(m_mutex);
        return mentions(m_lines, part);
    }

private Q_SLOTS:
    void init()
    {
        m_place.emplace();
        m_lines.clear();
        QVERIFY(shell("mkdir data"));
        m_options = {.id = s1, .members = {{s1, {QHostAddress::LocalHost}}}, .file = pathOf("data/S1.db")};
        m_options.requestTimeout = std::chrono::milliseconds(patienceMs);
        m_options.log = [this](const std::string& line) {
            const std::scoped_lock lock(m_mutex);
            m_lines += line + '\n';
        };
    }

    void aNodeWhoseFilesAreGoneAcceptsNothingAndCanBeRescued_data()
    {
        QTest::addColumn<QString>("script");
        for (const char* script :
             {"rm -r data", "rm data/*", "mv data moved", "rm -r data; cp -r old data", "cp old/* data",
              "cp backup data/S1.db", "mv old/S1.db data", "rm data/S1.db", "rm data/S1.db-wal",
              "rm data/S1.db-shm", "rm data/S1.witness", ": >data/S1.db-wal", "cp old/S1.db-wal data",
              ": >data/S1.db-shm", "cp index data/S1.db-shm", "truncate -s0 data/*"})
            QTest::newRow(script) << script;
    }
    void aNodeWhoseFilesAreGoneAcceptsNothingAndCanBeRescued()
    {
        QFETCH(const QString, script);
        {
            Texts node = started(m_options);
            IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
            QVERIFY(node.channel().backUp(pathOf("backup"))
                    && shell("mkdir old; cp data/S1.db data/*-wal data/*.witness old; cp data/*-shm index"));
            IS(codeOf(node.send(Append{{"b"}}).get()), "ok");
            QVERIFY(shell(script));
            QVERIFY(mentions(codeOf(node.send(Append{{"c"}}).get()), "node-"));
            QTRY_VERIFY_WITH_TIMEOUT(hasLogged("while the node ran") && hasLogged("backUp()"), patienceMs);
            QVERIFY(node.status().hasLostFiles && !hasLogged("No acknowledged write was lost"));
            const auto rescued = node.channel().backUp(pathOf("rescue"));
            QVERIFY(rescued && *rescued == node.status().lastIndex && node.status().lastTerm == Term(1));
        }
        QVERIFY(RaftNode::restore(pathOf("rescue"), on("new.db")));
        Texts restored = started(on("new.db"));
        QVERIFY(valuesOf(restored).starts_with("a,b"));
    }

    // Between the copy and its return, the log passes through any number of checkpoints.
    void anOlderWriteAheadLogLosesNothingUnnoticed_data()
    {
        QTest::addColumn<int>("entries");
        QTest::addColumn<bool>("appends");
        for (const int entries : {1, 7, 30, 90}) {
            QTest::addRow("%d, then an append", entries) << entries << true;
            QTest::addRow("%d, then a stop", entries) << entries << false;
        }
    }
    void anOlderWriteAheadLogLosesNothingUnnoticed()
    {
        QFETCH(const int, entries);
        QFETCH(const bool, appends);
        {
            Texts node = started(m_options);
            for (int k = 0; k < 5 + entries; ++k) {
                QVERIFY(k != 5 || shell("cp data/S1.db-wal old"));
                IS(codeOf(node.send(Append{{std::string(30'000, 'x')}}).get()), "ok");
            }
            QVERIFY(shell("cp old data/S1.db-wal"));
            QVERIFY(!appends || mentions(codeOf(node.send(Append{{"c"}}).get()), "node-"));
        }
        QVERIFY(shell("head -c 15 data/S1.db | grep -q 'SQLite format 3'"));
        QVERIFY(!errorOf(m_options).empty());
    }

    // SQLite's header is the same in both.
    void anOlderDatabaseOfTheSameSizeIsNoticed()
    {
        IS(codeOf(started(m_options).send(Append{{"a"}}).get()), "ok");
        IS(codeOf(started(m_options).send(Append{{"b"}}).get()), "ok");
        QVERIFY(shell("cp data/S1.db old"));
        IS(codeOf(started(m_options).send(Append{{"c"}}).get()), "ok");
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"d"}}).get()), "ok");
        QVERIFY(shell("cp -p old data/S1.db"));
        QVERIFY(mentions(codeOf(node.send(Append{{"e"}}).get()), "node-"));
    }

    // A reader that stays makes the checkpoints partial.
    void theCheckpointsOfAnotherProgramDoNoHarm()
    {
        using storage::SqliteConnection;
        Texts node = started(m_options);
        SqliteConnection reader(m_options.file), other(m_options.file);
        QVERIFY(reader.open(SqliteConnection::Access::ReadOnly)
                && other.open(SqliteConnection::Access::ReadWrite));
        for (int round = 0; round < 60; ++round) {
            IS(codeOf(node.send(Append{{std::string(50'000, 'x')}}).get()), "ok");
            const bool isPartial = round % 20 >= 10;
            if (round % 20 == 10)
                QVERIFY(reader.execute("BEGIN") && reader.value("SELECT count(*) FROM log"));
            IS(codeOf(node.send(Append{{"small"}}).get()), "ok");
            QVERIFY(other.value(isPartial || round % 2 == 0 ? "PRAGMA wal_checkpoint(PASSIVE)"
                                                            : "PRAGMA wal_checkpoint(TRUNCATE)"));
            if (round % 20 == 19)
                QVERIFY(reader.execute("COMMIT"));
        }
        IS(codeOf(node.send(Append{{"last"}}).get()), "ok");
    }

    void anIdleNodeNoticesItTooAndLeavesTheNewFilesAlone()
    {
        IS(codeOf(started(m_options).send(Append{{"a"}}).get()), "ok");
        QVERIFY(shell("cp -r data old"));
        {
            Texts node = started(m_options);
            IS(codeOf(node.send(Append{{"b"}}).get()), "ok");
            QTest::qSleep(1'200); // for its last notes
            QVERIFY(shell("cp old/* data"));
            QTRY_VERIFY_WITH_TIMEOUT(node.status().hasLostFiles, patienceMs);
        }
        QVERIFY(shell("cmp old/S1.db data/S1.db; cmp old/S1.witness data/S1.witness"));
    }

    void readingAndTouchingTheFilesDoesNoHarm()
    {
        const QString former = QDir::currentPath();
        const auto returns = qScopeGuard([&] { QDir::setCurrent(former); });
        QDir::setCurrent(m_place->path());
        m_options.file = "data/S1.db";
        Texts node = started(m_options);
        QDir::setCurrent(former);
        for (int round = 0; round < 20; ++round) { // through several checkpoints
            QVERIFY(shell("touch data/*; chmod 600 data/*; cp -r data copy; rm -r copy"));
            IS(codeOf(node.send(Append{{std::string(200'000, 'x')}}).get()), "ok");
        }
        QTRY_VERIFY(
            hasLogged(" in " + QFileInfo(pathOf("data/S1.db")).canonicalFilePath().toStdString() + ".\n"));
    }

    void aDatabaseIsOpenUnderOneNameOnly()
    {
        IS(errorOf(on("real.db")), "");
        QVERIFY(shell("ln -s real.db soft.db"));
        for (const auto& [first, second] :
             {std::pair("real.db", "soft.db"), std::pair("soft.db", "real.db")}) {
            const Texts node = started(on(first));
            QVERIFY(mentions(errorOf(on(second)), "already open"));
        }
        QVERIFY(shell("ln real.db hard.db"));
        IS(errorOf(on("hard.db")), "");
        const Texts node = started(on("real.db"));
        QVERIFY(mentions(errorOf(on("hard.db")), "hard link"));
    }

    void aDeletedLockFileLetsNoSecondNodeIn()
    {
        Texts node = started(m_options);
        QVERIFY(shell("rm data/*.lock"));
        QVERIFY(mentions(errorOf(m_options), "already open"));
        const auto restored = RaftNode::restore(m_options.file, on("new.db"));
        QVERIFY(!restored && mentions(restored.error().message, "running node"));
        IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
    }

    void twinsHaveAWitnessEach()
    {
        for (const auto& [first, second] : {std::pair("a", "a.db"), std::pair("b.db", "b")}) {
            for (const char* value : {"1", "2"}) {
                Texts one = started(on(first)), other = started(on(second));
                IS(codeOf(one.send(Append{{value}}).get()), "ok");
                IS(codeOf(other.send(Append{{value, value}}).get()), "ok");
                IS(codeOf(one.send(Append{{value}}).get()), "ok");
            }
            for (const char* name : {first, second}) {
                QVERIFY(QFile::remove(pathOf(name)));
                QVERIFY(mentions(errorOf(on(name)), "is missing"));
            }
        }
    }

    void noNewFileTakesANameThatADatabaseNeeds()
    {
        Texts node = started(on("log"));
        for (const char* name :
             {"S2.db-journal", "S2.db-wal", "S2.db-shm", "S2.db.lock", "S2.witness", "log-journal"}) {
            const auto backup = node.channel().backUp(pathOf(name));
            QVERIFY2(!backup && mentions(backup.error().message, "needs this name"), name);
            QVERIFY(mentions(errorOf(on(name)), "needs this name") && !QFile::exists(pathOf(name)));
        }
        QVERIFY(node.channel().backUp(pathOf("audit-journal")));
    }

    void aBackupKnowsItsStateMachine()
    {
        m_options.stateMachine = makeStore;
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"set x 1"}}).get()), "ok");
        QVERIFY(node.channel().backUp(pathOf("backup")));
        m_options.stateMachine = [] { return std::make_unique<Lenient>(); };
        const auto restored = RaftNode::restore(pathOf("backup"), on("new.db"));
        QVERIFY(!restored && mentions(restored.error().message, "another state machine"));
    }

    void aTrimmedEntryIsInNoFile_data()
    {
        QTest::addColumn<int>("snapshots");
        QTest::addColumn<int>("laterBytes");
        QTest::addColumn<bool>("waits");
        QTest::newRow("in the log") << 0 << 10 << true;
        QTest::newRow("in the log, and the node stops at once") << 0 << 10 << false;
        QTest::newRow("in former snapshots") << 3 << 10 << true;
        QTest::newRow("in large snapshots") << 3 << 900'000 << true;
        QTest::newRow("in large snapshots, and the node stops at once") << 3 << 900'000 << false;
    }
    void aTrimmedEntryIsInNoFile()
    {
        QFETCH(const int, snapshots);
        QFETCH(const int, laterBytes);
        QFETCH(const bool, waits);
        const QString isNowhere = "! grep -rq swordfish .";
        std::optional<Texts> node = started(m_options);
        const Reply secret = node->send(Append{{"swordfish", std::string(20'000, ' ') + "swordfish"}}).get();
        for (int round = 0; round <= snapshots; ++round) {
            IS(codeOf(node->send(Append{{std::string(static_cast<std::size_t>(laterBytes), 'x')}}).get()),
               "ok");
            if (round < snapshots)
                node->channel().takeSnapshot();
            QTest::qSleep(50);
        }
        QVERIFY(!shell(isNowhere));
        IS(codeOf(node->trim(std::get<0>(secret).lastIndex).get()), "ok");
        if (waits) {
            QVERIFY(node->channel().backUp(pathOf("backup")));
            QTRY_VERIFY_WITH_TIMEOUT(shell(isNowhere), patienceMs);
        }
        node.reset();
        QVERIFY(shell(isNowhere));
        node = started(m_options);
        QCOMPARE(valuesOf(*node).size(), static_cast<std::size_t>((snapshots + 1) * (laterBytes + 1) - 1));
    }
};

RAFTARIUM_TEST(OwnFilesTest, QCoreApplication)

} // namespace ownfiles_test

#include "ownfiles_test.moc"
