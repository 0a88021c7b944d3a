// SPDX-License-Identifier: MIT
// One durable member of a plain log, in a process that etcd/failover.py can kill. That file describes the
// commands on the input and their replies.
#include "raftcore/node/client.h"

#include <QCoreApplication>

#include <iostream>
#include <mutex>

namespace {

using namespace raft::client;
using Node = Client<std::string>;

// The main thread and the node's thread both reply.
void say(const std::string& line)
{
    static std::mutex mutex;
    const std::scoped_lock lock(mutex);
    std::cout << line << '\n' << std::flush;
}

void sendWrite(Node& node, const std::string& value)
{
    node.send(AppendEntries<std::string>{{value}}, [value](const Response<std::string>& response) {
        if (const auto* rejected = std::get_if<Rejected>(&response))
            say("failed " + value + ' ' + std::string(codeOf(rejected->reason)));
        else
            say("accepted " + value);
    });
}

void sayStatus(const Node& node)
{
    const raft::NodeStatus status = node.status();
    say("status " + node.channel().node().toString() + ' ' + (status.leader ? status.leader->toString() : "0")
        + ' ' + std::to_string(status.commitIndex.value()));
}

void sayLog(Node& node)
{
    const auto response = node.send(IndexRange::toEnd(raft::Index(1))).get();
    if (const auto* rejected = std::get_if<Rejected>(&response))
        qFatal("cannot read the log: %s", std::string(codeOf(rejected->reason)).c_str());
    std::string line = "log";
    for (const auto& entry : std::get<Accepted<std::string>>(response).entries) {
        if (entry.value)
            line += ' ' + *entry.value;
    }
    say(line);
}

} // namespace

int main(int argc, char** argv)
{
    using std::chrono::milliseconds;
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() != 10) {
        std::cerr << "usage: bench_failover NUMBER FILE HEARTBEAT_MS MIN_ELECTION_MS MAX_ELECTION_MS "
                     "REQUEST_MS PORT PORT PORT\n";
        return 2;
    }
    raft::NodeOptions options;
    options.id = raft::NodeId::numbered(arguments[1].toULongLong());
    options.file = arguments[2];
    options.heartbeatInterval = milliseconds(arguments[3].toInt());
    options.electionTimeoutMin = milliseconds(arguments[4].toInt());
    options.electionTimeoutMax = milliseconds(arguments[5].toInt());
    options.requestTimeout = milliseconds(arguments[6].toInt());
    for (const QString& port : arguments.mid(7))
        options.members.emplace(raft::NodeId::numbered(options.members.size() + 1),
                                raft::UdpAddress{QHostAddress::LocalHost, port.toUShort()});
    auto channel = raft::RaftNode::spinUp(options);
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    Node node(std::move(*channel));

    std::cin.tie(nullptr); // Otherwise, each read would flush std::cout without the lock.
    for (std::string verb, value; std::cin >> verb;) {
        if (verb == "write" && std::cin >> value)
            sendWrite(node, value);
        else if (verb == "status")
            sayStatus(node);
        else if (verb == "log")
            sayLog(node);
        else
            qFatal("unknown command: %s", verb.c_str());
    }
}
