// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessonplayer.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "app/window/scenarios/lessonactivity.h"
#include "app/window/scenarios/lessonlogs.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/spotlight.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/practice.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/scenarios/sheet.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QContextMenuEvent>
#include <QCoreApplication>
#include <QMainWindow>

#include <algorithm>

namespace app {

using ui::scenarios::StoryPanel;

LessonPlayer::LessonPlayer(const WindowContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_teller(context.session, this)
    , m_panel(new StoryPanel(context.themes, &context.window))
    , m_sheet(new ui::scenarios::Sheet(context.themes, context.picture))
    , m_scoreCard(new ui::scenarios::ScoreCard(context.themes, context.picture))
{
    context.document.addKind(QStringLiteral("lesson"), *this);
    m_panel->hide();
    declareMoveAction();
    m_teller.setWaitsAtTurns(true);
    connect(&m_teller, &StoryTeller::heldAtTurn, this, &LessonPlayer::remindOfTurn);
    connect(m_panel, &StoryPanel::judged, this, [this](bool isRight) {
        if (m_teller.isOn())
            Q_EMIT answered(isRight);
    });
    connect(m_panel, &StoryPanel::taskWanted, this, &LessonPlayer::turn);
    connect(&context.session, &ui::Session::refreshed, this, &LessonPlayer::showStep);
    connect(&context.session, &ui::Session::transportChanged, this, &LessonPlayer::showStep);
    connect(&context.session, &ui::Session::viewpointChanged, this, &LessonPlayer::showStep);
    connect(m_panel, &StoryPanel::takeOverWanted, this, [this] { setLead(Lead::Student); });
    connect(m_panel, &StoryPanel::backToStoryWanted, this, &LessonPlayer::backToLesson);
    // The lesson moves the clock too, so only the action tells that the student did it.
    connect(&context.actions, &ui::ActionRegistry::triggered, this, [this](const QString& id) {
        if (id.startsWith(u"run."))
            setLead(Lead::Student);
    });
    connect(&context.comparison, &Comparison::changed, this, [this] {
        if (m_context.comparison.isOn() && m_teller.isOn())
            setLead(Lead::Student);
    });
    connect(&m_teller, &StoryTeller::moved, this, &LessonPlayer::showPosition);
    connect(&m_teller, &StoryTeller::ended, this, [this] {
        m_score.clear();
        m_panel->setStory({});
        showHint();
        showSpotlight();
    });
    connect(&m_teller, &StoryTeller::begun, this, [this] {
        m_choice = {};
        m_stageChoice = {};
        m_context.session.seeAs({});
        m_panel->setStory(m_teller.story());
        setLead(m_context.comparison.isOn() ? Lead::Student : Lead::Lesson);
        showSpotlight();
    });
    connect(m_panel, &StoryPanel::questionChanged, this, &LessonPlayer::showSpotlight);
    connect(this, &LessonPlayer::answered, this, &LessonPlayer::showPosition, Qt::QueuedConnection);
    connect(&m_teller, &StoryTeller::retold, this, [this] {
        m_panel->retell(m_teller.story());
        showHint();
        showSpotlight();
    });
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this, &LessonPlayer::followBranches);
    connect(&context.session, &ui::Session::submitted, this,
            [this](const std::vector<raft::cluster::Command>& commands) {
                // The fork's clock starts after the command, which thus acts at the instant that the user saw.
                if (!std::ranges::all_of(commands, raft::cluster::isOfTheClock)
                    && std::exchange(m_playsFork, false) && m_teller.isOn()) {
                    m_context.session.setRate(raft::cluster::LabCluster::Pace().rate);
                    m_context.session.play();
                }
            });
}

LessonPlayer::~LessonPlayer()
{
    Spotlight().showIn(m_context);
}

void LessonPlayer::declareMoveAction()
{
    const auto task = [this] {
        return turnHint()
            ? m_teller.story().captions[static_cast<std::size_t>(m_teller.position().caption)].task
            : tr("Make the lesson's move");
    };
    ActionBuilder(m_context.actions, QStringLiteral("node"), TurnHint::ownAction.data(), "player-play")
        .title(task)
        .hiddenInPalette()
        .unless([this] {
            const std::optional<TurnHint> hint = turnHint();
            return hint && hint->action == TurnHint::ownAction
                ? std::nullopt
                : std::optional(tr("No lesson asks for such a move."));
        })
        .does([this] { turn(); });
    m_context.picture.prependToNodeMenu(TurnHint::ownAction);
}

void LessonPlayer::begin(std::unique_ptr<raft::scenario::ScenarioPlayer> player,
                         ui::branches::BranchId branch, std::optional<int> continuesAt)
{
    m_branch = branch;
    m_teller.begin(std::move(player), m_context.keeper.labOf(branch), continuesAt);
}

// The lesson cannot lead in a run that its captions do not describe.
void LessonPlayer::setLead(Lead lead)
{
    if (m_teller.position().place != StoryPanel::Place::Story)
        lead = Lead::Student;
    if (std::exchange(m_lead, lead) == lead)
        return;
    m_panel->setLead(lead);
    showSpotlight();
    Q_EMIT leadChanged();
}

WantedLayout LessonPlayer::wantedLayout() const
{
    WantedLayout wanted = layoutOf(m_teller.player()->scenario(), WantedLayout::Timeline::IfThereIsRoom);
    wanted.hidesTheRest = true;
    return wanted;
}

// The lesson's own branch holds no work, unless a comparison has passed a command to it.
bool LessonPlayer::keepsCommandsOf(ui::branches::BranchId branch) const
{
    return m_teller.lab() != nullptr && branch == m_branch && m_context.keeper.branches().size() == 1
        && std::ranges::none_of(m_teller.lab()->schedule(), &raft::cluster::Planned::byHand);
}

QJsonObject LessonPlayer::state() const
{
    if (m_teller.lab() == nullptr) // An attempt at an exam is narrated from its recording.
        return {};
    const raft::scenario::ScenarioPlayer& player = *m_teller.player();
    return {{QStringLiteral("kind"), QStringLiteral("lesson")},
            {QStringLiteral("file"), referenceTo(player.scenario().path)},
            {QStringLiteral("scenario"), QString::fromStdString(toJson(player.scenario()))},
            {QStringLiteral("variant"), QString::fromStdString(player.variant())},
            {QStringLiteral("formerQuestions"), player.scenario().hasFormerQuestions},
            {QStringLiteral("caption"), m_teller.position().caption}};
}

raft::Result<BackgroundWork::Finish> LessonPlayer::prepareToResume(const QJsonObject& state,
                                                                   const ResumedRun& run,
                                                                   const BackgroundWork::Progress& progress)
{
    auto lesson = raft::scenario::fromJson(state[u"scenario"].toString().toStdString());
    if (const auto fits = lesson ? checkRunsFromSeed(run) : lesson.error(); !fits)
        return fits.error();
    if (const auto file = fileReferredToBy(state[u"file"])) // The translations lie beside it.
        lesson->path = file->path;
    if (lesson->isPractice
        && state[u"formerQuestions"].toBool(true)) // Release 0.6.0 did not write this member.
        *lesson = raft::scenario::drawFormerPractice(*lesson, lesson->cluster.seed);
    auto made = raft::scenario::ScenarioPlayer::prepare(*lesson, state[u"variant"].toString().toStdString(),
                                                        progress);
    if (!made)
        return made.error();
    (*made)->moveToThread(thread());
    return BackgroundWork::Finish([this, caption = state[u"caption"].toInt(),
                                   player = std::make_shared<decltype(made)>(std::move(made))] {
        begin(std::move(**player), m_context.keeper.branches().all().front().id, caption);
    });
}

void LessonPlayer::followBranches()
{
    if (m_teller.lab() != nullptr && m_context.keeper.labOf(m_branch).get() != m_teller.lab())
        m_teller.end();
}

const raft::scenario::Moment* LessonPlayer::moment() const
{
    if (!m_teller.isOn() || m_teller.story().words == 0)
        return nullptr;
    const int caption = std::clamp(m_teller.position().caption, 0, m_teller.story().words - 1);
    return &m_teller.player()->moments()[static_cast<std::size_t>(caption)];
}

void LessonPlayer::showSpotlight()
{
    const StoryTeller::Position position = m_teller.position();
    Spotlight spotlight = moment() ? Spotlight::of(*moment()) : Spotlight();
    spotlight.isInLesson = m_teller.isOn() && position.place == StoryPanel::Place::Story;
    const bool isAtCaption = spotlight.isInLesson && !position.hasLeftCaption && !position.isRunning;
    if (!isAtCaption)
        spotlight = {.parts = spotlight.parts, .isInLesson = spotlight.isInLesson};
    spotlight.isAsking = m_panel->withholdsAnswer();
    spotlight.hidesRemarks = m_teller.isSelfPaced() && m_lead == Lead::Lesson;
    spotlight.showIn(m_context);
    const auto caption = static_cast<std::size_t>(position.caption);
    m_sheet->setLists(isAtCaption && m_lead == Lead::Lesson && caption < m_teller.story().captions.size()
                          ? m_teller.story().captions[caption].sheet
                          : ui::scenarios::Sheet::Lists());
    m_scoreCard->setScore(showsScore() ? m_score : ui::scenarios::Score());
    showViewpoint();
    showStage();
    if (const QString view = wantedView(); std::exchange(m_view, view) != view)
        Q_EMIT viewChanged();
}

void LessonPlayer::setScore(ui::scenarios::Score score)
{
    if (std::exchange(m_score, std::move(score)) != m_score)
        showSpotlight();
}

bool LessonPlayer::showsScore() const
{
    const StoryTeller::Position position = m_teller.position();
    return !m_score.empty() && position.place == StoryPanel::Place::Story && m_lead == Lead::Lesson
        && position.caption + 1 >= m_teller.story().words && !m_panel->hasOpenQuestion();
}

std::optional<TurnHint> LessonPlayer::turnHint() const
{
    const raft::scenario::Moment* now = moment();
    const StoryTeller::Position position = m_teller.position();
    if (now == nullptr || position.place != StoryPanel::Place::Story || position.hasLeftCaption
        || position.caption >= std::ssize(m_teller.story().captions)
        || m_teller.story().captions[static_cast<std::size_t>(position.caption)].task.isEmpty())
        return std::nullopt;
    return TurnHint::of(now->commands, m_context.session.state());
}

void LessonPlayer::showHint()
{
    const std::optional<TurnHint> hint = turnHint();
    m_panel->setHint(hint ? hint->words(m_context.actions) : QString());
    // A finger has no right button, so a plain click opens a node's menu while the hint speaks of one.
    const auto openMenu = [this](const raft::NodeId& node) {
        m_context.session.select(ui::NodeRef{node});
        QCoreApplication::postEvent(&m_context.picture,
                                    new QContextMenuEvent(QContextMenuEvent::Keyboard, {}, {}));
    };
    if (hint && !hint->node.isEmpty() && !m_panel->isPresenting())
        m_context.picture.setNodePicker(openMenu);
    else
        m_context.picture.setNodePicker({});
}

void LessonPlayer::remindOfTurn()
{
    m_context.say(tr("It is your turn. Make your move, or click Show me."));
    connect(&m_teller, &StoryTeller::moved, this, [this] { m_context.say({}); }, Qt::SingleShotConnection);
}

QString LessonPlayer::wantedView() const
{
    if (!m_teller.isOn())
        return {};
    return moment() != nullptr && !moment()->view.empty() ? QString::fromStdString(moment()->view)
                                                          : Activity::wantedView();
}

// The way to a caption already has its viewpoint. The student may choose another, until the caption comes.
void LessonPlayer::showViewpoint()
{
    const StoryTeller::Position position = m_teller.position();
    if (m_teller.isOn() && position.place != StoryPanel::Place::Story)
        return;
    const int ahead = position.caption + (position.hasLeftCaption ? 1 : 0);
    const bool isTold = m_teller.isOn() && ahead >= 0 && ahead < m_teller.story().words;
    const raft::NodeId wanted =
        isTold ? m_teller.player()->moments()[static_cast<std::size_t>(ahead)].seeAs : raft::NodeId();
    const std::pair choice(wanted, !wanted.isEmpty() && !position.hasLeftCaption);
    if (std::exchange(m_choice, choice) != choice)
        m_context.session.seeAs(wanted);
}

// The way to a caption already has its view. A sheet lies on the picture, so it needs the cluster there.
void LessonPlayer::showStage()
{
    const StoryTeller::Position position = m_teller.position();
    if (moment() == nullptr || position.place != StoryPanel::Place::Story)
        return;
    // The nodes start at the instant of an opening caption, which does not yet lead away from it.
    const auto caption = static_cast<std::size_t>(position.caption);
    const bool isAtItsInstant = caption < m_teller.story().captions.size() && !m_context.session.isOnWay()
        && m_context.session.playhead() == m_teller.story().captions[caption].at;
    const int ahead = position.caption + (position.hasLeftCaption && !isAtItsInstant ? 1 : 0);
    const raft::scenario::ScenarioPlayer& player = *m_teller.player();
    const raft::scenario::Moment& told =
        player.moments()[static_cast<std::size_t>(std::clamp(ahead, 0, m_teller.story().words - 1))];
    const bool hasSheet =
        showsScore() || (ahead < m_teller.story().words && !player.stepOf(told).sheet.empty());
    const Stage::View view = told.stage.empty()
        ? Stage::ofFormerPanels(player.scenario().panels.value_or(std::vector<std::string>()))
        : Stage::named(QString::fromStdString(told.stage));
    const std::pair choice(hasSheet ? Stage::View::Cluster : view, hasSheet);
    if (std::exchange(m_stageChoice, choice) != choice)
        Q_EMIT stageChanged();
}

QString LessonPlayer::lessonToReview() const
{
    const raft::scenario::ScenarioPlayer& player = *m_teller.player();
    const auto* question =
        moment() != nullptr ? questionOf(player.stepOf(*moment()), player.variant()) : nullptr;
    return question != nullptr ? QString::fromStdString(question->review) : QString();
}

// The lesson's own run is filmed whole, however far it has been played. A learner's run has the captions up to its fork.
Footage LessonPlayer::footage() const
{
    const raft::scenario::ScenarioPlayer& player = *m_teller.player();
    Footage footage{m_context.session.trace(), m_context.session.liveEdge()};
    if (m_teller.story().words <= 1 && !player.scenario().cluster.schedule.empty())
        return footage; // This is a saved run, whose commands a person gave.
    std::uint64_t stagedUntil = std::numeric_limits<std::uint64_t>::max();
    const StoryPanel::Place place = m_teller.position().place;
    if (place == StoryPanel::Place::OwnRun) {
        stagedUntil = player.followedTo();
    } else if (place == StoryPanel::Place::OtherBranch) {
        const ui::branches::BranchTree& tree = m_context.keeper.branches();
        const ui::branches::Branch* branch = tree.find(tree.current());
        for (; branch != nullptr && branch->id != m_branch; branch = tree.find(branch->parent))
            stagedUntil = std::min(stagedUntil, branch->forkEvent);
        if (branch == nullptr || stagedUntil == 0)
            return footage;
    } else if (player.expectedRun()) {
        footage = {player.expectedRun(), m_teller.story().captions.back().at};
    }
    addCaptions(footage, player, m_teller.story(), stagedUntil);
    addLogs(footage, player.scenario(), player.moments());
    return footage;
}

void LessonPlayer::showPosition()
{
    if (!m_teller.isOn())
        return;
    const StoryTeller::Position position = m_teller.position();
    const bool isAtCaption = position.place == StoryPanel::Place::Story && position.caption >= 0;
    m_panel->setPosition(position);
    showHint();
    setLead(m_lead); // The place may have changed.
    showSpotlight();
    if (isAtCaption)
        Q_EMIT reached(position.caption);
    if (isAtCaption && !m_panel->hasOpenQuestion()
        && m_teller.story().captions[static_cast<std::size_t>(position.caption)].isEnd)
        Q_EMIT completed();
}

// Returns to the lesson, `step` captions after the one at which the learner left it.
void LessonPlayer::resume(int step)
{
    const int last = static_cast<int>(m_teller.story().captions.size()) - 1;
    const int wanted = m_teller.position().caption + step;
    m_context.keeper.showBranch(m_branch);
    m_teller.skipTo(std::min(wanted, last));
}

bool LessonPlayer::returnTo(ui::branches::BranchId branch)
{
    const bool returns =
        m_teller.lab() != nullptr && branch == m_branch && branch != m_context.keeper.branches().current();
    if (returns)
        resume(0);
    return returns;
}

void LessonPlayer::backToLesson()
{
    if (!m_teller.isOn())
        return setLead(Lead::Lesson);
    if (m_panel->isPresenting()) { // The class must see the caption's own picture again.
        m_context.comparison.end();
        m_context.session.select({});
        m_context.session.seeAs(m_choice.first);
        m_context.say({});
    }
    resume(0);
    setLead(Lead::Lesson);
    if (m_panel->isPresenting())
        Q_EMIT stageChanged();
}

void LessonPlayer::next()
{
    const StoryTeller::Position position = m_teller.position();
    if (position.place != StoryPanel::Place::Story && m_panel->isPresenting())
        return m_context.session.stepForward();
    if (position.place != StoryPanel::Place::Story) {
        resume(position.awaitsMove ? 0 : 1);
        return setLead(Lead::Lesson);
    }
    if (!m_context.session.isOnWay() && m_panel->revealAnswer()) {
        Q_EMIT answered(false);
        return;
    }
    if (position.awaitsMove)
        remindOfTurn();
    else if (position.caption + 1 == std::ssize(m_teller.story().captions))
        Q_EMIT nextLessonWanted();
    else
        turn();
}

void LessonPlayer::turn()
{
    m_context.session.select({}); // It would take the focus from the next caption.
    setLead(Lead::Lesson);
    m_context.themes.theme().reducedMotion() ? m_teller.next() : m_teller.playToNext();
}

void LessonPlayer::showStep()
{
    const ui::Session& session = m_context.session;
    const std::optional<ui::StepSpan> step =
        m_panel->story().captions.empty() ? std::nullopt : session.toldStep();
    if (!step)
        return m_panel->setStep({}, {}, false);
    const ui::StepStory story = session.tell(*step);
    const raft::Time time = session.index().events().timeOf(step->last);
    const bool hasPassed =
        session.viewpoint().isEmpty() && ui::RunSteps(session.index()).at(session.state().n) != step;
    m_panel->setStep(ui::text::clock(time) + " · " + story.sentence, story.reasons,
                     moment() == nullptr || moment()->n != session.state().n,
                     hasPassed ? std::optional(time) : std::nullopt);
}

void LessonPlayer::previous()
{
    const StoryTeller::Position position = m_teller.position();
    if (position.place != StoryPanel::Place::Story)
        return m_panel->isPresenting() ? m_context.session.stepBack() : backToLesson();
    setLead(Lead::Lesson);
    const std::uint64_t before = m_context.session.state().n;
    m_teller.previous();
    if (position == m_teller.position() && before == m_context.session.state().n)
        Q_EMIT previousLessonWanted();
}

// The lesson's own run continues with the same command, so the learner's needs no fork.
bool LessonPlayer::takeTurn(const std::vector<raft::cluster::Command>& commands)
{
    const raft::scenario::Moment* now = moment();
    if (now == nullptr || m_teller.position().place != StoryPanel::Place::Story)
        return false;
    const raft::trace::ClusterState& state = m_context.session.state();
    const auto isSame = [&state](const raft::cluster::Command& given, const raft::cluster::Command& wanted) {
        const auto* a = std::get_if<raft::cluster::command::AppendCommand>(&given);
        const auto* b = std::get_if<raft::cluster::command::AppendCommand>(&wanted);
        if (a && b) // The following captions name the value and the node.
            return a->entries == b->entries && (a->node.isEmpty() || a->node == b->node);
        return raft::scenario::isSameMove(given, wanted, state);
    };
    const bool isAsked = !m_teller.player()->stepOf(*now).tryIt.empty() && state.n == now->n
        && std::ranges::equal(commands, now->commands, isSame);
    m_playsFork = !isAsked && m_teller.story().isGuided; // A beginner expects to see the effect.
    if (isAsked)
        turn();
    return isAsked;
}

} // namespace app
