// SPDX-License-Identifier: MIT
// Nodes that speak Maelstrom's protocol: one JSON object per line on standard input and output.
#include "app/addons/outside/host/adapter.h"
#include "app/addons/outside/host/child.h"
#include "app/addons/outside/host/dialect.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/files/output.h"
#include "raftcore/trace/observe/messages.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTimer>

#include <deque>

namespace raft::outside {

namespace {

constexpr std::chrono::milliseconds execTick{20};
constexpr std::size_t maxCalls = 4'096;
// A node floods if it gets this far ahead of a generous rate and of what the clients' requests explain.
constexpr qint64 mostExcessLines = 20'000, linesPerTick = 20, linesPerPeerAndRequest = 8;

QByteArray envelope(const QString& from, const QString& to, const QJsonObject& body)
{
    const QJsonObject message{
        {QStringLiteral("src"), from}, {QStringLiteral("dest"), to}, {QStringLiteral("body"), body}};
    return QJsonDocument(message).toJson(QJsonDocument::Compact) + '\n';
}

// Maelstrom's workload uses integers, and many nodes accept nothing else.
QJsonValue numberOrText(const QString& word)
{
    return QString::number(word.toInt()) == word ? QJsonValue(word.toInt()) : QJsonValue(word);
}

QJsonObject requestBody(const QString& command, Dialect& dialect)
{
    const QStringList words = command.split(u' ');
    const QString type = QStringLiteral("type");
    QJsonObject body{{QStringLiteral("key"), dialect.keyNumber(words.value(1))}};
    if (words[0] == u"get" && words.size() == 2) {
        body[type] = QStringLiteral("read");
    } else if (words[0] == u"set" && words.size() >= 3) {
        body[type] = QStringLiteral("write");
        body[u"value"] = numberOrText(command.section(u' ', 2));
    } else if (words[0] == u"cas" && words.size() >= 4) {
        body[type] = QStringLiteral("cas");
        body[u"from"] = numberOrText(words[2]);
        body[u"to"] = numberOrText(command.section(u' ', 3));
    }
    return body.contains(type) ? body : QJsonObject();
}

// "error 11: no leader", in the node's own words.
QString errorText(const QJsonObject& reply)
{
    constexpr qsizetype maxLength = 200;
    QString text = reply[u"type"].toString();
    if (reply.contains(u"code"))
        text += u' ' + jsonText(reply[u"code"]);
    if (reply.contains(u"text"))
        text += QStringLiteral(": ") + jsonText(reply[u"text"]);
    return text.left(maxLength);
}

// Maelstrom prescribes nothing for bodies between servers. If another field names the message, it becomes "type".
QJsonObject typedBody(const QJsonValue& value)
{
    QJsonObject body = value.isObject() ? value.toObject() : QJsonObject{{QStringLiteral("body"), value}};
    static const QRegularExpression naming(QStringLiteral("(?i)^(?:(?:msg|message|rpc)_?)?(?:type|kind)$"));
    if (body.contains(u"type"))
        return body;
    const QStringList names = body.keys().filter(naming);
    if (names.size() == 1 && body[names.first()].isString()) {
        const QJsonValue type = body.take(names.first());
        body[u"type"] = type;
    }
    return body;
}

Answer answerTo(const QJsonObject& request, const QString& key, const QJsonObject& reply)
{
    constexpr int noSuchKey = 20, mismatch = 22;
    static const QList<int> definiteErrors{1, 10, 11, 12, 14, 20, 21, 22, 30};
    const QString asked = request[u"type"].toString(), type = reply[u"type"].toString();
    const int code = type == u"error" ? reply[u"code"].toInt() : 0;
    const bool isOk = type == asked + QStringLiteral("_ok");
    const auto accepted = [](const QString& result) {
        return RequestAccepted{{}, Index(), result.toStdString()};
    };
    if ((code == noSuchKey && asked != u"write") || (isOk && asked == u"read" && reply[u"value"].isNull()))
        return accepted(QStringLiteral("error: no such key: ") + key);
    if (code == mismatch && asked == u"cas")
        return accepted(QStringLiteral("error: mismatch"));
    if (isOk && (asked != u"read" || reply.contains(u"value")))
        return accepted(asked == u"read" ? jsonText(reply[u"value"]) : QStringLiteral("ok"));
    return RequestRejected{why::BadRequest{errorText(reply).toStdString()},
                           definiteErrors.contains(code) ? RequestRejected::Class::Refused
                                                         : RequestRejected::Class::OutcomeUnknown};
}

class ExecAdapter final : public Adapter {
public:
    explicit ExecAdapter(Host& host)
        : m_host(host)
        , m_options(host.options())
        , m_dialect(m_options.fields, [&host](const QString& text) { host.notice(text); })
    {
        m_timer.callOnTimeout([this] { tick(); });
    }

