// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/common/startoptions.h"
#include "app/window/tour/tourbar.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/practice.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/testclass.h"
#include "ui/scenarios/exercisepanel.h"

#include <QCheckBox>
#include <QDockWidget>
#include <QScrollArea>
#include <QStatusBar>
#include <QToolBar>

namespace tst_lessonroom {

using namespace lessonroom;

// Every text of a lesson and of its picture must be readable in a small window, in each language.
class LessonRoomTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    // The window draws other logs each time, so the test fixes them in a file.
    [[nodiscard]] QString practiceFile(const raft::scenario::Scenario& practice, std::uint64_t seed) const
    {
        raft::scenario::Scenario drawn = raft::scenario::drawPractice(practice, seed);
        drawn.isPractice = false;
        const QString path = m_folder.filePath(
            QStringLiteral("%1-%2.json").arg(QLatin1String(QTest::currentTestFunction())).arg(seed));
        return raft::files::writeFile(path.toStdString(), raft::scenario::toJson(drawn)) ? path : QString();
    }

    [[nodiscard]] QStringList lessons() const
    {
        QStringList names;
        for (const raft::scenario::Shipped& each : raft::scenario::shipped()) {
            const auto lesson = raft::scenario::find(each.name);
            if (!lesson->isPractice)
                names << QString::fromStdString(each.name);
            for (std::uint64_t seed = 1; lesson->isPractice && seed <= 4; ++seed)
                names << practiceFile(*lesson, seed);
        }
        return names;
    }

    static QList<QRect> placesOfBackAndNext(const Room& room)
    {
        QList<QRect> places;
        for (const char* name : {"previous", "next"}) {
            const auto* button = room.story.findChild<QPushButton*>(name);
            places << QRect(button->mapTo(&room.window, QPoint()),
                            button->visibleRegion().boundingRect().size());
        }
        return places;
    }

    // Of the toolbar, the play bar and the switch "Elections by hand".
    static int countControls(const Room& room)
    {
        settle();
        const QList<QWidget*> controls{room.window.findChild<QToolBar*>("topToolBar"),
                                       room.window.statusBar(),
                                       room.window.findChild<QCheckBox*>("electionsByHand")};
        return static_cast<int>(std::ranges::count_if(controls, &QWidget::isVisible));
    }

    // The texts of the story that would have to be scrolled to, except those that `mayHide`.
    static QStringList outOfView(const Room& room, const std::function<bool(const QWidget&)>& mayHide)
    {
        const QWidget& viewport = *room.story.findChild<QScrollArea*>()->viewport();
        QStringList hidden;
        for (const QWidget* widget : viewport.findChildren<QWidget*>()) {
            const QRect place(widget->mapTo(&viewport, QPoint()), widget->size());
            if (widget->isVisible() && !clippedtext::textOf(*widget).isEmpty() && !mayHide(*widget)
                && !viewport.rect().contains(place))
                hidden << clippedtext::nameOf(*widget).left(80) + QStringLiteral(" is out of view");
        }
        return hidden;
    }

    static QStringList problemsOf(Room& room, const ui::scenarios::Caption& caption,
                                  wholewindow::Places& places)
    {
        Q_EMIT room.window.session().refreshed(); // The panels follow the playhead ten times a second.
        settle();
        room.picture.repaint(); // This also places the link to Why.
        QStringList problems = wholewindow::problemsOf(room.window) + places.movedIn(room.window)
            + outOfView(room, [](const QWidget&) { return false; });
        problems += legibility::problemsOf(room.picture.shownPicture(), room.themes.theme());
        if (!caption.question)
            return problems;
        for (const ui::picture::SideShape& side : room.picture.shownPicture().sides) {
            if (side.hasMajority.has_value() && room.picture.isVisible()) // A hidden picture is an old one.
                problems << "a side has the color of a majority or a minority during a question";
        }
        room.answer(caption.question->right);
        settle();
        const auto isNotQuestion = [&](const QWidget& widget) {
            return qobject_cast<const QLabel*>(&widget) != nullptr
                && clippedtext::textOf(widget) != caption.question->text;
        };
        return problems + wholewindow::problemsOf(room.window) + places.movedIn(room.window)
            + outOfView(room, isNotQuestion);
    }

