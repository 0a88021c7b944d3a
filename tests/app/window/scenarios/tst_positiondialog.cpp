// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/consensus/ruleset.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "ui/accessible/textview.h"
#include "ui/logs/logsview.h"
#include "ui/position/positiondialog.h"
#include "ui/session/session.h"

#include <QCheckBox>
#include <QClipboard>
#include <QPlainTextEdit>
#include <QTableWidget>

namespace tst_positiondialog {

using namespace lessonroom;

namespace {

ui::TextView& answersIn(const QWidget& dialog)
{
    return *dialog.findChild<ui::TextView*>(QStringLiteral("answers"));
}

bool says(const QWidget& dialog, const QString& words)
{
    return eventually([&] { return answersIn(dialog).toPlainText().contains(words); });
}

QPushButton& buttonIn(const QWidget& dialog, const QString& text)
{
    const auto all = dialog.findChildren<QPushButton*>();
    return **std::ranges::find(all, text, &QPushButton::text);
}

void reveal(const QWidget& dialog, int answers)
{
    QVERIFY(eventually([&] { return buttonIn(dialog, QStringLiteral("Play the run")).isEnabled(); }));
    for (int i = 0; i < answers; ++i)
        buttonIn(dialog, QStringLiteral("Reveal")).click();
}

QString logsOn(Room& room)
{
    return QString::fromStdString(*raft::position::textOfLogs(room.window.session().state()));
}

} // namespace

class PositionDialogTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings; // They keep the place in the course.

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void textAndGridEditTheSamePosition()
    {
        ui::ThemeManager themes;
        ui::PositionDialog dialog(QStringLiteral("111 / 11222 / 113"), raft::Error{}, themes);
        dialog.resize(1200, 640);
        dialog.show();
        reveal(dialog, 3);
        QVERIFY(says(dialog, QStringLiteral("No node can have won term 3")));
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
        QVERIFY(says(dialog, QStringLiteral("Yes")));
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
        QVERIFY(says(dialog, QStringLiteral("S2 is down")));
        QGuiApplication::clipboard()->setText(QStringLiteral("S1:\t1\t<b>x</b>\nS2:\t1"));
        QTest::keySequence(grid, QKeySequence::Paste);
        QVERIFY(!buttonIn(dialog, QStringLiteral("Play the run")).isEnabled());
        QVERIFY(!answersIn(dialog).toPlainText().contains(u"S2"));
    }

    void aClickerRevealsTheAnswersOneByOne_data()
    {
        QTest::addColumn<double>("scale");
        QTest::addColumn<Qt::Key>("next");
        QTest::addColumn<Qt::Key>("back");
        QTest::newRow("usual type") << 1.0 << Qt::Key_PageDown << Qt::Key_PageUp;
        QTest::newRow("presenter mode") << 1.5 << Qt::Key_Right << Qt::Key_Left;
    }

    void aClickerRevealsTheAnswersOneByOne()
    {
        QFETCH(double, scale);
        QFETCH(Qt::Key, next);
        QFETCH(Qt::Key, back);
        ui::ThemeManager themes;
        themes.setFontScale(scale);
        ui::PositionDialog dialog(QStringLiteral("1 2 4 / 1 2 / 1 2 / 1 / 1 3"), raft::Error{}, themes);
        const QSize room = QSize(1280, 720) * 0.94;
        dialog.resize(room);
        dialog.show();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        reveal(dialog, 0);
        auto* grid = dialog.findChild<ui::PositionGrid*>();
        const auto& model = *qobject_cast<ui::PositionModel*>(grid->model());
        const QModelIndex first = model.index(0, ui::PositionModel::FirstEntry);
        ui::TextView& answers = answersIn(dialog);
        const auto revealed = [&] {
            const QString text = answers.toPlainText();
            return QList{text.contains(u"Yes"), text.contains(u"S1, S2, S3"), text.contains(u"Open"),
                         model.fateAt(first) != raft::position::Fate::Undecided};
        };
        QTest::keyClick(dialog.focusWidget(), Qt::Key_Right); // The text keeps this key.
        grid->setFocus();
        QTest::keyClick(grid, Qt::Key_Right);
        QCOMPARE(revealed(), (QList{false, false, false, false}));
        grid->setCurrentIndex({});
        if (next == Qt::Key_Right)
            buttonIn(dialog, QStringLiteral("Reveal")).setFocus();
        for (int count = 1; const char16_t* lastWords : {u"leads here", u"S4 cannot win", u"overwrite it"}) {
            QTest::keyClick(dialog.focusWidget(), next);
            QCOMPARE(revealed(), (QList{true, count > 1, count > 2, count > 2}));
            const QTextCursor last = answers.document()->find(QString::fromUtf16(lastWords));
            QVERIFY(!last.isNull() && answers.viewport()->rect().contains(answers.cursorRect(last)));
            QCOMPARE(dialog.size(), room);
            QVERIFY(grid->viewport()->rect().contains(grid->visualRect(model.index(4, first.column() + 2))));
            ++count;
        }
        QTest::keyClick(dialog.focusWidget(), back);
        QCOMPARE(revealed(), (QList{true, true, false, false}));
    }

