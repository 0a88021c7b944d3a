// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "raftcore/scenario/library.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/practice.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/scenario/variantopening.h"
#include "tests/support/testclass.h"

namespace scenarios_test {

using namespace raft;
using namespace raft::scenario;

// Every scenario that comes with the program, in every variant, does what it says.
class TestScenarios : public QObject {
    Q_OBJECT

private:
    static void addVariants()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("variant");
        for (const Shipped& each : shipped()) {
            const auto scenario = scenario::find(each.name);
            if (!scenario) {
                QTest::newRow(each.name.c_str()) << QString::fromStdString(each.name) << QString();
                continue;
            }
            for (const std::string& variant : scenario->variantNames())
                QTest::newRow((each.name + ": " + variant).c_str()) << QString::fromStdString(each.name) << QString::fromStdString(variant);
        }
    }

    static bool isOnPath(const QString& name)
    {
        static const auto course = readText(QStringLiteral(":/course/course.json"));
        return course->find("\"lesson\": \"" + name.toStdString()) != std::string::npos;
    }

    static std::vector<Question> allQuestions()
    {
        std::vector<Question> questions;
        for (const Shipped& each : shipped()) {
            const auto lesson = scenario::find(each.name);
            for (const Step& step : lesson->steps) {
                if (step.ask && !lesson->isPractice) // tst_positionlessons checks the drawn questions.
                    questions.push_back(*step.ask);
            }
        }
        return questions;
    }

    static std::vector<trace::Event> eventsOf(const trace::TraceStore& store)
    {
        std::vector<trace::Event> events;
        store.forEach(1, store.size(), [&events](const trace::Event& event) {
            if (!std::holds_alternative<trace::Violated>(event.body))
                events.push_back(event);
            return true;
        });
        return events;
    }

    static bool hasCutLinks(const trace::TraceStore& store, std::uint64_t n)
    {
        trace::ClusterState state(store.header());
        store.forEach(1, n, [&state](const trace::Event& event) { return state.apply(event), true; });
        return std::any_of(state.faults.begin(), state.faults.end(), [](const trace::ActiveFault& each) {
            return std::holds_alternative<trace::fault::Cut>(each.fault) || std::holds_alternative<trace::fault::Partition>(each.fault);
        });
    }

private Q_SLOTS:
    void doesWhatItSays_data() { addVariants(); }
    void doesWhatItSays()
    {
        QFETCH(QString, name);
        QFETCH(QString, variant);
        const auto read = scenario::find(name.toStdString());
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        const auto first = run(*read, variant.toStdString());
        QVERIFY2(first, first ? "" : first.error().message.c_str());
        std::string failures;
        for (const Failure& failure : first->report.failures)
            failures += "line " + std::to_string(failure.line) + ": " + failure.message + "\n";
        QVERIFY2(first->report.passed(), failures.c_str());
        QVERIFY(!first->report.moments.empty());
        std::uint64_t previous = 0;
        NodeId viewpoint;
        for (const Moment& moment : first->report.moments) {
            // Only the path, which explains one thing at a time, and the practice have several captions for one view of an event.
            const bool changesView = std::exchange(viewpoint, moment.seeAs) != moment.seeAs;
            QVERIFY2(previous < moment.n || (previous == moment.n && (changesView || isOnPath(name) || read->isPractice)), moment.caption.c_str());
            previous = moment.n;
            QVERIFY2(QString::fromStdString(moment.caption).count(QStringLiteral(". ")) <= 1, moment.caption.c_str()); // two sentences
            // A caption comes before the commands of its step, so it cannot describe a fault that they inject.
            static const QRegularExpression cutOff(QStringLiteral("is isolated|(is|are) (now )?cut|A partition|cannot reach"));
            if (QString::fromStdString(moment.caption).contains(cutOff))
                QVERIFY2(hasCutLinks(*first->lab->trace(), moment.n), moment.caption.c_str());
            for (const auto& [placeholder, who] : moment.names)
                QVERIFY2(who != "nobody", (placeholder + " in: " + moment.caption).c_str());
            if (const Question* asked = questionOf(read->steps[moment.step], variant.toStdString()))
                QVERIFY2(filled(asked->text + asked->why, moment.names).find('{') == std::string::npos, asked->text.c_str());
        }
        // With every command at its place it is the same run.
        cluster::Lab again(first->options);
        while (again.steps() < first->lab->steps() && again.step()) { }
        QCOMPARE(again.steps(), first->lab->steps());
        // What the monitor said aside; a command behind the last item may be missing.
        const std::vector<trace::Event> one = eventsOf(*first->lab->trace()), other = eventsOf(*again.trace());
        QVERIFY(!other.empty() && other.size() <= one.size());
        for (std::size_t k = 0; k < other.size(); ++k)
            QVERIFY2(one[k].t == other[k].t && one[k].node == other[k].node && one[k].body == other[k].body, std::to_string(k).c_str());
    }

