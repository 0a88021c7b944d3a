// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/mainwindow.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/lessondraft.h"
#include "app/window/scenarios/storyteller.h"
#include "app/window/scenarios/syllabus.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/teaching/course/review.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/waiting.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/scenariosdialog.h"

#include <QCheckBox>
#include <QDockWidget>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSpinBox>

namespace tst_classroom {

using namespace std::chrono_literals;
namespace command = raft::cluster::command;
namespace scenario = raft::scenario;

namespace {

template <class Widget>
Widget* named(const QWidget& parent, const QString& name)
{
    for (Widget* widget : parent.findChildren<Widget*>()) {
        if (widget->accessibleName() == name)
            return widget;
    }
    qFatal("no widget is named %s", qPrintable(name));
}

Answers::Answer fill(const QMap<QString, QString>& fields)
{
    return [fields](QWidget& dialog) {
        for (const auto& [name, text] : fields.asKeyValueRange())
            named<QLineEdit>(dialog, name)->setText(text);
        if (fields.contains("Question"))
            dialog.findChildren<QCheckBox*>().at(2)->click(); // The first allows several answers.
        QTest::keyClick(&dialog, Qt::Key_Return);
    };
}

// For a file name or a student's ID.
Answers::Answer enter(const QString& text)
{
    return [text](QWidget& dialog) {
        if (auto* box = qobject_cast<QMessageBox*>(&dialog)) {
            box->reject();
            QFAIL(qPrintable(box->text()));
        }
        dialog
            .findChild<QLineEdit*>(qobject_cast<QFileDialog*>(&dialog) ? QString("fileNameEdit") : QString())
            ->setText(text);
        static_cast<QDialog&>(dialog).accept();
    };
}

Answers::Answer press(QMessageBox::StandardButton button)
{
    return [button](QWidget& dialog) { dynamic_cast<QMessageBox&>(dialog).button(button)->click(); };
}

QString contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

struct Classroom {
    Classroom()
    {
        themes.setMotion(ui::MotionPreference::Reduced);
        window.resize(1280, 800);
        window.show();
    }

    bool shows(const QString& text) const
    {
        return std::ranges::any_of(window.findChildren<QLabel*>(), [&text](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    bool hasPanel(const char* id) const { return window.findChild<QDockWidget*>(id)->isVisible(); }
    bool click(const QString& text, std::vector<Answers::Answer> dialogs = {}) const
    {
        const Answers answers(std::move(dialogs));
        for (QPushButton* button : window.findChildren<QPushButton*>()) {
            if (button->isVisible() && button->isEnabled() && button->text() == text) {
                button->click();
                return answers.areGiven();
            }
        }
        return false;
    }
    bool choose(const char* action, std::vector<Answers::Answer> dialogs = {})
    {
        const Answers answers(std::move(dialogs));
        return window.actions().trigger(action) && answers.areGiven();
    }
    bool runFor(raft::Duration time)
    {
        const auto lab = window.keeper().lab();
        const raft::Time end = lab->clock().now + time;
        lab->runTo(end);
        lab->waitForCommands();
        return QTest::qWaitFor(
            [&] { return session.playhead() == end && session.state().n == lab->trace()->size(); }, 60'000);
    }
    int caption() const { return teller.position().caption; }

    ui::ThemeManager themes;
    app::Languages languages;
    app::MainWindow window{themes, languages};
    ui::Session& session = window.session();
    app::StoryTeller& teller = *window.findChild<app::StoryTeller*>();
    app::ExercisePlayer& exercise = *window.findChild<app::ExercisePlayer*>();
    QTemporaryDir folder;
};

} // namespace

class ClassroomTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_settings;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setOrganizationName("classroom");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_settings.path());
        QSettings().clear();
    }