    Result<Ok> launch() override
    {
        std::vector<NodeId> ids;
        for (std::size_t k = 0; k < m_options.nodes; ++k) {
            m_names << QStringLiteral("n%1").arg(m_options.firstNode + k);
            Node& node = m_nodes[ids.emplace_back(m_names.last().toStdString())];
            node.id = ids.back();
            node.name = m_names.last();
        }
        for (auto& [id, node] : m_nodes) {
            if (Result<Ok> started = spawn(node); !started)
                return started;
        }
        m_host.begin(std::move(ids), QFileInfo(m_options.command.first()).fileName(), {});
        m_timer.start(execTick);
        return Ok{};
    }

    void start(const NodeId& id) override
    {
        if (const Result<Ok> started = spawn(m_nodes.at(id)); !started)
            m_host.down(id, QString::fromStdString(started.error().message));
    }

    void kill(const NodeId& id) override
    {
        m_nodes.at(id).child->kill();
        m_nodes.at(id).state = State::Killed;
    }

    void setPaused(const NodeId& id, bool paused) override
    {
        m_nodes.at(id).child->setPaused(paused);
        m_nodes.at(id).isPaused = paused;
    }

    void ask(const NodeId& id, std::uint64_t request, const std::string& command) override
    {
        constexpr std::size_t mostOpen = 100'000;
        const QString words = QString::fromStdString(command);
        QJsonObject body = requestBody(words, m_dialect);
        if (body.isEmpty())
            return m_host.answer(
                request,
                RequestRejected{why::BadRequest{"expected set KEY VALUE, get KEY or cas KEY OLD NEW"}});
        const auto number = static_cast<qint64>(request);
        body[u"msg_id"] = number;
        m_requests[number] = {body, words.section(u' ', 1, 1)};
        if (m_requests.size() > mostOpen)
            m_requests.erase(m_requests.begin());
        for (auto& [other, node] : m_nodes)
            node.excess -= linesPerPeerAndRequest * m_names.size();
        // A Maelstrom client has one request open at a time, and nodes may rely on that.
        Node& node = m_nodes.at(id);
        const QByteArray line = envelope(QStringLiteral("c%1").arg(number), node.name, body);
        if (node.state == State::Starting)
            node.earlyRequests << line;
        else
            write(node, line);
    }

private:
    enum class State : std::uint8_t { Starting, Up, Killed, Failed };
    struct Call {
        QJsonValue id;
        NodeId from;
        Dialect::Request request;
        bool isForClient = false;
        Incarnation life; // of its sender
    };
    struct Request {
        QJsonObject body;
        QString key; // as the client wrote it
    };
    struct Node {
        NodeId id;
        QString name;
        std::unique_ptr<Child> child;
        State state = State::Starting;
        Incarnation life;
        bool isPaused = false;
        qint64 excess = 0, unanswered = 0; // lines
        Duration silence{};
        bool hasSpoken = false;                      // so it has read init
        QByteArrayList earlyMessages, earlyRequests; // these wait until it has spoken, and until init_ok
        std::deque<Call> calls;                      // delivered to it, and not answered
        std::deque<Call> answered;                   // the newest ones
        std::map<std::size_t, std::uint64_t> rounds; // of its newest requests, by the hash of their line
        std::deque<std::size_t> sent;                // the same hashes, oldest first
    };

