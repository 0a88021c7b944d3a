// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/addons/import/log.h"
#include "app/addons/import/patterns.h"
#include "raftcore/analysis/check/verdict.h"
#include "raftcore/analysis/index/leadership.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/files/filefixture.h"
#include "tests/support/testclass.h"

#include <span>

namespace tst_import {

using namespace raft;
using namespace raft::trace;

namespace {

// A form feed begins the next file.
Result<logs::Log> logOf(const QByteArray& text, const logs::Options& options = {})
{
    std::vector<std::string> paths;
    for (const QByteArray& file : text.split('\f'))
        filetest::put(paths.emplace_back(QString("n%1.log").arg(paths.size()).toStdString()).c_str(), file);
    return logs::readLog(paths, options);
}

// The events of each run in short: "S1:leader@2" for a role, "S0>S1@2" for a vote, and the kinds of messages.
QString story(const QByteArray& text, const logs::Options& options = {})
{
    const auto log = logOf(text, options);
    if (!log || log->problem)
        return QString::fromStdString((log ? *log->problem : log.error()).message);
    QStringList runs;
    for (const logs::Run& run : log->runs) {
        QStringList told;
        check::TraceChecker checker(logs::headerOf(*log, run));
        logs::forEachEvent(run, [&](const Event& event) {
            checker.observe(event);
            const QString node = event.node.toString().c_str();
            if (const auto* role = std::get_if<RoleChanged>(&event.body))
                told << QString("%1:%2@%3").arg(node, toString(role->to).data()).arg(role->term.value());
            else if (const auto* vote = std::get_if<VoteDecided>(&event.body); vote && vote->granted)
                told << QString("%1>%2@%3")
                            .arg(node, vote->candidate.toString().c_str())
                            .arg(vote->term.value());
            else if (const auto* sent = std::get_if<PacketSent>(&event.body))
                told << QString::fromUtf8(toString(kindOf(sent->msg)));
        });
        runs << told.join(' ') + (checker.verdict().holds() ? "" : " VIOLATION");
    }
    return runs.join(" | ");
}

// The first run's nodes and leaders, and then its warnings but the last one about guessed names.
QString overview(const Result<logs::Log>& log)
{
    if (!log || log->problem)
        return QString::fromStdString((log ? *log->problem : log.error()).message);
    const logs::Run& run = log->runs.front();
    std::string text;
    for (const NodeId& node : run.nodes)
        text.append(node.view()).append(" ");
    text.append("/ ").append(logs::leadersText(run, 9));
    for (const std::string& warning :
         std::span(run.warnings).first(run.warnings.size() - (run.guessedNames.empty() ? 0 : 1)))
        text.append(" ! ").append(warning);
    return QString::fromStdString(text);
}

// Each letter of `roles` is a line, one second after the other: F for a follower, and a digit for a won term.
QByteArray hashicorpLog(const char* address, int second, const char* roles, const char* prefix = "")
{
    QString text;
    for (const char role : QByteArray(roles)) {
        const QString start = prefix + QString("2024-03-05T10:00:%1.100Z [INFO]  raft: ").arg(10 + second++);
        const QString at = QString("Node at ") + address;
        text += role == 'F' ? start + "entering follower state: follower=\"" + at + " [Follower]\"\n"
                            : start + "entering candidate state: node=\"" + at + " [Candidate]\" term=" + role
                + '\n' + start + "election won: tally=2\n";
    }
    return text.toUtf8();
}

QByteArray etcdLine(const char* time, const char* message)
{
    return QString(R"({"level":"info","ts":"2024-03-05T%1","logger":"raft","msg":"%2"})")
               .arg(time, message)
               .toUtf8()
        + '\n';
}

} // namespace

class TestImport : public QObject {
    Q_OBJECT

    filetest::Scratch m_scratch;

private Q_SLOTS:
    void init() { QTest::failOnWarning(QRegularExpression(".")); }

    void anElectionIsReadInManyWordings()
    {
        for (const char* line :
             {"000100 LEAD S2 becomes leader in T3", "000100 LEAD 2 becomes leader at term 3",
              "000100 T0003 LEAD S2 Candidate->Leader",
              "2024/05/16 17:42:43 raft.go:88: [term 3] server 2 won the election",
              "14:42:05.50 LEAD S2 is elected for term 3", "[raft-2]@ 1.432s term=3 convertToLeader",
              "Server: 2, Term: 3, I am now the leader", "become leader, id:2, term:3",
              "[Node 2] (lastLogTerm 1) changes state from Candidate to Leader in term 3",
              "Candidate 2 wins the leader at 3 term", "S2 got the vote of S0, becoming leader of T3",
              "Elected leader: Server: Term: 2 3", "节点2成为领导者，任期3", "peer 2 is leader for term 3",
              "Leader 2 (term 3) broadcasts", "Term 3: 2 becomes leader", "raft 2 term 3 isLeader=true",
              R"({"time":"2024-05-16T17:42:43Z","msg":"became leader","node":2,"term":3})"})
            QVERIFY2(story(line) == "S2:leader@3", qPrintable(line + (": " + story(line))));
    }

    void otherTalkOfLeadersIsNoElection()
    {
        for (const char* line : {"LEAD S2 cannot become leader T1, only 1 vote",
                                 "LEAD S2 can't become leader T1",
                                 "LEAD S2 term 1 becomes leader's follower",
                                 "LEAD S2 term 1 follower -> leader reply success",
                                 "LEAD S2 term 1 becomeLeader() skipped",
                                 "LEAD S2 failed to become leader in T1",
                                 "LEAD S2 did not win the election in T1",
                                 "LEAD S2 tries to become leader in T1",
                                 "LEAD S2 needs 2 more votes to become leader in T1",
                                 "LEAD S2 become leader failed T1",
                                 "LEAD S2 T1 became leader? false",
                                 "LEAD S2 is no longer leader in T1",
                                 "INFO S2 sees S1 is now leader of T1",
                                 "INFO S2 T1: S1 became leader",
                                 "INFO S2 T1 another node became leader",
                                 "INFO S2 T1 elected leader is S1",
                                 "LOG1 S2 T1 replies to leader",
                                 "LOG1 S2 T1 sends the result back to leader",
                                 "CLNT S2 becomes leader in T1",
                                 "LOG1 S2 appends \"S2 becomes leader in T1\"",
                                 "LOG1 S2 got command: S2 becomes leader in T1",
                                 "LOG1 S2 appends entry: S2 becomes leader in T1",
                                 "LOG1 S2 Start(S2 becomes leader in T1)",
                                 "INFO S2 [becomeLeader] T1 too few votes",
                                 "LEAD S2 T1 Leader->Follower",
                                 "VOTE S2 wins the pre-vote election for T1",
                                 "节点2 试图成为领导者，任期 1",
                                 "节点2 准备成为领导者，任期 1",
                                 "节点2 竞选成为领导者，任期 1",
                                 "节点2 放弃成为领导者，任期 1",
                                 "节点2 判断是否成为领导者，任期 1",
                                 "节点2 可能成为领导者，任期 1",
                                 "LEAD S2 不能成为leader T1"}) {
            const QString told = story(QByteArray("000010 LEAD S1 becomes leader T1\n000020 ") + line);
            QVERIFY2(told.startsWith("S1:leader@1") && told.count("leader") == 1,
                     qPrintable(line + (": " + told)));
        }
    }