    // The usual sample sees each lesson in one language and at one size.
    void checkEveryCaption(const char* language, qsizetype first)
    {
        Room room(language);
        const QStringList names = lessons();
        QVERIFY(!names.contains(QString()));
        QStringList problems;
        for (const QSize size :
             testclass::sample<QList<QSize>>({{1024, 700}}, {{1024, 700}, {1280, 720}, {1366, 768}})) {
            room.window.resize(size);
            QVERIFY(room.open("00-intro-1-one-server"));
            const QList<QRect> backAndNext = placesOfBackAndNext(room);
            const qsizetype stride = testclass::sample(45, 9, 1);
            for (qsizetype k = first++ % stride; k < names.size(); k += stride) {
                const QString& name = names[k];
                QVERIFY2(room.open(name), qPrintable(name));
                room.window.session().pause(); // Otherwise, the lesson also plays to its first caption.
                wholewindow::Places places;
                const auto captions = room.teller.story().captions;
                for (std::size_t i = 0; i < captions.size(); ++i) {
                    QVERIFY2(room.goTo(i), qPrintable(QStringLiteral("%1, caption %2").arg(name).arg(i + 1)));
                    QCOMPARE(placesOfBackAndNext(room), backAndNext);
                    QCOMPARE(countControls(room), 0);
                    for (const QString& problem : problemsOf(room, captions[i], places))
                        problems << QStringLiteral("%1, caption %2, at %3: %4")
                                        .arg(name, QString::number(i + 1), QString::number(size.width()),
                                             problem);
                }
                QCOMPARE(room.window.size(), size);
            }
        }
        problems.removeDuplicates();
        QTextStream(stdout) << problems.join(u'\n'); // Qt Test would cut a long message short.
        QCOMPARE(problems.size(), 0);
    }

    // Looks at the window after each step of one activity.
    struct Watch {
        Room& room;
        QStringList& problems;
        wholewindow::Places places{};

        void after(const QString& step)
        {
            Q_EMIT room.window.session().refreshed();
            settle();
            for (const QString& problem : wholewindow::problemsOf(room.window) + places.movedIn(room.window))
                problems << step + ": " + problem;
        }
        bool run(const QString& action)
        {
            const bool hasRun = room.window.actions().trigger(action);
            after(action);
            return hasRun;
        }
    };

    static void addWindows()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QByteArray>("language");
        QTest::addColumn<QString>("workspace");
        int row = 0;
        for (const char* language : {"en", "de", "zh_CN"}) {
            for (const QSize size : {QSize(1366, 768), QSize(1280, 720), QSize(1024, 700)}) {
                for (const char* workspace : {"learn", "faults"}) {
                    if (testclass::triesEverySeed()
                        || (testclass::triesFewSeeds() ? QList{9} : QList{0, 9, 11, 16}).contains(row++))
                        QTest::addRow("%s %d %s", language, size.width(), workspace)
                            << size << QByteArray(language) << "view.workspace." + QString(workspace);
                }
            }
        }
    }