    Result<Ok> spawn(Node& node)
    {
        const QString data = m_host.scratch() + u'/' + node.name,
                      temporary = m_host.scratch() + QStringLiteral("/tmp");
        for (const QString& folder : {data, temporary}) {
            if (auto made = files::makeFolder(folder.toStdString()); !made)
                return made;
        }
        Child::Setup setup;
        setup.command = m_options.command;
        setup.directory = m_options.directory;
        setup.environment.insert(QStringLiteral("RAFTARIUM_DATA"), data);
        setup.environment.insert(QStringLiteral("TMPDIR"), temporary);
        setup.onLine = [this, &node](const QByteArray& line) { read(node, line); };
        setup.onTail = [this, &node](const QString& tail) { m_host.setOutput(node.id, tail); };
        setup.onEnd = [this, &node](int, const QString& text) {
            fail(node, OutsideText::tr("%1 stopped: %2").arg(node.name, text));
        };
        auto child = Child::start(std::move(setup));
        if (!child)
            return child.error();
        const Node previous = std::exchange(node, {});
        node.id = previous.id;
        node.name = previous.name;
        node.life = previous.life.next();
        node.child = std::move(*child);
        node.child->write(envelope(QStringLiteral("c0"), node.name,
                                   {{QStringLiteral("type"), QStringLiteral("init")},
                                    {QStringLiteral("msg_id"), 1},
                                    {QStringLiteral("node_id"), node.name},
                                    {QStringLiteral("node_ids"), QJsonArray::fromStringList(m_names)}}));
        return Ok{};
    }

    void fail(Node& node, const QString& problem)
    {
        node.child->kill();
        m_host.setOutput(node.id, node.child->tail());
        if (std::exchange(node.state, State::Failed) == State::Starting && node.life == Incarnation(1))
            return m_host.finish(Program::Outcome::CouldNotRun, node.child->withTail(problem));
        m_host.down(node.id, node.child->withTail(problem));
        if (std::ranges::all_of(m_nodes, [](const auto& each) { return each.second.state == State::Failed; }))
            m_host.finish(Program::Outcome::CouldNotRun, OutsideText::tr("Every node has failed."));
    }

    void write(Node& node, const QByteArray& line)
    {
        ++node.unanswered;
        if (node.state == State::Starting && !node.hasSpoken)
            node.earlyMessages << line;
        else if ((node.state == State::Starting || node.state == State::Up) && !node.child->write(line))
            fail(node,
                 OutsideText::tr("%1 was stopped because it does not read its standard input.")
                     .arg(node.name));
    }

    // Counts ticks and not time, so that a pause of our own is not held against the nodes.
    void tick()
    {
        constexpr qint64 fewInputs = 5;
        const QString seconds =
            QString::number(std::chrono::duration<double>(m_options.startTimeout).count());
        bool isReady = false;
        for (auto& [id, node] : m_nodes) {
            node.excess = std::max(node.excess - linesPerTick - m_names.size(), -mostExcessLines);
            isReady = isReady || node.state == State::Up;
            const bool owesOutput = !node.isPaused
                && (node.state == State::Starting
                    || (node.state == State::Up && node.unanswered >= fewInputs));
            node.silence += owesOutput ? execTick : Duration();
            if (!owesOutput || node.silence < m_options.startTimeout)
                continue;
            fail(node,
                 (node.state == State::Starting
                      ? OutsideText::tr("%1 did not answer init within %2 s. It must print init_ok on one "
                                        "line and flush its standard output.")
                      : OutsideText::tr("%1 was stopped because it hangs: it has answered nothing for %2 s."))
                     .arg(node.name, seconds));
        }
        constexpr std::chrono::seconds perRequest{1};
        m_owed += execTick * static_cast<int>(isReady ? m_options.requestsPerSecond : 0);
        for (; m_owed >= perRequest; m_owed -= perRequest)
            generateRequest();
    }

