// SPDX-License-Identifier: MIT
// Backups, and the new clusters that are restored from them.
#include "tests/raftcore/node/members.h"

#include "raftcore/platform/paths.h"
#include "tests/support/testclass.h"

#include <atomic>
#include <thread>

namespace restore_test {

using namespace raft;
using namespace raft::test;

namespace {

using Files = std::map<QString, QByteArray>;

Files filesIn(const QString& directory)
{
    Files files;
    for (const QFileInfo& info :
         QDir(directory).entryInfoList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot)) {
        QFile file(info.filePath());
        files[info.fileName()] = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    return files;
}

void put(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

// One node in a directory of its own.
struct Alone {
    QTemporaryDir place;
    NodeOptions options;

    explicit Alone(const NodeId& id = s1)
    {
        options.id = id;
        options.members = {{id, *UdpPort().bind(QHostAddress::LocalHost, 0)}};
        options.file = place.filePath(QStringLiteral("node.db"));
        options.log = [](const std::string&) { };
        options.stateMachine = makeStore;
    }

    Texts start() const { return started(options); }

    QString restore(const QString& from) const
    {
        const auto restored = RaftNode::restore(from, options);
        return restored ? QStringLiteral("ok") : QString::fromStdString(restored.error().message);
    }

    Files files() const { return filesIn(place.path()); }
};

std::string ask(Texts& node, const client::Request<std::string>& request)
{
    Reply reply;
    settled(
        [&] { return std::async(std::launch::deferred, [&] { return reply = node.send(request).get(); }); });
    return resultOf(reply);
}

// A backup with x = good, and the files that a kill leaves after x = bad.
struct Killed {
    Alone node;
    QTemporaryDir elsewhere;
    QString backup = elsewhere.filePath(QStringLiteral("backup"));

    Killed()
    {
        Files files;
        {
            Texts running = node.start();
            IS(ask(running, Append{{"set x good"}}), "ok");
            QVERIFY(running.channel().backUp(backup));
            IS(ask(running, Append{{"set x bad"}}), "ok");
            files = node.files();
        }
        for (const auto& [name, bytes] : files)
            put(node.place.filePath(name), bytes);
    }
};

std::string restoredValue(const QString& from)
{
    const Alone target;
    if (const QString result = target.restore(from); result != QLatin1String("ok"))
        return result.toStdString();
    Texts node = target.start();
    return ask(node, client::Read{"get x"});
}

} // namespace

class RestoreTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theNewClusterHasTheStateAndNoOldSessionOrMember_data()
    {
        QTest::addColumn<int>("snapshotEntries");
        QTest::newRow("only a log") << 0;
        QTest::newRow("a snapshot and a log") << 3;
    }

    void theNewClusterHasTheStateAndNoOldSessionOrMember()
    {
        QFETCH(int, snapshotEntries);
        Members old([=](NodeOptions& options) {
            options.snapshotEntries = static_cast<std::uint64_t>(snapshotEntries);
        });
        old.start(s4);
        IS(old.ask(s1, client::AddMember{s4, old.addresses.at(s4)}), "ok");
        IS(old.append(s1, "set x 0"), "ok");
        auto session = std::get<0>(client::Session<std::string>::open(old.nodes.at(s2)));
        std::uint64_t serial = 0;
        session.append(old.nodes.at(s2), {"cas x 0 1"}, &serial).wait();
        IS(settled([&] { return session.retry(old.nodes.at(s2), serial, {"cas x 0 1"}); }), "ok");
        const QString backup = old.place.filePath("backup");
        const auto backedUp = old.nodes.at(s2).channel().backUp(backup);
        QVERIFY(backedUp);
        IS(old.append(s1, "set x later"), "ok");

        Alone first(NodeId("N1")), second(s4);
        const auto restored = RaftNode::restore(backup, first.options);
        QVERIFY(restored);
        QVERIFY(restored->lastIndex == *backedUp);
        QCOMPARE(first.files().size(), 1);
        QVERIFY(!first.files().at("node.db").contains(old.addresses.at(s4).toString().toUtf8()));
        Texts node = first.start();
        IS(ask(node, client::Read{"get x"}), "1");
        QVERIFY(node.status().identity == restored->identity);
        QVERIFY(restored->identity != old.nodes.at(s1).status().identity);
        QCOMPARE(node.status().members.size(), 1);

        // An old member's id is free, at any address.
        second.options.members.insert(*first.options.members.begin());
        second.options.joins = true;
        Texts joiner = second.start();
        IS(settled([&] { return node.administer(client::AddMember{s4, second.options.members.at(s4)}); }),
           "ok");
        IS(ask(joiner, client::Read{"get x"}), "1");
        for (const Reply& reply :
             {session.retry(joiner, serial, {"cas x 0 1"}).get(), session.append(joiner, {"set x 2"}).get()})
            QVERIFY(std::get<why::SessionUnknown>(std::get<client::Rejected>(reply).reason).endedByRestore);
        IS(ask(node, client::Read{"get x"}), "1");
        IS(old.result(s3, client::Read{"get x"}), "later");
    }

