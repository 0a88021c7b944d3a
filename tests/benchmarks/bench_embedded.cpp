// SPDX-License-Identifier: MIT
// Prints how many entries a second three durable embedded nodes commit. With "large" for SECONDS, it fills them with
// 30,000 values of 7 kB instead, and prints the longest wait in milliseconds. With "floor", it prints the
// microseconds that no commit can be faster than. etcd/compare.py runs it beside etcd. With BYTES and a place for the
// client, the nodes talk through bench_link.
#include "raftcore/node/client.h"
#include "raftcore/node/keyvaluemachine.h"

#include <QCoreApplication>
#include <QFile>
#include <QTemporaryDir>

#include <atomic>
#include <barrier>
#include <iostream>
#include <thread>

#include <unistd.h>

namespace {

// An election or a rejection is a failure here, since nothing is wrong with the cluster.
int fillLargeState(raft::client::Client<std::string>& leader, int clients)
{
    using Clock = std::chrono::steady_clock;
    const raft::Term term = leader.status().term;
    std::atomic<int> sent = 0, rejected = 0;
    std::vector<Clock::duration> longest(static_cast<std::size_t>(clients));
    std::vector<std::jthread> threads;
    threads.reserve(longest.size());
    for (Clock::duration& wait : longest) {
        threads.emplace_back([&] {
            for (int key = sent++; key < 30'000; key = sent++) {
                const std::string command = "set key" + std::to_string(key) + ' ' + std::string(7'000, 'v');
                const auto began = Clock::now();
                const auto response = leader.send(raft::client::AppendEntries<std::string>{{command}}).get();
                wait = std::max(wait, Clock::now() - began);
                rejected += std::holds_alternative<raft::client::Rejected>(response) ? 1 : 0;
            }
        });
    }
    threads.clear();
    std::cout << std::chrono::duration<double, std::milli>(std::ranges::max(longest)).count() << '\n';
    const auto elections = leader.status().term.value() - term.value();
    if (rejected == 0 && elections == 0)
        return 0;
    std::cerr << rejected << " writes were rejected, and the term rose by " << elections << '\n';
    return 1;
}

constexpr int floorRounds = 2'000;

// The mean time of a round, while `threads` threads run `rounds` at once.
double microsecondsPerRound(int threads, const std::function<void(int thread)>& rounds)
{
    const auto began = std::chrono::steady_clock::now();
    {
        std::vector<std::jthread> running;
        running.reserve(static_cast<std::size_t>(threads));
        for (int thread = 0; thread < threads; ++thread)
            running.emplace_back(rounds, thread);
    }
    return std::chrono::duration<double, std::micro>(std::chrono::steady_clock::now() - began).count()
        / floorRounds;
}

// One round trip of a datagram between two threads, and one fsync of what a small transaction writes: with the disk
// alone, and with as many writers as there are nodes on it.
void printFloor(const QTemporaryDir& directory, const std::array<quint16, 2>& ports)
{
    const auto sync = [&](int thread) {
        QFile file(directory.filePath(QString::number(thread)));
        if (!file.open(QIODevice::ReadWrite | QIODevice::Unbuffered))
            qFatal("%s", qPrintable(file.errorString()));
        const QByteArray frames(8'240, 'x');
        for (int round = 0; round < floorRounds; ++round) {
            file.write(frames);
            ::fdatasync(file.handle());
        }
    };
    microsecondsPerRound(3,
                         sync); // From here on, the files are overwritten in place, as a write-ahead log is.
    std::barrier bound(2);
    const double roundTrip = microsecondsPerRound(2, [&](int thread) {
        QUdpSocket socket;
        socket.bind(QHostAddress::LocalHost, ports.at(static_cast<std::size_t>(thread)));
        bound.arrive_and_wait();
        std::array<char, 300> bytes{};
        for (int half = 0; half < 2 * floorRounds; ++half) {
            if (half % 2 == thread)
                socket.writeDatagram(bytes.data(), bytes.size(), QHostAddress::LocalHost,
                                     ports.at(thread == 0 ? 1 : 0));
            else if (!socket.waitForReadyRead() || socket.readDatagram(bytes.data(), bytes.size()) < 0)
                qFatal("%s", qPrintable(socket.errorString()));
        }
    });
    std::cout << roundTrip << ' ' << microsecondsPerRound(1, sync) << ' ' << microsecondsPerRound(3, sync)
              << '\n';
}

} // namespace

int main(int argc, char** argv)
{
    using namespace std::chrono_literals;
    using namespace raft::client;
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() != 6 && arguments.size() != 8) {
        std::cerr << "usage: bench_embedded OUTSTANDING SECONDS|large|floor PORT PORT PORT [BYTES "
                     "leader|follower]\n";
        return 2;
    }
    const QTemporaryDir directory;
    if (arguments[2] == QLatin1String("floor")) {
        printFloor(directory, {arguments[3].toUShort(), arguments[4].toUShort()});
        return 0;
    }
    const bool isFar = arguments.size() == 8;
    const QHostAddress ownHost(isFar ? QStringLiteral("10.0.0.1") : QStringLiteral("127.0.0.1"));
    const QHostAddress otherHost = isFar ? QHostAddress(QStringLiteral("10.0.0.2")) : ownHost;
    raft::NodeOptions options;
    options.key = "the key of a benchmark";
    for (const QString& port : arguments.mid(3, 3))
        options.members.emplace(raft::NodeId::numbered(options.members.size() + 1),
                                raft::UdpAddress{otherHost, port.toUShort()});
    options.electionTimeoutMin = 1s; // the timers and the snapshot interval are etcd's defaults
    options.electionTimeoutMax = 2s;
    options.heartbeatInterval = 100ms;
    options.snapshotEntries = 100'000;
    options.keptEntries = 5'000;
    options.stateMachine = [] { return std::make_unique<raft::KeyValueMachine>(); };

    std::map<raft::NodeId, Client<std::string>> nodes;
    for (const auto& member : options.members) {
        options.id = member.first;
        options.file = directory.filePath(QString::fromStdString(options.id.toString() + ".db"));
        raft::NodeOptions own = options;
        own.members[own.id].host = ownHost;
        auto channel = raft::RaftNode::spinUp(own);
        if (!channel)
            qFatal("%s", channel.error().message.c_str());
        nodes.emplace(options.id, std::move(*channel));
    }
    std::optional<raft::NodeId> elected;
    for (; !elected; elected = nodes.at(options.id).status().leader)
        std::this_thread::sleep_for(10ms);
    Client<std::string>& leader = nodes.at(*elected);
    if (arguments[2] == QLatin1String("large"))
        return fillLargeState(leader, arguments[1].toInt());

    const auto follower =
        std::ranges::find_if(nodes, [&](const auto& node) { return node.first != *elected; });
    Client<std::string>& asked =
        isFar && arguments[7] == QLatin1String("follower") ? follower->second : leader;
    const std::string value(isFar ? arguments[6].toUInt() : 16, 'v');
    std::atomic<std::uint64_t> sent = 0, committed = 0, rejected = 0;
    std::atomic<int> outstanding = arguments[1].toInt();
    std::atomic<bool> isOver = false;
    const std::function<void()> put = [&] {
        const std::string command = "set key" + std::to_string(sent++ % 1'000) + ' ' + value;
        asked.send(AppendEntries<std::string>{{command}}, [&](const Response<std::string>& response) {
            ++(std::holds_alternative<Accepted<std::string>>(response) ? committed : rejected);
            if (isOver)
                --outstanding;
            else
                put();
        });
    };
    for (int k = 0; k < outstanding; ++k)
        put();
    std::this_thread::sleep_for(isFar ? 2s : 1s); // to warm up
    committed = 0;
    const auto began = std::chrono::steady_clock::now();
    std::this_thread::sleep_for(std::chrono::seconds(arguments[2].toInt()));
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
    std::cout << static_cast<double>(committed) / took.count() << '\n';
    isOver = true;
    while (outstanding > 0)
        std::this_thread::sleep_for(1ms);
    if (rejected > 0)
        std::cerr << rejected << " of our writes were rejected\n";
}
