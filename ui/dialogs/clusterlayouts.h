// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/coresetup.h"

#include <QString>

// The networks that "New cluster" offers, each with timers that suit it.
namespace ui {

struct ClusterLayout {
    const char* title;              // to be translated in the context of NewClusterDialog
    raft::Duration electionTimeout; // the minimum; the maximum is twice as long
    raft::Duration heartbeat, delay, jitter, diskLatency;
    raft::trace::DataCenters places{}; // without nodes
    double speed = 0; // at which an election takes about as long to watch as usual; 0 if the usual speed does

    void applyTo(raft::cluster::ClusterOptions& options) const;
    [[nodiscard]] bool describes(const raft::cluster::ClusterOptions& options) const;
};

const std::vector<ClusterLayout>& clusterLayouts();

// Shares the nodes out evenly and in their order. The first data centers get those that are left over.
raft::trace::DataCenters sharedOut(raft::trace::DataCenters places, const std::vector<raft::NodeId>& nodes);

// Makes data centers of groups that the user has named. A text that commands cannot use, such as "São Paulo",
// becomes the label, and the name is then dc1, dc2 and so on. Groups without nodes are left out.
using NamedGroups = std::vector<std::pair<QString, std::vector<raft::NodeId>>>;
raft::trace::DataCenters dataCentersOf(const NamedGroups& groups, const std::vector<raft::NodeId>& nodes);

} // namespace ui
