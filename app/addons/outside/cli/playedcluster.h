// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/lockstep/lockstep.h"
#include "app/addons/outside/host/program.h"

namespace cli {

// A lab's Raft in lockstep, on the caller's thread. Its clock moves only in runUntil(), and a command is carried out at
// once, so the run does not depend on how fast the caller is.
class PlayedCluster final : public raft::outside::OutsideCluster {
public:
    explicit PlayedCluster(raft::cluster::LabOptions options);

    void runUntil(raft::Time time);
    void conclude(); // the monitors give their last findings

    [[nodiscard]] QString title() const override { return QString::fromStdString(m_lab.options().name); }
    [[nodiscard]] State state() const override;
    [[nodiscard]] std::shared_ptr<const raft::trace::TraceStore> trace() const override
    {
        return m_lab.trace();
    }
    [[nodiscard]] raft::cluster::ClockReading clock() const override;
    [[nodiscard]] QString directory() const override { return {}; }
    [[nodiscard]] QStringList failures() const override;
    void submit(raft::cluster::Command command) override;

private:
    raft::cluster::Lab m_lab;
    bool m_isConcluded = false;
};

} // namespace cli
