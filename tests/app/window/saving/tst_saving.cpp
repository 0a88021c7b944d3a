// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/document/comparison.h"
#include "app/window/document/recentfiles.h"
#include "app/window/document/resumedrun.h"
#include "app/window/mainwindow.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/teaching/page/runlink.h"
#include "tests/app/window/saving/savingwindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QComboBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

namespace tst_saving {

using namespace saving;
using namespace std::chrono_literals;
using raft::NodeId;
using raft::trace::TraceStore;
namespace command = raft::cluster::command;

const raft::scenario::SaveProgress goOn = [](double) { return true; };

class SavingTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    ui::ThemeManager m_themes;
    app::Languages m_languages;
    std::unique_ptr<Window> m_window;

    QString pathOf(const char* name) { return m_folder.filePath(QString::fromLatin1(name)); }
    void startAnew() { m_window = std::make_unique<Window>(m_themes, m_languages); }
    bool startLab()
    {
        raft::cluster::LabOptions options;
        options.seed = 7;
        return m_window->startLab(options, {1.0, true, 1s}) && m_window->pass(1ms);
    }
    static raft::scenario::SavedRun runOf(const raft::cluster::Lab& lab)
    {
        raft::scenario::SavedRun run;
        raft::scenario::SavedBranch& branch = run.branches.emplace_back();
        branch.trace = lab.trace();
        branch.events = lab.trace()->size();
        branch.continues = true;
        branch.setup = lab.options();
        branch.setup->schedule = lab.schedule();
        return run;
    }

private Q_SLOTS:
    void initTestCase() { keepSettingsIn(m_folder); }
    void init() { startAnew(); }
    void cleanup() { m_window.reset(); }

    void figure8IsBuiltByHandSavedOpenedAndComparedWithoutItsRule()
    {
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        options.electionTimeoutMin = 60s;
        options.electionTimeoutMax = 120s;
        options.firstElectionAfter = {};
        QVERIFY(m_window->startLab(options, {1.0, true, {}}) && m_window->pass(1ms));
        const auto act = [this](const char* action, const char* node) {
            return m_window->run(action, node) && m_window->pass(300ms);
        };
        const auto partition = [](std::vector<NodeId> side) {
            return raft::trace::fault::Partition{{}, {std::move(side), {NodeId("others")}}};
        };
        const auto give = [this](const raft::cluster::Command& given) {
            m_window->session().submit(given);
            return m_window->pass(1ms);
        };
        const auto heal = [&] { return give(command::Heal{m_window->session().state().faults.front().id}); };
        const NodeId s1("S1"), s2("S2"), s3("S3"), s5("S5");
        QVERIFY(act("node.timeOut", "S1") && act("node.append", "S1"));
        QVERIFY(give(command::Inflict{partition({s1, s2})}) && act("node.append", "S1")); // (a)
        QVERIFY(act("node.kill", "S1") && heal() && act("node.timeOut", "S5"));
        QVERIFY(give(command::Inflict{partition({s5})}) && act("node.append", "S5")); // (b)
        QVERIFY(act("node.start", "S1") && act("node.kill", "S5") && heal());
        if (m_window->session().state().node(s1)->currentTerm < raft::Term(2))
            QVERIFY(act("node.timeOut", "S1"));
        QVERIFY(act("node.timeOut", "S1")); // (c)
        QCOMPARE(m_window->session().state().node(s3)->log.lastTerm(), raft::Term(1));
        QCOMPARE(m_window->session().state().node(s3)->log.lastIndex(), raft::Index(2));
        QVERIFY(act("node.kill", "S1") && act("node.start", "S5"));
        QVERIFY(act("node.timeOut", "S5") && act("node.timeOut", "S5")); // (d)
        QCOMPARE(m_window->session().state().node(s3)->log.lastTerm(), raft::Term(2));

        const auto built = m_window->session().trace();
        {
            const Answers answers({press(QMessageBox::Save), type(pathOf("figure 8"))});
            QVERIFY(m_window->isWindowModified() && m_window->run("cluster.quit"));
            EVENTUALLY(!m_window->isVisible());
        }
        startAnew();
        QVERIFY(m_window->reopen(pathOf("figure 8.raftrun")));
        QVERIFY(m_window->windowTitle().startsWith(u"figure 8.raftrun[*] – Lab")
                && !m_window->isWindowModified());
        QVERIFY(beginsWith(*m_window->session().trace(), *built) && m_window->pass(1ms));
        const Answers answers({[](QWidget& dialog) {
            auto* rules = dialog.findChild<QComboBox*>();
            rules->setCurrentIndex(rules->findData(static_cast<int>(raft::Rule::CommitOwnTermOnly)));
            QMetaObject::invokeMethod(&dialog, "accept");
        }});
        QVERIFY(m_window->run("time.whatIf"));
        EVENTUALLY(!m_window->comparison().otherSession().state().violations.empty());
        QVERIFY(m_window->session().state().violations.empty() && m_window->isWindowModified());
        QCOMPARE(m_window->branchNames().size(), 2);

        QVERIFY(m_window->run("file.save"));
        EVENTUALLY(!m_window->isWindowModified());
        startAnew();
        QVERIFY(m_window->reopen(pathOf("figure 8.raftrun")));
        EVENTUALLY(!m_window->comparison().otherSession().state().violations.empty());
    }