    void logsGiveTheseEvents_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const QByteArray& text, const char* expected) {
            QTest::newRow(name) << text << expected;
        };
        const QByteArray first = "000100 LEAD S1 becomes leader in T1\n",
                         rival = "000200 LEAD S2 becomes leader in T1\n";
        const QByteArray second = "005000 LEAD S2 becomes leader in T2\n";
        row("leads again", first + second + "009000 LEAD S1 becomes leader in T3",
            "S1:leader@1 S2:leader@2 S1:follower@3 S1:leader@3");
        row("term rises", first + "000200 TIMR S1 T2 resets its timer", "S1:leader@1 S1:follower@2");
        row("bare numbers", "014599 VOTE 0 votes for 1\n014603 LEAD 1 becomes leader at term 1",
            "S0>S1@1 S1:leader@1");
        row("vote for",
            "000010 VOTE S0 vote for S1 Term: 1\n000011 VOTE S2 T1 vote for S1\n000012 VOTE S3 grant S1\n"
            "000013 PERS S4 T1 votedFor: 1\n"
                + first,
            "S0>S1@1 S2>S1@1 S3>S1@1 S1:leader@1");
        row("term column",
            "000004 T0000 VOTE S0 Follower->Candidate, for T1\n000107 T0001 VOTE S1 grants its vote to S0",
            "S0:candidate@1 S1>S0@1");
        row("role and term in the name", "000004 p0(F,3) waits\n000005 p1(C,4) becomes leader",
            "S1:leader@4");
        row("term of the candidate", "S1 starts an election, term 0\nS1 becomes leader",
            "S1:candidate@1 S1:leader@1");
        row("term of a request", "peer 2 hears from 1, his term 4, my term 0\npeer 1 becomes leader",
            "S1:leader@4");
        row("two clocks", "2024/08/08 16:33:57 6038 LEAD S6 has 4 votes, converts to LEADER at T2",
            "S6:leader@2");
        row("role beside a message", "server 1 term 2 state Leader got a reply from 0", "S1:leader@2");
        row("remarks like a title", "Test (3A): a ...\n" + first + "Test (3A): round 2\n" + second,
            "S1:leader@1 S2:leader@2");
        row("constant term",
            "000050 VOTE S1 starts an election for T1\n" + first
                + "000150 VOTE S2 starts an election for T2\n" + rival,
            "S1:candidate@1 S1:leader@1 S2:candidate@2 S2:leader@2");
        row("numbered roles", "id 1 term 0 state 2\nid 1 term 1 state 1\nid 1 term 1 state 0", "S1:leader@1");
        row("only results", "Test (3A): a ...\nPASS",
            "n0.log: the log has only test results. Turn on your nodes' debug output.");
        row("one election in two lines", "S1 becomes candidate\nS1 persists term 4", "S1:candidate@4");
        row("no terms", "S1 becomes leader\nS2 becomes leader", "S1:leader@0 S1:follower@0 S2:leader@0");
        row("replies",
            first
                + "000200 LOG1 S1 -> S2 AppendEntries\n000201 LOG1 S2 -> S1 AppendEntries reply "
                  "success=false\n"
                  "000202 VOTE S2 -> S1 RequestVote reply granted\n000203 VOTE S2 -> S1 RequestVoteReply",
            "S1:leader@1 Heartbeat EntriesRejected VoteAccepted Forward");
        row("out of order", first + "005010 LEAD S0 becomes leader in T3\n" + second,
            "S1:leader@1 S2:leader@2 S0:leader@3");
        row("failed test first",
            "Test (3A): a ...\n" + first + "  ... Passed --\nTest (3A): b ...\n" + rival
                + "--- FAIL: TestB (1s)\nFAIL",
            "S2:leader@1 | S1:leader@1");
        row("repeated test", "=== RUN   TestA\n" + first + "=== RUN   TestA\n" + rival,
            "S1:leader@1 | S2:leader@1");
        row("leftover nodes",
            "Test (3A): a ...\nS1 becomes leader T8\nTest (3A): b ...\nS1 becomes leader T1\nS1 starts "
            "election T9",
            "S1:leader@8 | S1:leader@1");
        row("clock starts again", first + second + rival, "S1:leader@1 S2:leader@2 | S2:leader@1");
        row("terms start again",
            "10:00:01 node 1 becomes leader, term 1\n10:00:09 node 2 becomes leader, term 1",
            "S1:leader@1 | S2:leader@1");
        row("groups", "000100 LEAD G100 S1 becomes leader T1\n000101 LEAD G101 S2 becomes leader T1",
            "S1:leader@1 | S2:leader@1");

        const char* unproved = "S1:leader@1 S2:leader@0";
        row("unlabeled groups",
            "000100 LEAD [100] S1 becomes leader T1\n000101 LEAD [101] S2 becomes leader T1", unproved);
        row("named groups", "000100 [users] S1 becomes leader T1\n000101 [orders] S2 becomes leader T1",
            unproved);
        row("groups named by a letter", "000100 [r] S1 becomes leader T1\n000101 [s] S2 becomes leader T1",
            unproved);
        row("guessed term", first + "000150 TIMR S2 T1 waits\n000200 LEAD S2 becomes leader", unproved);
        row("short runs joined", rival + first, unproved);
        row("nodes start again", "000001 INFO S2 started\n" + first + "000150 INFO S2 started\n" + rival,
            unproved);
        row("a quick second run", first + QByteArray("000150 LOG1 S1 works\n").repeated(9) + rival + "FAIL",
            unproved);
        row("passed", "Test (3A): a ...\n" + first + rival + "  ... Passed --", unproved);
        row("separate files", first + '\f' + rival, unproved);
        row("two leaders", first + rival, "S1:leader@1 S2:leader@1 VIOLATION");
        row("two leaders in a failed test",
            "Test (3A): a ...\nnode 1 wins the election for term 4 with 2 votes\n"
            "node 2 wins the election for term 4 with 3 votes\n--- FAIL: TestA",
            "S1:leader@4 S2:leader@4 VIOLATION");

