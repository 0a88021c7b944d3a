// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessoncontroller.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/panels.h"
#include "app/window/presenter.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/lessoneditor.h"
#include "app/window/scenarios/lessonplayer.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/scenariopictures.h"
#include "app/window/scenarios/syllabus.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/headline.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/why/whyview.h"

#include <QDockWidget>
#include <QMessageBox>
#include <QStatusBar>

#include <algorithm>

namespace app {

namespace {

constexpr QLatin1String learnAction("view.workspace.learn");

} // namespace

LessonController::LessonController(const WindowContext& context)
    : QObject(&context.window)
    , m_context(context)
    , m_syllabus(std::make_unique<Syllabus>())
    , m_lesson(new LessonPlayer(context, this))
    , m_exercise(new ExercisePlayer(context, this))
    , m_editor(new LessonEditor(context, this))
    , m_exporting(&context.window)
{
    const auto complete = [this] {
        if (isTellingAttempt() && !m_lesson->teller().story().passed)
            m_context.panels.show(QStringLiteral("why"));
        else if (!isTellingAttempt() && !m_editor->isOn())
            m_syllabus->completeCurrent();
    };
    connect(m_lesson, &LessonPlayer::completed, this, complete);
    connect(m_exercise, &ExercisePlayer::completed, this, complete);
    connect(m_lesson, &LessonPlayer::nextLessonWanted, this, [this] { goToNeighbor(1); });
    connect(m_lesson, &LessonPlayer::previousLessonWanted, this, [this] { goToNeighbor(-1); });
    connect(m_exercise, &ExercisePlayer::nextWanted, this, [this] { goToNeighbor(1); });
    connect(&m_lesson->teller(), &StoryTeller::ended, this, &LessonController::arrange);
    connect(m_exercise, &ExercisePlayer::ended, this, &LessonController::arrange);
    connect(m_editor, &LessonEditor::resumed, this, &LessonController::arrange);
    connect(m_editor, &LessonEditor::previewWanted, this, [this] {
        if (const auto lesson = m_editor->lesson())
            play(*lesson, {}, Entry::Preview);
    });
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::closeWanted, this, &LessonController::close);
    connect(&m_exercise->panel(), &ui::scenarios::LessonBar::closeWanted, this, &LessonController::close);
    connect(&m_editor->panel(), &ui::scenarios::LessonBar::closeWanted, this, &LessonController::close);
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::endingWanted, this,
            [this](const QString& variant) { play(Scenario(*playing()), variant, Entry::AtParting); });
    connect(&m_lesson->panel(), &ui::scenarios::StoryPanel::questionChanged, this, [this] {
        m_context.window.findChild<ui::WhyView*>()->setWithheld(hasOpenQuestion());
        Q_EMIT toolbarChanged();
    });
    connect(m_exercise, &ExercisePlayer::commandsChanged, this, &LessonController::toolbarChanged);
    connect(this, &LessonController::changed, this, &LessonController::toolbarChanged);
    makePresenter();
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
    Presenter::Stage stage;
    stage.stays = {m_context.panels.dock(QStringLiteral("time"))};
    stage.logs = m_context.panels.dock(QStringLiteral("logs"));
    stage.logsRoom = [this] { return m_logs.room(m_context.themes.theme()).toSize(); };
    stage.picture = &m_context.picture;
    stage.next = [this] { m_lesson->teller().isOn() ? m_lesson->next() : m_context.session.stepForward(); };
    stage.back = [this] { m_lesson->teller().isOn() ? m_lesson->previous() : m_context.session.stepBack(); };
    stage.layoutVersion = Panels::layoutVersion;
    stage.captions = {&m_lesson->panel(), &m_exercise->panel(), &m_editor->panel()};
    stage.home = &m_context.belowPicture;
    m_presenter = new Presenter(m_context.window, m_context.themes, std::move(stage));
    connect(m_presenter, &Presenter::changed, this, [this] {
        m_lesson->panel().setPresenting(isPresenting());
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
    connect(m_presenter, &Presenter::restored, this, &LessonController::arrangePanels);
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
    menu.action("lessons.introduction", "home")
        .words(QT_TRANSLATE_NOOP("app::actions", "Introduction to Raft"),
               QT_TRANSLATE_NOOP("app::actions", "Explains Raft from the beginning, in about ten minutes."))
        .does([this] { openScenario(QStringLiteral("00-intro-1-one-server"), {}); });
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
            ExercisePlayer::forgetAttempts();
        });
    menu.action("scenario.next", "player-skip-forward")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next caption"),
               QT_TRANSLATE_NOOP("app::actions", "Skips to the next caption of the lesson."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Right)})
        .unless(needsLesson)
        .separated()
        .does([this] { m_lesson->next(); });
    menu.action("scenario.previous", "player-skip-back")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous caption"),
               QT_TRANSLATE_NOOP("app::actions", "Returns to the previous caption of the lesson."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Left)})
        .unless(needsLesson)
        .does([this] { m_lesson->previous(); });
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
    ActionBuilder(m_context.actions, QStringLiteral("view"), "view.presenter", "presentation")
        .words(QT_TRANSLATE_NOOP("app::actions", "Presenter mode"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Shows the cluster, logs and caption full screen in large type. Works with "
                                 "a presentation remote; Esc exits."))
        .keys({QKeySequence(Qt::Key_F5)})
        .checkedIf([this] { return isPresenting(); })
        .does([this] { m_presenter->toggle(); });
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

