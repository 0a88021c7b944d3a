// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/consensus/result.h"
#include "raftcore/node/nodeoptions.h"

namespace raft {

// What the file of the only voter of a restored cluster holds.
struct NewCluster {
    std::string identity;
    Restored restored; // a snapshot, and no entry
    std::string notes;
    std::uint64_t indexShift = 0; // of the kept entries
};

// Applies all entries of `log` to `snapshot`, which may be null, and makes a cluster of the result. It keeps the state
// and the kept entries, and nothing else: no member, address, term or history. It has no session either, because a client
// that could go on in its session would not learn that its later batches are gone.
//
// Clients remember indexes: a subscriber its position, and a session its id. The old cluster has gone on after the
// backup, so an index that the new one used again would mean two things. The new log therefore begins at `sinceEpoch`,
// the microseconds since 1970. No cluster commits a million entries a second, so that is beyond all earlier indexes.
// The kept entries move up, so that they end there.
Result<NewCluster> makeNewCluster(const SnapshotPtr& snapshot, const Log& log, const std::string& notes,
                                  const NodeOptions& options, std::uint64_t random, Duration sinceEpoch);

// None if the founders are still the members.
std::optional<Configuration> newestConfiguration(const SnapshotPtr& snapshot, const Log& log);
// Whether the newest configuration of a file leaves out the file's own node, which then missed all later writes.
bool hasLeftCluster(const SnapshotPtr& snapshot, const Log& log, const NodeId& node);

} // namespace raft
