// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessoncontroller.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/footer.h"
#include "app/window/layout/ink.h"
#include "app/window/layout/panels.h"
#include "app/window/layout/presenter.h"
#include "app/window/layout/presenterline.h"
#include "app/window/layout/stage.h"
#include "app/window/scenarios/challengebar.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/firsttries.h"
#include "app/window/scenarios/harmcheck.h"
#include "app/window/scenarios/keptattempts.h"
#include "app/window/scenarios/lessoneditor.h"
#include "app/window/scenarios/lessonplayer.h"
#include "app/window/scenarios/quizplayer.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/scenariopictures.h"
#include "app/window/scenarios/syllabus.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/scenario/harm/game.h"
#include "raftcore/scenario/positionlesson.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/headline.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QDockWidget>
#include <QMessageBox>

#include <algorithm>

namespace app {

namespace {

constexpr QLatin1String askMeEnding("\nask me"); // No variant has this name.

} // namespace

LessonController::LessonController(const WindowContext& context)
    : QObject(&context.window)
    , m_context(context)
    , m_syllabus(std::make_unique<Syllabus>())
    , m_lesson(new LessonPlayer(context, this))
    , m_exercise(new ExercisePlayer(context, m_lesson->panel(), this))
    , m_editor(new LessonEditor(context, this))
    , m_quiz(new QuizPlayer(context, m_lesson->teller(), this))
    , m_exporting(&context.window)
    , m_preparing(&context.window)
{
    connectProgress();
    connectScore();
    connect(&bar(), &ui::scenarios::StoryPanel::nextWanted, this, &LessonController::nextInBar);
    connect(&bar(), &ui::scenarios::StoryPanel::previousWanted, this, &LessonController::previous);
    connect(&m_exercise->challengeBar(), &ChallengeBar::begun, this,
            [this] { m_lesson->setLead(LessonPlayer::Lead::Lesson); });
    connect(m_lesson, &LessonPlayer::nextLessonWanted, this, [this] { goToNeighbor(1); });
    connect(m_lesson, &LessonPlayer::previousLessonWanted, this, [this] { goToNeighbor(-1); });
    connect(m_exercise, &ExercisePlayer::previousWanted, this, [this] { goToNeighbor(-1); });
    connect(m_exercise, &ExercisePlayer::nextWanted, this, [this] { goToNeighbor(1); });
    const auto followEnd = [this](const Activity* player) { // It ends by itself when its branch is deleted.
        if (&m_context.document.activity() == player)
            m_context.document.setActivity(nullptr);
    };
    connect(&m_lesson->teller(), &StoryTeller::ended, this, [this, followEnd] { followEnd(m_lesson); });
    connect(m_exercise, &ExercisePlayer::ended, this, [this, followEnd] { followEnd(m_exercise); });
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::textHeightChanged, this,
            [this](int height) { m_context.headline.setHeight(m_lesson->teller().isOn() ? height : 0); });
    connect(&m_lesson->teller(), &StoryTeller::moved, this, &LessonController::showBars);
    connect(&context.comparison, &Comparison::changed, this, &LessonController::showBars);
    connect(&context.document, &Document::changed, this, &LessonController::arrange);
    connect(&context.document, &Document::replacing, &m_preparing, &BackgroundWork::giveUp);
    connect(m_lesson, &LessonPlayer::viewChanged, this, [this] {
        Q_EMIT viewChanged();
        if (isPresenting())
            arrangePresenter();
    });
    connect(m_lesson, &LessonPlayer::stageChanged, this, &LessonController::arrangeStage);
    connect(&context.stage, &Stage::changed, this, &LessonController::arrangePresenter);
    connect(m_editor, &LessonEditor::previewWanted, this, [this] {
        if (const auto lesson = m_editor->lesson())
            play(*lesson, {}, Entry::Preview);
    });
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::closeWanted, this, &LessonController::close);
    connect(&m_exercise->panel(), &ui::scenarios::LessonBar::closeWanted, this, &LessonController::close);
    connect(&m_editor->panel(), &ui::scenarios::LessonBar::closeWanted, this, &LessonController::close);
    connect(
        &m_lesson->panel(), &ui::scenarios::StoryPanel::endingWanted, this, [this](const QString& variant) {
            if (raft::harm::isRunOfVerdict(*playing())) {
                m_context.actions.trigger(QStringLiteral("cluster.trueRule"));
                return;
            }
            if (variant == askMeEnding) {
                play(Scenario(*playing()), {}, Entry::AskingMe);
                return;
            }
            // No name stands for other logs to practice with.
            play(variant.isEmpty() ? freshly(*playing()) : Scenario(*playing()), variant, Entry::AtParting);
        });
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::questionChanged, this,
            &LessonController::toolbarChanged);
    connect(m_lesson, &LessonPlayer::leadChanged, this, &LessonController::toolbarChanged);
    connect(m_exercise, &ExercisePlayer::commandsChanged, this, &LessonController::toolbarChanged);
    connect(m_exercise, &ExercisePlayer::helpChanged, this, &LessonController::toolbarChanged);
    connect(this, &LessonController::changed, this, &LessonController::toolbarChanged);
    connect(this, &LessonController::toolbarChanged, this, &LessonController::choicesChanged);
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::choicesChanged, this,
            &LessonController::choicesChanged);
    connect(m_quiz, &QuizPlayer::changed, this, &LessonController::showBars);
    connect(m_quiz, &QuizPlayer::changed, this, &LessonController::toolbarChanged);
    connect(m_quiz, &QuizPlayer::continueWanted, this, [this] {
        StoryTeller& teller = m_lesson->teller();
        if (m_context.session.isOnWay() || teller.position().awaitsMove)
            return;
        const bool hasNextCaption = teller.position().place == ui::scenarios::StoryPanel::Place::Story
            && teller.position().caption + 1 < std::ssize(teller.story().captions);
        hasNextCaption ? teller.playToNext() : m_context.session.play();
    });
    const auto* harm = new HarmCheck(context, this);
    connect(harm, &HarmCheck::runWanted, this, [this](const Scenario& run) {
        markPlaceInLesson();
        play(run, {}, Entry::AtParting);
    });
    connect(harm, &HarmCheck::lessonWanted, this, [this](raft::Rule rule) { openLesson(rule, true); });
    makePresenter();
    new Footer(context.window,
               {&m_presenter->line(), &m_lesson->panel(), &m_exercise->panel(), &m_editor->panel(),
                &m_quiz->panel()},
               this);
    declarePlayingActions();
    declareAuthoringActions();
}

