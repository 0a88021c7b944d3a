// SPDX-License-Identifier: MIT
#include <QtTest>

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
        if (const auto exercise = room.lessons.playing()->exercise) {
            room.goToTask();
            for (const raft::scenario::Step& step : exercise->solution) {
                if (!room.shows("Solved"))
                    room.move(step);
            }
            room.next().click();
            return eventually([&] { return room.shows("With the true rule,"); });
        }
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

    static ui::scenarios::Offer offerOf(const QString& lesson, bool isOnPath)
    {
        const std::vector<ui::scenarios::Offer> offers = app::Syllabus().offers();
        return *std::ranges::find_if(offers, [&](const ui::scenarios::Offer& offer) {
            return offer.id == lesson && (offer.minutes > 0) == isOnPath;
        });
    }

    static QString stopOf(const QString& lesson) { return offerOf(lesson, true).place; }

    static void keepPlaceOfRelease9(const QString& lesson, int caption)
    {
        QSettings settings;
        settings.setValue("lessons/last", lesson);
        const QVariantMap place{{"lesson", lesson},   {"number", "3.1"}, {"variant", "standard"},
                                {"caption", caption}, {"stop", 15},      {"onPath", true}};
        for (const auto& [key, value] : place.asKeyValueRange())
            settings.setValue("lessons/place/" + key, value);
    }

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void thePathIsFollowedToItsEndWithAnInterruption()
    {
        std::optional<Room> room(std::in_place);
        std::vector<ui::scenarios::Offer> stops = app::Syllabus().offers();
        std::erase_if(stops, [](const auto& offer) { return offer.minutes == 0; });
        for (const ui::scenarios::Offer& stop : stops) {
            QVERIFY2(opensWith(*room, stop.place == u"1" ? "Start the course (70 min)" : "Next stop"),
                     qPrintable(stop.id));
            QVERIFY2(finish(*room, stop.id != u"11-election-restriction"), qPrintable(stop.id));
            if (stop.id == u"09-figure-8") { // It is completed only by its second ending.
                QVERIFY(opensWith(*room, "The other ending") && room->goTo(8));
                const QString left = room->story.caption();
                room.emplace();
                QVERIFY(opensWith(*room, "Continue at stop " + stop.place));
                QVERIFY(eventually([&] { return room->shows(left); }));
                QCOMPARE(room->teller.player()->variant(), "e");
                QVERIFY(finish(*room, true));
            }
            QVERIFY2(room->shows(QStringLiteral("Stop %1 of %2").arg(stop.place).arg(stops.size())),
                     qPrintable(stop.id));
            QVERIFY(stop.id != u"02-split-vote" || room->button("Again with Ask me") != nullptr);
            QVERIFY(!room->shows("Par:") && room->button("With ") == nullptr);
        }
        QVERIFY(room->button("End of the path") != nullptr && room->shows("11 of 11 right at the first try"));
        QCOMPARE(toRepeat(), QStringList{"3.5"});
        QCOMPARE(app::Syllabus().offers().front().chapter, "You have reached the end of the path");
        QVERIFY(room->window.actions().trigger("scenario.end"));
        QVERIFY(opensWith(*room, "Repeat stop " + stopOf("11-election-restriction")) && finish(*room, true));
        QCOMPARE(toRepeat(), QStringList());
    }

    void aChallengeIsSkippedOnPurposeAndStaysOpen()
    {
        keepPlaceOfRelease9("e14-vote-twice", -1);
        Room room;
        QVERIFY(opensWith(room, "Continue at stop " + stopOf("e14-vote-twice")));
        room.goToTask();
        QVERIFY(opensWith(room, "Skip") && room.shows("Stop " + stopOf("02-split-vote")));
        QVERIFY(!offerOf("e14-vote-twice", true).isDone);
        QVERIFY(opensWith(room, "Back") && room.lessons.playing()->exercise
                && room.lessons.hasOpenQuestion());
        QVERIFY(opensWith(room, "Back") && room.shows("Stop " + stopOf("03-replicate-commit-apply")));
    }

    void theScoreLeadsToTheStopOfEachMissAndLasts()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(room->open("37-test"));
        const auto captions = room->teller.story().captions;
        const auto& player = *room->window.findChild<app::LessonPlayer*>();
        for (std::size_t i = 0; i < captions.size(); ++i) {
            QVERIFY(room->goTo(i));
            const auto& question = captions[i].question;
            if (question && player.lessonToReview() == u"33-repair") // A second try does not count.
                room->answer({*question->right.begin() == 0 ? 1U : 0U});
            if (question && player.lessonToReview() == u"28-timing")
                room->next().click();
            else if (question)
                room->answer(question->right);
        }
        const auto reviews = [&] {
            settle();
            QStringList stops;
            for (const QPushButton* each :
                 room->window.findChild<QWidget*>("score")->findChildren<QPushButton*>()) {
                if (each->isVisible() && each->text().startsWith(u"Stop "))
                    stops << each->text().section(u':', 0, 0);
            }
            return stops;
        };
        const QStringList missed{"Stop " + stopOf("33-repair"), "Stop " + stopOf("28-timing")};
        QVERIFY(room->shows("9 of 11 right at the first try") && room->shows("Logs and commitment")
                && room->shows("✗  3 of 4"));
        QCOMPARE(reviews(), missed);

        QVERIFY(opensWith(*room, missed.front() + ": ") && room->shows(missed.front() + " of"));
        QVERIFY(finish(*room, true) && opensWith(*room, "Back to the score"));
        QVERIFY(eventually([&] { return room->shows("9 of 11 right"); }));
        room.emplace();
        QVERIFY(room->open("37-test") && eventually([&] { return room->shows("9 of 11 right"); }));
        QCOMPARE(reviews(), missed);

        QVERIFY(opensWith(*room, "Take the test again") && !room->shows("right at the first try"));
        QVERIFY(room->goTo(captions.size() - 1) && room->shows("0 of 11 right")); // No answer is a miss.
        QCOMPARE(reviews().size(), 11);
    }

    void thePathKeepsItsPlaceFromRelease9WhileOtherLessonsAreOpened()
    {
        keepPlaceOfRelease9("07-figure-7", 2);
        QSettings().setValue("lessons/completed", QStringList{"33-repair", "e15-one-copy"});
        QSettings().setValue("lessons/repeat", QStringList{"33-repair"});
        std::optional<Room> room(std::in_place);
        QVERIFY(offerOf("33-repair", true).isDone && offerOf("33-repair", true).isToRepeat);
        QVERIFY(offerOf("e15-one-copy", false).isDone && !offerOf("e26-count-old-copies", true).isDone);
        QVERIFY(room->open("e14-vote-twice") && room->open("05-stale-leader") && room->goTo(1));
        room.emplace();
        QCOMPARE(room->window.actions().title("lessons.last"), "Continue lesson 2.6");
        QVERIFY(opensWith(*room, "Continue at stop " + stopOf("07-figure-7")));
        QVERIFY(eventually([&] { return room->teller.position().caption == 2; }));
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
        keepPlaceOfRelease9("07-figure-7", 3);
        Room room;
        QVERIFY(opensWith(room, "Continue at stop") && eventually([&] { return room.shows("S1 wins"); }));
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
        keepPlaceOfRelease9("05-stale-leader", 2);
        QSettings().setValue("lessons/completed", QStringList{"00-intro-1-one-server"});
        Room room;
        QCOMPARE(room.window.actions().title("lessons.last"), "Continue lesson 2.6");
        QVERIFY(opensWith(room, "Continue at stop 2") && room.shows("Stop 2 of"));
    }

    void aPracticeIsContinuedWithItsLogs()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(room->open("31-practice") && room->goTo(3));
        const ui::scenarios::Caption left = room->teller.story().captions.at(3);
        QVERIFY(left.why.contains(u'\n'));
        room.emplace();
        QCOMPARE(room->window.actions().title("lessons.last"), "Continue lesson 3.10");
        QVERIFY(room->window.actions().trigger("lessons.last"));
        QVERIFY(eventually([&] { return room->shows(QString(left.why).replace(u'\n', "  ·  ")); }));
    }

    void theLastLessonOfAnEarlierReleaseIsContinued()
    {
        QSettings().setValue("lessons/last", "05-stale-leader");
        Room room;
        QVERIFY(room.window.actions().trigger("lessons.last")
                && eventually([&] { return room.shows("Lesson 2.6"); }));
    }

    void aMissedLessonIsOfferedForRepetition()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(room->open("11-election-restriction") && finish(*room, false));
        QVERIFY(room->open("11-election-restriction"));
        room->window.session().pause();
        room.emplace();
        QCOMPARE(room->window.actions().title("lessons.last"), "Repeat lesson 3.5");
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
