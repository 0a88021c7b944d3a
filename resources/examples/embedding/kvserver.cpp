// SPDX-License-Identifier: MIT
// A replicated key-value server, one process per node. docs/guide-embed.md shows how to run it.
#include "raftcore/node/client.h"
#include "raftcore/node/keyvaluemachine.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>
#include <QThreadPool>

#include <iostream>
#include <sstream>

namespace {

using namespace raft::client;
using Node = Client<std::string>;

std::string describe(const Rejected& rejected)
{
    std::string text = rejected.kind == Rejected::Class::Refused ? "refused " : "unknown ";
    text += raft::codeOf(rejected.reason);
    if (const auto* bad = std::get_if<raft::why::BadMembers>(&rejected.reason))
        text += ": " + bad->detail;
    if (const auto* bad = std::get_if<raft::why::BadRequest>(&rejected.reason))
        text += ": " + bad->detail;
    if (const auto* large = std::get_if<raft::why::TooLarge>(&rejected.reason))
        text += ": " + std::to_string(large->bytes) + " bytes, the limit is " + std::to_string(large->limit);
    return text;
}

std::string describe(const raft::NodeStatus& status)
{
    std::ostringstream out;
    out << "role=" << raft::toString(status.role) << (status.isRecovering ? " recovering=yes" : "")
        << (status.hasLostFiles ? " lost_files=yes" : "") << (status.isStalled ? " stalled=yes" : "")
        << (status.isDiskStalled ? " disk_stalled=yes" : "") << " term=" << status.term.value()
        << " leader=" << status.leader.value_or(raft::NodeId()).view()
        << " commit=" << status.commitIndex.value();
    for (const auto& [id, member] : status.members)
        out << ' ' << id.view() << '=' << member.address.toString().toStdString()
            << (member.isVoter ? "" : ",learner");
    return out.str();
}

std::string describeLog(const raft::NodeStatus& status)
{
    return "last_term=" + std::to_string(status.lastTerm.value())
        + " last_index=" + std::to_string(status.lastIndex.value());
}

// A leader adds how much of its log each follower holds.
std::string describeProgress(const raft::NodeStatus& status)
{
    std::ostringstream out;
    out << "identity=" << status.identity << " applied=" << status.appliedIndex.value();
    if (status.epoch > 0)
        out << " epoch=" << status.epoch;
    for (const auto& [id, follower] : status.followers)
        out << ' ' << id.view() << '=' << follower.matchIndex.value()
            << (follower.isAnswering ? "" : ",silent");
    return out.str();
}

// The library's messages name its options, and this program has its own names for them.
void report(const std::string& message)
{
    QByteArray line = QByteArray::fromStdString("kvserver: " + message + '\n');
    line.replace("lostFile", "--lost-file").replace("restoredFile", "--restored-file");
    line.replace("movedMembers", "--moved").replace("forceRecovery", "--force-recovery");
    line.replace("the option joins", "--join").replace("backUp()", "the command backup");
    std::cerr << line.constData();
}

// One client. It sends a command per line, and gets one line back for each, in order.
class Connection : public QObject {
public:
    Connection(QTcpSocket* socket, Node& node) : QObject(socket), m_socket(socket), m_node(node)
    {
        socket->setReadBufferSize(longestLine);
        connect(socket, &QTcpSocket::readyRead, this, &Connection::readCommand);
        connect(socket, &QTcpSocket::disconnected, this, [this] {
            m_node.unsubscribe(m_subscription);
            m_socket->deleteLater();
        });
    }

private:
    static constexpr qint64 longestLine = 4 << 20;

    void readCommand()
    {
        while (!m_isBusy && m_socket->canReadLine()) {
            const QByteArray line = m_socket->readLine();
            if (!std::exchange(m_isSkipping, false))
                execute(line.trimmed().toStdString());
        }
        if (!m_isBusy && m_socket->bytesAvailable() >= longestLine) {
            m_socket->skip(longestLine);
            if (!std::exchange(m_isSkipping, true))
                say("refused too-large: a line has at most " + std::to_string(longestLine) + " bytes");
        }
    }

    void add(const raft::NodeId& id, const std::string& where)
    {
        raft::NodeChannel& channel = m_node.channel();
        if (const auto address = raft::UdpAddress::resolve(where, channel.address().host.protocol()))
            channel.administer(AddMember{id, *address}, waitFor(&Connection::reply));
        else
            say("refused bad-members: " + address.error().message);
    }

    // A backup waits for the node and the disk, so another thread makes it.
    void backUp(const QString& path)
    {
        m_isBusy = true;
        QThreadPool::globalInstance()->start([self = QPointer(this), &channel = m_node.channel(), path] {
            const raft::Result<raft::Index> last = channel.backUp(path);
            const std::string text = last ? "ok" : "refused backup: " + last.error().message;
            QMetaObject::invokeMethod(
                qApp,
                [self, text] {
                    if (self)
                        self->finish(text);
                },
                Qt::QueuedConnection);
        });
    }