LessonController::~LessonController()
{
    const QSignalBlocker blocker(m_context.session);
    m_context.session.setCommandPolicy({});
    delete m_presenter;
}

void LessonController::makePresenter()
{
    Presenter::Parts parts;
    parts.stays = {m_context.panels.dock(QStringLiteral("time"))};
    parts.logs = m_context.panels.dock(QStringLiteral("logs"));
    parts.logsRoom = [this] { return m_logs.room(m_context.themes.theme()).toSize(); };
    parts.next = [this] {
        if (m_exercise->challengeBar().isOn())
            m_context.actions.trigger(QStringLiteral("scenario.next")); // It never skips the challenge.
        else
            hasBar() || m_quiz->isShown() ? next() : m_context.session.stepForward();
    };
    parts.back = [this] { hasBar() ? previous() : m_context.session.stepBack(); };
    parts.captions = {&m_exercise->panel(), &m_editor->panel(), &m_quiz->panel()};
    parts.home = &m_context.task;
    m_presenter = new Presenter(m_context, std::move(parts));
    connect(&m_lesson->teller(), &StoryTeller::moved, this, [this, caption = -1]() mutable {
        if (const int now = m_lesson->teller().position().caption; std::exchange(caption, now) != now)
            m_presenter->ink().erase(); // Two captions may have the same instant.
    });
    connect(m_presenter, &Presenter::changed, this, [this] {
        m_lesson->panel().setPresenting(isPresenting());
        m_lesson->teller().setWaitsAtTurns(!isPresenting());
        m_quiz->panel().setPresenting(isPresenting());
        showBars();
        if (isPresenting()) {
            measureLogs();
            arrangePresenter();
            m_context.picture.setFocus();
        }
        labelNeighbors();
        m_context.panels.tabs().settleSoon();
        m_context.actions.refresh();
        Q_EMIT changed();
    });
    connect(&m_context.keeper, &ClusterKeeper::leaving, this, [this] {
        if (playing() == nullptr)
            m_logs = {};
    });
    connect(&m_context.session, &ui::Session::refreshed, this, [this] {
        if (isPresenting() && m_logs.include(m_context.session.state()))
            arrangePresenter();
    });
}