    void nextLeadsThroughTheIntroductionIntoTheCourse()
    {
        Classroom room;
        QVERIFY(room.choose("lessons.continue"));
        PATIENTLY(room.caption() == 0);
        auto* picture = room.window.findChild<ui::ClusterView*>();
        picture->grab();
        QVERIFY(!picture->shownPicture().nodes.at(0).showsTerm
                && picture->shownPicture().nodes.at(0).log.empty());
        QVERIFY(!room.hasPanel("logs") && !room.hasPanel("legend"));
        for (int chapter = 0; chapter < 6; ++chapter) {
            const ui::scenarios::Story story = room.teller.story();
            QVERIFY(story.passed && std::ranges::any_of(story.captions, [](const auto& each) {
                        return !each.task.isEmpty();
                    }));
            for (int i = 0; i < std::ssize(story.captions); ++i) {
                const auto& caption = story.captions[static_cast<std::size_t>(i)];
                PATIENTLY(room.caption() == i && room.shows(caption.text)
                          && room.session.state().n == caption.n);
                if (caption.question)
                    QVERIFY(room.click("Show answer") && room.shows("The answer is"));
                QVERIFY(room.click(caption.isEnd                ? "Next stop"
                                       : caption.task.isEmpty() ? "Next"
                                                                : "Show me"));
            }
            PATIENTLY(room.teller.story().title != story.title);
        }
        QVERIFY(room.shows("Stop 7 of"));
        QVERIFY(room.hasPanel("logs") && !room.hasPanel("legend"));
        const auto isDoneInChapter = [](const auto& offer) { return offer.isDone && offer.minutes == 0; };
        QCOMPARE(std::ranges::count_if(app::Syllabus().offers(), isDoneInChapter), 6);
    }

    void previousAndNextWorkWhateverTheLearnerDid()
    {
        Classroom room;
        room.window.openScenario("00-intro-3-leader", {});
        PATIENTLY(room.caption() == 0);
        room.teller.skipTo(3);
        PATIENTLY(room.caption() == 3);
        room.session.submit(command::TimeOutNode{raft::NodeId("S2")}); // as the caption asks
        PATIENTLY(room.shows("S2 is now a candidate") && !room.session.isRunning());
        QCOMPARE(room.window.keeper().branches().size(), 1U);
        for (const auto& [action, caption] :
             {std::pair("scenario.previous", 4), std::pair("scenario.next", 5)}) {
            room.session.submit(command::KillNode{raft::NodeId("S2")});
            PATIENTLY(room.shows("on your own") && room.session.isRunning());
            QVERIFY(room.choose(action));
            const int wanted = caption;
            PATIENTLY(room.caption() == wanted && room.session.state().node(raft::NodeId("S2"))->up);
        }
        for (int i = 0; i < 5; ++i)
            QVERIFY(room.choose("scenario.previous"));
        QVERIFY(
            room.choose("scenario.previous", {press(QMessageBox::Discard)})); // the learner's own branches
        PATIENTLY(room.shows("A majority is back"));
    }

    void thePresenterShowsLogsAndRevealsEachAnswer()
    {
        Classroom room;
        room.window.findChild<QDockWidget*>("logs")->hide();
        room.window.openScenario("09-figure-8", {});
        PATIENTLY(room.teller.isOn() && room.hasPanel("logs"));
        QVERIFY(room.choose("view.presenter"));
        QVERIFY(room.hasPanel("logs") && !room.hasPanel("time"));
        room.teller.skipTo(-1);
        int questions = 0;
        for (const auto& caption : room.teller.story().captions) {
            QTest::keyClick(&room.window, Qt::Key_PageDown);
            PATIENTLY(room.session.state().n == caption.n);
            if (!caption.question)
                continue;
            ++questions;
            const QString explanation = ui::scenarios::solutionOf(*caption.question);
            QVERIFY(!room.shows(explanation));
            QTest::keyClick(&room.window, Qt::Key_PageDown);
            QVERIFY(room.shows(explanation));
        }
        QVERIFY(questions > 0);
        QTest::keyClick(&room.window, Qt::Key_Escape);
        PATIENTLY(room.hasPanel("time") && room.shows("Takeaway"));
        QVERIFY(room.choose("scenario.end") && !room.hasPanel("logs"));
    }