    // Each write with an unknown outcome doubles the cost of checking its key, so the workload keeps changing keys.
    void generateRequest()
    {
        constexpr int perKey = 16;
        const QString key = QString::number(m_generated++ / perKey);
        const int kind = QRandomGenerator::global()->bounded(4);
        if (kind < 2)
            return m_host.submit(cluster::command::ReadState{NodeId(), "workload",
                                                             (QStringLiteral("get ") + key).toStdString()});
        const int before = std::exchange(m_written, m_generated);
        const QString command = kind == 2 ? QStringLiteral("set %1 %2").arg(key)
                                          : QStringLiteral("cas %1 %2 %3").arg(key).arg(before);
        m_host.submit(cluster::command::AppendCommand{
            NodeId(), "workload", {command.arg(m_written).toStdString()}, {}, {}});
    }

    void read(Node& node, const QByteArray& line)
    {
        constexpr qsizetype longestQuote = 120, bytesPerLine = 16'384;
        node.excess += 1 + line.size() / bytesPerLine;
        if (node.excess > mostExcessLines)
            return fail(
                node,
                OutsideText::tr(
                    "%1 was stopped because it floods its standard output with thousands of lines a second.")
                    .arg(node.name));
        if (line.trimmed().isEmpty())
            return;
        const QJsonObject message = QJsonDocument::fromJson(line).object();
        const QJsonObject body = message[u"body"].toObject();
        const QString to = message[u"dest"].toString();
        const bool isForNode = m_names.contains(to);
        if (isForNode ? !message.contains(u"body") : to.isEmpty() || !body[u"type"].isString())
            return fail(node,
                        OutsideText::tr("%1 printed a line that is not a Maelstrom message: “%2”. Print "
                                        "debug output to standard error.")
                            .arg(node.name, QString::fromUtf8(line.left(longestQuote))));
        if (node.state == State::Starting)
            readEarly(node, to, body);
        if (node.state == State::Up) {
            node.unanswered = 0;
            node.silence = {};
        } else if (node.state != State::Starting) {
            return;
        }
        if (to == node.name)
            return write(node, line + '\n');
        if (isForNode)
            return route(node, m_nodes.at(NodeId(to.toStdString())), message, line + '\n');
        if (!to.startsWith(u'c'))
            return fail(node,
                        OutsideText::tr("%1 sent a message to “%2”, which is neither a node nor a client. "
                                        "Maelstrom's services are not available.")
                            .arg(node.name, to.left(longestQuote)));
        if (const auto request = m_requests.extract(to.mid(1).toLongLong()))
            m_host.answer(static_cast<std::uint64_t>(request.key()),
                          answerTo(request.mapped().body, request.mapped().key, body));
    }

    // A node may talk to its peers before it answers init, and may even wait for their replies.
    void readEarly(Node& node, const QString& to, const QJsonObject& body)
    {
        const QString type = body[u"type"].toString();
        if (to == u"c0" && type == u"error")
            return fail(node, OutsideText::tr("%1 answered init with “%2”.").arg(node.name, errorText(body)));
        node.hasSpoken = true;
        m_host.up(node.id);
        QByteArrayList lines = std::exchange(node.earlyMessages, {});
        if (type == u"init_ok" && !m_names.contains(to)) {
            node.state = State::Up;
            lines += std::exchange(node.earlyRequests, {});
        }
        for (const QByteArray& line : std::as_const(lines))
            write(node, line);
    }

    // A request that repeats an earlier one, with the same msg_id, is the same request.
    std::uint64_t roundOf(Node& from, const QByteArray& line)
    {
        const auto [known, isNew] = from.rounds.try_emplace(qHash(line), m_rounds);
        const std::uint64_t round = known->second;
        if (isNew)
            from.sent.push_back(known->first);
        if (from.sent.size() > maxCalls) {
            from.rounds.erase(from.sent.front());
            from.sent.pop_front();
        }
        return round;
    }

