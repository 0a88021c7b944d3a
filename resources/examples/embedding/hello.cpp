// SPDX-License-Identifier: MIT
#include "raftcore/node/client.h"

#include <QCoreApplication>
#include <iostream>

int main(int argc, char** argv)
{
    using namespace raft::client;
    const QCoreApplication application(argc, argv);
    const raft::NodeId me("S1");
    auto channel =
        raft::RaftNode::spinUp({.id = me, .members = {{me, {QHostAddress::LocalHost}}}, .file = "hello.db"});
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    Client<std::string> node(std::move(*channel));

    const auto response = node.send(AppendEntries<std::string>{{"hello"}}).get();
    if (const auto* accepted = std::get_if<Accepted<std::string>>(&response))
        std::cout << "Committed at index " << accepted->lastIndex.value() << '\n';
}
