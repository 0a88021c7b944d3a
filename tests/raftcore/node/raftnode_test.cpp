// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/node/clientsession.h"
#include "raftcore/node/keyvaluemachine.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QUdpSocket>

#include <thread>

namespace raftnode_test {

using namespace raft;
using client::Accepted;
using client::Client;
using client::IndexRange;
using client::Rejected;
using client::Response;
using Append = client::AppendEntries<std::string>;
using Texts = Client<std::string>;

namespace {

// Ports that nobody has at this moment.
std::vector<quint16> freePorts(std::size_t count)
{
    std::vector<std::unique_ptr<QUdpSocket>> sockets;
    std::vector<quint16> ports;
    for (std::size_t k = 0; k < count; ++k) {
        sockets.push_back(std::make_unique<QUdpSocket>());
        sockets.back()->bind(QHostAddress(QHostAddress::LocalHost), 0, QAbstractSocket::DontShareAddress);
        ports.push_back(sockets.back()->localPort());
    }
    return ports;
}

NodeOptions optionsOf(std::size_t number, const std::vector<quint16>& ports)
{
    NodeOptions options;
    options.id = NodeId::numbered(number);
    for (std::size_t k = 0; k < ports.size(); ++k)
        options.members[NodeId::numbered(k + 1)] = UdpAddress{QHostAddress(QHostAddress::LocalHost), ports[k]};
    options.cluster = "test";
    options.file = NodeOptions::inMemory;
    options.stateMachine = [] { return std::make_unique<KeyValueMachine>(); };
    return options;
}

Texts node(NodeOptions options)
{
    auto channel = RaftNode::spinUp(std::move(options));
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    return Texts(std::move(channel.value()));
}

// A type of one's own.
struct Point {
    int x = 0, y = 0;
    friend bool operator==(const Point&, const Point&) = default;
};
struct PointSerializer {
    static std::string serialize(const Point& point) { return std::to_string(point.x) + "," + std::to_string(point.y); }
    static std::optional<Point> deserialize(std::string_view bytes)
    {
        Point point;
        const std::string text(bytes);
        return std::sscanf(text.c_str(), "%d,%d", &point.x, &point.y) == 2 ? std::optional(point) : std::nullopt;
    }
};
// Keeps the sum of what it is given.
class Sum final : public StateMachine {
public:
    ApplyResult apply(const Entry& entry) override
    {
        if (const auto point = PointSerializer::deserialize(entry.data))
            m_sum += point->x + point->y;
        return {std::to_string(m_sum), {}};
    }
    std::string query(std::string_view) const override { return std::to_string(m_sum); }
    bool isQuestion(std::string_view text) const override { return text == "sum"; }
    std::string snapshot() const override { return std::to_string(m_sum); }
    bool restore(std::string_view snapshot) override
    {
        m_sum = std::stoi(std::string(snapshot));
        return true;
    }
    std::vector<StateChange> contents() const override { return {{"sum", std::to_string(m_sum)}}; }
    std::uint64_t hash() const override { return static_cast<std::uint64_t>(m_sum); }
    std::unique_ptr<StateMachine> clone() const override { return std::make_unique<Sum>(*this); }

private:
    int m_sum = 0;
};

} // namespace

class RaftNodeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void twoNodesInOneProcessAnswerEachOthersClients();
    void plainThreadsAndCallbacksWork();
    void qtProgramsHearThroughContextsAndSignals();
    void typedEntriesAndOwnStateMachines();
    void aBatchOfASessionIsRetriedElsewhereAfterItsNodeDied();
    void aRefusedTrySaysNothingOfTheOthers();
    void readsOfAllModesSayWhatTheyAre();
    void restartedNodesKnowEverything();
    void lostFilesStopTheClusterUntilRecoveryIsForced();
    void requestsWithoutAMajorityAreRejectedInTime();
    void unusableOptionsAreErrorsInWords();
    void threeProcessesFormACluster();
};