    void branchesBookmarksAndThePlayheadComeBackAndTheRunGoesOnAlike()
    {
        QVERIFY(startLab() && m_window->run("time.bookmark") && m_window->run("cluster.killLeader"));
        QVERIFY(m_window->pass(1s) && m_window->run("time.fork"));
        EVENTUALLY(m_window->branchNames().size() == 2);
        QVERIFY(m_window->run("edit.undo"));
        QVERIFY(m_window->pass(1ms) && m_window->run("node.isolate", "S2") && m_window->pass(1s));
        m_window->keeper().renameBranch(m_window->keeper().branches().all().front().id,
                                        QStringLiteral("杀 \"S3\""));
        QVERIFY(m_window->run("time.bookmark"));
        m_window->session().seekEvent(400);
        QVERIFY(m_window->saveAs(pathOf("forks.raftrun")));

        const std::unique_ptr<Window> before = std::move(m_window);
        startAnew();
        QVERIFY(m_window->reopen(app::recentfiles::list().front()));
        QCOMPARE(m_window->branchNames(), before->branchNames());
        QCOMPARE(m_window->session().state().n, 400U);
        for (const std::size_t bookmarks : {2U, 1U}) {
            QCOMPARE(m_window->session().bookmarks().list().size(), bookmarks);
            QCOMPARE(m_window->session().bookmarks().list().back().name,
                     before->session().bookmarks().list().back().name);
            for (Window* window : {before.get(), m_window.get()})
                QVERIFY(window->run("run.toEnd") && window->run("faults.healAll") && window->pass(1s));
            QCOMPARE(m_window->session().trace()->hash(), before->session().trace()->hash());
            QVERIFY(before->run("time.previousBranch") && m_window->run("time.previousBranch"));
        }
        QVERIFY(m_window->run("time.fork"));
        EVENTUALLY(m_window->branchNames().contains(u"Branch 2"));
    }

    void aReopenedRunGoesOnWithNewValues()
    {
        QVERIFY(startLab() && m_window->run("cluster.append") && m_window->pass(100ms));
        QVERIFY(m_window->saveAs(pathOf("values.raftrun")));
        startAnew();
        QVERIFY(m_window->reopen(pathOf("values.raftrun")) && m_window->pass(100ms));
        QVERIFY(m_window->run("cluster.append") && m_window->pass(100ms));
        std::vector<std::string> requested;
        for (const auto& each : m_window->session().state().client("you")->history)
            requested.push_back(each.request.entries.front());
        QCOMPARE(requested, std::vector<std::string>({"set x 3", "set x 4"}));
    }