private Q_SLOTS:
    void theCheckFindsCoveredAndCutText()
    {
        QWidget window;
        window.resize(300, 100);
        (new QLabel("first words", &window))->setGeometry(0, 0, 200, 20);
        auto* second = new QLabel("second words", &window);
        second->setGeometry(0, 40, 200, 20);
        window.show();
        QCOMPARE(wholewindow::illegibleTextIn(window), QStringList());
        second->move(20, 3);
        QVERIFY(wholewindow::illegibleTextIn(window).value(0).contains("covers"));
        second->move(280, 40);
        QVERIFY(wholewindow::illegibleTextIn(window).value(0).contains("cut off"));
    }

    void theClimaxOfFigure8ShowsOneMessageAndItsCheck()
    {
        Room room;
        QVERIFY(room.open("figure-8"));
        room.window.session().pause();
        QVERIFY(room.goTo(10));
        QStringList labels = wholewindow::labelsIn(room.window);
        for (QString& label : labels)
            label = label.section(u':', 0, 0);
        QCOMPARE(labels,
                 QStringList({"set x 4", "S5 keeps for S2", "AppendEntries from S5 to S2",
                              "prevLogTerm matches", "replaces term 2"}));
    }

    void askMeUndoAndRewindingMoveNothing_data() { addWindows(); }
    void askMeUndoAndRewindingMoveNothing()
    {
        QFETCH(const QSize, size);
        QFETCH(const QByteArray, language);
        QFETCH(const QString, workspace);
        Room room(language.constData());
        room.window.resize(size);
        room.window.findChild<app::TourBar*>()->setWanted(false);
        ui::Session& session = room.window.session();
        const std::chrono::seconds start(1);
        QVERIFY(room.window.startLab({}, {1.0, true, start})
                && eventually([&] { return session.playhead() == start; }));
        QVERIFY(room.window.actions().trigger(workspace));
        QStringList problems;
        Watch watch{room, problems};
        QVERIFY(watch.run("view.askMe") && watch.run("cluster.killLeader") && watch.run("edit.undo"));
        QVERIFY(watch.run("time.fork")); // In a live cluster, Undo makes a second branch too.
        QVERIFY(eventually([&] { return room.window.keeper().branches().size() == 2; }));
        QVERIFY(watch.run("cluster.append") && watch.run("cluster.killLeader"));
        session.play();
        auto& quiz = *room.window.findChild<ui::scenarios::StoryPanel*>("quiz");
        for (int question = 0; question < 2; ++question) {
            QVERIFY(eventually([&] { return room.lessons.hasOpenQuestion(); }));
            watch.after("a question");
            quiz.findChild<QScrollArea*>()->findChild<QPushButton*>()->click();
            watch.after("its answer");
            Q_EMIT quiz.nextWanted();
        }
        session.seek(start);
        watch.after("rewinding");
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    void exercisesAndExperimentsMoveNothing_data() { addWindows(); }
    void exercisesAndExperimentsMoveNothing()
    {
        QFETCH(const QSize, size);
        QFETCH(const QByteArray, language);
        QFETCH(const QString, workspace);
        QStringList problems;
        Room room(language.constData());
        room.window.resize(size);
        ui::Session& session = room.window.session();
        for (const QString name :
             {"e02-back-in-service", "e16-vote-blindly", "e25-find-figure-8", "09-figure-8"}) {
            QVERIFY(room.open(name) && room.window.actions().trigger(workspace));
            const auto exercise = room.lessons.playing()->exercise;
            if (!exercise)
                Q_EMIT room.story.takeOverWanted();
            Watch watch{room, problems};
            watch.after(name);
            if (!exercise) {
                QVERIFY(room.goTo(0) && watch.run("cluster.killLeader"));
                QVERIFY(eventually([&] { return room.window.keeper().branches().size() == 2; }));
                watch.after("an experiment");
                continue;
            }
            room.goToTask();
            watch.after(name + ", its task");
            const QSignalSpy changed(&room.lessons, &app::LessonController::changed);
            QVERIFY(room.window.actions().trigger("lessons.solution")
                    && eventually([&] { return !changed.isEmpty(); }));
            QVERIFY(room.window.actions().trigger(workspace));
            for (const std::uint64_t part : {1U, 2U, 3U}) {
                session.seekEvent(session.trace()->size() * part / 3);
                watch.after(name + ", its solution");
            }
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    void aChallengeAndTheScoreHaveTheBarOfALesson_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QByteArray>("language");
        QTest::newRow("de 1024") << QSize(1024, 700) << QByteArray("de");
        QTest::newRow("en 1366") << QSize(1366, 768) << QByteArray("en");
    }
    void aChallengeAndTheScoreHaveTheBarOfALesson()
    {
        QFETCH(const QSize, size);
        QFETCH(const QByteArray, language);
        const OwnSettings settings;
        Room room(language.constData());
        room.window.resize(size);
        QVERIFY(room.open("37-test") && room.goTo(room.teller.story().captions.size() - 1));
        const QList<QRect> backAndNext = placesOfBackAndNext(room);
        QStringList problems;
        const auto look = [&](const QString& where) {
            settle();
            if (placesOfBackAndNext(room) != backAndNext || countControls(room) != 0)
                problems << where + ": the controls are not those of a lesson";
            for (const QString& problem : clippedtext::findIn(room.window)
                     + wholewindow::illegibleTextIn(room.window)
                     + outOfView(room, [](const QWidget&) { return false; }))
                problems << where + ": " + problem;
        };
        look("the score");
        for (const QString name : {"e14-vote-twice", "e16-vote-blindly", "e26-count-old-copies"}) {
            QVERIFY(room.open(name));
            look(name + ", its question");
            room.goToTask();
            look(name + ", its task");
            for (const raft::scenario::Step& step : std::vector(room.lessons.playing()->exercise->solution)) {
                room.move(step);
                look(name + ", a move");
            }
            room.next().click();
            QVERIFY(eventually([&] { return room.story.story().captions.back().isEnd; }));
            look(name + ", the true rule");
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    void theStudentTakesOverAndHandsBack()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(0));
        const QList<QRect> backAndNext = placesOfBackAndNext(room);
        const QList<std::pair<QString, QString>> rounds{{{}, "Back to the lesson"},
                                                        {"run.step", "Next"},
                                                        {"cluster.append", "Back to the lesson"},
                                                        {"cluster.append", "Next"}};
        for (const auto& [action, wayBack] : rounds) {
            QCOMPARE(countControls(room), 0);
            if (action.isEmpty())
                room.button("Take over")->click();
            else
                QVERIFY(room.window.actions().trigger(action));
            QVERIFY(eventually([&] { return countControls(room) == 3; }));
            QCOMPARE(placesOfBackAndNext(room), backAndNext);
            room.button(wayBack)->click();
            QVERIFY(room.lessons.lessonLeads() && room.goTo(0));
            QCOMPARE(placesOfBackAndNext(room), backAndNext);
        }
        QVERIFY(room.window.actions().trigger("cluster.append")
                && eventually([&] { return room.shows("on your own"); }));
        QVERIFY(room.window.actions().trigger("scenario.end"));
        QCOMPARE(countControls(room), 3);
        QCOMPARE(room.window.contentsRect(), room.window.rect());
        QVERIFY(room.window.centralWidget()->findChild<QWidget*>("headline")->isVisible());
    }

    void theBarShowsARefusalWhileTheLessonLeads()
    {
        Room room;
        QVERIFY(room.open("09-figure-8") && room.goTo(0) && !room.window.actions().trigger("lessons.handIn"));
        QVERIFY(room.shows("No exercise is open.") && room.lessons.lessonLeads());
    }

    void logsGetHalfOfTheWindowWhateverTheUsersLayout()
    {
        Room room;
        const auto* legend = room.window.findChild<QDockWidget*>("legend");
        auto* logs = room.window.findChild<QDockWidget*>("logs");
        QVERIFY(legend->isHidden() && room.window.actions().trigger("view.dock.legend"));
        room.window.addDockWidget(Qt::LeftDockWidgetArea, logs);
        QVERIFY(room.open("09-figure-8") && room.goTo(0));
        QVERIFY(legend->isHidden() && logs->width() > room.window.width() * 45 / 100);
        QVERIFY(logs->geometry().bottom()
                >= room.picture.mapTo(&room.window, room.picture.rect().bottomLeft()).y());
        QCOMPARE(room.story.width(), room.window.width());
        QVERIFY(room.window.actions().trigger("scenario.end") && legend->isVisible());
        QCOMPARE(room.window.dockWidgetArea(logs), Qt::LeftDockWidgetArea);
    }

    void nextPlaysTheWayAndASecondPressSkipsIt()
    {
        Room room;
        room.themes.setMotion(ui::MotionPreference::Full);
        QVERIFY(room.open("07-figure-7") && room.goTo(0));
        QCOMPARE(room.button("Four")->property("kind"), "answer");
        QVERIFY(room.button("Show answer")->property("kind") != "primary");
        QVERIFY(room.goTo(3) && room.story.revealAnswer());
        room.button("Next")->click();
        QVERIFY(
            eventually([&] { return room.shows("prevLogIndex is 10, the log ends at index 9: reject"); }));
        QCOMPARE(room.teller.position().caption, 3);
        room.button("Next")->click();
        QVERIFY(room.shows("took 19 rejections") && !room.window.session().isRunning());

        // A way that nobody interrupts ends at its caption too.
        const ui::scenarios::Caption last = room.teller.story().captions.at(6);
        QVERIFY(room.goTo(6));
        room.window.session().stepBack();
        room.button("Next")->click();
        QVERIFY(eventually([&] { return room.shows(last.text); }));
        QCOMPARE(room.window.session().state().n, last.n);
    }

    void aCommandOnAPacketOfThePastForksALiveRunThere()
    {
        Room room;
        app::StartOptions options;
        options.cluster.startPaused = true;
        room.window.start(options);
        ui::Session& session = room.window.session();
        session.stepForwardTo(ui::Waypoint::Leader);
        session.stepBackTo(ui::Waypoint::Message);
        QVERIFY(eventually([&] { return !session.isFollowing(); }));
        const raft::Time place = session.playhead();
        session.submit(raft::cluster::command::HandlePacket{session.state().inFlight.begin()->first.number});
        QVERIFY(eventually([&] { return room.shows("You drop the packet"); }));
        QVERIFY(session.isLab() && !session.isRunning());
        QCOMPARE(session.playhead(), place);
    }

    void init()
    {
        QCoreApplication::setOrganizationName("lesson room");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
    }

    void everyEnglishCaptionIsWhole() { checkEveryCaption("en", 0); }
    void everyGermanCaptionIsWhole() { checkEveryCaption("de", 3); }
    void everyChineseCaptionIsWhole() { checkEveryCaption("zh_CN", 6); }
};

RAFTARIUM_TEST(LessonRoomTest, QApplication)

} // namespace tst_lessonroom

#include "tst_lessonroom.moc"