void RaftNodeTest::twoNodesInOneProcessAnswerEachOthersClients()
{
    const auto ports = freePorts(2);
    Texts one = node(optionsOf(1, ports));
    Texts two = node(optionsOf(2, ports));
    const auto appended = one.send(Append{{"set x 1", "set y 2"}, {}, {}}).get();
    const auto* accepted = std::get_if<Accepted<std::string>>(&appended);
    QVERIFY(accepted != nullptr);
    QCOMPARE(accepted->entries.size(), std::size_t(2));
    QCOMPARE(accepted->entries[1].value.value(), std::string("set y 2"));
    QCOMPARE(accepted->entries[1].index.value(), accepted->lastIndex.value());
    const auto read = two.send(IndexRange{accepted->lastIndex, accepted->lastIndex}).get();
    const auto* range = std::get_if<Accepted<std::string>>(&read);
    QVERIFY(range != nullptr);
    QCOMPARE(range->entries.at(0).value.value(), std::string("set y 2"));
    const auto moved = two.send(Append{{"set z 1"}, Index(1), {}}).get();
    const auto* rejected = std::get_if<Rejected>(&moved);
    QVERIFY(rejected != nullptr && rejected->kind == Rejected::Class::Refused);
    QVERIFY(std::holds_alternative<why::LogMoved>(rejected->reason));
    const auto fine = two.send(Append{{"get x"}, accepted->lastIndex, {}}).get();
    QCOMPARE(std::get<Accepted<std::string>>(fine).result, std::string("1"));
}

void RaftNodeTest::plainThreadsAndCallbacksWork()
{
    Texts one = node(optionsOf(1, freePorts(1)));
    std::atomic<int> accepted{0};
    std::vector<std::thread> threads;
    for (int t = 0; t < 4; ++t) {
        threads.emplace_back([&one, &accepted] {
            for (int k = 0; k < 25; ++k) {
                if (std::holds_alternative<Accepted<std::string>>(one.send(Append{{"set x 1"}, {}, {}}).get()))
                    ++accepted;
            }
        });
    }
    for (std::thread& thread : threads)
        thread.join();
    QCOMPARE(accepted.load(), 100);
    std::promise<bool> called;
    one.send(IndexRange{Index(1), Index(101)},
             [&called](Response<std::string> response) { called.set_value(response.index() == 0); });
    QVERIFY(called.get_future().get());
}

void RaftNodeTest::qtProgramsHearThroughContextsAndSignals()
{
    Texts one = node(optionsOf(1, freePorts(1)));
    QThread* calledIn = nullptr;
    one.send(Append{{"set x 1"}, {}, {}}, this, [&](Response<std::string> response) {
        QVERIFY(std::holds_alternative<Accepted<std::string>>(response));
        calledIn = QThread::currentThread();
    });
    QTRY_VERIFY(calledIn == thread());
    quint64 answered = 0;
    connect(&one.channel(), &NodeChannel::answered, this, [&](quint64 request, const Answer& answer) {
        QVERIFY(std::holds_alternative<RequestAccepted>(answer));
        answered = request;
    });
    const quint64 request = one.channel().post(AppendRequest{{"get x"}, {}, {}});
    QTRY_COMPARE(answered, request);
}

void RaftNodeTest::typedEntriesAndOwnStateMachines()
{
    NodeOptions options = optionsOf(1, freePorts(1));
    options.stateMachine = [] { return std::make_unique<Sum>(); };
    auto channel = RaftNode::spinUp(options);
    QVERIFY(channel);
    Client<Point, PointSerializer> points(std::move(channel.value()));
    const auto response = points.send(client::AppendEntries<Point>{{{1, 2}, {3, 4}}, {}, {}}).get();
    const auto& accepted = std::get<Accepted<Point>>(response);
    QCOMPARE(accepted.result, std::string("3\n10"));
    QVERIFY(accepted.entries.at(1).value == Point({3, 4}));
    const auto range = points.send(IndexRange{Index(1), accepted.lastIndex}).get();
    QVERIFY(!std::get<Accepted<Point>>(range).entries.at(0).value); // the leader's own entry is no Point
}

void RaftNodeTest::aBatchOfASessionIsRetriedElsewhereAfterItsNodeDied()
{
    using Session = client::Session<std::string>;
    const auto ports = freePorts(3);
    std::optional<Texts> one = node(optionsOf(1, ports));
    Texts two = node(optionsOf(2, ports));
    Texts three = node(optionsOf(3, ports));
    auto opened = Session::open(*one);
    auto* session = std::get_if<Session>(&opened);
    QVERIFY(session != nullptr);
    QVERIFY(std::holds_alternative<Accepted<std::string>>(session->append(*one, {"set x 1"}).get()));
    std::uint64_t serial = 0;
    auto answer = session->append(*one, {"cas x 1 2", "get x"}, &serial);
    answer.wait();
    one.reset(); // dead, and its client never got the answer
    const auto again = session->retry(two, serial, {"cas x 1 2", "get x"}).get();
    const auto* accepted = std::get_if<Accepted<std::string>>(&again);
    QVERIFY(accepted != nullptr);
    QCOMPARE(accepted->result, std::string("ok\n2"));
    QVERIFY(accepted->lastIndex == std::get<Accepted<std::string>>(answer.get()).lastIndex);
    // Without a session the same words come too late.
    const auto third = three.send(Append{{"cas x 1 2"}, {}, {}}).get();
    QCOMPARE(std::get<Accepted<std::string>>(third).result, std::string("error: x is 2, not 1"));
    QVERIFY(std::holds_alternative<Accepted<std::string>>(session->close(three).get()));
    const auto closed = session->append(two, {"set x 3"}).get();
    QVERIFY(std::holds_alternative<Rejected>(closed));
    QVERIFY(std::holds_alternative<why::SessionUnknown>(std::get<Rejected>(closed).reason));
}

