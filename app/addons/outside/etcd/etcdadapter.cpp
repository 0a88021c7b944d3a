// SPDX-License-Identifier: MIT
#include "app/addons/outside/etcd/peerproxy.h"
#include "app/addons/outside/etcd/raftpb.h"
#include "app/addons/outside/host/adapter.h"
#include "app/addons/outside/host/child.h"
#include "raftcore/node/keyvaluemachine.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QNetworkProxy>
#include <QStandardPaths>
#include <QTcpSocket>
#include <QTimer>

namespace raft::outside {

namespace etcd {
namespace {

QString loopbackUrl(quint16 port)
{
    return QStringLiteral("http://127.0.0.1:%1").arg(port);
}

// A command as a call to etcd's JSON gateway. Each reply reveals the key's earlier value, where that matters.
struct GatewayCall {
    QByteArray path, body;
    QByteArray key{}, expected{};
};

GatewayCall gatewayCall(const QByteArray& command)
{
    const QByteArrayList words = command.split(' ');
    const QByteArray verb = words.value(0), key = words.value(1);
    const auto field = [](const char* name, const QByteArray& value) -> QByteArray {
        return '"' + QByteArray(name) + "\":\"" + value.toBase64() + '"';
    };
    const QByteArray prefix = QByteArrayView(keyPrefix).toByteArray(), keyField = field("key", prefix + key);
    const auto put = [&](qsizetype firstWord) -> QByteArray {
        return '{' + keyField + ',' + field("value", words.mid(firstWord).join(' ')) + '}';
    };
    Entry entry;
    entry.data = command.toStdString();
    const std::string onEmptyStore = KeyValueMachine().apply(entry).text;
    if (onEmptyStore != "ok" && !onEmptyStore.starts_with("error: no such key")) // any text can be appended
        return {"kv/put", '{' + field("key", prefix) + ',' + field("value", command) + '}'};
    if (verb == "set")
        return {"kv/put", put(2), key};
    if (verb == "get")
        return {"kv/range", '{' + keyField + '}', key};
    if (verb == "del")
        return {"kv/deleterange", '{' + keyField + R"(,"prev_kv":true})", key};
    return {"kv/txn",
            R"({"compare":[{"target":"VALUE",)" + keyField + ',' + field("value", words.value(2))
                + R"(}],"success":[{"request_put":)" + put(3) + R"(}],"failure":[{"request_range":{)"
                + keyField + "}}]}",
            key, words.value(2)};
}

// Our own state machine words the result, given the value that etcd found.
std::string gatewayResult(const std::string& command, const GatewayCall& call, const QJsonDocument& reply)
{
    KeyValueMachine machine;
    if (reply[u"succeeded"].toBool())
        machine.load({{call.key.toStdString(), call.expected.toStdString()}});
    for (const QJsonValue& pair :
         {reply[u"kvs"][0], reply[u"prev_kvs"][0], reply[u"responses"][0][u"response_range"][u"kvs"][0]}) {
        if (pair.isObject())
            machine.load({{call.key.toStdString(),
                           QByteArray::fromBase64(pair[u"value"].toString().toLatin1()).toStdString()}});
    }
    Entry entry;
    entry.data = command;
    return machine.apply(entry).text;
}

class EtcdAdapter : public Adapter {
    Q_DECLARE_TR_FUNCTIONS(raft::outside::etcd::EtcdAdapter)

public:
    explicit EtcdAdapter(Host& host) : m_host(host) { }

