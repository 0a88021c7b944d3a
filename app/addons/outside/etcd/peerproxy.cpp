// SPDX-License-Identifier: MIT
#include "app/addons/outside/etcd/peerproxy.h"

#include "app/addons/outside/etcd/raftpb.h"

#include <QNetworkProxy>
#include <QPointer>
#include <QTcpSocket>

namespace raft::outside::etcd {

namespace {

constexpr qsizetype largestRequest = 512 << 20; // a snapshot waits in memory for its verdict

QByteArray httpField(const QByteArray& head, const char* name)
{
    for (const QByteArray& line : head.split('\n')) {
        if (line.toLower().startsWith(name))
            return line.mid(line.indexOf(':') + 1).trimmed();
    }
    return {};
}

// A snapshot's body is chunked, and begins with its message.
std::optional<std::string> snapshotMessage(const QByteArray& body)
{
    StreamReader reader(false);
    for (qsizetype at = 0, end = 0; (end = body.indexOf("\r\n", at)) >= 0;) {
        const qsizetype size = body.mid(at, end - at).toUInt(nullptr, 16);
        reader.add(body.mid(end + 2, size).toStdString());
        if (const auto frame = reader.next())
            return frame->message;
        at = end + size + 4;
    }
    return std::nullopt;
}

} // namespace

// Carries one request. A stream is requested with HTTP/1.0, so that its frames come without chunked encoding.
class PeerProxy::Connection : public QObject {
public:
    Connection(PeerProxy& proxy, qintptr descriptor) : QObject(&proxy), m_proxy(proxy)
    {
        m_member.setProxy(QNetworkProxy::NoProxy);
        m_caller.setSocketDescriptor(descriptor);
        m_caller.setSocketOption(QAbstractSocket::LowDelayOption, 1);
        connect(&m_caller, &QTcpSocket::readyRead, this, &Connection::readRequest);
        connect(&m_caller, &QTcpSocket::disconnected, this, &QObject::deleteLater);
        connect(&m_member, &QTcpSocket::readyRead, this, &Connection::readResponse);
        connect(&m_member, &QTcpSocket::errorOccurred, this, &Connection::finish, Qt::QueuedConnection);
    }
    ~Connection() override
    {
        m_caller.disconnect(this);
        m_member.disconnect(this);
    }

    // Messages that are on their way still arrive.
    void finish()
    {
        m_isFinished = true;
        m_member.abort();
        if (m_waiting == 0)
            m_caller.disconnectFromHost();
    }

private:
    void readRequest()
    {
        if (m_isPassing) {
            write(m_member, m_caller.readAll());
            return;
        }
        m_request += m_caller.readAll();
        if (m_request.size() > (m_head.isEmpty() ? 16 << 20 : largestRequest))
            m_caller.abort();
        if (const qsizetype end = m_head.isEmpty() ? m_request.indexOf("\r\n\r\n") : -1; end >= 0) {
            m_head = m_request.left(end + 2);
            m_request.remove(0, end + 4);
            m_callerUrl = httpField(m_head, "x-peerurls:");
        }
        if (m_head.isEmpty() || m_waiting > 0 || m_isFinished)
            return;
        if (m_head.startsWith("POST /raft ")) {
            if (m_request.size() >= httpField(m_head, "content-length:").toLongLong())
                offerRequest(m_request.toStdString());
        } else if (m_head.startsWith("POST /raft/snapshot ")) {
            if (const auto message = snapshotMessage(m_request))
                offerRequest(*message);
        } else {
            if (m_head.startsWith("GET /raft/stream/")) {
                m_stream.emplace(m_head.startsWith("GET /raft/stream/msgapp"));
                m_head.replace(" HTTP/1.1\r\n", " HTTP/1.0\r\n");
            }
            passRequest();
        }
    }

    void passRequest()
    {
        m_isPassing = true;
        m_member.connectToHost(QHostAddress::LocalHost, m_proxy.m_memberPort);
        write(m_member, m_head + "Connection: close\r\n\r\n" + std::exchange(m_request, {}));
    }

    void offerRequest(const std::string& message)
    {
        offer(true, message, [this](bool deliver) {
            if (!deliver)
                finish();
            else if (!m_isPassing && !m_isFinished)
                passRequest();
        });
    }

    void readResponse()
    {
        while (m_stream && !m_hasResponseHead) {
            if (!m_member.canReadLine())
                return;
            const QByteArray line = m_member.readLine();
            write(m_caller, line);
            m_hasResponseHead = line == "\r\n";
            if (line.startsWith("HTTP/") && !line.contains(" 200 "))
                m_stream.reset();
        }
        if (!m_stream) {
            write(m_caller, m_member.readAll());
            return;
        }
        m_stream->add(m_member.readAll().toStdString());
        while (const auto frame = m_stream->next()) {
            const auto pass = [this, bytes = QByteArray::fromStdString(frame->bytes)](bool deliver) {
                if (deliver)
                    write(m_caller, bytes);
            };
            if (frame->message.empty())
                pass(true);
            else
                offer(false, frame->message, pass);
        }
        if (m_stream->isBroken())
            finish();
    }

    void offer(bool isFromCaller, std::string_view message, const std::function<void(bool)>& then)
    {
        ++m_waiting;
        m_proxy.m_offer({m_callerUrl, isFromCaller, message},
                        [this, alive = QPointer<QObject>(this), then](bool deliver) {
                            if (!alive)
                                return;
                            m_waiting = std::max(m_waiting - 1, 0); // a duplicate has a verdict of its own
                            then(deliver);
                            if (m_isFinished)
                                finish();
                        });
    }

    static void write(QTcpSocket& socket, const QByteArray& bytes)
    {
        if (socket.isWritable())
            socket.write(bytes);
    }

    PeerProxy& m_proxy;
    QTcpSocket m_caller, m_member;
    QByteArray m_head, m_request, m_callerUrl;
    std::optional<StreamReader> m_stream;
    int m_waiting = 0; // messages without a verdict
    bool m_isPassing = false, m_hasResponseHead = false, m_isFinished = false;
};

PeerProxy::PeerProxy(quint16 memberPort, Offer offer) : m_memberPort(memberPort), m_offer(std::move(offer))
{
    setProxy(QNetworkProxy::NoProxy);
}

void PeerProxy::incomingConnection(qintptr descriptor)
{
    new Connection(*this, descriptor);
}

void PeerProxy::disconnectMember()
{
    for (QObject* child : children()) {
        if (auto* connection = dynamic_cast<Connection*>(child))
            connection->finish();
    }
}

} // namespace raft::outside::etcd
