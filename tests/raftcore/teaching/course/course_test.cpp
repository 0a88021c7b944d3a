// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/course.h"
#include "raftcore/teaching/course/review.h"
#include "raftcore/teaching/course/sha256.h"
#include "raftcore/teaching/course/submission.h"
#include "tests/support/testclass.h"

#include <random>

namespace course_test {

using namespace raft;
using namespace raft::course;
using namespace std::chrono_literals;
using scenario::Scenario;
namespace command = cluster::command;

namespace {

template <class T>
T must(Result<T> result)
{
    if (!result)
        qFatal("%s", result.error().message.c_str());
    return std::move(*result);
}

cluster::Command crash(const char* node)
{
    return command::KillNode{NodeId(node)};
}
cluster::Command restart(const char* node)
{
    return command::StartNode{NodeId(node)};
}
cluster::Command timeOut(const char* node)
{
    return command::TimeOutNode{NodeId(node)};
}
cluster::Command write7()
{
    return command::AppendCommand{NodeId("S1"), "you", {"set x 7"}, {}, {}};
}
cluster::Command isolate(const char* node)
{
    return command::Inflict{trace::fault::Partition{"isolate", {{NodeId(node)}, {NodeId("others")}}}};
}

// What a student hands in who waits after each command.
Submission attempt(const Assignment& assignment, const std::vector<cluster::Command>& commands)
{
    const auto lab = startLab(assignment);
    for (const cluster::Command& each : commands) {
        must(lab->give(each));
        lab->runUntil(lab->now() + 1s);
    }
    return must(submissionFromJson(toJson(submissionOf(assignment, *lab->trace(), lab->trace()->size()))));
}

QString verdictOf(const Scenario& exercise, const Submission& submission)
{
    return QString::fromStdString(std::string(toString(grade(exercise, submission).verdict)));
}

Result<Scenario> exerciseWith(const std::string& members)
{
    return scenario::fromJson(
        R"({"scenario": 1, "title": "T", "cluster": {"nodes": 3, "rules": "figure-2", "jitter": 0},
        "steps": [{"until": {"committed": 1}, "as": {"old": "leader"}}], "exercise": {)"
        + members + "}}");
}

} // namespace

class TestCourse : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shippedExercise_data();
    void shippedExercise();
    void studentsCopyKeepsNoSecret();
    void graderTrustsOnlyTheMoves();
    void replayIsTheStudentsRun();
    void goalPartsHoldAtTheirTimes();
    void deadEndIsNamed();
    void deadEndIsCertain_data() { shippedExercise_data(); }
    void deadEndIsCertain();
    void steppingDownIsNotLeadingTheNewTerm();
    void seedDependsOnTheStudent();
    void seedsUseTheStandardHash();
    void authorIsWarned();
    void unequalStartsAreReported();
    void goalCandidatesHoldInTheirState();
    void learnersMoveIsRecognized();
    void shippedCourseHasEverythingOnce();
    void folderIsACourse();
    void damagedFilesAreRefusedOrRead();
};

void TestCourse::shippedExercise_data()
{
    QTest::addColumn<QString>("name");
    QVERIFY(scenario::shippedExercises().size() >= 12);
    for (const scenario::Shipped& each : scenario::shippedExercises())
        QTest::newRow(each.name.c_str()) << QString::fromStdString(each.name.substr(0, 3));
}

