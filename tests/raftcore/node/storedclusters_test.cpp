// SPDX-License-Identifier: MIT
// The files in stored-0.9.0 were written by that release. The three members of "store" had the default options, and appended
// "set color green", "buy bread", "get milk" and "call home". Each took a snapshot, which discarded the two commands. Then
// they appended "set size 10" and "water the plants", and made the backup. The one member of "plain" had plainLog.
#include "tests/raftcore/node/members.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

namespace storedclusters_test {

using namespace raft;
using namespace raft::test;

namespace {

const std::string keptValues = "buy bread,call home,set size 10,water the plants";

QString stored(const QString& name)
{
    return testclass::sourcePath("tests/raftcore/node/stored-0.9.0/") + name + ".db";
}

void copy(const QString& name, const QString& to)
{
    QVERIFY(QFile::copy(stored(name), to));
    QVERIFY(QFile::setPermissions(to, QFile::ReadOwner | QFile::WriteOwner));
}

// Each founder gets its stored file at its first start.
std::function<void(NodeOptions&)> onStoredFiles(const bool& hasMachine)
{
    return [&hasMachine](NodeOptions& options) {
        if (!hasMachine)
            options.stateMachine = nullptr;
        const QString id = QString::fromStdString(options.id.toString());
        if (!options.joins && !QFile::exists(options.recordings + '/' + id + "-1.raftlog"))
            copy("store-" + id, options.file);
    };
}

NodeOptions aloneIn(const QTemporaryDir& place)
{
    return {.id = s1,
            .members = {{s1, {QHostAddress::LocalHost}}},
            .file = place.filePath("S1.db"),
            .log = [](const std::string&) { }};
}

} // namespace

class StoredClustersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aStoreGoesOnWithItsOptionsAndThenWithAStateMachine()
    {
        bool hasMachine = false;
        Members cluster(onStoredFiles(hasMachine));
        IS(cluster.result(s1, Append{{"cas size 10 11"}}), "ok");
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("S2: This cluster was founded as a key-value store"),
                                 patienceMs);
        for (auto& [id, node] : cluster.nodes)
            node.channel().takeSnapshot();
        cluster.deleteFilesOf(s3);
        NodeOptions lost = cluster.optionsOf(s3);
        lost.lostFile = true;
        cluster.start(lost);
        QTRY_VERIFY_WITH_TIMEOUT(!cluster.nodes.at(s3).status().isRecovering, patienceMs);
        for (auto& [id, node] : cluster.nodes) {
            IS(cluster.result(id, client::Read{"get color"}), "green");
            QCOMPARE(valuesOf(node), keptValues + ",cas size 10 11");
        }

        hasMachine = true;
        for (const NodeId& id : {s1, s2, s3}) {
            cluster.nodes.erase(id);
            cluster.start(id);
            IS(cluster.result(id, client::Read{"get size"}), "11");
        }
    }

    void aStoreOpensWithAStateMachineAtOnce()
    {
        const bool hasMachine = true;
        Members cluster(onStoredFiles(hasMachine));
        IS(cluster.result(s2, client::Read{"get color"}), "green");
        QCOMPARE(valuesOf(cluster.nodes.at(s2)), keptValues);
    }

    void theBackupOfAStoreIsAStore()
    {
        for (const bool hasMachine : {false, true}) {
            const QTemporaryDir place;
            NodeOptions options = aloneIn(place);
            if (hasMachine)
                options.stateMachine = makeStore;
            QVERIFY(RaftNode::restore(stored("store-backup"), options));
            Texts node = started(options);
            QCOMPARE(valuesOf(node), keptValues);
            IS(resultOf(node.send(client::Read{"get color"}).get()), "green");
        }
    }

    void aPlainLogNeedsNoOption()
    {
        const QTemporaryDir place;
        NodeOptions options = aloneIn(place);
        copy("plain-S1", options.file);
        options.stateMachine = makeStore;
        QVERIFY(mentions(errorOf(options), "Start it without stateMachine"));
        Texts node = started(aloneIn(place));
        IS(valuesOf(node), "set color green,get milk");
        QVERIFY(node.status().isPlainLog);
    }
};

RAFTARIUM_TEST(StoredClustersTest, QCoreApplication)

} // namespace storedclusters_test

#include "storedclusters_test.moc"
