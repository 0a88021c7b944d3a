// SPDX-License-Identifier: MIT
// Runs a course lab's command, and serves the shim inside it. resources/tap/tap.go describes their protocol.
#include "raftcore/cluster/clustercore.h"
#include "raftcore/outside/adapter.h"
#include "raftcore/outside/dialect.h"
#include "raftcore/outside/gooutput.h"
#include "raftcore/outside/laboverlay.h"
#include "raftcore/outside/tr.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/witness.h"

#include <QJsonDocument>
#include <QPointer>
#include <QRegularExpression>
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
        constexpr int outputDelayMs = 300; // Go relays a failed test's last lines through another process
        m_linkTimer.setSingleShot(true);
        m_linkTimer.setInterval(settleTime);
        m_linkTimer.callOnTimeout([this] { showLinks(); });
        m_lastWords.setSingleShot(true);
        m_lastWords.setInterval(outputDelayMs);
        m_lastWords.callOnTimeout([this] {
            endCluster(State::Failed);
            if (m_isStopping)
                reportFailure();
        });
        m_silence.setSingleShot(true);
        m_silence.setInterval(
            std::chrono::duration_cast<std::chrono::milliseconds>(3 * m_options.startTimeout));
        m_silence.callOnTimeout([this] {
            m_host.notice(m_child->withTail(
                OutsideText::tr("The lab has sent no message for %1 s. It may be compiling, or "
                                "deadlocked. Stop it to see the diagnosis.")
                    .arg(m_silence.interval() / 1000)));
        });
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_context, [this] { accept(); });
    }

    Result<Ok> launch() override
    {
        if (!m_server.listen(QHostAddress::LocalHost))
            return Error{OutsideText::tr("Cannot listen on the loopback address: %1")
                             .arg(m_server.errorString())
                             .toStdString()};
        return prepare(true);
    }

    Result<Ok> prepare(bool hooksTester)
    {
        Result<TappedLab> lab = overlayLab(m_options, m_host.scratch(), hooksTester);
        if (!lab)
            return lab.error();
        m_setup = std::move(lab->setup);
        m_seesPersister = lab->seesPersister;
        m_hooksTester = hooksTester;
        m_setup.environment.insert(QStringLiteral("RAFTARIUM"),
                                   QStringLiteral("127.0.0.1:%1").arg(m_server.serverPort()));
        m_setup.environment.insert(QStringLiteral("RAFTARIUM_TOKEN"), m_token);
        m_setup.mergesOutput = true;
        m_setup.onLine = [this](const QByteArray& line) { readOutput(QString::fromUtf8(line)); };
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
    static constexpr std::chrono::milliseconds settleTime{2}; // a test changes many links in a row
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
        m_output = {};
        ++m_attempts;
        m_silence.start();
        return Ok{};
    }

    void readOutput(const QString& line)
    {
        // The compiler's complaint about a hook, as in "./config.go:12:3: cannot use raftariumTap.TapRaft(…".
        static const QRegularExpression misfit(QStringLiteral(R"(\.go:\d+:\d+: .*(?i:raftarium))"));
        m_hasMisfit = m_hasMisfit || (!m_dialect && line.contains(misfit));
        m_host.print(line);
        if (std::optional<trace::Witnessed> fact = m_output.read(line).fact) {
            drain();
            m_host.setTime(Time::max());
            m_host.witness(NodeId(), std::move(*fact));
        }
    }

    void drain()
    {
        while (m_socket && m_socket->state() == QAbstractSocket::ConnectedState
               && m_socket->waitForReadyRead(0)) { }
    }

    void commandEnded(int code, const QString& text)
    {
        drain();
        m_host.setTime(Time::max());
        endCluster(code == 0 && !m_lastWords.isActive() ? State::Passed : State::Failed);
        using Outcome = Program::Outcome;
        if (!m_dialect && m_hasMisfit && m_hooksTester) {
            m_host.notice(
                OutsideText::tr("Raftarium's hooks do not fit this tester. It tries again without them."));
            --m_attempts;
            if (prepare(false))
                return;
        }
        if (m_options.onlyBuilds)
            return m_host.finish(code == 0 ? Outcome::Done : Outcome::CouldNotRun, m_child->withTail(text));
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
        if (m_lastWords.isActive() && m_options.untilFailure)
            return; // the test waits for our answer, until the timer ends the program
        endCluster(m_lastWords.isActive() ? State::Failed : State::Ended);
        if (m_isStopping)
            return m_lastWords.start();
        m_socket = socket;
        m_nodes.clear();
        for (std::size_t k = 0; k < size; ++k)
            m_nodes.push_back(NodeId::numbered(k));
        m_dialect.emplace(m_options.fields, [this](const QString& text) { noticeOnce(text); });
        trace::KnownFacts more;
        if (line[u"what"].toString() == u"made") {
            more.add(trace::Known::Applies);
            if (m_seesPersister)
                more.add(trace::Known::Persister);
        }
        m_host.begin(m_nodes, line[u"text"].toString(m_setup.command.first()), more);
    }

    void tellResult(State state)
    {
        const std::string_view result =
            state == State::Passed ? trace::witness::passed : trace::witness::failed;
        if (state != State::Ended && (!m_options.play || m_options.isExam)
            && !std::exchange(m_hasResult, true))
            m_host.witness(NodeId(), {std::string(result)});
    }

    void endCluster(State state)
    {
        tellResult(state);
        m_lastWords.stop();
        m_hasResult = false;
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
        const Time at(line[u"at"].toInteger());
        if (m_linkTimer.isActive() && at > m_linksChanged + settleTime)
            showLinks();
        m_host.setTime(m_latest = at);
        if (type == u"saw") {
            readWitness(line);
        } else if (type == u"call") {
            readCall(id, Call{from, to, text.section(u'.', -1), {}, {}}, line);
        } else if (type == u"reply") {
            Call& call = m_calls[id];
            call.packet = m_host.watch(
                call.to, call.from, m_dialect->readReply(call.request, call.method, line[u"body"].toObject()),
                verdictFor(line, {}));
        } else if (type == u"handling" || type == u"done") {
            m_host.settle(m_calls[id].packet, lossCauseFromString(text.toStdString()));
            if (type == u"done")
                m_calls.erase(id);
        } else if (type == u"open" || type == u"cut") {
            m_open[{from, to}] = type == u"open";
            if (m_hasTraffic)
                changeLinks();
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
            if (text != u"failed")
                return endCluster(text == u"passed" ? State::Passed : State::Ended);
            // The output may yet name a panic or a race.
            tellResult(State::Failed);
            std::exchange(m_socket, nullptr)->close();
            m_lastWords.start();
        }
    }

    void readWitness(const QJsonObject& line)
    {
        const auto number = [&](QStringView name) {
            return static_cast<std::uint64_t>(std::clamp<qint64>(line[name].toInteger(), 0, qint64{1} << 50));
        };
        const auto words = [&](QStringView name) { return line[name].toString().toStdString(); };
        trace::Witnessed seen{words(u"what"),   Index(number(u"index")), Term(number(u"term")),
                              number(u"count"), words(u"text"),          words(u"detail")};
        m_hasResult = m_hasResult || seen.what == trace::witness::failed;
        m_host.witness(line[u"from"].toInt() < 0 ? NodeId() : nodeAt(line[u"from"]), std::move(seen));
    }

    void changeLinks()
    {
        m_linksChanged = m_latest;
        if (!m_options.play)
            m_linkTimer.start();
    }

    void showLinks()
    {
        m_linkTimer.stop();
        m_host.showCuts(cuts());
    }

    void readCall(qint64 id, Call call, const QJsonObject& line)
    {
        if (!std::exchange(m_hasTraffic, true))
            changeLinks();
        m_silence.start();
        const QJsonObject body = line[u"body"].toObject();
        Message message = m_dialect->read(call.from, call.method, body, static_cast<std::uint64_t>(id));
        const Term led = trace::unrecognizedText(message) ? m_dialect->ledTerm(call.method, body) : Term();
        call.request = Dialect::summary(message);
        call.packet = m_host.watch(call.from, call.to, std::move(message), verdictFor(line, call));
        if (!led.isZero())
            m_host.facts().role(call.from, Role::Leader, led);
        m_calls[id] = std::move(call);
    }

    // Only a request can be delivered a second time.
    Host::Verdict verdictFor(const QJsonObject& line, const Call& request)
    {
        if (!line[u"waits"].toBool())
            return nullptr;
        return [this, request, id = line[u"id"].toInteger(),
                isDecided = std::make_shared<bool>()](bool deliver) {
            if (!std::exchange(*isDecided, true))
                return order(deliver ? "deliver" : "drop", id);
            m_calls[--m_copies] = request;
            order("again", id);
        };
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
            {QStringLiteral("count"), m_copies},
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
    qint64 m_copies = 0; // the id of the newest copy of a request; they count down
    GoOutput m_output;
    Time m_latest{}, m_linksChanged{}; // by the shim's clock
    bool m_hooksTester = false, m_hasMisfit = false, m_seesPersister = false;
    bool m_hasTraffic = false, m_hasResult = false, m_isStopping = false;
    QTimer m_linkTimer, m_silence, m_lastWords;
    QObject m_context;
};

} // namespace

std::unique_ptr<Adapter> makeTapAdapter(Host& host)
{
    return std::make_unique<TapAdapter>(host);
}

} // namespace raft::outside
