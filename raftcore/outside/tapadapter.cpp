// SPDX-License-Identifier: MIT
// Runs a course lab's command, and serves the shim inside it. resources/tap/tap.go describes their protocol.
#include "raftcore/cluster/clustercore.h"
#include "raftcore/outside/adapter.h"
#include "raftcore/outside/dialect.h"
#include "raftcore/outside/laboverlay.h"
#include "raftcore/outside/tr.h"
#include "raftcore/trace/observe/messages.h"

#include <QJsonDocument>
#include <QPointer>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>
#include <QUuid>

namespace raft::outside {

namespace {

class TapAdapter final : public Adapter {
public:
    explicit TapAdapter(Host& host) : m_host(host), m_options(host.options())
    {
        constexpr int settleMs = 2; // a test changes many links in a row
        m_linkTimer.setSingleShot(true);
        m_linkTimer.setInterval(settleMs);
        m_linkTimer.callOnTimeout([this] { m_host.showCuts(cuts()); });
        m_silence.setSingleShot(true);
        m_silence.setInterval(
            std::chrono::duration_cast<std::chrono::milliseconds>(3 * m_options.startTimeout));
        m_silence.callOnTimeout([this] {
            m_host.notice(m_child->withTail(
                OutsideText::tr("The lab has sent no message for %1 s. It may be compiling, or "
                                "deadlocked. To find a deadlock, use go test -timeout 30s.")
                    .arg(m_silence.interval() / 1000)));
        });
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_context, [this] { accept(); });
    }

    Result<Ok> launch() override
    {
        Result<Child::Setup> setup = overlayLab(m_options, m_host.scratch());
        if (!setup)
            return setup.error();
        if (!m_server.listen(QHostAddress::LocalHost))
            return Error{OutsideText::tr("Cannot listen on the loopback address: %1")
                             .arg(m_server.errorString())
                             .toStdString()};
        m_setup = std::move(*setup);
        m_setup.environment.insert(QStringLiteral("RAFTARIUM"),
                                   QStringLiteral("127.0.0.1:%1").arg(m_server.serverPort()));
        m_setup.environment.insert(QStringLiteral("RAFTARIUM_TOKEN"), m_token);
        m_setup.mergesOutput = true;
        m_setup.onLine = [this](const QByteArray& line) { m_host.print(QString::fromUtf8(line)); };
        m_setup.onTail = [this](const QString& tail) { m_host.setOutput(NodeId(), tail); };
        m_setup.onEnd = [this](int code, const QString& text) {
            QTimer::singleShot(0, &m_context, [this, code, text] { commandEnded(code, text); });
        };
        return attempt();
    }

    void start(const NodeId& node) override { order("start", 0, node); }
    void kill(const NodeId& node) override { order("kill", 0, node); }
    void ask(const NodeId& node, std::uint64_t request, const std::string& command) override
    {
        order("append", static_cast<qint64>(request), node, QString::fromStdString(command));
    }
    // In play mode a node counts as down before the shim hears of it, so its messages must always wait.
    void setDisturbed(bool disturbed) override { order(disturbed || m_options.play ? "wait" : "pass"); }

private:
    using State = OutsideCluster::State;
    struct Call {
        NodeId from, to;
        QString method;
        Dialect::Request request;
        PacketId packet; // the request, and then the reply
    };

    Result<Ok> attempt()
    {
        auto child = Child::start(m_setup);
        if (!child)
            return child.error();
        m_child = std::move(*child);
        ++m_attempts;
        m_silence.start();
        return Ok{};
    }

    void commandEnded(int code, const QString& text)
    {
        while (m_socket && m_socket->state() == QAbstractSocket::ConnectedState
               && m_socket->waitForReadyRead(0)) { }
        endCluster(code == 0 ? State::Passed : State::Failed);
        using Outcome = Program::Outcome;
        if (!m_dialect)
            return m_host.finish(
                Outcome::CouldNotRun,
                m_child->withTail(OutsideText::tr("No test started a cluster. %1").arg(text)));
        if (m_options.play)
            return m_host.finish(Outcome::CouldNotRun, m_child->withTail(text));
        if (m_isStopping)
            return reportFailure();
        if (code != 0)
            return m_host.finish(Outcome::TestFailed, m_child->withTail(text));
        if (m_attempts >= m_options.attempts)
            return m_host.finish(Outcome::Done,
                                 m_options.untilFailure
                                     ? OutsideText::tr("Nothing failed. Runs: %1").arg(m_attempts)
                                     : QString());
        if (const Result<Ok> started = attempt(); !started)
            m_host.finish(Outcome::CouldNotRun, QString::fromStdString(started.error().message));
    }

