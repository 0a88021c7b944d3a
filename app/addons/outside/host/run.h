// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/observedworld.h"

namespace raft::outside {

// One cluster of another program that keeps its own time, so that the core follows it.
class Run final : public ObservedWorld {
public:
    Run(std::shared_ptr<trace::TraceStore> store,
        std::vector<std::unique_ptr<cluster::EventObserver>> observers, bool mayRestart, const Later& later);

    using Steer = std::function<std::optional<Time>(Time now)>; // as Pilot::steer
    void setPilot(Steer steer) { m_steer = std::move(steer); }
    bool isOver() const { return !m_steerAt; } // says its pilot

    void advance(Time now); // does what is due until then
    std::optional<Time> nextTime() const;
    Result<Ok> execute(const cluster::Command& command) { return m_cluster.carryOut(command); }
    bool conclude();                                         // true if a property was violated
    bool hasUnconfirmed() const { return m_hasUnconfirmed; } // a violation that only the messages suggest
    bool isDisturbed() const;

private:
    void steer();

    cluster::Recorder m_recorder;
    cluster::ClusterCore m_cluster;
    bool m_hasViolation = false, m_hasUnconfirmed = false;
    Steer m_steer;
    std::optional<Time> m_steerAt = Time::max();
};

} // namespace raft::outside