    void execute(const std::string& line)
    {
        std::string verb, first, second;
        std::istringstream(line) >> verb >> first >> second;
        const raft::NodeId id(first);
        raft::NodeChannel& channel = m_node.channel();
        if (verb == "status")
            say(describe(m_node.status()));
        else if (verb == "log")
            say(describeLog(m_node.status()));
        else if (verb == "progress")
            say(describeProgress(m_node.status()));
        else if (verb == "get")
            channel.request(Node::encode(Read{line}), waitFor(&Connection::reply));
        else if (verb == "set" || verb == "del" || verb == "cas")
            channel.request(Node::encode(AppendEntries<std::string>{{line}}), waitFor(&Connection::reply));
        else if (verb == "add" && !second.empty())
            add(id, second);
        else if (verb == "remove")
            channel.administer(RemoveMember{id}, waitFor(&Connection::reply));
        else if (verb == "transfer")
            channel.administer(TransferLeader{id}, waitFor(&Connection::reply));
        else if (verb == "cancel")
            channel.cancelChanges(waitFor(&Connection::reply));
        else if (verb == "backup" && !first.empty())
            backUp(QString::fromStdString(line.substr(verb.size())).trimmed());
        else if (verb == "watch" && first.find_first_not_of("0123456789") == std::string::npos)
            m_subscription = channel.subscribe(raft::Index(QByteArray(first.c_str()).toULongLong()),
                                               waitFor(&Connection::list));
        else
            say("commands: set KEY VALUE, get KEY, del KEY, cas KEY OLD NEW, status, log, progress, "
                "watch INDEX, add ID HOST:PORT, remove ID, transfer [ID], cancel, backup FILE");
    }

    // The library calls back on its own threads, so the answer is passed on to the main thread.
    raft::NodeChannel::Done waitFor(void (Connection::*handler)(const Response<std::string>&))
    {
        m_isBusy = true;
        return [self = QPointer(this), handler](const raft::Answer& answer) {
            QMetaObject::invokeMethod(
                qApp,
                [self, handler, response = Node::decode(answer)] {
                    if (self)
                        (self->*handler)(response);
                },
                Qt::QueuedConnection);
        };
    }

    void reply(const Response<std::string>& response)
    {
        if (const auto* accepted = std::get_if<Accepted<std::string>>(&response))
            finish(accepted->result.empty() ? "ok" : accepted->result);
        else
            finish(describe(std::get<Rejected>(response)));
    }

    void finish(const std::string& line)
    {
        say(line);
        m_isBusy = false;
        readCommand();
    }

    void list(const Response<std::string>& response)
    {
        const auto* accepted = std::get_if<Accepted<std::string>>(&response);
        if (accepted == nullptr)
            return reply(response);
        for (const auto& entry : accepted->entries) {
            if (entry.value)
                say(std::to_string(entry.index.value()) + ' ' + *entry.value);
        }
    }

    void say(const std::string& line) { m_socket->write(QByteArray::fromStdString(line + '\n')); }