    void aWatcherCannotResumeUnawares()
    {
        const Killed source;
        const Alone target, again;
        Index seen(4); // the old cluster's last entry
        QString from = source.backup;
        for (const Alone* place : {&target, &again}) {
            QCOMPARE(place->restore(from), "ok");
            Texts node = place->start();
            from = place->place.filePath("backup");
            QVERIFY(node.channel().backUp(from));
            for (int i = 0; i < 10; ++i)
                IS(ask(node, Append{{"set x new"}}), "ok");
            std::promise<Reply> first;
            node.subscribe(seen.next(), [&first, isFirst = true](const Reply& reply) mutable {
                if (std::exchange(isFirst, false))
                    first.set_value(reply);
            });
            const Reply reply = first.get_future().get();
            IS(test::codeOf(reply), "bad-request");
            QVERIFY(std::get<why::BadRequest>(std::get<client::Rejected>(reply).reason)
                        .detail.ends_with(node.status().identity));
            seen = node.status().lastIndex;
        }
    }

    void noFileOfTheSourceChanges()
    {
        const Killed source;
        const Files ofNode = source.node.files(), ofBackup = filesIn(source.elsewhere.path());
        QVERIFY(!ofNode.at("node.db-wal").isEmpty());
        IS(restoredValue(source.node.options.file), "bad");
        IS(restoredValue(source.backup), "good");
        QCOMPARE(source.node.files(), ofNode);
        QCOMPARE(filesIn(source.elsewhere.path()), ofBackup);

        source.node.start(); // and stop it in order
        const Files closed = source.node.files();
        IS(restoredValue(source.node.options.file), "bad");
        QCOMPARE(source.node.files(), closed);
    }

    void aNameIsNoUri()
    {
        const Killed source;
        const QString odd = source.elsewhere.filePath(QStringLiteral("a b%41#c&ä"));
        QVERIFY(QFile::copy(source.backup, odd));
        IS(restoredValue(odd), "good");
    }

    void aPlaceWithFilesOfTheNodeIsRefused()
    {
        const Killed source;
        for (const char* name : {"node.db", "node.db-wal", "node.db-shm", "node.witness"}) {
            const Alone target;
            put(target.place.filePath(name), "mine");
            QVERIFY2(target.restore(source.backup).contains(QLatin1String(name) + "” exists"), name);
            QCOMPARE(target.files(), (Files{{name, "mine"}}));
        }
    }

