// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/document/comparison.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/scenario/library.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "ui/alight/pageview.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/changelinedialog.h"
#include "ui/scenarios/movepad.h"
#include "ui/session/session.h"

#include <QComboBox>
#include <QMessageBox>
#include <QSettings>

namespace tst_breakit {

using namespace lessonroom;

namespace {

bool isEnabled(const Room& room, const QString& text)
{
    return room.button(text) != nullptr && room.button(text)->isEnabled();
}

bool click(Room& room, const QString& text)
{
    const bool isReady = eventually([&] { return isEnabled(room, text); });
    if (isReady)
        room.button(text)->click();
    return isReady;
}

bool comesToShow(const Room& room, const QString& text)
{
    return eventually([&] { return room.shows(text); });
}

bool begin(Room& room, const QString& challenge)
{
    if (!room.open(challenge) || !room.lessons.hasOpenQuestion() || isEnabled(room, "S1"))
        return false;
    room.window.session().setRate(1);
    room.answer(room.story.story().captions.front().question->right);
    room.next().click();
    return room.shows("Your turn: ");
}

bool play(Room& room, const QString& node, const QString& what, const QStringList& hearers)
{
    if (!eventually([&] { return isEnabled(room, "Hint"); }))
        return false;
    room.button(node)->click();
    room.button(what)->click();
    for (QPushButton* each : room.window.findChild<ui::scenarios::MovePad*>()->findChildren<QPushButton*>()) {
        if (each->accessibleName().endsWith(u"hears of it") && hearers.contains(each->text()))
            each->click();
    }
    return click(room, "Play the move");
}

bool activate(ui::PageView& page, const QString& words)
{
    for (int item = 0; item < page.itemCount(); ++item) {
        if (page.itemName(item).contains(words)) {
            page.selectItem(item);
            const QRect row = page.itemRect(item);
            const int x =
                words.endsWith(u'?') ? row.center().x() : row.left() - 12; // the circle of an alternative
            QTest::mouseClick(page.viewport(), Qt::LeftButton, {}, {x, row.center().y()});
            return true;
        }
    }
    return false;
}

} // namespace

class BreakItTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

private Q_SLOTS:
    void init() // The settings keep attempts.
    {
        QCoreApplication::setOrganizationName("breakit");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
    }

    void aChallengeIsPlayedByHandWithUndoAndAHint()
    {
        Room room;
        QVERIFY(begin(room, "e16-vote-blindly"));
        QVERIFY(room.shows("A node votes without looking") && !room.button("Write")->isEnabled());
        const auto namesRule = [&room] {
            using ui::scene::Notice;
            return std::ranges::count(room.picture.sceneNow().notices, Notice::Kind::RulesOff, &Notice::kind)
                > 0;
        };
        QVERIFY(!room.shows("at least as up-to-date") && !namesRule());
        QVERIFY(play(room, "S3", "Election", {"S1"}) && play(room, "S3", "Write", {}));
        QVERIFY(comesToShow(room, "Moves: 2 · Par: 3") && click(room, "Undo"));
        QVERIFY(comesToShow(room, "Moves: 1 · Par: 3") && play(room, "S3", "Write", {"S1"}));
        QVERIFY(comesToShow(room, "Moves: 2 · Par: 3") && play(room, "S2", "Election", {"S1"}));
        QVERIFY(comesToShow(room, "S1 has already voted in that term") && click(room, "Hint"));
        QVERIFY(comesToShow(room, "Harm is 1 move away. Try this: S2 stands for election"));
        QVERIFY(click(room, "Play the move"));
        QVERIFY(comesToShow(room, "Solved") && room.shows("at least as up-to-date")
                && !room.button("Play the move") && namesRule());
        QVERIFY(comesToShow(room, "“set x 1” was accepted, and now a read from S2")
                && room.shows("Moves: 4"));

        QVERIFY(!room.shows("With the true rule") && click(room, "Turn the rule on"));
        QVERIFY(comesToShow(room, "would have denied S2 its vote in move 4, because its own log"));
        QCOMPARE(room.next().text(), "Next lesson");
        auto& comparison = *room.window.findChild<app::Comparison*>();
        const raft::trace::ClusterState* real = nullptr;
        QVERIFY(eventually([&] {
            real = &comparison.otherSession().state();
            return comparison.isOn() && real->answers.size() == 2;
        }));
        QVERIFY(real->violationCount == 0 && real->answers.back().response.result == "1");
        QVERIFY(click(room, "Back") && !comparison.isOn());
        settle();
        QVERIFY(click(room, "Undo") && comesToShow(room, "Moves: 3 · Par: 3") && !room.shows("Solved"));
    }

    void theRuleIsTurnedOnFromTheStudentsFirstMove()
    {
        Room room;
        QVERIFY(begin(room, "e26-count-old-copies")); // It begins with five moves that are made already.
        ui::Session& session = room.window.session();
        const std::uint64_t start = session.state().n;
        QVERIFY(room.shows("Moves: 0 (after 5 prepared)") && room.shows("You are the network.")
                && room.next().text() == u"Skip");
        QVERIFY(!room.window.actions().trigger("scenario.next"));
        for (const raft::scenario::Step& step : std::vector(room.lessons.playing()->exercise->solution))
            room.move(step);
        room.themes.setMotion(ui::MotionPreference::Full);
        std::optional<std::uint64_t> earliest;
        connect(&session, &ui::Session::frameChanged, &room.story,
                [&] { earliest = std::min(earliest.value_or(session.state().n), session.state().n); });
        QVERIFY(click(room, "Turn the rule on")
                && comesToShow(room, "would not have committed entry 1 in move 6"));
        QCOMPARE(earliest, start);
        QCOMPARE(room.next().text(), "Next lesson");
        session.disconnect(&room.story);
        room.window.findChild<app::Comparison*>()->end();
        QVERIFY(comesToShow(room, "Solved") && click(room, "Start over") && comesToShow(room, "Moves: 0"));
        QVERIFY(eventually([&] { return session.state().n == start; }));
    }

