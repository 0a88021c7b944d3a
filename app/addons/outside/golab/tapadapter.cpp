// SPDX-License-Identifier: MIT
// Runs a course lab's command, and serves the shim inside it. shim/tap.go describes their protocol.
#include "app/addons/outside/golab/gooutput.h"
#include "app/addons/outside/golab/laboverlay.h"
#include "app/addons/outside/golab/ownerror.h"
#include "app/addons/outside/golab/tapreader.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/trace/observe/witness.h"

#include <QFile>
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
        m_linkTimer.setInterval(TapReader::settleTime);
        m_linkTimer.callOnTimeout([this] { m_reader->showLinks(); });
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
        m_copy.close();
        m_copy.setFileName(lab->outputCopy);
        // Go reads the files that it instruments from the disk, and not from the overlay.
        static const QRegularExpression cover(QStringLiteral(R"((^|\s)--?cover\w*\b)"));
        if ((m_setup.command + QStringList{lab->usersFlags}).join(u' ').contains(cover))
            m_host.notice(
                OutsideText::tr("With -cover, Go ignores Raftarium's hooks in the tester, so the diagnosis "
                                "knows less. Leave that flag out."));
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
        m_hasMisfit = m_hasMisfit || (!m_reader && blamesHook(line));
        m_host.print(line);
        drain();
        if (!readCopy())
            readFact(line);
    }

    void readFact(const QString& line)
    {
        m_ownError.read(line);
        if (std::optional<trace::Witnessed> fact = m_output.read(line).fact) {
            if (!m_ownError.error().isEmpty())
                fact = {.what = std::string(trace::witness::ownError),
                        .text = m_ownError.error().toStdString()};
            m_host.setTime(Time::max());
            m_host.witness(NodeId(), std::move(*fact));
        }
    }

    // Returns false if there is no copy of the tests' output.
    bool readCopy()
    {
        if (!m_copy.isOpen() && !m_copy.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
            return false;
        QByteArrayList lines = (m_unread + m_copy.readAll()).split('\n');
        m_unread = lines.takeLast().right(Child::longestLine);
        for (const QByteArray& line : lines)
            readFact(QString::fromUtf8(line));
        return true;
    }

    void drain()
    {
        while (m_socket && m_socket->state() == QAbstractSocket::ConnectedState
               && m_socket->waitForReadyRead(0)) { }
    }

    void commandEnded(int code, const QString& text)
    {
        drain();
        if (readCopy())
            readFact(QStringLiteral("FAIL")); // ends a panic's stack
        m_host.setTime(Time::max());
        endCluster(code == 0 && !m_lastWords.isActive() ? State::Passed : State::Failed);
        using Outcome = Program::Outcome;
        if (!m_ownError.error().isEmpty())
            return m_host.finish(Outcome::CouldNotRun, m_ownError.error());
        if (!m_reader && m_hasMisfit && m_hooksTester) {
            m_host.notice(
                OutsideText::tr("Raftarium's hooks do not fit this tester. It tries again without them."));
            --m_attempts;
            if (prepare(false))
                return;
        }
        if (m_options.onlyBuilds)
            return m_host.finish(code == 0 ? Outcome::Done : Outcome::CouldNotRun, m_child->withTail(text));
        if (!m_reader)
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
        if (line[u"token"].toString() != m_token || !TapReader::isSound(line))
            return socket->close();
        if (m_socket && m_socket->state() == QAbstractSocket::ConnectedState) {
            m_host.notice(
                OutsideText::tr("Tests are running in parallel, and only one at a time is recorded. "
                                "Use go test -p 1 -parallel 1."));
            return socket->close();
        }
        if (m_lastWords.isActive() && m_options.untilFailure)
            return; // the test waits for our answer, until the timer ends the program
        endCluster(m_lastWords.isActive() ? State::Failed : State::Ended);
        if (m_isStopping)
            return m_lastWords.start();
        m_socket = socket;
        m_reader.emplace(m_host, m_options, line,
                         [this](const char* type, qint64 id, qint64 copy) { order(type, id, {}, {}, copy); });
        m_host.begin(m_reader->nodes(), line[u"text"].toString(m_setup.command.first()),
                     m_reader->knownFacts(m_seesPersister));
    }

    void endCluster(State state)
    {
        readCopy();
        if (!m_ownError.error().isEmpty())
            state = State::Ended;
        if (m_reader)
            m_reader->tellResult(state);
        m_lastWords.stop();
        const bool hasViolation = m_host.end(state);
        m_isStopping = m_isStopping || (m_options.untilFailure && (hasViolation || state == State::Failed));
        m_linkTimer.stop();
        if (const QPointer<QTcpSocket> socket = std::exchange(m_socket, nullptr))
            socket->close();
    }

    void read(const QJsonObject& line)
    {
        const std::optional<State> result = m_reader->read(line);
        if (line[u"type"].toString() == u"call")
            m_silence.start();
        if (m_reader->hasChangedLinks())
            m_linkTimer.start();
        if (result == State::Failed) { // The output may yet name a panic or a race.
            m_reader->tellResult(State::Failed);
            std::exchange(m_socket, nullptr)->close();
            m_lastWords.start();
        } else if (result) {
            endCluster(*result);
        }
    }

    void order(const char* type, qint64 id = 0, const NodeId& node = {}, const QString& text = {},
               qint64 copy = 0)
    {
        if (!m_socket)
            return;
        const std::vector<NodeId>& nodes = m_reader->nodes();
        const QJsonObject line{
            {QStringLiteral("type"), QLatin1String(type)},
            {QStringLiteral("id"), id},
            {QStringLiteral("count"), copy},
            {QStringLiteral("to"), static_cast<int>(std::ranges::find(nodes, node) - nodes.begin())},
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
    std::optional<TapReader> m_reader; // of the latest cluster
    std::uint64_t m_attempts = 0;
    GoOutput m_output;
    OwnErrorWatch m_ownError;
    QFile m_copy;
    QByteArray m_unread; // the incomplete last line of that file
    bool m_hooksTester = false, m_hasMisfit = false, m_seesPersister = false, m_isStopping = false;
    QTimer m_linkTimer, m_silence, m_lastWords;
    QObject m_context;
};

} // namespace

std::unique_ptr<Adapter> makeTapAdapter(Host& host)
{
    return std::make_unique<TapAdapter>(host);
}

} // namespace raft::outside