        const QByteArray guessed = "[1]: term=4, asks for votes\n[2]: term=4, asks for votes\n"
                                   "[1]: becomes leader\n[2]: becomes leader\n";
        for (const char* verdict : {"    config.go:9: term 4 has 2 (>1) leaders\n--- FAIL: TestA (1s)",
                                    "--- FAIL: TestA (1s)\n    config.go:9: term 4 has 2 (>1) leaders",
                                    "Fatal: term 4 has 2 (>1) leaders"})
            row(QByteArray(verdict).simplified(), guessed + verdict, "S1:leader@4 S2:leader@4 VIOLATION");
        row("the tester confirms a status",
            "S1 becomes leader in term 4\nS2 term 4 role Leader\nFatal: term 4 has 2 (>1) leaders",
            "S1:leader@4 S2:leader@4 VIOLATION");

        const QByteArray zeros = "id 0 term 0 role Follower\nid 1 term 0 role Follower\n",
                         old = zeros + "id 1 term 1 role Leader\n";
        row("terms return to 0", old + zeros + "id 0 term 1 role Leader", "S1:leader@1 | S0:leader@1");
        row("the same node wins again", old + old, "S1:leader@1 | S1:leader@1");
        row("the old leader still prints", old + old + "id 0 term 1 role Leader",
            "S1:leader@1 | S0:leader@1");
        row("leftovers of a later term",
            zeros + "id 1 term 2 role Leader\nid 0 term 2 role Follower\n" + zeros
                + "id 0 term 2 role Follower\nid 1 term 2 role Leader\nid 0 term 1 role Leader",
            "S1:leader@2 | S0:leader@1");
        row("all nodes restart from their disks",
            old + zeros + "id 1 term 1 role Follower\nid 0 term 2 role Leader",
            "S1:leader@1 S1:follower@1 S0:leader@2");
        row("one node restarts",
            old + "id 0 term 1 role Follower\nid 0 term 0 role Follower\nid 1 term 1 role Leader",
            "S1:leader@1");

