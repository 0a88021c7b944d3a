// SPDX-License-Identifier: MIT
#include <QtTest> // First, because moc 6.4 cannot read the standard headers otherwise.

#include "app/window/scenarios/syllabus.h"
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
            if (question)
                (knowsAnswers
                     ? room.story.findChild<QScrollArea*>()->findChildren<QPushButton*>().at(question->right)
                     : room.button("Show answer"))
                    ->click();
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

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void thePathIsFollowedToItsEndWithAnInterruption()
    {
        std::optional<Room> room(std::in_place);
        QStringList numbers;
        for (int stop = 1; stop <= 16; ++stop) {
            QVERIFY(opensWith(*room, stop == 1 ? "Start the course" : "Next lesson"));
            numbers << app::Syllabus::keptPlace().number;
            if (numbers.last() == "3.10") { // Its logs are drawn by chance.
                QVERIFY(room->goTo(3));
                const ui::scenarios::Caption left = room->teller.story().captions.at(3);
                QVERIFY(left.why.contains(u'\n'));
                room.emplace();
                QVERIFY(opensWith(*room, "Continue lesson 3.10"));
                QVERIFY(eventually([&] { return room->shows(QString(left.why).replace(u'\n', "  ·  ")); }));
            }
            QVERIFY(finish(*room, numbers.last() != "3.5"));
            QVERIFY(room->shows(QStringLiteral("%1 of 16 on the path").arg(stop)));
            QVERIFY(numbers.last() != "2.2" || room->button("Again with Ask me") != nullptr);
        }
        QVERIFY(room->button("End of the path") != nullptr);
        QCOMPARE(numbers.filter(QRegularExpression("^3")), QStringList({"3.5", "3.1", "3.3", "3.10"}));
        QCOMPARE(toRepeat(), QStringList{"3.5"});
        QCOMPARE(app::Syllabus().offers().front().chapter, "You have reached the end of the path");
        QVERIFY(room->open("11-election-restriction") && finish(*room, true));
        QCOMPARE(toRepeat(), QStringList());
        QCOMPARE(app::Syllabus::keptPlace().number, "3.6"); // Off the path, the numbers lead.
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
        QVERIFY(room.open("09-figure-8") && room.goTo(3));
        QTest::mouseDClick(room.button("Show answer"), Qt::LeftButton);
        QVERIFY(room.lessons.hasOpenQuestion());
        QTest::mouseClick(room.button("Show answer"), Qt::LeftButton);
        QVERIFY(!room.lessons.hasOpenQuestion());
    }

    void theWayToAQuestionWithholdsItsAnswer()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(2) && !room.lessons.withholdsAnswer() && room.goTo(3));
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
