// SPDX-License-Identifier: MIT
// A program that sets only id, members and file must lose nothing.
#include "tests/raftcore/node/members.h"

#include "tests/support/testclass.h"

#include <thread>

namespace defaults_test {

using namespace raft;
using namespace raft::test;

class DefaultsTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_place;
    NodeOptions m_options;

    QString pathOf(const QString& name) const { return m_place->filePath(name); }

private Q_SLOTS:
    void init()
    {
        m_place.emplace();
        m_options = {.id = s1, .members = {{s1, {QHostAddress::LocalHost}}}, .file = pathOf("S1.db")};
    }

    void aNodeWithoutAFileIsAskedForByName()
    {
        m_options.file.clear();
        QVERIFY(mentions(errorOf(m_options), "The option file is required"));
        m_options.file = ":memory:";
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"get milk"}}).get()), "ok");
        IS(valuesOf(node), "get milk");
        QVERIFY(!QFile::exists(":memory:") && !node.channel().backUp(pathOf("backup")));
    }

    void anIdIsTakenWholeOrRefused()
    {
        for (const char* name : {"payments-server-1", "my node", "k\xc3\xb6ln", "a\"b"}) {
            NodeOptions options = m_options;
            options.members[NodeId(name)] = {QHostAddress::LocalHost, 1};
            QVERIFY2(mentions(errorOf(options), "1 to 15"), name);
            options = m_options;
            options.movedMembers[NodeId(name)] = {QHostAddress::LocalHost, 1};
            QVERIFY2(mentions(errorOf(options), "1 to 15"), name);
        }
        m_options.id = NodeId("payments-server");
        m_options.members = {{m_options.id, {QHostAddress::LocalHost}}};
        IS(errorOf(m_options), "");
    }

    void databasesWithOneStemHaveAWitnessEach()
    {
        for (const char* name : {"log.1", "log.2", "log.db", "log.3"}) {
            m_options.file = pathOf(name);
            IS(errorOf(m_options), "");
        }
        QCOMPARE(QDir(m_place->path()).entryList({"*.witness"}).size(), 4);

        m_options.file = pathOf("old.sqlite");
        IS(errorOf(m_options), "");
        const auto nameAsIn090 = [this] {
            return QFile::rename(pathOf("old.sqlite.witness"), pathOf("old.witness"));
        };
        QVERIFY(nameAsIn090());
        IS(errorOf(m_options), "");
        QVERIFY(!QFile::exists(pathOf("old.witness"))); // It would keep a new "old.2" from starting.
        QVERIFY(nameAsIn090());
        QVERIFY(QFile::remove(m_options.file));
        QVERIFY(mentions(errorOf(m_options), "old.witness"));
    }

    // A recovery would change the database, so that its write-ahead log no longer fits it.
    void aNodeWithoutPeersLeavesADatabaseThatWasMovedAlone()
    {
        Texts node = started(m_options);
        IS(codeOf(node.send(Append{{"a"}}).get()), "ok");
        QVERIFY(QFile::copy(m_options.file, pathOf("moved.db")));
        m_options.file = pathOf("moved.db");
        m_options.lostFile = m_options.joins = true;
        QVERIFY(mentions(errorOf(m_options), "may lack its newest writes"));
        QFile::remove(pathOf("moved.db-wal"));
        QVERIFY(QFile::copy(pathOf("S1.db-wal"), pathOf("moved.db-wal")));
        QVERIFY(QFile::copy(pathOf("S1.witness"), pathOf("moved.witness")));
        node = started(m_options);
        IS(valuesOf(node), "a");
    }

    void aRangeOfTooManyBytesIsReadInPages()
    {
        constexpr std::size_t mebibyte = 1U << 20U;
        m_options.file = ":memory:";
        m_options.requestTimeout = std::chrono::milliseconds(patienceMs);
        Texts node = started(m_options);
        for (int count = 0; count < 257; ++count)
            IS(codeOf(node.send(Append{{std::string(mebibyte, 'x')}}).get()), "ok");
        IS(codeOf(node.send(client::IndexRange::toEnd(Index(1))).get()), "bad-request");
        IS(codeOf(node.send(client::IndexRange::toEnd(Index(1), 1'000, 16 * mebibyte)).get()), "ok");
    }

    void aResumedSessionAppendsAndStillRetries()
    {
        using Session = client::Session<std::string>;
        Texts node = started(m_options);
        Session first = std::get<Session>(Session::open(node));
        std::uint64_t serial = 0;
        IS(codeOf(first.append(node, {"a"}, &serial).get()), "ok");
        Session second(first.id());
        IS(codeOf(second.retry(node, serial, {"a"}).get()), "ok");
        IS(codeOf(second.retry(node, serial, {"other"}).get()), "bad-request");
        const Index end = node.status().lastIndex;
        IS(codeOf(second.retry(node, serial, {"a", "grown"}).get()), "bad-request");
        QCOMPARE(node.status().lastIndex, end);
        second.giveUp(serial);
        IS(codeOf(second.append(node, {"a", "b"}).get()), "ok");
        IS(codeOf(Session(first.id()).append(node, {"a"}).get()), "ok");
        IS(valuesOf(node), "a,a,b,a");
    }

    void aSessionOrSerialOfZeroIsRefused()
    {
        using Session = client::Session<std::string>;
        Texts node = started(m_options);
        const Reply reply = Session(Index(0)).append(node, {"pay"}).get();
        QVERIFY(std::get<client::Rejected>(reply).reason == Why(why::SessionUnknown{}));
        IS(codeOf(std::get<Session>(Session::open(node)).retry(node, 0, {"pay"}).get()), "bad-request");
        IS(valuesOf(node), "");
    }

    void aShortKeyIsRefused()
    {
        m_options.key = QByteArray(15, 'k');
        QVERIFY(mentions(errorOf(m_options), "at least 16 bytes"));
        m_options.key += 'k';
        IS(errorOf(m_options), "");
    }

    void aNodeThatStopsAtOnceStillKnowsItsCommits()
    {
        Members members;
        const Index last = std::get<0>(members.nodes.at(s2).send(Append{{"set x 1"}}).get()).lastIndex;
        QTRY_VERIFY_WITH_TIMEOUT(members.nodes.at(s2).status().commitIndex >= last, patienceMs);
        members.nodes.clear();
        members.start(s2);
        IS(resultOf(members.nodes.at(s2).send(client::Read{"get x", ReadMode::Local}).get()), "1");
        IS(members.verdict(), "complete");
    }

    void aContextMayGoAtAnyMoment()
    {
        m_options.file = NodeOptions::inMemory;
        Texts node = started(m_options);
        const Index last = std::get<0>(node.send(Append{{"a"}}).get()).lastIndex;
        int calls = 0;
        for (int round = 0; round < 5'000; ++round) {
            {
                QObject context;
                for (int k = 0; k < 8; ++k)
                    node.send(client::IndexRange{last, last}, &context, [&calls](const Reply&) { ++calls; });
                std::this_thread::sleep_for(std::chrono::microseconds(round % 200));
            }
            QCoreApplication::sendPostedEvents();
        }
        QCOMPARE(calls, 0);
        node.send(client::IndexRange{last, last}, this, [&calls](const Reply&) { ++calls; });
        QTRY_COMPARE_WITH_TIMEOUT(calls, 1, patienceMs);
    }
};

RAFTARIUM_TEST(DefaultsTest, QCoreApplication)

} // namespace defaults_test

#include "defaults_test.moc"