void LessonController::declarePlayingActions()
{
    const ActionMenu menu(m_context.actions, "lessons", QT_TRANSLATE_NOOP("app::actions", "&Lessons"));
    const Forbidden needsLesson = [this] {
        return m_lesson->teller().isOn() ? std::nullopt : std::optional(tr("No lesson is open."));
    };
    const Forbidden needsNoLesson = [this] {
        return isOn() ? std::optional(tr("End the lesson first.")) : std::nullopt;
    };
    const Forbidden needsBar = [this, needsLesson] { return hasBar() ? std::nullopt : needsLesson(); };
    ActionBuilder(m_context.actions, QStringLiteral("cluster"), "cluster.fromLogs", "table")
        .words(
            QT_TRANSLATE_NOOP("app::actions", "New from logs…"),
            QT_TRANSLATE_NOOP(
                "app::actions",
                "Tells whether given logs can occur, who can win an election, and which entries are safe."))
        .does([this] { askAboutLogs(); });
    menu.action("lessons.continue", "route")
        .words(QT_TRANSLATE_NOOP("app::actions", "Continue the course"),
               QT_TRANSLATE_NOOP(
                   "app::actions",
                   "Opens the lesson where you stopped, or the first one of the path through the course."))
        .title([this] { return m_syllabus->wayTo(m_syllabus->placeToContinue()); })
        .unless(needsNoLesson)
        .does([this] { continueCourse(false); });
    menu.action("lessons.last", "history")
        .words(QT_TRANSLATE_NOOP("app::actions", "Continue the last lesson"),
               QT_TRANSLATE_NOOP("app::actions", "Opens the lesson off the path where you stopped."))
        .title([this] {
            const Syllabus::Place place = m_syllabus->placeOffPath();
            return place.lesson.isEmpty() ? Tr::tr("Continue the last lesson") : m_syllabus->wayTo(place);
        })
        .unless(needsNoLesson)
        .unless([this] {
            return !m_syllabus->placeOffPath().lesson.isEmpty()
                ? std::nullopt
                : std::optional(tr("You have opened no lesson off the path."));
        })
        .does([this] { continueCourse(true); });
    menu.action("cluster.scenarios", "book")
        .words(
            QT_TRANSLATE_NOOP("app::actions", "Lessons…"),
            QT_TRANSLATE_NOOP(
                "app::actions",
                "Opens the guided lessons on elections, the paper's figures, and the purpose of each rule."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_E)})
        .does([this] { showGallery(); });
    menu.action("lessons.open", "folder-open")
        .words(QT_TRANSLATE_NOOP("app::actions", "Open lesson file…"),
               QT_TRANSLATE_NOOP("app::actions", "Opens a lesson, an exercise or a student's submission."))
        .does([this] { chooseFile(); });
    menu.action("lessons.resetProgress", "rotate")
        .words(QT_TRANSLATE_NOOP("app::actions", "Reset progress…"),
               QT_TRANSLATE_NOOP("app::actions", "Marks all lessons and exercises as not completed."))
        .does([this] {
            if (QMessageBox::question(
                    &m_context.window, tr("Reset progress"),
                    tr("Mark all lessons and exercises as not completed, and discard your attempts?"))
                != QMessageBox::Yes)
                return;
            Syllabus::forgetProgress();
            firsttries::forgetAll();
            keptattempts::removeAll();
            m_context.actions.retranslate();
        });
    menu.action("scenario.next", "player-skip-forward")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next caption"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Plays the lesson up to its next caption. A second press skips there."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Right)})
        .unless(needsBar)
        .unless([this] { // Only the button skips a challenge, so that nobody does it by accident.
            return m_exercise->challengeBar().awaitsMoves()
                ? std::optional(tr("Solve the challenge, or click Skip."))
                : std::nullopt;
        })
        .does([this] { next(); });
    menu.action("scenario.previous", "player-skip-back")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous caption"),
               QT_TRANSLATE_NOOP("app::actions", "Returns to the previous caption of the lesson."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Left)})
        .unless(needsBar)
        .does([this] { previous(); });
    menu.action("scenario.return", "arrow-back-up")
        .words(QT_TRANSLATE_NOOP("app::actions", "Back to the lesson"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Leaves your experiment, and returns to the caption where it began."))
        .keys({QKeySequence(Qt::Key_F4)})
        .unless(needsBar)
        .does([this] { backToLesson(); });
    menu.action("scenario.pauses", "hand-stop")
        .words(QT_TRANSLATE_NOOP("app::actions", "Pause at each caption"))
        .checkedIf([this] { return m_lesson->teller().stopsAtCaptions(); })
        .unless(needsLesson)
        .does([this] { m_lesson->teller().setStopsAtCaptions(!m_lesson->teller().stopsAtCaptions()); });
    menu.action("lessons.handIn", "send")
        .words(QT_TRANSLATE_NOOP("app::actions", "Hand in…"),
               QT_TRANSLATE_NOOP("app::actions", "Saves your moves and answers as a file for your lecturer."))
        .unless([this] {
            return m_exercise->isShown() ? std::nullopt : std::optional(tr("No exercise is open."));
        })
        .does([this] { m_exercise->handIn(); });
    menu.action("lessons.solution", "eye")
        .words(QT_TRANSLATE_NOOP("app::actions", "Show solution"),
               QT_TRANSLATE_NOOP("app::actions", "Replaces your attempt with the author's solution."))
        .unless([this]() -> std::optional<QString> {
            if (!m_exercise->isOn())
                return tr("No exercise is open.");
            const raft::scenario::Exercise& exercise = m_exercise->assignment().exercise();
            return exercise.solution.empty() && exercise.solutionSchedule.empty()
                ? std::optional(tr("This copy has no solution."))
                : std::nullopt;
        })
        .does([this] { showSolution(); });
    menu.action("scenario.end", "x")
        .words(QT_TRANSLATE_NOOP("app::actions", "End lesson"),
               QT_TRANSLATE_NOOP("app::actions", "Closes the captions and keeps the cluster."))
        .unless([this, needsLesson] { return isOn() ? std::nullopt : needsLesson(); })
        .does([this] { close(); });
}

// ------------------------------------------------------------ the window

const raft::scenario::Scenario* LessonController::playing() const
{
    if (m_exercise->isOn())
        return &m_exercise->assignment().scenario;
    return m_lesson->teller().isOn() ? &m_lesson->teller().player()->scenario() : nullptr;
}

bool LessonController::isTellingAttempt() const
{
    return m_lesson->teller().isOn() && m_lesson->teller().lab() == nullptr;
}

bool LessonController::isOfCourse() const
{
    return !m_editor->isOn() && !isTellingAttempt() && !raft::scenario::isLessonOfPosition(*playing())
        && !raft::harm::isRunOfVerdict(*playing());
}

const raft::course::Lesson* LessonController::stop() const
{
    return playing() != nullptr && isOfCourse() && m_syllabus->isCurrent(*playing()) ? m_syllabus->stop()
                                                                                     : nullptr;
}

bool LessonController::isAtSelfPacedStop() const
{
    const raft::course::Lesson* played = stop();
    return played != nullptr && played->introduces;
}

bool LessonController::isRefuting() const
{
    const raft::scenario::ScenarioPlayer* player = m_lesson->teller().player();
    return player != nullptr && player->scenario().stepThatPlays(player->variant());
}

bool LessonController::isOn() const
{
    return playing() != nullptr || m_editor->isOn();
}
bool LessonController::isPresenting() const
{
    return m_presenter->isOn();
}
bool LessonController::lessonLeads() const
{
    return hasBar() && m_lesson->lead() == LessonPlayer::Lead::Lesson;
}
bool LessonController::hasBar() const
{
    return m_lesson->teller().isOn() || m_exercise->challengeBar().isOn();
}
QString LessonController::entryOfTurn() const
{
    return m_lesson->turnHint().value_or(TurnHint()).entry;
}
bool LessonController::isGuided() const
{
    return m_lesson->teller().story().isGuided;
}
bool LessonController::keepsToKnownWords() const
{
    return lessonLeads() && isAtSelfPacedStop();
}
bool LessonController::hasOpenQuestion() const
{
    return m_quiz->isShown() ? m_quiz->hasOpenQuestion() : m_lesson->panel().hasOpenQuestion();
}

bool LessonController::withholdsAnswer() const
{
    return hasOpenQuestion() || (m_lesson->teller().isOn() && m_lesson->panel().withholdsAnswer())
        || m_exercise->withholdsAnswers();
}

bool LessonController::withholdsWhy() const
{
    return m_exercise->withholdsWhy();
}

ui::Choices LessonController::choices() const
{
    if (hasBar())
        return bar().choices();
    return m_exercise->isOn() ? m_exercise->panel().choices() : ui::Choices();
}

ui::scenarios::StoryPanel& LessonController::bar() const
{
    return m_lesson->panel();
}

bool LessonController::isAsking() const
{
    return m_quiz->isOn();
}

void LessonController::next()
{
    m_quiz->isShown() ? m_quiz->next() : nextInBar();
}
void LessonController::nextInBar()
{
    m_exercise->isOn() ? m_exercise->challengeBar().next() : m_lesson->next();
}
void LessonController::previous()
{
    m_exercise->isOn() ? m_exercise->challengeBar().previous() : m_lesson->previous();
}
ExerciseCommands* LessonController::exerciseCommands() const
{
    return m_exercise->isShown() ? &m_exercise->commands() : nullptr;
}
const raft::scenario::ScenarioPlayer* LessonController::lessonPlayer() const
{
    return m_lesson->teller().player();
}
Footage LessonController::footage() const
{
    if (m_exercise->isShown())
        return m_exercise->footage();
    return m_lesson->teller().isOn() ? m_lesson->footage()
                                     : Footage{m_context.session.trace(), m_context.session.liveEdge()};
}
bool LessonController::isDraft(ui::branches::BranchId branch) const
{
    return m_editor->isDraft(branch);
}
bool LessonController::dropsPlanOnFork() const
{
    return m_lesson->teller().isOn();
}
bool LessonController::returnTo(ui::branches::BranchId branch)
{
    return m_lesson->returnTo(branch);
}

void LessonController::showBars()
{
    // In a comparison, the headline would tell only of the left picture.
    const bool isExperimenting =
        m_lesson->teller().position().place != ui::scenarios::StoryPanel::Place::Story;
    const bool tellsLesson = hasBar();
    const bool asksClass = isPresenting() && m_quiz->isShown(); // Presenter mode has room for one bar.
    const bool narrates = (!tellsLesson || isExperimenting) && !m_context.comparison.isOn() && !asksClass;
    const bool edits = m_editor->isOn() && !playing();
    const bool asks =
        m_quiz->isShown() || (m_quiz->isOn() && !isPresenting() && !m_exercise->isOn() && !edits);
    // A challenge takes no moves during a comparison, and a projector has no room to spare.
    const bool hidesMoves = isPresenting() && tellsLesson && m_context.comparison.isOn();
    if (!tellsLesson)
        m_context.headline.setHeight(0);
    const bool narratesInBar = narrates && tellsLesson;
    m_lesson->panel().setNarrator(narratesInBar ? &m_context.headline : nullptr);
    if (!narratesInBar && m_context.belowPicture.indexOf(&m_context.headline) < 0)
        m_context.belowPicture.addWidget(&m_context.headline);
    m_lesson->panel().setEnabled(!m_quiz->isShown());
    m_presenter->line().setOffScript(isExperimenting || hasInterruptedLesson());
    const std::array<std::pair<QWidget*, bool>, 5> bars{
        {{&m_context.headline, narrates},
         {&m_lesson->panel(), tellsLesson && !asksClass},
         {&m_exercise->panel(), m_exercise->isOn() && !asks && !hidesMoves},
         {&m_editor->panel(), edits && !asks},
         {&m_quiz->panel(), asks}}};
    for (const bool shows : {false, true}) { // Two at once would make a small window grow.
        for (const auto& [bar, isShown] : bars) {
            if (isShown == shows)
                bar->setVisible(shows);
        }
    }
}

void LessonController::arrange()
{
    m_preparing.giveUp();
    showBars();
    labelNeighbors();
    measureLogs();
    m_context.session.setCommandPolicy(
        {[this](const auto& command) { return m_exercise->whyForbidden(command); },
         [this](const auto& commands) {
             return m_exercise->rejects(commands) || m_lesson->takeTurn(commands);
         }});
    arrangeStage();
    arrangePresenter();
    m_context.actions.retranslate();
    m_context.actions.refresh();
    Q_EMIT changed();
}

void LessonController::labelNeighbors()
{
    // In presenter mode, Next leads through the variants.
    std::vector<ui::scenarios::Variant> endings;
    if (m_lesson->teller().isOn() && !m_editor->isOn() && !isTellingAttempt() && !isPresenting()
        && !isRefuting()) {
        endings = offerOf(*playing(), {}).variants;
        endings.front().title = tr("Standard", "the default variant of a lesson");
        const QString shown = QString::fromStdString(m_lesson->teller().player()->variant());
        std::erase_if(endings, [&shown](const auto& variant) { return variant.id == shown; });
        if (isAtSelfPacedStop()) // Their titles have words that the path does not explain.
            endings.clear();
        const auto isIdle = [](const raft::scenario::Step& step) { return step.commands.empty(); };
        if (playing()->isPractice)
            endings.push_back({{}, tr("Other logs"), {}, {}});
        else if (stop() != nullptr && !isGuided() && neighborVariant(1).isEmpty()
                 && !std::ranges::all_of(playing()->steps, isIdle))
            endings.push_back({askMeEnding, tr("Again with Ask me"), {}, {}});
        if (raft::harm::isRunOfVerdict(*playing()))
            endings = {{{}, tr("Compare with the true rule"), {}, {}}};
    }
    m_lesson->panel().setEndings(std::move(endings));
    const QString place = playing() != nullptr && isOfCourse() && m_syllabus->isCurrent(*playing())
        ? m_syllabus->standing()
        : QString();
    m_lesson->panel().setPlace(place);
    m_exercise->setPlace(place, stop() != nullptr, m_exercise->isOn() ? onwardInCourse() : QString());
    showScore();
    if (m_exercise->isOn() && m_exercise->purpose() == ExercisePlayer::Purpose::Submission)
        m_lesson->panel().setNeighbors(false, {});
    else if (isRefuting())
        m_lesson->panel().setNeighbors(false, tr("Back to the question"));
    else if (m_editor->isOn())
        m_lesson->panel().setNeighbors(false, tr("Back to the editor"));
    else if (isTellingAttempt())
        m_lesson->panel().setNeighbors(false, tr("See it on our nodes"));
    else if (m_lesson->teller().isOn() && !isOfCourse())
        m_lesson->panel().setNeighbors(false,
                                       m_bookmark ? tr("Return to the lesson")
                                           : raft::harm::isRunOfVerdict(*playing()) ? tr("All lessons")
                                                                                    : tr("Edit the logs"));
    else if (hasBar())
        m_lesson->panel().setNeighbors(m_syllabus->current().returnsTo.isEmpty()
                                           && !m_syllabus->neighbor(-1).isEmpty(),
                                       onwardInCourse());
}

QString LessonController::onwardInCourse() const
{
    const bool isOnPath = stop() != nullptr;
    if (!neighborVariant(1).isEmpty())
        return isOnPath ? tr("The other ending") : tr("Next variant");
    if (!m_syllabus->current().returnsTo.isEmpty())
        return tr("Back to the score");
    if (m_syllabus->neighbor(1).isEmpty())
        return isOnPath ? tr("End of the path") : tr("All lessons");
    return isOnPath ? tr("Next stop") : tr("Next lesson");
}

// Logs that a lesson will fill have their room from its start, so that the nodes stay in place.
void LessonController::measureLogs()
{
    const raft::scenario::ScenarioPlayer* player = m_lesson->teller().player();
    const bool isKnown = isPresenting() && player != nullptr && player->expectedRun();
    m_logs = isKnown ? LogExtent::of(player->expectedRun(), player->moments()) : LogExtent();
    m_logs.include(m_context.session.state());
}

// An exercise starts on the cluster, where most moves are made.
void LessonController::arrangeStage()
{
    std::optional<Stage::View> wanted;
    if (m_lesson->teller().isOn())
        wanted = m_lesson->wantedStage();
    else if (m_exercise->isOn())
        wanted = Stage::View::Cluster;
    m_context.stage.setWanted(wanted);
}

void LessonController::arrangePresenter()
{
    if (m_context.stage.shown() != Stage::View::Cluster) // It fills the screen.
        return m_presenter->setPanels({});
    const QStringList usual{QStringLiteral("logs"), QStringLiteral("time")};
    std::vector<QDockWidget*> wanted;
    for (const QString& id : m_context.document.activity().wantedLayout().panels.value_or(usual)) {
        // Logs and Votes share one place.
        const bool isSideView = id == u"logs" || id == u"votes";
        const bool showsVotes = isSideView && m_context.document.activity().wantedView() == u"votes";
        QDockWidget* dock = m_context.panels.dock(showsVotes       ? QStringLiteral("votes")
                                                      : isSideView ? QStringLiteral("logs")
                                                                   : id);
        if (dock != nullptr && (!isSideView || showsVotes || !m_logs.isEmpty())
            && !std::ranges::contains(wanted, dock))
            wanted.push_back(dock);
    }
    m_presenter->setPanels(wanted);
    m_context.panels.tabs().settleSoon();
}

void LessonController::retranslate()
{
    m_syllabus->reload();
    m_lesson->teller().retell();
    m_exercise->retranslate();
    m_editor->refresh();
    labelNeighbors();
    if (m_pictures)
        m_pictures->drawAnew();
}

void LessonController::close()
{
    if (m_editor->isOn() && playing())
        return m_editor->returnToDraft();
    if (isGuided())
        Q_EMIT introductionClosed();
    else if (m_context.document.mayEndActivity())
        endActivity();
}

// Without its moves, a cluster of Break it would stand still, so it gets ordinary timers. That is no work of the user's.
void LessonController::endActivity()
{
    m_context.document.setActivity(nullptr);
    if (!ui::scene::isPlayedByMoves(m_context.session.state()))
        return;
    for (const ui::branches::Branch& branch : m_context.keeper.branches().all()) {
        if (const auto lab = m_context.keeper.labOf(branch.id))
            lab->submitAction(raft::harm::commandsAfterMoves());
    }
    m_context.session.follow();
    m_context.session.play();
}

} // namespace app
