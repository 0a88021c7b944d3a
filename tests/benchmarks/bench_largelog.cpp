// SPDX-License-Identifier: MIT
// What a large log costs a cluster: adding a member, and reading while a program appends.
// usage: bench_largelog [add] [loss] [writer] [subscribers] [range]
#include "raftcore/node/client.h"
#include "tests/raftcore/node/delayedlink.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <atomic>
#include <cstdio>

namespace {

using namespace raft::client;
using namespace std::chrono_literals;
using raft::Index;
using raft::NodeId;
using Clock = std::chrono::steady_clock;
using Append = AppendEntries<std::string>;

std::atomic<int> decodingMicroseconds = 0; // for each entry that is longer than a note

struct SlowText {
    static std::string serialize(const std::string& text) { return text; }
    static std::optional<std::string> deserialize(std::string_view bytes)
    {
        const auto end =
            Clock::now() + std::chrono::microseconds(bytes == "note" ? 0 : decodingMicroseconds.load());
        while (Clock::now() < end) { }
        return std::string(bytes);
    }
};
using Node = Client<std::string, SlowText>;

double secondsSince(Clock::time_point start)
{
    return std::chrono::duration<double>(Clock::now() - start).count();
}

Accepted<std::string> accepted(std::future<Response<std::string>> future)
{
    Response<std::string> response = future.get();
    if (const auto* rejected = std::get_if<Rejected>(&response))
        qFatal("%s", std::string(codeOf(rejected->reason)).c_str());
    return std::get<Accepted<std::string>>(std::move(response));
}

bool waitFor(const std::function<bool()>& holds)
{
    const auto end = Clock::now() + 100s;
    while (!holds() && Clock::now() < end)
        std::this_thread::sleep_for(1ms);
    return holds();
}

struct Cluster {
    QTemporaryDir place;
    std::vector<quint16> ports;
    std::vector<Node> nodes;

    Cluster()
    {
        for (std::array<raft::UdpPort, 3> probes; raft::UdpPort& probe : probes)
            ports.push_back(probe.bind(QHostAddress::LocalHost, 0)->port);
    }

    // Of the next node.
    [[nodiscard]] raft::NodeOptions options(std::size_t members) const
    {
        raft::NodeOptions options{.id = NodeId::numbered(nodes.size() + 1), .members = {}};
        options.file = place.filePath(QString::number(nodes.size()));
        for (std::size_t k = 0; k < members; ++k)
            options.members[NodeId::numbered(k + 1)] = {QHostAddress::LocalHost, ports.at(k)};
        return options;
    }

    Node start(const raft::NodeOptions& options)
    {
        auto channel = raft::RaftNode::spinUp(options);
        if (!channel)
            qFatal("%s", channel.error().message.c_str());
        return nodes.emplace_back(std::move(*channel));
    }

