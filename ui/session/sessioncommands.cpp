// SPDX-License-Identifier: MIT
// The way of a command from the user to the cluster.
#include "ui/session/session.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/cluster/clock.h"
#include "ui/session/stepper.h"

#include <algorithm>

namespace ui {

namespace cluster = raft::cluster;

void Session::setCommandPolicy(CommandPolicy policy)
{
    m_policy = std::move(policy);
    Q_EMIT policyChanged();
}

QString Session::unsupported(const cluster::Command& command) const
{
    if (cluster::isOfTheClock(command))
        return {};
    const QString reason = m_cluster ? m_cluster->unsupported(command) : QString();
    return reason.isEmpty() && m_policy.forbids ? m_policy.forbids(command) : reason;
}

void Session::asOneAction(const std::function<void()>& act)
{
    std::vector<cluster::Command> commands;
    auto* const outer = std::exchange(m_gathered, &commands);
    act();
    m_gathered = outer;
    submitAll(commands);
}

void Session::submitAll(const std::vector<cluster::Command>& commands)
{
    // The clock's commands are no part of an action, and may come from a timer while the action shows a dialog.
    const bool aboutTime = std::all_of(commands.begin(), commands.end(), &cluster::isOfTheClock);
    if (m_gathered && !aboutTime) {
        m_gathered->append_range(commands);
        return;
    }
    if (commands.empty())
        return;
    if (!m_cluster) {
        Q_EMIT commandRefused(isOpen() ? tr("This is a recording, so it cannot be changed.")
                                       : tr("No cluster is running."));
        return;
    }
    for (const cluster::Command& command : commands) {
        if (const QString reason = unsupported(command); !reason.isEmpty()) {
            Q_EMIT commandRefused(reason);
            return;
        }
    }
    // A copy, because it may replace the policy.
    if (const auto intercepts = m_policy.intercepts; !aboutTime && intercepts && intercepts(commands))
        return;
    // While the picture is held, the cluster may already have delivered the packet that it still shows.
    const auto* handling = std::get_if<cluster::command::HandlePacket>(&commands.front());
    const auto packet = handling != nullptr && m_holds
        ? index().packets().find({handling->packet, handling->copies})
        : std::nullopt;
    const bool isAboutPast =
        (handling != nullptr && isHeldAtStop()) || (packet && !index().packets()[*packet].isUnderWay());
    if ((!m_following || m_isPlanned || isAboutPast) && !aboutTime) {
        Q_EMIT commandsWhileRewound(commands);
        return;
    }
    submitNow(commands);
}

void Session::submitNow(const std::vector<cluster::Command>& commands)
{
    m_stepper ? m_stepper->submit(commands) : deliver(commands);
}

void Session::deliver(const std::vector<cluster::Command>& commands)
{
    if (!m_cluster)
        return;
    endLingering(); // The user has moved on.
    std::vector<cluster::Command> action;
    for (const cluster::Command& command : commands) {
        if (const auto* speed = std::get_if<cluster::command::SetRate>(&command); speed && m_usualRate)
            m_usualRate = speed->rate;
        if (m_holds && !std::holds_alternative<cluster::command::Pause>(command)
            && !std::holds_alternative<cluster::command::SetRate>(command)
            && (!m_isAtStop || cluster::isOfTheClock(command))) {
            m_holds = m_isAtStop = false;
            wake();
        }
        // A command on one packet has no headline, so the views show its step's sentence.
        if (std::holds_alternative<cluster::command::HandlePacket>(command) && m_following && m_clock.paused)
            m_isStepping = true;
        else if (std::holds_alternative<cluster::command::Resume>(command))
            endStepping();
        if (controlsTime() || !cluster::isOfTheClock(command))
            action.push_back(command);
        else
            steerPicture(command);
    }
    m_cluster->submitAction(action);
    Q_EMIT submitted(commands);
}

void Session::setRate(double rate)
{
    if (m_replay) {
        m_replay->rate = rate;
        Q_EMIT transportChanged();
    } else if (m_cluster) {
        submit(cluster::command::SetRate{rate});
    } else {
        m_clock.rate = rate;
        Q_EMIT transportChanged();
    }
}

void Session::linger(std::chrono::milliseconds wall)
{
    if (m_following && m_cluster && !isLingering()) {
        m_usualRate = m_clock.rate;
        m_cluster->submit(cluster::command::SetRate{cluster::PacedClock::slowest});
    }
    m_isLingering = true;
    m_lingerTimer.start(wall);
}

void Session::endLingering()
{
    m_lingerTimer.stop();
    if (std::exchange(m_isLingering, false) && m_cluster && m_usualRate)
        m_cluster->submit(cluster::command::SetRate{*m_usualRate});
}

// A command of the clock, for a cluster that cannot obey it.
void Session::steerPicture(const cluster::Command& command)
{
    if (const auto* speed = std::get_if<cluster::command::SetRate>(&command)) {
        if (m_following && speed->rate < 1) {
            leavePresent();
            play();
        }
        if (!m_following)
            m_clock.rate = speed->rate;
        else if (speed->rate > 1)
            Q_EMIT commandRefused(
                tr("This cluster runs in real time, so only its past can be shown faster."));
        Q_EMIT transportChanged();
    } else if (std::holds_alternative<cluster::command::Pause>(command)) {
        pause();
    } else if (std::holds_alternative<cluster::command::Step>(command)) {
        stepForward();
    } else if (!m_following) {
        play();
    }
}

} // namespace ui