    void aRefusalNamesTheCauseAndLeavesNothing()
    {
        const Killed source;
        Alone target;
        const auto refuses = [&](const QString& from, const char* cause) {
            const QString message = target.restore(from);
            QVERIFY2(message.contains(QLatin1String(cause)), qPrintable(message));
            QVERIFY2(!message.contains("Do not restore") && !message.contains(".raftarium-"),
                     qPrintable(message));
            QCOMPARE(target.files(), Files());
        };
        const QString other = source.elsewhere.filePath("other");
        refuses(other, "cannot be restored");
        refuses(source.elsewhere.path(), "cannot be restored");
        put(other, QByteArray(5'000, 'x'));
        refuses(other, "not a database");
        put(other, filesIn(source.elsewhere.path()).at("backup").replace("good", "gOod"));
        refuses(other, "damaged");
        {
            const Alone running;
            const Texts node = running.start();
            refuses(running.options.file, "running node");
        }
        target.options.members[s2] = {QHostAddress::LocalHost, 1};
        refuses(source.backup, "cluster of one node");
        target.options.members.erase(s2);

        struct Other : KeyValueMachine {
            bool restore(std::string_view) override { return false; }
        };
        const Alone withSnapshot;
        QCOMPARE(withSnapshot.restore(source.backup), "ok");
        target.options.stateMachine = [] { return std::make_unique<Other>(); };
        refuses(withSnapshot.options.file, "another state machine");
        target.options.stateMachine = nullptr;
        refuses(source.backup, "another state machine");
    }

    void aLostWriteAheadLogMustBeDeclared()
    {
        const Alone source;
        const Killed origin;
        QCOMPARE(source.restore(origin.backup), "ok");
        Files files;
        {
            Texts node = source.start();
            IS(ask(node, Append{{"set x newest"}}), "ok");
            files = source.files();
        }
        for (const bool hasWitness : {true, false}) {
            const QTemporaryDir moved;
            put(moved.filePath("node.db"), files.at("node.db"));
            if (hasWitness)
                put(moved.filePath("node.witness"), files.at("node.witness"));
            Alone target;
            QVERIFY(target.restore(moved.filePath("node.db")).contains("may lack its newest writes"));
            target.options.lostFile = true;
            QCOMPARE(target.restore(moved.filePath("node.db")), "ok");
            Texts node = target.start();
            IS(ask(node, client::Read{"get x"}), "good");
        }
    }

    void anotherClusterNameIsAWarning()
    {
        const Killed source;
        const auto warningsOf = [&](const std::string& cluster) {
            Alone target;
            QString lines;
            target.options.cluster = cluster;
            target.options.log = [&](const std::string& line) { lines += QString::fromStdString(line); };
            const QString result = target.restore(source.node.options.file);
            return result + lines;
        };
        QCOMPARE(warningsOf("raft"), "ok");
        QVERIFY(warningsOf("other").startsWith(
            "okS1: Warning: the source of this restore is from a cluster named raft."));
    }

    void aWriteAheadLogWithoutItsWitnessMustBeDeclared()
    {
        const Killed source;
        QVERIFY(QFile::remove(source.node.place.filePath("node.witness")));
        const QString wal = source.node.options.file + "-wal";
        for (const qint64 size : {QFileInfo(wal).size(), QFileInfo(wal).size() - 5'000}) {
            QVERIFY(QFile::resize(wal, size));
            Alone target;
            QVERIFY(target.restore(source.node.options.file).contains("add the option lostFile"));
            QCOMPARE(target.files(), Files());
            target.options.lostFile = true;
            QCOMPARE(target.restore(source.node.options.file), "ok");
        }
    }

    void theFileOfARemovedMemberMustBeDeclared()
    {
        Members old;
        IS(old.ask(s1, client::RemoveMember{s3}), "ok");
        QTRY_VERIFY_WITH_TIMEOUT(!old.nodes.at(s3).status().members.contains(s3), patienceMs);
        old.nodes.clear();
        for (const NodeId& id : {s1, s3}) {
            Alone target;
            QCOMPARE(target.restore(old.optionsOf(id).file).contains("S3 was removed from its cluster"),
                     id == s3);
            QCOMPARE(target.files().empty(), id == s3);
            target.options.lostFile = true;
            QVERIFY(id == s1 || target.restore(old.optionsOf(id).file) == "ok");
        }
    }

    void aWrongStartAfterTheRestoreIsExplained()
    {
        const Killed source;
        Alone target;
        QCOMPARE(target.restore(source.backup), "ok");
        NodeOptions options = target.options;
        options.members[s2] = {QHostAddress::LocalHost, 1};
        QVERIFY(RaftNode::spinUp(options).error().message.find("whose only founder is S1")
                != std::string::npos);
        std::atomic<bool> isAdvised = false;
        target.options.restoredFile = true;
        target.options.log = [&](const std::string& line) {
            isAdvised = isAdvised || line.ends_with("restore a new cluster from its file, with lostFile.");
        };
        {
            const Texts node = target.start();
            QTRY_VERIFY_WITH_TIMEOUT(isAdvised, patienceMs);
        }
        Alone again;
        QVERIFY(again.restore(target.options.file).contains("had not caught up"));
        again.options.lostFile = true;
        QCOMPARE(again.restore(target.options.file), "ok");
        Texts node = again.start();
        IS(ask(node, client::Read{"get x"}), "good");
    }

    void aBackupBesideTheFormerFilesIsNotMixedWithThem()
    {
        const Killed source;
        const QString database = source.node.options.file;
        put(database, filesIn(source.elsewhere.path()).at("backup"));
        const auto refused = RaftNode::spinUp(source.node.options);
        QVERIFY(!refused);
        for (const std::string& message : {refused.error().message, restoredValue(database)})
            QVERIFY2(message.find("belongs to the database that was there before") != std::string::npos,
                     message.c_str());
        QVERIFY(QFile::remove(database + "-wal")); // The witness stays.
        IS(restoredValue(database), "good");
        Texts node = source.node.start();
        node.channel().forceRecovery();
        IS(ask(node, client::Read{"get x"}), "good");
    }

    void aBackupIsOneFile()
    {
        const Alone source;
        Texts node = source.start();
        IS(ask(node, Append{{"set x 1"}}), "ok");
        const QTemporaryDir place;
        const QString backup = place.filePath("F");
        Files expected{{"F.new", "mine"}, {"F.new-wal", "mine"}, {"F.tmp", "mine"}};
        for (const auto& [name, bytes] : expected)
            put(place.filePath(name), bytes);
        QVERIFY(node.channel().backUp(backup));
        const Alone target;
        QCOMPARE(target.restore(backup), "ok");
        Files found = filesIn(place.path());
        QCOMPARE(found.erase("F"), 1);
        QCOMPARE(found, expected);
    }

    void ofTwoBackupsToOneNameOneSucceeds()
    {
        const Alone source;
        Texts node = source.start();
        IS(ask(node, Append{{"set x 1"}}), "ok");
        const QTemporaryDir place;
        const auto backUp = [&] { return node.channel().backUp(place.filePath("F")) ? 1 : 0; };
        auto other = std::async(std::launch::async, backUp);
        const int own = backUp();
        QCOMPARE(own + other.get(), 1);
        QCOMPARE(filesIn(place.path()).size(), 1);
        IS(restoredValue(place.filePath("F")), "1");
    }

    // The last step of a backup. Two whole backups seldom reach it at the same moment.
    void ofTwoMovesToOneNameOneSucceeds()
    {
        for (int round = 0; round < 500; ++round) {
            const QTemporaryDir place;
            std::atomic<int> ready = 0;
            const auto moves = [&](const char* name) {
                QFile file(place.filePath(name));
                const bool isWritten = file.open(QIODevice::WriteOnly) && file.write(name) == 1;
                file.close();
                const std::string from = file.fileName().toStdString();
                const std::string to = place.filePath("F").toStdString();
                for (++ready; ready < 2;)
                    std::this_thread::yield();
                return isWritten && platform::moveToFreeName(from, to);
            };
            auto other = std::async(std::launch::async, moves, "b");
            const bool isFirst = moves("a");
            QCOMPARE(other.get(), !isFirst);
            const Files expected = isFirst ? Files{{"F", "a"}, {"b", "b"}} : Files{{"F", "b"}, {"a", "a"}};
            QVERIFY(filesIn(place.path()) == expected);
        }
    }
};

RAFTARIUM_TEST(RestoreTest, QCoreApplication)

} // namespace restore_test

#include "restore_test.moc"
