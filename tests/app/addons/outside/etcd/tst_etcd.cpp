// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/addons/outside/etcd/raftpb.h"
#include "app/addons/outside/host/program.h"
#include "raftcore/analysis/check/verdict.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/observe/messages.h"
#include "tests/support/testclass.h"

namespace tst_etcd {

using namespace raft;
using namespace raft::outside;
namespace command = raft::cluster::command;

namespace {

constexpr int patience = 60'000;

// A full append of entry 5 in term 2, a keep-alive, and a short append of one more entry that commits 5.
std::string appendStream()
{
    return QByteArray::fromHex("02 0000000000000012 0803 1002 1801 2002 2801 3004 3a04 1002 1805  00"
                               "01 0000000000000001 0000000000000004 1002 1806 0000000000000005")
        .toStdString();
}

class Members {
public:
    explicit Members(std::size_t nodes, const QStringList& program = {})
        : m_program(optionsFor(nodes, program),
                    [] { return std::vector<std::unique_ptr<cluster::EventObserver>>(); })
    {
        QObject::connect(&m_program, &Program::noticed, [this](const QString& text) { m_notices += text; });
        QObject::connect(&m_program, &Program::finished,
                         [this](Program::Outcome, const QString& text) { failure = text; });
        if (QTest::qWaitFor([this] { return !m_notices.isEmpty() || !failure.isEmpty(); }, patience))
            cluster = m_program.takeCluster();
    }

    trace::ClusterState state() const
    {
        trace::ClusterState folded(cluster->trace()->header());
        forEach(1, [&](const trace::Event& event) { folded.apply(event); });
        return folded;
    }

    // Waits until the trace and etcdctl name the same leader and term.
    NodeId agreedLeader(const NodeId& except = {}) const
    {
        NodeId agreed;
        for (const QDeadlineTimer deadline(patience); agreed.isEmpty() && !deadline.hasExpired();
             QTest::qWait(200)) {
            const trace::ClusterState now = state();
            if (!now.leader() || now.leader()->id == except)
                continue;
            const QStringList status = statusOf(now.leader()->id);
            if (status.contains(QString("\"RaftTerm\" : %1").arg(now.leader()->currentTerm.value()))
                && status.contains(status.filter("\"MemberID\"").value(0).replace("MemberID", "Leader")))
                agreed = now.leader()->id;
        }
        return agreed;
    }

    bool movesLeader(const NodeId& from, const NodeId& to) const
    {
        const QString id = statusOf(to).filter("\"MemberID\"").value(0).section(' ', -1);
        return etcdctl(from, {"move-leader", QString::number(id.toULongLong(), 16)}).contains("transferred");
    }

    // The result, or nothing if the outcome is unknown.
    std::string ask(const NodeId& node, const std::string& text) const
    {
        const std::uint64_t first = cluster->trace()->size();
        cluster->submit(command::AppendCommand{node, "you", {text}, {}, {}});
        std::optional<std::string> result;
        std::ignore = QTest::qWaitFor(
            [&] {
                forEach(first + 1, [&](const trace::Event& event) {
                    if (const auto* reply = std::get_if<trace::Responded>(&event.body);
                        reply && reply->client == "you")
                        result = reply->result;
                });
                return result.has_value();
            },
            patience);
        return result.value_or("");
    }

    bool writes(const NodeId& node, const std::string& text) const
    {
        return QTest::qWaitFor([&] { return ask(node, text) == "ok"; }, patience);
    }

    void forEach(std::uint64_t first, const std::function<void(const trace::Event&)>& take) const
    {
        cluster->trace()->forEach(first, cluster->trace()->size(),
                                  [&](const trace::Event& event) { return take(event), true; });
    }

    std::unique_ptr<OutsideCluster> cluster;
    QString failure;

private:
    static Options optionsFor(std::size_t nodes, const QStringList& program)
    {
        Options options;
        options.kind = Kind::Etcd;
        options.nodes = nodes;
        options.command = program;
        options.startTimeout = std::chrono::milliseconds(patience);
        return options;
    }

    QStringList statusOf(const NodeId& node) const
    {
        return etcdctl(node, {"endpoint", "status", "-w", "fields"}).split('\n', Qt::SkipEmptyParts);
    }

    QString etcdctl(const NodeId& node, const QStringList& arguments) const
    {
        const QStringList endpoints = m_notices.section('=', 1).section(' ', 0, 0).split(',');
        QProcess process;
        process.start("etcdctl",
                      QStringList{"--endpoints=" + endpoints.at(node.view().back() - '1')} + arguments);
        process.waitForFinished(patience);
        return process.readAll();
    }

    QString m_notices;
    Program m_program;
};

} // namespace

class TestEtcd : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aShortAppendBecomesIndependent()
    {
        etcd::StreamReader reader(true), receiver(true);
        std::vector<etcd::StreamReader::Frame> frames;
        for (const char byte : appendStream()) {
            reader.add({&byte, 1});
            if (const auto frame = reader.next())
                frames.push_back(*frame);
        }
        QCOMPARE(frames.size(), 3U);
        QVERIFY(frames[1].message.empty());
        receiver.add(frames[2].bytes);
        const auto append =
            std::get<AppendEntries>(etcd::decodeMessage(receiver.next().value().message, NodeId("S1")));
        QVERIFY(append.term == Term(2) && append.prevLogIndex == Index(5) && append.prevLogTerm == Term(2));
        QVERIFY(append.entries.size() == 1 && append.leaderCommit == Index(5));
    }