    void aLessonIsWrittenPreviewedAndReopened()
    {
        Classroom room;
        const QString path = room.folder.filePath("crash.json");
        QVERIFY(room.choose("lessons.new"));
        PATIENTLY(room.shows("Lesson editor"));
        QVERIFY(room.runFor(1s) && room.click("Add caption…", {fill({{"Caption", "Before <b>"}})}));
        room.session.submit(command::KillLeader{});
        QVERIFY(room.runFor(0s) && room.click("Add caption…", {fill({{"Caption", "Just after"}})}));
        QVERIFY(room.runFor(1s) && room.click("Add caption…", {fill({{"Caption", "Later"}})}));
        QVERIFY(room.click(
            "Add question…",
            {fill({{"Question", "Who leads?"}, {"Answer 1", "S1"}, {"Answer 2", "Another node"}})}));
        QVERIFY(room.click("Preview", {fill({{"Title", "Crash"}})}));
        PATIENTLY(room.teller.isOn());
        for (const QString text : {"Before <b>", "Just after", "Later"}) {
            QVERIFY(room.click("Next"));
            PATIENTLY(room.shows(text));
            QCOMPARE(room.session.state().leader() == nullptr, text == "Just after");
        }
        QVERIFY(room.shows("Who leads?") && room.click("Another node") && room.shows("Correct"));
        QVERIFY(room.click("Back to the editor"));
        PATIENTLY(room.shows("Lesson editor"));
        QVERIFY(room.choose("scenario.end", {press(QMessageBox::Cancel)}) && room.shows("Lesson editor"));
        QVERIFY(room.choose("scenario.end", {press(QMessageBox::Save), enter(path)}));

        room.window.open({path});
        PATIENTLY(room.teller.isOn());
        QVERIFY(room.choose("lessons.edit"));
        PATIENTLY(room.shows("Lesson editor"));
        auto* list = named<QListWidget>(room.window, "Captions and questions");
        list->setCurrentRow(0);
        QVERIFY(room.click("Delete"));
        list->setCurrentRow(0);
        QVERIFY(room.click("Edit…", {fill({{"Caption", "No leader"}})}));
        QVERIFY(room.click("Add caption…", {fill({{"Caption", "Still none"}})}) && room.click("Save"));
        const auto played = scenario::run(*scenario::load(path.toStdString()));
        QVERIFY(played->report.passed());
        std::string captions;
        for (const scenario::Moment& moment : played->report.moments)
            captions += moment.caption + ';';
        QCOMPARE(captions, "No leader;Still none;Later;");
    }

    void aRunBecomesALessonAndStaysOpen()
    {
        Classroom room;
        room.window.startLab({}, {.paused = true});
        QVERIFY(room.runFor(1s));
        room.session.submit(command::KillNode{raft::NodeId("S2")});
        QVERIFY(room.runFor(1s) && room.choose("cluster.saveScenario"));
        PATIENTLY(room.shows("Lesson editor"));
        QCOMPARE(room.window.keeper().branches().size(), 1U); // The run itself is the draft.
        const QString path = room.folder.filePath("run.json");
        QVERIFY(room.click("Save", {fill({{"Title", "Run"}}), enter(path)}));
        QVERIFY(contentsOf(path).contains("You kill S2"));
        QVERIFY(scenario::run(*scenario::load(path.toStdString()))->report.passed());
        const auto typeCaption = [](QWidget& dialog) {
            QTest::keyClicks(dialog.focusWidget(), "Mine");
            static_cast<QDialog&>(dialog).accept();
        };
        QVERIFY(room.click("Add caption…", {typeCaption}));
        room.session.seek(500ms);
        room.session.submit(command::KillNode{raft::NodeId("S3")}); // This fork lacks the other kill.
        PATIENTLY(room.window.keeper().branches().size() == 2);
        QVERIFY(room.click("Save"));
        QVERIFY(!contentsOf(path).contains("You kill S2") && contentsOf(path).contains("Mine"));
        QVERIFY(room.choose("edit.undo") && room.click("Save") && contentsOf(path).contains("You kill S2"));
        while (room.choose("edit.undo")) { }
        QVERIFY(room.click("Details…", {fill({{"Title", "Empty"}})})
                && room.click("Add caption…", {typeCaption}));
        QVERIFY(room.click("Save") && !contentsOf(path).contains("You kill S2"));
    }