    void aWrittenScenarioReadsAsTheSame_data() { addVariants(); }
    void aWrittenScenarioReadsAsTheSame()
    {
        QFETCH(QString, name);
        QFETCH(QString, variant);
        const auto read = scenario::find(name.toStdString());
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        const std::string text = toJson(*read);
        const auto again = fromJson(text);
        QVERIFY2(again, again ? "" : again.error().message.c_str());
        QCOMPARE(QString::fromStdString(toJson(*again)), QString::fromStdString(text));
        const auto first = run(*read, variant.toStdString());
        const auto second = run(*again, variant.toStdString());
        QVERIFY(first && second);
        QCOMPARE(second->report.hash, first->report.hash);
    }

    void aVariantOpensAtTheLastCaptionBeforeItDiffers()
    {
        for (const auto& [name, variant, caption] : {std::tuple("07-figure-7", "by-terms", 4U), {"09-figure-8", "e", 8U}, {"09-figure-8", "old-terms-count", 5U},
                                                     {"05-stale-leader", "clings", 5U}, {"05-stale-leader", "thirds", 1U}, {"10-blank-entry", "no-blank-entry", 1U}}) {
            const auto lesson = scenario::find(name);
            const auto played = run(*lesson, variant);
            QCOMPARE(1 + openingCaption(*lesson, played->report, played->lab->trace()), caption);
        }
    }

    void everyExerciseSuggestsTheEntryOfItsSolution()
    {
        for (const Shipped& each : shippedExercises()) {
            const auto task = scenario::find(each.name);
            for (const Step& step : task->exercise->solution) {
                for (const cluster::Command& command : step.commands) {
                    if (const auto* append = std::get_if<cluster::command::AppendCommand>(&command))
                        QCOMPARE(suggestedEntry(*task).text, append->entries.at(0));
                }
            }
        }
    }

    void everyAnswerIsExplainedAndEveryKeyIsChecked()
    {
        std::set<std::string> asked;
        for (const Question& question : allQuestions()) {
            QVERIFY2(asked.insert(question.text).second, question.text.c_str());
            // No run can confirm what is only supposed.
            QVERIFY2(question.keys.at(*question.right.begin()).check || question.text.starts_with("Suppose"), question.text.c_str());
            std::set<std::string> explanations{""};
            for (const AnswerKey& key : question.keys)
                QVERIFY2(explanations.insert(key.why).second, question.text.c_str());
        }
        QVERIFY(asked.size() >= shipped().size());
    }

    void everyWrongAnswerOfAnExerciseOrAPracticeHasItsReason()
    {
        std::vector<Scenario> all;
        for (const Shipped& each : shippedExercises())
            all.push_back(*scenario::find(each.name));
        for (std::uint64_t seed = 1; seed <= 6; ++seed)
            all.push_back(drawPractice(*scenario::find("31-practice"), seed));
        for (const Scenario& each : all) {
            std::vector<Question> questions = each.exercise ? each.exercise->questions : std::vector<Question>();
            for (const Step& step : each.steps) {
                if (step.ask)
                    questions.push_back(*step.ask);
            }
            for (const Question& question : questions) {
                for (std::size_t i = 0; i < question.answers.size(); ++i) {
                    const AnswerKey& key = question.keys.at(i);
                    QVERIFY2(question.right.contains(i) || !key.why.empty(), question.text.c_str());
                    // A run that refutes the answer replaces the question, so it must open with the reason.
                    QVERIFY(key.plays.empty() || run(each, key.plays)->report.moments.at(0).why.ends_with(key.why));
                }
            }
        }
    }