// "Refused" says: certainly not done. Of a batch that is under way twice, only the last refusal can say so.
void RaftNodeTest::aRefusedTrySaysNothingOfTheOthers()
{
    const auto ports = freePorts(3);
    const Texts alone = node(optionsOf(1, ports)); // nobody can lead
    client::Session<std::string> session(Index(7));
    std::uint64_t serial = 0;
    auto first = session.append(alone, {"set x 1"}, &serial);
    auto second = session.retry(alone, serial, {"set x 1"});
    const auto kindOf = [](std::future<client::Response<std::string>>& answer) { return std::get<Rejected>(answer.get()).kind; };
    QCOMPARE(kindOf(first), Rejected::Class::OutcomeUnknown);
    QCOMPARE(kindOf(second), Rejected::Class::Refused);
}

void RaftNodeTest::readsOfAllModesSayWhatTheyAre()
{
    const auto ports = freePorts(3);
    std::vector<Texts> nodes;
    for (std::size_t number = 1; number <= 3; ++number)
        nodes.push_back(node(optionsOf(number, ports)));
    const auto written = nodes[0].send(Append{{"set x 1"}, {}, {}}).get();
    const auto* accepted = std::get_if<Accepted<std::string>>(&written);
    QVERIFY(accepted != nullptr);
    for (Texts& each : nodes) {
        for (const ReadMode mode : {ReadMode::Log, ReadMode::ReadIndex, ReadMode::Lease}) {
            const auto response = each.send(client::Read{"get x", mode}).get();
            const auto* read = std::get_if<Accepted<std::string>>(&response);
            QVERIFY(read != nullptr);
            QCOMPARE(read->result, std::string("1"));
            QVERIFY(read->lastIndex >= accepted->lastIndex);
            const bool isSaid = read->mode == mode || (mode == ReadMode::Lease && read->mode == ReadMode::ReadIndex);
            QVERIFY(isSaid);
        }
        const auto local = each.send(client::Read{"get y", ReadMode::Local}).get();
        QVERIFY(std::get<Accepted<std::string>>(local).mode == ReadMode::Local);
        QCOMPARE(std::get<Accepted<std::string>>(local).result, std::string("error: no such key: y"));
        const auto command = each.send(client::Read{"del x", ReadMode::ReadIndex}).get();
        QVERIFY(std::holds_alternative<why::BadRequest>(std::get<Rejected>(command).reason));
    }
}

void RaftNodeTest::lostFilesStopTheClusterUntilRecoveryIsForced()
{
    const auto ports = freePorts(3);
    const auto replacement = [&](std::size_t number) {
        NodeOptions options = optionsOf(number, ports);
        options.lostFile = true;
        return node(options);
    };
    Texts survivor = node(optionsOf(1, ports));
    {
        const Texts two = node(optionsOf(2, ports)), three = node(optionsOf(3, ports));
        const auto reply = survivor.send(Append{{"set x 1"}, {}, {}}).get();
        QVERIFY(std::holds_alternative<Accepted<std::string>>(reply));
        QTRY_VERIFY(survivor.status().lastIndex >= std::get<0>(reply).lastIndex);
    }
    const Texts two = replacement(2), three = replacement(3);
    const auto read = [&] {
        const auto reply = survivor.send(Append{{"get x"}, {}, {}}).get();
        const auto* accepted = std::get_if<Accepted<std::string>>(&reply);
        return accepted != nullptr ? accepted->result : "rejected";
    };
    QCOMPARE(read(), std::string("rejected"));
    survivor.channel().forceRecovery();
    QTRY_COMPARE(read(), std::string("1"));
}