    void reportFailure()
    {
        m_host.finish(Program::Outcome::TestFailed,
                      m_child->withTail(
                          OutsideText::tr("Run %1 of %2 failed.").arg(m_attempts).arg(m_options.attempts)));
    }

    void accept()
    {
        while (QTcpSocket* socket = m_server.nextPendingConnection()) {
            socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
            socket->setReadBufferSize(4 * Child::longestLine);
            QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
            QObject::connect(socket, &QTcpSocket::readyRead, &m_context, [this, socket] {
                while (socket->isOpen() && socket->canReadLine()) {
                    const QJsonObject line = QJsonDocument::fromJson(socket->readLine()).object();
                    if (socket == m_socket)
                        read(line);
                    else
                        beginCluster(socket, line);
                }
                if (socket->bytesAvailable() >= socket->readBufferSize())
                    socket->close();
            });
        }
    }

    void beginCluster(QTcpSocket* socket, const QJsonObject& line)
    {
        const auto size = static_cast<std::size_t>(line[u"id"].toInt());
        if (line[u"token"].toString() != m_token || size < 1 || size > cluster::mostNodes)
            return socket->close();
        if (m_socket && m_socket->state() == QAbstractSocket::ConnectedState) {
            noticeOnce(OutsideText::tr("Tests are running in parallel, and only one at a time is recorded. "
                                       "Use go test -p 1 -parallel 1."));
            return socket->close();
        }
        endCluster(State::Ended);
        if (m_isStopping) {
            constexpr int outputDelayMs =
                200; // Go relays the failed test's last lines through another process
            return QTimer::singleShot(outputDelayMs, &m_context, [this] { reportFailure(); });
        }
        m_socket = socket;
        m_nodes.clear();
        for (std::size_t k = 0; k < size; ++k)
            m_nodes.push_back(NodeId::numbered(k));
        m_dialect.emplace(m_options.fields, [this](const QString& text) { noticeOnce(text); });
        m_host.begin(m_nodes, line[u"text"].toString(m_setup.command.first()));
    }

    void endCluster(State state)
    {
        const bool hasViolation = m_host.end(state);
        m_isStopping = m_isStopping || (m_options.untilFailure && (hasViolation || state == State::Failed));
        m_linkTimer.stop();
        m_calls.clear();
        m_open.clear();
        m_hasTraffic = false;
        if (const QPointer<QTcpSocket> socket = std::exchange(m_socket, nullptr))
            socket->close();
    }

    void noticeOnce(const QString& text)
    {
        if (m_noticed.insert(text.section(u'{', 0, 0)).second) // without the fields of a quoted message
            m_host.notice(text);
    }

    NodeId nodeAt(const QJsonValue& number) const
    {
        return m_nodes[static_cast<std::size_t>(number.toInt()) % m_nodes.size()];
    }