    Result<Ok> launch() override
    {
        const Options& options = m_host.options();
        m_command = options.command;
        if (m_command.isEmpty() || m_command.front().startsWith(u'-')) {
            m_command.prepend(QStringLiteral("etcd"));
            if (QStandardPaths::findExecutable(m_command.front()).isEmpty())
                return Error{
                    tr("etcd is not on the PATH. On Debian and Ubuntu, install the package etcd-server.")
                        .toStdString()};
        }
        std::vector<NodeId> nodes;
        QStringList endpoints;
        while (nodes.size() < options.nodes) {
            const NodeId id = nodes.emplace_back(NodeId::numbered(nodes.size() + 1));
            if (!openPorts(id))
                return Error{tr("Cannot open a port on 127.0.0.1 for etcd.").toStdString()};
            endpoints << loopbackUrl(m_members[id].clientPort.localPort());
        }
        for (const NodeId& id : nodes) {
            if (const auto spawned = spawn(id); !spawned)
                return spawned.error();
        }
        m_host.begin(nodes, QStringLiteral("etcd"), {});
        for (const NodeId& id : nodes) {
            m_host.up(id);
            addBootstrapEntries(id, nodes);
        }
        m_host.notice(
            tr("To query the members: %1")
                .arg(QStringLiteral("etcdctl --endpoints=%1 endpoint status").arg(endpoints.join(u','))));
        QTimer::singleShot(std::chrono::ceil<std::chrono::milliseconds>(options.startTimeout), &m_calls,
                           [this] {
                               const auto& child = m_members.begin()->second.child;
                               if (!m_hasStarted)
                                   m_host.finish(Program::Outcome::CouldNotRun,
                                                 child->withTail(tr("etcd did not start in time.")));
                           });
        if (nodes.size() == 1)
            pollOnlyMember();
        return Ok{};
    }

    void start(const NodeId& node) override
    {
        if (const auto spawned = spawn(node))
            m_host.up(node);
        else
            m_host.down(node, QString::fromStdString(spawned.error().message));
    }

    void kill(const NodeId& node) override
    {
        m_members.at(node).child->kill();
        m_members.at(node).proxy->disconnectMember();
    }

    void setPaused(const NodeId& node, bool paused) override { m_members.at(node).child->setPaused(paused); }

    void ask(const NodeId& node, std::uint64_t request, const std::string& command) override
    {
        const GatewayCall call = gatewayCall(QByteArray::fromStdString(command));
        post(node, call, [this, request, command, call](const QJsonDocument& reply, bool wasSent) {
            if (reply[u"header"].isObject())
                m_host.answer(request, RequestAccepted{{}, {}, gatewayResult(command, call, reply)});
            else
                m_host.answer(request,
                              RequestRejected{why::Unknown{},
                                              wasSent ? RequestRejected::Class::OutcomeUnknown
                                                      : RequestRejected::Class::Refused});
        });
    }

private:
    struct Member {
        QTcpSocket clientPort, peerPort; // bound but not listening, which reserves the ports while it is down
        std::unique_ptr<PeerProxy> proxy;
        std::unique_ptr<Child> child;
    };

    bool openPorts(const NodeId& id)
    {
        Member& member = m_members[id];
        for (QTcpSocket* port : {&member.clientPort, &member.peerPort}) {
            port->setProxy(QNetworkProxy::NoProxy);
            if (!port->bind(QHostAddress::LocalHost, 0, QAbstractSocket::ShareAddress))
                return false;
        }
        member.proxy = std::make_unique<PeerProxy>(
            member.peerPort.localPort(),
            [this, id](const PeerProxy::Passage& passage, Host::Verdict verdict) {
                const auto caller = m_byUrl.find(QString::fromLatin1(passage.caller));
                if (caller == m_byUrl.end()) {
                    verdict(false);
                    return;
                }
                m_hasStarted = true;
                const NodeId from = passage.isFromCaller ? caller->second : id;
                m_host.send(from, passage.isFromCaller ? id : caller->second,
                            decodeMessage(passage.message, from), std::move(verdict));
            });
        return member.proxy->listen(QHostAddress::LocalHost)
            && m_byUrl.emplace(loopbackUrl(member.proxy->serverPort()), id).second;
    }

