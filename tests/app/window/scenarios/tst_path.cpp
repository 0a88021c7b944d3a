// SPDX-License-Identifier: MIT
#include <QtTest> // First, because moc 6.4 cannot read the standard headers otherwise.

#include "app/window/scenarios/syllabus.h"
#include "raftcore/analysis/narration/steps.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"

#include <QScrollArea>

namespace tst_path {

using namespace lessonroom;

// The student's way through the course, and what is kept of it.
class PathTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings;

    static bool opensWith(Room& room, const QString& button)
    {
        settle();
        const QSignalSpy changed(&room.lessons, &app::LessonController::changed);
        if (room.button(button) == nullptr)
            return false;
        room.button(button)->click();
        const bool isOpen =
            eventually([&] { return !changed.isEmpty() && room.lessons.playing() != nullptr; });
        settle();
        return isOpen;
    }

    static bool finish(Room& room, bool knowsAnswers)
    {
        const auto captions = room.teller.story().captions;
        for (std::size_t i = 0; i < captions.size(); ++i) {
            const auto& question = captions[i].question;
            if ((question || captions[i].isEnd) && !room.goTo(i))
                return false;
            if (question && knowsAnswers)
                room.answer(question->right);
            else if (question)
                room.button("Show answer")->click();
        }
        settle();
        return true;
    }

    static QStringList toRepeat()
    {
        QStringList numbers;
        for (const ui::scenarios::Offer& offer : app::Syllabus().offers()) {
            if (offer.isToRepeat && offer.minutes == 0)
                numbers << offer.place;
        }
        return numbers;
    }

    static void keepPlaceOfRelease8(const QString& lesson, int caption)
    {
        QSettings settings;
        settings.setValue("lessons/last", lesson);
        const QVariantMap place{{"lesson", lesson},
                                {"number", "3.1"},
                                {"variant", "standard"},
                                {"caption", caption},
                                {"onPath", true}};
        for (const auto& [key, value] : place.asKeyValueRange())
            settings.setValue("lessons/place/" + key, value);
    }

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void thePathIsFollowedToItsEndWithAnInterruption()
    {
        std::optional<Room> room(std::in_place);
        for (int stop = 1; stop <= 22; ++stop) {
            QVERIFY(opensWith(*room, stop == 1 ? "Start the course" : "Next stop"));
            QVERIFY(finish(*room, stop != 12));
            if (stop == 16) { // Figure 8 is completed only by its second ending.
                QVERIFY(opensWith(*room, "The other ending") && room->goTo(8));
                const QString left = room->story.caption();
                room.emplace();
                QVERIFY(opensWith(*room, "Continue at stop 16"));
                QVERIFY(left.startsWith("(e)") && eventually([&] { return room->shows(left); }));
                QVERIFY(finish(*room, true));
            }
            QVERIFY(room->shows(QStringLiteral("Stop %1 of 22").arg(stop)));
            if (stop == 11)
                QVERIFY(opensWith(*room, "Previous stop") && finish(*room, true)
                        && opensWith(*room, "Next stop"));
            QVERIFY(stop != 10 || room->button("Again with Ask me") != nullptr);
            QVERIFY(!room->shows("Par:") && room->button("With ") == nullptr);
        }
        QVERIFY(room->button("End of the path") != nullptr);
        QCOMPARE(toRepeat(), QStringList{"3.5"});
        QCOMPARE(app::Syllabus().offers().front().chapter, "You have reached the end of the path");
        QCOMPARE(app::Syllabus().offers().at(6).place, "7");
        QVERIFY(room->open("11-election-restriction") && finish(*room, true));
        QCOMPARE(toRepeat(), QStringList());
        QCOMPARE(app::Syllabus::keptPlace().number, "3.6"); // Off the path, the numbers lead.
    }

    void aMissedQuestionOfTheTestMarksItsStop()
    {
        Room room;
        QVERIFY(room.open("37-test") && room.goTo(3));
        room.button("Show answer")->click();
        QCOMPARE(toRepeat(), QStringList({"3.11", "10.2"}));
    }

    void aStopTellsNoStepsOnItsWays()
    {
        keepPlaceOfRelease8("07-figure-7", 3);
        Room room;
        QVERIFY(opensWith(room, "Continue the course") && eventually([&] { return room.shows("S1 wins"); }));
        room.themes.setMotion(ui::MotionPreference::Full);
        room.button("Show answer")->click();
        bool hasTold = false;
        connect(&room.window.session(), &ui::Session::frameChanged, &room.story,
                [&] { hasTold = hasTold || room.window.session().toldStep(); });
        room.button("Next")->click();
        QVERIFY(eventually([&] { return room.shows("took 19 rejections"); }));
        QVERIFY(!hasTold);
    }

    void aPlaceThatHasLeftThePathLeadsToTheFirstOpenStop()
    {
        keepPlaceOfRelease8("05-stale-leader", 2);
        QSettings().setValue("lessons/completed", QStringList{"00-intro-1-one-server"});
        Room room;
        QVERIFY(opensWith(room, "Continue the course"));
        QCOMPARE(app::Syllabus::keptPlace().stop, 2);
    }

    void aPracticeIsContinuedWithItsLogs()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(room->open("31-practice") && room->goTo(3));
        const ui::scenarios::Caption left = room->teller.story().captions.at(3);
        QVERIFY(left.why.contains(u'\n'));
        room.emplace();
        QVERIFY(opensWith(*room, "Continue lesson 3.10"));
        QVERIFY(eventually([&] { return room->shows(QString(left.why).replace(u'\n', "  ·  ")); }));
    }

    void theLastLessonOfAnEarlierReleaseIsContinued()
    {
        QSettings().setValue("lessons/last", "05-stale-leader");
        Room room;
        QVERIFY(opensWith(room, "Continue the course") && room.shows("Lesson 2.6"));
    }

    void aMissedLessonIsOfferedForRepetition()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(room->open("11-election-restriction") && finish(*room, false));
        QVERIFY(room->open("11-election-restriction"));
        room->window.session().pause();
        room.emplace();
        QVERIFY(opensWith(*room, "Repeat lesson 3.5"));
    }

    void aDoubleClickOnNextShowsNoAnswer()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(5));
        QTest::mouseDClick(room.button("Show answer"), Qt::LeftButton);
        QVERIFY(room.lessons.hasOpenQuestion());
        QTest::mouseClick(room.button("Show answer"), Qt::LeftButton);
        QVERIFY(!room.lessons.hasOpenQuestion());
    }

    void theWayToAQuestionWithholdsItsAnswer()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(4) && !room.lessons.withholdsAnswer() && room.goTo(5));
        room.window.session().seekEvent(room.window.session().state().n - 5);
        QVERIFY(!room.lessons.hasOpenQuestion() && room.lessons.withholdsAnswer());
    }

    void anAttemptThatCannotBeStoredIsUnsavedWork()
    {
        Room room;
        QVERIFY(room.open("e01-choose-the-leader") && room.give("Kill", "Kill S1"));
        settle();
        QVERIFY(!room.window.isWindowModified());
        const QString file = QSettings().fileName();
        QVERIFY(QFile::remove(file) && QDir().mkpath(file + "/in the way"));
        QVERIFY(room.give("Kill", "Kill S2"));
        QVERIFY(eventually(
            [&] { return room.window.isWindowModified() && room.shows("Your attempt cannot be saved"); }));
    }
};

RAFTARIUM_TEST(PathTest, QApplication)

} // namespace tst_path

#include "tst_path.moc"
