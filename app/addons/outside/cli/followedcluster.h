// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/program.h"
#include "app/cli/whytext.h"

namespace cli {

// One cluster of another program, read as it grows.
class FollowedCluster {
public:
    explicit FollowedCluster(std::unique_ptr<raft::outside::OutsideCluster> taken);

    void read(const std::function<void(const raft::trace::Event&)>& visit = {}); // `state` includes the event
    bool hasFailed() const;                                                      // its test, or a property
    Diagnosis diagnosis();

    std::unique_ptr<raft::outside::OutsideCluster> cluster;
    std::shared_ptr<const raft::trace::TraceStore> store;
    raft::trace::ClusterState state;

private:
    ui::why::Memory m_memory;
};

Diagnosis diagnoseEnded(const raft::trace::TraceStore& run); // any thread
// A file in the current directory. It is compressed, because leaders repeat the same entries thousands of times.
QString unusedRecordingName(QString title);

} // namespace cli
