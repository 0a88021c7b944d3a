// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/members.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QProcess>

#include <mutex>

namespace embedded_test {

using namespace raft;
using namespace raft::test;

namespace {

// Programs visit these variants, so they must not grow.
static_assert(std::variant_size_v<client::Request<int>> == 5 && std::variant_size_v<NodeChannel::Body> == 5);
static_assert(std::variant_size_v<Reply> == 2 && std::variant_size_v<Answer> == 2);

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : "cannot read " + path.toUtf8();
}

class Subscriber {
public:
    quint64 subscribe(Texts& node, Index from)
    {
        return node.subscribe(from, [this](const Reply& reply) {
            const std::scoped_lock lock(m_mutex);
            if (const auto* accepted = std::get_if<client::Accepted<std::string>>(&reply)) {
                for (const auto& entry : accepted->entries)
                    m_text += entry.value.value_or("");
            } else {
                m_text += ' ' + codeOf(reply);
            }
        });
    }
    std::string text()
    {
        const std::scoped_lock lock(m_mutex);
        return m_text;
    }

private:
    std::mutex m_mutex;
    std::string m_text;
};

} // namespace

class EmbeddedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theExamplesAreTheDocumentedOnes_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QByteArray>("output");
        QTest::newRow("hello") << "README.md" << QByteArray("Committed at index 2\n");
        QTest::newRow("first") << "docs/guide-embed.md" << QByteArray("450 cents to the bakery\n");
        QTest::newRow("counter") << "docs/reference/embedding.md" << QByteArray("2\n42\n42\n");
        QTest::newRow("lab") << "docs/reference/lab.md"
                             << QByteArray("S3 leads term 1\nS5 leads term 2\nS4 leads term 3\n");
    }
    void theExamplesAreTheDocumentedOnes()
    {
        QFETCH(const QByteArray, output);
        const QString name = QTest::currentDataTag();
        const QByteArray source =
            contentOf(testclass::sourcePath("resources/examples/embedding/") + name + ".cpp");
        QFETCH(const QString, page);
        QVERIFY(contentOf(testclass::sourcePath(page)).contains(source.mid(source.indexOf('#'))));
        const QTemporaryDir place;
        QProcess program;
        program.setWorkingDirectory(place.path());
        program.start(testclass::buildPath("bin/") + name, QStringList());
        QVERIFY(program.waitForFinished());
        QCOMPARE(program.readAll().replace("\r\n", "\n"), output);
    }

    void anyNodeTransfersLeadership()
    {
        Members cluster;
        for (const auto& [at, to] : {std::pair(s1, s2), {s2, s3}, {s1, s1}, {s2, s1}, {s3, s2}}) {
            IS(cluster.ask(at, client::TransferLeader{to}), "ok");
            QVERIFY(cluster.nodes.at(at).status().leader == to);
            QTRY_VERIFY(cluster.nodes.at(to).status().role == Role::Leader);
        }
        const NodeStatus before = cluster.nodes.at(s1).status();
        IS(cluster.ask(s1, client::TransferLeader{}), "ok");
        const NodeStatus after = cluster.nodes.at(s1).status();
        QVERIFY(after.isRunning && after.leader != s2 && after.term > before.term);
        IS(cluster.verdict(), "complete");
    }

    void impossibleRequestsAreRefusedAtEveryNode()
    {
        Members cluster;
        for (const NodeId& at : {s1, s2, s3}) {
            IS(cluster.ask(at, client::TransferLeader{s4}), "not-voter");
            IS(cluster.ask(at, client::AddMember{s2, cluster.addresses[s4]}), "bad-members");
            IS(cluster.ask(at, client::AddMember{s4, cluster.addresses[s2]}), "bad-members");
            IS(cluster.ask(at, client::AddMember{s4, {}}), "bad-members");
            IS(cluster.ask(at, client::RemoveMember{NodeId("S1 S2")}), "bad-members");
            const NodeId tooLong("payments-server-4");
            IS(cluster.ask(at, client::AddMember{tooLong, cluster.addresses[s4]}), "bad-members");
            IS(cluster.ask(at, client::RemoveMember{tooLong}), "bad-members");
            IS(cluster.ask(at, client::TransferLeader{tooLong}), "bad-members");
        }
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        IS(cluster.ask(s3, client::RemoveMember{s3}), "ok");
        IS(cluster.ask(s1, client::RemoveMember{s1}), "ok");
        IS(cluster.ask(s2, client::RemoveMember{s2}), "bad-members");
        IS(cluster.verdict(), "complete");
    }

    void aNewcomerThatNeverStartsCanBeRemoved()
    {
        Members cluster;
        IS(cluster.append(s1, "a"), "ok");
        auto adding = cluster.nodes.at(s1).administer(client::AddMember{s4, cluster.addresses[s4]});
        QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(s2).status().members.contains(s4), patienceMs);
        QVERIFY(!cluster.nodes.at(s2).status().members.at(s4).isVoter);
        IS(cluster.ask(s2, client::RemoveMember{s4}), "ok");
        QVERIFY(codeOf(adding.get()) != "ok");
        QVERIFY(!cluster.nodes.at(s2).status().members.contains(s4));
    }

    void aMistypedAddressCanBeCanceled()
    {
        Members cluster(
            [](NodeOptions& options) { options.requestTimeout = std::chrono::milliseconds(patienceMs); });
        IS(cluster.append(s1, "a"), "ok");
        UdpPort deaf;
        auto adding =
            cluster.nodes.at(s1).administer(client::AddMember{s4, *deaf.bind(QHostAddress::LocalHost, 0)});
        QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(s2).status().members.contains(s4), patienceMs);
        IS(settled([&] { return cluster.nodes.at(s2).cancelChanges(); }), "ok");
        IS(codeOf(adding.get()), "aborted");
        QVERIFY(!cluster.nodes.at(s2).status().members.contains(s4));
        cluster.start(s4);
        IS(cluster.ask(s3, client::AddMember{s4, cluster.addresses[s4]}), "ok");
        IS(cluster.verdict(), "complete");
    }

    void aWrongKeyIsLogged()
    {
        Members cluster([](NodeOptions& options) {
            options.key = options.id == s3 ? "the wrong key of S3" : "the right key of all";
        });
        const std::string line =
            ": Rejected a datagram from " + cluster.addresses[s3].toString().toStdString() + " (bad-mac";
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("S1" + line) && cluster.hasLogged("S2" + line),
                                 patienceMs);
    }

    void theUserLearnsOfLeadersAndProgress()
    {
        std::atomic<std::uint64_t> termOfS2 = 0;
        Members cluster([&](NodeOptions& options) {
            if (options.id == s1)
                options.leaderChanged = [&](std::optional<NodeId> leader, Term term) {
                    termOfS2 = leader == s2 ? term.value() : 0;
                };
        });
        IS(cluster.ask(s3, client::TransferLeader{s2}), "ok");
        Texts& leader = cluster.nodes.at(s2);
        QTRY_VERIFY_WITH_TIMEOUT(termOfS2 == leader.status().term.value(), patienceMs);
        const Reply written = leader.send(Append{{"set x 1"}}).get();
        IS(codeOf(written), "ok");
        const Index index = std::get<0>(written).lastIndex;
        QVERIFY(leader.status().appliedIndex >= index);
        QTRY_VERIFY_WITH_TIMEOUT(leader.status().followers[s3].matchIndex >= index, patienceMs);
        QVERIFY(leader.status().followers.size() == 2 && cluster.nodes.at(s1).status().followers.empty());
        cluster.nodes.erase(s3);
        QTRY_VERIFY_WITH_TIMEOUT(!leader.status().followers[s3].isAnswering, patienceMs);
        cluster.nodes.erase(s2);
        QTRY_VERIFY_WITH_TIMEOUT(termOfS2 == 0, patienceMs);
    }

    void addressesSurviveRestarts_data()
    {
        QTest::addColumn<bool>("compacts");
        QTest::newRow("in the log") << false;
        QTest::newRow("in a snapshot") << true;
    }
    void addressesSurviveRestarts()
    {
        QFETCH(const bool, compacts);
        Members cluster;
        cluster.nodes.erase(s3);
        cluster.start(s4);
        IS(cluster.ask(s1, client::AddMember{s4, cluster.addresses[s4], false}), "ok");
        QVERIFY(!cluster.nodes.at(s1).status().members.at(s4).isVoter);
        IS(cluster.ask(s4, client::AddMember{s4, cluster.addresses[s4]}), "ok");
        IS(cluster.ask(s4, client::RemoveMember{s1}), "ok");
        if (compacts) {
            cluster.nodes.at(s4).channel().takeSnapshot();
            QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(s4).status().firstIndex > Index(5), patienceMs);
        }
        // Only S4 can win now, and it needs the vote of S3, which has never heard of it.
        cluster.nodes.clear();
        cluster.start(s3);
        cluster.start(s4);
        IS(cluster.append(s3, "set x 1"), "ok");
        cluster.nodes.clear();
        cluster.start(s3);
        QCOMPARE(cluster.nodes.at(s3).status().members.at(s4).address.port, cluster.addresses[s4].port);
        IS(cluster.verdict(), "complete");
        IS(cluster.verdict("S[14]*.raftlog"), "partial");
        IS(cluster.verdict("S3-[13].raftlog"), "partial");
    }

    void subscribersGetEachEntryOnce()
    {
        Subscriber all, later, tooLate;
        Members cluster;
        Texts& node = cluster.nodes.at(s1);
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        IS(cluster.append(s1, "a"), "ok");
        all.subscribe(node, Index(1));
        const quint64 subscription = later.subscribe(node, node.status().commitIndex.next());
        IS(cluster.ask(s1, client::TransferLeader{s2}), "ok");
        IS(cluster.append(s2, "b"), "ok");
        QTRY_VERIFY_WITH_TIMEOUT(later.text() == "b", patienceMs);
        node.unsubscribe(subscription);
        IS(settled([&] { return node.trim(Index(1)); }), "ok");
        QCOMPARE(node.status().firstIndex, Index(2));
        tooLate.subscribe(node, Index(1));
        IS(cluster.append(s2, "c"), "ok");
        QTRY_VERIFY_WITH_TIMEOUT(all.text() == "abc", patienceMs);
        cluster.nodes.clear();
        IS(all.text(), "abc node-stopped");
        IS(later.text(), "b aborted");
        IS(tooLate.text(), " bad-request");
    }

    void recordingsMergeDespiteWrongClocks()
    {
        Members cluster;
        IS(cluster.append(s1, "set x 1"), "ok");
        auto opened = client::Session<std::string>::open(cluster.nodes.at(s1));
        auto& session = std::get<client::Session<std::string>>(opened);
        std::uint64_t serial = 0;
        IS(codeOf(session.append(cluster.nodes.at(s1), {"cas x 1 2"}, &serial).get()), "ok");
        IS(codeOf(session.retry(cluster.nodes.at(s2), serial, {"cas x 1 2"}).get()), "ok");
        IS(codeOf(cluster.nodes.at(s3).send(client::Read{"get x"}).get()), "ok");
        IS(cluster.verdict(), "complete");

        const std::string path = cluster.place.filePath("S2-1.raftlog").toStdString();
        QVERIFY(trace::isMemberRecording(path));
        QVERIFY(!trace::isMemberRecording(cluster.place.filePath("merged.raftlog").toStdString()));
        QByteArray text = contentOf(QString::fromStdString(path));
        text.replace(text.indexOf("started") + 10, 4, "2020");
        text.chop(20); // as if it had been killed
        QFile file(QString::fromStdString(path));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0 && file.flush());
        IS(cluster.verdict(), "complete");
    }
};

RAFTARIUM_TEST(EmbeddedTest, QCoreApplication)

} // namespace embedded_test

#include "embedded_test.moc"