    void aLiveRunContinuesInTheLab()
    {
        raft::cluster::LiveOptions options;
        options.nodes = 3;
        options.rate = 1;
        QVERIFY(m_window->startLive(options));
        EVENTUALLY(m_window->session().state().leader());
        QVERIFY(m_window->run("cluster.append"));
        EVENTUALLY(m_window->session().state().nodes.front().keyValues->contains("x"));
        const auto live = m_window->session().trace();
        const std::uint64_t seen = live->size();
        for (const char* name : {"live.raftrun", "live again.raftrun"}) {
            QVERIFY(m_window->saveAs(pathOf(name)) && m_window->reopen(pathOf(name)));
            QCOMPARE(raft::scenario::countCommonEvents(*m_window->session().trace(), *live, seen), seen);
            QVERIFY(m_window->keeper().isLab() && m_window->pass(2s));
            const raft::Term term = m_window->session().state().leader()->currentTerm;
            QVERIFY(m_window->run("node.timeOut",
                                  m_window->session().state().leader()->id == NodeId("S1") ? "S2" : "S1"));
            QVERIFY(m_window->run("cluster.killLeader") && m_window->pass(1s)
                    && m_window->run("faults.healAll"));
            QVERIFY(m_window->pass(1s) && m_window->session().state().leader()->currentTerm > term);
        }
    }

    void aRecordingStaysOneBesideItsForkAndIsNeverOverwritten()
    {
        raft::cluster::Lab lab(raft::cluster::LabOptions{});
        lab.runUntil(1s);
        const std::string recording = pathOf("plain.raftlog").toStdString();
        QVERIFY(raft::trace::saveFile(recording, *lab.trace()) && m_window->reopen(pathOf("plain.raftlog")));
        const auto original = m_window->session().trace();
        m_window->session().seek(500ms);
        QVERIFY(!m_window->isWindowModified() && m_window->run("time.fork"));
        EVENTUALLY(m_window->keeper().isLab());
        QVERIFY(m_window->run("node.kill", "S1") && m_window->pass(1s)
                && m_window->run("time.previousBranch"));
        {
            const Answers answers({type(pathOf("plain.raftlog"))});
            QTimer::singleShot(0, [] {
                qobject_cast<QFileDialog*>(QApplication::activeModalWidget())
                    ->setOption(QFileDialog::DontConfirmOverwrite);
            });
            QVERIFY(m_window->run("file.save"));
            EVENTUALLY(!m_window->isWindowModified());
        }
        QCOMPARE(raft::trace::loadFile(recording)->store->hash(), original->hash());
        const QString path = pathOf("plain.raftlog.raftrun");
        QVERIFY(m_window->reopen(path) && !m_window->session().hasCluster());
        QCOMPARE(m_window->session().trace()->hash(), original->hash());
        QVERIFY(m_window->run("time.nextBranch") && m_window->run("run.toEnd") && m_window->pass(1ms));
        QVERIFY(m_window->run("node.start", "S1"));
        QVERIFY(!raft::files::writeFile(path.toStdString(), "an export"));

        const auto asRecording = raft::trace::loadFile(path.toStdString()); // as the command line reads it
        QVERIFY(asRecording && !asRecording->cutOff
                && asRecording->remark.starts_with("This is a saved run."));
        QCOMPARE(asRecording->store->hash(), original->hash());
    }

