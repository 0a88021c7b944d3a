// SPDX-License-Identifier: MIT
#include "app/window/scenarios/exerciseplayer.h"

#include "app/window/common/filedialogs.h"
#include "app/window/document/document.h"
#include "app/window/document/undo.h"
#include "app/window/scenarios/challengebar.h"
#include "app/window/scenarios/challengeplayer.h"
#include "app/window/scenarios/exercisecommands.h"
#include "app/window/scenarios/keptattempts.h"
#include "app/window/scenarios/lessonactivity.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/moves.h"
#include "ui/actions/actionregistry.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QBoxLayout>
#include <QInputDialog>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>

#include <algorithm>

namespace app {

using raft::course::GoalStatus;
using ui::scenarios::ExercisePanel;

namespace {

constexpr QLatin1String studentSetting("lessons/student");

QString wordsOfStart(raft::Time start)
{
    return ExercisePlayer::tr("The exercise starts at %1. Move the playhead past that point first.")
        .arg(ui::text::clock(start));
}

} // namespace

ExercisePlayer::ExercisePlayer(const WindowContext& context, ui::scenarios::StoryPanel& bar, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_panel(new ExercisePanel(context.themes, context.task.parentWidget()))
    , m_commands(new ExerciseCommands(context))
    , m_challenge(new ChallengePlayer(context, *m_panel, this))
    , m_bar(new ChallengeBar(context, bar, *m_panel, this))
{
    context.document.addKind(QStringLiteral("exercise"), *this);
    context.task.addWidget(m_panel);
    const auto trigger = [this](const char* id) {
        return [this, id] { m_context.actions.trigger(QLatin1String(id)); };
    };
    m_undo = m_panel->addButton([] { return tr("Undo"); }, trigger("edit.undo"));
    m_panel->addButton([] { return tr("Start over"); }, [this] { restart(); });
    m_handIn = m_panel->addButton([] { return tr("Hand in…"); }, trigger("lessons.handIn"));
    m_previous = m_panel->addButton([] { return tr("Previous stop"); }, [this] { Q_EMIT previousWanted(); });
    m_edit = m_panel->addButton([] { return tr("Back to the editor"); }, trigger("lessons.edit"));
    m_next = m_panel->addButton([this] { return m_onward.isEmpty() ? tr("Next stop") : m_onward; },
                                [this] { Q_EMIT nextWanted(); });
    m_panel->moveToHead(m_next);
    ui::setKind(m_edit, "primary");
    connect(&context.session, &ui::Session::opened, this, [this] {
        forgetRun();
        m_rejection.clear();
    });
    connect(m_panel, &ExercisePanel::answered, &context.document, &Document::noteEdit);
    connect(m_panel, &ExercisePanel::answered, this, &ExercisePlayer::helpChanged);
    connect(m_panel, &ExercisePanel::questionsToggled, this, &ExercisePlayer::helpChanged);
    connect(m_panel, &ExercisePanel::questionsToggled, this, &ExercisePlayer::evaluate);
    connect(m_bar, &ChallengeBar::moved, this, &ExercisePlayer::evaluate);
    connect(m_bar, &ChallengeBar::nextWanted, this, &ExercisePlayer::nextWanted);
    connect(m_bar, &ChallengeBar::previousWanted, this, &ExercisePlayer::previousWanted);
    connect(m_challenge, &ChallengePlayer::messageChanged, this, &ExercisePlayer::evaluate);
    connect(&context.session, &ui::Session::refreshed, this, &ExercisePlayer::evaluate);
    connect(&context.keeper, &ClusterKeeper::leaving, this, &ExercisePlayer::keepAttempt);
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this, &ExercisePlayer::followBranches);
}

void ExercisePlayer::begin(raft::course::Assignment assignment, ui::branches::BranchId branch,
                           Purpose purpose, raft::course::Answers answers)
{
    Q_ASSERT(!isOn());
    m_assignment = std::move(assignment);
    m_purpose = purpose;
    m_wasSolved = false;
    m_status = {};
    m_goalWords.assign(m_assignment->exercise().goal.size(), {}); // The status is shown before retranslate().
    m_attempts = {branch};
    const std::string& path = m_assignment->scenario.path;
    m_file = path.empty() ? raft::files::Reservation() : raft::files::Reservation::forInput(path);
    m_panel->reset(std::move(answers));
    m_challenge->begin(*m_assignment);
    followBranches();
    if (purpose == Purpose::Solution)
        m_context.session.seekEvent(m_assignment->startEvent);
    retranslate();
    if (m_challenge->isOn())
        m_bar->begin(m_assignment->startEvent, purpose == Purpose::Attempt || purpose == Purpose::Preview);
}

WantedLayout ExercisePlayer::wantedLayout() const
{
    // The picture of a challenge needs the room, and its moves take the place of time.
    WantedLayout wanted =
        layoutOf(m_assignment->scenario,
                 m_challenge->isOn() ? WantedLayout::Timeline::Never : WantedLayout::Timeline::Always);
    wanted.hasTask = true;
    return wanted;
}

// It has the students' copy, so that a saved run gives no solution away. The moves are in the run.
QJsonObject ExercisePlayer::state() const
{
    const auto start = raft::course::submissionOf(
        *m_assignment, *m_context.keeper.branches().find(m_attempts.front())->trace, 0, m_panel->answers());
    return {{QStringLiteral("kind"), QStringLiteral("exercise")},
            {QStringLiteral("file"), referenceTo(m_assignment->scenario.path)},
            {QStringLiteral("submission"), QString::fromStdString(toJson(start))}};
}

// It goes on as a submission does, because it must not replace the attempt in the settings.
raft::Result<BackgroundWork::Finish> ExercisePlayer::prepareToResume(
    const QJsonObject& state, const ResumedRun& run, const BackgroundWork::Progress& /*progress*/)
{
    const auto start = raft::course::submissionFromJson(state[u"submission"].toString().toStdString());
    if (const auto fits = start ? checkRunsFromSeed(run) : start.error(); !fits)
        return fits.error();
    const auto assignment =
        raft::course::assignFor(*start, fileReferredToBy(state[u"file"]).value_or(start->exercise),
                                raft::course::normalizedId(start->student));
    if (!assignment)
        return assignment.error();
    return BackgroundWork::Finish([this, assignment, answers = start->answers] {
        begin(*assignment, m_context.keeper.branches().all().front().id, Purpose::Submission, answers);
    });
}

void ExercisePlayer::followEdit()
{
    m_rejection.clear(); // The student continues.
    m_kept = 0;
    keepAttempt();
}

// A submission ends where the goal is reached, so it lacks any later commands.
void ExercisePlayer::noteKept(const raft::course::Submission& attempt)
{
    m_kept = m_context.keeper.branches().current();
    for (const raft::cluster::Planned& each : m_context.keeper.lab()->schedule()) {
        if (each.byHand && !each.refused && each.events >= attempt.events && !isOfEnding(each.command))
            m_kept = 0;
    }
}

void ExercisePlayer::forgetRun()
{
    m_tracker.reset();
    m_lookAhead.cancel();
    m_failsByWaiting.reset();
}

void ExercisePlayer::setPlace(const QString& place, bool isOnPath, const QString& onward)
{
    m_place = place;
    m_isOnPath = isOnPath;
    if (std::exchange(m_onward, onward) != onward)
        m_panel->retranslate();
    if (isOn())
        evaluate();
}

void ExercisePlayer::setRejection(const std::string& reason)
{
    m_rejection = QString::fromStdString(reason);
    evaluate();
}

void ExercisePlayer::restart()
{
    if (!isShown())
        m_context.keeper.showBranch(m_attempts.back());
    m_context.undo.startOver(raft::course::startLab(*m_assignment));
    if (m_purpose == Purpose::Attempt)
        keptattempts::remove(*m_assignment);
    if (m_purpose == Purpose::Solution)
        m_purpose = &m_context.document.activity() == this ? Purpose::Attempt : Purpose::Preview;
    keepAttempt();
    showStatus();
    m_context.document.refresh();
    Q_EMIT helpChanged();
}

void ExercisePlayer::end()
{
    if (!isOn())
        return;
    keepAttempt();
    forgetRun();
    m_challenge->end();
    m_bar->end();
    m_isUnstored = false;
    m_assignment.reset();
    m_attempts.clear();
    m_file = {};
    Q_EMIT ended();
}

void ExercisePlayer::keepAttempt()
{
    const auto run = m_context.session.trace();
    if (!isShown() || m_purpose != Purpose::Attempt || !run)
        return;
    const auto attempt = raft::course::submissionOf(*m_assignment, *run, run->size(), m_panel->answers());
    const keptattempts::Outcome outcome = keptattempts::keep(*m_assignment, attempt);
    m_isUnstored = outcome == keptattempts::Outcome::Failed;
    if (outcome == keptattempts::Outcome::Kept)
        noteKept(attempt);
    if (m_isUnstored)
        m_context.warn(tr("Your attempt cannot be saved in %1. To keep it, save the run or hand it in.")
                           .arg(QSettings().fileName()));
}

bool ExercisePlayer::isShown() const
{
    return m_tracker.has_value();
}

// Someone who looks at the solution, or at a submission with the lecturer's copy, has nothing to find out.
bool ExercisePlayer::allowsWhy() const
{
    if (!isOn() || m_purpose == Purpose::Solution)
        return true;
    const raft::scenario::Exercise& exercise = m_assignment->exercise();
    return exercise.allowsWhy || (m_purpose == Purpose::Submission && !exercise.isForStudents);
}

// A question without a key stays open, because the student can still change the answer.
bool ExercisePlayer::withholdsAnswers() const
{
    if (allowsWhy())
        return false;
    const auto questions = raft::course::questionsOf(m_assignment->scenario);
    const ExercisePanel::Answers& answers = m_panel->answers();
    for (std::size_t i = 0; i < questions.size(); ++i) {
        if (!questions[i]->hasKey() || i >= answers.size() || answers[i].empty())
            return true;
    }
    return false;
}

bool ExercisePlayer::withholdsWhy() const
{
    return withholdsAnswers() || (!allowsWhy() && !m_wasSolved);
}

void ExercisePlayer::followBranches()
{
    const ui::branches::BranchTree& tree = m_context.keeper.branches();
    const auto isAttempt = [this](ui::branches::BranchId id) {
        return std::ranges::contains(m_attempts, id);
    };
    std::erase_if(m_attempts, [&tree](ui::branches::BranchId id) { return tree.find(id) == nullptr; });
    for (const ui::branches::Branch& branch : tree.all()) {
        if (!isAttempt(branch.id) && branch.forkEvent > 0 && isAttempt(branch.parent)
            && m_context.keeper.labOf(branch.id))
            m_attempts.push_back(branch.id);
    }
    if (m_attempts.empty())
        return end();
    m_grade.reset();
    if (!m_tracker && isAttempt(tree.current()))
        m_tracker.emplace(*m_assignment);
    evaluate();
    Q_EMIT commandsChanged();
}

// ------------------------------------------------------------ the goal

void ExercisePlayer::evaluate()
{
    if (!isOn())
        return;
    ui::Session& session = m_context.session;
    const GoalStatus before = std::exchange(
        m_status, isShown() ? m_tracker->statusAt(*session.trace(), session.state().n) : GoalStatus());
    if (m_status.isSolved && (!m_grade || before.event != m_status.event)) {
        // The grader has the last word, so that the window never promises more than the lecturer will see.
        m_grade =
            raft::course::grade(m_assignment->scenario,
                                raft::course::submissionOf(*m_assignment, *session.trace(), m_status.event));
        if (m_grade->verdict == raft::course::Verdict::Solved && m_purpose == Purpose::Attempt)
            Q_EMIT completed();
    }
    if (m_status.isSolved && !std::exchange(m_wasSolved, true))
        Q_EMIT helpChanged();
    if ((m_status.isSolved && !before.isSolved && !m_challenge->isOn())
        || (m_status.isOverLimit && !before.isOverLimit))
        session.pause();
    if (m_status.moves != before.moves || m_status.isOverLimit != before.isOverLimit)
        Q_EMIT session.policyChanged();
    lookAhead();
    using Phase = ChallengePlayer::Phase;
    const Phase reachable = m_bar->isAsking() ? Phase::Asking : Phase::Open;
    const Phase unsolved = isShown() && !deadEnd() ? reachable : Phase::Closed;
    m_challenge->follow(m_status.isSolved ? Phase::Solved : unsolved);
    showStatus();
}

void ExercisePlayer::lookAhead()
{
    if (!raft::course::awaitsOutcome(m_assignment->exercise(), m_status) || m_failsByWaiting
        || m_lookAhead.isBusy())
        return;
    m_lookAhead.start([this, assignment = *m_assignment, run = m_context.session.trace(),
                       n = m_status.event](const raft::Job::Context& job) -> raft::Job::Callback {
        const bool fails = raft::course::failsByWaiting(
            assignment, raft::course::submissionOf(assignment, *run, n), [&job] { return job.isCanceled(); });
        return [this, fails] {
            m_failsByWaiting = fails;
            showStatus();
        };
    });
}

std::optional<raft::course::DeadEnd> ExercisePlayer::deadEnd() const
{
    if (raft::course::awaitsOutcome(m_assignment->exercise(), m_status) && m_failsByWaiting.value_or(false))
        return raft::course::DeadEnd{raft::course::DeadEnd::Cause::NoMoves};
    return m_status.deadEnd;
}

// The preparation has the title for its caption, and the student's moves have headlines.
Footage ExercisePlayer::footage() const
{
    const raft::scenario::Scenario& scenario = m_assignment->scenario;
    Footage footage{m_context.session.trace(), m_context.session.liveEdge()};
    const std::uint64_t start = m_assignment->startEvent;
    const auto& moments = m_assignment->moments;
    footage.script.stagedUntil = start;
    footage.script.cards = {
        {std::min(start, footage.run->firstAtOrAfter(raft::Time(1)) - 1), {}, translated(scenario.title)},
        {start, m_assignment->startTime, translated(scenario.about),
         moments.empty() ? QString() : translated(moments.back().caption)}};
    footage.end = std::max(footage.end, m_assignment->startTime);
    addLogs(footage, scenario, moments);
    return footage;
}

QString ExercisePlayer::translated(const std::string& text) const
{
    return QString::fromStdString(m_assignment->filled(m_texts.of(text))).simplified();
}

void ExercisePlayer::retranslate()
{
    if (!isOn())
        return;
    const auto texts = spokenTexts(m_assignment->scenario);
    m_texts = texts ? *texts : raft::scenario::Texts();
    std::map<std::string, std::string> names;
    for (const auto& [name, node] : m_assignment->names)
        names[name.toString()] = node.toString();
    ExercisePanel::Sheet sheet;
    sheet.isChallenge = m_challenge->isOn();
    m_goalWords.clear();
    for (const raft::scenario::GoalPart& part : m_assignment->exercise().goal) {
        const std::array forms{QStringLiteral("%1"), tr("%1 (at some point)", "a part of a goal"),
                               tr("%1 (the whole time)", "a part of a goal")};
        const QString words =
            part.say.empty() ? wordsOf({part.that, {}, {}}, m_texts, names) : translated(part.say);
        sheet.goal << forms.at(static_cast<std::size_t>(part.when)).arg(words);
        m_goalWords.push_back(words.toStdString());
    }
    for (const std::string& hint : m_assignment->exercise().hints)
        sheet.hints << translated(hint);
    for (const raft::scenario::Question* question : raft::course::questionsOf(m_assignment->scenario))
        sheet.questions.push_back(toldQuestion(
            *question, [this](const std::string& text) { return translated(text); },
            m_assignment->nodesByName()));
    m_panel->setSheet(std::move(sheet));
    m_challenge->retranslate();
    m_commands->setAllowed(m_assignment->exercise().allow);
    evaluate();
    Q_EMIT commandsChanged();
}

// ------------------------------------------------------------ moves

QString ExercisePlayer::whyForbidden(const raft::cluster::Command& command) const
{
    return isShown() && m_context.session.playhead() < m_assignment->startTime
        ? wordsOfStart(m_assignment->startTime)
        : whyForbidden(command, m_status);
}

QString ExercisePlayer::whyForbidden(const raft::cluster::Command& command, const GoalStatus& status) const
{
    if (!isShown())
        return {};
    const raft::scenario::Exercise& exercise = m_assignment->exercise();
    if (raft::scenario::checkMove(exercise, command, status.moves))
        return {};
    if (raft::scenario::checkMove(exercise, command, 0))
        return tr("No moves are left. Undo one first.");
    const bool isAllowedUntimed =
        bool(raft::scenario::checkMove(exercise, raft::cluster::verbOf(command).blank(), 0));
    return isAllowedUntimed ? tr("This exercise does not allow timed faults.")
                            : tr("Not allowed in this exercise.");
}

bool ExercisePlayer::rejects(const std::vector<raft::cluster::Command>& commands)
{
    if (!isShown())
        return false;
    const ui::Session& session = m_context.session;
    const std::uint64_t n = session.isFollowing() ? session.trace()->size() : session.state().n;
    if (n < m_assignment->startEvent || session.playhead() < m_assignment->startTime) {
        m_context.warn(wordsOfStart(m_assignment->startTime));
        return true;
    }
    GoalStatus status = m_tracker->statusAt(*session.trace(), n);
    for (const raft::cluster::Command& command : commands) {
        if (const QString why = whyForbidden(command, status); !why.isEmpty()) {
            m_context.warn(why);
            return true;
        }
        status.moves += raft::scenario::moveKind(command).empty() ? 0U : 1U;
    }
    return false;
}

// ------------------------------------------------------------ handing in

std::optional<std::string> ExercisePlayer::askStudentId()
{
    constexpr int longest = 100;
    QString id = QSettings().value(studentSetting).toString();
    do {
        bool isGiven = false;
        id = QInputDialog::getText(&m_context.window, tr("Student ID"),
                                   tr("Enter your student ID or your name:"), QLineEdit::Normal, id, &isGiven)
                 .simplified()
                 .left(longest);
        if (!isGiven)
            return std::nullopt;
    } while (id.isEmpty());
    QSettings().setValue(studentSetting, id);
    return id.toStdString();
}

bool ExercisePlayer::confirmsHandIn(const raft::course::Submission& submission)
{
    QStringList remarks;
    if (const auto graded = raft::course::grade(m_assignment->scenario, submission);
        graded.verdict != raft::course::Verdict::Solved)
        remarks << tr("The exercise is not solved (%1).").arg(QString::fromStdString(graded.reason));
    if (std::ranges::any_of(submission.answers, &raft::scenario::Picks::empty)) {
        remarks << tr("You have not answered every question.");
        m_bar->isOn() ? m_bar->showOpenQuestion() : m_panel->showQuestions(true);
    }
    if (remarks.isEmpty())
        return true;
    remarks << tr("Hand in anyway?");
    return QMessageBox::question(&m_context.window, tr("Hand in"), remarks.join(QStringLiteral("\n\n")),
                                 QMessageBox::Yes | QMessageBox::No, QMessageBox::No)
        == QMessageBox::Yes;
}

// It takes the whole branch, wherever the playhead is.
void ExercisePlayer::handIn()
{
    m_context.session.pause();
    m_context.keeper.lab()->waitForCommands();
    const auto run = m_context.session.trace();
    raft::course::Submission submission =
        raft::course::submissionOf(*m_assignment, *run, run->size(), m_panel->answers());
    if (!confirmsHandIn(submission))
        return;
    if (!m_assignment->exercise().seedByStudent) { // Otherwise the ID chose the run, and must stay.
        const auto id = askStudentId();
        if (!id)
            return;
        submission.student = *id;
    }
    const QString name =
        fileNameFor(submission.exercise.title + ' ' + submission.student) + QLatin1String(".json");
    const QString path = askSavePath(&m_context.window, tr("Hand in"), name, tr("Submissions (*.json)"),
                                     {QStringLiteral(".json")});
    if (path.isEmpty())
        return;
    if (const auto written = raft::files::writeFile(path.toStdString(), raft::course::toJson(submission));
        !written) {
        QMessageBox::warning(
            &m_context.window, tr("Hand in"),
            tr("The submission was not saved: %1").arg(QString::fromStdString(written.error().message)));
        return;
    }
    m_context.say(tr("Saved %1. Send this file to your lecturer.").arg(path));
    if (m_context.session.trace() == run)
        noteKept(submission);
    m_context.document.refresh();
}

} // namespace app