    void thePredictionIsKeptWithTheAttempt()
    {
        std::optional<Room> room(std::in_place);
        QVERIFY(begin(*room, "e14-vote-twice"));
        room.emplace();
        QVERIFY(room->open("e14-vote-twice") && room->shows("Your turn: "));
        room->story.findChild<QPushButton*>("previous")->click();
        QVERIFY(room->shows("Correct."));
    }

    void aMoveIsComposedOnThePictureAndAlwaysEnds()
    {
        {
            Room room;
            QVERIFY(begin(room, "e14-vote-twice"));
            room.window.session().setRate(0.001);
            room.window.session().play();
            auto* view = room.window.findChildren<ui::ClusterView*>().front();
            for (const char* node : {"S1", "S1", "S2", "S3", "S1", "S3"}) {
                view->repaint();
                QTest::mouseClick(view, Qt::LeftButton, {},
                                  view->shownPicture().node(raft::NodeId(node))->center.toPoint());
            }
            QVERIFY(room.shows("S2 stands for election and reaches S1.") && click(room, "Play the move"));
        }
        Room room; // The attempt was kept at the beginning of its move.
        QVERIFY(room.open("e14-vote-twice"));
        ui::Session& session = room.window.session();
        session.setRate(1);
        QVERIFY(comesToShow(room, "S2 has won term 1.") && session.state().faults.empty());

        QVERIFY(room.window.actions().trigger("scenario.end"));
        settle();
        session.submit(raft::cluster::command::KillLeader{});
        QVERIFY(eventually(
            [&] { return session.state().leader() && session.state().leader()->id != raft::NodeId("S2"); }));
    }

    void aLineIsChangedFromTheMenu()
    {
        Room room;
        QVERIFY(room.open("01-clean-election") && room.window.actions().trigger("scenario.end"));
        ui::Session& session = room.window.session();
        session.submit(raft::cluster::command::SetRule{raft::Rule::ElectionRestriction, false});
        QVERIFY(eventually([&] { return !session.state().rules().isOn(raft::Rule::ElectionRestriction); }));
        QVERIFY(room.window.actions().trigger("cluster.changeLine"));
        auto* box = room.window.findChild<ui::ChangeLineDialog*>()->findChild<QComboBox*>();
        QTest::keyClick(box, Qt::Key_Down);
        QVERIFY(comesToShow(room, "Terms do not count")
                && session.state().rules().isOn(raft::Rule::ElectionRestriction));
        QTest::keyClick(box, Qt::Key_Up);
        QVERIFY(eventually([&] { return !session.state().rules().hasChanges(); }));
    }

    void everyChallengeHasItsControlsInASmallWindow()
    {
        Room room("de"); // German is the longest.
        room.window.resize(1024, 700);
        for (const raft::scenario::Shipped& each : raft::scenario::shippedExercises()) {
            if (!raft::scenario::find(each.name)->exercise.value_or(raft::scenario::Exercise()).isChallenge())
                continue;
            QVERIFY(room.open(QString::fromStdString(each.name)));
            room.goToTask();
            const auto* pad = room.window.findChild<ui::scenarios::MovePad*>();
            QVERIFY(pad->isVisible());
            for (const QPushButton* button : pad->findChildren<QPushButton*>())
                QVERIFY2(button->visibleRegion() == button->rect(), each.name.c_str());
        }
    }

    void aChangedLineGetsAVerdictThatIsPlayed()
    {
        Room room;
        QVERIFY(room.open("01-clean-election") && room.window.actions().trigger("scenario.end"));
        QVERIFY(room.window.actions().trigger("view.dock.page"));
        auto& page = *room.window.findChild<ui::PageView*>();
        page.setOpen(ui::alight::Line::VoteBehind);
        const auto isOn = [&room](raft::Rule rule) {
            return room.window.session().state().rules().isOn(rule);
        };
        const auto offersPrediction = [&session = room.window.session()] {
            const ui::why::Evidence evidence(session.state(), session.playhead(), *session.trace(),
                                             session.index());
            const std::vector<ui::why::Question> offered = ui::why::questionsFor({}, evidence);
            return std::ranges::count(offered, ui::why::Ask::Winners, &ui::why::Question::ask) > 0;
        };
        QVERIFY(offersPrediction() && activate(page, "Length does not count"));
        QVERIFY(eventually([&] { return isOn(raft::Rule::VoteByTerm); }) && !offersPrediction());
        QVERIFY(activate(page, "Terms do not count")
                && eventually([&] { return isOn(raft::Rule::VoteByIndex); }));
        QVERIFY(!isOn(raft::Rule::VoteByTerm) && activate(page, "Can this go wrong?"));
        QVERIFY(comesToShow(room, "5. S1 stands for election and reaches S2.") && room.shows("Unsafe"));
        const Answers discard({[](QWidget& question) {
            qobject_cast<QMessageBox*>(&question)->button(QMessageBox::Discard)->click();
        }});
        QVERIFY(click(room, "Show me") && comesToShow(room, "Can this go wrong? Unsafe"));
        QVERIFY(room.goTo(0) && room.shows("Move 1: S1 stands for election"));
        QVERIFY(room.goTo(6) && room.shows("S2 would have denied S1 its vote in move 5"));
        QVERIFY(room.window.session().state().violationCount > 0);
    }
};

RAFTARIUM_TEST(BreakItTest, QApplication)

} // namespace tst_breakit

#include "tst_breakit.moc"
