// SPDX-License-Identifier: MIT
// The lines follow the print statements of each library, with invented names and numbers.
#include <QtTest>

#include "app/addons/import/log.h"
#include "raftcore/analysis/narration/narrator.h"
#include "tests/raftcore/files/filefixture.h"
#include "tests/support/testclass.h"

namespace tst_libraries {

using namespace raft;
using namespace raft::trace;

namespace {

// A tilde stands for the prefix, and a percent sign in that for the time. A form feed begins the next file.
QByteArray logOf(const char* prefix, const QByteArrayList& lines)
{
    QByteArray text;
    for (int second = 10; QByteArray line : lines)
        text +=
            line.replace('~', prefix).replace('%', "10:00:" + QByteArray::number(second++) + ".250") + '\n';
    return text;
}

// Each run's name, its changes of role and votes as the user reads them, and its warnings.
QStringList told(const QByteArray& text)
{
    std::vector<std::string> paths;
    for (const QByteArray& file : text.split('\f'))
        filetest::put(paths.emplace_back(QString("n%1.log").arg(paths.size()).toStdString()).c_str(), file);
    const auto log = logs::readLog(paths);
    if (!log || log->problem)
        return {QString::fromStdString((log ? *log->problem : log.error()).message)};
    QStringList lines;
    for (const logs::Run& run : log->runs) {
        if (!run.name.empty())
            lines << QString::fromStdString(run.name);
        logs::forEachEvent(run, [&lines](const Event& event) {
            const auto* vote = std::get_if<VoteDecided>(&event.body);
            if (std::holds_alternative<RoleChanged>(event.body) || (vote && vote->candidate != event.node))
                lines << QString(ui::Narrator().tell(event).line());
        });
        for (const std::string& warning : run.warnings)
            lines << "! " + QString::fromStdString(warning).section(QRegularExpression("[.,] "), 0, 0);
    }
    return lines;
}

} // namespace

class TestLibraries : public QObject {
    Q_OBJECT

    filetest::Scratch m_scratch;

private Q_SLOTS:
    void init() { QTest::failOnWarning(QRegularExpression(".")); }

    void etcdIsReadBehindAnyLogger()
    {
        for (const char* prefix :
             {"2024/02/03 % log.go:86: [info] raft: [", "I0203 %   18 log.go:33] ", "% INFO (raft) ",
              "I240203 % 91 3@raft/raft.go:70 ⋮ [T1,n1,s1,r8/2:‹/Table/5›] 417  ", "Feb 03 % kv etcd[41]: "})
            QCOMPARE(
                told(logOf(prefix,
                           {"~2 became leader at term 4",
                            "~2 [term: 4] received a MsgVote message with higher term from b [term: 30]",
                            "~2 became follower at term 30",
                            "~2 [logterm: 3, index: 60, vote: 0] cast MsgVote for b [logterm: 3, index: 60] "
                            "at term 30]"}))
                    .filter(QRegularExpression("^(?!group 8$)")),
                (QStringList{"2 becomes leader of term 4", "b starts an election for term 30",
                             "2 steps down: a message from b has term 30, higher than its own term 4",
                             "2 votes for b in term 30"}));
    }

    void aDenialHasItsReason()
    {
        const auto denial = [](const char* line) { return told(logOf("% I | raft: a ", {line})).join("; "); };
        QCOMPARE(denial("~[logterm: 5, index: 42, vote: 0] rejected MsgVote from b [logterm: 5, index: 40] "
                        "at term 7"),
                 "b starts an election for term 7; a denies b its vote in term 7: the candidate's log (last "
                 "term 5, "
                 "index 40) is less up-to-date than its own (last term 5, index 42)");
        QCOMPARE(
            denial("~[logterm: 5, index: 42, vote: c] rejected vote from b [logterm: 6, index: 9] at term 7"),
            "b starts an election for term 7; a denies b its vote in term 7: it has already voted for c in "
            "this "
            "term");
        // These lines do not give the candidate's term.
        QCOMPARE(denial("~[logterm: 5, index: 42, vote: c] rejected MsgPreVote from b [logterm: 5, index: "
                        "42] at term 7"),
                 "a denies b a pre-vote");
        QCOMPARE(
            denial(
                "~[logterm: 5, index: 42, vote: c] ignored MsgVote from b [logterm: 5, index: 42] at term 7: "
                "lease is not expired (remaining ticks: 4)"),
            "a denies b its vote: it still has a leader");
    }

    void aNodeWithItsOwnLinesIsNotToldOfTwice()
    {
        QCOMPARE(told(logOf("% INFO: ",
                            {"~a became candidate at term 2",
                             "~b [logterm: 1, index: 8, vote: b] rejected MsgVote from a [logterm: 1, index: "
                             "8] at term 2",
                             "~a received MsgVoteResp rejection from b at term 2",
                             "~a received MsgVoteResp from c at term 2"})),
                 (QStringList{"a starts an election for term 2",
                              "b denies a its vote in term 2: it has already voted for b in this term",
                              "c votes for a in term 2"}));
    }