    void everyLessonIsRepeatedFromItsSetup()
    {
        const auto& lessons = raft::scenario::shipped();
        for (std::size_t i = 0; i < lessons.size(); i += testclass::triesEverySeed() ? 1U : 5U) {
            const auto played = raft::scenario::run(*raft::scenario::find(lessons[i].name),
                                                    std::string(raft::scenario::standard), goOn);
            QVERIFY2(played, lessons[i].name.c_str());
            raft::cluster::Lab lab(played->options, app::monitors());
            lab.runUntil(played->report.end / 2);
            QVERIFY(raft::scenario::writeSavedRun(pathOf("lesson.raftrun"), runOf(lab),
                                                  raft::scenario::Events::All, goOn));
            const auto resumed = app::resumeRun(pathOf("lesson.raftrun"), goOn);
            QVERIFY2(resumed && resumed->branches[0].lab && !resumed->branches[0].lab->isRebuilt(),
                     lessons[i].name.c_str());
            for (raft::cluster::Lab* each : {&lab, resumed->branches[0].lab.get()})
                each->runUntil(played->report.end);
            QCOMPARE(resumed->branches[0].lab->trace()->hash(), lab.trace()->hash());
        }
    }

    // A later release may turn the same setup into another run.
    void theEventsCountIfTheSetupGivesOthers()
    {
        raft::cluster::Lab lab(raft::cluster::LabOptions{}, app::monitors());
        lab.runUntil(1s);
        raft::scenario::SavedRun run = runOf(lab);
        ++run.branches[0].setup->seed;
        QVERIFY(
            raft::scenario::writeSavedRun(pathOf("other.raftrun"), run, raft::scenario::Events::All, goOn));
        auto resumed = app::resumeRun(pathOf("other.raftrun"), goOn);
        QVERIFY(resumed->problem.isEmpty() && beginsWith(*resumed->branches[0].lab->trace(), *lab.trace()));

        raft::trace::Header header = lab.trace()->header();
        ++header.seed;
        const auto foreign = std::make_shared<TraceStore>(header);
        lab.trace()->forEach(1, lab.trace()->size(),
                             [&](const auto& event) { return foreign->append(event) > 0; });
        run.branches[0].trace = foreign;
        QVERIFY(
            raft::scenario::writeSavedRun(pathOf("other.raftrun"), run, raft::scenario::Events::All, goOn));
        QVERIFY(m_window->reopen(pathOf("other.raftrun")) && !m_window->session().hasCluster());
        QCOMPARE(m_window->session().trace()->hash(), foreign->hash());
        QVERIFY(!m_window->windowTitle().contains(u"other.raftrun")); // Ctrl+S asks for another name.
    }

    void aFileOfTheFirstVersionOpensAndItsDamageIsReported()
    {
        const std::string sample =
            testclass::sourcePath("tests/app/window/saving/version-1.raftrun").toStdString();
        const auto resumed = app::resumeRun(QString::fromStdString(sample), goOn);
        QVERIFY(resumed && resumed->problem.isEmpty() && resumed->branches.size() == 2);
        const QByteArray text = QByteArray::fromStdString(*raft::files::readText(sample, 1U << 24U));
        const auto errorOf = [this](const QByteArray& changed) {
            const bool isWritten =
                bool(raft::files::writeFile(pathOf("changed").toStdString(), changed.toStdString()));
            const auto read = raft::scenario::readSavedRun(pathOf("changed"), goOn);
            return !isWritten ? QString()
                : read        ? read->remark
                              : QString::fromStdString(read.error().message);
        };
        const auto with = [&text](const char* old, const char* other) {
            return QByteArray(text).replace(old, other);
        };
        QCOMPARE(errorOf("\xEF\xBB\xBF" + with("\n", "\r\n")), QString());
        QVERIFY(errorOf(with(R"("savedRun":1)", R"("savedRun":2)")).contains(u"newer release"));
        for (const QByteArray& damaged :
             {text.left(text.indexOf(R"({"run")")), text.left(text.lastIndexOf('\n', -2)),
              with(R"("shown":1)", R"("shown":3)"), with(R"("parent":1)", R"("parent":2)"),
              with(R"("sharedWith":0)", R"("sharedWith":9)"),
              with(R"("branches":2)", R"("branches":99999999999)")})
            QVERIFY(errorOf(damaged).contains(u"damaged or incomplete"));
    }

