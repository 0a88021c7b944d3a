// SPDX-License-Identifier: MIT
// The playhead of a session: how it follows, seeks and plays, and the frames in which it moves.
#include "ui/session/session.h"

#include "raftcore/analysis/narration/steps.h"
#include "raftcore/cluster/clock.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "ui/session/indexedhistory.h"

#include <algorithm>

namespace ui {

using raft::Time;
namespace cluster = raft::cluster;

namespace {

// A frame that comes later than this (a dialog was dragged, the machine slept) counts as this long.
constexpr double longestFrameSeconds = 0.1;
// Above this rate, single events cannot be seen anyway, and fewer frames leave a live cluster more CPU time.
constexpr double crowdedEventsPerSecond = 30'000;
constexpr int crowdedFrameMs = 50;
// While the trace grows faster than it can be folded, frames come less often, and each folds for so long at most: the
// rest of the time belongs to the person.
constexpr int busyFrameMs = 33;
constexpr qint64 foldNs = 14'000'000;
constexpr qint64 liveFoldNs = 100'000'000; // a Lab waits for the picture, but other clusters would run away from it
constexpr std::uint64_t portion = 512;
constexpr std::uint64_t mostOfLab = 100'000; // events in one frame, however fast the computer is: half of the Lab's lead
constexpr std::uint64_t atOnce = 4'096; // so many are not worth a second frame

} // namespace

// ------------------------------------------------------------ where it stands

void Session::follow()
{
    if (!m_history || (m_following && !m_pinnedToEvent && !m_holds))
        return;
    endStepping();
    m_replay.reset();
    m_playing = m_holds = false;
    if (!m_cluster) {
        seek(Time::max());
    } else {
        m_following = true;
        readClock();
        m_lastClock = clockNow();
        if (m_waits)
            submitNow({cluster::command::Resume{}});
        m_waits = false;
        moveNearer(m_lastClock);
    }
    Q_EMIT transportChanged();
    wake();
}

// A Lab has nothing to miss while a person looks back: it waits, and goes on when they are back.
void Session::leavePresent()
{
    endLingering();
    if (m_way)
        endStepping();
    if (m_following && isLab() && isRunning()) {
        submitNow({cluster::command::Pause{}});
        m_waits = !m_clock.paused; // a step that was under way is given up
    }
    m_following = false;
    m_catchingUp = m_holds = false;
    m_replay.reset();
    m_awaited.reset();
}

void Session::seek(Time time)
{
    if (!m_history)
        return;
    if (time >= liveEdge())
        m_history->finishUnlessFromFile();
    const Time edge = liveEdge();
    if (time >= edge && m_cluster) {
        follow();
        return;
    }
    endStepping();
    leavePresent();
    if (time > edge && isReading())
        m_awaited = time;
    moveTo(std::clamp(time, Time{}, edge));
    Q_EMIT transportChanged();
    wake();
}

void Session::seekEvent(std::uint64_t n)
{
    if (!m_history || n == 0)
        return;
    endStepping();
    leavePresent();
    m_playing = false;
    if (n > m_history->available())
        m_history->finishUnlessFromFile();
    pinAt(std::min(n, m_history->available()), {});
    Q_EMIT transportChanged();
}

void Session::pinAt(std::uint64_t n, Time time)
{
    m_playhead = std::max(m_history->stateAfter(n).t, time);
    m_pinnedToEvent = true;
    showState(true);
}

// ------------------------------------------------------------ playing

void Session::play()
{
    if (m_following) {
        submit(cluster::command::Resume{});
        return;
    }
    endStepping();
    m_awaited.reset();
    if (!m_cluster && !isReading() && m_playhead >= liveEdge())
        moveTo(Time{}); // a recording begins again
    m_playing = true;
    m_backwards = m_pinnedToEvent = false;
    Q_EMIT transportChanged();
    wake();
}

void Session::replay(Time from, Time to, double rate)
{
    seek(from);
    if (m_following)
        return;
    m_replay = Replay{to, rate};
    play();
}

void Session::playBackwards()
{
    if (!m_history)
        return;
    endStepping();
    leavePresent();
    m_playing = m_backwards = true;
    m_pinnedToEvent = false;
    Q_EMIT transportChanged();
    wake();
}

void Session::pause()
{
    if (m_following && controlsTime()) {
        // The picture always trails by a frame or two. It catches up on those, so that what it shows can be acted on.
        constexpr std::chrono::milliseconds unnoticed{250};
        const bool isFarBehind = !isAtLiveEdge() && liveEdge() - m_playhead > clusterTimeFor(unnoticed);
        if (isRunning() && isFarBehind && m_clock.rate < cluster::LabCluster::fastest) { // full speed only skips ahead
            m_holds = true;
            m_catchingUp = false;
        }
        submit(cluster::command::Pause{});
    } else {
        const bool tellsSteps = m_way && toldStep();
        const std::optional<Replay> paused = m_replay;
        leavePresent();
        m_replay = paused;
        m_playing = false;
        if (tellsSteps) // The step at which a way is paused keeps its sentence.
            beginStepping();
        Q_EMIT transportChanged();
    }
}

void Session::togglePlay()
{
    isRunning() ? pause() : play();
}

// ------------------------------------------------------------ frames

// Starts the frames again; onFrame() stops them when nothing moves any more, so that a paused program rests.
void Session::wake()
{
    if (!m_history || m_frameTimer.isActive())
        return;
    m_wall.start();
    m_frameTimer.start();
}

void Session::onFrame()
{
    const double wall = std::min(longestFrameSeconds, static_cast<double>(m_wall.nsecsElapsed()) / 1e9);
    m_wall.start();
    const Time shownBefore = m_playhead;
    const std::uint64_t before = state().n;
    if (m_following && m_cluster && !m_holds) {
        onFollowingFrame();
    } else if (m_way) {
        onWayFrame(wall);
    } else if (m_playing) {
        onPlayingFrame(wall);
    } else {
        m_frameTimer.stop();
        showState(false);
    }
    if (m_cluster && m_history)
        m_cluster->watched(m_history->current().n);
    // The picture is a frame behind, so these events are not those of this frame's wall time.
    const double covered = std::max(usualFrameMs / 1e3, std::chrono::duration<double>(m_playhead - shownBefore).count() / rate());
    const bool isCrowded = m_cluster && !isLab() && state().n > before + static_cast<std::uint64_t>(crowdedEventsPerSecond * covered);
    if (const int interval = m_catchingUp ? busyFrameMs : isCrowded ? crowdedFrameMs : usualFrameMs; m_frameTimer.interval() != interval)
        m_frameTimer.setInterval(interval);
}

void Session::onFollowingFrame()
{
    readClock();
    const cluster::ClockReading reading = m_clock;
    const Time target = m_lastClock; // one frame behind
    m_lastClock = reading.now;
    const bool rests = reading.paused && !reading.stepping && target == reading.now;
    // A cluster that is late sets its clock back. Following it there would restore a keyframe and fold events again,
    // just when time is scarce.
    const bool isThere = playNearer(reading.paused ? target : std::max(target, std::min(m_playhead, m_trace->lastTime())));
    if (rests && isThere && m_history->current().n >= m_trace->size())
        m_frameTimer.stop();
}

void Session::onPlayingFrame(double wall)
{
    const auto advance = Time(static_cast<std::int64_t>(wall * 1e6 * (m_isLingering ? cluster::PacedClock::slowest : rate())));
    if (m_backwards) {
        m_playing = advance < m_playhead;
        moveTo(std::max(Time{}, m_playhead - advance));
        if (!m_playing)
            Q_EMIT transportChanged();
        return;
    }
    const Time edge = liveEdge();
    if (m_replay && m_playhead + advance >= std::min(m_replay->to, edge)) {
        if (!playNearer(std::max(m_playhead, std::min(m_replay->to, edge))))
            return;
        m_replay.reset();
        m_playing = false;
        Q_EMIT transportChanged();
    } else if (m_playhead + advance < edge || (!controlsTime() && !m_clock.paused && m_clock.rate < 1)) {
        playNearer(std::min(edge, m_playhead + advance));
    } else if (m_stops && !playNearer(edge)) {
        return;
    } else if (m_cluster) {
        follow();
    } else if (moveNearer(edge) && !isReading()) {
        m_playing = false;
        Q_EMIT transportChanged();
    }
}

std::uint64_t Session::eventAt(Time time) const
{
    return std::min(m_trace->firstAtOrAfter(time + Time(1)) - 1, m_history->available());
}

void Session::moveTo(Time time)
{
    m_history->stateAfter(eventAt(time));
    showAt(time);
}

void Session::showAt(Time time)
{
    const bool moved = time != m_playhead || m_pinnedToEvent;
    m_playhead = time;
    m_pinnedToEvent = false;
    showState(moved);
}

// The same as moveNearer(), but not past a stop.
bool Session::playNearer(Time time)
{
    if (!m_stops)
        return moveNearer(time);
    const std::uint64_t farthest = state().n + atOnce; // Looking for a stop takes longer than folding.
    m_history->indexUpTo(std::min(farthest, m_trace->size()));
    const Time next = eventAt(time) > farthest && index().size() >= farthest ? index().events().timeOf(farthest) : time;
    return !stopsOnWayTo(eventAt(next)) && moveNearer(next) && next == time;
}

// As far towards an instant as a frame has time for; true when it is there.
bool Session::moveNearer(Time time)
{
    if (isReading())
        time = std::min(time, liveEdge());
    const std::uint64_t goal = eventAt(time);
    const qint64 budget = m_cluster && header().mode != raft::trace::Mode::Lab ? liveFoldNs : foldNs;
    QElapsedTimer timer;
    timer.start();
    if (goal > m_history->current().n + atOnce && m_foldedTo > m_history->current().n)
        m_history->stateAfter(std::min(goal, m_foldedTo)); // it was here before: keyframes are near
    bool isThere = goal <= m_history->current().n + atOnce;
    const std::uint64_t farthest = isLab() ? m_history->current().n + mostOfLab : goal;
    while (!isThere && timer.nsecsElapsed() < budget && m_history->current().n < farthest) {
        const std::uint64_t before = m_history->current().n;
        m_history->walkTo(before + portion);
        m_history->indexUpTo(before + portion);
        isThere = goal <= m_history->current().n + atOnce || m_history->current().n == before;
    }
    if (m_catchingUp == isThere) {
        m_catchingUp = !isThere;
        Q_EMIT transportChanged();
    }
    const Time reached = isThere ? time : m_history->current().t;
    m_history->walkTo(eventAt(reached)); // A late cluster has added events before that instant meanwhile.
    showAt(reached);
    m_foldedTo = std::max(m_foldedTo, m_history->current().n);
    return isThere;
}

void Session::showState(bool force)
{
    const raft::trace::ClusterState& shown = m_history->current();
    m_history->indexUpTo(m_catchingUp ? shown.n : m_trace->size());
    if (!force && shown.n == m_shownEvent)
        return;
    const bool onlyTimeMoved = std::exchange(m_shownEvent, shown.n) == shown.n;
    Q_EMIT frameChanged();
    // In slow motion, the clock's last digit (10 ms) changes at most five times a second.
    const int wait = onlyTimeMoved && isRunning() && rate() <= 0.05 ? 2 * refreshMs : refreshMs;
    if (!m_refreshTimer.isActive())
        m_refreshTimer.start(wait);
    if (shown.violationCount > m_shownViolations)
        Q_EMIT violated();
    m_shownViolations = std::max(m_shownViolations, shown.violationCount);
}

} // namespace ui