void TestCourse::shippedExercise()
{
    QFETCH(QString, name);
    const Scenario exercise = must(scenario::find(name.toStdString()));
    QVERIFY(!exercise.exercise->solution.empty());
    const auto [problems, warnings] = reviewOf(exercise); // the solution, doing nothing, and the start
    QVERIFY2(problems.empty(), problems.empty() ? "" : problems.front().c_str());
    QVERIFY2(warnings.empty(), warnings.empty() ? "" : warnings.front().c_str());
    QCOMPARE(scenario::toJson(must(scenario::fromJson(scenario::toJson(exercise)))),
             scenario::toJson(exercise));

    // A person hesitates before every command.
    for (const std::string hesitation : {"37ms", "410ms", "2s"}) {
        Scenario slow = exercise;
        auto& steps = slow.exercise->solution;
        for (const scenario::Step& step : std::exchange(steps, {})) {
            steps.emplace_back().until = step.until;
            for (const cluster::Command& each : step.commands) {
                steps.emplace_back().until =
                    must(scenario::conditionFromText(R"({"after": ")" + hesitation + "\"}"));
                steps.back().commands = {each};
            }
        }
        const auto solution = solve(must(assign(slow)));
        QVERIFY2(solution, solution ? "" : (hesitation + ": " + solution.error().message).c_str());
        QCOMPARE(verdictOf(exercise, must(submissionFromJson(toJson(*solution)))), "solved");
    }

    const NodeId s1("S1");
    const std::map<QString, std::vector<cluster::Command>> mistakes{
        {"e01", {crash("S2"), crash("S3"), crash("S1")}},
        {"e02", {write7(), write7()}},
        {"e03", {crash("S1"), restart("S1")}},
        {"e04", {timeOut("S1"), timeOut("S3"), timeOut("S1")}},
        {"e05", {timeOut("S3"), timeOut("S3"), timeOut("S3")}},
        {"e06", {write7(), isolate("S1"), command::HealAll{}}},
        {"e07", {isolate("S1"), command::HealAll{}}},
        {"e08", {command::TakeSnapshot{s1}, crash("S3"), write7(), restart("S3")}},
        {"e09",
         {isolate("S1"), command::ReadState{s1, "you", "get x"},
          command::AppendCommand{NodeId("leader"), "you", {"set x 2"}, {}, {}}}},
        {"e10", {timeOut("S1"), isolate("S1"), timeOut("S3")}},
        {"e11", {crash("S3"), write7(), restart("S3"), timeOut("S3")}},
        {"e12", {crash("S3"), command::AddNode{}}},
        {"e13", {timeOut("S1"), crash("S1"), timeOut("S5"), restart("S1")}},
    };
    const Assignment assignment = must(assign(studentsCopy(exercise)));
    const std::vector<cluster::Command> harmless{
        command::Move{command::Move::Kind::Election, s1, {NodeId("S2")}}};
    const bool isChallenge = assignment.exercise().isChallenge();
    QCOMPARE(verdictOf(exercise, attempt(assignment, isChallenge ? harmless : mistakes.at(name))),
             "unsolved");
    QCOMPARE(verdictOf(exercise, attempt(assignment, {})), "unsolved");
}

void TestCourse::studentsCopyKeepsNoSecret()
{
    const QTemporaryDir folder;
    const std::string path = folder.filePath("copy.json").toStdString();
    for (const scenario::Shipped& each : scenario::shippedExercises()) {
        const Scenario exercise = must(scenario::find(each.name));
        must(saveStudentsCopy(path, exercise));
        const Scenario copy = must(scenario::load(path));
        QVERIFY(!questionsOf(copy).front()->hasKey());
        QVERIFY(!solve(must(assign(copy))));
        for (const std::string language : {".", "de", "zh_CN"}) {
            const auto texts =
                language == "." ? scenario::Texts() : must(scenario::textsBeside(exercise, {language}));
            const std::string file =
                must(scenario::readText(folder.filePath(QString::fromStdString(language) + "/copy.json")));
            const auto& hints = exercise.exercise->hints; // A challenge has none.
            QVERIFY(file.find(texts.of(hints.empty() ? exercise.about : hints.front())) != std::string::npos);
            for (const std::string& secret :
                 {exercise.moral, questionsOf(exercise).front()->why, std::string("\"right\"")})
                QVERIFY2(file.find(texts.of(secret)) == std::string::npos, secret.c_str());
        }
    }
    const Scenario original = must(scenario::find("e01"));
    must(scenario::save(path, original));
    QVERIFY(!saveStudentsCopy(path, original));
}