    void aVoteForItselfShowsACandidate()
    {
        QCOMPARE(told("10:00:01 [group 3] a received MsgVoteResp from a at term 59"),
                 (QStringList{"group 3", "a starts an election for term 59"}));
    }

    void eachGroupIsARunEvenWithoutALeader()
    {
        const QStringList expected{"group 9", "2 becomes leader of term 6", "group 10",
                                   "2 starts an election for term 6"};
        for (const char* form : {"~[group G] ", "~[n1,s1,rG/2:/Table/5{3-4}] ", "~[region G] "}) {
            const auto in = [form](const char* group) { return QByteArray(form).replace('G', group); };
            QCOMPARE(told(logOf(
                         "I240203 % raft/raft.go:10  ",
                         {in("9") + "2 became leader at term 6", in("10") + "2 became candidate at term 6"})),
                     expected);
        }
    }

    void theStoresOfTikvAreMergedByRegion()
    {
        QCOMPARE(
            told(logOf(
                "[2024/02/03 % +08:00] [INFO] [raft.rs:20] ",
                {R"(~["became pre-candidate at term 3"] [term=3] [raft_id=5480574] [region_id=51])",
                 R"(~["[logterm: 3, index: 9] sent request to 52"] [msg=MsgRequestPreVote] [term=3] [raft_id=5480574] [region_id=51])",
                 R"(~["became pre-candidate at term 3"] [term=3] [raft_id=5480574] [region_id=51])",
                 R"(~["became candidate at term 8"] [term=8] [raft_id=71] [peer_id=71] [region_id=70])",
                 R"(~["received votes response"] [term=8] [type=MsgRequestVoteResponse] [from=73] [vote=false] [raft_id=71] [region_id=70])",
                 ("\f"
                  R"(~["[logterm: 7, index: 9, vote: 0] cast vote for 71 [logterm: 7, index: 9] at term 8"] ["msg type"=MsgRequestVote] [term=8] [raft_id=72] [region_id=70])")})),
            (QStringList{"group 51", "5480574 requests pre-votes", "5480574 requests pre-votes", "group 70",
                         "71 starts an election for term 8", "73 denies 71 its vote",
                         "72 votes for 71 in term 8"}));
    }

    void raftRsIsReadWithOtherLoggers()
    {
        QCOMPARE(told(logOf("Aug 14 % INFO ",
                            {"~became leader at term 2, term: 2, raft_id: 2",
                             "~received a message with higher term from 1, msg type: MsgAppendResponse, "
                             "message_term: 3, term: 2, from: 1, raft_id: 2",
                             "~became follower at term 3, term: 3, raft_id: 2"})),
                 (QStringList{"2 becomes leader of term 2",
                              "2 steps down: a message from 1 has term 3, higher than its own term 2"}));
    }

    void dragonboatHasItsNodeAndTermBehindItsLog()
    {
        QCOMPARE(
            told(logOf("2024-02-03 % W | raft: [f:1,l:80,t:14,c:80,a:80] ",
                       {"~[00007:00002] t15 became candidate",
                        "~[00007:00002] t15 received RequestVoteResp from n00002",
                        "~[00007:00002] t15 received RequestVoteResp rejection from n00003",
                        "~[00000:00002] t20 rejected vote n00001 index90 term20,logterm13,granttrue,utdfalse",
                        "~[00007:00002] t16 became candidate"})),
            (QStringList{
                "group 0", "1 starts an election for term 20",
                ("2 denies 1 its vote in term 20: the candidate's log (last term 13, index 90) is less "
                 "up-to-date than its own (last term 14, index 80)"),
                "group 7", "2 starts an election for term 15", "3 denies 2 its vote",
                "2 starts an election for term 16"}));
    }

    void natsTakesTermsAndCandidatesFromRequests()
    {
        QCOMPARE(
            told(logOf(
                "[70012] 2024/02/03 % [DBG] RAFT [AbCd - ",
                {"~S-R3F-a] Switching to candidate",
                 "~S-R3F-a] Sending out voteRequest {term:4 lastTerm:3 lastIndex:20 candidate:AbCd reply:}",
                 "~S-R3F-a] Received a voteResponse &{term:3 peer:JkLm granted:true}",
                 "~S-R3F-a] Switching to leader",
                 "~S-R3F-b] Received a voteRequest &{term:9 lastTerm:2 lastIndex:7 candidate:RsTu reply:x}",
                 "~S-R3F-a] Received a voteRequest &{term:5 lastTerm:4 lastIndex:21 candidate:JkLm reply:x}",
                 "~S-R3F-a] Stepping down from leader, detected higher term: 5 vs 4",
                 "~S-R3F-a] Sending a voteResponse &{term:4 peer:AbCd granted:true} -> \"x\"",
                 "~S-R3F-b] Sending a voteResponse &{term:9 peer:AbCd granted:false empty:false}"})),
            (QStringList{"group S-R3F-a", "AbCd starts an election for term 4", "JkLm votes for AbCd",
                         "AbCd becomes leader of term 4", "JkLm starts an election for term 5",
                         "AbCd steps down: a message from JkLm has term 5, higher than its own term 4",
                         "AbCd votes for JkLm in term 5", "group S-R3F-b",
                         "RsTu starts an election for term 9", "AbCd denies RsTu its vote"}));
    }

