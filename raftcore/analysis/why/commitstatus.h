// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// The toolbar's answer to the main question about a cluster.
struct CommitStatus {
    enum class Kind : std::uint8_t { Can, Cannot, Unknown }; // Another program's run may not tell.
    Kind kind = Kind::Unknown;
    Text headline; // "S3 can commit", "Cannot commit"
    Text reason;   // "leader of term 2", "3 of 5 disks stalled"
};
CommitStatus commitStatusOf(const raft::trace::ClusterState& state, const raft::trace::Header& header);

// "S3 cannot commit, because too many disks are stalled." Empty if it can.
Text cannotCommitWords(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// A healthy new cluster is having its first election, so there is nothing to explain yet.
bool isStartingUp(const raft::trace::ClusterState& state);

} // namespace ui::why