    // The setup in such a file does not tell that its nodes granted pre-votes while they heard a leader.
    void aRunWithTheFormerPreVotesIsRepeatedAndGoesOnWithTodays()
    {
        const QString link = testclass::sourcePath("tests/raftcore/scenario/soak/release-0.6.0/link.txt");
        auto options = raft::page::runOfLink(*raft::files::readText(link.toStdString(), 1U << 24U))->options;
        options.corrections[raft::OldBehavior::LenientPreVotes] = raft::Corrections::never;
        raft::cluster::Lab old(options, raft::scenario::monitors());
        old.runUntil(3s);
        options.corrections[raft::OldBehavior::LenientPreVotes] = raft::Corrections::always;
        app::SavedRun run;
        app::SavedBranch& branch = run.branches.emplace_back();
        branch.trace = old.trace();
        branch.events = old.trace()->size();
        branch.continues = true;
        branch.now = old.now();
        branch.setup = options;
        for (const auto events : {raft::scenario::Events::All, raft::scenario::Events::OnlyNeeded}) {
            QVERIFY(raft::scenario::writeSavedRun(pathOf("old.raftrun"), run, events, goOn));
            const auto resumed = app::resumeRun(pathOf("old.raftrun"), goOn);
            QVERIFY(resumed && resumed->problem.isEmpty());
            raft::cluster::Lab& lab = *resumed->branches.front().lab;
            QCOMPARE(lab.trace()->hash(), old.trace()->hash());
            QCOMPARE(lab.schedule().size(), old.schedule().size());
            lab.runUntil(4s);
            QVERIFY(!lab.core().has(raft::OldBehavior::LenientPreVotes));
        }
    }

    void watchingIsNeverAskedAbout()
    {
        const Answers none({});
        QVERIFY(startLab());
        for (const char* action :
             {"run.step", "run.faster", "run.togglePlay", "run.stepBack", "run.toStart", "view.why"})
            QVERIFY2(m_window->run(action), action);
        m_window->openScenario(QStringLiteral("9"), {});
        EVENTUALLY(m_window->lessons().isOn());
        QVERIFY(m_window->run("scenario.next") && m_window->close() && none.areGiven());
    }

    void aLessonThatWasTakenOverIsWorkButAnExerciseKeepsItsOwn()
    {
        m_window->openScenario(QStringLiteral("9"), {});
        EVENTUALLY(m_window->lessons().isOn() && m_window->session().state().leader());
        QVERIFY(m_window->run("node.kill", "S4"));
        EVENTUALLY(m_window->isWindowModified() && !m_window->session().state().node(NodeId("S4"))->up);
        QVERIFY(m_window->saveAs(pathOf("taken.raftrun")) && m_window->reopen(pathOf("taken.raftrun")));
        QVERIFY(m_window->lessons().isOn() && m_window->branchNames().size() == 2 && m_window->pass(1ms));
        QVERIFY(!m_window->session().state().node(NodeId("S4"))->up);

        QVERIFY(m_window->reopen(testclass::sourcePath("resources/exercises/e01-choose-the-leader.json")));
        QVERIFY(m_window->pass(1ms) && m_window->run("node.kill", "S2") && m_window->pass(1ms));
        QVERIFY(!m_window->isWindowModified());
        EVENTUALLY(!QSettings().allKeys().filter(QStringLiteral("attempt"), Qt::CaseInsensitive).isEmpty());
        QVERIFY(m_window->saveAs(pathOf("attempt.raftrun")) && m_window->run("time.bookmark"));
        QVERIFY(m_window->isWindowModified()); // Its file is out of date.
    }

