// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

#include <QString>

#include <vector>

namespace ui::faults {

// A node that nobody killed: it stopped by itself, because it cannot use its disk. No fault stands for it.
struct Failure {
    raft::NodeId node;
    QString words; // "S3 has stopped: …", and what helps
    friend bool operator==(const Failure&, const Failure&) = default;
};

std::vector<Failure> failuresIn(const raft::trace::ClusterState& state);

} // namespace ui::faults