    void read(const QJsonObject& line)
    {
        const QString type = line[u"type"].toString(), text = line[u"text"].toString();
        const NodeId from = nodeAt(line[u"from"]), to = nodeAt(line[u"to"]);
        const qint64 id = line[u"id"].toInteger();
        const auto number = static_cast<std::uint64_t>(id);
        if (type == u"call") {
            readCall(id, Call{from, to, text.section(u'.', -1), {}, {}}, line);
        } else if (type == u"reply") {
            Call& call = m_calls[id];
            call.packet = m_host.watch(
                call.to, call.from, m_dialect->readReply(call.request, call.method, line[u"body"].toObject()),
                verdictFor(line));
        } else if (type == u"handling" || type == u"done") {
            m_host.settle(m_calls[id].packet, lossCauseFromString(text.toStdString()));
            if (type == u"done")
                m_calls.erase(id);
        } else if (type == u"open" || type == u"cut") {
            m_open[{from, to}] = type == u"open";
            if (m_hasTraffic && !m_options.play)
                m_linkTimer.start();
        } else if (type == u"up") {
            m_host.up(from);
        } else if (type == u"down" && !m_options.play) {
            m_host.down(from, {});
        } else if (type == u"applied") {
            m_host.answer(number, RequestAccepted{{}, Index(text.toULongLong()), {}});
        } else if (type == u"refused") {
            m_host.answer(number, RequestRejected{why::NotLeader{}});
        } else if (type == u"end") {
            if (text == u"unclear")
                noticeOnce(OutsideText::tr(
                    "This test connects its nodes in an unfamiliar way, so the rest of it is not recorded."));
            endCluster(text == u"passed" ? State::Passed : text == u"failed" ? State::Failed : State::Ended);
        }
    }

    void readCall(qint64 id, Call call, const QJsonObject& line)
    {
        if (!std::exchange(m_hasTraffic, true) && !m_options.play)
            m_linkTimer.start();
        m_silence.start();
        const QJsonObject body = line[u"body"].toObject();
        Message message = m_dialect->read(call.from, call.method, body, static_cast<std::uint64_t>(id));
        const Term led = trace::unrecognizedText(message) ? m_dialect->ledTerm(call.method, body) : Term();
        call.request = Dialect::summary(message);
        call.packet = m_host.watch(call.from, call.to, std::move(message), verdictFor(line));
        if (!led.isZero())
            m_host.facts().role(call.from, Role::Leader, led);
        m_calls[id] = std::move(call);
    }

    Host::Verdict verdictFor(const QJsonObject& line)
    {
        if (!line[u"waits"].toBool())
            return nullptr;
        return
            [this, id = line[u"id"].toInteger()](bool deliver) { order(deliver ? "deliver" : "drop", id); };
    }

    // The test's links as one partition if they form one, and otherwise as cuts.
    std::vector<trace::Fault> cuts()
    {
        std::set<std::vector<NodeId>> groups;
        std::vector<trace::Fault> faults;
        std::size_t grouped = 0;
        for (const NodeId& from : m_nodes) {
            std::vector<NodeId> reached, cut;
            for (const NodeId& to : m_nodes)
                (from == to || m_open[{from, to}] ? reached : cut).push_back(to);
            grouped += groups.insert(reached).second ? reached.size() : 0;
            if (!cut.empty())
                faults.emplace_back(trace::fault::Cut{{from}, cut});
        }
        if (faults.empty() || grouped != m_nodes.size())
            return faults;
        return {trace::fault::Partition{"free", {groups.begin(), groups.end()}}};
    }

    void order(const char* type, qint64 id = 0, const NodeId& node = {}, const QString& text = {})
    {
        if (!m_socket)
            return;
        const QJsonObject line{
            {QStringLiteral("type"), QLatin1String(type)},
            {QStringLiteral("id"), id},
            {QStringLiteral("to"), static_cast<int>(std::ranges::find(m_nodes, node) - m_nodes.begin())},
            {QStringLiteral("text"), text}};
        m_socket->write(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n');
        m_socket->flush();
    }

    Host& m_host;
    const Options& m_options;
    QString m_token =
        QUuid::createUuid().toString(QUuid::Id128); // other users of this machine can reach the port
    QTcpServer m_server;
    QPointer<QTcpSocket> m_socket;
    Child::Setup m_setup;
    std::unique_ptr<Child> m_child;
    std::optional<Dialect> m_dialect;
    std::vector<NodeId> m_nodes;
    std::map<qint64, Call> m_calls;
    std::map<std::pair<NodeId, NodeId>, bool> m_open;
    std::set<QString> m_noticed;
    std::uint64_t m_attempts = 0;
    bool m_hasTraffic = false, m_isStopping = false;
    QTimer m_linkTimer, m_silence;
    QObject m_context;
};

} // namespace

std::unique_ptr<Adapter> makeTapAdapter(Host& host)
{
    return std::make_unique<TapAdapter>(host);
}

} // namespace raft::outside
