// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/scenario/library.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"

#include <QDialogButtonBox>
#include <QMenuBar>
#include <QRadioButton>

namespace tst_turns {

using namespace lessonroom;

// "Your turn" in a lesson.
class TurnsTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings;

    static QAction* entryOf(const QWidget& menu, const QString& title)
    {
        for (QAction* entry : menu.actions()) {
            if (entry->isEnabled() && entry->text().section(u'\t', 0, 0).remove(u'&') == title)
                return entry;
        }
        return nullptr;
    }

    static bool chooseAtNode(Room& room, const QString& node, const QString& title)
    {
        room.picture.repaint();
        const QPoint center =
            room.picture.shownPicture().node(raft::NodeId(node.toStdString()))->center.toPoint();
        if (!room.picture.isVisible() || !room.picture.rect().contains(center))
            return false;
        QTest::mouseClick(&room.picture, Qt::LeftButton, {}, center);
        settle();
        QWidget* menu = QApplication::activePopupWidget();
        QAction* entry = menu != nullptr ? entryOf(*menu, title) : nullptr;
        if (menu != nullptr)
            menu->close();
        if (entry != nullptr)
            entry->trigger();
        return entry != nullptr;
    }

    static Answers::Answer partition(const QString& firstGroup)
    {
        return [firstGroup](QWidget& dialog) {
            for (QRadioButton* choice : dialog.findChildren<QRadioButton*>()) {
                const QString name = choice->accessibleName();
                if (name.endsWith(firstGroup.contains(name.section(u' ', 0, 0)) ? u"group 1" : u"group 2"))
                    choice->click();
            }
            dialog.findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Ok)->click();
        };
    }

    // It knows only the words on the screen.
    static bool follow(Room& room, const QString& hint)
    {
        if (const auto at = QRegularExpression("^Click (\\w+), and choose “(.+)”\\.$").match(hint);
            at.hasMatch())
            return chooseAtNode(room, at.captured(1), at.captured(2));
        const auto inBar =
            QRegularExpression("^Choose “(.+) › (.+)”\\.(?: Put (.+) into group 1, )?").match(hint);
        const QAction* menu = entryOf(*room.window.menuBar(), inBar.captured(1));
        QAction* entry = menu != nullptr ? entryOf(*menu->menu(), inBar.captured(2)) : nullptr;
        if (entry == nullptr)
            return false;
        const QString group = inBar.captured(3);
        const Answers dialogs(group.isEmpty() ? std::vector<Answers::Answer>()
                                              : std::vector{partition(group)});
        entry->trigger();
        return dialogs.areGiven();
    }

    static int firstTurn(const Room& room)
    {
        const auto& captions = room.teller.story().captions;
        const auto isTurn = [](const auto& caption) { return !caption.task.isEmpty(); };
        return static_cast<int>(std::ranges::find_if(captions, isTurn) - captions.begin());
    }

    static bool comesTo(const Room& room, int caption)
    {
        return eventually([&] { return room.teller.position().caption == caption; });
    }

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void everyTurnIsTakenAsItsHintSays()
    {
        Room room;
        int taken = 0;
        for (const raft::scenario::Shipped& each : raft::scenario::shipped()) {
            const auto hasTurn = [](const raft::scenario::Step& step) { return !step.tryIt.empty(); };
            if (std::ranges::none_of(raft::scenario::find(each.name)->steps, hasTurn))
                continue;
            QVERIFY(room.open(QString::fromStdString(each.name)));
            const auto captions = room.teller.story().captions;
            for (std::size_t i = 0; i < captions.size(); ++i) {
                if (captions[i].task.isEmpty())
                    continue;
                const QByteArray where = (each.name.c_str() + (": " + captions[i].task)).toUtf8();
                QVERIFY2(room.goTo(i), where);
                room.story.revealAnswer();
                QVERIFY2(room.shows("Your turn: ") && !room.next().isEnabled(), where);
                room.window.actions().trigger("scenario.next");
                QVERIFY2(room.teller.position().awaitsMove && room.shows("It is your turn."), where);
                const QString hint = room.story.findChild<QLabel*>("turnHint")->text();
                QVERIFY2(room.shows("Your turn: " + captions[i].task) != hint.contains(captions[i].task),
                         where);
                QVERIFY2(follow(room, hint), where + ": " + hint.toUtf8());
                QVERIFY2(comesTo(room, static_cast<int>(i) + 1), where);
                QVERIFY2(room.window.keeper().branches().size() == 1 && !room.shows("It is your turn."),
                         where);
                QVERIFY2(room.window.session().selected() == ui::Subject(), where);
                ++taken;
            }
        }
        QVERIFY(taken >= 15);
    }

    void playingAndSeekingDoNotPassATurn()
    {
        Room room;
        QVERIFY(room.open("00-intro-3-leader"));
        const int turn = firstTurn(room);
        QVERIFY(room.goTo(static_cast<std::size_t>(turn)));
        const std::uint64_t event = room.window.session().state().n;
        for (const char* action : {"run.togglePlay", "run.step", "run.toEnd"}) {
            const QSignalSpy held(&room.teller, &app::StoryTeller::heldAtTurn);
            QVERIFY2(room.window.actions().trigger(action) && eventually([&] { return !held.isEmpty(); }),
                     action);
            QVERIFY2(eventually([&] { return !room.window.session().isRunning(); }), action);
            QCOMPARE(room.window.session().state().n, event);
            QCOMPARE(room.teller.position().caption, turn);
        }
    }

    void anotherMoveLeadsBackToTheTurnAndShowMeTakesItOnce()
    {
        Room room;
        QVERIFY(room.open("00-intro-3-leader"));
        const int turn = firstTurn(room);
        QVERIFY(room.goTo(static_cast<std::size_t>(turn)) && chooseAtNode(room, "S1", "Kill S1"));
        QVERIFY(eventually([&] { return room.shows("on your own"); }));
        room.next().click();
        QVERIFY(eventually([&] { return room.shows("Your turn"); }));
        QCOMPARE(room.teller.position().caption, turn);
        room.button("Show me")->click();
        QVERIFY(comesTo(room, turn + 1));
        room.button("Back")->click();
        QVERIFY(comesTo(room, turn) && room.next().isEnabled());
        room.next().click();
        QVERIFY(comesTo(room, turn + 1));
    }

    void aPresenterDoesNotWait()
    {
        Room room;
        QVERIFY(room.open("00-intro-3-leader"));
        const int turn = firstTurn(room);
        QVERIFY(room.goTo(static_cast<std::size_t>(turn)) && room.window.actions().trigger("view.presenter"));
        QTest::keyClick(&room.window, Qt::Key_Right);
        QVERIFY(comesTo(room, turn + 1));
    }
};

RAFTARIUM_TEST(TurnsTest, QApplication)

} // namespace tst_turns

#include "tst_turns.moc"
