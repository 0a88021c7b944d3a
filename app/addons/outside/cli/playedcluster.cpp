// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/playedcluster.h"

#include "raftcore/scenario/monitorobserver.h"

namespace cli {

PlayedCluster::PlayedCluster(raft::cluster::LabOptions options)
    : m_lab(std::move(options), raft::scenario::monitors())
{ }

void PlayedCluster::runUntil(raft::Time time)
{
    m_lab.runUntil(time);
}

void PlayedCluster::conclude()
{
    if (!std::exchange(m_isConcluded, true) && !m_lab.program()->hasEnded())
        m_lab.core().conclude();
}

PlayedCluster::State PlayedCluster::state() const
{
    if (m_lab.program()->hasEnded())
        return State::Failed;
    return m_isConcluded ? State::Ended : State::Running;
}

raft::cluster::ClockReading PlayedCluster::clock() const
{
    return {.now = state() == State::Failed ? m_lab.trace()->lastTime() : m_lab.now(), .paused = true};
}

QStringList PlayedCluster::failures() const
{
    return state() == State::Failed ? QStringList(QString::fromStdString(m_lab.program()->failure()))
                                    : QStringList();
}

void PlayedCluster::submit(raft::cluster::Command command)
{
    if (const raft::Result<raft::Ok> done = m_lab.give(command); !done)
        Q_EMIT commandRefused(QString::fromStdString(done.error().message));
}

} // namespace cli