    // Takes the request that a reply names. Nothing if the id is unknown, or fits requests that differ.
    static std::optional<Call> takeCall(Node& from, const NodeId& to, const QJsonValue& id)
    {
        const auto matches = [&](const Call& call) { return call.from == to && call.id == id; };
        const auto found = std::ranges::find_if(from.calls, matches);
        if (found == from.calls.end()) { // the node repeats a reply
            const auto earlier = std::ranges::find_if(from.answered, matches);
            return earlier == from.answered.end() ? std::nullopt : std::optional(*earlier);
        }
        if (std::any_of(found, from.calls.end(),
                        [&](const Call& call) { return matches(call) && call.request != found->request; }))
            return std::nullopt;
        from.answered.push_front(*found);
        from.calls.erase(found);
        if (from.answered.size() > maxCalls)
            from.answered.pop_back();
        return from.answered.front();
    }

    void route(Node& from, Node& to, const QJsonObject& whole, const QByteArray& line)
    {
        const QJsonObject body = typedBody(whole[u"body"]);
        const QString source = whole[u"src"].toString();
        static const QStringList clientReplies{QStringLiteral("read_ok"), QStringLiteral("write_ok"),
                                               QStringLiteral("cas_ok"), QStringLiteral("error")};
        const QString type = body[u"type"].toString(), command = m_dialect.keyValueCommand(body);
        const std::optional<Call> answered =
            body.contains(u"in_reply_to") ? takeCall(from, to.id, body[u"in_reply_to"]) : std::nullopt;
        std::optional<Call> call;
        Message message;
        if (clientReplies.contains(type) || (answered && answered->isForClient)) {
            ForwardResult result;
            result.ok = type.endsWith(u"_ok");
            result.unknown = !result.ok;
            message = result;
        } else if (answered) {
            message = m_dialect.readReply(answered->request, type, body);
        } else {
            const bool isForClient = !command.isEmpty() || type.contains(u"forward", Qt::CaseInsensitive)
                || type.contains(u"proxy", Qt::CaseInsensitive);
            // A client's request that is passed on unchanged has the client's id, and the reply goes to the client.
            const bool hasId = body.contains(u"msg_id") && !source.startsWith(u'c');
            Forward forward;
            forward.request = ++m_rounds;
            forward.entries.emplace_back().data = (command.isEmpty() ? type : command).toStdString();
            message =
                isForClient ? forward : m_dialect.read(from.id, type, body, hasId ? roundOf(from, line) : 0);
            if (hasId)
                call = Call{body[u"msg_id"], from.id, Dialect::summary(message), isForClient, from.life};
            if (const Term led = trace::unrecognizedText(message) ? m_dialect.ledTerm(type, body) : Term();
                !led.isZero())
                m_host.facts().role(from.id, Role::Leader, led);
        }
        // An election and a few heartbeats take fewer messages than this.
        if (constexpr int enoughMessages = 50; ++m_messages == enoughMessages) {
            for (const QString& name : m_dialect.unseenNames())
                m_host.notice(
                    OutsideText::tr("--field has had no effect, because none of the first %1 messages has "
                                    "a field or type “%2”.")
                        .arg(QString::number(enoughMessages), name));
        }
        // At the first start, a slow node has not crashed, so messages wait for it.
        if (to.state == State::Starting && to.life == Incarnation(1))
            m_host.up(to.id);
        m_host.send(from.id, to.id, std::move(message), [this, &to, line, call, answered](bool deliver) {
            // A restarted node numbers its requests from the start, and would mistake an old reply for a new one.
            if (!deliver || (answered && answered->life != to.life))
                return;
            if (call)
                to.calls.push_back(*call);
            if (to.calls.size() > maxCalls)
                to.calls.pop_front();
            write(to, line);
        });
    }

    Host& m_host;
    const Options& m_options;
    Dialect m_dialect;
    qint64 m_messages = 0; // between nodes
    QStringList m_names;
    std::map<NodeId, Node> m_nodes;
    std::map<qint64, Request> m_requests;
    QTimer m_timer;
    Duration m_owed{};
    int m_generated = 0, m_written = 0;
    std::uint64_t m_rounds = 0;
};

} // namespace

std::unique_ptr<Adapter> makeExecAdapter(Host& host)
{
    return std::make_unique<ExecAdapter>(host);
}

} // namespace raft::outside
