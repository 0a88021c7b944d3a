// SPDX-License-Identifier: MIT
#include <QtTest> // first: what moc of Qt 6.4 needs to read the standard headers behind it

#include "tests/app/window/answers.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "ui/accessible/textview.h"
#include "ui/logs/logsview.h"
#include "ui/position/positiondialog.h"
#include "ui/session/session.h"

#include <QClipboard>
#include <QPlainTextEdit>

namespace tst_positiondialog {

using namespace lessonroom;

namespace {

ui::TextView& answerIn(const QWidget& dialog, const char* name)
{
    return *dialog.findChild<ui::TextView*>(QLatin1String(name));
}

bool says(const QWidget& dialog, const char* name, const QString& words)
{
    return eventually([&] { return answerIn(dialog, name).toPlainText().contains(words); });
}

QPushButton& buttonIn(const QWidget& dialog, const QString& text)
{
    const auto all = dialog.findChildren<QPushButton*>();
    return **std::ranges::find(all, text, &QPushButton::text);
}

QString logsOn(Room& room)
{
    return QString::fromStdString(*raft::position::textOfLogs(room.window.session().state()));
}

} // namespace

class PositionDialogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void textAndGridEditTheSamePosition()
    {
        ui::ThemeManager themes;
        ui::PositionDialog dialog(QStringLiteral("111 / 11222 / 113"), raft::Error{}, themes);
        dialog.show();
        QVERIFY(says(dialog, "occurrence", QStringLiteral("No node can have won term 3")));
        QVERIFY(!buttonIn(dialog, QStringLiteral("Play the run")).isEnabled());
        auto* grid = dialog.findChild<ui::PositionGrid*>();
        const auto& model = *qobject_cast<ui::PositionModel*>(grid->model());
        const auto click = [&](int row, int column) {
            QTest::mouseClick(grid->viewport(), Qt::LeftButton, {},
                              grid->visualRect(model.index(row, column)).center());
        };
        QVERIFY(model.isObjectedTo(model.index(0, ui::PositionModel::FirstEntry + 2)));
        click(0, ui::PositionModel::FirstEntry + 2);
        buttonIn(dialog, QStringLiteral("Remove entry")).click();
        QCOMPARE(dialog.text(), "1 1 / 1 1 2 2 2 / 1 1 3");
        QVERIFY(says(dialog, "occurrence", QStringLiteral("Yes")));
        click(2, ui::PositionModel::FirstEntry + 3);
        QTest::keyClicks(grid, QStringLiteral("+/1 1 2 9"));
        QTest::keyClick(grid, Qt::Key_Backspace);
        QTest::keyClicks(grid, QStringLiteral("/?"));
        QCOMPARE(dialog.text(), "1 1 / 1 1 2 2 2 / 1 1 3 4 / 1 1 2 / ?");
        buttonIn(dialog, QStringLiteral("Remove node")).click();
        grid->setCurrentIndex(model.index(1, ui::PositionModel::Down));
        QTest::keyClick(grid, Qt::Key_Space);
        QTest::keyClick(grid, Qt::Key_Right);
        QTest::keyClicks(grid, QStringLiteral("3"));
        QCOMPARE(dialog.text(), "1 1 / 1 1 2 2 2 term 3 down / 1 1 3 4 / 1 1 2");
        QTest::keySequence(grid, QKeySequence::Undo);
        QCOMPARE(dialog.text(), "1 1 / 1 1 2 2 2 down / 1 1 3 4 / 1 1 2");
        QVERIFY(says(dialog, "election", QStringLiteral("S2 is down")));
        QGuiApplication::clipboard()->setText(QStringLiteral("S1:\t1\t<b>x</b>\nS2:\t1"));
        QTest::keySequence(grid, QKeySequence::Paste);
        QVERIFY(!buttonIn(dialog, QStringLiteral("Play the run")).isEnabled());
        QVERIFY(!answerIn(dialog, "election").toPlainText().contains(u"S2"));
    }

