// SPDX-License-Identifier: MIT
#include <QCheckBox>
#include <QtTest>

#include "app/window/scenarios/lessonactivity.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/lessondraft.h"
#include "app/window/scenarios/storyteller.h"
#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/library.h"
#include "tests/app/window/saving/savingwindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/branches/branchstrip.h"
#include "ui/scenarios/storypanel.h"

#include <QListWidget>
#include <QMenuBar>
#include <QStatusBar>

namespace tst_document {

using namespace saving;
using namespace std::chrono_literals;

class DocumentTest : public QObject {
    Q_OBJECT

    static bool addCaption(const Fixture& app)
    {
        const Answers answers({[](QWidget& dialog) {
            QTest::keyClicks(dialog.focusWidget(), QStringLiteral("Watch S1."));
            QMetaObject::invokeMethod(&dialog, "accept");
        }});
        return app->click("Add caption…") && answers.areGiven();
    }
    static bool listsCaption(const Fixture& app)
    {
        const auto* list =
            app->findChild<QWidget*>(QStringLiteral("lessonEditor"))->findChild<QListWidget*>();
        return list->isVisible() && list->item(0)->text().endsWith(u"Watch S1.");
    }
    static QStringList openParts(const Fixture& app)
    {
        QStringList parts;
        for (const QWidget* part : app->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
            if (!part->isHidden()
                && (part->inherits("QDockWidget") || part->inherits("QToolBar") || part == app->menuBar()
                    || part == app->statusBar()))
                parts << QString::fromLatin1(part->metaObject()->className()) + part->objectName();
        }
        parts.sort();
        return parts;
    }

private Q_SLOTS:
    void aDraftIsUnsavedWorkThatSurvivesACrashAndIsSavedAsALesson()
    {
        Fixture app;
        app->document().startRecovery();
        QVERIFY(app->run("lessons.new") && app->pass(1s) && !app->isWindowModified());
        QVERIFY(addCaption(app) && app->isWindowModified());
        QVERIFY(app->run("edit.undo") && !listsCaption(app) && app->run("edit.redo") && listsCaption(app));
        const QDir copies(QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)
                          + QStringLiteral("/unsaved"));
        const auto found = [&] { return copies.entryInfoList({QStringLiteral("*.raftrun")}); };
        EVENTUALLY(!found().isEmpty());
        QVERIFY(QFile::copy(found().front().filePath(), copies.filePath(QStringLiteral("crashed.raftrun"))));
        app.restart();
        app->document().startRecovery();
        app->findChild<QMessageBox*>()->defaultButton()->click();
        EVENTUALLY(listsCaption(app) && app->isWindowModified());

        const Answers answers({type(QStringLiteral("A title")), type(app.path("lesson.json"))});
        QVERIFY(app->run("file.save") && answers.areGiven() && !app->isWindowModified() && found().isEmpty());
        const auto lesson = raft::scenario::load(app.path("lesson.json").toStdString());
        QVERIFY(lesson && lesson->steps.front().caption == "Watch S1.");
    }

    void aPresentationSavesWithoutAsking()
    {
        const Fixture app;
        const Answers none({});
        QVERIFY(app->run("lessons.new") && app->pass(1s) && app->run("cluster.killLeader"));
        QVERIFY(app->run("view.presenter") && app->isWindowModified() && app->openLesson("07-figure-7"));
        EVENTUALLY(app->session().state().n > 0 && app->session().state().nodes.at(1).up);
        QVERIFY(app->run("node.kill", "S2"));
        EVENTUALLY(app->branchNames().size() == 2 && app->isWindowModified());
        QVERIFY(app->openLesson("09-figure-8") && app->openLesson("01-clean-election")
                && app->run("view.presenter"));
        const QStringList saved = QSettings().value("files/recent").toStringList().filter("/presented/");
        QCOMPARE(saved.size(), 2);
        QVERIFY(app->reopen(saved[0]) && app->branchNames().size() == 2);
        QVERIFY(app->reopen(saved[1]) && app->canUndo() && none.areGiven());
    }