bool LessonController::isOn() const
{
    return playing() != nullptr || m_editor->isOn();
}
bool LessonController::keepsWork() const
{
    return m_exercise->isOn() || m_editor->isOn();
}
bool LessonController::isPresenting() const
{
    return m_presenter->isOn();
}
bool LessonController::isGuided() const
{
    return m_lesson->teller().story().isGuided;
}
bool LessonController::hasOpenQuestion() const
{
    return m_lesson->panel().hasOpenQuestion();
}
ExerciseCommands* LessonController::exerciseCommands() const
{
    return m_exercise->isShown() ? &m_exercise->commands() : nullptr;
}
Footage LessonController::footage() const
{
    if (m_exercise->isShown())
        return m_exercise->footage();
    return m_lesson->teller().isOn() ? m_lesson->footage()
                                     : Footage{m_context.session.trace(), m_context.session.liveEdge()};
}
bool LessonController::wantsTimeline() const
{
    constexpr int tall = 760; // In a lower window, a lesson's picture needs the room.
    return isPresenting()
        || (isOn() && (m_editor->isOn() || m_exercise->isOn() || m_context.window.height() >= tall));
}
bool LessonController::dropsPlanOnFork() const
{
    return m_lesson->teller().isOn();
}
bool LessonController::returnTo(ui::branches::BranchId branch)
{
    return m_lesson->returnTo(branch);
}
std::optional<QString> LessonController::noViolation() const
{
    return m_lesson->teller().noViolation();
}

void LessonController::arrange()
{
    if (m_isSwitching)
        return;
    const std::array<std::pair<QWidget*, bool>, 4> bars{
        {{m_context.window.findChild<ui::Headline*>(), !isOn()},
         {&m_lesson->panel(), m_lesson->teller().isOn()},
         {&m_exercise->panel(), m_exercise->isOn()},
         {&m_editor->panel(), m_editor->isOn() && !playing()}}};
    for (const bool shows : {false, true}) { // Two at once would make a small window grow.
        for (const auto& [bar, isShown] : bars) {
            if (isShown == shows)
                bar->setVisible(shows);
        }
    }
    labelNeighbors();
    measureLogs();
    m_context.session.setCommandPolicy(
        {[this](const auto& command) { return m_exercise->whyForbidden(command); },
         [this](const auto& commands) {
             return m_exercise->rejects(commands) || m_lesson->takeTurn(commands);
         }});
    arrangePanels();
    m_context.actions.refresh();
    Q_EMIT changed();
}

void LessonController::labelNeighbors()
{
    // In presenter mode, Next leads through the variants.
    std::vector<ui::scenarios::Variant> endings;
    if (m_lesson->teller().isOn() && !m_editor->isOn() && !isTellingAttempt() && !isPresenting()) {
        endings = offerOf(*playing(), {}).variants;
        endings.front().title = tr("Standard", "the default variant of a lesson");
        const QString shown = QString::fromStdString(m_lesson->teller().player()->variant());
        std::erase_if(endings, [&shown](const auto& variant) { return variant.id == shown; });
    }
    m_lesson->panel().setEndings(std::move(endings));
    if (m_editor->isOn())
        m_lesson->panel().setNeighbors(false, tr("Back to the editor"));
    else if (isTellingAttempt())
        m_lesson->panel().setNeighbors(false, tr("See it on our nodes"));
    else if (m_lesson->teller().isOn())
        m_lesson->panel().setNeighbors(!m_syllabus->neighbor(-1).isEmpty(),
                                       !neighborVariant(1).isEmpty()           ? tr("Next variant")
                                           : m_syllabus->neighbor(1).isEmpty() ? tr("All lessons")
                                                                               : tr("Next lesson"));
}