    void runAndFutureArePlayedAndLeadBack()
    {
        Room room;
        const QString logs = QStringLiteral("1 2 4 down / 1 2 / 1 2 / 1 / 1 3");
        const Answers answers({[&](QWidget& dialog) {
                                   QVERIFY(says(dialog, "occurrence", QStringLiteral("Yes")));
                                   buttonIn(dialog, QStringLiteral("Skip to its end")).click();
                               },
                               [&](QWidget& dialog) {
                                   QCOMPARE(qobject_cast<ui::PositionDialog*>(&dialog)->text(), logs);
                                   QVERIFY(says(dialog, "fate", QStringLiteral("entry 2 from term 2")));
                                   answerIn(dialog, "fate").activate(1);
                               }});
        room.window.open({QStringLiteral("raft.html#logs=") + QString(logs).replace(u' ', u'+')});
        QVERIFY(eventually([&] { return room.button(QStringLiteral("Edit the logs")) != nullptr; }));
        QCOMPARE(logsOn(room), logs);
        auto& view = *room.window.findChild<ui::LogsView*>();
        const QImage plain = view.grab().toImage();
        room.window.actions().spec(QStringLiteral("view.markFates"))->run({});
        QVERIFY(view.marksFates() && view.grab().toImage() != plain);
        view.setMarksFates(false);
        room.button(QStringLiteral("Edit the logs"))->click();
        QVERIFY(eventually([&] { return room.shows(QStringLiteral("Watch entry 2 from term 2")); }));
        QVERIFY(room.goTo(room.teller.story().captions.size() - 1));
        QCOMPARE(logsOn(room), "1 3 5 / 1 3 5 / 1 3 5 / 1 3 5 / 1 3 5");
        QVERIFY(answers.areGiven());
    }

    void futureLeadsBackToTheLessonThatItInterrupts()
    {
        Room room;
        QVERIFY(room.open(QStringLiteral("09-figure-8")) && room.goTo(1));
        const QString logs = logsOn(room);
        room.lessons.showFuture({raft::position::readPosition("1 2 / 1 2 / 1 / 1 / 1")->position,
                                 raft::position::Demonstration::Kind::Loses,
                                 {2, 2}});
        QVERIFY(eventually([&] { return room.shows(QStringLiteral("Watch entry 2 from term 2")); }));
        QVERIFY(room.goTo(room.teller.story().captions.size() - 1));
        room.button(QStringLiteral("Return to the lesson"))->click();
        QVERIFY(eventually([&] { return room.teller.position().caption == 1 && logsOn(room) == logs; }));
    }

    void wrongAnswerPlaysItsRefutationAndReturns()
    {
        Room room;
        QVERIFY(room.open(QStringLiteral("31-practice")) && room.goTo(2));
        QVERIFY(!room.shows(QStringLiteral("The scenario is over")));
        const QString logs = logsOn(room);
        const std::uint64_t seed = room.lessons.playing()->cluster.seed;
        const ui::scenarios::Question question = *room.teller.story().captions[2].question;
        room.button(question.answers[(question.right + 1) % 3].left(4))->click();
        QVERIFY(eventually([&] { return room.shows(QStringLiteral("Your answer was not right")); }));
        QVERIFY(room.goTo(room.teller.story().captions.size() - 1));
        QVERIFY(!room.shows(QStringLiteral("Takeaway")));
        room.button(QStringLiteral("Back to the question"))->click();
        QVERIFY(eventually([&] { return room.shows(question.text); }));
        QCOMPARE(logsOn(room), logs);
        room.button(question.answers[question.right].left(4))->click();
        room.button(QStringLiteral("Other logs"))->click();
        QVERIFY(eventually([&] {
            return room.lessons.playing() != nullptr && room.lessons.playing()->cluster.seed != seed;
        }));
    }
};

RAFTARIUM_TEST(PositionDialogTest, QApplication)

} // namespace tst_positiondialog

#include "tst_positiondialog.moc"