    Node startThree()
    {
        while (nodes.size() < 3)
            start(options(3));
        accepted(nodes[0].administer(TransferLeader{NodeId("S1")}));
        return nodes[0];
    }
};

void fill(Node& node, std::size_t entries, std::size_t bytes)
{
    const Append batch{std::vector(std::min<std::size_t>(4'000, 1'000'000 / bytes), std::string(bytes, 'x'))};
    for (std::size_t done = 0; done < entries; done += batch.entries.size())
        accepted(node.send(batch));
}

// The writer appends 6 MB/s, and trims the log to its first size once a second.
double secondsToAdd(std::size_t megabytes, std::chrono::microseconds roundTrip, bool hasWriter,
                    unsigned lossPercent = 0)
{
    Cluster cluster;
    const raft::test::DelayedLink link(cluster.ports, roundTrip / 2, lossPercent);
    raft::NodeOptions options = cluster.options(1);
    options.datagramSize = 1'200;
    options.log = [](const std::string&) { };
    Node first = cluster.start(options);
    const std::size_t entries = megabytes * 1'000;
    fill(first, entries, 1'000);
    first.channel().takeSnapshot();
    std::this_thread::sleep_for(2s);
    const std::jthread writer([&](const std::stop_token& stop) {
        const Append batch{std::vector(60, std::string(1'000, 'y'))};
        const auto start = Clock::now();
        for (int round = 1; hasWriter && !stop.stop_requested(); ++round) {
            const Index last = accepted(first.send(batch)).lastIndex;
            if (round % 100 == 0)
                first.trim(Index(last.value() - entries));
            std::this_thread::sleep_until(start + round * 10ms);
        }
    });

    options = cluster.options(2);
    options.datagramSize = 1'200;
    options.joins = true;
    options.members[NodeId("S1")].port = link.publicPort(cluster.ports[0]);
    cluster.start(options);
    const AddMember add{options.id, {QHostAddress::LocalHost, link.publicPort(cluster.ports[1])}};
    const auto start = Clock::now();
    if (!waitFor([&] { return first.administer(add).get().index() == 0; }))
        std::printf("The member has not joined.\n");
    return secondsSince(start);
}

void measureAdding(std::size_t megabytes, bool hasWriter)
{
    const double plain = secondsToAdd(megabytes, hasWriter ? 10ms : 0ms, false);
    const double hindered = secondsToAdd(megabytes, 10ms, hasWriter);
    std::printf("Add a member to %zu MB: %.1f s %s, %.1f s without; ratio %.1f\n", megabytes, hindered,
                hasWriter ? "with a writer" : "with a round trip of 10 ms", plain, hindered / plain);
}

double longestAppendMs(Node& node, const std::function<void()>& meanwhile)
{
    double longest = 0;
    std::atomic<bool> isOver = false;
    std::thread writer([&] {
        while (!isOver) {
            const auto sent = Clock::now();
            accepted(node.send(Append{{"note"}}));
            longest = std::max(longest, secondsSince(sent) * 1'000);
        }
    });
    meanwhile();
    isOver = true;
    writer.join();
    return longest;
}

void measureReading(Node& node, const char* name, const std::function<void()>& read)
{
    const raft::Term term = node.status().term;
    const auto start = Clock::now();
    const double longest = longestAppendMs(node, read);
    const double seconds = secondsSince(start);
    const double idle = longestAppendMs(node, [] { std::this_thread::sleep_for(2s); });
    std::printf("%s: %.1f s; longest append %.0f ms, %.0f ms without; ratio %.1f%s\n", name, seconds, longest,
                idle, longest / idle, node.status().term == term ? "" : "; the leader changed");
}

void measureSubscribers()
{
    constexpr std::size_t entries = 30'000;
    Cluster cluster;
    Node leader = cluster.startThree();
    fill(leader, entries, 10'000);
    std::this_thread::sleep_for(8s); // for the snapshots
    const auto catchUp = [&leader] {
        const auto read = std::make_shared<std::atomic<std::size_t>>(0);
        std::array<quint64, 4> subscriptions{};
        for (quint64& subscription : subscriptions) {
            subscription = leader.subscribe(Index(1), [read](const Response<std::string>& response) {
                if (const auto* batch = std::get_if<Accepted<std::string>>(&response))
                    *read +=
                        static_cast<std::size_t>(std::ranges::count_if(batch->entries, [](const auto& entry) {
                            return entry.value && entry.value != "note";
                        }));
            });
        }
        if (!waitFor([&] { return *read == subscriptions.size() * entries; }))
            std::printf("The subscribers have not caught up.\n");
        for (const quint64 subscription : subscriptions)
            leader.unsubscribe(subscription);
    };
    measureReading(leader, "Four subscribers read 300 MB", catchUp);
    decodingMicroseconds = 200;
    measureReading(leader, "The same with 0.2 ms to decode an entry", catchUp);
    decodingMicroseconds = 0;
}

void measureRange()
{
    Cluster cluster;
    Node leader = cluster.startThree();
    fill(leader, 1'000'000, 100);
    std::this_thread::sleep_for(8s);
    measureReading(leader, "One range reads a million entries",
                   [&] { accepted(leader.send(IndexRange::toEnd(Index(1)))); });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const auto isWanted = [argc](const char* name) {
        return argc == 1 || QCoreApplication::arguments().contains(QLatin1String(name));
    };
    if (isWanted("add"))
        measureAdding(30, false);
    if (isWanted("loss"))
        std::printf("Add a member to 30 MB: %.1f s with a round trip of 30 ms and 1%% loss\n",
                    secondsToAdd(30, 30ms, false, 1));
    if (isWanted("writer"))
        measureAdding(150, true);
    if (isWanted("subscribers"))
        measureSubscribers();
    if (isWanted("range"))
        measureRange();
}
