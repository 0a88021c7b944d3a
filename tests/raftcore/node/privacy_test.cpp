// SPDX-License-Identifier: MIT
// Other users and programs on the machine can neither read nor change a node that has the default options.
#include "tests/raftcore/node/members.h"

#include "raftcore/node/embedded/userkey.h"
#include "raftcore/wire/codec.h"
#include "tests/support/testclass.h"

#include <QDirIterator>
#include <QProcess>

namespace privacy_test {

using namespace raft;
using namespace raft::test;

class PrivacyTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_place;
    NodeOptions m_options;

    QString pathOf(const QString& name) const { return m_place->filePath(name); }

    QStringList filesOpenToOthers() const
    {
        QStringList open;
        for (QDirIterator it(m_place->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             it.hasNext();) {
            const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
            if (it.nextFileInfo().permissions().testAnyFlags(others))
                open += it.fileName();
        }
        return open;
    }

private Q_SLOTS:
    void init()
    {
        m_place.emplace();
        m_options = {.id = s1, .members = {{s1, {QHostAddress::LocalHost}}}, .file = pathOf("S1.db")};
        qputenv("XDG_DATA_HOME", pathOf("data").toUtf8());
    }

    void aDatagramWithoutTheUsersKeyIsRejected()
    {
        Members cluster;
        IS(cluster.append(s1, "set x 1"), "ok");
        cluster.nodes.erase(s3);
        UdpPort port;
        QVERIFY(port.bind(QHostAddress::LocalHost, cluster.addresses[s3].port));
        std::string datagram;
        wire::CodecOptions withoutKey;
        withoutKey.cluster = "raft";
        const wire::Envelope envelope{s3,    s1, {}, "raft", "d1", Incarnation(1), 0, wire::DiskState::First,
                                      "none"};
        QVERIFY(wire::Codec(withoutKey).encodeAny(envelope, wire::Disks(), datagram));
        port.send(datagram, cluster.addresses[s1]);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("(bad-mac"), patienceMs);
    }

    void nodesThatStartAtOnceGetOneKey()
    {
        std::vector<std::future<QByteArray>> keys(8);
        for (std::future<QByteArray>& key : keys)
            key = std::async(std::launch::async, [] { return userKey().value(); });
        for (std::future<QByteArray>& key : keys)
            QCOMPARE(key.get(), userKey().value());
        QCOMPARE(QDir(pathOf("data/raftarium")).entryList(QDir::Files | QDir::Hidden), QStringList{"key"});
        const QByteArray first = userKey().value();
        QVERIFY(QFile::remove(pathOf("data/raftarium/key")));
        QVERIFY(first.size() == 64 && userKey().value() != first);
    }

    void withoutAPrivatePlaceTheErrorNamesTheOption()
    {
        m_options.members[s2] = {QHostAddress::LocalHost, 1};
        IS(errorOf(m_options), "");
        const QString key = pathOf("data/raftarium/key");
        QVERIFY(QFile::setPermissions(key, QFile::ReadOwner | QFile::ReadOther));
        QVERIFY(mentions(errorOf(m_options), "other users have access"));
        QVERIFY(QFile::setPermissions(key, QFile::ReadOwner | QFile::WriteOwner) && QFile::resize(key, 3));
        QVERIFY(mentions(errorOf(m_options), "is damaged"));
        qputenv("XDG_DATA_HOME", (key + "/below").toUtf8());
        QVERIFY(mentions(errorOf(m_options), "Without the option key"));
        m_options.key = "a key of my own making";
        IS(errorOf(m_options), "");
    }

    void aClusterOfOneNeedsAKeyOnlyForAPeer()
    {
        qputenv("XDG_DATA_HOME", "/dev/null/below");
        {
            Texts node = started(m_options);
            IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
            const Reply added = node.administer(client::AddMember{s2, {QHostAddress::LocalHost, 1}}).get();
            QVERIFY(mentions(std::get<why::BadMembers>(std::get<client::Rejected>(added).reason).detail,
                             "Without the option key"));
        }
        m_options.joins = true;
        IS(errorOf(m_options), "");
        m_options.file = pathOf("new.db");
        QVERIFY(mentions(errorOf(m_options), "Without the option key"));
    }

    // Only root can give a file away, so any other user gets a link to one of root's.
    void theKeyOfAnotherUserIsNotCalledDamaged()
    {
        QVERIFY(userKey());
        const QString key = pathOf("data/raftarium/key");
        if (QProcess::execute("sh", {"-c", "chown nobody \"$0\" 2>/dev/null", key}) != 0)
            QVERIFY(QFile::remove(key) && QFile::link("/etc/passwd", key));
        const std::string error = userKey().error().message;
        QVERIFY(mentions(error, "belongs to the user " + QFileInfo(key).owner().toStdString() + '.'));
        QVERIFY(!mentions(error, "Delete"));
    }

    void everyFileIsForItsOwnerAlone()
    {
        m_options.recordings = pathOf("recordings");
        {
            Texts node = started(m_options);
            IS(codeOf(node.send(Append{{"a secret"}}).get()), "ok");
            QVERIFY(node.channel().backUp(pathOf("backup")));
            QCOMPARE(filesOpenToOthers(), QStringList());
        }
        for (const char* name : {"S1.db", "S1.witness", "recordings/S1-1.raftlog", "backup"})
            QVERIFY(
                QFile::setPermissions(pathOf(name), QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther));
        NodeOptions restored = m_options;
        restored.file = pathOf("restored.db");
        QVERIFY(RaftNode::restore(pathOf("backup"), restored));
        const Texts node = started(m_options);
        QCOMPARE(filesOpenToOthers(), QStringList{"backup"}); // The source of a restore is never changed.
    }

    void anotherProgramLeavesTheLogOfADatabaseThatWasRead()
    {
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
        for (const char* name : {"S1.db", "S1.db-shm"})
            QVERIFY(QFile(pathOf(name)).open(QIODevice::ReadOnly));
        // The node may still be writing, so sqlite3 must wait for the lock.
        QCOMPARE(
            QProcess::execute("sqlite3", {pathOf("S1.db"), ".timeout 60000", "delete from meta where 0"}), 0);
        IS(codeOf(node.send(Append{{"b"}}).get()), "ok");

        QVERIFY(QDir().mkdir(pathOf("killed")));
        for (const QString name : {"S1.db", "S1.db-wal", "S1.witness"})
            QVERIFY2(QFile::copy(pathOf(name), pathOf("killed/" + name)), qPrintable(name));
        m_options.file = pathOf("killed/S1.db");
        node = started(m_options);
        IS(valuesOf(node), "a,b");
        QVERIFY(!QFile::exists(pathOf("S1.db-wal"))); // The first node has closed its database.
    }
};

RAFTARIUM_TEST(PrivacyTest, QCoreApplication)

} // namespace privacy_test

#include "privacy_test.moc"