    void nothingTellsThatLogsCannotOccurUntilThatIsRevealed()
    {
        ui::ThemeManager themes;
        ui::PositionDialog dialog(QStringLiteral("111 / 11222 / 113"), raft::Error{}, themes);
        dialog.show();
        reveal(dialog, 0);
        const auto& model = *qobject_cast<ui::PositionModel*>(dialog.findChild<ui::PositionGrid*>()->model());
        const QModelIndex cell = model.index(0, ui::PositionModel::FirstEntry + 2);
        QVERIFY(!model.isObjectedTo(cell));
        buttonIn(dialog, QStringLiteral("Play the run")).click();
        QVERIFY(dialog.isVisible() && model.isObjectedTo(cell)
                && says(dialog, QStringLiteral("No node can have won")));
    }

    void runAndFutureArePlayedAndLeadBack()
    {
        Room room;
        const QString logs = QStringLiteral("1 2 4 down / 1 2 / 1 2 / 1 / 1 3");
        const Answers answers({[&](QWidget& dialog) {
                                   reveal(dialog, 0);
                                   buttonIn(dialog, QStringLiteral("Skip to its end")).click();
                               },
                               [&](QWidget& dialog) {
                                   QCOMPARE(qobject_cast<ui::PositionDialog*>(&dialog)->text(), logs);
                                   reveal(dialog, 3);
                                   QVERIFY(says(dialog, QStringLiteral("entry 2 from term 2")));
                                   answersIn(dialog).activate(1);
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

    void leaderRepairsAndAskMeStopsBeforeEachDecision()
    {
        Room room;
        const Answers answers({[&](QWidget& dialog) {
            buttonIn(dialog, QStringLiteral("Make it 3 nodes")).click();
            QAbstractItemModel* grid = dialog.findChild<ui::PositionGrid*>()->model();
            grid->setData(grid->index(0, ui::PositionModel::Leader), Qt::Checked, Qt::CheckStateRole);
            grid->setData(grid->index(1, ui::PositionModel::NextIndex), 4);
            QCOMPARE(qobject_cast<ui::PositionDialog*>(&dialog)->text(),
                     "4 6 6 6 leader / 4 5 5 nextIndex 4 / ?");
            QVERIFY(says(dialog, QStringLiteral("What happens next?")));
            reveal(dialog, 4);
            QVERIFY(eventually([&] { return dialog.findChild<QTableWidget*>()->rowCount() == 3; }));
            dialog.findChild<QCheckBox*>()->click();
            QVERIFY(eventually([&] { return dialog.findChild<QTableWidget*>()->rowCount() == 2; }));
            buttonIn(dialog, QStringLiteral("Play the repair")).click();
        }});
        room.lessons.askAboutLogs(QStringLiteral("4 6 6 6 / 4 5 5"));
        QVERIFY(eventually([&] { return room.shows(QStringLiteral("S1 leads term 6, and")); }));
        room.window.actions().spec(QStringLiteral("view.askMe"))->run({});
        for (const char* answer : {"No: the logs do not", "3", "Yes, up to index 4", "Yes: [4, 6, 6, 6]"}) {
            QVERIFY(eventually([&] {
                if (!room.lessons.hasOpenQuestion() && !room.window.session().isRunning())
                    room.window.actions().spec(QStringLiteral("scenario.next"))->run({});
                return room.lessons.hasOpenQuestion();
            }));
            QCOMPARE(logsOn(room), "4 6 6 6 / 4 5 5 / 4 6 6 6");
            QVERIFY2(room.button(answer), answer);
            room.button(answer)->click();
            QVERIFY(eventually([&] { return !room.lessons.hasOpenQuestion(); }));
        }
        QCOMPARE(logsOn(room), "4 6 6 6 / 4 6 6 6 / 4 6 6 6");
        QVERIFY(!room.button("Yes: [4, 6, 6, 6]")->icon().isNull()
                && room.button("No: the term")->icon().isNull());
        QVERIFY(room.shows(QStringLiteral("3 of 4 right. Mistakes: nextIndex (1)")));
        QVERIFY(room.shows(QStringLiteral("delete the entries from index 2 on")));
    }

    void askMeStopsAFreeRun_data()
    {
        QTest::addColumn<bool>("steps");
        QTest::newRow("playing") << false;
        QTest::newRow("stepping") << true;
    }

    void askMeStopsAFreeRun()
    {
        QFETCH(bool, steps);
        Room room;
        ui::Session& session = room.window.session();
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        room.window.actions().spec(QStringLiteral("view.askMe"))->run({});
        const std::shared_ptr lab = raft::cluster::LabCluster::adopt(
            std::make_unique<raft::cluster::Lab>(options), {.rate = 10, .paused = true});
        session.open(lab, lab->trace());
        QVERIFY(eventually([&] {
            if (!room.lessons.hasOpenQuestion() && !session.isRunning())
                steps ? session.stepForward() : session.play();
            return room.lessons.hasOpenQuestion();
        }));
        const auto votes = [&] {
            return std::ranges::count_if(session.state().nodes,
                                         [](const auto& node) { return node.votedFor.has_value(); });
        };
        QVERIFY(eventually([&] { return !session.isRunning(); }));
        QCOMPARE(votes(), 1);
        const std::uint64_t events = lab->trace()->size();
        session.submit(
            raft::cluster::command::AppendCommand{session.state().nodes[0].id, "you", {"set x 1"}, {}, {}});
        QVERIFY(eventually([&] { return lab->trace()->size() > events; }));
        QVERIFY(session.isHeldAtStop() && room.lessons.hasOpenQuestion());
        room.button(QStringLiteral("Yes"))->click();
        QVERIFY(eventually([&] { return room.shows(QStringLiteral("1 of 1 right")); }));
        QCOMPARE(votes(), 2);
        room.button(QStringLiteral("Continue"))->click();
        QVERIFY(eventually([&] { return session.state().leader() != nullptr; }));
    }

    void theMessageInQuestionCanBeDropped()
    {
        Room room;
        ui::Session& session = room.window.session();
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        options.jitter = {}; // All requests for votes then arrive at one instant.
        room.window.actions().spec(QStringLiteral("view.askMe"))->run({});
        QVERIFY(room.window.startLab(options, {.rate = 10}));
        QVERIFY(eventually([&] { return room.lessons.hasOpenQuestion(); }));
        const raft::PacketId packet = std::get<ui::PacketRef>(session.selected()).packet;
        session.submit(raft::cluster::command::HandlePacket{
            packet.number, packet.copies, raft::cluster::command::HandlePacket::What::Drop});
        QVERIFY(eventually([&] { return !session.state().ended.empty(); }));
        QVERIFY(session.state().ended.back().packet.id == packet && session.state().ended.back().lost);
    }

    void askMeBeginsWithTheFirstVoteHoweverLateTheRunIsShown()
    {
        Room room;
        app::ClusterKeeper& keeper = room.window.keeper();
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        room.window.actions().spec(QStringLiteral("view.askMe"))->run({});
        QVERIFY(room.window.startLab(options, {.paused = true}));
        const QObject scope;
        connect(&keeper, &app::ClusterKeeper::leaving, &scope, [&keeper] {
            while (keeper.labOf(keeper.branches().all().back().id)->clock().now < std::chrono::seconds(1))
                QThread::yieldCurrentThread();
        });
        keeper.adopt(std::make_unique<raft::cluster::Lab>(options), nullptr, {.rate = 10});
        QVERIFY(eventually([&] { return room.lessons.hasOpenQuestion(); }));
        QVERIFY(room.window.session().state().leader() == nullptr);
    }

    void askMeDoesNotRepeatAQuestionOfTheLesson()
    {
        Room room;
        QVERIFY(room.open(QStringLiteral("31-practice")));
        constexpr std::size_t firstAboutStep = 3;
        QVERIFY(room.goTo(firstAboutStep));
        ui::Session& session = room.window.session();
        const std::uint64_t before = session.state().n;
        room.window.actions().spec(QStringLiteral("view.askMe"))->run({});
        const QSignalSpy stops(&session, &ui::Session::stopped);
        session.stepForward();
        QVERIFY(eventually([&] { return session.state().n > before || !stops.isEmpty(); }));
        QVERIFY(session.state().n > before);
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
        room.button(question.answers[(qsizetype(*question.right.begin()) + 1) % 3].left(4))->click();
        QVERIFY(eventually([&] { return room.shows(QStringLiteral("Your answer was not right")); }));
        QVERIFY(room.goTo(room.teller.story().captions.size() - 1));
        QVERIFY(!room.shows(QStringLiteral("Takeaway")));
        room.button(QStringLiteral("Back to the question"))->click();
        QVERIFY(eventually([&] { return room.shows(question.text); }));
        QCOMPARE(logsOn(room), logs);
        room.button(question.answers[qsizetype(*question.right.begin())].left(4))->click();
        QVERIFY(room.goTo(room.teller.story().captions.size() - 1));
        room.button(QStringLiteral("Other logs"))->click();
        QVERIFY(eventually([&] {
            return room.lessons.playing() != nullptr && room.lessons.playing()->cluster.seed != seed;
        }));
    }
};

RAFTARIUM_TEST(PositionDialogTest, QApplication)

} // namespace tst_positiondialog

#include "tst_positiondialog.moc"
