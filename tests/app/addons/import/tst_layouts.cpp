// SPDX-License-Identifier: MIT
// Threads, loggers, line numbers and clients must not change which nodes and leaders a log has.
#include <QtTest>

#include "app/addons/import/log.h"
#include "tests/raftcore/files/filefixture.h"
#include "tests/support/testclass.h"

namespace tst_layouts {

namespace logs = raft::trace::logs;

namespace {

enum Statement : std::uint8_t { Start, Campaign, Vote, Win, Send, Receive, Statements };

// How a program words each statement. N is its node, P the peer, and X the term. It may lack some statements.
using Wording = std::array<const char*, Statements>;

const std::array wordings{Wording{"node N starts as follower in term X", "node N becomes candidate in term X",
                                  "node N votes for node P in term X", "node N becomes leader in term X",
                                  "node N sends a heartbeat to node P in term X",
                                  "node N received a heartbeat from node P in term X"},
                          Wording{"INFO SN started at TX", "VOTE SN starts an election for TX",
                                  "VOTE SN grants its vote to SP at TX", "LEAD SN Candidate->Leader at TX",
                                  "LOG1 SN -> SP AppendEntries TX", "LOG1 SN <- SP AppendEntries TX"},
                          Wording{"[N] is a follower, term X", "[N] becomes candidate, term X",
                                  "[N] votes for P, term X", "[N] becomes leader, term X",
                                  "[N] sends a heartbeat to P", nullptr},
                          Wording{"Server N: became follower (term X)", "Server N: became candidate (term X)",
                                  nullptr, "Server N: became leader (term X)", nullptr, nullptr},
                          Wording{"[term X] Follower N starts", "[term X] Follower N starts an election",
                                  "[term X] Follower N votes for P", "[term X] Candidate N wins the election",
                                  "[term X] Leader N sends a heartbeat to P", nullptr},
                          Wording{"became follower id=N term=X", "became candidate id=N term=X", nullptr,
                                  "became leader id=N term=X", nullptr, nullptr},
                          Wording{"节点N成为跟随者，任期X", "节点N成为候选者，任期X",
                                  "节点N投票给节点P，任期X", "节点N成为领导者，任期X", nullptr, nullptr}};

// M is the message, H a thread's number, and L the statement's line. W is a class that differs by statement.
constexpr std::array layouts{"[pool-7-thread-H] INFO RaftNode:L - M",
                             "[Thread-H] M",
                             "[raft-server-H] DEBUG c.e.raft.W - M",
                             "INFO [main] W.java:L M",
                             "INFO:raft.node:L:M",
                             "INFO raft::node::election: src/node.rs:L: M",
                             "| DEBUG | worker H | server:run:L - M",
                             "[INFO][grpc-default-executor-H][W:L] M",
                             "(node.py:L) ThreadPoolExecutor-0_H M",
                             "pid=4711 tid=H server:L M",
                             "ClientAndPeerService - M",
                             "M (RaftNode:L)",
                             "M [peer-H]",
                             "{\"thread\":\"raft-H\",\"logger\":\"RaftNode\",\"line\":L,\"message\":\"M\"}"};

constexpr std::array clientLines{"node N received a request from C1K",
                                 "SN sends a reply to CK",
                                 "C1K sends a request to SN",
                                 "CK received a response from SN",
                                 "client K sends a request to node N",
                                 "Client 1K found leader N in term X",
                                 "user 1K sends a request to SN",
                                 "[N] received a request from 1K",
                                 "node N sends a response to 10.0.0.9:5123K"};

QString filled(QString text, const std::map<char, QString>& values)
{
    // A placeholder is a capital that no other letter follows.
    static const QRegularExpression placeholder("(?<![A-BD-RU-Z])[NPXKMHLW](?![A-Za-z])");
    const QList<QRegularExpressionMatch> found = [&] {
        QList<QRegularExpressionMatch> all;
        for (const QRegularExpressionMatch& match : placeholder.globalMatch(text))
            all.prepend(match);
        return all;
    }();
    for (const QRegularExpressionMatch& match : found)
        text.replace(match.capturedStart(), 1, values.at(match.captured().front().toLatin1()));
    return text;
}

struct Printed {
    Statement statement;
    int node, peer, term;
};

// S1 and then S2 are elected.
std::vector<Printed> twoElections()
{
    std::vector<Printed> run{{Start, 1, 0, 0}, {Start, 2, 0, 0}, {Start, 3, 0, 0}};
    for (const int leader : {1, 2}) {
        run.push_back({Campaign, leader, 0, leader});
        for (const int voter : {3 - leader, 3})
            run.push_back({Vote, voter, leader, leader});
        run.push_back({Win, leader, 0, leader});
        for (const int follower : {3 - leader, 3, 3 - leader, 3}) {
            run.push_back({Send, leader, follower, leader});
            run.push_back({Receive, follower, leader, leader});
        }
    }
    return run;
}

enum class Threads : std::uint8_t { One, ForEachNode, Pooled };

QString logOf(const Wording& wording, const char* layout, Threads threads, const char* clientLine)
{
    constexpr std::array classes{"RaftServer",  "LeaderElection", "VoteHandler",
                                 "LeaderState", "LogAppender",    "FollowerState"};
    QRandomGenerator random(1);
    const bool hasOneLine = threads == Threads::One;
    QString log;
    int time = 0;
    const auto print = [&](const char* words, const Printed& line) {
        const int thread = threads == Threads::Pooled ? random.bounded(1, 9)
            : hasOneLine                              ? 9
                                                      : 20 + line.node;
        const QString message = filled(words,
                                       {{'N', QString::number(line.node)},
                                        {'P', QString::number(line.peer)},
                                        {'X', QString::number(line.term)},
                                        {'K', QString::number(random.bounded(1, 6))}});
        log += QString("2026/03/04 10:00:%1 ").arg(10 + 0.017 * ++time, 0, 'f', 3)
            + filled(layout,
                     {{'M', message},
                      {'H', QString::number(thread)},
                      {'L', QString::number(hasOneLine ? 212 : 40 + 61 * line.statement)},
                      {'W', classes.at(line.statement)}})
            + '\n';
    };
    for (const Printed& line : twoElections()) {
        if (wording.at(line.statement) != nullptr)
            print(wording.at(line.statement), line);
        if (clientLine != nullptr && line.statement == Send)
            print(clientLine, line);
    }
    return log;
}

// A form feed begins the next node's file.
QString nodesAndLeadersOf(const QString& text)
{
    std::vector<std::string> paths;
    for (const QString& file : text.split('\f')) {
        paths.push_back(QString("S%1.log").arg(paths.size() + 1).toStdString());
        filetest::put(paths.back().c_str(), file.toUtf8());
    }
    const auto log = logs::readLog(paths);
    if (!log || log->problem)
        return QString::fromStdString((log ? *log->problem : log.error()).message);
    std::string told;
    for (const logs::Run& run : log->runs) {
        for (const raft::NodeId& node : run.nodes)
            told.append(node.view()).append(" ");
        told.append("/ ").append(logs::leadersText(run, 9));
    }
    return QString::fromStdString(told);
}

} // namespace

class TestLayouts : public QObject {
    Q_OBJECT