    QTcpSocket* m_socket;
    Node& m_node;
    bool m_isBusy = false;
    bool m_isSkipping = false; // the rest of a line that is too long
    quint64 m_subscription = 0;
};

raft::Result<raft::Ok> readMembers(const QStringList& members, bool hasIpv6,
                                   std::map<raft::NodeId, raft::UdpAddress>& addresses)
{
    for (const QString& member : members) {
        const auto id = raft::NodeId::parse(member.section('=', 0, 0).toStdString());
        if (!id || !member.contains('=') || member.contains('/')) // The id also names a file.
            return raft::Error{
                "expected a member such as S1=127.0.0.1:7001, with an id of at most 15 characters, but found "
                + member.toStdString()};
        const auto address = raft::UdpAddress::resolve(member.section('=', 1).toStdString(),
                                                       hasIpv6 ? QAbstractSocket::IPv6Protocol
                                                               : QAbstractSocket::IPv4Protocol);
        if (!address)
            return address.error();
        if (!addresses.emplace(*id, *address).second)
            return raft::Error{id->toString() + " is listed twice"};
    }
    return raft::Ok{};
}

raft::Result<raft::NodeOptions> readOptions(QCommandLineParser& parser)
{
    parser.addHelpOption();
    parser.addPositionalArgument("ID", "This node.");
    parser.addPositionalArgument("ID=HOST:PORT...", "The UDP address of each member, including this node.");
    parser.addOptions(
        {{"data", "Keep the database in this directory.", "DIR", "."},
         {"join", "Never found a cluster. Without a database, wait to be added to one."},
         {"restore",
          "Make a new cluster of this node alone from a backup or a stopped node's database, and exit.",
          "FILE"},
         {"lost-file", "This member's database was lost or deleted."},
         {"restored-file", "This member's database is an older copy. Use it once."},
         {"moved", "This member has a new address. Give it to every member.", "ID=HOST:PORT"},
         {"force-recovery",
          "Lead although most members lost their databases. This can lose writes, so prefer --restore."},
         {"datagram-size", "Send no larger datagrams than this.", "BYTES"},
         {"key", "Authenticate messages with this key of at least 16 bytes.", "FILE"},
         {"record", "Write a recording to this directory.", "DIR"}});
    parser.process(*qApp);
    const QStringList arguments = parser.positionalArguments();
    if (arguments.size() < 2)
        parser.showHelp(2);

    raft::NodeOptions options;
    options.id = raft::NodeId(arguments.first().toStdString());
    const bool hasIpv6 = arguments.join(' ').contains("=["); // then names mean their IPv6 addresses
    if (const auto read = readMembers(arguments.mid(1), hasIpv6, options.members); !read)
        return read.error();
    if (const auto read = readMembers(parser.values("moved"), hasIpv6, options.movedMembers); !read)
        return read.error();
    if (parser.isSet("datagram-size")) // spinUp() refuses 1, which stands for anything but a number
        options.datagramSize = std::max(parser.value("datagram-size").toUInt(), 1U);
    if (QFile key(parser.value("key")); parser.isSet("key")) {
        if (!key.open(QIODevice::ReadOnly))
            return raft::Error{"cannot read the key in " + key.fileName().toStdString() + ": "
                               + key.errorString().toStdString()};
        options.key = key.readAll().trimmed();
        if (options.key.isEmpty())
            return raft::Error{"the key file is empty"};
    }
    QDir().mkpath(parser.value("data"));
    options.file = QDir(parser.value("data")).filePath(arguments.first() + ".db");
    options.cluster = "kvserver";
    options.stateMachine = [] { return std::make_unique<raft::KeyValueMachine>(); };
    options.joins = parser.isSet("join");
    options.lostFile = parser.isSet("lost-file");
    options.restoredFile = parser.isSet("restored-file");
    options.recordings = parser.value("record");
    options.log = report;
    return options;
}

// With --join, the node cannot found an empty cluster if it loses its database.
QString startCommand(const QCommandLineParser& parser)
{
    QStringList words = QStringList(QCoreApplication::arguments().first()) + parser.positionalArguments();
    for (const char* name : {"data", "key", "datagram-size", "record"}) {
        if (parser.isSet(name))
            words << QString("--") + name << parser.value(name);
    }
    const QRegularExpression special("[^\\w@%+=:,./-]");
    for (QString& word : words) {
        if (word.isEmpty() || word.contains(special))
            word = "'" + word.replace("'", "'\\''") + "'";
    }
    return words.join(' ') + " --join";
}

int restore(const QCommandLineParser& parser, const raft::NodeOptions& options)
{
    const raft::Result<raft::Restoration> restored =
        raft::RaftNode::restore(parser.value("restore"), options);
    if (!restored) {
        report(restored.error().message);
        return 1;
    }
    std::cout << "Restored the entries up to index " << restored->lastIndex.value() << " as the new cluster "
              << restored->identity << " in " << options.file.toStdString()
              << ".\nAlways start it with --join:\n"
              << startCommand(parser).toStdString() << '\n';
    return 0;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    auto options = readOptions(parser);
    if (!options) {
        report(options.error().message);
        return 1;
    }
    if (parser.isSet("restore"))
        return restore(parser, *options);
    const raft::NodeChannel* running = nullptr;
    options->failed = [&running](const std::string& reason) {
        report(reason);
        const auto end = [&running] {
            if (!running->status().hasLostFiles) // Otherwise this process may have the only copy of the data.
                QCoreApplication::exit(1);
        };
        QMetaObject::invokeMethod(qApp, end, Qt::QueuedConnection);
    };
    auto channel = raft::RaftNode::spinUp(*options);
    if (!channel) {
        report(channel.error().message);
        return 1;
    }
    Node node(std::move(*channel));
    running = &node.channel();
    if (parser.isSet("force-recovery"))
        node.channel().forceRecovery();

    // Clients are not authenticated, so they are served on loopback only, at the node's port number.
    QTcpServer server;
    if (!server.listen(QHostAddress::LocalHost, node.channel().address().port)) {
        std::cerr << "kvserver: cannot listen for clients: " << server.errorString().toStdString() << '\n';
        return 1;
    }
    QObject::connect(&server, &QTcpServer::newConnection,
                     [&] { new Connection(server.nextPendingConnection(), node); });
    std::cout << "Serving clients at 127.0.0.1:" << server.serverPort() << '\n' << std::flush;
    const int code = QCoreApplication::exec();
    QThreadPool::globalInstance()->waitForDone(); // a backup uses the node
    return code;
}