    Result<Ok> spawn(const NodeId& id)
    {
        Member& member = m_members.at(id);
        const QString name = QString::fromStdString(id.toString());
        QStringList cluster;
        for (const auto& [url, each] : m_byUrl)
            cluster << QString::fromStdString(each.toString()) + u'=' + url;
        Child::Setup setup;
        setup.command = m_command;
        setup.command << QStringLiteral("--name=") + name
                      << QStringLiteral("--data-dir=%1/%2").arg(m_host.scratch(), name)
                      << QStringLiteral("--listen-client-urls=") + loopbackUrl(member.clientPort.localPort())
                      << QStringLiteral("--advertise-client-urls=")
                + loopbackUrl(member.clientPort.localPort())
                      << QStringLiteral("--listen-peer-urls=") + loopbackUrl(member.peerPort.localPort())
                      << QStringLiteral("--initial-advertise-peer-urls=")
                + loopbackUrl(member.proxy->serverPort())
                      << QStringLiteral("--initial-cluster=") + cluster.join(u',');
        setup.directory = m_host.options().directory;
        setup.mergesOutput = true;
        // Settings that are meant for the user's own etcd could lead these members to its data.
        for (const QString& variable : setup.environment.keys()) {
            if ((variable.startsWith(u"ETCD_") && variable != u"ETCD_UNSUPPORTED_ARCH")
                || variable.endsWith(u"_proxy", Qt::CaseInsensitive))
                setup.environment.remove(variable);
        }
        setup.onLine = [](const QByteArray&) { };
        setup.onTail = [this, id](const QString& tail) { m_host.setOutput(id, tail); };
        setup.onEnd = [this, id, &member](int, const QString& text) {
            member.proxy->disconnectMember();
            if (m_hasStarted)
                m_host.down(id, member.child->withTail(text));
            else
                m_host.finish(Program::Outcome::CouldNotRun, member.child->withTail(text));
        };
        auto child = Child::start(std::move(setup));
        if (!child)
            return child.error();
        member.child = std::move(*child);
        return Ok{};
    }

    // Each member begins with one committed entry per member. No message ever carries them.
    void addBootstrapEntries(const NodeId& id, const std::vector<NodeId>& nodes)
    {
        Entry entry;
        entry.term = Term(1);
        entry.type = EntryType::Configuration;
        entry.data = encodeConfiguration(Configuration::ofVoters(nodes));
        m_host.facts().term(id, entry.term);
        for (std::size_t index = 1; index <= nodes.size(); ++index)
            m_host.facts().append(id, Index(index), std::make_shared<const Entry>(entry));
        m_host.facts().commit(id, Index(nodes.size()));
    }

    // A cluster of one sends no messages.
    void pollOnlyMember()
    {
        const NodeId id = m_members.begin()->first;
        post(id, {"maintenance/status", "{}"}, [this, id](const QJsonDocument& status, bool) {
            if (status[u"leader"].isString()) {
                m_hasStarted = true;
                m_host.facts().role(id, Role::Leader, Term(status[u"raftTerm"].toString().toULongLong()));
            }
        });
        QTimer::singleShot(500, &m_calls, [this] { pollOnlyMember(); });
    }

    // QNetworkAccessManager would repeat a request after a broken connection, and so apply a write twice.
    void post(const NodeId& id, const GatewayCall& call,
              const std::function<void(const QJsonDocument&, bool wasSent)>& done)
    {
        if (m_calls.children().size() >= 400) { // leaves descriptors for the proxy
            done({}, false);
            return;
        }
        auto* socket = new QTcpSocket(&m_calls);
        socket->setProxy(QNetworkProxy::NoProxy);
        socket->setReadBufferSize(16 << 20);
        QObject::connect(
            socket, &QTcpSocket::errorOccurred, &m_calls, [socket, done](QAbstractSocket::SocketError error) {
                const QByteArray response = socket->isReadable() ? socket->readAll() : QByteArray();
                done(QJsonDocument::fromJson(response.mid(response.indexOf("\r\n\r\n") + 4)),
                     error != QAbstractSocket::ConnectionRefusedError);
                socket->deleteLater();
            });
        QObject::connect(socket, &QTcpSocket::connected, socket, [socket, call] {
            socket->write(
                "POST /v3/" + call.path
                + " HTTP/1.0\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\nContent-Length: "
                + QByteArray::number(call.body.size()) + "\r\n\r\n" + call.body);
        });
        QTimer::singleShot(10'000, socket, &QObject::deleteLater);
        socket->connectToHost(QHostAddress::LocalHost, m_members.at(id).clientPort.localPort());
    }

    Host& m_host;
    QStringList m_command;
    std::map<QString, NodeId> m_byUrl; // advertised to peers
    std::map<NodeId, Member> m_members;
    bool m_hasStarted = false;
    QObject m_calls; // owns the sockets of requests
};

} // namespace
} // namespace etcd

std::unique_ptr<Adapter> makeEtcdAdapter(Host& host)
{
    return std::make_unique<etcd::EtcdAdapter>(host);
}

} // namespace raft::outside