void TestCourse::graderTrustsOnlyTheMoves()
{
    Scenario exercise = must(scenario::find("e01"));
    exercise.exercise->within = 3s;
    const Submission good = must(solve(must(assign(exercise, "ada"))));
    const auto edited = [&](const std::function<void(Submission&)>& edit) {
        Submission submission = good;
        edit(submission);
        return verdictOf(exercise, submission);
    };
    QCOMPARE(edited([](Submission& s) { s.moves.clear(); }), "unsolved");
    QCOMPARE(edited([](Submission& s) { s.moves[0].command = command::Transfer{NodeId("S4")}; }),
             "forbidden");
    QCOMPARE(edited([](Submission& s) {
                 s.moves[0].command = command::Inflict{trace::fault::Down{NodeId("leader")}, 1s, 2s};
             }),
             "forbidden");
    QCOMPARE(edited([](Submission& s) { s.exercise.exercise->allow.emplace_back("transfer"); }), "changed");
    QCOMPARE(edited([](Submission& s) { ++s.exercise.cluster.seed; }), "changed");
    QCOMPARE(edited([](Submission& s) { s.moves[0].at = {}; }), "damaged");
    QCOMPARE(edited([](Submission& s) { s.moves[0].at = 1h; }), "over-limit");
    QCOMPARE(edited([](Submission& s) { s.moves.resize(4, s.moves[0]); }), "over-limit");
    QCOMPARE(edited([](Submission& s) { s.moves[0].command = crash("followers"); }), "over-limit");
    QCOMPARE(edited([](Submission& s) { s.events = UINT64_MAX; }), "over-limit");
    QCOMPARE(edited([](Submission& s) {
                 s.moves.clear();
                 s.events = 100'000;
             }),
             "over-limit");

    QCOMPARE(grade(exercise, good).rightAnswers, 1U);
    exercise.exercise->questions[0].right = {0}; // a key can be corrected afterward
    QCOMPARE(grade(exercise, good).rightAnswers, 0U);
    QCOMPARE(verdictOf(exercise, good), "solved");
}

// Without jitter many inputs share an instant, and a student who steps can act between them.
void TestCourse::replayIsTheStudentsRun()
{
    const Assignment assignment = must(assign(must(exerciseWith(R"("goal": [{"term": 999}], "allow": [])"))));
    const std::vector<cluster::Command> commands{crash("S1"),
                                                 restart("S1"),
                                                 crash("leader"),
                                                 timeOut("followers"),
                                                 write7(),
                                                 isolate("S2"),
                                                 command::HealAll{},
                                                 command::PauseNode{NodeId("S3")},
                                                 command::Note{"hm"},
                                                 command::AppendStream{{}, "stream", 50}};
    for (unsigned seed = 0; seed < 40; ++seed) {
        std::mt19937 random(seed);
        const auto lab = startLab(assignment);
        for (int k = 0; k < 300; ++k) {
            if (random() % 8 == 0)
                (void)lab->give(commands[random() % commands.size()]);
            else if (random() % 8 == 0)
                lab->moveTo(lab->now() + 1ms);
            else
                lab->step();
        }
        const trace::TraceStore& run = *lab->trace();
        const Replay again =
            replay(assignment, must(submissionFromJson(toJson(submissionOf(assignment, run, run.size())))));
        QCOMPARE(again.lab->trace()->hash(), run.hash());
        QVERIFY(again.status == GoalTracker(assignment).statusAt(run, run.size()));
    }
}

