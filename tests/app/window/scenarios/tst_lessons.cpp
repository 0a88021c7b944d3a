// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/layout/presenter.h"
#include "app/window/mainwindow.h"
#include "app/window/scenarios/exercisecommands.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/lessonplayer.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "ui/alight/pageview.h"
#include "ui/cluster/clusterview.h"
#include "ui/export/film.h"
#include "ui/export/filmdialog.h"
#include "ui/logs/logsview.h"
#include "ui/why/whylink.h"
#include "ui/why/whyview.h"

#include <QDockWidget>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

namespace tst_lessons {

namespace {

using namespace lessonroom;

// All lessons, or else the given ones.
QStringList lessonsOr(const QStringList& sample)
{
    QStringList all;
    for (const raft::scenario::Shipped& each : raft::scenario::shipped())
        all << QString::fromStdString(each.name);
    return testclass::triesEverySeed() ? all : sample;
}

} // namespace

class LessonsTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setOrganizationName("lessons");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
    }

    void aLessonOpensInLearnAndTheWorkspaceReturns()
    {
        const QString own = m_folder.filePath("own.json");
        QVERIFY(
            raft::files::writeFile(own.toStdString(), R"({"scenario": 1, "title": "Own", "panels": ["state"],
            "steps": [{"until": {"leaders": 1}, "caption": "A leader."}]})"));
        Room room;
        for (const auto& [workspace, name] : {std::pair<QString, QString>{"faults", "09-figure-8"},
                                              {"analyze", own},
                                              {"faults", "e01-choose-the-leader"}}) {
            QVERIFY(room.window.actions().trigger("view.workspace." + workspace));
            QVERIFY(room.open(name) && room.isIn("learn"));
            QCOMPARE(room.window.findChild<QDockWidget*>("state")->isVisible(), name == own);
            QVERIFY(room.window.actions().trigger("scenario.end") && room.isIn(workspace));
        }
        QVERIFY(room.open("09-figure-8") && room.window.actions().trigger("view.workspace.analyze"));
        QVERIFY(room.window.actions().trigger("scenario.end") && room.isIn("analyze"));
    }

    void nothingAnswersAnOpenQuestion()
    {
        Room room;
        const auto* why = room.window.findChild<ui::WhyView*>();
        const auto tellsWhoCanCommit = [&room] {
            return std::ranges::any_of(room.window.findChildren<QWidget*>(), [](const QWidget* each) {
                return each->isVisible()
                    && each->toolTip().contains(QRegularExpression("^\\S* ?[Cc]an(not)? commit"));
            });
        };
        for (const QString& name : lessonsOr({"06-quorum-lost", "09-figure-8", "25-membership-joint"})) {
            QVERIFY(room.open(name) && room.window.actions().trigger("view.why"));
            const auto captions = room.teller.story().captions;
            // Between two questions, the picture withholds the answer to the second.
            auto asks =
                std::ranges::find_if(captions, [](const auto& each) { return each.question.has_value(); });
            if (asks == captions.end()) // The rules on one page ask nothing.
                continue;
            while (asks + 1 != captions.end() && asks[1].question)
                ++asks;
            QVERIFY(room.goTo(static_cast<std::size_t>(asks - captions.begin())));
            room.button("Take over")->click(); // The toolbar must not answer it either.
            QVERIFY(eventually([&] { return why->isSettled(); }));
            QVERIFY2(why->toPlainText().startsWith("Answer the question first"), qPrintable(name));
            QVERIFY(why->answer().verdict.isEmpty() && room.window.findChild<ui::WhyLink*>()->isHidden());
            QVERIFY(!tellsWhoCanCommit());
            room.picture.grab();
            const ui::picture::Picture& shown = room.picture.shownPicture();
            QVERIFY(std::ranges::none_of(
                shown.nodes, [](const auto& node) { return node.words.status.contains("majority"); }));
            QVERIFY(std::ranges::all_of(shown.sides, [](const auto& side) { return side.label.isEmpty(); }));

            QVERIFY(room.story.revealAnswer());
            QVERIFY(!why->toPlainText().startsWith("Answer the question first"));
            QVERIFY(tellsWhoCanCommit() || name != "06-quorum-lost");
            room.picture.grab();
            QVERIFY(std::ranges::none_of(shown.sides, [](const auto& side) { return side.label.isEmpty(); }));
        }
    }

    void theChecksWaitForAnOpenQuestion()
    {
        Room room;
        const auto* page = room.window.findChild<ui::PageView*>();
        QVERIFY(room.open("09-figure-8") && room.window.actions().trigger("view.dock.page") && room.goTo(6));
        QVERIFY(page->itemName(0).startsWith("Answer the question first"));
        QVERIFY(room.story.revealAnswer());
        QVERIFY2(page->itemName(1).contains("currentTerm is"), qPrintable(page->itemName(1)));
    }

    void theLastCaptionOffersTheOtherEndings()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(0));
        QVERIFY(!room.button("Figure 8 (e)"));
        QVERIFY(room.goTo(room.teller.story().captions.size() - 1));
        QVERIFY(room.button("With a broken rule") && !room.button("Standard") && room.button("Figure 8 (e)"));
        room.button("Figure 8 (e)")->click();
        QVERIFY(eventually([&] { return room.teller.isOn() && room.teller.player()->variant() == "e"; }));
        QVERIFY(eventually([&] { return room.teller.position().caption == 7; })); // where the variants part
        room.window.openScenario("07-figure-7", "by-terms");                      // as the gallery does
        QVERIFY(eventually([&] { return room.shows("S1 wins without"); }));
    }

    void theToolbarHasEveryCommandOfAnExercise()
    {
        for (const char* language : testclass::triesFewSeeds() ? QList{"de"} : QList{"en", "de", "zh_CN"}) {
            Room room(language);
            for (const raft::scenario::Shipped& each : raft::scenario::shippedExercises()) {
                if (!testclass::triesEverySeed() && each.name < "e09")
                    continue; // The later ones allow the most.
                QVERIFY(room.open(QString::fromStdString(each.name)));
                if (room.lessons.playing()->exercise->isChallenge())
                    continue; // Its moves are below the picture.
                const app::ExerciseCommands* commands = room.lessons.exerciseCommands();
                QVERIFY(commands != nullptr && commands->isVisible());
                const auto buttons = commands->findChildren<QPushButton*>();
                const auto isWhole = [](const QPushButton* button) {
                    return button->visibleRegion() == button->rect();
                };
                QCOMPARE(std::ranges::count_if(buttons, isWhole) + (commands->allowsAppend() ? 1 : 0),
                         std::ssize(room.lessons.playing()->exercise->allow));
            }
        }
    }

    void theToolbarKeepsTheEntryThatTheGoalAsksFor()
    {
        Room room;
        QVERIFY(room.open("e02-back-in-service"));
        const auto* line = room.window.findChild<QWidget*>("topBar")->findChild<QLineEdit*>();
        QCOMPARE(line->text(), "set x 7");
        QVERIFY(room.window.actions().trigger("cluster.append")
                && room.window.actions().trigger("edit.undo"));
        QCOMPARE(line->text(), "set x 7");
    }

    void anExerciseIsPlayedFromTheToolbarAndTellsOfItsDeadEnd()
    {
        Room room;
        QVERIFY(room.open("e01-choose-the-leader"));
        QVERIFY(!room.button("Kill leader") && !room.button("Append"));
        QVERIFY(!room.give("Start election", "Start an election on S1")); // It is the leader.
        int left = 3;
        for (const QString node : {"S2", "S3", "S4"}) {
            QVERIFY(!room.shows("can no longer succeed") && room.give("Kill node", "Kill " + node));
            --left;
            QVERIFY(eventually([&] { return room.shows(QStringLiteral("Moves left: %1").arg(left)); }));
        }
        QVERIFY(eventually([&] { return room.shows("can no longer succeed. No moves are left"); }));
        QVERIFY(!room.button("Kill node")->isEnabled());
        room.button("Undo")->click();
        QVERIFY(
            eventually([&] { return room.shows("Moves left: 1") && !room.shows("can no longer succeed"); }));
        QVERIFY(room.button("Kill node")->isEnabled());
        QVERIFY(room.window.actions().trigger("scenario.end"));
        QVERIFY(room.button("Kill leader") && !room.button("Kill node"));

        QVERIFY(room.open("e09-get-a-stale-read") && room.give("Cut link", "S1 → S2"));
        QVERIFY(room.give("Send a read", "Send “get x” to S1"));
        QVERIFY(eventually([&] { return room.shows("Moves: 2"); }));
    }

    void presentingShowsThePictureAndTheWholeCaption_data()
    {
        QTest::addColumn<QByteArray>("language");
        for (const QByteArray language : {"en", "de", "zh_CN"}) {
            if (language == "de" || testclass::triesEverySeed()) // German is the longest.
                QTest::newRow(language) << language;
        }
    }

    void presentingShowsThePictureAndTheWholeCaption()
    {
        QFETCH(QByteArray, language);
        Room room(language.constData());
        const auto* logs = room.window.findChild<ui::LogsView*>();
        const QScrollBar* scrolling = room.story.findChild<QScrollArea*>()->verticalScrollBar();
        QVERIFY(room.window.actions().trigger("view.presenter"));
        room.window.showNormal();
        QMap<QString, QSize> smaller;
        for (const QSize size : {QSize(1366, 768), QSize(1440, 900), QSize(1920, 1080)}) {
            room.window.resize(size);
            for (const QString& name :
                 lessonsOr({"02-split-vote", "07-figure-7", "09-figure-8", "25-membership-joint"})) {
                const QByteArray where = QStringLiteral("%1 at %2").arg(name).arg(size.width()).toUtf8();
                QVERIFY(room.open(name));
                const auto captions = room.teller.story().captions;
                for (std::size_t i = 0; i < captions.size(); ++i) {
                    if (!captions[i].question && !captions[i].isEnd && !testclass::triesEverySeed())
                        continue;
                    QVERIFY(room.goTo(i));
                    QVERIFY2(scrolling->maximum() == 0, where);
                    if (room.story.revealAnswer())
                        settle();
                    QVERIFY2(scrolling->maximum() == 0, where);
                }
                QCOMPARE(room.window.size(), size);
                const QSize picture = room.picture.size();
                QVERIFY2(picture.width() >= size.width() * 48 / 100
                             && picture.height() >= size.height() * 2 / 5,
                         where);
                // Each is measured by the largest ring that fits.
                QVERIFY2(std::min(picture.width(), picture.height())
                             >= std::min(smaller[name].width(), smaller[name].height()),
                         where);
                smaller[name] = picture;
                const auto& panels = room.lessons.playing()->panels;
                const bool hasEntries = !ui::logs::lastIndexOf(room.window.session().state()).isZero();
                QCOMPARE(logs->isVisible(),
                         hasEntries && (!panels || std::ranges::count(*panels, "logs") > 0));
                QVERIFY2(!logs->isVisible() || QTest::qWaitFor([logs] {
                    return logs->itemRect(logs->itemCount() - 1).bottom() <= logs->height();
                }),
                         where);
                QVERIFY2(name != "09-figure-8" || logs->width() < size.width() * 2 / 5, where);
            }
        }
    }

    void theTourStaysAwayFromALessonAfterPresenting()
    {
        Room room;
        const auto* tour = room.window.findChild<QWidget*>("firstSteps");
        QVERIFY(room.window.startLab({}, {.paused = true}));
        QVERIFY(room.window.actions().trigger("help.tour") && tour->isVisible());
        QVERIFY(room.open("09-figure-8") && room.window.actions().trigger("view.presenter"));
        QVERIFY(room.window.actions().trigger("view.presenter"));
        QVERIFY(!tour->isVisible());
    }

    void theFilmOfALessonHasItsCaptionsAndLogs()
    {
        for (const char* language : {"en", "de", "zh_CN"}) {
            Room room(language);
            for (const QString& name :
                 lessonsOr({"00-intro-2-majority", "02-split-vote", "07-figure-7", "09-figure-8"})) {
                QVERIFY(room.open(name));
                const app::Footage footage = room.lessons.footage(); // The window is still at the start.
                const ui::exports::FilmOptions options{.to = footage.end,
                                                       .rate = 0.1,
                                                       .framesASecond = 2,
                                                       .size = {960, 540},
                                                       .script = footage.script};
                QVERIFY(footage.script.stagedUntil >= footage.run->size()); // so there are no headlines
                const ui::Theme theme(ui::ThemeKind::Light, 0.87);
                ui::exports::FilmScene scene(footage.run, room.picture.lookAt(options.size, theme), theme,
                                             options);
                QString read;
                for (std::int64_t frame = 0; frame < framesOf(options); ++frame) {
                    const ui::exports::Shot shot = shotOf(options, frame);
                    if (!shot.isHeld)
                        continue;
                    const ui::exports::FilmCard& card =
                        options.script.cards.at(static_cast<std::size_t>(shot.card));
                    read += card.caption + card.note + card.question;
                    QCOMPARE(scene.at(shot).size(), options.size);
                }
                for (const ui::scenarios::Caption& caption : room.teller.story().captions) {
                    QVERIFY2(read.contains(caption.text) && read.contains(caption.why),
                             qPrintable(caption.text));
                    QVERIFY(!caption.question || read.contains(caption.question->text));
                }
                QVERIFY(read.contains(room.teller.story().moral));
                if (name.contains("figure") || name.contains("split-vote") || name.contains("intro-2")) {
                    QCOMPARE(bool(footage.script.drawLogs), !name.contains("intro-2"));
                    QCOMPARE(footage.script.cards.back().view == "votes", name.contains("split-vote"));
                }
            }
        }
    }

    void theFilmOfALearnersRunHasTheCaptionsUpToItsFork()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(2));
        const std::uint64_t fork = room.window.session().state().n;
        room.window.session().submit(raft::cluster::command::KillNode{raft::NodeId("S3")});
        QVERIFY(eventually(
            [&] { return room.teller.position().place != ui::scenarios::StoryPanel::Place::Story; }));
        ui::exports::FilmScript script;
        const Answers dialog({[&script](QWidget& shown) {
            script = dynamic_cast<ui::exports::FilmDialog&>(shown).options().script;
            shown.close();
        }});
        QVERIFY(room.window.actions().trigger("cluster.exportFilm") && dialog.areGiven());
        QCOMPARE(script.stagedUntil, fork);
        QVERIFY(script.cards.back().caption.startsWith("(b)"));
    }
};

RAFTARIUM_TEST(LessonsTest, QApplication)

} // namespace tst_lessons

#include "tst_lessons.moc"
