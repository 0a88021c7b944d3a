// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "tests/support/testclass.h"

namespace scenariofeatures_test {

using namespace raft;
using namespace raft::scenario;

namespace {

// Five nodes whose leader is called "old", followed by the given steps.
std::string scenarioWith(const std::string& steps)
{
    return R"({"scenario": 1, "title": "t", "moral": "m", "citations": ["§5.2"], "cluster": {"nodes": 5, "seed": 7},
        "steps": [{"until": {"time": "1s"}, "as": {"old": "leader"}},)"
        + steps + "]}";
}

// The first error or failure of a scenario that has been through the writer; empty if it passes.
std::string problemOf(const std::string& json)
{
    const auto read = fromJson(json);
    if (!read)
        return read.error().message;
    const auto reread = fromJson(toJson(*read));
    if (!reread)
        return reread.error().message;
    const auto played = run(*reread);
    if (!played)
        return played.error().message;
    return played->report.passed() ? std::string() : played->report.failures.front().message;
}

// Kills the leader after the question, and restarts it after the next caption.
std::string askIfLeaderIsUp(int right, const std::string& checkAt)
{
    return scenarioWith(R"({"ask": {"text": "Up?", "right": )" + std::to_string(right) + R"(, "checkAt": ")"
                        + checkAt + R"(",
        "answers": [{"text": "Yes", "why": "w", "check": {"node": "old", "up": true}}, "No"]},
        "do": [{"do": "kill", "node": "old"}]},
        {"caption": "down", "do": [{"do": "start", "node": "old"}]}, {"until": {"event": "started"}})");
}

} // namespace

