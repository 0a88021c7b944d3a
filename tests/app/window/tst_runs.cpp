// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/addons/outside/window/outsidestart.h"
#include "app/window/bars/runstatus.h"
#include "app/window/bars/topbar.h"
#include "app/window/common/startoptions.h"
#include "app/window/document/comparison.h"
#include "app/window/mainwindow.h"
#include "app/window/runs/outcomespanel.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/merge.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/waiting.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/branches/commanddifference.h"
#include "ui/cluster/legend.h"
#include "ui/dialogs/whatifdialog.h"
#include "ui/events/headline.h"
#include "ui/inspector/inspectorview.h"
#include "ui/scenarios/storypanel.h"
#include "ui/why/whyview.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDockWidget>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStatusBar>

#include <filesystem>

namespace tst_runs {

using namespace std::chrono_literals;
using raft::NodeId;
namespace command = raft::cluster::command;

namespace {

QString textIn(const QWidget& widget)
{
    QStringList texts;
    for (const QLabel* label : widget.findChildren<QLabel*>()) {
        if (label->isVisibleTo(&widget))
            texts << label->text();
    }
    return texts.join(u'|');
}

Answers::Answer press(QMessageBox::StandardButton button)
{
    return [button](QWidget& dialog) { dynamic_cast<QMessageBox&>(dialog).button(button)->click(); };
}

bool isUp(const ui::Session& session, const char* node)
{
    return session.state().node(NodeId(node))->up;
}

raft::Result<app::StartOptions> parse(const QString& arguments)
{
    return app::parseStartOptions(QProcess::splitCommand(QStringLiteral("raftarium ") + arguments));
}

raft::outside::Options& programOf(app::StartOptions& options)
{
    return std::any_cast<app::OutsideStart>(&options.added)->options;
}

raft::outside::Options programOf(const QString& arguments)
{
    app::StartOptions options = *parse(arguments);
    return programOf(options);
}

// S5 misses a second of entries, and starts an election right after the leader has died.
raft::cluster::LabOptions staleCandidate()
{
    raft::cluster::LabOptions options;
    options.seed = 7;
    options.delay = 10ms;
    options.jitter = options.diskLatency = {};
    const raft::trace::fault::Partition isolated{
        {}, {{NodeId("S5")}, {NodeId("S1"), NodeId("S2"), NodeId("S3"), NodeId("S4")}}};
    const auto plan = [&](raft::Time at, const raft::cluster::Command& given) {
        options.schedule.push_back({at, given, {}, false});
    };
    plan(0s, command::AppendStream{{}, "stream", 20});
    plan(1s, command::Inflict{isolated});
    plan(2s, command::KillNode{NodeId("S3")});
    plan(2100ms, command::HealAll{});
    plan(2150ms, command::TimeOutNode{NodeId("S5")});
    return options;
}

} // namespace

// Comparing runs, opening files and running other programs, in the whole window.
class RunsTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    ui::ThemeManager m_themes;
    app::Languages m_languages;
    std::unique_ptr<app::MainWindow> m_window;

    bool run(const char* action) { return m_window->actions().trigger(QString::fromLatin1(action)); }
    QString whyNot(const char* action)
    {
        return m_window->actions().reason(QString::fromLatin1(action)).value_or(QString());
    }
    ui::Session& left() { return m_window->session(); }
    app::Comparison& comparison() { return *m_window->findChild<app::Comparison*>(); }
    const ui::Session& right() { return comparison().otherSession(); }
    QString topBar() { return textIn(*m_window->findChild<app::TopBar*>()); }
    QString verdicts()
    {
        QStringList sides;
        for (const auto* status : comparison().findChildren<app::RunStatus*>())
            sides << textIn(*status).section(u'|', -1);
        return sides.join(u'|');
    }
    QString pathOf(const char* name) { return m_folder.filePath(QString::fromLatin1(name)); }