std::vector<QDockWidget*> LessonController::wantedPanels() const
{
    using Ids = std::vector<std::string>;
    std::vector<QDockWidget*> wanted;
    for (const std::string& id : playing() ? playing()->panels.value_or(Ids{"logs"}) : Ids{"logs", "time"}) {
        if (QDockWidget* dock = m_context.panels.dock(QString::fromStdString(id)))
            wanted.push_back(dock);
    }
    return wanted;
}

// Logs that a lesson will fill have their room from its start, so that the nodes stay in place.
void LessonController::measureLogs()
{
    const raft::scenario::ScenarioPlayer* player = m_lesson->teller().player();
    const bool isKnown = isPresenting() && player != nullptr && player->expectedRun();
    m_logs = isKnown ? LogExtent::of(player->expectedRun(), player->moments()) : LogExtent();
    m_logs.include(m_context.session.state());
}

void LessonController::arrangePresenter()
{
    std::vector<QDockWidget*> wanted = wantedPanels();
    if (m_logs.isEmpty())
        std::erase(wanted, m_context.panels.dock(QStringLiteral("logs")));
    m_presenter->setPanels(wanted);
    m_context.panels.tabs().settleSoon();
}

// A lesson opens in Learn. When it ends, the workspace that it replaced returns, unless the user has chosen another.
void LessonController::arrangeWorkspace()
{
    ui::ActionRegistry& actions = m_context.actions;
    const bool wantsLearn = std::exchange(m_wantsLearn, false);
    if (playing() == nullptr)
        return leaveWorkspace();
    if (!wantsLearn || actions.spec(learnAction)->checked())
        return;
    for (const QString& id : actions.ids().filter(QStringLiteral("view.workspace."))) {
        if (actions.spec(id)->checked())
            m_workspaceBefore = id;
    }
    actions.trigger(learnAction);
}

void LessonController::leaveWorkspace()
{
    if (const QString before = std::exchange(m_workspaceBefore, {});
        !before.isEmpty() && m_context.actions.spec(learnAction)->checked())
        m_context.actions.trigger(before);
}

void LessonController::arrangePanels()
{
    arrangePresenter();
    if (isPresenting())
        return;
    arrangeWorkspace();
    const std::vector<QDockWidget*> wanted = wantedPanels();
    const QByteArray before = m_layoutBefore;
    restorePanels();
    if (isOn()) {
        m_layoutBefore = before.isEmpty() ? m_context.window.saveState(Panels::layoutVersion) : before;
    } else if (!before.isEmpty()) { // The sizes fit only once the timeline has given up its room.
        QTimer::singleShot(0, this, [this, before] {
            if (isOn() || isPresenting())
                return;
            m_context.window.restoreState(before, Panels::layoutVersion);
            m_context.panels.tabs().settleSoon();
            Q_EMIT changed();
        });
    }
    if (isGuided()) {
        // A beginner has not met the words in the top bar or the status bar either.
        std::vector<QWidget*> all{m_context.window.findChild<QWidget*>(QStringLiteral("topToolBar")),
                                  m_context.window.statusBar()};
        for (const Panels::Panel& panel : m_context.panels.all())
            all.push_back(panel.dock);
        for (QWidget* widget : all) {
            if (!widget->isHidden() && std::count(wanted.begin(), wanted.end(), widget) == 0) {
                m_hiddenPanels.push_back(widget);
                widget->hide();
            }
        }
    }
    // Of panels that share a place, the first ends up in front.
    for (auto dock = wanted.rbegin(); playing() && dock != wanted.rend(); ++dock) {
        if ((*dock)->isHidden())
            m_openedPanels.push_back(*dock);
        m_context.panels.show((*dock)->objectName());
    }
}

void LessonController::restorePanels()
{
    for (QWidget* widget : std::exchange(m_openedPanels, {}))
        widget->hide();
    for (QWidget* widget : std::exchange(m_hiddenPanels, {}))
        widget->show();
    if (const QByteArray before = std::exchange(m_layoutBefore, {}); !before.isEmpty() && !isPresenting())
        m_context.window.restoreState(before, Panels::layoutVersion);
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
        return m_editor->resume();
    if (!m_editor->mayEnd())
        return;
    const bool wasGuided = isGuided();
    m_editor->end();
    m_lesson->teller().end();
    m_exercise->end();
    if (wasGuided)
        Q_EMIT introductionClosed();
    arrange();
}

bool LessonController::mayClose()
{
    if (!m_editor->mayEnd())
        return false;
    m_exercise->keepAttempt();
    m_presenter->leave();
    restorePanels();
    leaveWorkspace();
    return true;
}

} // namespace app

#include "moc_lessoncontroller.cpp" // NOLINT(bugprone-suspicious-include)