void TestCourse::goalPartsHoldAtTheirTimes()
{
    const Assignment assignment = must(assign(must(exerciseWith(R"("allow": [], "goal": [
        {"node": "old", "up": false}, {"node": "old", "up": false, "when": "once"},
        {"node": "old", "up": true, "when": "always"}, {"event": "started"}, {"leaderless": "50ms"}])"))));
    const auto lab = startLab(assignment);
    const trace::TraceStore& run = *lab->trace();
    GoalTracker tracker(assignment);
    const std::vector atFirst{false, false, true, false, false};
    QCOMPARE(tracker.statusAt(run, run.size()).parts, atFirst);
    must(lab->give(crash("leader")));
    QCOMPARE(tracker.statusAt(run, run.size()).parts, (std::vector{true, true, false, false, false}));
    must(lab->give(command::StartAll{}));
    lab->runUntil(lab->now() + 1s);
    QCOMPARE(tracker.statusAt(run, run.size()).parts, (std::vector{false, true, false, true, true}));
    QCOMPARE(tracker.statusAt(run, run.size()).moves, 2U);
    QCOMPARE(tracker.statusAt(run, assignment.startEvent).parts, atFirst);
    QVERIFY(submissionOf(assignment, run, assignment.startEvent).moves.empty());
}

void TestCourse::deadEndIsNamed()
{
    // What the student is told a second after the last of the commands.
    const auto told = [](const Scenario& exercise, const std::vector<cluster::Command>& commands) {
        const Assignment assignment = must(assign(exercise));
        const Submission made = attempt(assignment, commands);
        GoalStatus status = replay(assignment, made).status;
        if (awaitsOutcome(assignment.exercise(), status) && failsByWaiting(assignment, made))
            status.deadEnd = DeadEnd{DeadEnd::Cause::NoMoves};
        return status.deadEnd ? QString(wordsOf(*status.deadEnd, {"first", "second", "third"}, status.moves))
                              : QString();
    };
    const auto shipped = [](const char* name) { return must(scenario::find(name)); };
    QCOMPARE(told(shipped("e02"), {restart("S3"), restart("S4")}),
             "This attempt can no longer succeed. No moves are left, and waiting will not reach the goal. "
             "Undo a move, or start over.");
    QCOMPARE(told(shipped("e02"), {restart("S3")}), "");
    QVERIFY(told(shipped("e07"), {isolate("S1")}).contains("“second” has failed"));
    QVERIFY(told(shipped("e12"), {command::AddNode{}, crash("S4")}).contains("needs S4"));
    QVERIFY(told(shipped("e13"), {timeOut("S1")}).contains("entry from term 3"));
    QVERIFY(told(shipped("e13"), {timeOut("S5")}).contains("entry from term 2"));
    QCOMPARE(told(shipped("e13"), {crash("S5"), timeOut("S1")}), ""); // The entry is still on the disk of S5.

    const auto own = [](const std::string& goal, const std::string& more = {}) {
        return must(exerciseWith(R"("allow": ["kill"], "goal": [)" + goal + "]" + more));
    };
    const std::vector<cluster::Command> killLeader{command::KillLeader{}};
    QVERIFY(told(own(R"({"term": 1}, {"after": "5s"})"), killLeader).contains("“first” has failed"));
    QVERIFY(told(own(R"({"after": "5s"}, {"not": {"event": "stopped"}})"), killLeader).contains("“second”"));
    QCOMPARE(told(own(R"({"any": [{"term": 1}, {"leaders": 2}]}, {"after": "5s"})"), killLeader), "");
    QCOMPARE(told(own(R"({"term": 1, "when": "once"}, {"after": "5s"})"), killLeader), "");
    QCOMPARE(told(own(R"({"after": "5s"})", R"(, "moves": 1)"), killLeader), ""); // Waiting is enough.
    QVERIFY(told(own(R"({"leaders": 2})", R"(, "within": "500ms")"), killLeader).contains("too long"));
}

// Random attempts go on after their dead end, and must never reach the goal. Nor may a solution meet one.
void TestCourse::deadEndIsCertain()
{
    QFETCH(QString, name);
    const Assignment assignment = must(assign(must(scenario::find(name.toStdString()))));
    const Replay solved = replay(assignment, must(solve(assignment)));
    QVERIFY(solved.status.isSolved && !solved.status.deadEnd);

    std::mt19937 random(52); // NOLINT(bugprone-random-generator-seed)
    constexpr std::array nodes{"S1", "S2", "S3", "S4", "S5"};
    for (int round = 0; round < 8; ++round) {
        const auto lab = startLab(assignment);
        GoalTracker tracker(assignment);
        GoalStatus status;
        for (int i = 0; i < 30 && !status.isSolved; ++i) {
            const char* node = nodes.at(random() % assignment.options.nodes);
            const std::array<cluster::Command, 7> moves{crash(node),   restart(node), timeOut(node),
                                                        timeOut(node), isolate(node), command::HealAll{},
                                                        write7()};
            if (const auto& move = moves.at(random() % moves.size());
                scenario::checkMove(assignment.exercise(), move, status.moves))
                (void)lab->give(move);
            lab->runUntil(lab->now() + Duration(random() % 120'000));
            status = tracker.statusAt(*lab->trace(), lab->trace()->size());
            QVERIFY(!status.isSolved || !status.deadEnd);
        }
    }
}

void TestCourse::steppingDownIsNotLeadingTheNewTerm()
{
    const Scenario exercise = must(
        exerciseWith(R"("allow": ["time-out"], "goal": [{"node": "old", "role": "leader", "term": 2}])"));
    QCOMPARE(verdictOf(exercise, attempt(must(assign(exercise)), {timeOut("follower-1")})), "unsolved");
}

void TestCourse::seedDependsOnTheStudent()
{
    const Scenario exercise = must(exerciseWith(R"("allow": ["time-out"], "seedByStudent": true,
        "goal": [{"node": "S2", "role": "leader"}], "solution": [{"do": [{"do": "time-out", "node": "S2"}]}])"));
    QCOMPARE(must(assign(exercise, " Ada ")).options.seed,
             must(assign(studentsCopy(exercise), "ada")).options.seed);
    std::set<std::uint64_t> seeds;
    for (int id = 0; id < 12; ++id) {
        const Assignment assignment = must(assign(exercise, std::to_string(id)));
        QVERIFY(seeds.insert(assignment.options.seed).second);
        QCOMPARE(verdictOf(exercise, attempt(assignment, {})),
                 "unsolved"); // though S2 leads with a third of all seeds
        QCOMPARE(verdictOf(exercise, must(solve(assignment))), "solved");
    }
}

void TestCourse::seedsUseTheStandardHash()
{
    QByteArray bytes;
    for (int size = 0; size < 200; bytes += static_cast<char>(size++ * 37)) {
        QString digits;
        for (const std::uint32_t word : raft::course::sha256(bytes.toStdString()))
            digits += QString::number(word, 16).rightJustified(8, u'0');
        QCOMPARE(digits.toLatin1(), QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
    }
}

void TestCourse::authorIsWarned()
{
    const auto warning = [](const std::string& members) {
        const auto exercise = exerciseWith(R"("within": "2s", )" + members);
        const auto problems = exercise ? reviewOf(*exercise).problems : std::vector{exercise.error().message};
        return problems.empty() ? QString() : QString::fromStdString(problems.front());
    };
    const std::string solution = R"("solutionSchedule": [{"at": "1s", "do": "kill-leader"}], )";
    QCOMPARE(warning(solution + R"("allow": ["kill"], "goal": [{"leaders": 0}])"), "");
    QVERIFY(warning(solution + R"("allow": ["cut"], "goal": [{"leaders": 0}])")
                .contains("does not allow “kill”"));
    QVERIFY(warning(solution + R"("allow": ["kill"], "goal": [{"leaders": 2}])").contains("not met"));
    QVERIFY(warning(R"("allow": [], "goal": [{"nodes": "all", "commit": 1}])").contains("without any move"));
    QVERIFY(warning(R"("allow": ["partiton"], "goal": [{"leaders": 0}])").contains("partition"));
    QVERIFY(warning(R"("allow": [], "goal": [])").contains("goal"));
    QVERIFY(
        warning(R"("allow": [], "goal": [{"term": 9}], "questions": [{"text": "?", "answers": ["a", "b"]}])")
            .contains("right"));
}

void TestCourse::unequalStartsAreReported()
{
    const auto warning = [](const std::string& steps) {
        const Review review = reviewOf(
            must(scenario::fromJson(
                R"({"scenario": 1, "title": "T", "cluster": {"rules": "basic"}, "steps": [)" + steps
                + R"(], "exercise": {"allow": ["kill"], "within": "1s", "seedByStudent": true, "goal": [{"term": 99}]}})")),
            30);
        return review.warnings.empty() ? QString() : QString::fromStdString(review.warnings.front());
    };
    const std::string elected = R"({"until": {"leaders": 1}})";
    QCOMPARE(warning(elected), "");
    QCOMPARE(warning(R"({"until": {"time": "2s"}})"), "");
    const auto after = [&elected](const std::string& command) {
        return elected + R"(, {"until": {"after": "50ms"}, "mayBeRefused": true, "do": [)" + command + "]}";
    };
    for (
        const auto& [steps, expected] : std::vector<std::pair<std::string, QString>>{
            {R"({"until": {"time": "190ms"}})", R"(\d+ without a leader, \d+ with a leader\.)"},
            {R"({"until": {"time": "160ms"}})", R"(before an election, \d+ during)"},
            {after(R"({"do": "isolate", "node": "S1"})"), R"(cannot commit, \d+ with a leader that can)"},
            {R"({"until": {"leaders": 1}, "do": [{"do": "append", "entries": ["set x 1"]}]}, {"until": {"time": "190ms"}})",
             R"(log ends at index 0, \d+ with a leader whose log ends at index 1)"}})
        QVERIFY2(warning(steps).contains(QRegularExpression(expected)),
                 qPrintable(expected + warning(steps)));
}

void TestCourse::goalCandidatesHoldInTheirState()
{
    for (const char* name : {"e09", "e12"}) {
        Assignment assignment = must(assign(must(scenario::find(name))));
        const auto run = replay(assignment, must(solve(assignment))).lab->trace();
        trace::ClusterState state(run->header());
        run->forEach(1, run->size(), [&state](const trace::Event& event) {
            state.apply(event);
            return true;
        });
        assignment.scenario.exercise->goal = goalCandidates(state, *run, assignment.startEvent);
        QVERIFY(assignment.exercise().goal.size() > 5);
        QVERIFY(!GoalTracker(assignment).statusAt(*run, assignment.startEvent).isSolved);
        QVERIFY(GoalTracker(assignment).statusAt(*run, run->size()).isSolved);
        QVERIFY(scenario::fromJson(scenario::toJson(assignment.scenario)));
    }
}

void TestCourse::learnersMoveIsRecognized()
{
    const auto run = startLab(must(assign(must(scenario::find("e06")))))->trace();
    trace::ClusterState state(run->header());
    run->forEach(1, run->size(), [&state](const trace::Event& event) {
        state.apply(event);
        return true;
    });
    QVERIFY(scenario::isSameMove(command::KillLeader{}, crash("S1"), state));
    QVERIFY(!scenario::isSameMove(crash("S2"), crash("S1"), state));
    QVERIFY(!scenario::isSameMove(timeOut("S1"), crash("S1"), state));
    const command::Inflict drawn{
        trace::fault::Partition{"free", {{NodeId("S3"), NodeId("S2")}, {NodeId("S1")}}}};
    QVERIFY(scenario::isSameMove(drawn, isolate("S1"), state));
    QVERIFY(!scenario::isSameMove(drawn, isolate("S2"), state));
}

void TestCourse::shippedCourseHasEverythingOnce()
{
    const Course course = shippedCourse({"fr", "de"});
    QVERIFY2(course.problems.empty(), course.problems.empty() ? "" : course.problems.front().c_str());
    QCOMPARE(course.chapters.front().title, std::string("Einführung"));
    std::set<std::string> ids;
    std::uint64_t number = 0;
    for (const Chapter& chapter : course.chapters) {
        for (const Lesson& lesson : chapter.lessons) {
            QVERIFY(ids.insert(lesson.id).second);
            QVERIFY(lesson.scenario.lesson == 0
                    || std::exchange(number, lesson.scenario.lesson) <= lesson.scenario.lesson);
        }
    }
    QCOMPARE(ids.size(), scenario::shipped().size() + scenario::shippedExercises().size());
}

void TestCourse::folderIsACourse()
{
    const QTemporaryDir folder;
    const std::string path = folder.path().toStdString();
    const auto outline = [&path] {
        QString titles;
        const Course course = must(loadCourse(path));
        for (const Chapter& chapter : course.chapters) {
            for (const Lesson& lesson : chapter.lessons)
                titles += QString::fromStdString(lesson.scenario.title) + ' ';
            titles += "| ";
        }
        return titles + QString::number(course.problems.size());
    };
    QVERIFY(!loadCourse(path));
    QVERIFY(QDir(folder.path()).mkdir("more") && QDir(folder.path()).mkdir("de"));
    for (const std::string name : {"/10.json", "/2.JSON", "/more/1.json"})
        must(files::writeFile(path + name, R"({"scenario": 1, "steps": [{}], "title": ")" + name + "\"}"));
    must(files::writeFile(path + "/de/10.json", R"({"translation": 1, "texts": {}})"));
    must(files::writeFile(path + "/broken.json", "{"));
    QCOMPARE(outline(), "/2.JSON /10.json | /more/1.json | 1");
    QVERIFY(QDir(folder.path()).mkpath("more/a/b")
            && QFile::link(folder.path(), folder.filePath("more/a/up")));
    must(files::writeFile(path + "/more/a/b/1.json", R"({"scenario": 1, "steps": [{}], "title": "deep"})"));
    must(files::writeFile(path + "/more/a/package.json", R"({"name": "lab"})"));
    must(files::writeFile(path + "/more/a/broken.json", "{"));
    QCOMPARE(outline(), "/2.JSON /10.json | /more/1.json | deep | 2");
    QCOMPARE(must(loadCourse(path)).chapters.back().title, "more / a / b");
    must(files::writeFile(path + "/Course.json", R"({"course": 1, "title": "C",
        "chapters": [{"title": "A", "lessons": ["more/1.json", "gone.json", "1", "nothing"]}]})"));
    QCOMPARE(outline(), "/more/1.json The first election | 2");
    QVERIFY(isCourse(path + "/Course.json") && !isCourse(path + "/10.json"));

    const auto withPath = [&](const std::string& stops) {
        must(files::writeFile(
            path + "/Course.json",
            R"({"course": 1, "title": "C", "path": [)" + stops
                + R"(], "chapters": [{"title": "A", "lessons": ["gone.json", "9", "1"]}]})"));
        return loadCourse(path);
    };
    const std::string stop = R"({"lesson": "1", "minutes": 4})";
    const auto lessons =
        must(withPath(R"({"lesson": "gone.json", "minutes": 1},)" + stop)).chapters[0].lessons;
    QCOMPARE(std::tuple(lessons[0].stop, lessons[1].stop, lessons[1].minutes), std::tuple(0, 1, 4));
    QVERIFY(!withPath(stop + "," + stop) && !withPath(R"({"lesson": "7", "minutes": 4})"));
    QVERIFY(!withPath(R"({"lesson": "1", "minutes": 0})") && !withPath("1"));
    QVERIFY(!withPath(R"({"lesson": "1", "minutes": 1, "introduces": [1]})"));
    QVERIFY(!withPath(R"({"lesson": "1", "minutes": 1, "variants": ["standard"]})"));
}

void TestCourse::damagedFilesAreRefusedOrRead()
{
    const Scenario exercise = must(scenario::find("e10"));
    const std::string submission = toJson(must(solve(must(assign(exercise)))));
    const QTemporaryDir folder;
    const std::string path = folder.filePath("course.json").toStdString();
    const std::array values{"null", "-1", "7",    "1e99", "18446744073709551615",
                            "[]",   "{}", "[[]]", "\"\"", "true"};
    const QRegularExpression value(R"re((?<=[:\[]) ?("[^"]*"|\d+|\[[^\[\]]*\]|\{[^{}]*\}))re");
    int graded = 0;
    for (unsigned seed = 0; seed < 400; ++seed) {
        std::mt19937 random(seed);
        const auto damaged = [&](const std::string& original) {
            QString text = QString::fromStdString(original);
            const auto match = value.match(text, static_cast<qsizetype>(random() % original.size()));
            return match.hasMatch() ? text.replace(match.capturedStart(), match.capturedLength(),
                                                   values.at(random() % values.size()))
                                          .toStdString()
                                    : original.substr(1);
        };
        if (const auto read = submissionFromJson(damaged(submission))) {
            const Grade result = grade(exercise, *read);
            QCOMPARE(result.reason.empty(), result.verdict == Verdict::Solved);
            ++graded;
        }
        if (seed % 4 == 0) {
            must(files::writeFile(
                path, damaged(R"({"course": 1, "title": "C", "path": [{"lesson": "1", "minutes": 2}],
                    "chapters": [{"title": "A", "lessons": ["1"]}]})")));
            const auto course = loadCourse(path);
            QVERIFY(course ? !course->chapters.empty() : !course.error().message.empty());
        }
    }
    QVERIFY(graded > 10 && graded < 390);
}

RAFTARIUM_TEST(TestCourse, QCoreApplication)

} // namespace course_test

#include "course_test.moc"
