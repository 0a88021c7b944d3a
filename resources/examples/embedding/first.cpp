// SPDX-License-Identifier: MIT
#include "raftcore/node/client.h"

#include <QCoreApplication>
#include <iostream>
#include <sstream>

struct Payment {
    std::string payee;
    int cents = 0;

    static std::string serialize(const Payment& p) { return std::to_string(p.cents) + ' ' + p.payee; }
    static std::optional<Payment> deserialize(std::string_view bytes)
    {
        Payment p;
        std::istringstream in{std::string(bytes)};
        return std::getline(in >> p.cents >> std::ws, p.payee) ? std::optional(p) : std::nullopt;
    }
};

int main(int argc, char** argv)
{
    using namespace raft::client;
    const QCoreApplication application(argc, argv);
    const std::map<raft::NodeId, raft::UdpAddress> members{
        {raft::NodeId("S1"), {QHostAddress::LocalHost, 7011}},
        {raft::NodeId("S2"), {QHostAddress::LocalHost, 7012}},
        {raft::NodeId("S3"), {QHostAddress::LocalHost, 7013}}};

    std::vector<Client<Payment, Payment>> nodes;
    for (const auto& [id, address] : members) {
        const QString file = QString::fromStdString(id.toString() + ".db");
        auto channel = raft::RaftNode::spinUp({.id = id, .members = members, .file = file});
        if (!channel)
            qFatal("%s", channel.error().message.c_str());
        nodes.emplace_back(std::move(*channel));
    }

    nodes[0].send(AppendEntries<Payment>{{{"the bakery", 450}}}).wait();
    const auto response = nodes[2].send(IndexRange::toEnd(raft::Index(1))).get();
    for (const auto& entry : std::get<Accepted<Payment>>(response).entries) {
        if (entry.value)
            std::cout << entry.value->cents << " cents to " << entry.value->payee << '\n';
    }
}