    void aProcessIdIsNoTime()
    {
        filetest::put("a.log",
                      logOf("[70012] 2024/02/03 % [DBG] RAFT [AbCd – _meta_] ",
                            {"~Switching to candidate", "~Switching to leader"}));
        QCOMPARE(logs::readLog({"a.log"})->runs.front().lines.back().time->count(), 1'000'000);
    }

    void hashicorpDeniesInThreeForms()
    {
        const char* older = " its vote: the candidate's last entry is older than its own (term 37, not 39)";
        const char* shorter =
            " a pre-vote: the candidate's log is shorter than its own (last index 12, not 13)";
        const char* led = " its vote: a:1 is the leader";
        for (
            const auto& [line, denied] : std::initializer_list<std::pair<const char*, const char*>>{
                {"~Rejecting vote request from c:1 since our last term is greater (39, 37)", older},
                {"~rejecting vote request since our last term is greater: candidate=c:1 last-term=39 "
                 "last-candidate-term=37",
                 older},
                {R"({"@message":"rejecting pre-vote request since our last index is greater","candidate":"c:1",)"
                 R"("last-candidate-index":12,"last-index":13})",
                 shorter},
                {"~Rejecting vote from c:1 since we have a leader: a:1", led},
                {"~rejecting vote request since we have a leader: from=c:1 leader=a:1 leader-id=x", led},
                {"~rejecting vote request since node is not a voter: from=c:1",
                 " its vote: c:1 is not a voter"}})
            QCOMPARE(told(logOf("2024-02-03T%Z [WARN]  raft: ", {line})),
                     QStringList(QString("n0 denies c:1") + denied));
    }

    void eachHostOfAJournalIsAServer()
    {
        const QByteArray stands =
            "~c consul[3]: raft: Node at c:1 [Candidate] entering Candidate state in term 51";
        const QByteArray denies =
            "~b consul[2]: raft: Rejecting vote request from c:1 since we have a leader: a:1";
        const QString stood = "c:1 starts an election for term 51",
                      denied = "b denies c:1 its vote: a:1 is the leader";
        for (const char* time : {"Feb  3 11:20:04 ", "2024-02-03T11:20:04+0100 "}) {
            QCOMPARE(told(logOf(time, {stands, denies})), (QStringList{stood, denied}));
            QCOMPARE(told(logOf(time, {denies, "~x consul[1]: raft: Failed to contact c:1 in 501ms"})),
                     (QStringList{denied, "! The log does not give the addresses of b"}));
        }
    }

    void aDenialOfNoKnownServerIsLeftOut()
    {
        QCOMPARE(told(logOf("2024/02/03 % [INFO] raft: ",
                            {"~Node at a:1 [Follower] entering Follower state",
                             "~Node at b:1 [Follower] entering Follower state",
                             "~Rejecting vote request from c:1 since we have a leader: a:1"})),
                 QStringList("! Lines such as line 3 do not say which server wrote them"));
    }

    void freeTextMayQuoteAnotherNode()
    {
        const auto after = [](const char* line) {
            QStringList lines =
                told(logOf("% node ", {"~2 becomes leader, term 3", "~1 becomes leader, term 4", line}));
            return lines.sliced(2, lines.size() - 3)
                .join("; "); // The last warning is about the guessed names.
        };
        for (const char* line : {"~2 got message from node 1: I am the leader of term 4",
                                 "~2 reply from node 3: became follower in term 4",
                                 "~2 received from [1]: hello, I am now the leader, term 4",
                                 "~2 <- S1: elected leader in term 4"})
            QCOMPARE(after(line), "! Lines such as line 3 seem to quote another node");
        for (const char* line :
             {"~2 got a heartbeat from node 1: stepping down", "~2 reply from 1: higher term, steps down",
              "~2 got a higher term from node 1: became follower"})
            QCOMPARE(after(line), "S2 steps down");
    }

    void noLooseNumberIsTakenForTheWriter()
    {
        QVERIFY(
            told("RaftServer{raft-partition-2} - Transitioning to LEADER").front().contains("add a pattern"));
    }
};

RAFTARIUM_TEST(TestLibraries, QCoreApplication)

} // namespace tst_libraries

#include "tst_libraries.moc"