    void editingKeepsTheRunOfShippedLessonsAndExercises()
    {
        std::vector<std::string> names{"00-intro-3-leader", "07-figure-7", "09-figure-8",
                                       "25-membership-joint"};
        for (const scenario::Shipped& each : scenario::shippedExercises())
            names.push_back(each.name);
        for (const std::string& name : names) {
            const auto original = scenario::find(name);
            app::LessonDraft draft;
            const auto lab = std::move(*draft.open(*original, {}));
            const auto build = [&] { return draft.build(lab->options(), lab->schedule(), *lab->trace()); };
            QVERIFY2(scenario::toJson(build()) == scenario::toJson(*original), name.c_str());

            app::LessonDraft::Note note{{*lab->trace(), 1, {}}};
            note.step.caption = "New";
            draft.add(note);
            QVERIFY(draft.losesScript(lab->options(), lab->schedule()));
            const auto changed = scenario::fromJson(scenario::toJson(build()));
            QVERIFY2(changed, changed ? "" : changed.error().message.c_str());
            if (original->exercise) {
                const auto assignment = raft::course::assign(*changed);
                const auto solved = assignment ? raft::course::solve(*assignment) : assignment.error();
                QVERIFY2(solved, (name + ": " + (solved ? "" : solved.error().message)).c_str());
                continue;
            }
            auto moments = scenario::run(*changed)->report.moments;
            moments.erase(moments.begin());
            QVERIFY2(std::ranges::equal(moments, scenario::run(*original)->report.moments, {},
                                        &scenario::Moment::n, &scenario::Moment::n),
                     name.c_str());
        }
    }