    void everyWayOutAsksOnceAndCancelKeepsTheRun()
    {
        QVERIFY(startLab() && m_window->saveAs(pathOf("kept.raftrun")) && m_window->run("cluster.append"));
        QVERIFY(raft::trace::saveFile(pathOf("other.raftlog").toStdString(), *m_window->session().trace()));
        const auto run = m_window->session().trace();
        const std::vector<std::function<void()>> ways{
            [&] { m_window->run("cluster.quit"); },
            [&] { m_window->open({pathOf("other.raftlog")}); },
            [&] { m_window->open({QString::fromStdString(*raft::page::linkTo({{}, 1s}))}); },
            [&] { m_window->run("lessons.continue"); },
            [&] { m_window->run("lessons.new"); },
            [&] {
                m_window->open({testclass::sourcePath("resources/exercises/e01-choose-the-leader.json")});
            },
            [&] { Q_EMIT m_window->lessons().introductionClosed(); },
            [&] {
                auto* recent = m_window->findChild<QMenu*>(QStringLiteral("file/recent"));
                Q_EMIT recent->aboutToShow();
                recent->actions().front()->trigger();
            }};
        for (const auto& way : ways) {
            const Answers answers({press(QMessageBox::Cancel)});
            way();
            QVERIFY(answers.areGiven() && m_window->isVisible() && m_window->session().trace() == run);
        }
        const Answers answers({press(QMessageBox::Discard)});
        QVERIFY(m_window->reopen(pathOf("kept.raftrun")) && answers.areGiven());
        QVERIFY(!m_window->canUndo() && !m_window->isWindowModified());
    }

    void aFailedSaveIsReportedAndKeepsTheRun()
    {
        QVERIFY(QDir(m_folder.path()).mkdir(QStringLiteral("gone")) && startLab());
        QVERIFY(m_window->saveAs(pathOf("gone/run.raftrun")) && QDir(pathOf("gone")).removeRecursively());
        QVERIFY(m_window->run("time.bookmark"));
        const Answers answers({press(QMessageBox::Save), press(QMessageBox::Ok)});
        m_window->close();
        EVENTUALLY(answers.areGiven());
        QVERIFY(m_window->isVisible() && m_window->isWindowModified());
    }

    void whatAnotherWindowSavedIsNotReplacedUnasked()
    {
        QVERIFY(startLab() && m_window->saveAs(pathOf("shared.raftrun")));
        QFile file(pathOf("shared.raftrun"));
        QVERIFY(file.open(QIODevice::Append)
                && file.setFileTime(QDateTime::currentDateTime().addSecs(5), QFile::FileModificationTime));
        const Answers answers({press(QMessageBox::No), &QWidget::close});
        QVERIFY(m_window->run("file.save") && answers.areGiven() && !m_window->document().isSaving());
    }

    void unsavedWorkIsOfferedOnceItsWindowIsGone()
    {
        const QDir copies(QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)
                          + QStringLiteral("/unsaved"));
        const auto count = [&copies] { return copies.entryList({QStringLiteral("*.raftrun")}).size(); };
        m_window->document().startRecovery();
        QVERIFY(startLab() && m_window->run("node.kill", "S2") && m_window->pass(1s));
        const auto lost = m_window->session().trace();
        EVENTUALLY(count() == 1);
        {
            Window second(m_themes, m_languages);
            second.document().startRecovery();
            QVERIFY(!second.findChild<QMessageBox*>());
        }
        QCOMPARE(count(), 1);
        // A crash leaves the copy without a living owner.
        const QString copy = copies.entryInfoList({QStringLiteral("*.raftrun")}).front().filePath();
        QVERIFY(QFile::copy(copy, copies.filePath(QStringLiteral("crashed.raftrun"))));
        startAnew();
        m_window->document().startRecovery();
        m_window->findChild<QMessageBox*>()->defaultButton()->click();
        EVENTUALLY(m_window->isWindowModified());
        QVERIFY(m_window->canUndo() && beginsWith(*lost, *m_window->session().trace()));
        QVERIFY(m_window->saveAs(pathOf("rescued.raftrun")));
        QCOMPARE(count(), 0);
    }
};

RAFTARIUM_TEST(SavingTest, QApplication)

} // namespace tst_saving

#include "tst_saving.moc"
