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
        raft::RaftNode::spinUp({.id = me, .members = {{me, {QHostAddress::LocalHost}}}, .file = "S1.db"});
    if (!channel)
        qFatal("%s", channel.error().message.c_str());
    Client<std::string> node(std::move(*channel));
    node.send(AppendEntries<std::string>{{"set color green"}}).wait();
    std::cout << std::get<Accepted<std::string>>(node.send(Read{"get color"}).get()).result << '\n';
}