    // The path of docs/guide-teach.md.
    void homeworkIsWrittenSolvedGradedAndPublished()
    {
        Classroom room;
        const QDir folder(room.folder.path());
        QVERIFY(folder.mkdir("course") && folder.mkdir("submissions"));
        const QString own = folder.filePath("course/homework.json");
        const QString handout = folder.filePath("homework-students.json");
        const command::TimeOutNode move{raft::NodeId("S4")};
        QVERIFY(room.choose("lessons.new"));
        PATIENTLY(room.shows("Lesson editor"));
        QVERIFY(room.runFor(1s) && room.click("Student starts here"));
        room.session.submit(move);
        QVERIFY(room.runFor(200ms));
        QVERIFY(room.click("Goal…", {[](QWidget& dialog) {
                               for (QCheckBox* fact : dialog.findChildren<QCheckBox*>()) {
                                   QVERIFY(!fact->isChecked());
                                   fact->setChecked(fact->accessibleName().contains("S4 is the leader"));
                               }
                               dialog.findChild<QSpinBox*>()->setValue(1);
                               dialog.findChild<QPlainTextEdit*>()->setPlainText("Ask first.");
                               QTest::keyClick(&dialog, Qt::Key_Return);
                           }}));
        QVERIFY(room.click("Add question…",
                           {fill({{"Question", "How many votes?"},
                                  {"Answer 1", "Two"},
                                  {"Answer 2", "Three"},
                                  {"Explanation", "Secret"}})}));
        QVERIFY(room.click("Save", {fill({{"Title", "Crown S4"}}), enter(own)}));
        QVERIFY(room.click("Save students' copy…", {enter(handout)}));
        QVERIFY(contentsOf(own).contains("Secret") && !contentsOf(handout).contains("Secret"));
        QVERIFY(!raft::files::checkWritable(own.toStdString()));

        room.window.open({handout});
        PATIENTLY(room.shows("Moves left: 1 of 1"));
        QCOMPARE(room.window.actions().reason("node.kill", "S1"), "Not allowed in this exercise.");
        QVERIFY(!room.choose("lessons.solution") && !room.choose("lessons.edit"));
        QVERIFY(!room.shows("Ask first.") && room.click("Hint") && room.shows("Ask first."));
        room.session.submit(command::TimeOutNode{
            raft::NodeId(room.session.state().leader()->id.view() == "S1" ? "S2" : "S1")});
        room.session.submit(move); // over the budget, before the window has seen the first move
        QVERIFY(room.runFor(200ms));
        PATIENTLY(room.shows("Moves left: 0 of 1"));
        QVERIFY(room.click(
            "Hand in…",
            {press(QMessageBox::Yes), enter("bob"), enter(folder.filePath("submissions/bob.json"))}));
        QVERIFY(room.click("Undo"));
        PATIENTLY(room.shows("Moves left: 1 of 1"));
        QVERIFY(room.runFor(300ms));
        room.session.seek(500ms);
        QVERIFY(room.exercise.rejects({move})); // before the start
        room.session.seek(1100ms);
        room.session.stepBack();
        room.session.submit(move); // forks
        PATIENTLY(room.shows("Moves left: 0 of 1"));
        QVERIFY(room.runFor(200ms));
        PATIENTLY(room.shows("Solved at"));
        room.session.seek(1001ms);
        PATIENTLY(!room.shows("Solved at"));
        named<QRadioButton>(room.window, "Three")->click();
        QVERIFY(!room.shows("Correct") && !room.shows("Not quite"));
        QVERIFY(room.click("Hand in…", {enter("ada"), enter(folder.filePath("submissions/ada.json"))}));

        QProcess grader;
        grader.start(testclass::buildPath("bin/raftarium-cli"),
                     {"grade", own, folder.filePath("submissions"), "--csv", folder.filePath("grades.csv")});
        QVERIFY(grader.waitForFinished(60'000));
        const QString grades = contentsOf(folder.filePath("grades.csv"));
        QVERIFY2(grades.contains(QRegularExpression("ada.*,solved,"))
                     && grades.contains(QRegularExpression("bob.*,unsolved,")),
                 qPrintable(grades));
        {
            const Answers otherBranch({press(QMessageBox::Discard)}); // An attempt keeps only one.
            room.window.open({folder.filePath("submissions/bob.json")});
            QVERIFY(otherBranch.areGiven());
        }
        PATIENTLY(room.shows("bob") && room.shows("does not solve"));
        room.window.open({folder.filePath("submissions/ada.json"), own});
        PATIENTLY(room.shows("ada") && room.shows("Solved at"));
        QVERIFY(room.click("Questions") && room.shows("Correct. Secret"));

        QString offered;
        {
            const Answers gallery({[&offered](QWidget& dialog) {
                offered = dynamic_cast<ui::ScenariosDialog&>(dialog).scenario();
                dialog.close();
            }});
            room.window.open({folder.filePath("course")});
            PATIENTLY(gallery.areGiven());
        }
        QVERIFY(offered.endsWith("homework.json"));
        const QString page = folder.filePath("course.html");
        QVERIFY(room.choose("lessons.exportCourse", {enter(page)}));
        PATIENTLY(contentsOf(page).contains("</html>"));
    }

    void aSolutionIsRecordedByRolesAndCheckedInTheBackground()
    {
        Classroom room;
        const QString path = room.folder.filePath("lost.json");
        const auto leader = [&room] { return room.session.state().leader()->id; };
        const auto write = [&](const char* entry) {
            room.session.submit(command::AppendCommand{leader(), "you", {entry}, {}, {}});
        };
        QVERIFY(room.choose("lessons.new"));
        PATIENTLY(room.shows("Lesson editor"));
        QVERIFY(room.runFor(400ms) && room.click("Student starts here"));
        const raft::trace::Fault cut = raft::trace::fault::Partition{
            "isolate",
            {{leader()}, {raft::NodeId("S2"), raft::NodeId("S3"), raft::NodeId("S4"), raft::NodeId("S5")}}};
        room.session.submit(command::Inflict{cut});
        write("set x 3");
        QVERIFY(room.runFor(500ms));
        write("set x 8"); // at the new leader
        QVERIFY(room.runFor(200ms));
        room.session.submit(command::HealSame{cut});
        QVERIFY(room.runFor(300ms));
        const auto setGoal = [](int moves) {
            return [moves](QWidget& dialog) {
                for (QCheckBox* box : dialog.findChildren<QCheckBox*>()) {
                    if (box->accessibleName().contains("overwritten") || box->text() == "Vary by student ID")
                        box->setChecked(true);
                }
                dialog.findChild<QSpinBox*>()->setValue(moves);
                QTest::keyClick(&dialog, Qt::Key_Return);
            };
        };
        QVERIFY(room.click("Goal…", {setGoal(3)}));
        QVERIFY(room.click("Save", {fill({{"Title", "Lost"}}), enter(path)}));
        PATIENTLY(room.shows("lost.json is saved, but the exercise has problems"));

        // Changing it again is no reason to ask for another file name.
        {
            const Answers id({enter("ada")});
            room.window.open({path});
            PATIENTLY(room.exercise.isOn());
        }
        QVERIFY(room.choose("lessons.edit"));
        PATIENTLY(room.shows("Lesson editor") && !room.exercise.isOn());
        QVERIFY(room.click("Goal…", {setGoal(5)}));
        room.session.submit(command::HealAll{});
        QVERIFY(room.runFor(0s) && room.click("Save"));
        QVERIFY(!room.shows("has problems") && !room.shows("works for"));
        PATIENTLY(room.shows("The solution works for 200 student IDs"));

        const auto assignment = raft::course::assign(*scenario::load(path.toStdString()), "ada");
        const auto solved = raft::course::solve(*assignment);
        QVERIFY(solved && contentsOf(path).contains("\"leader\"],[\"others\"]"));
        for (const raft::course::Move& move : solved->moves) {
            for (const raft::NodeId& node : scenario::nodesIn(move.command))
                QVERIFY(node.view().starts_with('S'));
        }

        while (room.choose("edit.undo")) { }
        QVERIFY(room.shows("nothing to undo"));
        QVERIFY(room.click("Save"));
        PATIENTLY(room.shows("without a solution"));
        QVERIFY(!room.choose("edit.undo") && room.shows("nothing to undo"));
        room.session.submit(command::KillLeader{});
        QVERIFY(!room.shows("nothing to undo"));
    }

    void aSolutionByRolesKeepsTheNodesThatTheGoalNames()
    {
        const auto fixed = scenario::fromJson(R"({"scenario": 1, "title": "t", "cluster": {"seed": 4},
            "steps": [{"until": {"time": "400ms"}}],
            "exercise": {"goal": [{"node": "S4", "up": false}, {"leaders": 0}], "allow": ["kill"], "within": "1s",
                "seedByStudent": true, "solutionSchedule": [{"at": "500ms", "do": "kill", "node": "S1"},
                                                            {"at": "500ms", "do": "kill", "node": "S4"}]}})");
        QVERIFY(raft::course::solve(*raft::course::assign(*fixed)));
        QVERIFY(!raft::course::reviewOf(*fixed, 20).problems.empty());
        app::LessonDraft draft;
        const auto lab = std::move(*draft.open(*fixed, {}));
        const auto saved =
            scenario::fromJson(scenario::toJson(draft.build(lab->options(), lab->schedule(), *lab->trace())));
        QVERIFY(saved && raft::course::reviewOf(*saved, 20).problems.empty());
    }

    void everyStudentStartsInTheAuthorsSituation_data()
    {
        QTest::addColumn<QString>("steps"); // what the author does before the start
        const QString elected = R"({"until": {"leaders": 1}, "as": {"old": "leader"}})";
        const auto then = [](const QString& until, const QString& command = {}) {
            return QString(R"(, {"until": %1, "do": [%2]})").arg(until, command);
        };
        const QString soon = R"({"after": "7ms"})", later = R"({"after": "407ms"})";
        const QString write = R"({"do": "append", "node": "leader", "entries": ["set x 1"]})";
        QTest::newRow("at once") << R"({"until": {"time": "0s"}})";
        QTest::newRow("in an election") << R"({"until": {"term": 1}})" + then(R"({"after": "1ms"})");
        QTest::newRow("with the first leader") << elected;
        QTest::newRow("after two writes") << elected + then(soon, write) + then(later, write) + then(later);
        QTest::newRow("during a write") << elected + then(later, write) + then(R"({"after": "1ms"})");
        QTest::newRow("after a crash")
            << elected + then(soon, R"({"do": "kill", "node": "old"})") + then(soon);
        QTest::newRow("with a follower down")
            << elected + then(soon, R"({"do": "kill", "node": "follower-1"}, )" + write) + then(later);
        QTest::newRow("with a leader cut off")
            << elected + then(later, R"({"do": "isolate", "node": "old"})") + then(soon);
        QTest::newRow("after a partition") << elected + then(later, R"({"do": "isolate", "node": "old"})")
                + then(R"({"leaders": 2})", write) + then(later, R"({"do": "heal-all"})") + then(later);
        QTest::newRow("with two leaders")
            << elected + then(later, R"({"do": "isolate", "node": "old"})") + then(R"({"leaders": 2})");
    }
    void everyStudentStartsInTheAuthorsSituation()
    {
        QFETCH(QString, steps);
        const auto situationOf = [](const raft::course::Assignment& assignment) {
            const auto run = raft::course::startLab(assignment)->trace();
            raft::trace::ClusterState state(run->header());
            run->forEach(1, run->size(), [&state](const auto& event) { return state.apply(event), true; });
            QStringList nodes;
            for (const raft::trace::NodeState& node : state.nodes) {
                if (!node.up || node.role == raft::Role::Leader)
                    nodes << (node.up ? QString::number(node.log.lastIndex().value()) : "down");
            }
            nodes.sort();
            return QString("%1, commit %2").arg(nodes.join(' ')).arg(state.highestCommit.value());
        };
        for (const int seed : testclass::triesEverySeed() ? QList{1, 4} : QList{4}) {
            const auto fixed = scenario::fromJson(QString(R"({"scenario": 1, "title": "t", "steps": [%1],
                    "cluster": {"seed": %2, "rules": "basic", "firstElection": "2ms"},
                    "exercise": {"goal": [{"term": 99}], "allow": ["kill"], "within": "1s"}})")
                                                      .arg(steps, QString::number(seed))
                                                      .toStdString());
            QVERIFY2(fixed, fixed ? "" : fixed.error().message.c_str());
            app::LessonDraft draft;
            const auto lab = std::move(*draft.open(*fixed, {}));
            draft.exercise.seedByStudent = true;
            const auto saved = scenario::fromJson(
                scenario::toJson(draft.build(lab->options(), lab->schedule(), *lab->trace())));
            QVERIFY2(saved, saved ? "" : saved.error().message.c_str());
            const auto authors = raft::course::assign(*fixed);
            const raft::Duration drift = raft::course::assign(*saved)->startTime - authors->startTime;
            QVERIFY2(std::chrono::abs(drift) < 10us, scenario::toJson(*saved).c_str());
            for (int id = 0; id < 4; ++id)
                QCOMPARE(situationOf(*raft::course::assign(*saved, std::to_string(id))),
                         situationOf(*authors));
            const raft::course::Review review = raft::course::reviewOf(*saved, 10);
            QVERIFY2(review.warnings.empty(), review.warnings.empty() ? "" : review.warnings.front().c_str());
        }
    }

