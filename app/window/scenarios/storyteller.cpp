// SPDX-License-Identifier: MIT
#include "app/window/scenarios/storyteller.h"

#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/keymoments.h"
#include "raftcore/analysis/narration/way.h"
#include "ui/session/session.h"

#include <algorithm>
#include <utility>

namespace app {

namespace command = raft::cluster::command;
using ui::scenarios::StoryPanel;

namespace {

// What a search or a soak has kept: a run for the sake of its last instant.
bool isOfOneInstant(const raft::scenario::Scenario& scenario)
{
    using Kind = raft::scenario::Condition::Kind;
    return scenario.steps.size() == 1 && scenario.steps.front().until && scenario.steps.front().until->kind == Kind::Time;
}

} // namespace

StoryTeller::StoryTeller(ui::Session& session, QObject* parent) : QObject(parent), m_session(session)
{
    connect(&m_session, &ui::Session::frameChanged, this, &StoryTeller::look);
    connect(&m_session, &ui::Session::wayEnded, this, [this] { skipTo(m_reached + 1); });
    connect(&m_session, &ui::Session::opened, this, [this] {
        if (!m_lab && !isShown())
            end();
        keepPlan();
        look();
    });
    connect(&m_session, &ui::Session::transportChanged, this, [this] {
        if (m_session.isFollowing())
            playOn();
        else
            m_wantsToPlay = m_player && m_session.isRunning() && !m_session.isOnWay() && !m_session.isPlayingBackwards();
        tell();
    });
}

StoryTeller::~StoryTeller() = default;

void StoryTeller::begin(std::unique_ptr<raft::scenario::ScenarioPlayer> player, std::shared_ptr<raft::cluster::LabCluster> lab,
                        std::optional<int> continuesAt)
{
    end();
    m_story = storyOf(*player);
    if (!player->scenario().path.empty())
        m_file = raft::files::Reservation::forInput(player->scenario().path);
    m_player = std::move(player);
    m_lab = std::move(lab);
    m_run = m_lab ? m_lab->trace() : m_session.trace();
    m_wanted = -1;
    m_reached = m_pinned = std::clamp(continuesAt.value_or(-1), -1, static_cast<int>(m_story.captions.size()) - 1);
    m_firstOpenTurn = std::max(0, m_reached);
    m_pinnedAt = continuesAt ? std::optional(std::pair(m_session.state().n, m_session.playhead())) : std::nullopt;
    m_hasLeft = m_willStand = m_wantsToPlay = m_arrives = false;
    connect(m_player.get(), &raft::scenario::ScenarioPlayer::leftScript, this, [this] {
        m_hasLeft = true;
        m_wanted = -1;
        dropWhatNeverComes();
        Q_EMIT retold();
        tell();
    });
    if (m_lab) {
        connect(m_lab.get(), &raft::cluster::Cluster::grown, this, &StoryTeller::arrive);
        m_player->follow(*m_lab);
    }
    keepPlan();
    Q_EMIT begun();
    m_told = {};
    look();
    if (!continuesAt && (isOfOneInstant(m_player->scenario()) || isSelfPaced() || !m_lab))
        skipTo(0);
}

void StoryTeller::end()
{
    if (!m_player)
        return;
    if (m_lab) {
        m_lab->disconnect(this);
        m_lab->dropPlan(); // the cluster stays, and is the person's from now on
    }
    m_run.reset();
    m_player.reset();
    m_lab.reset();
    m_file = {};
    m_story = {};
    m_isSelfPaced = false;
    keepPlan();
    Q_EMIT ended();
}

void StoryTeller::retell()
{
    if (!m_player)
        return;
    m_story = storyOf(*m_player);
    dropWhatNeverComes();
    Q_EMIT retold();
}

// Captions behind the place where a person reached in.
void StoryTeller::dropWhatNeverComes()
{
    if (m_hasLeft)
        std::erase_if(m_story.captions, [last = m_player->followedTo()](const auto& caption) { return caption.n > last; });
}

bool StoryTeller::isShown() const
{
    return m_run && m_session.trace() == m_run;
}

void StoryTeller::keepPlan()
{
    m_session.setPlanned(m_lab && isShown());
}

bool StoryTeller::isAtPinned() const
{
    return m_pinned < std::ssize(m_story.captions) && m_pinnedAt == std::pair(m_session.state().n, m_session.playhead());
}

int StoryTeller::captionNow() const
{
    if (!isShown() || m_session.isOnWay())
        return m_reached; // where the learner left the lesson, or where the way began
    if (isAtPinned())
        return m_pinned;
    const auto ahead = std::find_if(m_story.captions.begin(), m_story.captions.end(), [this](const ui::scenarios::Caption& caption) {
        return std::pair(caption.n, caption.at) > std::pair(m_session.state().n, m_session.playhead());
    });
    return static_cast<int>(ahead - m_story.captions.begin()) - 1;
}

void StoryTeller::setWaitsAtTurns(bool waits)
{
    m_waitsAtTurns = waits;
    tell();
}

bool StoryTeller::isOpenTurn(int caption) const
{
    return m_waitsAtTurns && m_lab && caption >= m_firstOpenTurn && caption + 1 < std::ssize(m_story.captions)
        && !m_story.captions[static_cast<std::size_t>(caption)].task.isEmpty();
}

std::optional<int> StoryTeller::passedTurn() const
{
    const int now = captionNow();
    for (int caption = m_reached; caption <= now; ++caption) {
        // A caption that precedes all events stands at the first one.
        if (isOpenTurn(caption) && (caption < now || m_session.state().n > std::max<std::uint64_t>(m_story.captions[static_cast<std::size_t>(caption)].n, 1)))
            return caption;
    }
    return std::nullopt;
}

StoryTeller::Position StoryTeller::position() const
{
    Position position;
    position.isRunning = m_session.isRunning();
    if (!m_player)
        return position;
    position.caption = captionNow();
    position.awaitsMove = isOpenTurn(position.caption);
    position.hasLeftCaption = position.caption < 0 || m_session.isOnWay()
                              || (position.caption < std::ssize(m_story.captions) && m_session.state().n > m_story.captions[static_cast<std::size_t>(position.caption)].n);
    if (!isShown())
        position.place = StoryPanel::Place::OtherBranch;
    else if (m_hasLeft && m_session.state().n > m_player->followedTo())
        position.place = StoryPanel::Place::OwnRun;
    else if (position.caption >= 0 && !m_session.isOnWay())
        position.isDated = ui::isOutdated(m_story.captions[static_cast<std::size_t>(position.caption)].at, m_session.state().n, m_session.playhead(), m_session.index());
    return position;
}

// With each frame: has it come to a caption?
void StoryTeller::look()
{
    if (!m_player || !isShown() || m_isSeeking) {
        tell();
        return;
    }
    const int now = captionNow();
    // Where what has happened was played to its end, the Lab has just been told to go on.
    const bool plays = (m_session.isRunning() && !m_session.isStepping() && !m_session.isPlayingBackwards()) || m_wantsToPlay || std::exchange(m_arrives, false);
    const bool isOver = m_hasLeft && m_session.state().n > m_player->followedTo();
    if (!isOver && ((now > m_reached && (m_stops || isSelfPaced()) && plays) || passedTurn())) {
        // After this frame: the session is in the middle of it.
        if (!std::exchange(m_willStand, true))
            QMetaObject::invokeMethod(this, &StoryTeller::stand, Qt::QueuedConnection);
        return;
    }
    m_reached = now;
    tell();
}

// The frame may have gone a little beyond the caption, or the Lab far: the picture stands right at it.
void StoryTeller::stand()
{
    m_willStand = false;
    if (!m_player || !isShown())
        return;
    const std::optional<int> turn = passedTurn();
    const bool isHeld = turn == m_reached;
    if (!turn && ((!m_stops && !isSelfPaced()) || captionNow() <= m_reached))
        return;
    goTo(turn && (isHeld || !m_stops) ? *turn : m_reached + 1);
    if (isHeld)
        Q_EMIT heldAtTurn();
    if (m_lab && !m_session.isWaiting())
        m_session.submit(command::Pause{}); // it was just going on when the caption came
}

void StoryTeller::goTo(int caption)
{
    m_reached = caption;
    m_wanted = -1;
    m_isSeeking = true;
    const ui::scenarios::Caption* wanted = caption < 0 ? nullptr : &m_story.captions[static_cast<std::size_t>(caption)];
    m_session.seekEvent(wanted ? std::max<std::uint64_t>(wanted->n, 1) : beginning()); // A caption may precede all events.
    if (m_lab && wanted && wanted->at > m_session.playhead()) { // between two events, with messages on their way
        m_lab->submit(command::Pause{});
        m_lab->runTo(wanted->at);
        m_lab->waitForCommands();
        m_session.seek(wanted->at - raft::Duration(1)); // The next event may have the caption's own time.
    }
    m_pinned = caption;
    m_pinnedAt = {m_session.state().n, m_session.playhead()};
    m_isSeeking = m_arrives = false;
    tell();
}

// They start at one instant, and before the first caption.
std::uint64_t StoryTeller::beginning() const
{
    const raft::trace::TraceStore& run = *m_run;
    std::uint64_t last = run.firstAtOrAfter(raft::Time(1)) - 1;
    if (!m_story.captions.empty())
        last = std::min(last, std::max<std::uint64_t>(m_story.captions.front().n, 1) - 1);
    std::uint64_t started = 1;
    run.forEach(1, last, [&started](const raft::trace::Event& event) {
        if (std::holds_alternative<raft::trace::Started>(event.body))
            started = event.n;
        return true;
    });
    return started;
}

void StoryTeller::next()
{
    skipTo(captionNow() + 1);
}

void StoryTeller::playToNext()
{
    head(captionNow() + 1, !m_session.isOnWay() && m_wanted < 0);
}

void StoryTeller::skipTo(int caption)
{
    head(caption, false);
}

void StoryTeller::head(int wanted, bool plays)
{
    if (!m_player || !isShown() || wanted >= static_cast<int>(m_story.captions.size()))
        return;
    if (wanted < 0)
        return goTo(-1);
    const ui::scenarios::Caption& caption = m_story.captions[static_cast<std::size_t>(wanted)];
    m_wanted = wanted;
    m_firstOpenTurn = std::max(m_firstOpenTurn, wanted);
    m_playsWay = plays && wanted > 0; // Nothing has introduced what happens before the first caption.
    if (!m_lab || m_run->size() >= caption.n)
        return arrive();
    if (m_session.isFollowing() && m_session.state().n > 0)
        m_session.seekEvent(m_session.state().n); // the Lab waits from now on
    m_lab->submit(command::Pause{});
    m_lab->waitForCommands();
    // The pause may leave the clock at the caption's instant, whose events are then still to come.
    m_lab->runTo(std::max(caption.at, m_lab->clock().now + raft::Duration(1)));
}

void StoryTeller::arrive()
{
    if (m_wanted < 0 || !isShown())
        return;
    const ui::scenarios::Caption& caption = m_story.captions[static_cast<std::size_t>(m_wanted)];
    if (m_lab && m_run->size() < caption.n)
        return;
    if (!m_playsWay && m_wanted == captionNow() + 1 && m_wanted > 0 && m_session.stopsOnWayTo(caption.n)) {
        m_wanted = -1;
        return;
    }
    if (!m_playsWay)
        return goTo(m_wanted);
    m_reached = std::exchange(m_wanted, -1) - 1;
    // A beginner has not met the steps' words yet, and a node does not see where the way would rest for the others.
    const bool isAsNode = m_reached + 1 < m_story.words && !m_player->moments()[static_cast<std::size_t>(m_reached + 1)].seeAs.isEmpty();
    m_session.playWay({caption.n, caption.at}, !isSelfPaced() && !isAsNode);
}

void StoryTeller::previous()
{
    if (!m_player || !isShown())
        return;
    // Past a caption, it returns to that one first.
    const int now = captionNow();
    const bool isAtIt = isAtPinned() || (now >= 0 && m_story.captions[static_cast<std::size_t>(now)].n == m_session.state().n);
    goTo(std::max(isAtIt ? now - 1 : now, isSelfPaced() ? 0 : -1));
}

void StoryTeller::goBack()
{
    if (m_player && isShown())
        goTo(captionNow());
}

// What has happened so far was played to its end, and the Lab stands there: it goes on.
void StoryTeller::playOn()
{
    m_arrives = std::exchange(m_wantsToPlay, false) && m_player;
    if (m_arrives && m_session.isClusterPaused())
        m_session.play();
}

void StoryTeller::tell()
{
    const Position now = position();
    if (now == m_told || m_isSeeking)
        return;
    m_told = now;
    Q_EMIT moved();
}

} // namespace app