    QString write(const char* name, const std::string& text)
    {
        return raft::files::writeFile(pathOf(name).toStdString(), text) ? pathOf(name) : QString();
    }
    QString record(const char* name, bool restrictsElections = true)
    {
        raft::cluster::LabOptions options = staleCandidate();
        options.rules.set(raft::Rule::ElectionRestriction, restrictsElections);
        raft::cluster::Lab lab(options); // without a monitor, so the file states no verdict
        lab.runUntil(4s);
        return raft::trace::saveFile(pathOf(name).toStdString(), *lab.trace()) ? pathOf(name) : QString();
    }

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_DATA_HOME", m_folder.path().toLocal8Bit());
        QCoreApplication::setOrganizationName(QStringLiteral("Raftarium tests"));
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder.path());
    }
    void init()
    {
        m_window = std::make_unique<app::MainWindow>(m_themes, m_languages);
        m_window->show();
    }
    void cleanup() { m_window.reset(); }

    void aWhatIfHasTwoVerdictsAndTakesCommandsOnBothSides()
    {
        m_window->open({record("run.raftlog")});
        EVENTUALLY(left().isOpen() && !left().isReading());
        QVERIFY(run("run.toEnd"));
        const Answers answers({[](QWidget& dialog) {
            for (QComboBox* box : dialog.findChildren<QComboBox*>()) {
                if (const int row =
                        box->findText(ui::rules::title(raft::Rule::ElectionRestriction), Qt::MatchContains);
                    row >= 0)
                    box->setCurrentIndex(row);
            }
            dynamic_cast<ui::WhatIfDialog&>(dialog).accept();
        }});
        QVERIFY(run("time.whatIf"));
        EVENTUALLY(verdicts() == u"✓ holds|✕ violated");
        QVERIFY(!topBar().contains(u"SAFETY") && run("view.dock.outcomes"));
        const auto* table = m_window->findChild<app::OutcomesPanel*>();
        EVENTUALLY(table->item(1, 2) && table->item(1, 2)->text().contains(u"67"));
        QVERIFY(!table->item(1, 1)->text().contains(u"67"));
        EVENTUALLY(table->item(2, 1)->text() == table->item(2, 2)->text()); // the duration

        left().submit(command::KillNode{NodeId("S1")});
        EVENTUALLY(!isUp(left(), "S1") && !isUp(right(), "S1"));
        QCOMPARE(right().state().faults.back().since, left().state().faults.back().since);
        QVERIFY(run("edit.undo"));
        EVENTUALLY(isUp(left(), "S1") && isUp(right(), "S1"));
        QVERIFY(run("edit.redo"));
        EVENTUALLY(!isUp(left(), "S1") && !isUp(right(), "S1"));

        left().seek(1500ms);
        EVENTUALLY(table->item(1, 2)->text() == table->item(1, 1)->text());

        QVERIFY(run("run.toEnd"));
        EVENTUALLY(verdicts() == u"✓ holds|✕ violated");
        for (QLabel* label : comparison().findChildren<QLabel*>()) {
            if (label->text() == u"✕ violated") {
                QTest::mouseClick(label, Qt::LeftButton);
                break;
            }
        }
        EVENTUALLY(verdicts() == u"✕ violated|✓ holds");
        QVERIFY(m_window->findChild<ui::WhyView*>()->isVisible());
        raft::trace::Event asked;
        QVERIFY(left().trace()->read(std::get<ui::EventRef>(left().selected()).n, asked));
        QVERIFY(std::holds_alternative<raft::trace::Violated>(asked.body));
        QVERIFY(!whyNot("view.workspace.faults").isEmpty());
        comparison().end();
        QVERIFY(topBar().contains(u"SAFETY"));
    }

    // The live clock runs in real time, so it goes on between a command and its copy, and after the last event.
    void aLiveRunAndItsWhatIfAgreeOnTimes()
    {
        raft::cluster::LiveOptions options;
        options.nodes = 3;
        QVERIFY(m_window->startLive(options));
        left().setRate(1);
        left().submit(command::Resume{});
        EVENTUALLY(left().playhead() > 500ms);
        left().pause();
        const Answers answers({[](QWidget& dialog) { dynamic_cast<ui::WhatIfDialog&>(dialog).accept(); }});
        QVERIFY(run("time.whatIf"));
        EVENTUALLY(right().isOpen() && run("view.dock.outcomes"));
        left().submit(command::Resume{});
        for (const char* node : {"S1", "S2", "S3"}) {
            EVENTUALLY(!left().cluster()->clock().paused);
            left().submit(command::KillNode{NodeId(node)});
            EVENTUALLY(!isUp(left(), node) && !isUp(right(), node));
            QCOMPARE(right().state().faults.back().since, left().state().faults.back().since);
        }
        const raft::Time later = left().playhead() + 400ms;
        EVENTUALLY(left().playhead() > later);
        left().pause();
        const auto* listed = comparison().findChild<QListWidget*>();
        QCOMPARE(listed->count(), 0);

        const auto live = m_window->keeper().branches().current();
        m_window->keeper().showBranch(comparison().other());
        EVENTUALLY(comparison().other() == live && left().liveEdge() >= later);
        const auto* table = m_window->findChild<app::OutcomesPanel*>();
        const auto duration = [table](int side) { return table->item(2, side)->text(); };
        left().seek(later);
        EVENTUALLY(table->horizontalHeaderItem(0)->text().endsWith(QString(ui::text::clock(later))));
        EVENTUALLY(duration(1) == duration(2));
    }

    void aRightSideThatIsAheadIsForked()
    {
        QVERIFY(m_window->startLab({}, {1.0, true, 2s}));
        const auto original = m_window->keeper().lab();
        left().seek(1s);
        QVERIFY(run("time.fork"));
        EVENTUALLY(whyNot("time.compare").isEmpty());
        QVERIFY(run("time.compare"));
        comparison().findChild<QCheckBox*>()->click();
        left().submit(
            command::KillNode{NodeId("S1")}); // From now on, the sides number their faults differently.
        comparison().findChild<QCheckBox*>()->click();
        left().submit(command::KillNode{NodeId("S2")});
        left().submit(command::KillNode{NodeId("S3")});
        EVENTUALLY(!isUp(left(), "S3") && !isUp(right(), "S3") && !isUp(right(), "S2"));
        QVERIFY(isUp(right(), "S1"));
        QVERIFY(original->schedule().empty());
        left().submit(command::Heal{left().state().faults.at(1).id});
        m_window->keeper().lab()->runTo(1100ms); // A restart takes a step.
        EVENTUALLY(isUp(left(), "S2") && isUp(right(), "S2"));
        QVERIFY(!isUp(right(), "S3"));
    }

    void twoDroppedRecordingsAreComparedAndJudged()
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(record("renamed.txt")),
                      QUrl::fromLocalFile(record("bad.raftlog.gz", false))});
        QDragEnterEvent enter({9, 9}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton,
                              Qt::ShiftModifier);
        QDropEvent drop({9, 9}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, Qt::ShiftModifier);
        QCoreApplication::sendEvent(m_window.get(), &enter);
        QCoreApplication::sendEvent(m_window.get(), &drop);
        QCOMPARE(drop.dropAction(), Qt::CopyAction);
        EVENTUALLY(comparison().isOn());
        QVERIFY(run("run.toEnd"));
        EVENTUALLY(verdicts() == u"✓ holds|✕ violated");
    }

    void aDamagedTailIsNamed()
    {
        const std::string text = *raft::files::readText(record("run.raftlog").toStdString(), 10'000'000);
        m_window->open({write("torn.raftlog", text.substr(0, text.find("kind", text.size() / 2)))});
        EVENTUALLY(textIn(*m_window->statusBar()).contains(u"up to line"));
    }

    void aFolderOfMembersOpensAsOneRun()
    {
        QVERIFY(QDir().mkpath(pathOf("members")));
        raft::trace::Header header;
        header.mode = raft::trace::Mode::Imported;
        header.importedFrom = raft::trace::memberRecording;
        header.started = "2026-01-01T00:00:00.000000Z";
        header.configuration.voters = {NodeId("A"), NodeId("B"), NodeId("C")};
        for (const NodeId& node : header.configuration.voters) {
            header.nodes = {node};
            raft::trace::TraceStore store(header);
            store.append({}, node, raft::trace::Started{});
            QVERIFY(raft::trace::saveFile(pathOf("members/").toStdString() + node.toString() + ".raftlog",
                                          store));
        }
        const Answers none({[](QWidget& dialog) { qWarning() << textIn(dialog) << dialog.close(); }});
        m_window->open({pathOf("members")});
        EVENTUALLY(left().isOpen() || none.areGiven());
        QCOMPARE(left().header().nodes, header.configuration.voters);
    }

    void lessonsAndLogsAreToldApart()
    {
        const QString lesson = write("lesson.json", raft::scenario::toJson(*raft::scenario::find("1")));
        const QString log = write("lab.log",
                                  "000100 VOTE S1 becomes candidate in term 1\n000200 LEAD S1 becomes leader "
                                  "in term 1\n000300 TERM S2 becomes follower in term 1\n");
        {
            QString message;
            const Answers refusal({[&](QWidget& dialog) {
                message = textIn(dialog);
                dialog.close();
            }});
            m_window->open({lesson, log});
            QVERIFY(message.contains(u"cannot be opened together"));
        }
        m_window->open({lesson});
        EVENTUALLY(m_window->lessons().isOn());
        m_window->open({log});
        const auto confirm = [this] {
            for (QPushButton* button : m_window->findChildren<QPushButton*>()) {
                if (button->isDefault() && button->isVisible())
                    button->click();
            }
            return !left().hasCluster();
        };
        EVENTUALLY(confirm());
        EVENTUALLY(topBar().contains(u"partly checked"));
        QVERIFY(run("view.dock.inspector"));
        left().select(ui::EventRef{left().trace()->size()});
        EVENTUALLY(m_window->findChild<ui::InspectorView*>()->toPlainText().contains(u"lab.log, line 3"));
    }

    void aRangeIsExportedAsAWebPage()
    {
        QVERIFY(m_window->startLab(staleCandidate(), {1.0, true, 4s}));
        left().seek(1s);
        for (const char* name : {"whole.html", "start.html"}) {
            const auto chooseRange = [name](QWidget& dialog) {
                dialog.findChild<QComboBox*>()->setCurrentIndex(*name == 'w' ? 0 : 1);
                QMetaObject::invokeMethod(&dialog, "accept");
            };
            const auto chooseFile = [&](QWidget& dialog) {
                dialog.findChild<QLineEdit*>()->setText(pathOf(name));
                QMetaObject::invokeMethod(&dialog, "accept");
            };
            const Answers answers({chooseRange, chooseFile});
            QVERIFY(run("cluster.exportPage"));
            EVENTUALLY(textIn(*m_window->statusBar()).contains(pathOf(name)));
        }
        QCOMPARE_LT(QFileInfo(pathOf("start.html")).size(), QFileInfo(pathOf("whole.html")).size());
    }

    void optionsOfOtherProgramsAreChecked()
    {
        QCOMPARE(programOf(QStringLiteral("--tap -- go test -v -run 3A")).command.join(u' '),
                 u"go test -v -run 3A");
        QCOMPARE(programOf(QStringLiteral("--exec ./node --nodes 5")).nodes, std::size_t(5));
        QCOMPARE(programOf(QStringLiteral("--etcd")).nodes, std::size_t(3));
        QVERIFY(!parse(QStringLiteral("-- ./node"))->added.has_value());
        for (const char* wrong :
             {"--tap --etcd", "--etcd --lab", "--play", "--etcd --until-failure", "--tap --nodes 3"})
            QVERIFY2(!parse(QString::fromLatin1(wrong)), wrong);
    }

    void aLabsRaftIsSteppedUndoneAndExplained()
    {
        app::StartOptions options = *parse(QStringLiteral("--tap --play --seed 4"));
        programOf(options).directory = testclass::sourcePath("tests/app/addons/outside/golab/lab/src/timed");
        m_window->start(options);
        QVERIFY(textIn(*m_window).contains(u"Its nodes will appear") && topBar().contains(u"Starting…"));
        QVERIFY(
            QTest::qWaitFor([&] { return left().isLab(); }, 240'000)); // Go may have to compile its library.
        EVENTUALLY(topBar().contains(u"seed 4") && topBar().contains(u"partly checked"));
        QString legend;
        for (const QLabel* label : m_window->findChild<ui::Legend*>()->findChildren<QLabel*>())
            legend += label->text();
        QVERIFY(legend.contains(u"term") && !legend.contains(u"timer") && !legend.contains(u"disk"));
        for (const char* action : {"time.whatIf", "cluster.copyLink", "cluster.save", "help.tour"})
            QVERIFY2(!whyNot(action).isEmpty(), action);
        left().setRate(10);
        EVENTUALLY(left().state().leader() != nullptr);
        left().pause();
        QVERIFY(run("run.toEnd"));
        const auto original = m_window->keeper().lab();
        left().submit(command::KillNode{NodeId("all")});
        EVENTUALLY(!isUp(left(), "S0") && !isUp(left(), "S2"));
        QVERIFY(run("view.dock.why"));
        EVENTUALLY(m_window->findChild<ui::WhyView*>()->toPlainText().contains(u"Checked in the Lab"));

        QVERIFY(run("time.fork"));
        EVENTUALLY(m_window->keeper().lab() != original && !isUp(left(), "S0"));
        QVERIFY(run("edit.undo"));
        EVENTUALLY(isUp(left(), "S0") && isUp(left(), "S2"));
        QVERIFY(m_window->keeper().isProgramInLab());
        QVERIFY(run("time.compare"));
        EVENTUALLY(comparison().isOn() && !isUp(right(), "S0"));
    }

    void aTestThatPassedButBrokeARuleOpensAtItsDiagnosis()
    {
        m_window->open({testclass::sourcePath("tests/app/addons/outside/diagnosis/recordings/"
                                              "committed-earlier-term.old-term-committed.raftlog.gz")});
        EVENTUALLY(m_window->findChild<ui::WhyView*>()->toPlainText().contains(u"broke a rule"));
        QVERIFY(left().playhead() > raft::Time());
    }

    void aFailedTestIsDiagnosedWhileOthersStillRun()
    {
        const std::filesystem::path lab = pathOf("src").toStdString();
        std::filesystem::copy(testclass::sourcePath("tests/app/addons/outside/golab/lab/src").toStdString(),
                              lab, std::filesystem::copy_options::recursive);
        QFile source(pathOf("src/timed/raft.go"));
        QVERIFY(source.open(QIODevice::ReadOnly));
        write("src/timed/raft.go", source.readAll().replace("go rf.applier()", "").toStdString());
        // The second test waits in real time, for longer than this one does.
        write("src/timed/late_test.go",
              "package raft\nimport (\"os/exec\"; \"testing\")\n"
              "func TestEarly(t *testing.T) { TestAgreement(t) }\n"
              "func TestLate(t *testing.T) { exec.Command(\"sleep\", \"300\").Run() }\n");
        app::StartOptions options =
            *parse(QStringLiteral("--tap --virtual -- go test -run TestEarly|TestLate"));
        programOf(options).directory = pathOf("src/timed");
        m_window->start(options);
        const auto isDiagnosed = [&] {
            const auto* why = m_window->findChild<ui::WhyView*>();
            return why != nullptr && why->toPlainText().contains(u"Likely cause");
        };
        QVERIFY(QTest::qWaitFor(isDiagnosed, 240'000)); // Go may have to compile its library.
        QVERIFY(textIn(*m_window).contains(u"go on in the background"));
    }

    void aProgramThatCrashesIsShownAndKept()
    {
        const QString node =
            write("node.py",
                  "import json, sys\n"
                  "m = json.loads(input())\n"
                  "print('<b>ready</b>', file=sys.stderr, flush=True)\n"
                  "body = {'type': 'init_ok', 'in_reply_to': m['body']['msg_id']}\n"
                  "print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': body}), flush=True)\n"
                  "input()\n"
                  "sys.exit('out of cheese')\n");
        m_window->start(*parse(QStringLiteral("--exec python3 --nodes 1 --requests 0 -- \"%1\"").arg(node)));
        QVERIFY(run("view.dock.inspector"));
        EVENTUALLY(m_window->findChild<ui::InspectorView*>()->toPlainText().contains(u"<b>ready</b>"));
        EVENTUALLY(topBar().contains(u"partly checked") && left().state().nodes.front().up);
        for (const char* action : {"time.fork", "time.whatIf", "cluster.save", "breakpoints.add",
                                   "cluster.rules.production", "help.tour"})
            QVERIFY2(!whyNot(action).isEmpty(), action);
        QVERIFY(run("view.dock.tuning"));
        EVENTUALLY(textIn(*m_window).contains(u"timers are unknown"));

        QVERIFY(run("cluster.append"));
        const auto* output =
            m_window->findChild<QWidget*>(QStringLiteral("programBar"))->findChild<QPlainTextEdit*>();
        EVENTUALLY(output->isVisible() && output->toPlainText().contains(u"out of cheese"));
        EVENTUALLY(output->toPlainText().contains(u"Recorded to"));
        const auto crashed = left().trace();
        const Answers saving({press(QMessageBox::Save), [this](QWidget& dialog) {
                                  dialog.findChild<QLineEdit*>()->setText(pathOf("crash"));
                                  QMetaObject::invokeMethod(&dialog, "accept");
                              }});
        m_window->open({QStandardPaths::locate(QStandardPaths::AppDataLocation,
                                               QStringLiteral("last-failure.raftlog.gz"))});
        EVENTUALLY(left().isOpen() && !left().hasCluster());
        QVERIFY(!output->isVisible() && saving.areGiven());
        m_window->open({pathOf("crash.raftrun")});
        EVENTUALLY(m_window->windowTitle().startsWith(u"crash.raftrun"));
        QVERIFY(!left().hasCluster() && left().trace()->size() == crashed->size());
    }

    void aFailedItemOfTheExamIsToldAsALesson()
    {
        const QString node = write("node.py",
                                   "import json, sys\n"
                                   "m = json.loads(input())\n"
                                   "body = {'type': 'init_ok', 'in_reply_to': m['body']['msg_id']}\n"
                                   "print(json.dumps({'dest': m['src'], 'body': body}), flush=True)\n"
                                   "sys.stdin.read()\n");
        const QString item = write("mine.json", R"({"scenario": 1, "title": "Mine", "cluster": {"nodes": 3},
            "steps": [{"until": {"after": "10ms"}, "caption": "{S1} waits."},
                      {"until": {"after": "1s"}, "expect": [{"leaders": 1, "say": "somebody leads"}]}]})");
        QVERIFY(!parse(QStringLiteral("--only 1")) && !parse(QStringLiteral("--exam --play")));
        m_window->start(*parse(QStringLiteral(R"(--exam --items "%1" -- python3 "%2")").arg(item, node)));
        EVENTUALLY(whyNot("scenario.next").isEmpty());
        EVENTUALLY(textIn(*m_window).contains(u"n1 waits."));
        QVERIFY(run("scenario.next"));
        EVENTUALLY(textIn(*m_window).contains(u"expected that somebody leads"));
        QVERIFY(run("scenario.next"));
        EVENTUALLY(topBar().contains(u"Lab"));
        QVERIFY(run("scenario.next"));
        EVENTUALLY(textIn(*m_window).contains(u"S1 waits."));

        auto* items = m_window->findChild<QWidget*>(QStringLiteral("programBar"))->findChild<QComboBox*>();
        EVENTUALLY(items->isVisible() && items->currentIndex() < 0);
        Q_EMIT items->activated(items->count() - 1);
        EVENTUALLY(textIn(*m_window).contains(u"n1 waits."));
        QVERIFY(m_window->startLab({}, {1.0, true, {}}));
        EVENTUALLY(!items->isVisible());
    }

    void showMeIsTwoPicturesAndOneSentenceAndLeavesNoTrace()
    {
        raft::cluster::LabOptions options;
        options.schedule = {
            {1s,
             command::Inflict{raft::trace::fault::Partition{
                 {}, {{NodeId("S1"), NodeId("S2")}, {NodeId("S3"), NodeId("S4")}, {NodeId("S5")}}}},
             {},
             false}};
        QVERIFY(m_window->startLab(options, {1.0, true, 3s}));
        EVENTUALLY(left().playhead() == 3s && !left().state().faults.empty());
        m_window->findChild<QDockWidget*>(QStringLiteral("why"))->show();
        m_window->findChild<QDockWidget*>(QStringLiteral("why"))->raise();
        auto* why = m_window->findChild<ui::WhyView*>();
        EVENTUALLY(QString(why->answer().toText()).contains(u"Checked in the Lab"));
        const auto layout = [this] {
            QList<QRect> places;
            for (const char* id : {"logs", "why", "time", "outcomes"}) {
                const auto* dock = m_window->findChild<QDockWidget*>(QLatin1String(id));
                places << (dock->isHidden() || dock->height() == 0 ? QRect() : dock->geometry());
            }
            return places;
        };
        constexpr int layoutPasses = 8; // Each widget tells its parent of a new size in the next pass.
        for (int pass = 0; pass < layoutPasses; ++pass)
            QCoreApplication::processEvents();
        const QList<QRect> before = layout();
        for (int item = 0; item < why->itemCount(); ++item) {
            if (why->itemName(item) == u"Show me")
                why->activate(item);
        }
        EVENTUALLY(right().isOpen() && right().state().leader() != nullptr);
        QVERIFY(right().state().faults.empty() && left().state().leader() == nullptr);
        QVERIFY(textIn(comparison()).contains(u"can commit on the right, without the partition."));
        QVERIFY(m_window->findChild<QDockWidget*>(QStringLiteral("outcomes"))->isHidden());
        left().seek(500ms);
        EVENTUALLY(!textIn(comparison()).contains(u"can commit on the right"));
        comparison().end();
        EVENTUALLY(m_window->keeper().branches().size() == 1);
        QVERIFY(!m_window->isWindowModified());
        QTRY_COMPARE(layout(), before);
        QVERIFY(left().isFollowing() && left().playhead() == 3s);
    }

    void showMeInALessonStaysBeforeItsNextCommands()
    {
        m_window->lessons().openScenario(QStringLiteral("09-figure-8"), {});
        EVENTUALLY(m_window->lessons().isOn());
        const auto told = raft::scenario::run(*raft::scenario::find("09-figure-8"));
        QVERIFY(told);
        std::vector<raft::scenario::Moment> captions = told->report.moments;
        std::erase_if(captions, [](const auto& moment) { return moment.caption.empty(); });
        const std::uint64_t quiz = captions.at(6).n;
        const auto goesOnToQuiz = [&] {
            const bool isThere = m_window->lessons().bar().caption().startsWith(u"S1 has heard");
            if (!isThere)
                run("scenario.next");
            return isThere;
        };
        EVENTUALLY(goesOnToQuiz());
        QCOMPARE(left().state().n, quiz);
        m_window->findChild<ui::scenarios::StoryPanel*>("story")
            ->revealAnswer(); // Until then, Why says nothing.
        m_window->findChild<QDockWidget*>(QStringLiteral("why"))->show();
        m_window->findChild<QDockWidget*>(QStringLiteral("why"))->raise();
        auto* why = m_window->findChild<ui::WhyView*>();
        EVENTUALLY(QString(why->answer().toText()).contains(u"Checked in the Lab"));
        for (int item = 0; item < why->itemCount(); ++item) {
            if (why->itemName(item) == u"Show me")
                why->activate(item);
        }
        EVENTUALLY(right().isOpen() && right().state().highestCommit == raft::Index(3));
        QCOMPARE(left().state().n, quiz);
        QVERIFY(textIn(comparison()).contains(u"S1's commit index is 0 on the left, but 3 on the right"));
        comparison().end();
        EVENTUALLY(m_window->keeper().branches().size() == 1);
        QCOMPARE(left().state().n, quiz);
    }

    void theToolbarSaysWhyTheLeaderCannotCommit()
    {
        raft::cluster::LabOptions options;
        for (const char* node : {"S1", "S2", "S3"})
            options.schedule.push_back(
                {1s, command::Inflict{raft::trace::fault::StallDisk{NodeId(node)}}, {}, false});
        QVERIFY(m_window->startLab(options, {1.0, true, 2s}));
        auto* status = m_window->findChild<QAbstractButton*>(QStringLiteral("commitStatus"));
        EVENTUALLY(status->text() == u"Cannot commit"
                   && status->accessibleDescription() == u"3 of 5 disks stalled");
        status->click();
        auto* why = m_window->findChild<ui::WhyView*>();
        EVENTUALLY(why->isVisible() && why->answer().verdict.contains("cannot commit: only 2 of 5"));
        EVENTUALLY(why->answer().help == raft::Text("Heal the disk stall on S3."));
        int advice = 0;
        while (advice < why->itemCount() && why->itemName(advice) != u"Do it")
            ++advice;
        why->activate(advice);
        EVENTUALLY(status->text().endsWith(u" can commit") && left().state().faults.size() == 2);
        left().seek(1500ms);
        EVENTUALLY(status->text() == u"Cannot commit");
        left().seek(500ms);
        EVENTUALLY(status->text().endsWith(u" can commit"));
    }

    void theToolbarSaysHowLongACommitIsOverdue()
    {
        const NodeId leader("leader");
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        options.schedule = {
            {1s, command::Inflict{raft::trace::fault::Loss{{}, {leader}, 990'000}}, {}, false},
            {1100ms, command::AppendCommand{leader, "you", {"set x 1"}, {}, {}}, {}, false}};
        QVERIFY(m_window->startLab(options, {1.0, true, 2560ms}));
        auto* status = m_window->findChild<QAbstractButton*>(QStringLiteral("commitStatus"));
        EVENTUALLY(status->text() == u"No commit for 1.4 s"
                   && status->accessibleDescription().startsWith(u"entry 1 waits at S"));
        status->click();
        const auto* why = m_window->findChild<ui::WhyView*>();
        EVENTUALLY(why->isVisible() && QString(why->answer().verdict).contains(u"voters, and it needs 3"));
        left().seek(1300ms);
        EVENTUALLY(status->text().endsWith(u" can commit"));
    }

    void aKillThatFindsNoLeaderOnOneSideIsListed()
    {
        raft::cluster::LabOptions options;
        options.schedule = {{1s, command::KillLeader{}, {}, false}};
        raft::cluster::Lab usual(options);
        options.firstElectionAfter = {};
        options.electionTimeoutMin = 2s;
        options.electionTimeoutMax = 3s;
        raft::cluster::Lab slow(options);
        usual.runUntil(2s);
        slow.runUntil(2s);
        const auto here = ui::indexOf(*usual.trace());
        const auto there = ui::indexOf(*slow.trace());
        const auto found =
            ui::branches::differingCommands({*usual.trace(), here}, {*slow.trace(), there}, 2s);
        QCOMPARE(found.size(), 1U);
        QVERIFY2(found[0].at == 1s && found[0].words.contains(u"only on the left"),
                 qPrintable(found[0].words));
        QVERIFY(ui::branches::differingCommands({*usual.trace(), here}, {*usual.trace(), here}, 2s).empty());
    }

    void lingeringShowsEachKeyMomentAndKeepsTheRun()
    {
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        options.firstElectionAfter = 5ms;
        QVERIFY(m_window->startLab(options, {0.04, false, {}}));
        const auto* headline = m_window->findChild<ui::Headline*>();
        for (const char* words : {"starts an election", "votes for", "becomes"}) {
            EVENTUALLY(left().isLingering() && headline->sentence().contains(QLatin1String(words)));
            QCOMPARE(left().rate(), 0.04);
        }
        QVERIFY(run("run.linger") && !left().isLingering() && run("run.linger"));
        raft::cluster::Lab plain(options);
        plain.runUntil(1s);
        raft::trace::Event ours, theirs;
        for (std::uint64_t n = 1; n <= left().state().n; ++n)
            QVERIFY(left().trace()->read(n, ours) && plain.trace()->read(n, theirs) && ours == theirs);
    }

    void aNodeThatIsRestartedWhilePausedIsUp()
    {
        // Without --paused, the tour would start the cluster after the first fault.
        m_window->start(*parse(QStringLiteral("--nodes 3 --paused")));
        EVENTUALLY(left().isOpen() && left().state().nodes.size() == 3 && isUp(left(), "S2"));
        left().submit(command::KillNode{NodeId("S2")});
        EVENTUALLY(!isUp(left(), "S2"));
        left().submit(command::StartNode{NodeId("S2")});
        EVENTUALLY(isUp(left(), "S2"));
        QVERIFY(left().isClusterPaused());
    }

    void aLinkOpensTheSameRun()
    {
        QVERIFY(m_window->startLab(staleCandidate(), {1.0, true, 3001234us}));
        EVENTUALLY(left().playhead() == 3001234us);
        left().submit(command::KillLeader{});
        EVENTUALLY(left().state().faults.size() == 1);
        const auto first = left().trace();
        QVERIFY(run("cluster.copyLink"));
        const Answers answers({press(QMessageBox::Discard)});
        m_window->open({QGuiApplication::clipboard()->text()});
        QTRY_VERIFY(left().trace() != first);
        QTRY_COMPARE(left().trace()->size(), first->size());
        QCOMPARE(left().trace()->hash(), first->hash());
    }
};

RAFTARIUM_TEST(RunsTest, QApplication)

} // namespace tst_runs

#include "tst_runs.moc"