    void theDraftOfEveryShippedLessonComesBackWhole()
    {
        for (const auto* list : {&raft::scenario::shipped(), &raft::scenario::shippedExercises()}) {
            for (const raft::scenario::Shipped& each : *list) {
                app::LessonDraft draft, restored;
                const auto opened = draft.open(*raft::scenario::find(each.name), {});
                QVERIFY(opened);
                const raft::cluster::Lab& lab = **opened;
                const auto read = restored.restore(draft.state(*lab.trace()), *lab.trace());
                QVERIFY2(read, read ? "" : (each.name + ": " + read.error().message).c_str());
                QCOMPARE(restored.lesson.path, draft.lesson.path);
                for (const auto& commands : {lab.schedule(), app::LessonDraft::Schedule()}) {
                    QCOMPARE(toJson(restored.build(lab.options(), commands, *lab.trace())),
                             toJson(draft.build(lab.options(), commands, *lab.trace())));
                }
            }
        }
    }

    void aSavedRunFindsItsLessonWithoutItsPath()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("mine.json").toStdString();
        QVERIFY(raft::scenario::save(path, *raft::scenario::find("1.1")));
        QJsonObject reference = app::referenceTo(path);
        QVERIFY(!QJsonDocument(reference).toJson().contains(QDir(folder.path()).dirName().toUtf8()));
        QCOMPARE(app::fileReferredToBy(reference).value().path, path);
        QSettings().clear(); // as on another computer
        QVERIFY(!app::fileReferredToBy(reference));
        reference.remove(u"key");
        reference.insert(u"path", QString::fromStdString(path)); // as release 0.7.0 wrote it
        QCOMPARE(app::fileReferredToBy(reference).value().path, path);
    }

    void anotherRunAsksForTheDraftAndEndsTheEditor()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->saveAs(app.path("other.raftrun")));
        QVERIFY(app->run("lessons.new") && app->run("node.kill", "S2"));
        const Answers answers({press(QMessageBox::Cancel), press(QMessageBox::Discard)});
        app->open({app.path("other.raftrun")});
        QVERIFY(app->lessons().isOn() && app->canUndo());
        QVERIFY(app->reopen(app.path("other.raftrun")) && answers.areGiven() && !app->lessons().isOn());
    }

    void aSavedPracticeKeepsItsQuestions()
    {
        const Fixture app;
        const auto& teller = *app->findChild<app::StoryTeller*>();
        QVERIFY(app->openLesson("31-practice") && app->saveAs(app.path("new.raftrun")));
        QVERIFY(app->reopen(testclass::sourcePath("tests/app/window/saving/refutation-0.6.0.raftrun")));
        QVERIFY(teller.isOn() && teller.story().captions.front().why.startsWith("Your answer was not right"));
        QCOMPARE(teller.story().captions.back().n, app->session().trace()->size());
        QVERIFY(app->reopen(testclass::sourcePath("tests/app/window/saving/practice-0.6.0.raftrun")));
        QVERIFY(app->saveAs(app.path("old.raftrun")) && app->reopen(app.path("new.raftrun")));
        QCOMPARE(teller.story().words, 8);
        QVERIFY(app->reopen(app.path("old.raftrun")));
        QCOMPARE(teller.story().words, 3);
        QVERIFY(teller.story().captions.front().question->text.startsWith("Suppose that the entries"));
    }

    void aLessonLeavesTheSavedRunThatItWasMadeFrom()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->run("node.kill", "S2") && app->saveAs(app.path("run.raftrun"))
                && app->run("cluster.saveScenario"));
        EVENTUALLY(app->lessons().isOn());
        const Answers answers({type(QStringLiteral("A title")), type(app.path("lesson.json"))});
        QVERIFY(app->run("file.save") && !app->isWindowModified() && !app->document().isSaving());
        QVERIFY(app->reopen(app.path("run.raftrun")) && !app->lessons().isOn() && answers.areGiven());
    }

    void aLessonKeepsEachCommandAfterTheEventThatTheUserSteppedTo()
    {
        namespace command = raft::cluster::command;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            raft::cluster::LabOptions options;
            options.seed = seed;
            options.electionsByHand = true;
            options.rules = raft::rulesOf(raft::RuleSet::Basic);
            raft::cluster::Lab lab(options);
            raft::trace::History history(lab.trace());
            const auto state = [&] { return &history.stateAfter(lab.trace()->size()); };
            lab.runUntil(1ms);
            QVERIFY(lab.give(command::TimeOutNode{raft::NodeId("S1")}));
            lab.runUntil(1s, [&] { return state()->leader() != nullptr; });
            QVERIFY(lab.give(command::AppendCommand{raft::NodeId("S1"), "you", {"set x 1"}, {}, {}}));
            lab.runUntil(1s, [&] { return !state()->highestCommit.isZero(); });
            QVERIFY(!state()->highestCommit.isZero() && lab.give(command::KillLeader{}));
            const auto played =
                raft::scenario::run(raft::scenario::keepRun(*lab.trace())->scenario, "standard", {});
            QVERIFY(played && played->report.passed());
        }
    }

    void aNewClusterCanBeginWithElectionsByHand()
    {
        const Fixture app;
        const Answers answers({[](QWidget& dialog) {
            for (QCheckBox* box : dialog.findChildren<QCheckBox*>())
                box->setChecked(box->text() == u"Elections by hand");
            QMetaObject::invokeMethod(&dialog, "accept");
        }});
        QVERIFY(app->run("cluster.new") && app->session().header().electionsByHand);
    }

    void aPreviewKeepsTheBranchesAndBookmarks()
    {
        const Fixture app;
        QVERIFY(app->run("lessons.new") && app->pass(1s) && addCaption(app) && app->run("time.bookmark")
                && app->run("time.fork"));
        EVENTUALLY(app->branchNames().size() == 2);
        const auto run = app->session().trace();
        const Answers answers({type(QStringLiteral("A title"))});
        QVERIFY(app->click("Preview"));
        EVENTUALLY(app->lessons().playing());
        QVERIFY(app->run("scenario.end") && listsCaption(app) && app->session().trace() == run);
        QVERIFY(app->branchNames().size() == 2 && app->session().bookmarks().list().size() == 1);
    }

    void aPreviewKeepsRedoAndIsNotSaved()
    {
        const Fixture app;
        QVERIFY(app->run("lessons.new") && app->pass(1s) && addCaption(app));
        const double rate = app->session().rate();
        {
            const Answers answers({type(QStringLiteral("A title"))});
            QVERIFY(app->click("Details…"));
        }
        QVERIFY(app->run("node.kill", "S3") && app->pass(1s) && app->run("edit.undo"));
        QVERIFY(app->click("Preview"));
        EVENTUALLY(app->lessons().playing());
        QVERIFY(app->run("node.kill", "S4"));
        EVENTUALLY(app->branchNames().size() == 3);
        QVERIFY(app->saveAs(app.path("draft.raftrun")));
        QVERIFY(app->run("scenario.end") && app->run("edit.redo") && app->hasCaughtUp());
        QVERIFY(!app->session().state().node(raft::NodeId("S3"))->up);

        const Answers discard({press(QMessageBox::Discard)});
        QVERIFY(app->reopen(app.path("draft.raftrun")) && listsCaption(app));
        QCOMPARE(app->branchNames().size(), 1);
        QCOMPARE(app->session().rate(), rate);
    }

    void aGeneratedCaptionFollowsItsCommandAfterReopening()
    {
        const Fixture app;
        const auto* list =
            app->findChild<QWidget*>(QStringLiteral("lessonEditor"))->findChild<QListWidget*>();
        const auto isLeftOut = [list] {
            return list->item(1)->text().contains(u"Not saved");
        }; // after the election
        QVERIFY(app->startPausedLab() && app->run("node.kill", "S2") && app->pass(1s)
                && app->run("cluster.saveScenario"));
        EVENTUALLY(list->isVisible());
        const Answers answers({type(QStringLiteral("A title")), type(app.path("lesson.json"))});
        QVERIFY(app->run("file.save") && app->openLesson(app.path("lesson.json")));
        EVENTUALLY(app->run("lessons.edit"));
        EVENTUALLY(list->isVisible());
        QVERIFY(!isLeftOut());
        QVERIFY(app->run("edit.undo"));
        QVERIFY2(isLeftOut(), qPrintable(list->item(1)->text()));
        QVERIFY(app->run("edit.redo") && !isLeftOut());
    }

    void theCurrentBranchIsInView()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab());
        const auto* strip = app->findChild<ui::BranchStrip*>();
        const auto isInView = [strip](int row) {
            return QRect({}, strip->sizeHint()).contains(0, strip->itemRect(row).center().y());
        };
        for (int row = 1; row < 8; ++row) {
            QVERIFY(app->run("time.fork"));
            EVENTUALLY(app->branchNames().size() == row + 1);
            QVERIFY(isInView(row));
        }
        app->keeper().showBranch(app->keeper().branches().all().front().id);
        QVERIFY(isInView(0));
    }

    void aMoveInASubmissionIsUnsavedAndReopensWithItsExercise()
    {
        const Fixture app;
        QVERIFY(app->reopen(testclass::sourcePath("tests/docs/homework/student-a.json"))
                && !app->isWindowModified());
        app->session().submit(raft::cluster::command::TimeOutNode{raft::NodeId("S4")});
        QVERIFY(app->isWindowModified() && app->saveAs(app.path("homework.raftrun"))
                && app->startPausedLab());
        QVERIFY(app->reopen(app.path("homework.raftrun")) && app->lessons().exerciseCommands()
                && app->canUndo());
    }

    void aSavedLessonReopensAtItsCaptionWithoutTheTour()
    {
        Fixture app;
        const auto story = [&] { return app->findChild<ui::scenarios::StoryPanel*>("story"); };
        const auto isAt = [&](std::size_t caption) {
            return story()->isVisible() && story()->caption() == story()->story().captions[caption].text
                && !app->session().isRunning();
        };
        QVERIFY(app->openLesson(QStringLiteral("figure-8")));
        for (std::size_t caption = 0; caption < 4; ++caption) {
            EVENTUALLY(isAt(caption));
            const QString path = app.folder.filePath(QStringLiteral("%1.raftrun").arg(caption));
            QVERIFY(app->saveAs(path));
            app.restart();
            QVERIFY(app->reopen(path) && isAt(caption));
            story()->revealAnswer();
            QVERIFY(app->run("scenario.next"));
        }
        QVERIFY(app->run("scenario.end")
                && !app->findChild<QWidget*>(QStringLiteral("firstSteps"))->isVisible());
    }

    void theUsersLayoutOutlastsEveryModeAndARestart()
    {
        Fixture app;
        QVERIFY(app->startPausedLab() && app->run("view.workspace.faults") && app->run("view.dock.legend"));
        const QStringList own = openParts(app);
        QVERIFY(app->run("view.presenter") && app->menuBar()->isHidden() && app->statusBar()->isHidden()
                && app->run("view.presenter"));
        QCOMPARE(openParts(app), own);
        QVERIFY(app->run("time.fork"));
        EVENTUALLY(app->run("time.compare"));
        const Answers answers({press(QMessageBox::Discard)});
        QVERIFY(app->openLesson(QStringLiteral("e01-choose-the-leader")) && app->run("view.dock.events"));
        const QStringList inExercise = openParts(app);
        QVERIFY(inExercise != own && app->run("view.presenter") && app->run("view.presenter"));
        QCOMPARE(openParts(app), inExercise);
        QVERIFY(app->run("scenario.end"));
        QCOMPARE(openParts(app), own);
        QVERIFY(app->openLesson(QStringLiteral("00-intro-1-one-server")) && app->run("view.presenter")
                && app->close());
        app.restart();
        QCOMPARE(openParts(app), own);
        QVERIFY(app->startPausedLab() && app->run("view.workspace.analyze") && app->run("view.dock.legend"));
        const QStringList beforeCrash = openParts(app);
        QVERIFY(app->openLesson(QStringLiteral("09-figure-8")));
        app.restart(); // without closing
        QCOMPARE(openParts(app), beforeCrash);
    }

    void aSaveOrAnAnswerCoversOnlyTheEditsBeforeIt()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->run("run.step") && !app->isWindowModified()
                && app->saveAs(app.path("run.raftrun")));
        QVERIFY(app->run("file.save") && app->run("time.bookmark"));
        EVENTUALLY(!app->document().isSaving());
        QVERIFY(app->isWindowModified());
        const Answers answers({press(QMessageBox::Discard), press(QMessageBox::Cancel)});
        app->open({app.path("run.raftrun")});
        app->session().submit(raft::cluster::command::KillLeader{});
        EVENTUALLY(answers.areGiven());
        QVERIFY(app->isWindowModified() && app->canUndo());
    }

    void aNewClusterMayHaveTheDirectoryOfTheFormerOne()
    {
        const Fixture app;
        raft::cluster::LiveOptions options;
        options.directory = app.path("cluster");
        QVERIFY(app->startLive(options));
        const auto former = app->session().trace();
        options.directory = QDir().relativeFilePath(options.directory) + u'/';
        const Answers none({});
        QVERIFY(app->startLive(options));
        EVENTUALLY(app->keeper().isLive() && app->session().trace() != former);
        QVERIFY(none.areGiven());
    }
};

RAFTARIUM_TEST(DocumentTest, QApplication)

} // namespace tst_document

#include "tst_document.moc"