class TestScenarioFeatures : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCaptionCanStandBetweenACommitAndItsReply()
    {
        const auto lesson = [](const std::string& before) {
            return scenarioWith(R"({"do": [{"do": "append", "node": "old", "entries": ["set x 1"]}]},
                {"until": {"event": "response"}, "caption": "committed", "before": ")"
                                + before + R"("}, {"caption": "applied"})");
        };
        const auto read = fromJson(lesson("apply"));
        QVERIFY(read);
        const auto played = run(*fromJson(toJson(*read)));
        QVERIFY(played && played->report.passed());
        const auto kindAt = [&played](std::size_t caption) {
            trace::Event event;
            played->lab->trace()->read(played->report.moments.at(caption).n + 1, event);
            return trace::kindOf(event.body);
        };
        QCOMPARE(kindAt(0), "apply");
        QVERIFY(played->report.moments[0].n + 1 < played->report.moments[1].n);
        QVERIFY(problemOf(lesson("request")).find("none at this instant") != std::string::npos);
    }

    void aNewClusterGetsOneObserverWithTheMonitors()
    {
        const Observers observers = monitors();
        QCOMPARE(observers.size(), std::size_t{1});
        QVERIFY(dynamic_cast<const MonitorObserver*>(observers.front().get()) != nullptr);
    }

    void anAnswerKeyIsComparedWithTheRun()
    {
        QCOMPARE(problemOf(askIfLeaderIsUp(0, "question")), "");
        QCOMPARE(problemOf(askIfLeaderIsUp(1, "next-caption")), "");
        QCOMPARE(problemOf(askIfLeaderIsUp(0, "end")), "");
        QVERIFY(problemOf(askIfLeaderIsUp(0, "next-caption"))
                    .starts_with("the answer “Yes” is marked right, but"));
        for (const char* when : {"question", "end"})
            QCOMPARE(problemOf(askIfLeaderIsUp(1, when)),
                     "the answer “Yes” is marked wrong, but the run confirms it");
        QCOMPARE(problemOf(askIfLeaderIsUp(0, "soon")),
                 "line 2: “checkAt” should be “question”, “next-caption” or “end”");
    }

    void aKeptPacketIsReplayedAtAnInterval()
    {
        const auto replays = [](const std::string& every) {
            return problemOf(scenarioWith(R"(
                {"until": {"event": "delivered", "from": "old"}, "keep": true,
                 "do": [{"do": "kill", "node": "old"}]},
                {"until": {"after": "30ms"}, "do": [{"do": "replay-packet", "packet": 0}])"
                                          + every + R"(},
                {"until": {"event": "delivered", "from": "old", "times": ">= 8"}, "within": "200ms"})"));
        };
        QCOMPARE(replays(R"(, "every": "10ms")"), "");
        QVERIFY(replays("").find("did not happen") != std::string::npos);
    }

    void aKeyIsCheckedEvenIfNoCaptionFollows()
    {
        QCOMPARE(problemOf(scenarioWith(R"({"ask": {"text": "?", "right": 0, "checkAt": "next-caption",
                     "answers": [{"text": "Two", "check": {"leaders": 2}}, "One"]}})")),
                 "the answer “Two” is marked right, but the run contradicts it; found: 1");
    }

    void aTypedFileIsReadAndSavedWhole()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("typed.json")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray::fromStdString("\xEF\xBB\xBF// my lesson\r\n" + askIfLeaderIsUp(0, "end")));
        file.close();
        const std::string path = file.fileName().toStdString();
        const auto typed = load(path);
        QVERIFY(typed && save(path, *typed));
        const auto saved = load(path);
        QVERIFY(saved);
        QCOMPARE(saved->citations, std::vector<std::string>{"§5.2"});
        QCOMPARE(saved->steps.at(1).ask.value_or(Question()).keys.at(0).why, "w");
        QCOMPARE(run(*saved)->report.moral, "m");
    }

    void commandsWork_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::newRow("a fault ends by itself")
            << R"({"do": [{"do": "kill", "node": "leader", "for": "200ms"}]},
            {"until": {"after": "199ms"}, "expect": [{"node": "old", "up": false}]},
            {"until": {"after": "2ms"}, "expect": [{"node": "old", "up": true}]})";
        QTest::newRow("a link flaps") << R"(
            {"do": [{"do": "cut-link", "from": "S3", "to": "S1", "for": "200ms", "every": "1s", "times": 3}]},
            {"until": {"after": "4s"}, "expect": [{"event": "fault", "what": "cut", "times": 3}]})";
        QTest::newRow("each round finds the leader") << R"(
            {"do": [{"do": "kill", "node": "leader", "for": "800ms", "every": "1s", "times": 2}]},
            {"until": {"after": "2s"}, "expect": [{"event": "stopped", "distinct": "node", "times": 2}]})";
        QTest::newRow("a name keeps its node") << R"(
            {"do": [{"do": "kill", "node": "old", "for": "800ms", "every": "1s", "times": 2}]},
            {"until": {"after": "2s"}, "expect": [{"event": "stopped", "node": "old", "times": 2}]})";
        QTest::newRow("a rule for one node") << R"({"as": {"a": "follower-1", "b": "follower-2"},
             "do": [{"do": "rule", "rule": "PreVote", "on": false, "node": "a"},
                    {"do": "inflict", "fault": {"what": "partition", "groups": [["a"], ["b"], ["others"]]}}]},
            {"until": {"after": "1s"}, "expect": [{"node": "a", "term": "> 2"}, {"node": "b", "term": 1}]})";
        QTest::newRow("timers for one node") << R"({"as": {"a": "follower-1", "b": "follower-2"}, "do": [
             {"do": "tune", "node": "a", "tuning": {"electionTimeoutMinUs": 5000000, "electionTimeoutMaxUs": 6000000}}]},
            {"until": {"after": "200ms"}, "do": [{"do": "inflict", "fault": {"what": "cut", "from": [], "to": []}}]},
            {"until": {"after": "1s"}, "expect": [{"node": "a", "role": "follower"}, {"node": "b", "role": "precandidate"}]})";
        QTest::newRow("any letter case") << R"({"do": [{"do": "kill", "node": "Leader"}]},
            {"expect": [{"node": "OLD", "up": false}], "do": [{"do": "kill", "node": "UP"}, {"do": "start", "node": "s2"}]},
            {"until": {"node": "s2", "up": true}, "expect": [{"node": "s1", "up": false}, {"nodes": "All", "term": 1}]})";
        QTest::newRow("the sides of a partition") << R"(
            {"do": [{"do": "inflict", "fault": {"what": "partition", "groups": [["random-2"], ["others"]]}},
                    {"do": "kill", "node": "minority"}]},
            {"expect": [{"nodes": "minority", "up": false}, {"nodes": "majority", "up": true},
                        {"event": "stopped", "times": 2}]})";
    }
    void commandsWork()
    {
        QFETCH(const QString, steps);
        QCOMPARE(QString::fromStdString(problemOf(scenarioWith(steps.toStdString()))), QString());
    }

    void aConditionCannotDrawNodes()
    {
        QCOMPARE(problemOf(scenarioWith(R"({"until": {"nodes": "random-2", "up": true}})")),
                 "line 2: “random-2” can be used only in commands");
    }

    void aClusterNamesItsRuleSetAndDisks()
    {
        const auto read = fromJson(R"({"scenario": 1, "title": "t", "steps": [{}],
            "cluster": {"rules": "figure-2", "disks": {"s1": {"term": 1, "votedFor": "s2"}}},
            "variants": [{"name": "v", "title": "v", "cluster": {"rules": "production"}}]})");
        QVERIFY(read);
        QVERIFY(read->cluster.rules == RuleBook::paper());
        QVERIFY(read->clusterOf("v")->rules == RuleBook());
        QVERIFY(read->cluster.disks.at(NodeId("S1")).votedFor == NodeId("S2"));
    }

    void aSavedRunStopsARepeatingFaultWhereTheOriginalDid_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("heal");
        const QString cut = R"("fault": {"what": "cut", "from": ["leader"], "to": []})";
        const QString inflict = R"("do": "inflict", )" + cut;
        QTest::newRow("by description") << inflict << QString(R"("do": "heal-same", )" + cut);
        QTest::newRow("by id") << inflict << R"("do": "heal", "id": 3)";
        QTest::newRow("a kill") << R"("do": "kill", "node": "leader")"
                                << R"("do": "heal", "id": 3)";
    }
    void aSavedRunStopsARepeatingFaultWhereTheOriginalDid()
    {
        QFETCH(const QString, fault);
        QFETCH(const QString, heal);
        const QString steps = R"({"do": [{%1, "for": "800ms", "every": "1s"}]},
            {"until": {"after": "1500ms"}, "do": [{%2}]}, {"until": {"after": "2s"}})";
        const auto original = run(*fromJson(scenarioWith(steps.arg(fault, heal).toStdString())));
        QVERIFY(original && original->report.passed());
        auto kept = keepRun(*original->lab->trace());
        QVERIFY(kept);
        kept->scenario.expect.push_back({*conditionFromText(R"({"event": "fault", "times": 2})"), {}, {}});
        QCOMPARE(QString::fromStdString(problemOf(toJson(kept->scenario))), QString());
    }
};

RAFTARIUM_TEST(TestScenarioFeatures, QCoreApplication)

} // namespace scenariofeatures_test

#include "scenariofeatures_test.moc"