        row("a file per node",
            "10:00:01.5 became leader, term 1\n10:00:03.5 became follower, term 2\f10:00:02.5 became leader, "
            "term 2",
            "n0:leader@1 n1:leader@2 n0:follower@2");
        row("etcd in two time zones",
            etcdLine("10:00:01.100Z", "1a became candidate at term 2")
                + etcdLine("10:00:01.101Z", "1a [logterm: 1, index: 4] sent MsgVote request to 2b at term 2")
                + etcdLine("10:00:01.110Z", "1a became leader at term 2") + '\f'
                + etcdLine(
                    "12:00:01.105+0200",
                    "2b [logterm: 1, index: 4, vote: 0] cast MsgVote for 1a [logterm: 1, index: 4] at term 2")
                + etcdLine("12:00:01.108+0200", "raft.node: 2b elected leader 1a at term 2"),
            "1a:candidate@2 RequestVote 2b>1a@2 1a:leader@2");
        row("an etcd follower",
            "raft2024/03/05 10:00:01 INFO: raft.node: 8e9e05c52164694d elected leader 91bc3c398fb3c146 at "
            "term 7",
            "91bc3c:leader@7");
        row("two etcd clusters",
            etcdLine("10:00:01.1Z", "1a became leader at term 2")
                + etcdLine("10:00:01.2Z", "2b became leader at term 2"),
            "1a:leader@2 2b:leader@0");
        row("hashicorp",
            "2024-03-05T10:00:01.100Z [INFO]  raft: entering candidate state: node=\"Node at a:1 "
            "[Candidate]\" term=2\n"
            "2024-03-05T10:00:01.110Z [INFO]  raft: election won: tally=2\n"
            "2024-03-05T10:00:01.111Z [INFO]  raft: entering leader state: leader=\"Node at a:1 [Leader]\"\f"
            "2024/03/05 10:00:03 [INFO] raft: Node at b:1 [Candidate] entering Candidate state in term 3",
            "a:1:candidate@2 a:1:leader@2 b:1:candidate@3");
        row("clocks with trailing blanks",
            "a {\"a\":1} \nasks\nb {\"b\":1,\"a\":1} \nhears\nb {\"b\":2,\"a\":1} \nanswers\na "
            "{\"a\":2,\"b\":2}\nhears",
            "Forward Forward");
        row("a ShiViz expression and delimiter",
            "(?<event>.*) @(?<host>\\w+)=(?<clock>{.*})\n^-- (?<trace>.*)$\n-- one\n"
            "becomes leader in term 1 @a={\"a\":1}\n-- two\nbecomes leader in term 1 @b={\"b\":1}",
            "a:leader@1 | b:leader@1");
    }
    void logsGiveTheseEvents()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, expected);
        QCOMPARE(story(text), expected);
    }

    void aNodeNeedsEvidence_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<QString>("warning");
        const auto row = [](const char* name, const QByteArray& text, const char* expected,
                            const char* warning = "") { QTest::newRow(name) << text << expected << warning; };
        const QByteArray election = "S1 votes for S0 in T1\nS0 becomes leader in T1\n";
        for (const char* line : {"(T1,I7) from leader", "(T1,C7) ok", "N=7 is committed in term 1",
                                 "id 42 applied", "server 8080 is ready", "S0 sends entries 3 to 7",
                                 "S1 received entries from 7 to 9", "entry 7 is of term 1", "logsLen: 10 T1",
                                 "server addr is :127.0.0.1:8001", "2022/08/28 raft 1 is in term 1"})
            row(line, election + line, "S0 S1 / S0 (1)");
        for (const char* line :
             {"S0 sends AppendEntries to 4 followers", "S0 sends a heartbeat to 4 other peers: ok",
              "S0 received a vote from 2 of 3 servers", "S0 sends heartbeats to 2/3 nodes",
              "S0 -> 4 replicas", "3 servers start an election in term 2", "S1 grants 5 votes",
              "7 entries in term 1"})
            row(line, election + line, "S0 S1 / S0 (1)");
        for (const char* line : {"2 votes for 0 in term 1", "S0 sends AppendEntries to 2 entries: []",
                                 "S0 sends a heartbeat to S2 entries"})
            row(line, election + line, "S0 S1 S2 / S0 (1)");
        row("a quiet node", election + "S2 waits", "S0 S1 S2 / S0 (1)");
        row("a quiet bare node", "[0] becomes leader in term 1\n[2] term 1 waits", "S0 S2 / S0 (1)");
        row("the usual label", "S0 becomes leader in T1\np1 waits\np2 waits", "S0 S1 S2 / S0 (1)");
        row("a rare node", election.repeated(30) + "S3 needs a snapshot", "S0 S1 S3 / S0 (1)",
            "are nodes.*: S3\\.");
        row("a port among numbers", election + "server 5001 votes for 0", "S0 S1 S5001 / S0 (1)",
            ": S5001\\.");
        row("little is understood", election.repeated(3) + QByteArray("noise\n").repeated(200),
            "S0 S1 / S0 (1)", "Few lines");

        const auto tagged = [](const char* tag, int first, const char* node = "node ") {
            QString text;
            for (const auto& [writer, words] : {std::pair(1, "starts as follower in term 0"),
                                                {2, "starts as follower in term 0"},
                                                {3, "starts as follower in term 0"},
                                                {1, "becomes candidate in term 1"},
                                                {2, "votes for node 1 in term 1"},
                                                {1, "becomes leader in term 1"},
                                                {1, "sends a heartbeat to node 3 in term 1"}})
                text += "10:00:01 " + QString(tag).arg(first + writer % 3) + " INFO " + node
                    + QString("%1 %2\n").arg(writer).arg(words);
            return text.toUtf8();
        };
        for (const char* tag :
             {"[Thread-%1]", "[pool-1-thread-%1]", "[nioEventLoopGroup-2-%1] c.e.RaftNode -", "[%1]",
              "goroutine %1:", "tid=%1", "ThreadId(%1)", "(Timer-%1)"}) {
            for (const int first : {1, 11, 14, 4711})
                row(QString(tag).arg(first).toUtf8(), tagged(tag, first), "S1 S2 S3 / S1 (1)");
        }
        row("a thread before a bare node", tagged("[Thread-%1]", 11, ""), "S1 S2 S3 / S1 (1)");
        row("a thread before a field",
            "[Thread-7] became leader node=1 term=1\n[Thread-8] became follower node=2 term=1",
            "S1 S2 / S1 (1)");
        row("a thread that does nothing in Raft",
            election
                + QByteArray("[Thread-11] term 1 waits\n[Thread-12] sends a heartbeat to S1\n").repeated(2),
            "S0 S1 / S0 (1)");
        row("a thread as the only name", "[Thread-1] becomes leader in term 1\n[Thread-2] term 1 waits",
            "S1 S2 / S1 (1)");
        row("a tag that may be a node", tagged("[worker-%1]", 11), "S1 S2 S3 / S1 (1)",
            "line 4 have two readings.* S1, as shown, or S12\\. Add a pattern");
        row("two unknown labels", tagged("[Task-%1]", 11, "kv "), "S1 S2 S3 / S1 (1)",
            "S1, as shown, or S12");
        row("writers that nobody names",
            "[Thread-12] votes for node 1 in term 1\n[Thread-11] becomes leader in term 1",
            "S1 S11 S12 / S11 (1)", "are nodes.*: S11, S12\\.");
        const QByteArray elected = "[1] becomes candidate in term 1\n[1] becomes leader in term 1\n";
        row("news of another node", elected + "[2] term 1 node 1 became leader", "S1 S2 / S1 (1)",
            "line 3 have two readings.* S2, as shown, or S1\\.");
        row("an excerpt with another node's message",
            "[2] term 1 leader 1 sends a heartbeat to 2\n[0] term 1 waits", "S0 S2 / ");
        row("another node as a reason",
            elected + "[2] found server 1 has a higher term, converts to follower", "S1 S2 / S1 (1)");

        const QByteArray leader = "10:00:01 [node1] received vote from localhost:5002\n"
                                  "10:00:02 [node1] becomes leader for term 1\n";
        row("an unknown address", leader, "S1 / S1 (1)", "left out: localhost:5002\\.");
        row("an unknown port", "node 1 sends RequestVote to 5002\nnode 1 becomes leader in term 1",
            "S1 / S1 (1)", "left out: 5002\\.");
        for (const char* own :
             {"Node node2 listening on localhost:5002", "Address: 127.0.0.1:5002",
              "node 2 started on port 5002", "node 2 (0.0.0.0:5002) is up", "listening on [::]:5002"})
            row(own, leader + "\f10:00:00 " + own + "\n10:00:01 [node2] votes for node1 in term 1",
                "S1 S2 / S1 (1)");
        row("an address beside the number", "node 1 at 10.0.0.1:7000 became leader in term 1", "S1 / S1 (1)");
        row("an address before the number", "[10.0.0.1:7000] node 1 became leader in term 1", "S1 / S1 (1)");
        row("addresses as names",
            "10.0.0.1:7000 became leader in term 1\n10.0.0.2:7000 became leader in term 2",
            "10.0.0.1:7000 10.0.0.2:7000 / 10.0.0.1:7000 (1), 10.0.0.2:7000 (2)");
        row("ports as names",
            "node 5001 sends RequestVote to localhost:5002\nnode 5001 becomes leader in term 1",
            "S5001 S5002 / S5001 (1)");
        row("a leader's address",
            "10:00:01 became leader in term 1\f10:00:02 became follower of 10.0.0.1:7000 in term 1",
            "n0 n1 / n0 (1)");
        row("one address in free text",
            "10:00:01 server [::]:7000 became leader in term 1\f10:00:02 server [::]:7000 became leader in "
            "term 2",
            "n0 n1 / n0 (1), n1 (2)", "a node of its own");

        const auto twoFiles = [](const char* address, int start) {
            return QByteArray(hashicorpLog(address, 0, "F2F") + '\f' + hashicorpLog(address, start, "F3"));
        };
        row("one wildcard", twoFiles("[::]:7000", 1), "n0 n1 / n0 (2), n1 (3)");
        row("one wildcard, later", twoFiles("0.0.0.0:7000", 9), "n0 n1 / n0 (2), n1 (3)",
            "a node of its own");
        row("one address", twoFiles("127.0.0.1:70", 1), "n0 n1 / n0 (2), n1 (3)", "a node of its own");
        row("one address, later", twoFiles("a:1", 9), "a:1 / a:1 (2), a:1 (3)", "as one node");
        row("containers",
            hashicorpLog(":7000", 0, "F2F", "a-1  | ") + hashicorpLog(":7000", 1, "F3", "b-1  | "),
            "a-1 b-1 / a-1 (2), b-1 (3)");
        row("servers in one file", hashicorpLog("[::]:7000", 0, "FF2"), "[::]:7000 / [::]:7000 (2)",
            "several servers");
        row("another program's file", hashicorpLog("a:1", 0, "F2") + "\f2024-03-05T10:00:11Z proxy is up",
            "a:1 / a:1 (2)");
    }
    void aNodeNeedsEvidence()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, expected);
        QFETCH(QString, warning);
        const QString told = overview(logOf(text));
        QCOMPARE(told.section(" ! ", 0, 0), expected);
        QVERIFY2(told.count(" ! ") == (warning.isEmpty() ? 0 : 1)
                     && told.contains(QRegularExpression(warning)),
                 qPrintable(told));
    }

    void aGuessIsShownWithItsWords()
    {
        const auto guesses = [](const QByteArray& text, const logs::Options& options = {}) {
            const auto log = logOf(text, options);
            const logs::Run& run = log->runs.front();
            const bool isTold = logs::summaryText(*log).find("guess") != std::string::npos;
            if (isTold == run.guessedNames.empty() || (isTold && run.guessedNames.size() != run.nodes.size()))
                return QStringLiteral("a guess is not shown");
            return isTold ? QString::fromStdString(run.warnings.back()).section(": ", 1).section(". If", 0, 0)
                          : QString();
        };
        for (const auto& [line, words] : std::initializer_list<std::pair<const char*, const char*>>{
                 {"queue 'a': detected a new leader {'%2F_a',x@east} in term 3", "%2F_a"},
                 {"[raft-2] Transitioning to LEADER", "raft-2"},
                 {"S2: becomes leader in T3", "S2"},
                 {"[term 3] server 2 won the election", "server 2"},
                 {"[2] becomes leader in term 3", "[2]"},
                 {"Node[2] becomes leader in term 3", "Node[2]"},
                 {"节点2成为领导者，任期3", "节点2"},
                 {R"({"msg":"became leader","node":2,"term":3})", R"("node":2)"}})
            QCOMPARE(guesses(line), QStringLiteral("S2 = “%1”").arg(words));
        QCOMPARE(guesses("S1 votes for peer 0 in T1\nS1 waits"), "S0 = “peer 0”; S1 = “S1”");
        QCOMPARE(guesses("10:00:01 becomes leader in term 1\f10:00:02 becomes follower in term 1"),
                 "n0 = “n0.log”; n1 = “n1.log”");
        QCOMPARE(guesses("000100 LEAD S2 becomes leader in T3"), "");
        QCOMPARE(guesses(hashicorpLog("a:1", 0, "F2")), "");
        QCOMPARE(guesses("shard-2 rules 3", {{}, {"leader: {node} rules {term}"}}), "");
    }

    void aLongNameStaysRecognizable()
    {
        for (const auto& [one, other, names] : std::initializer_list<std::array<const char*, 3>>{
                 {"safe-0.inner.prod.svc:8201", "safe-1.inner.prod.svc:8201", "safe-0 safe-1"},
                 {"safe-0.dc1.example.org:8201", "safe-0.dc2.example.org:8201", "safe-0.dc1 safe-0.dc2"},
                 {"vault-production-0.inner:82", "vault-production-1.inner:82", "production-0 production-1"},
                 {"vault.eu-west-1a.prod.org:82", "vault.eu-west-1b.prod.org:82", "eu-west-1a eu-west-1b"},
                 {"consul.server.dc1.example.com:83", "consul.server.dc2.example.com:83",
                  "server.dc1 server.dc2"},
                 {"eu-west-1a-prod-vault-server.corp:82", "eu-west-1b-prod-vault-server.corp:82",
                  "eu-west-1a eu-west-1b"},
                 {"box.rack.example.org:8300", "box.rack.example.org:8301", "box:8300 box:8301"},
                 {"[2001:db8:85a3:1234::10]:83", "[2001:db8:85a3:1234::11]:83",
                  "85a3:1234::10 85a3:1234::11"},
                 {"192.168.100.101:8300", "192.168.100.101:8301", "100.101:8300 100.101:8301"}})
            QCOMPARE(
                overview(logOf(hashicorpLog(one, 0, "F") + hashicorpLog(other, 1, "F"))).section(" /", 0, 0),
                names);
        QCOMPARE(story(R"({"@message":"entering candidate state","node":{},"term":2})"), "n0:candidate@2");
    }

    void aRestartIsNoStepDown()
    {
        for (const char* words :
             {"initial configuration: index=7 servers=[]", "Initial configuration (index=7): []"}) {
            const auto start = [words](int second) {
                return QString("2024-03-05T10:00:%1.000Z [INFO]  raft: %2\n")
                    .arg(10 + second)
                    .arg(words)
                    .toUtf8();
            };
            const QByteArray text =
                start(0) + start(0) + hashicorpLog("a:1", 0, "F2") + start(5) + hashicorpLog("a:1", 5, "F");
            QCOMPARE(story(text), "a:1:candidate@2 a:1:leader@2");
            QList<qint64> stops;
            logs::forEachEvent(logOf(text)->runs.front(), [&stops](const Event& event) {
                if (std::holds_alternative<Stopped>(event.body))
                    stops << event.t.count();
            });
            QCOMPARE(stops, QList<qint64>{5'000'000});
        }
        const QByteArray etcd = etcdLine("10:00:01.000Z", "a1 became leader at term 5")
            + etcdLine("10:00:09.000Z", "a1 became follower at term 5");
        QCOMPARE(story(etcd), "a1:leader@5 a1:follower@5");
        QCOMPARE(story(etcd + etcdLine("10:00:09.000Z", "newRaft a1 [peers: [a1], term: 5]")), "a1:leader@5");
    }

    void aStepDownShowsALeader_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected"); // "NODE (TERM) FROM-UNTIL", in seconds
        const auto raft = [](int second, const char* words) {
            return QString("2024-03-05T10:00:%1.000Z [INFO]  raft: %2\n")
                .arg(10 + second)
                .arg(words)
                .toUtf8();
        };
        const auto follows = [&](int second) {
            return raft(second, R"(entering follower state: follower="Node at a:1 [Follower]")");
        };
        const QByteArray busy = raft(0, "failed to contact: server-id=b");
        const QByteArray quits = raft(2, "failed to contact quorum of nodes, stepping down");
        for (const char* words :
             {"Failed to contact quorum of nodes, stepping down", "new leader elected, stepping down",
              "removed ourself, transitioning to follower", "starting leadership transfer: id=b",
              "peer has newer term, stopping replication: peer=b"}) {
            QTest::newRow(words) << QByteArray(busy + raft(2, words) + follows(2)) << "a:1 (?) 0-2";
            const bool handsOver = QByteArray(words).startsWith("starting");
            QTest::addRow("only %s", words)
                << QByteArray(busy + raft(2, words)) << (handsOver ? "n0 (?) 0-" : "n0 (?) 0-2");
        }
        for (const char* words : {"cluster leadership lost", "successfully transferred leadership: attempt=0",
                                  "leadership lost, stopping active operation"})
            QTest::newRow(words) << QByteArray(busy + follows(2) + raft(3, words)) << "a:1 (?) 0-2";
        const auto row = [](const char* name, const QByteArray& text, const QString& expected) {
            QTest::newRow(name) << text << expected;
        };
        row("in the first line", quits + follows(2), "a:1 (?) 0-0");
        row("said twice", busy + quits + follows(2) + raft(3, "cluster leadership lost"), "a:1 (?) 0-2");
        row("newest first", raft(3, "cluster leadership lost") + follows(2) + quits + busy, "a:1 (?) 2-2");
        row("only warnings", busy + raft(1, "heartbeat timeout reached, starting election") + quits,
            "n0 (?) 2-2");
        row("only the program says so", busy + raft(2, "consul: cluster leadership lost"), "n0 (?) 0-2");
        const QByteArray other = hashicorpLog("b:1", 3, "F");
        row("two servers in a file", busy + quits + follows(2) + other, "a:1 (?) 2-2");
        row("two servers with their names",
            "one " + busy + "one " + follows(2) + "two " + other + "one "
                + raft(4, "cluster leadership lost"),
            "a:1 (?) 0-2");
        row("lines are missing", follows(0) + quits + follows(2), "a:1 (?) 2-2");
        row("the election is known", hashicorpLog("a:1", 0, "4") + quits + follows(2), "a:1 (4) 0-2");
        row("a transfer that fails", follows(0) + raft(1, "starting leadership transfer") + raft(5, "other"),
            "a:1 (?) 1-");
        row("followers print this too",
            busy + raft(1, "lost leadership because received a requestVote with a newer term") + follows(2),
            "");
        row("another server wins meanwhile", busy + quits + follows(2) + '\f' + hashicorpLog("b:1", 1, "7"),
            "a:1 (?) 0-2, b:1 (7) 1-");

        const auto etcd = [](int second, const char* words) {
            return etcdLine(qPrintable(QString("10:00:0%1.000Z").arg(second)), words);
        };
        const QByteArray slow = etcd(0, "apply request took too long");
        const QByteArray handsOver = etcd(1, "a1 [term 4] starts to transfer leadership to b2")
            + etcd(1, "a1 sends MsgTimeoutNow to b2 immediately as b2 already has up-to-date log");
        const QByteArray deposed =
            etcd(2, "a1 [term: 4] received a MsgVote message with higher term from b2 [term: 5]")
            + etcd(2, "a1 became follower at term 5");
        row("etcd loses its quorum",
            slow + etcd(2, "a1 stepped down to follower since quorum is not active")
                + etcd(2, "a1 became follower at term 4") + etcd(2, "raft.node: a1 lost leader a1 at term 4"),
            "a1 (4) 0-2");
        row("etcd only says so", slow + etcd(2, "a1 stepped down to follower since quorum is not active"),
            "a1 (?) 0-2");
        row("etcd hands over", slow + handsOver + deposed, "a1 (4) 0-2");
        const QByteArray begins = etcd(0, "a1 starts leadership transfer from a1 to b2");
        const QByteArray follower = etcd(2, "a1 became follower at term 5");
        row("the handover names its term later", begins + handsOver + deposed, "a1 (4) 0-2");
        row("only a message names that term", begins + deposed, "a1 (4) 0-2");
        row("only a denial names that term",
            begins + etcd(1, "a1 [logterm: 4] rejected MsgVote from c3 [logterm: 3] at term 4") + follower,
            "a1 (4) 0-2");
        row("no line names that term", begins + follower, "a1 (?) 0-2");
        row("only the next term is named",
            begins + etcd(2, "raft.node: a1 lost leader a1 at term 5")
                + etcd(3, "b2 became follower at term 5"),
            "a1 (?) 0-2");
        row("etcd is deposed", slow + deposed + etcd(3, "raft.node: a1 lost leader a1 at term 5"),
            "a1 (4) 0-2");
        row("etcd hears its successor",
            slow + deposed + etcd(2, "raft.node: a1 changed leader from a1 to b2 at term 5"),
            "a1 (4) 0-2, b2 (5) 2-");
        row("an etcd follower", slow + deposed + etcd(3, "raft.node: a1 lost leader c3 at term 5"), "");
        row("etcd hands over at a signal",
            etcd(0, "a1 became leader at term 4") + etcd(1, "received terminated signal, shutting down")
                + handsOver + deposed + etcd(3, "a1 finished leadership transfer from a1 to b2 (took 2s)"),
            "a1 (4) 0-2");
        row("the term has another leader",
            slow + handsOver + deposed + '\f' + etcd(1, "c3 became leader at term 4"),
            "a1 (?) 0-2, c3 (4) 1-");
    }
    void aStepDownShowsALeader()
    {
        QFETCH(QByteArray, text);
        const auto log = logOf(text);
        QVERIFY2(log && !log->problem, qPrintable(overview(log)));
        raft::index::Leadership leadership;
        logs::forEachEvent(log->runs.front(), [&](const Event& event) { leadership.observe(event); });
        const auto seconds = [](Time time) {
            return QString::number(qRound(static_cast<double>(time.count()) / 1e6));
        };
        QStringList spans, listed;
        for (const raft::index::Reign& each : leadership.reigns()) {
            const QString term = each.term.isZero() ? "?" : QString::number(each.term.value());
            listed << QString("%1 (%2)").arg(each.leader.toString().c_str(), term);
            spans << listed.last() + ' ' + seconds(each.from) + '-' + (each.to ? seconds(*each.to) : "");
        }
        QTEST(spans.join(", "), "expected");
        QCOMPARE(QString::fromStdString(logs::leadersText(log->runs.front(), 9)).replace("4?", "?"),
                 listed.join(", "));
        QVERIFY(!story(text).contains("VIOLATION"));
    }

    void eachCandidacyCountsWithoutATerm()
    {
        const char* hashicorp = "2016/02/01 11:04:%1.000 [INFO] raft: Node at a:1 [%2] entering %2 state\n";
        // Here, one candidacy has two lines.
        const char* lab = "11:04:%1.000 S1 becomes %2\n11:04:%1.000 S1 is now %2\n";
        for (const char* form : {hashicorp, lab}) {
            const auto line = [form](int second, const char* role) {
                return QString(form).arg(second).arg(role).toUtf8();
            };
            const auto log = logOf(line(10, "Candidate") + line(12, "Candidate") + line(13, "Leader")
                                   + line(20, "Follower") + line(21, "Candidate") + line(24, "Leader"));
            raft::index::Leadership leadership;
            QList<qint64> durations;
            logs::forEachEvent(log->runs.front(), [&](const Event& event) {
                if (const auto took = leadership.observe(event))
                    durations << std::chrono::round<std::chrono::seconds>(*took).count();
            });
            QCOMPARE(durations, (QList<qint64>{1, 3}));
            QCOMPARE(leadership.elections().at(Term()).candidates, 3U);
            const auto [won, failed, split] = leadership.tally();
            QCOMPARE(QList({won, failed, split}), (QList<std::uint64_t>{2, 1, 0}));
        }
    }

    void aPreVoteIsNoElection()
    {
        const QByteArray asks =
            "05:00:01.000 raft: entering candidate state: node=\"Node at a:1 [Candidate]\" term=13\n";
        const QByteArray fails =
            "05:00:01.100 raft: pre-vote campaign failed, waiting for election timeout: term=12\n";
        const QByteArray passes =
            "05:00:01.100 raft: pre-vote successful, starting election: term=13 tally=2\n";
        const QByteArray wins = "05:00:01.200 raft: entering leader state: leader=\"Node at a:1 [Leader]\"\n";
        QCOMPARE(story(asks + fails), "a:1:precandidate@12");
        QCOMPARE(logs::meaningText(logOf(asks + fails)->runs.front().lines.back()),
                 "a:1 is denied a pre-vote");
        QCOMPARE(story(asks + passes + wins), "a:1:precandidate@12 a:1:candidate@13 a:1:leader@13");
        // A leadership transfer skips the pre-vote.
        QCOMPARE(story(asks + fails + asks + wins), "a:1:precandidate@12 a:1:candidate@13 a:1:leader@13");
        QCOMPARE(story(asks), "a:1:candidate@13");
        QCOMPARE(story(asks + "05:00:02.000 raft: Election timeout reached, restarting election\n" + asks),
                 "a:1:precandidate@12 a:1:precandidate@12");
        QCOMPARE(story(asks + '\f' + QByteArray(asks + fails).replace("a:1", "b:1")),
                 "a:1:precandidate@12 b:1:precandidate@12");
    }

    void theWritersFieldOutranksTheOthers()
    {
        for (const char* own : {"id", "node_id", "me", "self", "server"}) {
            for (const char* other :
                 {"leader", "leader_id", "candidateId", "peer", "from", "to", "voted_for"}) {
                for (const char* form : {R"(msg="became follower" %2=1 %1=2 term=3)",
                                         R"(msg="became follower" %1=2 %2=1 term=3)",
                                         R"({"%2":"n1","%1":"n2","term":3,"msg":"became follower"})",
                                         "%1=2 %2=1 became follower term=3"}) {
                    const QString line = QString::fromLatin1(form).arg(own, other);
                    const QString told = story("S2 becomes leader in T1\n" + line.toUtf8());
                    QVERIFY2(told == "S2:leader@1 S2:follower@3", qPrintable(line + ": " + told));
                }
            }
        }
        QCOMPARE(story(R"(msg="became leader" peer=1 id=2 term=3)"), "S2:leader@3");
        QCOMPARE(story("msg=\"became leader\" id=2 term=3\nmsg=\"new leader elected\" leader=2 id=1 term=3"),
                 "S2:leader@3");
        QCOMPARE(story("peer=1 votes for id=2 in term 3\npeer=2 becomes leader in term 3"),
                 "S1>S2@3 S2:leader@3");
    }

    void theAdvisedPatternReadsNamesWithoutNumbers()
    {
        const QByteArray text =
            "INFO [node-a] became leader term=1\nINFO [nodeB] has 2 votes, became leader term=2";
        const QString pattern = story(text).section(u'“', -1).section(u'”', 0, 0);
        QCOMPARE(story(text, {{}, {pattern.toStdString()}}), "node-a:leader@1 nodeB:leader@2");
    }

    void aNodeHasOneNameInPatternsAndGuesses()
    {
        const QByteArray text = "om1@ring becomes candidate in term 1\nom2@ring becomes follower in term 1\n"
                                "om1@ring takes the crown in round 1";
        QCOMPARE(story(text, {{}, {"leader: {node}@ring takes * round {term}"}}),
                 "om1:candidate@1 om1:leader@1");
    }

    void aDateInACommentIsNotTheBeginning()
    {
        for (const QByteArray comment :
             {"-- Logs begin at Fri 2024-03-01 08:00:00 UTC. --\n", "# saved 2024-03-09 08:00:00\n"}) {
            const QByteArray text = hashicorpLog("a:1", 0, "F") + hashicorpLog("a:1", 5, "2");
            QCOMPARE(logOf(comment + text)->runs.front().lines.back().time->count(),
                     logOf(text)->runs.front().lines.back().time->count());
        }
    }

    void anIndexIsNotTheNodeWithItsNumber()
    {
        QCOMPARE(story("S0 becomes leader in T1\n(T6,I0) ok\n(T6,I7) ok\n(T6,I8) ok"), "S0:leader@1");
    }

    void aMessageReachesTheOwnerOfItsAddress()
    {
        QCOMPARE(
            story("10:00:00 node 2 listening on localhost:5002\n10:00:01 node 2 votes for localhost:5001 in "
                  "term 1\f"
                  "10:00:00 node 1 listening on localhost:5001\n10:00:02 node 1 becomes leader in term 1"),
            "S2>S1@1 S1:leader@1");
    }

    void filesAreNamedByTheirFoldersAndMayBeRotated()
    {
        QVERIFY(QDir().mkdir("a") && QDir().mkdir("b"));
        filetest::put("a/raft.log.1", hashicorpLog("[::]:7000", 0, "F2"));
        filetest::put("a/raft.log", hashicorpLog("[::]:7000", 5, "F4"));
        filetest::put("b/raft.log", hashicorpLog("[::]:7000", 0, "F3F").replace(":11.", ":12."));
        QCOMPARE(overview(logs::readLog({"a"})), "[::]:7000 / [::]:7000 (2), [::]:7000 (4)");
        QCOMPARE(overview(logs::readLog({"a", "b"})), "a b / a (2), b (3), a (4)");
    }

    void rivalsWithoutProofGetAWarning()
    {
        const auto warningFor = [](const QByteArray& text) {
            const auto log = logOf(text);
            return overview(log).section(" ! ", 1, 1).toStdString();
        };
        const QByteArray guessed = "S1 becomes leader in term 4\nS2 waits in term 4\nS2 becomes leader\n";
        QCOMPARE(warningFor(guessed), "");
        QVERIFY(warningFor(guessed + "S2 reports term 4, role Leader").starts_with("n0.log:1 and n0.log:3 "));
        QVERIFY(warningFor("S1 becomes leader in term 4\nFatal: term 4 has 2 (>1) leaders")
                    .starts_with("n0.log:2: the tester found two leaders in term 4"));
    }

    void aStackTraceSaysNothing()
    {
        for (const char* stack :
             {"panic: oops\n\ngoroutine 7 [running]:\n6.5840/raft1.(*Raft).becomeLeader(0xc0001a2000, 0x2)\n"
              "\t/home/s2/src/raft1/raft.go:88 +0x1d\ncreated by 6.5840/raft1.(*Raft).startElection in "
              "goroutine 2\n",
              "goroutine 2 [chan send, 2 minutes]:\nraft2.becomeLeader(...)\n\t/lab2/raft.go:3\n",
              "raft.(*Node2).convertToLeader({0x1?, 0x2})\nnode2/raft.startElection.func1(0x2)\n",
              "WARNING: DATA RACE\nWrite at 0x00c0001 by goroutine 2:\n  lab2.becomeLeader()\n"
              "      /lab/raft.go:2 +0x44\n  s2/raft.(*Raft).becomeCandidate()\n"}) {
            const QByteArray text = "10:00:01.5 S1 becomes leader in term 1\n" + QByteArray(stack).repeated(3)
                + "10:00:01.75 S1 waits in term 1";
            QCOMPARE(story(text), "S1:leader@1");
            const auto log = logOf(text);
            QCOMPARE(log->runs.front().nodes.size(), 1U);
            QCOMPARE(log->runs.front().lines.back().time->count(), 250'000);
        }
    }

    void everyKindOfSpaceIsASpace()
    {
        for (const char* space : {"\u00a0", "\u202f", "\u2003", "\u3000"}) {
            const auto spaced = [space](QByteArray text) { return text.replace(' ', space); };
            QCOMPARE(story(spaced("Test (3A): a ...\n000100 LEAD S1 becomes leader in T1\n"
                                  "Test (3A): b ...\n000200 LEAD S2 becomes leader in T1")),
                     "S1:leader@1 | S2:leader@1");
            QCOMPARE(story(spaced("raft2024/03/05 10:00:01 INFO: 8e9e05c52164694d became leader at term 7")),
                     "8e9e05:leader@7");
            QCOMPARE(story(spaced("oak reigns in 3"), {{}, {"leader: {node} reigns\u00a0in {term}"}}),
                     "oak:leader@3");
        }
    }

    void everySavedFormIsDetected()
    {
        for (const QByteArray& form :
             filetest::savedForms("Test (3A): a ...\n000100 LEAD S1 becomes leader in T1\n")) {
            filetest::put("saved", form);
            const auto log = logs::readLog({"saved"});
            QVERIFY(log && log->format == "dslogs" && log->runs.front().name == "Test (3A): a");
            QCOMPARE(logs::leadersText(log->runs.front(), 9), "S1 (1)");
        }
    }

    void eventsCiteTheirLines()
    {
        const auto log = logOf("10:00:01.5 S0 waits in term 1\f\n\n10:00:01.75 S1 becomes leader in term 1");
        Event election;
        logs::forEachEvent(log->runs.front(), [&](const Event& event) {
            election = std::holds_alternative<RoleChanged>(event.body) ? event : election;
        });
        QCOMPARE(election.source, (SourceLine{1, 3}));
        QCOMPARE(election.t.count(), 250'000);
        QVERIFY(logs::headerOf(*log, log->runs.front()).sources.at(1).ends_with("/n1.log"));
    }

    void almostNothingIsAnError()
    {
        for (const QByteArray& text : QByteArrayList{
                 "", "000100 INFO hello", QByteArray("noise\n").repeated(200) + "S1 becomes leader T1"})
            QVERIFY2(story(text).contains("too few lines"), qPrintable(story(text)));
    }

    void patternsComeFirst()
    {
        const QByteArray text =
            "oak takes the crown (round 12)\nS1 becomes leader T13\n~~~\nnode-2 bows to elm";
        QCOMPARE(story(text,
                       {{},
                        {"leader: {node} takes * (round {term})", "ignore: T13", "run: ~~~",
                         R"(vote: (?<node>\S+) bows to (?<peer>\w+))"}}),
                 "oak:leader@12 | S2>elm@0");
        for (const char* pattern :
             {"", "king: {node}", "leader:", "leader: x", "vote: {node}", "leader: (?<node>"})
            QVERIFY2(!logs::checkPattern(pattern), pattern);
    }

    void joinedCorrectRunsAreNeverAccused()
    {
        QRandomGenerator random(1);
        for (int round = 0; round < 200; ++round) {
            QString text;
            for (int run = 0, time = 0; run < 3; ++run, time = round % 2 == 0 ? 0 : time) {
                for (int term = 1, last = random.bounded(1, 5); term <= last; ++term) {
                    const int node = random.bounded(3);
                    const QString stamp = round % 5 == 0
                        ? ""
                        : QString("%1 INFO ").arg(time += random.bounded(1, 9000), 6, 10, QChar('0'));
                    text += stamp + QString("S%1 starts an election for T%2\n").arg(node).arg(term);
                    if (random.bounded(3) == 0 && term < last)
                        continue;
                    for (const int voter : {(node + 1) % 3, (node + 2) % 3})
                        text += stamp + QString("S%1 votes for S%2 in T%3\n").arg(voter).arg(node).arg(term);
                    text += stamp + QString("S%1 becomes leader in T%2\n").arg(node).arg(term);
                }
            }
            const QString told = story(text.toUtf8());
            QVERIFY2(told.contains(":leader@") && !told.contains("VIOLATION"), qPrintable(text + told));
        }
    }

    void anyTextGivesAnErrorOrAValidRecording()
    {
        const QByteArrayList pieces = QByteArray("\n|\n000100 LEAD S1 |\n000090 LOG1 S2 |\n10:00:01 |\f|S0 "
                                                 "|7 |-> S2 |<- S1 |T2 |term 99999999999999999999 |"
                                                 "becomes leader |votes for |[|]|\"|[{|\xff|成为|\nTest "
                                                 "(3A): a ...\n|\nFAIL\n|\na {\"a\":1}\n|stops|G1 |"
                                                 "never gets from S1 x (loss)|appends entry 1 of term 1: "
                                                 "|commits up to 9|truncates its log from 0|"
                                                 "starts in term 1 with a log up to 5|raft: 1a became leader "
                                                 "at term 2|Node at x [ entering leader state")
                                          .split('|');
        QRandomGenerator random(2);
        int recordings = 0;
        for (int round = 0; round < 400; ++round) {
            QByteArray text;
            for (int count = random.bounded(40); count > 0; --count)
                text += pieces[random.bounded(pieces.size())];
            const auto log = logOf(text);
            if (!log || log->problem)
                continue;
            QVERIFY2(logs::saveRun(*log, log->runs.front(), "out"), text);
            const auto saved = trace::loadFile("out");
            QVERIFY2(saved && check::checkTrace(*saved->store).events > 0, text);
            ++recordings;
        }
        QVERIFY(recordings > 50);
    }
};

RAFTARIUM_TEST(TestImport, QCoreApplication)

} // namespace tst_import

#include "tst_import.moc"