    void neitherPositionNorLengthRevealsTheAnswer()
    {
        const std::vector<Question> questions = allQuestions();
        std::map<std::string, std::size_t> scores; // of ways to guess
        for (const Question& question : questions) {
            const auto [shortest, longest] = std::minmax_element(question.answers.begin(), question.answers.end(),
                                                                 [](const std::string& a, const std::string& b) { return a.size() < b.size(); });
            const std::size_t right = *question.right.begin();
            ++scores["position " + std::to_string(right)];
            scores["shortest"] += *shortest == question.answers[right] ? 1U : 0U;
            scores["longest"] += *longest == question.answers[right] ? 1U : 0U;
        }
        for (const auto& [guess, score] : scores)
            QVERIFY2(2 * score <= questions.size(), guess.c_str());
    }

    void theLessonsThatArePromisedAreThere()
    {
        QSet<quint64> lessons;
        for (const Shipped& each : shipped()) {
            if (const auto scenario = scenario::find(each.name))
                lessons.insert(scenario->lesson);
        }
        for (quint64 lesson = 1; lesson <= 30; ++lesson)
            QVERIFY2(lessons.contains(lesson), qPrintable(QStringLiteral("lesson %1").arg(lesson)));
    }

    // The rule book and the rules panel send people to these lessons.
    void everyRuleIsSwitchedInItsLesson()
    {
        for (const RuleInfo& info : allRules()) {
            const auto lesson = lessonAbout(info.rule);
            QVERIFY2(lesson, std::string(info.name).c_str());
            const auto scenario = scenario::find(lesson->name);
            QVERIFY(scenario);
            QCOMPARE(scenario->lesson, static_cast<std::uint64_t>(info.lesson));
            QVERIFY(scenario->clusterOf(lesson->variant)->rules.isOn(info.rule) != scenario->cluster.rules.isOn(info.rule));
        }
    }

    // Dissertation §6.3: by the order of the log, and told when it happens.
    void aSessionTooManyExpiresTheOneThatWasNotUsedForTheLongestTime()
    {
        const auto read = scenario::fromJson(R"({
 "scenario": 1,
 "title": "A session too many",
 "cluster": {"nodes": 3, "seed": 12, "firstElection": "2ms", "delay": "10ms", "jitter": "0ms", "diskLatency": "3ms"},
 "steps": [
  {"until": {"all": [{"node": "leader", "role": "leader"}, {"nodes": "all", "commit": 1}]}, "as": {"L": "leader"},
   "do": [{"do": "client", "client": "bob", "node": "L", "session": true}]},
  {"until": {"event": "response", "client": "bob", "ok": true},
   "do": [{"do": "client", "client": "carol", "node": "L", "session": true, "sessionLimit": 1}]},
  {"until": {"event": "response", "client": "carol", "ok": true, "result": "ok; session 2 of bob expired"},
   "do": [{"do": "append", "client": "bob", "entries": ["set x 1"]}]},
  {"until": {"event": "response", "client": "bob", "ok": false, "class": "refused", "why": {"code": "session-unknown"}},
   "do": [{"do": "append", "client": "bob", "entries": ["set x 2"]}]},
  {"until": {"node": "L", "values": {"x": "2"}}, "caption": "bob has opened another one."}
 ],
 "expect": [{"event": "apply", "changes": [{"key": "x", "value": "1"}], "times": 0}]
})");
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        const auto played = run(*read);
        QVERIFY2(played, played ? "" : played.error().message.c_str());
        QVERIFY2(played->report.passed(), played->report.passed() ? "" : played->report.failures.front().message.c_str());
    }

    void aQuestionIsAskedWhereItsAnswerIsRight()
    {
        const auto scenario = scenario::find("14"); // without the rule the follower does what is the wrong answer
        QVERIFY(scenario);
        const auto asked = [&](std::string_view variant) {
            return std::count_if(scenario->steps.begin(), scenario->steps.end(), [&](const Step& step) { return questionOf(step, variant) != nullptr; });
        };
        QCOMPARE(asked(standard), 1);
        QCOMPARE(asked("truncate-always"), 0);
        Scenario askedEverywhere = *scenario;
        for (Step& step : askedEverywhere.steps) {
            if (step.ask)
                step.ask->in.clear();
        }
        QVERIFY(!run(askedEverywhere, "truncate-always")->report.passed());
    }
};

RAFTARIUM_TEST(TestScenarios, QCoreApplication)

} // namespace scenarios_test

#include "scenarios_test.moc"