    // Earlier releases stored the start as a time, and students have handed in files for such exercises.
    void onlyANewStartChangesThePreparation()
    {
        const auto earlier = scenario::fromJson(R"({"scenario": 1, "title": "t",
            "cluster": {"seed": 4, "rules": "basic", "firstElection": "2ms", "delay": "12ms", "jitter": "3ms", "diskLatency": "5ms"},
            "steps": [{"until": {"time": "33626us"}}],
            "exercise": {"goal": [{"term": 99}], "allow": ["kill"], "within": "1s", "seedByStudent": true}})");
        app::LessonDraft draft;
        const auto lab = std::move(*draft.open(*earlier, {}));
        QVERIFY(lab->give(command::KillNode{raft::NodeId("S2")}));
        const auto built = [&] { return draft.build(lab->options(), lab->schedule(), *lab->trace()); };
        QVERIFY(!built().exercise->solution.empty());
        QVERIFY(raft::course::differenceBetween(*earlier, built()).isEmpty());
        QCOMPARE(raft::course::reviewOf(built(), 20).warnings.size(), 1U);
        draft.startAt(*draft.start);
        const raft::course::Review review = raft::course::reviewOf(built(), 20);
        QVERIFY2(review.warnings.empty(), review.warnings.empty() ? "" : review.warnings.front().c_str());
    }