    void anEmptyAppendResponseOnlyTellsATerm()
    {
        const auto decoded = [](const char* hex) {
            return etcd::decodeMessage(QByteArray::fromHex(hex).toStdString(), NodeId("S1"));
        };
        const Message empty = decoded("0804 1002 1801 2003 2800 3000 5000");
        QVERIFY(kindOf(empty) == MessageKind::EntriesRejected && termOf(empty) == Term(3));
        QVERIFY(kindOf(decoded("0804 1002 1801 2003 2800 3005 5000")) == MessageKind::EntriesAccepted);
        QVERIFY(kindOf(decoded("0809 1002 1801 2003 2800 3000 5000")) == MessageKind::EntriesAccepted);
    }

    // With this delay, the old leader's heartbeats reach its successor while that is a candidate.
    void aMovedLeaderIsShown()
    {
        const Members members(3);
        QVERIFY2(members.cluster, qPrintable(members.failure));
        members.cluster->submit(command::Inflict{trace::fault::Delay{{}, {}, Duration(60'000), {}}});
        const NodeId first = members.agreedLeader(), next(first == NodeId("S1") ? "S2" : "S1");
        QVERIFY(!first.isEmpty());
        QVERIFY(QTest::qWaitFor([&] { return members.movesLeader(first, next); }, patience));
        QVERIFY(!members.agreedLeader(first).isEmpty());
        QVERIFY(check::checkTrace(*members.cluster->trace()).holds());
    }

    void damagedStreamsAreSurvived()
    {
        QRandomGenerator random(1);
        int unrecognized = 0, broken = 0;
        for (int round = 0; round < 3000; ++round) {
            std::string bytes = appendStream();
            bytes[random.generate() % bytes.size()] = static_cast<char>(random.generate());
            etcd::StreamReader reader(true);
            reader.add(bytes);
            while (const auto frame = reader.next())
                unrecognized += !frame->message.empty()
                        && trace::unrecognizedText(etcd::decodeMessage(frame->message, NodeId("S1")))
                    ? 1
                    : 0;
            broken += reader.isBroken() ? 1 : 0;
        }
        QVERIFY(unrecognized > 0 && broken > 0);
    }

    void aMemberThatCannotStartSaysWhy()
    {
        const Members members(3, {"sh", "-c", "echo no space left >&2; exit 1"});
        QTRY_VERIFY_WITH_TIMEOUT(members.failure.contains("no space left"), patience);
    }

    void oneMemberAnswersLikeOurStateMachine()
    {
        const Members members(1);
        QVERIFY2(members.cluster, qPrintable(members.failure));
        const NodeId node = members.agreedLeader();
        QCOMPARE(node, NodeId("S1"));
        QVERIFY(members.writes(node, "set x 1"));
        for (const auto& [text, result] : {std::pair("cas x 2 3", "error: x is 1, not 2"),
                                           {"cas x 1 a b", "ok"},
                                           {"get x", "a b"},
                                           {"del x", "ok"},
                                           {"del x", "error: no such key: x"},
                                           {"cas x 1 2", "error: no such key: x"}})
            QCOMPARE(members.ask(node, text).c_str(), result);
    }

    void faultsRaiseNoAlarmAndEtcdctlAgrees()
    {
        const Members members(3);
        QVERIFY2(members.cluster, qPrintable(members.failure));
        OutsideCluster& running = *members.cluster;
        const NodeId first = members.agreedLeader();
        QVERIFY(!first.isEmpty() && members.writes(first, "set x 1"));
        running.submit(command::AppendStream{{}, "stream", 10});
        running.submit(command::Inflict{trace::fault::Delay{{}, {}, Duration(20'000), Duration(15'000)}});
        running.submit(command::Inflict{trace::fault::Loss{{}, {}, 30'000}});
        std::vector<NodeId> others = running.trace()->header().nodes;
        std::erase(others, first);
        running.submit(command::Inflict{trace::fault::Partition{"isolate", {{first}, others}}});
        QVERIFY(members.ask(first, "set y 1") != "ok");
        QVERIFY(!members.agreedLeader(first).isEmpty());
        running.submit(command::HealAll{});
        QVERIFY(members.writes(first, "set x 2"));

        const NodeId second = members.agreedLeader();
        running.submit(command::KillNode{second});
        QVERIFY(!members.agreedLeader(second).isEmpty());
        running.submit(command::StartNode{second});
        QVERIFY(members.writes(second, "set x 3"));
        QVERIFY(!members.agreedLeader().isEmpty());

        bool hasEntry = false;
        members.forEach(1, [&](const trace::Event& event) {
            if (const auto* sent = std::get_if<trace::PacketSent>(&event.body))
                QVERIFY(!trace::unrecognizedText(sent->msg));
            if (const auto* appended = std::get_if<EntryAppended>(&event.body))
                hasEntry = hasEntry || (event.node == second && appended->entry->data == "set x 3");
        });
        QVERIFY(hasEntry);
        const check::Verdict verdict = check::checkTrace(*running.trace());
        QVERIFY2(verdict.holds(), verdict.holds() ? "" : verdict.violations.front().why.code.c_str());
        QVERIFY(verdict.judged.size() > 3);
    }
};

RAFTARIUM_TEST(TestEtcd, QCoreApplication)

} // namespace tst_etcd

#include "tst_etcd.moc"