    filetest::Scratch m_scratch;
    QStringList m_wrong;

    void check(const QString& log)
    {
        if (const QString told = nodesAndLeadersOf(log); told != "S1 S2 S3 / S1 (1), S2 (2)")
            m_wrong << log.section('\n', -2, -2) + " gives " + told.left(90);
    }

    void checkColumns(const char* columns)
    {
        Wording wording{};
        std::array<QByteArray, Statements> words{"is a follower in term X", "becomes candidate in term X",
                                                 "votes for P in term X", "becomes leader in term X"};
        for (const Statement statement : {Start, Campaign, Vote, Win})
            wording.at(statement) = words.at(statement).prepend(columns).constData();
        check(logOf(wording, "M", Threads::One, nullptr));
    }

private Q_SLOTS:
    void cleanup()
    {
        for (const QString& wrong : std::as_const(m_wrong))
            qWarning().noquote() << wrong;
        QCOMPARE(std::exchange(m_wrong, {}).size(), 0);
    }

    void noLayoutChangesTheNodesOrLeaders()
    {
        for (const Wording& wording : wordings) {
            check(logOf(wording, "M", Threads::One, nullptr));
            for (const char* layout : layouts) {
                for (const Threads threads : {Threads::One, Threads::ForEachNode, Threads::Pooled})
                    check(logOf(wording, layout, threads, nullptr));
            }
        }
    }

    void aLineWithoutANodeBorrowsNone()
    {
        Wording wording = wordings.front();
        wording.at(Campaign) = "timed out, starting an election";
        // In "starting an election [peer-4]", nothing tells a thread from the node.
        for (const char* layout : layouts) {
            if (layout != std::string_view("M [peer-H]"))
                check(logOf(wording, layout, Threads::Pooled, nullptr));
        }
    }

    void columnsMayFollowTheNode()
    {
        for (const char* columns : {"SN [pool-1-thread-K] ", "[node N] RaftNode:21K - ",
                                    "Server N [tid K] Raft.java:21K ", "[raft-node-N] INFO RaftNode:21K - "})
            checkColumns(columns);
    }

    void aNodeWithItsOwnFileNeedsNoName()
    {
        const Wording wording{
            "<N>became follower in term X", "<N>became candidate in term X", nullptr,
            "<N>became leader in term X",   "<N>is still leader in term X",  "<N>stays in term X"};
        for (const char* layout : {"M", "[Thread-H] M", "INFO RaftNode:L - M", layouts.front()}) {
            const QStringList lines = logOf(wording, layout, Threads::One, nullptr).split('\n');
            QStringList files;
            for (const char* mark : {"<1>", "<2>", "<3>"})
                files << lines.filter(mark).join('\n').remove(mark) + '\n';
            check(files.join('\f'));
        }
    }

    void aLineNumberDoesNotStandInForNamesWithoutNumbers()
    {
        const Wording wording{nullptr,
                              "node-a became candidate in term X",
                              "node-b voted for node-a in term X",
                              "node-a became leader in term X",
                              nullptr,
                              nullptr};
        for (const char* layout : {"INFO raft:L M", "INFO RaftNode:L - M"}) {
            for (const Threads threads : {Threads::One, Threads::Pooled})
                QVERIFY(
                    nodesAndLeadersOf(logOf(wording, layout, threads, nullptr)).contains("add a pattern"));
        }
        QCOMPARE(nodesAndLeadersOf("node:102 votes for 101 in term 1\nnode:101 becomes leader in term 1"),
                 "S101 S102 / S101 (1)");
    }

    void noClientIsANode()
    {
        for (const Wording& wording : wordings) {
            for (const char* clientLine : clientLines) {
                for (const char* layout : {"M", layouts.front()})
                    check(logOf(wording, layout, Threads::Pooled, clientLine));
            }
        }
    }

    void aColumnThatSaysSomethingStays()
    {
        for (const char* columns :
             {"SN (commit K) ", "SN term X commit K: ", "[N][X] ", "SN [K] ", "node N leader=K "})
            checkColumns(columns);
    }
};

RAFTARIUM_TEST(TestLayouts, QCoreApplication)

} // namespace tst_layouts

#include "tst_layouts.moc"