    void theSolutionOfEveryShippedExerciseShowsAsSolved()
    {
        Classroom room;
        for (int count = 0; const scenario::Shipped& each : scenario::shippedExercises()) {
            if (testclass::leavesOut(count++, 5))
                continue;
            const Answers id({enter("ada")}); // where the seed varies
            room.window.openScenario(QString::fromStdString(each.name), {});
            PATIENTLY(room.exercise.isOn()
                      && room.exercise.assignment().scenario.path == each.path.toStdString());
            QVERIFY(!room.shows("Solved") && room.choose("lessons.solution"));
            PATIENTLY(room.shows("This is the solution"));
            room.session.follow();
            PATIENTLY(room.shows("Solved"));
        }
        QCOMPARE(std::ranges::count(app::Syllabus().offers(), true, &ui::scenarios::Offer::isDone), 0);
    }

    void anAttemptIsStillThereAfterQuitting()
    {
        const QString name = QString::fromStdString(scenario::shippedExercises().front().name);
        for (const bool isFirst : {true, false}) {
            Classroom room;
            const Answers id({enter("ada")});
            room.window.openScenario(name, {});
            PATIENTLY(room.exercise.isOn() && !room.session.state().nodes.empty());
            if (isFirst)
                room.session.submit(command::KillNode{raft::NodeId("S2")});
            PATIENTLY(std::ranges::any_of(room.session.state().faults, [](const auto& each) {
                return std::holds_alternative<raft::trace::fault::Down>(each.fault);
            }));
            QVERIFY(room.window.close());
        }
    }

