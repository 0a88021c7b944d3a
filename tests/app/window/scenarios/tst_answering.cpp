// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/bars/commitbutton.h"
#include "app/window/bars/runstatus.h"
#include "app/window/bars/topbar.h"
#include "app/window/scenarios/lessoneditor.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/exercise.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/logs/logsview.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/why/whyview.h"

#include <QCheckBox>
#include <QLineEdit>

namespace tst_answering {

using namespace lessonroom;
using ui::scenarios::ExercisePanel;

// Questions with several right answers, answers by a click, and what an exercise withholds.
class AnsweringTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings;
    QTemporaryDir m_folder;

    static raft::scenario::Scenario homework()
    {
        return *raft::scenario::load(
            testclass::sourcePath("tests/app/window/scenarios/several-answers.json").toStdString());
    }
    bool open(Room& room, const raft::scenario::Scenario& exercise) const
    {
        const QString path = m_folder.filePath("homework.json");
        return raft::scenario::save(path.toStdString(), exercise) && room.open(path);
    }
    static void clickNode(Room& room, const char* name)
    {
        room.picture.repaint();
        const QPointF center = room.picture.shownPicture().node(raft::NodeId(name))->center;
        QTest::mouseClick(&room.picture, Qt::LeftButton, {}, center.toPoint());
    }
    // It finds the cell as the pointer does.
    static bool clickEntry(Room& room, int row, std::uint64_t index)
    {
        auto& logs = *room.window.findChild<ui::LogsView*>();
        for (QPoint point(0, logs.itemRect(row).center().y()); point.x() < logs.width(); point.rx() += 4) {
            QMouseEvent move(QEvent::MouseMove, point, point, Qt::NoButton, {}, {});
            QApplication::sendEvent(logs.viewport(), &move);
            const auto* entry = std::get_if<ui::EntryRef>(&room.window.session().hovered());
            if (entry != nullptr && entry->index == raft::Index(index)) {
                QTest::mouseClick(logs.viewport(), Qt::LeftButton, {}, point);
                return true;
            }
        }
        return false;
    }
    static QString marksIn(const Room& room)
    {
        QString marks;
        for (const ui::Choices::Choice& choice : room.lessons.choices().all)
            marks += QStringLiteral(" .o+x").at(std::to_underlying(choice.mark));
        return marks;
    }
    static bool whyAnswers(Room& room)
    {
        auto& why = *room.window.findChild<ui::WhyView*>();
        if (!why.isVisible())
            room.window.actions().trigger("view.why");
        settle();
        return eventually([&why] { return why.isVisible() && why.isSettled(); }) && !why.questions().empty();
    }
    static bool toolbarTells(const Room& room)
    {
        const app::RunStatus& status = room.window.findChild<app::TopBar*>()->status();
        const auto& button = dynamic_cast<app::CommitButton&>(*status.findChild<QAbstractButton*>());
        return !button.toolTip().startsWith(u'–');
    }

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void aClassPicksNodesInThePictureAndInTheLogs()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(2));
        QSignalSpy judged(&room.story, &ui::scenarios::StoryPanel::judged);
        QVERIFY(!room.button("Check")->isEnabled());
        for (const char* name : {"S5", "S3", "S1"})
            clickNode(room, name);
        QCOMPARE(marksIn(room), "o.o.o");
        QVERIFY(judged.isEmpty() && room.window.session().selected() == ui::Subject());
        room.button("Check")->click();
        QVERIFY(room.shows("The log of S3 ends in term 1") && room.lessons.hasOpenQuestion());
        QCOMPARE(marksIn(room), "o.o.o");

        clickNode(room, "S3");
        QVERIFY(!room.shows("Not quite"));
        room.button("Check")->click();
        QVERIFY(room.shows("S2 does not need the vote of S5") && room.lessons.hasOpenQuestion());
        QVERIFY(clickEntry(room, 1, 2));
        room.button("Check")->click();
        QVERIFY(room.shows("Correct.") && !room.lessons.hasOpenQuestion());
        QCOMPARE(marksIn(room), "++  +");
        QVERIFY(judged.size() == 1 && !judged.front().front().toBool());
        clickNode(room, "S4");
        QVERIFY(room.window.session().selected() == ui::Subject(ui::NodeRef{raft::NodeId("S4")}));
        QVERIFY(room.goTo(3) && marksIn(room).isEmpty());
    }

    void aRightAnswerStaysAnswered()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(room->open("09-figure-8") && room->goTo(2));
        room->answer(room->teller.story().captions.at(2).question->right);
        QVERIFY(room->goTo(3) && room->goTo(2));
        QVERIFY(room->shows("Correct.") && !room->lessons.hasOpenQuestion());
        room.emplace();
        QVERIFY(room->window.actions().trigger("lessons.last"));
        QVERIFY(eventually([&] { return room->shows("Correct."); }) && room->next().text() == u"Next");
    }

    void theClickerRevealsTheAnswersBesideThePicks()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(2));
        clickNode(room, "S4");
        clickNode(room, "S5");
        room.button("Show answer")->click();
        QVERIFY(room.shows("The right answers are: S1 · S2 · S5."));
        QCOMPARE(marksIn(room), "++ x+");
    }

    void homeworkTakesClicksAndGivesNothingAway()
    {
        Room room;
        QVERIFY(open(room, raft::course::studentsCopy(homework())));
        auto& panel = *room.window.findChild<ExercisePanel*>();
        clickNode(room, "S2");
        QVERIFY(panel.answers().at(0).empty()); // The student is at the moves.
        panel.showQuestions(true);
        clickNode(room, "S3");
        clickNode(room, "S1");
        for (QAbstractButton* each : panel.findChildren<QAbstractButton*>()) {
            if (each->accessibleName() == "The first")
                each->click();
        }
        QVERIFY(clickEntry(room, 1, 2));
        QCOMPARE(panel.answers(), (ExercisePanel::Answers{{0, 2}, {2}}));
        QVERIFY(room.button("Check") == nullptr && !room.shows("Not quite"));
        QVERIFY(!whyAnswers(room) && !toolbarTells(room) && room.lessons.withholdsAnswer());
    }

    void theEditorMakesTheNodesTheAnswers()
    {
        Room room;
        QVERIFY(open(room, homework()) && room.window.actions().trigger("lessons.edit"));
        QVERIFY(eventually([&room] { return room.button("Add question") != nullptr; }));
        const auto edit = [](QWidget& dialog) {
            for (QLineEdit* line : dialog.findChildren<QLineEdit*>()) {
                if (line->accessibleName() == "Question")
                    line->setText("Who?");
            }
            dialog.findChild<QPushButton*>("useNodes")->click();
            const auto boxes = dialog.findChildren<QCheckBox*>();
            for (const int box : {2, 1, 0, 3}) // S1 replaces S2, and then several are allowed.
                boxes.at(box)->click();
            QTest::keyClick(&dialog, Qt::Key_Return);
        };
        const Answers dialog({edit});
        room.button("Add question")->click();
        const auto lesson = room.window.findChild<app::LessonEditor*>()->lesson();
        const raft::scenario::Question& added = *raft::course::questionsOf(lesson.value()).back();
        QVERIFY(added.isMultiple && added.text == "Who?");
        QCOMPARE(added.right, (ui::scenarios::Picks{0, 2}));
        QCOMPARE(added.targets.at(2).node, raft::NodeId("S3"));
        QVERIFY(raft::scenario::fromJson(toJson(*lesson)));
    }

    void theAuthorCanAllowWhy()
    {
        Room room;
        raft::scenario::Scenario exercise = homework();
        exercise.exercise->allowsWhy = true;
        QVERIFY(open(room, raft::course::studentsCopy(exercise)));
        QVERIFY(whyAnswers(room) && toolbarTells(room));
    }

    void inPracticeWhyWaitsForTheAnswerAndTheGoal()
    {
        Room room;
        QVERIFY(room.open("e02-back-in-service"));
        QVERIFY(!whyAnswers(room) && !toolbarTells(room));
        auto& panel = *room.window.findChild<ExercisePanel*>();
        for (QAbstractButton* each : panel.findChildren<QAbstractButton*>()) {
            if (each->accessibleName() == "Two")
                each->click();
        }
        QVERIFY(!whyAnswers(room) && toolbarTells(room));
        ui::Session& session = room.window.session();
        session.submit(raft::cluster::command::StartNode{raft::NodeId("S3")});
        session.submit(raft::cluster::command::AppendCommand{raft::NodeId("S1"), "you", {"set x 7"}, {}, {}});
        session.setRate(1);
        session.play();
        QVERIFY(eventually([&room] { return !room.lessons.withholdsWhy(); }));
        QVERIFY(whyAnswers(room));
    }
};

RAFTARIUM_TEST(AnsweringTest, QApplication)

} // namespace tst_answering

#include "tst_answering.moc"
