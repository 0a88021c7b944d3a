// SPDX-License-Identifier: MIT
// The playhead goes from step to step: at the user's keys, or along a lesson's way.
#include "ui/session/session.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/analysis/narration/way.h"
#include "ui/session/indexedhistory.h"
#include "ui/session/stepper.h"

#include <algorithm>

namespace ui {

namespace cluster = raft::cluster;

namespace {

QString noneBehind(Waypoint kind)
{
    switch (kind) {
    case Waypoint::Event:
        return ui::Session::tr("There is no later step.");
    case Waypoint::Message:
        return ui::Session::tr("There is no later message.");
    case Waypoint::Term:
        return ui::Session::tr("There is no later term.");
    case Waypoint::Election:
        return ui::Session::tr("There is no later election.");
    case Waypoint::Leader:
        return ui::Session::tr("No leader is elected after this point.");
    case Waypoint::Commit:
        return ui::Session::tr("Nothing is committed after this point.");
    case Waypoint::Fault:
        return ui::Session::tr("No fault starts or ends after this point.");
    case Waypoint::Violation:
        return ui::Session::tr("There is no later violation.");
    }
    return {};
}

QString noneBefore(Waypoint kind)
{
    switch (kind) {
    case Waypoint::Event:
        return ui::Session::tr("This is the start of the run.");
    case Waypoint::Message:
        return ui::Session::tr("There is no earlier message.");
    case Waypoint::Term:
        return ui::Session::tr("There is no earlier term.");
    case Waypoint::Election:
        return ui::Session::tr("There is no earlier election.");
    case Waypoint::Leader:
        return ui::Session::tr("No leader is elected before this point.");
    case Waypoint::Commit:
        return ui::Session::tr("Nothing is committed before this point.");
    case Waypoint::Fault:
        return ui::Session::tr("No fault starts or ends before this point.");
    case Waypoint::Violation:
        return ui::Session::tr("There is no earlier violation.");
    }
    return {};
}

// The goal of the cluster's Step command. A fault has none, because only the user injects one.
std::optional<cluster::command::Step::Until> untilOf(Waypoint kind)
{
    using Until = cluster::command::Step::Until;
    switch (kind) {
    case Waypoint::Event:
        return Until::Input;
    case Waypoint::Message:
        return Until::Delivery;
    case Waypoint::Term:
        return Until::Term;
    case Waypoint::Election:
        return Until::Election;
    case Waypoint::Leader:
        return Until::Leader;
    case Waypoint::Commit:
        return Until::Commit;
    case Waypoint::Violation:
        return Until::Violation;
    case Waypoint::Fault:
        return std::nullopt;
    }
    return std::nullopt;
}

} // namespace

struct Session::Way {
    std::deque<WayLeg> legs; // those that are not over
    RunPoint from;           // where the first of them began
    std::chrono::duration<double> elapsed{};
    std::uint64_t told = 0; // the last event of that step
};

void Session::makeStepper()
{
    const auto showStepAfter = [this](std::uint64_t n) {
        return !m_following || isHeldAtStop() || showNext(Waypoint::Event, n);
    };
    m_stepper = std::make_shared<Stepper>(*this,
                                          Stepper::Hooks{.deliver = std::bind_front(&Session::deliver, this),
                                                         .makeObservers = m_makeObservers,
                                                         .showPresent = [this] { showPresent(); },
                                                         .showStepAfter = showStepAfter});
}

void Session::setStepBy(Waypoint kind)
{
    if (std::exchange(m_stepBy, kind) != kind)
        Q_EMIT transportChanged();
}

void Session::beginStepping()
{
    m_isStepping = true;
    if (!m_steppedFrom)
        m_steppedFrom = {state().n, m_playhead};
}

void Session::endStepping()
{
    if (std::exchange(m_way, {}))
        m_playing = false;
    m_steppedFrom.reset();
    m_isStepping = false;
}

// The frames trail the cluster, but the next step must start where the cluster stands.
void Session::showPresent()
{
    if (!m_following)
        return;
    readClock();
    m_lastClock = m_clock.now;
    if (!m_holds && !stopsOnWayTo(eventAt(m_lastClock)))
        moveNearer(m_lastClock);
    if (!isHeldAtStop())
        beginStepping();
}

void Session::stepForwardTo(Waypoint kind)
{
    if (!m_history)
        return;
    const auto until = untilOf(kind);
    if (m_stepper && m_stepper->isBusy())
        return m_stepper->afterwards([this, kind] { stepForwardTo(kind); }, until);
    if (!controlsTime() || m_playing)
        pause();
    if (!m_following || m_holds) {
        if (showNext(kind, state().n))
            return;
        if (isReading() || !m_cluster || !controlsTime()) {
            Q_EMIT commandRefused(isReading() ? tr("Nothing found so far. The recording is still being read.")
                                              : noneBehind(kind));
            return;
        }
    }
    if (!until) {
        Q_EMIT commandRefused(tr("There is no later fault. Inject one first."));
        return;
    }
    if (!m_following) { // It has not happened yet, so the step goes on from the present.
        m_waits = false;
        if (kind == Waypoint::Event)
            m_following = m_holds = true;
        else
            follow();
    }
    submit(cluster::command::Step{.until = *until, .countsActs = true});
}

void Session::stepBackTo(Waypoint kind)
{
    if (!m_history)
        return;
    if (m_stepper && m_stepper->isBusy())
        return m_stepper->afterwards([this, kind] { stepBackTo(kind); }, std::nullopt);
    const std::optional<StepSpan> now = RunSteps(index()).at(state().n);
    const auto previous = now ? previousWaypoint(index(), kind, now->first, steppingNode()) : std::nullopt;
    const bool beganBefore =
        kind == Waypoint::Event && now && m_steppedFrom && m_steppedFrom->first < now->first;
    if (!previous && !beganBefore) {
        Q_EMIT commandRefused(noneBefore(kind));
        return;
    }
    leavePresent();
    m_playing = false;
    showStep(RunSteps(index()).at(previous.value_or(0)), kind);
}

bool Session::showNext(Waypoint kind, std::uint64_t after)
{
    m_history->finishUnlessFromFile();
    m_history->indexUpTo(m_trace->size());
    const auto next = nextWaypoint(index(), kind, after, steppingNode());
    if (next && !stopsOnWayTo(*next))
        showStep(RunSteps(index()).at(*next), kind);
    return next.has_value();
}

bool Session::stopsOnWayTo(std::uint64_t n)
{
    if (!m_stops || n <= state().n)
        return false;
    m_history->indexUpTo(n);
    const std::uint64_t stop = m_stops(state().n, std::min(n, index().size()));
    if (stop == 0)
        return false;
    endLingering();
    endStepping();
    m_playing = m_catchingUp = false;
    m_isAtStop = m_holds = m_following && m_cluster;
    if (m_holds)
        submitNow({cluster::command::Pause{}});
    pinAt(stop - 1, index().events().timeOf(stop) - raft::Duration(1));
    Q_EMIT stopped();
    Q_EMIT transportChanged();
    return true;
}

// Without a step, it returns to where stepping began, before the first step of the run.
void Session::showStep(const std::optional<StepSpan>& step, Waypoint kind)
{
    m_isAtStop = false;
    beginStepping();
    const RunSteps steps(index());
    auto [n, time] = m_steppedFrom.value_or(std::pair<std::uint64_t, raft::Time>());
    if (step && (kind != Waypoint::Event || steps.at(n) != step)) {
        if (steps.at(n) == step)
            m_steppedFrom.reset();
        n = step->last;
        time = index().events().timeOf(n);
    }
    if (m_cluster && controlsTime()) {
        readClock();
        m_lastClock = m_clock.now;
        if (m_clock.paused
            && !steps.after(n)) { // The last step is the present, where a command needs no fork.
            m_following = true;
            m_waits = false;
        }
        m_holds = m_following && (n < m_trace->size() || time < m_clock.now);
    }
    m_awaited.reset();
    pinAt(n, time);
    Q_EMIT transportChanged();
}

std::optional<StepSpan> Session::toldStep() const
{
    if (!m_way && !m_isStepping)
        return std::nullopt;
    const std::uint64_t n = m_way ? m_way->told : state().n;
    return viewpoint().isEmpty() ? RunSteps(index()).at(n) : NodeSteps(index(), viewpoint()).at(n);
}

StepStory Session::tell(const StepSpan& step) const
{
    if (!m_beforeStep)
        m_beforeStep = std::make_unique<raft::trace::History>(siblingHistory());
    return tellStep(step, m_beforeStep->stateAfter(step.first - 1), *m_trace, index(), viewpoint());
}

// ------------------------------------------------------------ ways

void Session::playWay(const RunPoint& to, bool tellsSteps)
{
    endStepping();
    leavePresent();
    m_history->finishUnlessFromFile();
    m_history->indexUpTo(m_trace->size());
    const RunPoint from{state().n, m_playhead};
    const std::vector<WayLeg> legs = wayBetween(from, to, *m_trace, index(), tellsSteps);
    m_way = std::make_shared<Way>(Way{{legs.begin(), legs.end()}, from});
    m_playing = true;
    m_backwards = false;
    Q_EMIT transportChanged();
    wake();
    onWayFrame(0);
}

// A way changes its speed all the time. The pictures keep the look of slow motion meanwhile, or they would flicker.
double Session::shownRate() const
{
    return m_way ? scene::fastestSlowMotion : rate();
}

void Session::onWayFrame(double wall)
{
    Way& way = *m_way;
    way.elapsed += std::chrono::duration<double>(wall);
    while (!way.legs.empty() && way.elapsed >= way.legs.front().travel + way.legs.front().rest) {
        way.elapsed -= way.legs.front().travel + way.legs.front().rest;
        way.from = way.legs.front().to;
        way.legs.pop_front();
    }
    if (stopsOnWayTo(way.from.event))
        return;
    if (way.legs.empty()) {
        pinAt(way.from.event, way.from.time);
        endStepping();
        Q_EMIT wayEnded();
        Q_EMIT transportChanged();
        return;
    }
    const WayLeg& leg = way.legs.front();
    if (way.elapsed < leg.travel) {
        const raft::Time time = way.from.time
            + std::chrono::floor<raft::Duration>((leg.to.time - way.from.time) * (way.elapsed / leg.travel));
        if (const std::uint64_t n = std::min(std::max(eventAt(time), way.from.event), leg.to.event);
            !stopsOnWayTo(n))
            pinAt(n, time);
    } else if (state().n != leg.to.event && !stopsOnWayTo(leg.to.event)) {
        way.told = leg.isTold ? leg.to.event : way.told;
        pinAt(leg.to.event, leg.to.time);
    }
}

} // namespace ui