    void exercisesOfOneTitleKeepTheirOwnAttempts()
    {
        Classroom room;
        const QString exercise =
            contentsOf(testclass::sourcePath("resources/exercises/e01-choose-the-leader.json"));
        const auto open = [&](const QString& nodes) {
            const QString path = room.folder.filePath(nodes + ".json");
            const QString text = QString(exercise).replace("\"nodes\": 5", "\"nodes\": " + nodes);
            if (!QFile::exists(path))
                QVERIFY(raft::files::writeFile(path.toStdString(), text.toStdString()));
            room.window.open({path});
            PATIENTLY(room.exercise.isShown() && room.session.state().nodes.size() == nodes.toUInt());
        };
        const auto isDown = [&](const char* node) {
            return !room.session.state().node(raft::NodeId(node))->up;
        };
        for (const auto& [nodes, victim] : {std::pair("6", "S2"), std::pair("7", "S3")}) {
            open(nodes);
            PATIENTLY(room.session.state().leader() != nullptr);
            room.session.submit(command::KillNode{raft::NodeId(victim)});
            PATIENTLY(isDown(victim));
        }
        open("6");
        PATIENTLY(isDown("S2") && !isDown("S3"));
    }

    void theIntroductionLeavesTheLayoutAndAUsualCluster()
    {
        Classroom room;
        QVERIFY(room.window.startLab({}, {1.0, true, {}}));
        QVERIFY(room.choose("view.dock.legend"));
        const auto* legend = room.window.findChild<QDockWidget*>("legend");
        PATIENTLY(legend->isVisible() && room.session.state().nodes.size() == 5);
        QTest::qWait(100);
        for (int round = 0; round < 10; ++round) // A new size passes one layout per round.
            QCoreApplication::processEvents();
        const QSize before = legend->size();
        QVERIFY(room.choose("lessons.continue"));
        PATIENTLY(room.caption() == 0 && room.session.state().nodes.size() == 1);
        QVERIFY(room.choose("scenario.end"));
        PATIENTLY(room.session.state().nodes.size() == 5);
        QTRY_VERIFY(legend->isVisible() && legend->width() == before.width()
                    && legend->height() >= before.height());
    }

    void thePresenterWalksThroughEveryVariantAndBack()
    {
        Classroom room;
        room.window.openScenario("3.3", {});
        PATIENTLY(room.teller.isOn() && room.teller.story().title.startsWith("Figure 8"));
        QVERIFY(room.choose("view.presenter"));
        const auto leave = [&room](Qt::Key key) {
            const int last = static_cast<int>(room.teller.story().captions.size()) - 1;
            const int edge = key == Qt::Key_Right ? last : 0;
            room.teller.skipTo(edge);
            PATIENTLY(room.caption() == edge);
            QTest::keyClick(&room.window, key);
        };
        for (const char* variant : {"e", "old-terms-count"}) {
            leave(Qt::Key_Right);
            PATIENTLY(room.teller.isOn() && room.teller.player()->variant() == variant);
        }
        leave(Qt::Key_Right);
        PATIENTLY(room.teller.isOn() && !room.teller.story().title.startsWith("Figure 8"));
        leave(Qt::Key_Left);
        PATIENTLY(room.caption() == -1);
        QTest::keyClick(&room.window, Qt::Key_Left);
        PATIENTLY(room.teller.isOn() && room.teller.player()->variant() == "old-terms-count");
    }
};

RAFTARIUM_TEST(ClassroomTest, QApplication)

} // namespace tst_classroom

#include "tst_classroom.moc"
