// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/position/report.h"
#include "raftcore/scenario/library.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/trace/history.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

namespace tst_severalanswers {

using namespace raft;
using scenario::Picks;
using scenario::Scenario;

namespace {

Scenario homework()
{
    return *scenario::load(
        testclass::sourcePath("tests/app/window/scenarios/several-answers.json").toStdString());
}

Result<Scenario> lessonThatAsks(const std::string& members)
{
    return scenario::fromJson(R"({"scenario": 1, "title": "T", "cluster": {"nodes": 3}, "steps": [
        {"until": {"event": "started", "times": 3}, "do": [{"do": "kill", "node": "S3"}]},
        {"until": {"node": "S3", "up": false}, "ask": {"text": "Who is up?", )"
                              + members + "}}]}");
}

} // namespace

class SeveralAnswersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aQuestionIsWrittenAsItWasRead()
    {
        const Scenario again = *scenario::fromJson(toJson(homework()));
        const auto questions = course::questionsOf(again);
        QVERIFY(questions[0]->isMultiple && !questions[1]->isMultiple);
        QCOMPARE(questions[0]->right, (Picks{0, 1}));
        QCOMPARE(questions[0]->targets.at(2).node, NodeId("short"));
        QVERIFY(questions[1]->targets.at(0).isEntry(Index(1), Term(7)));
        QVERIFY(questions[1]->targets.at(2).isEntry(Index(2), Term(3)));
        QVERIFY(!questions[1]->targets.at(2).isEntry(Index(2), Term(2)));
        const Scenario one = *lessonThatAsks(R"("answers": ["a", "b"], "right": [1])");
        QVERIFY(scenario::fromJson(toJson(one))->steps.at(1).ask->isMultiple);
    }

    void theStudentsCopyIsTheSameForEveryKey()
    {
        Scenario other = homework();
        other.exercise->questions[0].right = {2};
        other.exercise->questions[0].keys.clear();
        const std::string copy = toJson(course::studentsCopy(homework()));
        QCOMPARE(toJson(course::studentsCopy(other)), copy);
        const Scenario read = *scenario::fromJson(copy);
        const scenario::Question& question = read.exercise->questions.at(0);
        QVERIFY(question.isMultiple && !question.hasKey() && question.targets.size() == 3);
    }

    void onlyTheExactSetIsRight_data()
    {
        QTest::addColumn<QString>("answers");
        QTest::addColumn<int>("right"); // −1 = the file is refused
        QTest::newRow("both") << "[[1, 0], 0]" << 2;
        QTest::newRow("one is missing") << "[0, 0]" << 1;
        QTest::newRow("all are picked") << "[[0, 1, 2], [0, 1]]" << 0;
        QTest::newRow("none") << "[[], null]" << 0;
        QTest::newRow("no position") << "[[0, -1], 0]" << -1;
    }
    void onlyTheExactSetIsRight()
    {
        QFETCH(const QString, answers);
        QFETCH(const int, right);
        auto file = QString::fromStdString(toJson(*course::solve(*course::assign(homework()))));
        QVERIFY(file.contains("[[0, 1], 0]"));
        const auto read = course::submissionFromJson(file.replace("[[0, 1], 0]", answers).toStdString());
        QCOMPARE(read ? static_cast<int>(course::grade(homework(), *read).rightAnswers) : -1, right);
    }

    void aMistakeInTheFileIsNamed_data()
    {
        QTest::addColumn<QString>("members");
        QTest::addColumn<QString>("problem");
        const auto add = [](const char* members, const char* problem) {
            QTest::newRow(members) << members << problem;
        };
        add(R"("answers": ["a", "b"], "right": [])", "at least one");
        add(R"("answers": ["a", "b"], "right": [1, 1])", "twice");
        add(R"("answers": ["a", "b"], "right": [0, 2])", "position");
        add(R"("answers": ["a", "b"], "right": [0, 1], "multiple": false)", "position");
        add(R"("answers": ["a", "b"], "multiple": true)", "missing");
        add(R"("answers": ["a", {"text": "b", "node": "S4"}])", "should be a node");
        add(R"("answers": ["a", {"text": "b", "node": "leader"}])", "should be a node");
        add(R"("answers": ["a", {"text": "b", "entry": {"term": 1}}])", "index");
        add(R"("answers": ["a", {"text": "b", "entry": 1}])", "object");
        add(R"("answers": [{"text": "a", "entry": {"index": 1}},
                           {"text": "b", "entry": {"index": 1, "term": 2}}])",
            "another answer");
    }
    void aMistakeInTheFileIsNamed()
    {
        QFETCH(const QString, members);
        QFETCH(const QString, problem);
        const Result<Scenario> read = lessonThatAsks(members.toStdString());
        QVERIFY(!read);
        QVERIFY2(read.error().message.contains(problem.toStdString()), read.error().message.c_str());
    }

    void theRunChecksEachAnswer()
    {
        const auto passes = [](const std::string& right) {
            const Scenario lesson = *lessonThatAsks(R"("answers": [
                {"text": "S1", "check": {"node": "S1", "up": true}},
                {"text": "S2", "check": {"node": "S2", "up": true}},
                {"text": "S3", "check": {"node": "S3", "up": true}}], "right": )"
                                                    + right);
            return scenario::run(lesson)->report.passed();
        };
        QVERIFY(passes("[0, 1]") && !passes("[0]") && !passes("[0, 1, 2]"));
    }

    void figure8NamesThoseWhoCanWin()
    {
        const Scenario lesson = *scenario::find("09-figure-8");
        const auto played = scenario::run(lesson);
        const scenario::Moment& moment = played->report.moments.at(2);
        const scenario::Question& question = lesson.steps.at(moment.step).ask.value();
        const trace::ClusterState state = trace::History(played->lab->trace()).stateAfter(moment.n);
        position::Position logs;
        for (const scenario::AnswerTarget& target : question.targets) {
            const auto& log = state.node(target.node)->log;
            position::Terms terms;
            for (Index at(1); at <= log.lastIndex(); at = at.next())
                terms.push_back(log.at(at)->term.value());
            logs.push_back({terms});
        }
        QCOMPARE(logs.size(), 5U);
        QCOMPARE(question.right, Picks(std::from_range, position::reportOn(logs).electable()));
    }
};

RAFTARIUM_TEST(SeveralAnswersTest, QCoreApplication)

} // namespace tst_severalanswers

#include "tst_severalanswers.moc"
