// SPDX-License-Identifier: MIT
#include "app/addons/outside/window/outsidecontroller.h"

#include "app/window/bars/topbar.h"
#include "app/window/document/document.h"
#include "app/window/layout/panels.h"
#include "app/window/layout/showpanel.h"
#include "app/window/runs/fileopener.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/programruns.h"
#include "raftcore/files/output.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/headline.h"
#include "ui/session/session.h"
#include "ui/theme/elidedlabel.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"
#include "ui/why/whyview.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDir>
#include <QMainWindow>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStandardPaths>

#include <algorithm>

namespace app {

using raft::outside::Program;
using RunState = raft::outside::OutsideCluster::State;

constexpr int keptOutputLines = 2'000;

// A test can pass although its messages break a rule, so each run is judged when it ends.
struct OutsideController::JudgedRun {
    std::shared_ptr<raft::outside::OutsideCluster> cluster;
    RecordingJudge judge;

    bool isJudged() const
    {
        return judge.isAbout(cluster->trace().get())
            && judge.judgement().scope != ui::Judgement::Scope::Pending;
    }
    bool isBad() const
    {
        return cluster->state() == RunState::Failed || !judge.judgement().violations.empty();
    }

    QString label() const
    {
        const QString title = ui::text::plain(cluster->title().toStdString());
        if (!judge.judgement().violations.empty())
            return OutsideController::tr("Violation: %1", "a test or program").arg(title);
        switch (cluster->state()) {
        case RunState::Running:
            return OutsideController::tr("Running: %1", "a test or program").arg(title);
        case RunState::Passed:
            return OutsideController::tr("Passed: %1", "a test").arg(title);
        case RunState::Failed:
            return OutsideController::tr("Failed: %1", "a test").arg(title);
        case RunState::Ended:
            break;
        }
        return OutsideController::tr("Ended: %1", "a test or program").arg(title);
    }
};

OutsideController::OutsideController(const WindowParts& parts)
    : m_context(parts.context)
    , m_lessons(parts.lessons)
    , m_saving(&m_context.window)
    , m_bar(new QWidget)
    , m_choice(new QComboBox)
    , m_news(new ui::ElidedLabel)
    , m_showOutput(new QPushButton)
    , m_stop(new QPushButton)
    , m_output(new QPlainTextEdit)
{
    m_bar->setObjectName(QStringLiteral("programBar"));
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_showOutput->setCheckable(true);
    m_news->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_output->setObjectName(QStringLiteral("programOutput"));
    m_output->setReadOnly(true);
    m_output->setMaximumBlockCount(keptOutputLines);
    m_output->hide();
    auto* grid = new QGridLayout(m_bar);
    grid->addWidget(m_choice, 0, 0);
    grid->addWidget(m_showOutput, 0, 1);
    grid->addWidget(m_stop, 0, 2);
    grid->addWidget(m_news, 1, 0, 1, 3);
    grid->addWidget(m_output, 2, 0, 1, 3);
    grid->setColumnStretch(0, 1);
    m_bar->hide();
    m_context.belowPicture.insertWidget(0, m_bar);

    connect(m_showOutput, &QPushButton::toggled, m_output, &QWidget::setVisible);
    connect(m_choice, &QComboBox::activated, this, [this](int row) {
        show(m_runs[static_cast<std::size_t>(row)], [this] {
            tellAttempt();
            review();
        });
        refresh();
    });
    connect(m_stop, &QPushButton::clicked, this, [this] {
        if (m_isRunning)
            finish(Program::Outcome::Done, tr("The program was stopped."));
        else
            m_context.document.abandon([this] { launch(); });
    });
    connect(&m_context.session, &ui::Session::violated, this, [this] {
        const QString inspector = QStringLiteral("inspector"); // It shows the proof.
        if (m_context.keeper.hasOutside() && m_context.panels.dock(inspector)->isHidden())
            m_context.panels.show(inspector);
    });
    connect(&m_context.session, &ui::Session::clusterFailed, this, &OutsideController::tellOfLab);
    connect(&m_context.session, &ui::Session::readingFinished, this,
            &OutsideController::showFailureOfRecording);
    connect(&parts.opener, &FileOpener::shownAlone, this, &OutsideController::showFailureOfRecording);
    connect(&m_context.themes, &ui::ThemeManager::changed, this, &OutsideController::refresh);
    connect(&m_context.keeper, &ClusterKeeper::branchesChanged, this, [this] {
        if (m_context.keeper.hasOutside())
            tellOfLab();
        else if (&m_context.document.activity() == this) // Its branch was deleted.
            m_context.document.setActivity(nullptr);
    });
    connect(&m_context.document, &Document::changed, this, [this] {
        if (!m_context.keeper.hasOutside())
            leave();
        else if (m_context.document.isFreeRun())
            m_context.document.setActivity(this);
    });
    refresh();
}

void OutsideController::leave()
{
    const raft::scenario::Scenario* lesson = m_lessons.playing();
    const auto isPlayed = [lesson](const raft::exam::Item& item) {
        return lesson != nullptr && lesson->title == item.scenario.title;
    };
    if (std::ranges::any_of(m_items, isPlayed))
        return refresh();
    m_isInLab = m_isRunning = false;
    m_play.reset();
    m_program.reset();
    m_exam.reset();
    m_items.clear();
    m_runs.clear();
    m_shown.reset();
    m_bar->hide();
    refresh();
}

// The window moves on unless the user is studying an earlier run or time, or our own nodes.
bool OutsideController::showsNewestRun() const
{
    return m_shown == m_runs.back() && m_context.session.isFollowing() && m_context.keeper.hasOutside();
}

void OutsideController::start(const raft::outside::Options& options, std::vector<raft::exam::Item> items)
{
    m_options = options;
    m_items = std::move(items);
    launch();
}

void OutsideController::launch()
{
    m_isRunning = true;
    m_isReviewed = m_isInLab = false;
    m_runs.clear();
    m_shown.reset();
    m_output->clear();
    ui::setKind(m_news, "muted");
    m_news->setWords(
        m_options.isVirtual
            ? tr("Building your Raft for virtual time. The first build can take a minute.")
            : tr("The program runs in real time. Pausing and slowing down affect only the picture."));
    m_items.empty() ? launchProgram() : launchExam();
    m_bar->show();
    refresh();
}

void OutsideController::launchInLab()
{
    m_play = std::make_unique<LabPlay>(m_context.document, m_options);
    connect(m_play.get(), &LabPlay::noticed, this, &OutsideController::notice);
    connect(m_play.get(), &LabPlay::outputChanged, this, [this](const QString& output) {
        m_unprinted.clear();
        m_output->clear();
        print(output.trimmed());
    });
    connect(m_play.get(), &LabPlay::began, this, [this](std::uint64_t seed) {
        m_options.seed = seed; // "Run again" tries changed code on the same seed.
        m_isRunning = false;
        m_isInLab = true;
        tellOfLab();
        refresh();
    });
    connect(m_play.get(), &LabPlay::misfit, this, [this](const QString& reason) {
        m_options.isVirtual = false;
        launchProgram();
        notice(reason);
    });
    const auto fail = [this](const QString& problem) { finish(Program::Outcome::CouldNotRun, problem); };
    connect(m_play.get(), &LabPlay::buildFailed, this, fail, Qt::QueuedConnection); // It deletes the sender.
}

void OutsideController::tellOfLab()
{
    const auto lab = m_context.keeper.lab();
    if (!m_isInLab || !lab)
        return;
    const QString failure = lab->failures().value(0);
    ui::setKind(m_news, failure.isEmpty() ? "muted" : "fault");
    m_news->setWords(
        failure.isEmpty()
            ? tr("Your Raft runs in virtual time. Pause it, step it, or rewind and act differently.")
            : ui::text::plain(failure.toStdString()));
    if (failure.isEmpty() || std::exchange(m_isReviewed, true))
        return;
    askWhy(m_context);
    keep(lab->trace());
}

void OutsideController::launchProgram()
{
    if (m_options.play && m_options.isVirtual)
        return launchInLab();
    m_program = std::make_unique<Program>(m_options, &monitors);
    connect(m_program.get(), &Program::clusterBegan, this, &OutsideController::takeRuns);
    connect(m_program.get(), &Program::printed, this, &OutsideController::print);
    connect(m_program.get(), &Program::noticed, this, &OutsideController::notice);
    connect(m_program.get(), &Program::finished, this, &OutsideController::finish);
}

// One item at a time, so that each can be watched. A new attempt at an item replaces the earlier one.
void OutsideController::launchExam()
{
    using raft::exam::Exam;
    m_exam = std::make_unique<Exam>(m_options, m_items, 1);
    m_news->setWords(m_exam->progress());
    connect(m_exam.get(), &Exam::attemptBegan, this, [this](const auto& cluster) {
        addRun(cluster);
        std::erase_if(m_runs, [&](const Run& run) {
            return run != m_shown && run->cluster != cluster && run->cluster->title() == cluster->title();
        });
        review();
    });
    connect(m_exam.get(), &Exam::noticed, this, &OutsideController::notice);
    connect(m_exam.get(), &Exam::judged, this, [this](std::size_t item) {
        m_news->setWords(m_exam->progress());
        if (const raft::exam::ItemResult& result = m_exam->results()[item];
            result.grade == raft::exam::Grade::NotStaged)
            print(tr("%1 could not be staged: %2")
                      .arg(QString::fromStdString(m_items[item].name), reasonOf(result)));
    });
    const auto conclude = [this](const QString& problem) {
        if (m_exam)
            problem.isEmpty() ? finish(Program::Outcome::Done, m_exam->progress())
                              : finish(Program::Outcome::CouldNotRun, problem);
    };
    connect(m_exam.get(), &Exam::finished, this, conclude, Qt::QueuedConnection);
}

void OutsideController::notice(const QString& hint)
{
    print(hint);
    m_news->setWords(hint.simplified());
}

void OutsideController::takeRuns()
{
    while (auto cluster = m_program ? m_program->takeCluster() : nullptr)
        addRun(std::move(cluster));
    review();
}

void OutsideController::addRun(std::shared_ptr<raft::outside::OutsideCluster> cluster)
{
    const std::size_t mostKept = m_options.untilFailure ? 10 : 100;
    const Run run = std::make_shared<JudgedRun>();
    run->cluster = std::move(cluster);
    const auto fail = [this, weak = std::weak_ptr(run)](const QString& problem) {
        report(problem, m_options.isVirtual);
        if (const Run failed = weak.lock())
            keep(failed->cluster->trace());
    };
    connect(run->cluster.get(), &raft::cluster::Cluster::clockChanged, this, &OutsideController::review);
    connect(&run->judge, &RecordingJudge::judged, this, &OutsideController::review);
    connect(run->cluster.get(), &raft::cluster::Cluster::failed, this, fail);
    for (const QString& problem : run->cluster->failures())
        fail(problem);
    if (m_runs.empty() && m_options.isVirtual && m_items.empty()
        && run->cluster->state() != RunState::Running)
        m_news->setWords(tr("The tests run in virtual time."));

    const bool movesOn =
        (!m_shown || (!m_isReviewed && showsNewestRun())) && !m_context.document.hasUnsavedWork();
    const auto dull = std::find_if(m_runs.begin(), m_runs.end(), [this](const Run& each) {
        return each != m_shown && each->isJudged() && !each->isBad();
    });
    if (m_runs.size() >= mostKept && dull != m_runs.end())
        m_runs.erase(dull);
    m_runs.push_back(run);
    if (movesOn)
        show(run);
}

void OutsideController::show(const Run& run, const std::function<void()>& then)
{
    const auto begin = [this, run] {
        m_shown = run;
        return this;
    };
    if (m_shown != run || !m_context.keeper.hasOutside())
        m_context.document.replace({{run->cluster, run->cluster->title()}, begin, then});
    else if (then)
        then();
}

void OutsideController::print(const QString& text)
{
    constexpr int batchMs = 100, longestLine = 1'000;
    if (m_unprinted.isEmpty())
        QTimer::singleShot(batchMs, this,
                           [this] { m_output->appendPlainText(std::exchange(m_unprinted, {}).join(u'\n')); });
    for (QString& line : text.split(u'\n')) {
        m_unprinted << ui::text::plain(line.replace(u'\t', u' ').toStdString(), longestLine);
        if (m_unprinted.size() > keptOutputLines)
            m_unprinted.removeFirst();
    }
}

// A diagnosis says more than the output does, and the picture needs the room.
void OutsideController::report(const QString& problem, bool isDiagnosed)
{
    print(problem);
    ui::setKind(m_news, "fault");
    m_news->setWords(problem.section(u'\n', 0, 0));
    if (!isDiagnosed)
        m_showOutput->setChecked(true);
}

void OutsideController::finish(Program::Outcome outcome, const QString& text)
{
    m_isRunning = false;
    if (m_program)
        m_program->stop();
    m_play.reset();
    m_exam.reset();
    m_hasFailed = outcome != Program::Outcome::Done;
    if (m_hasFailed) {
        report(text, m_options.isVirtual && outcome == Program::Outcome::TestFailed);
    } else {
        ui::setKind(m_news, "muted");
        m_news->setWords(text.isEmpty() ? tr("The program has ended.") : text);
    }
    takeRuns();
}

// Judges the runs that have ended. It shows and saves the first that went wrong.
void OutsideController::review()
{
    for (const Run& run : m_runs) {
        if (run->cluster->state() != RunState::Running && !run->judge.isAbout(run->cluster->trace().get()))
            run->judge.judge(run->cluster->trace());
    }
    const bool isOver = !m_isRunning && !m_runs.empty()
        && std::all_of(m_runs.begin(), m_runs.end(), std::mem_fn(&JudgedRun::isJudged));
    const auto bad = std::find_if(m_runs.begin(), m_runs.end(), std::mem_fn(&JudgedRun::isBad));
    // In virtual time, a run has ended when it arrives. Its forks and the other tests go on in the background.
    const bool isEarly = m_options.isVirtual && m_items.empty() && bad != m_runs.end()
        && (*bad)->cluster->state() != RunState::Running && (*bad)->isJudged();
    if ((isOver || isEarly) && !std::exchange(m_isReviewed, true)) {
        if (bad != m_runs.end() && showsNewestRun()
            && (*bad == m_shown || !m_context.document.hasUnsavedWork())) {
            show(*bad, [this] {
                if (!tellAttempt())
                    m_options.isVirtual ? askWhyItFailed() : askWhy(m_context);
            });
        }
        if (!isOver)
            m_news->setWords(tr("A test has failed. Its forks and the other tests go on in the background."));
        if (bad != m_runs.end() || m_hasFailed)
            keep((bad != m_runs.end() ? *bad : m_runs.back())->cluster->trace());
    }
    if (m_shown && m_shown->isJudged() && m_context.session.cluster() == m_shown->cluster.get())
        m_context.session.setJudgement(m_shown->judge.judgement());
    refresh();
}

// Tells the run in the window as a lesson. Returns false unless it is a finished attempt at an exam's item.
bool OutsideController::tellAttempt()
{
    auto attempt = raft::exam::performanceIn(*m_context.session.trace());
    if (!attempt)
        return false;
    if (attempt->proof && !attempt->report.passed()) {
        const ui::Story story = ui::Narrator().tell(*attempt->proof);
        attempt->report.failures.front().message = story.subject + " " + story.sentence;
    }
    return m_lessons.tellFinishedRun(std::move(attempt->scenario), std::move(attempt->report));
}

void OutsideController::askWhyItFailed()
{
    m_context.session.seekEvent(m_context.session.trace()->size());
    askWhy(m_context);
    shownPanel<ui::WhyView>(m_context, "why").showMistake();
}

// The recording of a test that failed or broke a rule opens at its diagnosis, unless the user has moved on while it
// was read.
void OutsideController::showFailureOfRecording()
{
    ui::Session& session = m_context.session;
    if (session.isReading() || session.playhead() > raft::Time() || !ui::why::isDiagnosable(session.header())
        || tellAttempt())
        return;
    if (ui::why::hasFailedBy(session.trace()->size(), *session.trace())
        || !session.index().timeline().violations().empty())
        askWhyItFailed();
}

// A rare failure must outlive the window, but nothing is written into the user's project.
void OutsideController::keep(const std::shared_ptr<const raft::trace::TraceStore>& trace)
{
    const QDir folder(QStandardPaths::writableLocation(QStandardPaths::AppDataLocation));
    if (const auto made = raft::files::makeFolder(folder.path().toStdString()); !made)
        return print(QString::fromStdString(made.error().message));
    const QString path = folder.filePath(QStringLiteral("last-failure.raftlog.gz"));
    const auto save = [this, path, trace](const BackgroundWork::Progress& progress) {
        return [this, path, saved = raft::trace::saveFile(path.toStdString(), *trace, progress)] {
            const QString text =
                saved ? tr("Recorded to %1.").arg(path) : QString::fromStdString(saved.error().message);
            m_isInLab ? m_context.say(text) : print(text); // There, the output follows the branch.
        };
    };
    m_saving.begin(tr("Record to a file"), tr("Saving the failed run…"), save);
}

void OutsideController::refresh()
{
    m_choice->setMaxCount(static_cast<int>(m_runs.size()));
    for (int row = 0; const Run& run : m_runs) { // in place, so that the list can stay open
        if (row == m_choice->count())
            m_choice->addItem({});
        m_choice->setItemText(row, run->label());
        if (run == m_shown)
            m_choice->setCurrentIndex(row);
        ++row;
    }
    const bool showsOurNodes = m_shown && !m_context.keeper.hasOutside();
    m_choice->setPlaceholderText(showsOurNodes     ? tr("Back to your nodes…")
                                     : m_isRunning ? tr("Starting the program…")
                                                   : tr("No run"));
    if (showsOurNodes)
        m_choice->setCurrentIndex(-1);
    m_choice->setVisible(!m_isInLab);
    qobject_cast<QGridLayout*>(m_bar->layout())
        ->addWidget(m_news, m_isInLab ? 0 : 1, 0, 1, m_isInLab ? 1 : 3);
    m_choice->setAccessibleName(tr("Run to show"));
    m_showOutput->setText(tr("Output"));
    m_output->setAccessibleName(tr("Output"));
    m_output->setFont(m_context.themes.theme().font(ui::FontRole::MonoSmall));
    m_output->setMaximumHeight(9 * m_output->fontMetrics().lineSpacing());
    m_stop->setText(m_isRunning ? tr("Stop") : tr("Run again"));
    m_context.picture.setAwaitsProgram(m_isRunning);
    m_context.headline.setAwaitsProgram(m_isRunning);
    if (auto* bar = m_context.window.findChild<TopBar*>())
        bar->setAwaitsProgram(m_isRunning);
}

} // namespace app
