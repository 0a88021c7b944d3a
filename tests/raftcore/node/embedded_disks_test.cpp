// SPDX-License-Identifier: MIT
// An operator's mistakes with files and options must not lose a write.
#include "tests/raftcore/node/members.h"

#include "raftcore/storage/sqlitefile.h"
#include "tests/support/testclass.h"

namespace embedded_disks_test {

using namespace raft;
using namespace raft::test;

namespace {

// Each node has stored the others' disks once it has stored an entry that was appended after it heard them.
void getAcquainted(Members& cluster)
{
    for (const NodeId& id : {s1, s2, s3})
        IS(cluster.ask(id, client::TransferLeader{id}), "ok");
    for (const NodeId& id : {s1, s2, s3}) {
        IS(cluster.ask(id, client::TransferLeader{id}), "ok");
        IS(cluster.append(id, "set x old"), "ok");
    }
}

} // namespace

class EmbeddedDisksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aMemberWithAnotherDiskIsRecognized()
    {
        Members cluster;
        getAcquainted(cluster);
        for (const std::string value : {"new", "newer"}) { // a replaced disk can be lost as well
            cluster.nodes.erase(s3);
            IS(cluster.append(s1, "set x " + value), "ok");
            cluster.nodes.clear();
            cluster.deleteFilesOf(s2);
            cluster.start(s2);
            cluster.start(s3);
            QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(s2).status().isRecovering, patienceMs);
            IS(resultOf(cluster.nodes.at(s3).send(client::Read{"get x"}).get()), "no-leader");
            cluster.nodes.erase(s2);
            cluster.start(s2);
            QVERIFY(cluster.nodes.at(s2).status().isRecovering);
            cluster.start(s1);
            QVERIFY(cluster.result(s3, client::Read{"get x"}) == value);
            QTRY_VERIFY_WITH_TIMEOUT(!cluster.nodes.at(s2).status().isRecovering, patienceMs);
            getAcquainted(cluster);
        }
        IS(cluster.verdict(), "partial");
    }

    void twoOfThreeFoundersWaitForTheThird()
    {
        Members cluster([](NodeOptions& options) { options.requestTimeout = std::chrono::seconds(1); });
        getAcquainted(cluster);
        cluster.nodes.clear();
        for (const NodeId& id : {s2, s3}) {
            cluster.deleteFilesOf(id);
            cluster.start(id);
        }
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("It waits for S1."), patienceMs);
        IS(codeOf(cluster.nodes.at(s2).send(Append{{"set x new"}}).get()), "no-leader");
        cluster.start(s1);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(s2).status().isRecovering
                                     && cluster.nodes.at(s3).status().isRecovering,
                                 patienceMs);
        IS(resultOf(cluster.nodes.at(s1).send(client::Read{"get x", ReadMode::Local}).get()), "old");
    }

    void aMemberLearnsOfDisksThatItNeverMet()
    {
        Members cluster;
        getAcquainted(cluster);
        cluster.deleteFilesOf(s2);
        cluster.start(s4);
        IS(cluster.ask(s1, client::AddMember{s4, cluster.addresses[s4]}), "ok");
        IS(cluster.ask(s4, client::TransferLeader{s4}), "ok");
        cluster.nodes.erase(s1);
        cluster.nodes.erase(s3);
        cluster.start(s2);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(s2).status().isRecovering, patienceMs);
    }

    void anEmptyJoinerDoesNotVoteForAStaleMember()
    {
        Members cluster;
        getAcquainted(cluster);
        cluster.nodes.erase(s1);
        cluster.start(s4);
        IS(cluster.ask(s3, client::AddMember{s4, cluster.addresses[s4]}), "ok");
        IS(cluster.ask(s3, client::RemoveMember{s2}), "ok");
        IS(cluster.append(s3, "set x new"), "ok");
        cluster.nodes.clear();
        cluster.deleteFilesOf(s2);
        NodeOptions joiner = cluster.optionsOf(s2);
        joiner.joins = true;
        joiner.members = cluster.addresses;
        cluster.start(joiner);
        cluster.start(s1);
        IS(resultOf(cluster.nodes.at(s1).send(client::Read{"get x"}).get()), "no-leader");
        QVERIFY(cluster.nodes.at(s2).status().isRecovering);
        cluster.start(s3);
        cluster.start(s4);
        IS(cluster.result(s1, client::Read{"get x"}), "new");
        IS(cluster.ask(s3, client::AddMember{s2, cluster.addresses[s2]}), "ok");
        QVERIFY(!cluster.nodes.at(s2).status().isRecovering);
    }

    void aMemberThatDiedWhileRecoveringIsReplaced_data()
    {
        QTest::addColumn<bool>("addsFirst");
        QTest::newRow("add, then remove") << true;
        QTest::newRow("remove, then add") << false;
    }
    void aMemberThatDiedWhileRecoveringIsReplaced()
    {
        QFETCH(const bool, addsFirst);
        std::atomic<bool> hasAnswered = false;
        Members cluster;
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        cluster.deleteFilesOf(s3);
        NodeOptions lost = cluster.optionsOf(s3);
        lost.lostFile = true;
        lost.observer = [&](const Observation& observation) {
            hasAnswered = hasAnswered || std::holds_alternative<EntryAppended>(observation);
        };
        cluster.start(lost);
        for (const QDeadlineTimer end(patienceMs); !hasAnswered && !end.hasExpired();)
            QTest::qSleep(1);
        cluster.nodes.erase(s3);
        cluster.start(s4);
        const client::AdminRequest add = client::AddMember{s4, cluster.addresses[s4]};
        const client::AdminRequest remove = client::RemoveMember{s3};
        IS(cluster.ask(s2, addsFirst ? add : remove), "ok");
        IS(cluster.ask(s2, addsFirst ? remove : add), "ok");
        IS(cluster.append(s4, "set x 1"), "ok");
    }

    void aFileOfAnEarlierClusterStopsItsNode()
    {
        Members cluster;
        getAcquainted(cluster);
        const std::string identity = cluster.nodes.at(s3).status().identity;
        cluster.nodes.clear();
        NodeOptions elsewhere = cluster.optionsOf(s3);
        elsewhere.file = cluster.place.filePath("new.db");
        cluster.start(elsewhere);
        for (const NodeId& id : {s1, s2}) {
            cluster.deleteFilesOf(id);
            cluster.start(id);
        }
        getAcquainted(cluster);
        cluster.nodes.erase(s3);
        IS(cluster.append(s1, "set x new"), "ok");
        cluster.start(s3);
        QVERIFY(!identity.empty() && cluster.nodes.at(s3).status().identity == identity);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("file belongs to another cluster than the one that"),
                                 patienceMs);
        QVERIFY(!cluster.nodes.at(s3).status().isRunning);
        IS(resultOf(cluster.nodes.at(s3).send(client::Read{"get x"}).get()), "node-down");
        IS(cluster.result(s2, client::Read{"get x"}), "new");
        QVERIFY(cluster.nodes.at(s2).status().identity != identity);
    }

    void aNodeThatRanAloneIsNotAdded()
    {
        Members cluster;
        IS(cluster.append(s1, "set x ours"), "ok");
        NodeOptions alone = cluster.optionsOf(s4);
        alone.members = {{s4, cluster.addresses[s4]}};
        alone.joins = false;
        cluster.start(alone);
        IS(cluster.append(s4, "set x its"), "ok");
        cluster.nodes.erase(s4);
        cluster.start(s4);
        IS(cluster.ask(s2, client::AddMember{s4, cluster.addresses[s4]}), "bad-members");
        QTRY_VERIFY_WITH_TIMEOUT(!cluster.nodes.at(s2).status().members.contains(s4), patienceMs);
    }

    void aRestoredBackupRecovers()
    {
        Members cluster;
        IS(cluster.append(s3, "set x old"), "ok");
        cluster.nodes.erase(s3);
        const QString file = cluster.optionsOf(s3).file, backup = cluster.place.filePath("backup");
        QVERIFY(QFile::copy(file, backup));
        cluster.start(s3);
        getAcquainted(cluster);
        cluster.deleteFilesOf(s3);
        QVERIFY(QFile::copy(backup, file));
        cluster.start(s3);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("its file is an older copy"), patienceMs);
        IS(cluster.append(s3, "set x new"), "ok");
        QTRY_VERIFY_WITH_TIMEOUT(!cluster.nodes.at(s3).status().isRecovering, patienceMs);
    }

    void aBackupNeedsNoStopAndHasEveryAcknowledgedWrite()
    {
        Members cluster([](NodeOptions& options) { options.snapshotEntries = 5; });
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        for (int number = 1; number <= 12; ++number)
            IS(cluster.append(s1, "set x " + std::to_string(number)), "ok");
        const QString backup = cluster.place.filePath("backup");
        NodeChannel& channel = cluster.nodes.at(s3).channel();
        const auto made = channel.backUp(backup);
        QVERIFY2(made, made ? "" : made.error().message.c_str());
        for (const QString& path :
             {backup, cluster.optionsOf(s3).file, cluster.place.filePath("none/backup")})
            QVERIFY(
                mentions(channel.backUp(path).error().message, QDir::toNativeSeparators(path).toStdString()));
        IS(cluster.append(s3, "set x later"), "ok");

        for (const NodeId& id : {s1, s2, s3})
            cluster.deleteFilesOf(id);
        QVERIFY(QFile::copy(backup, cluster.optionsOf(s3).file));
        cluster.start(s3);
        QVERIFY(cluster.nodes.at(s3).status().isRecovering);
        QVERIFY(cluster.nodes.at(s3).status().lastIndex == *made);
        QVERIFY(mentions(cluster.nodes.at(s3).channel().backUp(backup + '2').error().message, "no-leader"));
        cluster.nodes.at(s3).channel().forceRecovery();
        NodeOptions lost = cluster.optionsOf(s1);
        lost.lostFile = true;
        cluster.start(lost);
        IS(cluster.result(s1, client::Read{"get x"}), "12");
        QCOMPARE(cluster.nodes.at(s1).status().epoch, 1U);
    }

    void anOptionThatIsNotNeededIsIgnoredAndLogged()
    {
        Members cluster;
        IS(cluster.append(s1, "set x 1"), "ok");
        cluster.nodes.erase(s1);
        NodeOptions options = cluster.optionsOf(s1);
        options.lostFile = true;
        cluster.start(options);
        QVERIFY(cluster.hasLogged("lostFile is ignored"));
        cluster.nodes.at(s1).channel().forceRecovery();
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("forceRecovery is ignored"), patienceMs);
        QCOMPARE(cluster.nodes.at(s1).status().epoch, 0U);
    }

    // The notes are cut down to what release 0.3.0 writes, and a snapshot takes the place of the proposal.
    void aClusterWithoutAnIdentityGainsOne()
    {
        Members cluster;
        getAcquainted(cluster);
        for (auto& [id, node] : cluster.nodes) {
            node.channel().takeSnapshot();
            QTRY_VERIFY_WITH_TIMEOUT(node.status().firstIndex > Index(2), patienceMs);
        }
        getAcquainted(cluster); // so the snapshots are durable
        cluster.nodes.clear();
        for (const NodeId& id : {s1, s2, s3}) {
            storage::SqliteFile file({cluster.optionsOf(id).file, id, "raft"});
            const std::string notes = file.open()->notes;
            QVERIFY(file.setNotes(notes.substr(0, notes.find("\nidentity"))));
        }
        cluster.start(s1);
        QVERIFY(cluster.nodes.at(s1).status().identity.empty());
        cluster.start(s2);
        IS(cluster.result(s1, client::Read{"get x"}), "old");
        cluster.start(s3);
        IS(cluster.append(s3, "set x new"), "ok");
        QVERIFY(cluster.nodes.at(s3).status().identity.starts_with('u'));
        QCOMPARE(cluster.nodes.at(s3).status().identity, cluster.nodes.at(s1).status().identity);
    }

    void otherFoundersAreRefused()
    {
        Members cluster;
        cluster.start(s4);
        cluster.nodes.clear();
        NodeOptions options = cluster.optionsOf(s1);
        options.members.erase(s3);
        QVERIFY(mentions(errorOf(options), "names the founders S1 S2 S3, but the options name S1 S2."));
        options.members.erase(s2);
        QVERIFY(mentions(errorOf(options), "but the options name S1."));
        options.members = cluster.addresses;
        QVERIFY(mentions(errorOf(options), "but the options name S1 S2 S3 S4."));
        options = cluster.optionsOf(s4);
        options.joins = false;
        QVERIFY(mentions(errorOf(options), "was made to join"));
        options = cluster.optionsOf(s1);
        options.members[s2] = cluster.addresses[s4]; // a founder may move
        IS(errorOf(options), "");
    }

    void aFileWithoutFoundersIsCheckedAsFarAsPossible_data()
    {
        QTest::addColumn<bool>("leads");
        QTest::newRow("it voted for another node") << false;
        QTest::newRow("it took another node's request") << true;
    }
    void aFileWithoutFoundersIsCheckedAsFarAsPossible()
    {
        QFETCH(const bool, leads);
        Members cluster;
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        cluster.nodes.erase(s3);
        IS(cluster.ask(s2, client::TransferLeader{leads ? s1 : s2}), "ok");
        IS(cluster.append(leads ? s2 : s1, "set x 1"), "ok");
        cluster.nodes.clear();
        NodeOptions options = cluster.optionsOf(s1);
        storage::SqliteConnection file(options.file);
        QVERIFY(file.open(storage::SqliteConnection::Access::ReadWrite));
        QVERIFY(file.execute("DELETE FROM meta WHERE key LIKE 'notes%'"));
        file.close();
        options.members = {{s1, cluster.addresses[s1]}};
        QVERIFY(mentions(errorOf(options), "other founders than S1."));
        cluster.start(s1);
        cluster.start(s2);
        IS(cluster.result(s1, client::Read{"get x"}), "1");
    }

    void theAdviceForADamagedFileNamesTheOption()
    {
        Members cluster;
        cluster.nodes.clear();
        const NodeOptions options = cluster.optionsOf(s1);
        QVERIFY(QFile::resize(options.file, 0));
        QVERIFY(mentions(errorOf(options), "lostFile"));
        QVERIFY(QFile::remove(options.file));
        QVERIFY(mentions(errorOf(options), "lostFile"));
    }

    void aDatabaseThatWasMovedWithoutItsLogIsNoticed()
    {
        Members cluster;
        IS(cluster.append(s1, "set x 1"), "ok");
        NodeOptions options = cluster.optionsOf(s1);
        const QString original = std::exchange(options.file, cluster.place.filePath("killed.db"));
        QVERIFY(QFile::copy(original, options.file));
        QVERIFY(QFile::copy(original + "-wal", cluster.place.filePath("wal")));
        cluster.nodes.clear();
        QVERIFY(mentions(errorOf(options), "If you moved it"));
        QFile::remove(options.file + "-wal");
        QVERIFY(QFile::rename(cluster.place.filePath("wal"), options.file + "-wal"));
        QVERIFY(mentions(errorOf(options), "killed.witness")); // Nothing shows that this log is whole.
        options.lostFile = true;
        cluster.start(options);
        QVERIFY(cluster.nodes.at(s1).status().isRecovering);
        cluster.nodes.clear();
        options.file = cluster.place.filePath("closed.db"); // a closed one is whole
        QVERIFY(QFile::copy(original, options.file));
        cluster.start(options);
        QVERIFY(!cluster.nodes.at(s1).status().isRecovering);
    }

    void recordingsOfTwoClustersAreNotMerged()
    {
        Members cluster;
        IS(cluster.append(s1, "set x 1"), "ok");
        for (const NodeId& id : {s1, s2, s3})
            cluster.deleteFilesOf(id);
        for (const NodeId& id : {s1, s2, s3})
            cluster.start(id);
        IS(cluster.append(s1, "set x 2"), "ok");
        QVERIFY(mentions(cluster.verdict(), "-2.raftlog is from a new cluster"));
    }

    void addressesThatCannotWorkAreRefused()
    {
        Members cluster;
        const UdpAddress v6{QHostAddress::LocalHostIPv6, cluster.addresses[s4].port};
        IS(cluster.ask(s1, client::AddMember{s4, v6}), "bad-members");
        NodeOptions options = cluster.optionsOf(s4);
        options.members[s1] = v6;
        QVERIFY(mentions(errorOf(options), "all IPv6"));
        options.members[s1].host = QHostAddress("localhost"); // not an address
        QVERIFY(mentions(errorOf(options), "resolve()"));
        QCOMPARE(UdpAddress::resolve("localhost:7001")->toString(), "127.0.0.1:7001");
        QCOMPARE(UdpAddress::resolve("[::1]:7001")->toString(), "[::1]:7001");
        for (const char* text : {"localhost", "localhost:", ":7001", "localhost:70000", "a:b:7001"})
            QVERIFY(mentions(UdpAddress::resolve(text).error().message, "HOST:PORT"));
    }
};

RAFTARIUM_TEST(EmbeddedDisksTest, QCoreApplication)

} // namespace embedded_disks_test

#include "embedded_disks_test.moc"
