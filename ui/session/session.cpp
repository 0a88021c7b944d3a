// SPDX-License-Identifier: MIT
#include "ui/session/session.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/cluster/breakpointdesk.h"
#include "raftcore/cluster/clock.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "ui/session/indexedhistory.h"
#include "ui/session/stepper.h"

#include <algorithm>

namespace ui {

using raft::Time;
namespace cluster = raft::cluster;

namespace {

constexpr int readMs = 200;

const raft::trace::ClusterState& emptyState()
{
    static const raft::trace::ClusterState state;
    return state;
}

const raft::trace::Header& emptyHeader()
{
    static const raft::trace::Header header;
    return header;
}

} // namespace

Session::Session(QObject* parent) : QObject(parent)
{
    m_frameTimer.setTimerType(Qt::PreciseTimer);
    m_frameTimer.setInterval(usualFrameMs);
    connect(&m_frameTimer, &QTimer::timeout, this, &Session::onFrame);
    m_refreshTimer.setSingleShot(true);
    connect(&m_refreshTimer, &QTimer::timeout, this, &Session::onRefresh);
    m_lingerTimer.setSingleShot(true);
    connect(&m_lingerTimer, &QTimer::timeout, this, &Session::endLingering);
    m_readTimer.setInterval(readMs);
    connect(&m_readTimer, &QTimer::timeout, this, &Session::onRead);
}

Session::~Session() = default;

void Session::open(std::shared_ptr<cluster::Cluster> source, std::shared_ptr<const raft::trace::TraceStore> trace,
                   std::unique_ptr<raft::trace::History> history, Time from)
{
    close();
    m_cluster = std::move(source);
    m_trace = std::move(trace);
    if (dynamic_cast<IndexedHistory*>(history.get()))
        m_history.reset(static_cast<IndexedHistory*>(history.release()));
    else
        m_history = std::make_unique<IndexedHistory>(history ? std::move(*history) : raft::trace::History(m_trace));
    if (isReading() || !m_trace->loading().isDone)
        m_readTimer.start();
    m_foldedTo = m_history->current().n;
    m_bookmarks.open(m_trace);
    if (m_cluster) {
        connect(m_cluster.get(), &cluster::Cluster::grown, this, &Session::onGrown);
        connect(m_cluster.get(), &cluster::Cluster::clockChanged, this, &Session::onClockChanged);
        connect(m_cluster.get(), &cluster::Cluster::commandRefused, this, &Session::commandRefused);
        connect(m_cluster.get(), &cluster::Cluster::failed, this, &Session::clusterFailed);
        if (controlsTime() && cluster::BreakpointDesk::of(m_cluster.get()))
            makeStepper();
        m_clock = m_cluster->clock();
        m_following = true;
    } else {
        m_clock = {Time{}, 1.0 / 25, true, false};
        m_following = false;
    }
    m_lastClock = m_clock.now;
    keepViewpointFor(header());
    Q_EMIT opened();
    if (m_cluster) {
        moveNearer(std::min(from, m_clock.now));
        m_cluster->watched(m_history->current().n); // A Lab must not run away before the first frame.
    } else {
        moveTo(Time{});
    }
    Q_EMIT transportChanged();
    wake();
    if (m_cluster) { // what failed before anybody was connected
        for (const QString& why : m_cluster->failures())
            Q_EMIT clusterFailed(why);
    }
}

void Session::close()
{
    if (const auto stepper = std::exchange(m_stepper, {}))
        stepper->stop();
    endLingering();
    endStepping();
    m_beforeStep.reset();
    m_known.reset();
    m_usualRate.reset();
    m_replay.reset();
    if (m_cluster)
        disconnect(m_cluster.get(), nullptr, this, nullptr);
    m_frameTimer.stop();
    m_readTimer.stop();
    m_cluster.reset();
    m_history.reset();
    m_trace.reset();
    m_judgement = {};
    m_awaited.reset();
    m_bookmarks.open(nullptr);
    m_playhead = m_lastClock = Time{};
    m_shownEvent = m_shownViolations = m_indexedTo = 0;
    m_following = true;
    m_playing = m_backwards = m_pinnedToEvent = m_catchingUp = m_waits = m_holds = m_isPlanned = m_isAtStop = false;
    select({});
    hover({});
    m_timeMarks.pointAt({});
    m_timeMarks.choose({});
}

std::unique_ptr<raft::trace::History> Session::takeHistory()
{
    std::unique_ptr<raft::trace::History> history = std::move(m_history);
    close();
    return history;
}

void Session::setDeadline(raft::Duration deadline)
{
    if (std::exchange(m_deadline, deadline) == deadline)
        return;
    Q_EMIT deadlineChanged();
    Q_EMIT refreshed();
}

void Session::setJudgement(Judgement judgement)
{
    m_judgement = std::move(judgement);
    Q_EMIT refreshed();
}

bool Session::isLab() const
{
    return dynamic_cast<const cluster::LabCluster*>(m_cluster.get()) != nullptr;
}

const raft::trace::Header& Session::header() const
{
    return m_trace ? m_trace->header() : emptyHeader();
}

const raft::trace::ClusterState& Session::state() const
{
    return m_history ? m_history->current() : emptyState();
}

raft::trace::History Session::siblingHistory() const
{
    return m_history->sibling();
}

const raft::index::RunIndex& Session::index() const
{
    static const raft::index::RunIndex empty;
    return m_history ? m_history->index() : empty;
}

bool Session::isReading() const
{
    return m_history && m_history->isReading();
}

double Session::readShare() const
{
    if (!isReading())
        return 1;
    return m_trace->loading().share * static_cast<double>(index().size()) / std::max(1.0, static_cast<double>(m_trace->size()));
}

Time Session::expectedEnd() const
{
    return isReading() ? std::max(m_trace->loading().end, m_trace->lastTime()) : liveEdge();
}

Time Session::clockNow() const
{
    return m_cluster ? m_cluster->clock().now : Time{};
}

Time Session::liveEdge() const
{
    if (!m_trace)
        return Time{};
    if (isReading()) // the last instant may have more events
        return std::max(Time{}, index().lastTime() - Time(1));
    return std::max(clockNow(), m_trace->lastTime());
}

bool Session::isAtLiveEdge() const
{
    const bool playsMove = m_playing && !m_backwards && scene::isPlayedByMoves(state()); // The Lab is ahead, as on a way.
    return m_holds || m_way || playsMove || expectedEnd() - m_playhead < std::chrono::milliseconds(10);
}

raft::Duration Session::clusterTimeFor(std::chrono::milliseconds wall) const
{
    // Beyond this a frame is a second of the cluster and more: what has ended is gone at the next one anyway.
    const double rate = std::min(shownRate(), cluster::PacedClock::fastest);
    return raft::Duration(static_cast<std::int64_t>(static_cast<double>(wall.count()) * 1000.0 * rate));
}

bool Session::isRunning() const
{
    return m_following ? (m_cluster && (!m_clock.paused || m_clock.stepping || (m_stepper && m_stepper->isBusy()))) : m_playing;
}

std::optional<raft::NodeId> Session::selectedNode() const
{
    return std::visit(raft::Overloaded{
                          [](const NodeRef& r) -> std::optional<raft::NodeId> { return r.node; },
                          [](const EntryRef& r) -> std::optional<raft::NodeId> { return r.node; },
                          [](const LinkRef& r) -> std::optional<raft::NodeId> { return r.from; },
                          [](const std::monostate&) -> std::optional<raft::NodeId> { return std::nullopt; },
                          [](const PacketRef&) -> std::optional<raft::NodeId> { return std::nullopt; },
                          [](const EventRef&) -> std::optional<raft::NodeId> { return std::nullopt; },
                          [](const FaultRef&) -> std::optional<raft::NodeId> { return std::nullopt; },
                      },
                      m_selected);
}

void Session::select(const Subject& subject)
{
    if (subject == m_selected)
        return;
    m_selected = subject;
    Q_EMIT selectionChanged();
}

void Session::hover(const Subject& subject)
{
    if (subject == m_hovered)
        return;
    m_hovered = subject;
    Q_EMIT hoverChanged();
}

void Session::onGrown()
{
    wake();
    if (!m_following && !m_refreshTimer.isActive()) // the present goes on while somebody looks back
        m_refreshTimer.start(refreshMs);
}

void Session::onRead()
{
    m_history->takeProgress();
    m_foldedTo = index().size();
    const raft::trace::Loading loading = m_trace->loading();
    const bool isDone = !isReading() && loading.isDone;
    if (isDone)
        m_readTimer.stop();
    if (const std::optional<Time> awaited = m_awaited) {
        if (!isReading() || *awaited <= liveEdge())
            m_awaited.reset();
        moveTo(std::min(*awaited, liveEdge()));
    }
    showState(true);
    if (!isDone)
        return;
    Q_EMIT transportChanged();
    Q_EMIT readingFinished(QString::fromStdString(loading.remark));
}

void Session::onRefresh()
{
    if (std::exchange(m_indexedTo, index().size()) != index().size())
        Q_EMIT indexed();
    Q_EMIT refreshed();
}

void Session::readClock()
{
    const cluster::ClockReading before = std::exchange(m_clock, m_cluster->clock());
    if (!controlsTime() && !m_following)
        m_clock.rate = before.rate; // the picture's own
    if (m_usualRate && m_clock.rate == cluster::PacedClock::slowest)
        m_clock.rate = *m_usualRate;
    if (before.paused && !m_clock.paused && !isHeldAtStop()) {
        m_holds = false;
        if (m_following && !(m_stepper && m_stepper->isBusy()))
            endStepping();
    }
}

void Session::onClockChanged()
{
    if (!m_cluster)
        return;
    readClock();
    Q_EMIT transportChanged();
    wake();
}

} // namespace ui
