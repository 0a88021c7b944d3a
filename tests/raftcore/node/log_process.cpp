// SPDX-License-Identifier: MIT
// One node of a log of numbered records, for logprocesses.py. Each line of its input is a command.
// usage: log_process ID FILE ID=PORT… [join] [plain] [no-snapshots] [store] [large-batches] [record] [restore=FILE]
//        log_process link MICROSECONDS PORT…    prints the public ports of a DelayedLink, and runs it
#include "raftcore/node/client.h"
#include "raftcore/node/keyvaluemachine.h"
#include "tests/raftcore/node/delayedlink.h"

#include <QCoreApplication>

#include <atomic>
#include <cstring>
#include <iostream>
#include <thread>

namespace {

using namespace raft::client;
using namespace std::chrono_literals;
using raft::Index;

struct Record {
    std::uint32_t number = 0;
    std::array<char, 96> body{};

    static Record numbered(std::uint32_t number)
    {
        Record record{number};
        record.body.fill(static_cast<char>(number));
        return record;
    }
    static std::string serialize(const Record& record)
    {
        return {reinterpret_cast<const char*>(&record), sizeof record};
    }
    static std::optional<Record> deserialize(std::string_view bytes)
    {
        Record record;
        if (bytes.size() != sizeof record)
            qFatal("an entry is no record");
        std::memcpy(&record, bytes.data(), sizeof record);
        return record;
    }
};
using Node = Client<Record, Record>;

// For requests that are safe to repeat.
Accepted<Record> insist(const std::function<std::future<Response<Record>>()>& ask)
{
    for (const auto end = std::chrono::steady_clock::now() + 90s;; std::this_thread::sleep_for(10ms)) {
        Response<Record> response = ask().get();
        if (auto* accepted = std::get_if<Accepted<Record>>(&response))
            return std::move(*accepted);
        if (std::chrono::steady_clock::now() > end)
            qFatal("%s", std::string(codeOf(std::get<Rejected>(response).reason)).c_str());
    }
}

// A record's number is its serial, so another process can take over. Prints the last number of each accepted batch.
void append(Node& node, Index session, std::uint32_t next, std::uint32_t last)
{
    const std::size_t batchSize = QCoreApplication::arguments().contains(u"large-batches") ? 1'000 : 100;
    while (next <= last) {
        AppendEntries<Record> batch{.entries = {}, .session = InSession{session, next, next}};
        while (batch.entries.size() < batchSize && next <= last)
            batch.entries.push_back(Record::numbered(next++));
        insist([&] { return node.send(batch); });
        std::cout << next - 1 << '\n';
    }
}

// The number of records, if they are those from 1 on, whole and in order.
std::string readAll(Node& node)
{
    std::uint32_t count = 0;
    for (Index next = node.status().firstIndex;;) {
        const auto page = insist([&] { return node.send(IndexRange::toEnd(next, 10'000, 4U << 20U)); });
        if (page.lastIndex < next)
            return std::to_string(count);
        for (const auto& [index, term, record] : page.entries) {
            if (record && (record->number != ++count || record->body != Record::numbered(count).body))
                return "record " + std::to_string(record->number) + " in place of " + std::to_string(count);
        }
        next = page.lastIndex.next();
    }
}

// How many records each subscriber has got whole and in order. Any other record, or its end, makes it stand still.
std::deque<std::atomic<std::uint32_t>>& subscribers()
{
    static std::deque<std::atomic<std::uint32_t>> counts;
    return counts;
}

void subscribe(Node& node)
{
    node.subscribe(
        Index(1),
        [&count = subscribers().emplace_back(0), isWhole = true](const Response<Record>& response) mutable {
            const auto* batch = std::get_if<Accepted<Record>>(&response);
            for (std::size_t k = 0; batch != nullptr && k < batch->entries.size(); ++k) {
                const std::optional<Record>& record = batch->entries[k].value;
                isWhole = isWhole
                    && (!record
                        || (record->number == count + 1 && record->body == Record::numbered(count + 1).body));
                count += isWhole && record ? 1 : 0;
            }
        });
}

void catchUp(Node& node)
{
    const Index end = insist([&] { return node.send(CloseSession{}); }).lastIndex;
    while (node.status().appliedIndex < end)
        std::this_thread::sleep_for(1ms);
}

template <class T>
T nextWord()
{
    T word{};
    std::cin >> word;
    return word;
}

std::string carryOut(Node& node, const std::string& verb)
{
    if (verb == "open")
        return std::to_string(insist([&] { return node.send(OpenSession{}); }).lastIndex.value());
    if (verb == "read")
        return readAll(node);
    if (verb == "term")
        return node.status().isRunning ? std::to_string(node.status().term.value()) : "stopped";
    if (verb == "slowest")
        return std::to_string(std::ranges::min_element(subscribers())->load());
    if (verb == "backup") {
        const auto made = node.channel().backUp(QString::fromStdString(nextWord<std::string>()));
        return made ? "ok" : made.error().message;
    }
    if (verb == "append") {
        const Index session(nextWord<std::uint64_t>());
        const auto first = nextWord<std::uint32_t>();
        append(node, session, first, nextWord<std::uint32_t>());
    } else if (verb == "subscribe") {
        subscribe(node);
    } else if (verb == "catch-up") {
        catchUp(node);
    } else {
        const raft::NodeId id(nextWord<std::string>());
        AdminRequest request = TransferLeader{id};
        if (verb == "add")
            request = AddMember{id, {QHostAddress::LocalHost, nextWord<quint16>()}};
        else if (verb == "remove")
            request = RemoveMember{id};
        insist([&] { return node.administer(request); });
    }
    return "ok";
}

void runLink(const QStringList& arguments)
{
    std::vector<quint16> ports;
    for (const QString& port : arguments.mid(3))
        ports.push_back(port.toUShort());
    const raft::test::DelayedLink link(ports, std::chrono::microseconds(arguments.at(2).toInt()));
    for (const quint16 port : ports)
        std::cout << link.publicPort(port) << ' ';
    std::cout << '\n' << std::flush;
    nextWord<std::string>();
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.at(1) == u"link") {
        runLink(arguments);
        return 0;
    }
    raft::NodeOptions options{
        .id = raft::NodeId(arguments.at(1).toStdString()), .members = {}, .file = arguments.at(2)};
    options.joins = arguments.contains(u"join");
    if (arguments.contains(u"store"))
        options.stateMachine = [] { return std::make_unique<raft::KeyValueMachine>(); };
    if (arguments.contains(u"record"))
        options.recordings = QStringLiteral("recordings");
    if (arguments.contains(u"no-snapshots"))
        options.snapshotEntries = options.snapshotBytes = 0;
    for (const QString& setting : arguments.filter(u"=")) {
        const QString name = setting.section(u'=', 0, 0), value = setting.section(u'=', 1);
        if (name != u"restore")
            options.members[raft::NodeId(name.toStdString())] = {QHostAddress::LocalHost, value.toUShort()};
        else if (const auto restored = raft::RaftNode::restore(value, options); !restored)
            qFatal("%s", restored.error().message.c_str());
    }
    auto channel = raft::RaftNode::spinUp(options);
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    Node node(std::move(*channel));
    std::cout << std::unitbuf << "started\n";
    for (std::string verb; std::cin >> verb;)
        std::cout << carryOut(node, verb) << '\n';
}