void RaftNodeTest::restartedNodesKnowEverything()
{
    QTemporaryDir place;
    const auto ports = freePorts(2);
    const auto start = [&](std::size_t number) {
        NodeOptions options = optionsOf(number, ports);
        options.file = place.filePath(QStringLiteral("S%1.db").arg(number));
        return node(options);
    };
    Index last;
    {
        Texts one = start(1);
        Texts two = start(2);
        last = std::get<Accepted<std::string>>(two.send(Append{{"set x 1"}, {}, {}}).get()).lastIndex;
    }
    Texts one = start(1);
    Texts two = start(2);
    const auto value = one.send(Append{{"get x"}, {}, {}}).get();
    QCOMPARE(std::get<Accepted<std::string>>(value).result, std::string("1"));
    const auto range = two.send(IndexRange{last, last}).get();
    QCOMPARE(std::get<Accepted<std::string>>(range).entries.at(0).value.value(), std::string("set x 1"));
}

void RaftNodeTest::requestsWithoutAMajorityAreRejectedInTime()
{
    NodeOptions options = optionsOf(1, freePorts(3));
    options.requestTimeout = Duration(400'000);
    std::future<Response<std::string>> late;
    {
        Texts one = node(options);
        const auto response = one.send(Append{{"set x 1"}, {}, {}}).get();
        const auto* rejected = std::get_if<Rejected>(&response);
        QVERIFY(rejected != nullptr && rejected->kind == Rejected::Class::Refused);
        QVERIFY(std::holds_alternative<why::NoLeader>(rejected->reason));
        late = one.send(Append{{"set x 2"}, {}, {}});
    }
    const auto response = late.get(); // the node is gone, the answer is not
    QVERIFY(std::holds_alternative<Rejected>(response));
}

void RaftNodeTest::unusableOptionsAreErrorsInWords()
{
    NodeOptions options = optionsOf(1, freePorts(2));
    options.id = NodeId("S9");
    QVERIFY(!RaftNode::spinUp(options));
    options = optionsOf(1, freePorts(2));
    options.members[NodeId("S2")].host = QHostAddress(QStringLiteral("192.0.2.1"));
    const auto noKey = RaftNode::spinUp(options);
    QVERIFY(!noKey && noKey.error().message.find("key") != std::string::npos);
    options = optionsOf(1, freePorts(2));
    options.heartbeatInterval = Duration(0);
    QVERIFY(!RaftNode::spinUp(options));
    options = optionsOf(1, freePorts(2));
    options.members[NodeId("S2")] = options.members[NodeId("S1")];
    QVERIFY(!RaftNode::spinUp(options));
    options = optionsOf(1, freePorts(1));
    options.file = QStringLiteral("/proc/no/such/place/S1.db");
    QVERIFY(!RaftNode::spinUp(options));
}

void RaftNodeTest::threeProcessesFormACluster()
{
    QTemporaryDir place;
    const auto ports = freePorts(3);
    std::vector<std::unique_ptr<QProcess>> processes;
    QStringList portTexts;
    for (const quint16 port : ports)
        portTexts.append(QString::number(port));
    for (int number = 1; number <= 3; ++number) {
        processes.push_back(std::make_unique<QProcess>());
        QProcess& process = *processes.back();
        process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process.start(testclass::buildPath("bin/node_process"),
                      QStringList{QString::number(number), place.filePath(QStringLiteral("S%1.db").arg(number))} +
                          portTexts);
        QVERIFY(process.waitForStarted());
    }
    const auto ask = [&](int number, const QByteArray& line) {
        QProcess& process = *processes[static_cast<std::size_t>(number - 1)];
        process.write(line + '\n');
        while (!process.canReadLine() && process.waitForReadyRead(20'000)) { }
        return process.readLine().trimmed();
    };
    QCOMPARE(ask(1, "set x 1"), QByteArray("ok"));
    QCOMPARE(ask(2, "get x"), QByteArray("1"));
    QCOMPARE(ask(3, "cas x 1 2"), QByteArray("ok"));
    processes[0]->kill();
    QVERIFY(processes[0]->waitForFinished());
    // Whoever led, the two that are left answer; what was passed on to the dead one is unknown, and is asked again.
    QByteArray answer;
    for (int attempt = 0; attempt < 5 && answer != "2"; ++attempt)
        answer = ask(2, "get x");
    QCOMPARE(answer, QByteArray("2"));
    for (const auto& process : processes) {
        process->closeWriteChannel();
        QVERIFY(process->state() == QProcess::NotRunning || process->waitForFinished(20'000));
    }
}

RAFTARIUM_TEST(RaftNodeTest, QCoreApplication)

} // namespace raftnode_test

#include "raftnode_test.moc"
