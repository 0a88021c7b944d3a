// SPDX-License-Identifier: MIT
#pragma once

#include <QTcpServer>

#include <functional>

namespace raft::outside::etcd {

// Listens on a member's advertised peer address, and passes each connection on to the member itself.
// Raft messages wait for a verdict; other requests, such as version checks, pass freely.
class PeerProxy : public QTcpServer {
public:
    struct Passage {
        QByteArray caller;        // the advertised URL of the member that connected
        bool isFromCaller;        // otherwise the message goes to it
        std::string_view message; // a raftpb.Message
    };
    using Offer = std::function<void(const Passage&, std::function<void(bool deliver)> verdict)>;

    PeerProxy(quint16 memberPort, Offer offer);

    void disconnectMember(); // discards whatever a dead member has left in its sockets

private:
    class Connection;
    void incomingConnection(qintptr descriptor) override;

    quint16 m_memberPort;
    Offer m_offer;
};

} // namespace raft::outside::etcd
