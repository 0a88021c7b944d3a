// SPDX-License-Identifier: MIT
// One node of a log of numbered records, for logprocesses.py. Each line of its input is a command.
// usage: log_process ID FILE ID=PORT… [join] [plain] [no-snapshots] [restore=FILE]
#include "raftcore/node/client.h"

#include <QCoreApplication>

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
    while (next <= last) {
        AppendEntries<Record> batch{.entries = {}, .session = InSession{session, next, next}};
        while (batch.entries.size() < 100 && next <= last)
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
        const auto page = insist([&] { return node.send(IndexRange::toEnd(next, 10'000)); });
        if (page.lastIndex < next)
            return std::to_string(count);
        for (const auto& [index, term, record] : page.entries) {
            if (record && (record->number != ++count || record->body != Record::numbered(count).body))
                return "record " + std::to_string(record->number) + " in place of " + std::to_string(count);
        }
        next = page.lastIndex.next();
    }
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
    if (verb == "backup") {
        const auto made = node.channel().backUp(QString::fromStdString(nextWord<std::string>()));
        return made ? "ok" : made.error().message;
    }
    if (verb == "append") {
        const Index session(nextWord<std::uint64_t>());
        const auto first = nextWord<std::uint32_t>();
        append(node, session, first, nextWord<std::uint32_t>());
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

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    raft::NodeOptions options{
        .id = raft::NodeId(arguments.at(1).toStdString()), .members = {}, .file = arguments.at(2)};
    options.joins = arguments.contains(u"join");
    options.plainLog = arguments.contains(u"plain");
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
